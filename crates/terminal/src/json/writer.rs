//! Writes the events of `iris chat --json`, one JSON object per line.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use iris_client::{
    ClientEvent, EncryptionEvent, Event, HandledUpTo, Notice, QueryNumber, TimelineNotice, Transfer,
    TransferNumber, Update,
};
use iris_client_json::{ErrorEvent, Event as JsonEvent, EventCodec, reference_value};
use iris_stdio::print_error;
use serde_json::{Value, json};

use super::files;
use super::output::Output;
use crate::encryption;
use crate::ending::CLIENT_PANICKED;
use crate::tally::Tally;

/// Writes the client's events to the output, one JSON object per line.
pub(super) struct Writer {
    codec: EventCodec,
    pub(super) output: Output,
    pub(super) tally: Tally,
    /// Value of the field `number` for the event being written, with which the script confirms it. `None` without
    /// `--confirm`, and for events that need no confirmation.
    number: Option<u64>,
    /// For each unanswered query, the field `ref` of the command that has caused it. The answer repeats this field.
    references: BTreeMap<QueryNumber, Value>,
    /// Queries that the program has started internally, not as the script's command. Their answers are not written,
    /// except errors.
    ignored: BTreeSet<QueryNumber>,
    /// The field `ref` of each running download. That of an upload is stored with it.
    downloads: BTreeMap<TransferNumber, Value>,
}

impl Writer {
    pub(super) fn new(codec: EventCodec, output: Output) -> Self {
        Self {
            codec,
            output,
            tally: Tally::default(),
            number: None,
            references: BTreeMap::new(),
            ignored: BTreeSet::new(),
            downloads: BTreeMap::new(),
        }
    }

    /// Remembers the field `ref` of the command that has caused this query, so that the answer can repeat it.
    pub(super) fn expect(&mut self, query: QueryNumber, reference: Option<Value>) {
        self.tally.asked(query);
        if let Some(reference) = reference {
            self.references.insert(query, reference);
        }
    }

    /// Remembers the field `ref` of the command that has started this download.
    pub(super) fn expect_download(&mut self, number: TransferNumber, reference: Option<Value>) {
        self.tally.transfers.insert(number);
        self.downloads.extend(reference.map(|reference| (number, reference)));
    }

    /// Remembers that the answer to this query is not to be written, unless it is an error.
    pub(super) fn ignore(&mut self, query: QueryNumber) {
        self.tally.asked(query);
        self.ignored.insert(query);
    }

    pub(super) fn update(&mut self, update: Update) -> Result<()> {
        match update {
            Update::Event(event) => self.event(event),
            Update::Transfer(transfer) => self.transfer(&transfer),
            Update::Notice(Notice::Timeline(notice)) => self.timeline(notice),
            Update::Notice(notice) if self.codec.remember(&notice) => Ok(()),
            Update::Notice(notice) => {
                // A script that does not know the event would wait without a word.
                if !matches!(
                    notice,
                    Notice::Repeated { .. }
                        | Notice::LossEnded { .. }
                        | Notice::Strict { .. }
                        | Notice::Changed { .. }
                        | Notice::Load { is_busy: false, .. }
                ) {
                    print_error!("iris: {notice}");
                }
                self.codec.notice(&notice).map_or(Ok(()), |event| self.line(&event, None))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn event(&mut self, event: Event) -> Result<()> {
        self.tally.observe(&event);
        match event {
            Event::Machine(event) => {
                let mark = event.mark();
                let is_confirmed = mark.is_some_and(|mark| !matches!(mark, HandledUpTo::Query(_)));
                self.number = if is_confirmed { self.output.next_number() } else { None };
                self.machine(&event)?;
                self.number = None;
                mark.into_iter().for_each(|mark| self.output.keep(mark));
                Ok(())
            }
            // The script has already got the event `disconnected`, and the client tries to connect again by itself.
            Event::ConnectFailed(error) => {
                tracing::warn!(%error, "not connected");
                Ok(())
            }
            Event::DatabaseFailed(error) => Err(anyhow::anyhow!(error.to_string())),
            Event::Panicked => Err(anyhow::anyhow!(CLIENT_PANICKED)),
        }
    }

    pub(super) fn losses(&mut self, notices: &[Notice], reference: Option<&Value>) -> Result<()> {
        self.line(&self.codec.losses(notices), reference)
    }

    pub(super) fn done(&mut self, reference: Option<&Value>) -> Result<()> {
        self.line(&JsonEvent::Done {}, reference)
    }

    /// Answers a command that is not carried out.
    pub(super) fn error(&mut self, error: impl Into<ErrorEvent>, reference: Option<&Value>) -> Result<()> {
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
            self.output.line(&json!({name: fields}))?;
        }
        Ok(())
    }

    fn machine(&mut self, event: &ClientEvent) -> Result<()> {
        if event.is_old_server() {
            print_error!("iris: {}", encryption::old_server_for_scripts());
        } else if let ClientEvent::Refused(refusal) = event {
            // A script cannot react to a temporary refusal, because the client tries again by itself.
            tracing::info!(%refusal, "refused for the moment");
        }
        // A script that knows nothing of encryption would wait without a word.
        if let ClientEvent::Encryption(EncryptionEvent::Status(status)) = event
            && let Some(obstacle) = encryption::obstacle(status)
        {
            print_error!("iris: {obstacle}");
        }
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

    /// Writes one event as a line, and adds the command's `ref` and the event's number if there are any.
    fn line(&mut self, event: &JsonEvent, reference: Option<&Value>) -> Result<()> {
        let mut line = serde_json::to_value(event)?;
        let fields = &mut line[event.name()];
        if let Some(reference) = reference {
            fields["ref"] = reference.clone();
        }
        if let Some(number) = self.number {
            fields["number"] = number.into();
        }
        Ok(self.output.line(&line)?)
    }
}
