//! Reads the timeline of one chat from its oldest item to its newest. It waits for the history that the device lacks, and for
//! marks that are being checked again.

use serde_json::{Value, json};

use crate::archive::Outlet;
use crate::device::{Device, Error, ask, number, try_ask};

/// Items that one command reads. It is the most that `timeline` gives.
const ITEMS: u64 = 256;

pub(crate) struct Reader {
    place: Value,
    /// `None` after the newest item.
    next: Option<Position>,
    /// The `seq` up to which the timeline is read.
    pub(crate) seq: u64,
    /// `true` if the server has refused the history, so that the chat has only what the device had.
    pub(crate) is_refused: bool,
}

enum Position {
    /// Behind the item with this key.
    After(Value),
    /// Behind [`Reader::seq`].
    AfterSeq,
}

impl Reader {
    pub(crate) const fn new(place: Value) -> Self {
        Self { place, next: Some(Position::AfterSeq), seq: 0, is_refused: false }
    }

    /// Returns the next items, of which there may be none. Returns `None` at the end.
    pub(crate) async fn next<D: Device>(
        &mut self,
        outlet: &mut Outlet<'_, D>,
    ) -> Result<Option<Vec<Value>>, Error<D::Error>> {
        let mut fields = self.place.clone();
        match &self.next {
            None => return Ok(None),
            Some(Position::After(key)) => fields["after"] = key.clone(),
            Some(Position::AfterSeq) => fields["around"] = json!({"seq": self.seq}),
        }
        let mut page = self.complete_page(fields, outlet).await?;
        if number(&page["last_seq"]) < self.seq {
            return Err(Error::Restored);
        }
        let mut items = if let Value::Array(items) = page["items"].take() { items } else { Vec::new() };
        items.retain(|item| item["seq"].as_u64().is_none_or(|seq| seq > self.seq));
        self.seq = items.iter().map(|item| number(&item["seq"])).fold(self.seq, u64::max);
        self.next = match items.last() {
            _ if page["has_newer"] != true => None,
            Some(last) => Some(Position::After(last["key"].clone())),
            // The device has given up behind more expired messages than a page has.
            None => {
                self.seq = (self.seq + ITEMS).min(number(&page["last_seq"]));
                Some(Position::AfterSeq)
            }
        };
        Ok(Some(items))
    }

    /// Reads a page, and again after each wait for the server, until it lacks nothing.
    async fn complete_page<D: Device>(
        &mut self,
        mut fields: Value,
        outlet: &mut Outlet<'_, D>,
    ) -> Result<Value, Error<D::Error>> {
        let mut is_checked = false;
        let mut limit = ITEMS;
        loop {
            fields["limit"] = limit.into();
            let page = ask(outlet.device, "timeline", fields.clone()).await?;
            let is_fetching = page["fetching"] == true && !self.is_refused;
            if !is_fetching && limit < ITEMS {
                limit = ITEMS;
                continue;
            }
            // One check has to do, because a message can stay unchecked, for example if the server has lost it.
            if !is_fetching && (page["checking"] != true || is_checked || self.is_refused) {
                outlet.progress.fetching = false;
                return Ok(page);
            }
            is_checked = !is_fetching;
            // A long history comes in many steps, and one item tells if a further step follows.
            limit = if is_fetching { 1 } else { ITEMS };
            outlet.progress.fetching = true;
            outlet.flush().await?;
            self.is_refused = try_ask(outlet.device, "fetch_history", self.place.clone()).await?.is_err();
        }
    }
}
