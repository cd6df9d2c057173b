//! Converts the updates of the client into JSON events, and gives them to the output.

use std::collections::{BTreeMap, BTreeSet};

use iris_client::{
    ClientEvent, Event, Events, HandledUpTo, Notice, QueryNumber, TimelineNotice, Transfer, TransferNumber,
    Update,
};
use iris_client_json::{ErrorEvent, Event as JsonEvent, EventCodec, reference_value};
use serde_json::{Value, json};

use crate::confirmations::Confirmations;
use crate::error::{Error, Result};
use crate::tally::Tally;
use crate::{Confirmation, Output, files};

/// Writer of the client's events, which adds `ref` and `number` to them.
pub(crate) struct Writer<O> {
    codec: EventCodec,
    pub(crate) output: O,
    pub(crate) confirmations: Confirmations,
    pub(crate) tally: Tally,
    /// Value of the field `number` for the event being written, with which the script confirms it. `None` with
    /// [`Confirmation::ByOutput`], and for events that need no confirmation.
    number: Option<u64>,
    /// For each unanswered query, the field `ref` of the command that has caused it. The answer repeats this field.
    references: BTreeMap<QueryNumber, Value>,
    /// Queries that the program has started internally, not as the script's command. Their answers are not written,
    /// except errors.
    ignored: BTreeSet<QueryNumber>,
    /// The field `ref` of each running download. That of an upload is stored with it.
    downloads: BTreeMap<TransferNumber, Value>,
}

impl<O: Output> Writer<O> {
    pub(crate) fn new(codec: EventCodec, output: O, confirmation: Confirmation) -> Self {
        Self {
            codec,
            output,
            confirmations: Confirmations::new(confirmation),
            tally: Tally::default(),
            number: None,
            references: BTreeMap::new(),
            ignored: BTreeSet::new(),
            downloads: BTreeMap::new(),
        }
    }

    /// Remembers the field `ref` of the command that has caused this query, so that the answer can repeat it.
    pub(crate) fn expect(&mut self, query: QueryNumber, reference: Option<Value>) {
        self.tally.asked(query);
        if let Some(reference) = reference {
            self.references.insert(query, reference);
        }
    }

    /// Forgets a query whose command goes on with another one, and returns the field `ref` of that command.
    pub(crate) fn forget(&mut self, query: QueryNumber) -> Option<Value> {
        self.tally.answered(query);
        self.references.remove(&query)
    }

    /// Remembers the field `ref` of the command that has started this download.
    pub(crate) fn expect_download(&mut self, number: TransferNumber, reference: Option<Value>) {
        self.tally.transfers.insert(number);
        self.downloads.extend(reference.map(|reference| (number, reference)));
    }

    /// Remembers that the answer to this query is not to be written, unless it is an error.
    pub(crate) fn ignore(&mut self, query: QueryNumber) {
        self.tally.asked(query);
        self.ignored.insert(query);
    }

    /// Confirms to the client the events that the program has.
    pub(crate) fn confirm_handled(&mut self, events: &mut Events) {
        for mark in self.confirmations.take_handled(&self.output) {
            events.handled(mark);
        }
    }

    /// Returns `true` if the program is expected to read events that are not confirmed yet.
    pub(crate) fn is_being_read(&self) -> bool {
        self.confirmations.is_being_read(&self.output)
    }

    pub(crate) fn update(&mut self, update: Update) -> Result<()> {
        self.output.observe(&update);
        match update {
            Update::Event(event) => self.event(event),
            Update::Transfer(transfer) => self.transfer(&transfer),
            Update::Notice(Notice::Timeline(notice)) => self.timeline(notice),
            Update::Notice(ref notice @ Notice::Hooks { query, ref result, .. }) => {
                self.tally.answered(query);
                self.tally.refused_commands += usize::from(result.is_err());
                let reference = self.references.remove(&query);
                self.codec.notice(notice).map_or(Ok(()), |event| self.line(&event, reference.as_ref()))
            }
            Update::Notice(notice) if self.codec.remember(&notice) => Ok(()),
            Update::Notice(notice) => {
                self.codec.notice(&notice).map_or(Ok(()), |event| self.line(&event, None))
            }
            _ => Ok(()),
        }
    }

    fn event(&mut self, event: Event) -> Result<()> {
        self.tally.observe(&event);
        match event {
            Event::Machine(event) => {
                let mark = event.mark();
                let is_confirmed = mark.is_some_and(|mark| !matches!(mark, HandledUpTo::Query(_)));
                self.number = if is_confirmed { self.confirmations.next_number() } else { None };
                self.machine(&event)?;
                self.number = None;
                if let Some(mark) = mark {
                    self.confirmations.keep(mark, &self.output);
                }
                Ok(())
            }
            // The script has already got the event `disconnected`, and the client tries to connect again by itself.
            Event::ConnectFailed(_) => Ok(()),
            Event::DatabaseFailed(error) => Err(Error::Database(error)),
            Event::Panicked => Err(Error::Panicked),
        }
    }

    pub(crate) fn losses(&mut self, notices: &[Notice], reference: Option<&Value>) -> Result<()> {
        self.line(&self.codec.losses(notices), reference)
    }

    pub(crate) fn done(&mut self, reference: Option<&Value>) -> Result<()> {
        self.line(&JsonEvent::Done {}, reference)
    }

    /// Answers a command that is not carried out.
    pub(crate) fn error(&mut self, error: impl Into<ErrorEvent>, reference: Option<&Value>) -> Result<()> {
        self.tally.refused_commands += 1;
        self.line(&JsonEvent::Error(error.into()), reference)
    }

    fn timeline(&mut self, notice: TimelineNotice) -> Result<()> {
        let reference = match (notice.answers(), &notice) {
            (Some(query), _) => {
                self.tally.answered(query);
                self.references.remove(&query)
            }
            (None, TimelineNotice::Found { query, .. }) => self.references.get(query).cloned(),
            (None, _) => None,
        };
        let event = self.codec.notice(&Notice::Timeline(notice));
        event.map_or(Ok(()), |event| self.line(&event, reference.as_ref()))
    }

    fn transfer(&mut self, transfer: &Transfer) -> Result<()> {
        self.tally.observe_transfer(transfer);
        let of_download = if transfer.is_over() {
            self.downloads.remove(&transfer.number)
        } else {
            self.downloads.get(&transfer.number).cloned()
        };
        if let Some((name, mut fields)) = files::event(transfer) {
            if let Some(reference) = transfer.reference.as_ref().and_then(reference_value).or(of_download) {
                fields["ref"] = reference;
            }
            self.output.write(json!({name: fields}))?;
        }
        Ok(())
    }

    fn machine(&mut self, event: &ClientEvent) -> Result<()> {
        let answered = event.answers();
        let is_ignored = answered.is_some_and(|query| self.ignored.remove(&query));
        let reference = match event {
            ClientEvent::HistoryPage { query, .. } => self.references.get(query).cloned(),
            _ => answered.and_then(|query| self.references.remove(&query)),
        };
        if is_ignored && !matches!(event, ClientEvent::QueryFailed { .. }) {
            return Ok(());
        }
        let events = self.codec.events(event);
        events.iter().try_for_each(|event| self.line(event, reference.as_ref()))
    }

    /// Writes one event, and adds the command's `ref` and the event's number if there are any.
    fn line(&mut self, event: &JsonEvent, reference: Option<&Value>) -> Result<()> {
        let mut line = serde_json::to_value(event).map_err(std::io::Error::from)?;
        let fields = &mut line[event.name()];
        if let Some(reference) = reference {
            fields["ref"] = reference.clone();
        }
        if let Some(number) = self.number {
            fields["number"] = number.into();
        }
        Ok(self.output.write(line)?)
    }
}
