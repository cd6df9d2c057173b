//! Connects the journal to the rest of the client: the signs of a restore, the requests of its repair, and its losses.

use bytes::Bytes;
use iris_types::{ErrorCode, Offset};

use crate::journal::{RepairStep, Work, store_clock};
use crate::request::RequestPurpose;
use crate::{ClientCore, ClientEvent, LostMessage, MessageNumber, NewMessage, Now, SendError};

impl ClientCore {
    /// Turns the journal off, so that the client neither repeats nor reports what a restore of the server loses. It is meant
    /// for load generators, whose many devices would keep too much in memory.
    #[must_use]
    pub const fn without_journal(mut self) -> Self {
        self.journal.turn_off();
        self.inbox.keeps_last_message = false;
        self
    }

    /// Returns the [`ClientEvent::Lost`] and [`ClientEvent::BroughtBack`] that still apply, the oldest of each kind first.
    #[must_use]
    pub fn losses(&self) -> Vec<ClientEvent> {
        self.journal.losses(self.encryption.as_ref().map(|encryption| &encryption.keys))
    }

    /// Sends a lost message as a new one, to the present members, and returns its new number. Returns `None` if no lost
    /// message has this number and a body. `reference` is that of [`NewMessage`].
    ///
    /// # Errors
    /// Those of [`Self::send`]. The message then stays lost.
    pub fn send_again(
        &mut self,
        lost: MessageNumber,
        reference: Option<Bytes>,
        now: Now,
    ) -> Result<Option<MessageNumber>, SendError> {
        let Some(LostMessage { to, body: Some(body), durability, .. }) =
            self.journal.lost_message(lost).cloned()
        else {
            return Ok(None);
        };
        let number = self.send(NewMessage { to, body, id: None, reference, durability }, now)?;
        self.discard_lost(lost);
        Ok(Some(number))
    }

    /// Forgets a lost message. Returns `false` if none has this number.
    pub fn discard_lost(&mut self, lost: MessageNumber) -> bool {
        self.journal_work().discard_lost(lost)
    }

    pub(super) fn journal_work(&mut self) -> Work<'_> {
        Work {
            journal: &mut self.journal,
            outbox: &mut self.outbox,
            keys: self.encryption.as_mut().map(|encryption| &mut encryption.keys),
            outputs: &mut self.outputs,
            random: &mut self.random,
            clock: &self.clock,
            inbox: &self.inbox,
            me: &self.config.user,
        }
    }

    /// Starts over on a new connection, after a restore that the server has not reported. The inbox entry `before` is from
    /// before it.
    pub(super) fn restore_found(&mut self, before: Offset, now: Now) {
        if let Some(encryption) = self.encryption.as_mut().filter(|_| self.inbox.is_accepted()) {
            encryption.keys.cursor_moved(self.inbox.server_offset());
        }
        self.give_up(None, now);
        self.start_over(ErrorCode::CursorInvalid.into(), now);
        self.journal_work().repair_all(before, now);
    }

    /// Takes the steps of the journal that are due.
    pub(super) fn pump_journal(&mut self, now: Now) {
        store_clock(&mut self.clock, &mut self.outputs);
        let Some(agreed) = self.clock.agreed(now) else { return }; // The device has not logged in yet.
        self.journal_work().forget_ended(agreed);
        if !self.link.is_ready() || !self.inbox.is_accepted() {
            return; // The sync may still show a restore.
        }
        if self.journal_work().take_generation() && self.inbox.take_unchecked() {
            // No entry is known to be from before the restore.
            return self.restore_found(Offset::ZERO, now);
        }
        self.journal_work().check_awaited_entries(now.monotonic);
        self.pump_repairs(now);
        self.journal_work().trim(agreed);
    }

    /// Takes the steps of the repairs that are due, as far as their requests may leave.
    fn pump_repairs(&mut self, now: Now) {
        while !self.link.is_draining()
            && let Some(step) = self.journal_work().step_repairs(now)
        {
            match step {
                RepairStep::StartOver(before) => return self.restore_found(before, now),
                RepairStep::Ask(to, request) => {
                    let id = self.requests.start(RequestPurpose::Repair(to.clone()), now.monotonic);
                    if let Some(connection) = self.link.ready() {
                        // These requests always fit a frame.
                        let _ = connection.request(id, &request);
                    }
                    self.journal_work().repair_asked(&to, id);
                }
            }
        }
    }
}
