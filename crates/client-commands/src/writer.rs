//! Converts the reports of the client into JSON events, and gives them to the output.

use std::collections::{BTreeMap, BTreeSet};

use iris_client::internal::Report;
use iris_client::{Events, HandledUpTo, QueryNumber, TimelineNotice, Transfer, TransferNumber};
use iris_client_core::ClientEvent;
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

    pub(crate) fn report(&mut self, report: Report) -> Result<()> {
        self.output.observe(&report);
        match report {
            Report::Core(event) => self.event(&event),
            Report::Transfer(transfer) => self.transfer(&transfer),
            // The script has already got the event `disconnected`, and the client tries to connect again by itself.
            Report::ConnectFailed(_) => Ok(()),
            Report::DatabaseFailed(error) => Err(Error::Database(error)),
            Report::Panicked => Err(Error::Panicked),
        }
    }

    fn event(&mut self, event: &ClientEvent) -> Result<()> {
        self.tally.observe(event);
        if self.codec.remember(event) {
            return Ok(());
        }
        let mark = event.mark();
        let is_confirmed = mark.is_some_and(|mark| !matches!(mark, HandledUpTo::Query(_)));
        self.number = if is_confirmed { self.confirmations.next_number() } else { None };
        self.lines(event)?;
        self.number = None;
        if let Some(mark) = mark {
            self.confirmations.keep(mark, &self.output);
        }
        Ok(())
    }

    pub(crate) fn losses(&mut self, losses: &[ClientEvent], reference: Option<&Value>) -> Result<()> {
        self.line(&self.codec.losses(losses), reference)
    }

    pub(crate) fn done(&mut self, reference: Option<&Value>) -> Result<()> {
        self.line(&JsonEvent::Done {}, reference)
    }

    /// Answers a command that is not carried out.
    pub(crate) fn error(&mut self, error: impl Into<ErrorEvent>, reference: Option<&Value>) -> Result<()> {
        self.tally.refused_commands += 1;
        self.line(&JsonEvent::Error(error.into()), reference)
    }

    /// Writes an event that only this loop has, with the `ref` of its command.
    pub(crate) fn own_event(
        &mut self,
        name: &str,
        mut fields: Value,
        reference: Option<Value>,
    ) -> Result<()> {
        if let Some(reference) = reference {
            fields["ref"] = reference;
        }
        Ok(self.output.write(json!({name: fields}))?)
    }

    fn transfer(&mut self, transfer: &Transfer) -> Result<()> {
        self.tally.observe_transfer(transfer);
        let of_download = if transfer.is_over() {
            self.downloads.remove(&transfer.number)
        } else {
            self.downloads.get(&transfer.number).cloned()
        };
        if let Some((name, fields)) = files::event(transfer) {
            self.own_event(
                name,
                fields,
                transfer.reference.as_ref().and_then(reference_value).or(of_download),
            )?;
        }
        Ok(())
    }

    /// Writes the JSON events for an event of the client core. Those of an answer get the `ref` of its command.
    fn lines(&mut self, event: &ClientEvent) -> Result<()> {
        let answered = event.answers();
        let is_ignored = answered.is_some_and(|query| self.ignored.remove(&query));
        let reference = match (answered, event) {
            (Some(query), _) => self.references.remove(&query),
            (
                None,
                ClientEvent::HistoryPage { query, .. }
                | ClientEvent::Timeline(TimelineNotice::Found { query, .. }),
            ) => self.references.get(query).cloned(),
            (None, _) => None,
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
