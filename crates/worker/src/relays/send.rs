//! Sends relayed requests and admin commands, repeats them until they are answered or time out, and returns their
//! answers to the callers.

use std::collections::BTreeSet;

use iris_types::limits::{RELAY_MS_MAX, RELAY_RESEND_MS, RELAYS_MAX};
use iris_types::request::{Answer, ConversationPage};
use iris_types::{
    CellId, ConversationSummary, ConversationTitle, ErrorCode, MembershipStatus, ReceiptPage, Refusal,
    VnodeId,
};
use iris_vnode::ChunkNumber;
use iris_vnode::home::Home;

use crate::admin::AdminAnswer;
use crate::admin::AdminId;
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::output::Output;
use crate::relays::state::{Origin, Relay};
use crate::tasks::Task;

impl Context {
    /// Passes a request or admin command on to the owner of `vnode`, and repeats it until it is answered, so it may run
    /// there more than once. `message` builds the message from the address for the answer. Refuses with `busy` if
    /// `RELAYS_MAX` others are waiting.
    pub(crate) fn relay(
        &mut self,
        origin: Origin,
        vnode: VnodeId,
        message: impl FnOnce(ReplyTo) -> Ephemeral,
    ) {
        self.relay_in(origin, None, vnode, message);
    }

    /// Does the same as [`Self::relay`] for a vnode of `cell`, or of this cell if that is `None`.
    pub(crate) fn relay_in(
        &mut self,
        origin: Origin,
        cell: Option<CellId>,
        vnode: VnodeId,
        message: impl FnOnce(ReplyTo) -> Ephemeral,
    ) {
        if self.relays.waiting.len() >= RELAYS_MAX {
            return self.refuse_relay(origin, ErrorCode::Busy.into());
        }
        let (number, until) = (self.relays.new_number(), self.mono.plus_millis(RELAY_MS_MAX));
        let message = message(ReplyTo { cell: self.config.cells.own(), worker: self.config.index, number });
        self.send_ephemeral_in(cell, vnode, message.clone());
        self.relays.waiting.insert(number, Relay { origin, cell, vnode, message, until });
        self.relays.resends.insert((self.mono.plus_millis(RELAY_RESEND_MS), number));
    }

    /// Resends the relayed requests and admin commands that have had no answer for `RELAY_RESEND_MS`. Refuses those
    /// that have waited for `RELAY_MS_MAX` with `unavailable`.
    pub(crate) fn relay_again(&mut self) {
        while self.relays.deadline().is_some_and(|at| at <= self.mono)
            && let Some((_, number)) = self.relays.resends.pop_first()
        {
            let Some(relay) = self.relays.waiting.remove(&number) else { continue }; // It was answered.
            if relay.until <= self.mono {
                self.refuse_relay(relay.origin, ErrorCode::Unavailable.into());
            } else {
                if relay.message.may_repeat() {
                    self.send_ephemeral_in(relay.cell, relay.vnode, relay.message.clone());
                }
                self.relays.waiting.insert(number, relay);
                self.relays.resends.insert((self.mono.plus_millis(RELAY_RESEND_MS), number));
            }
        }
    }

    /// Sends the unanswered requests and commands for the vnodes `moved` again, because these vnodes have new owners.
    pub(crate) fn relay_to_new_owners(&mut self, moved: &BTreeSet<VnodeId>) {
        let is_due = |relay: &&Relay| {
            relay.cell.is_none() && moved.contains(&relay.vnode) && relay.message.may_repeat()
        };
        let waiting = self.relays.waiting.values().filter(is_due);
        for (vnode, message) in waiting.map(|relay| (relay.vnode, relay.message.clone())).collect::<Vec<_>>()
        {
            self.send_ephemeral(vnode, message);
        }
    }

    /// Registers an admin command that another worker has passed on, so that its answer is sent to `reply_to`. Returns
    /// the id under which it runs here, or `None` if it is a repetition of a command that is still running.
    pub(crate) fn run_for(&mut self, reply_to: ReplyTo) -> Option<AdminId> {
        // Members begin to count at random numbers, which are far from the ids that drivers give.
        let id = AdminId(reply_to.number);
        self.relays.running.insert(id, reply_to).is_none().then_some(id)
    }

    /// Sends the answer to an admin command to the operator, or to the worker that has passed the command on.
    pub(crate) fn answer_admin(&mut self, id: AdminId, answer: AdminAnswer) {
        match self.relays.running.remove(&id) {
            Some(reply_to) => {
                self.reply(reply_to, Ephemeral::AdminAnswer { number: reply_to.number, answer })
            }
            None => self.push_output(Output::Admin { id, answer }),
        }
    }

    /// Sends the answer to a request for receipts, a command about groups or the check of a recipient back to the worker that
    /// has asked.
    pub(crate) fn answer_relayed(&mut self, reply_to: ReplyTo, answer: Answer) {
        let number = reply_to.number;
        let answer = match answer {
            Answer::Receipts(page) => Ok(page),
            Answer::Refused { refusal, .. } => Err(refusal),
            Answer::Sent(sent) => {
                let answer = AdminAnswer::Sent { at: sent.sent_at };
                return self.reply(reply_to, Ephemeral::AdminAnswer { number, answer });
            }
            Answer::Done => {
                return self.reply(reply_to, Ephemeral::AdminAnswer { number, answer: AdminAnswer::Done });
            }
            Answer::Conversations(page) => {
                return self.reply(reply_to, Ephemeral::AdminAnswer { number, answer: groups_of(&page) });
            }
            _ => return self.defect("an answer of the wrong kind to a relayed request"),
        };
        self.reply(reply_to, Ephemeral::ReceiptsAnswer { number, answer });
    }

    pub(crate) fn receipts_answered(&mut self, number: u64, answer: Result<ReceiptPage, Refusal>) {
        match (self.relays.waiting.remove(&number).map(|relay| relay.origin), answer) {
            (Some(Origin::Request { session, id, .. }), Ok(page)) => {
                self.send_answer(session, id, Answer::Receipts(page))
            }
            (Some(origin), Err(refusal)) => self.refuse_relay(origin, refusal),
            (Some(origin), Ok(_)) => self.refuse_relay(origin, ErrorCode::Unavailable.into()),
            (None, _) => {} // The request was sent twice, or refused because it took too long.
        }
    }

    /// Passes the answer of another cell on to the client.
    pub(crate) fn request_answered(&mut self, number: u64, answer: Answer) {
        // The request was sent twice, or refused because it took too long.
        let Some(relay) = self.relays.waiting.remove(&number) else { return };
        if matches!(&answer, Answer::Refused { refusal, .. } if refusal.code == ErrorCode::IdInFuture) {
            self.cancel_copies(&relay);
        }
        match relay.origin {
            Origin::Request { session, id, .. } => self.send_answer(session, id, answer),
            origin => self.refuse_relay(origin, ErrorCode::Unavailable.into()),
        }
    }

    /// Ends the other relays of a message that was `refused` with `id_in_future`. Its sender gives it a new id now, and the home
    /// would accept a repetition of the old one if its clock were set ahead meanwhile.
    #[cold]
    fn cancel_copies(&mut self, refused: &Relay) {
        let Some(message) = refused.author_and_id() else { return }; // Only messages get a new id.
        let copies = self.relays.waiting.extract_if(.., |_, relay| relay.author_and_id() == Some(message));
        for origin in copies.map(|(_, relay)| relay.origin).collect::<Vec<_>>() {
            self.refuse_relay(origin, ErrorCode::Unavailable.into());
        }
    }

    pub(crate) fn admin_answered(&mut self, number: u64, answer: AdminAnswer) {
        match self.relays.waiting.remove(&number).map(|relay| relay.origin) {
            Some(Origin::Admin(id)) => self.push_output(Output::Admin { id, answer }),
            Some(Origin::Command { conversation, number }) => {
                self.tasks
                    .push_back(Task::RecipientChecked { command: (conversation, number), result: Ok(()) });
            }
            Some(origin) => self.refuse_relay(origin, ErrorCode::Unavailable.into()),
            None => {} // The command was sent twice, or refused because it took too long.
        }
    }

    /// Gives the answer about a home to the command that has asked.
    pub(crate) fn located(&mut self, number: u64, home: Option<Home>) {
        match self.relays.waiting.remove(&number) {
            Some(Relay { origin: Origin::Location { conversation, number }, message, .. }) => {
                let user = if let Ephemeral::LocateUser { user, .. } = message { Some(user) } else { None };
                self.tasks.push_back(Task::Located {
                    command: (conversation, number),
                    user,
                    answer: Ok(home),
                });
            }
            Some(relay) => self.refuse_relay(relay.origin, ErrorCode::Unavailable.into()),
            None => {} // The question was sent twice, or given up because it took too long.
        }
    }

    fn refuse_relay(&mut self, origin: Origin, refusal: Refusal) {
        match origin {
            Origin::Location { conversation, number } => {
                self.tasks.push_back(Task::Located {
                    command: (conversation, number),
                    user: None,
                    answer: Err(refusal),
                });
            }
            Origin::Request { session, id, .. } => {
                self.refuse_session(session, id, refusal, ChunkNumber::default())
            }
            Origin::Admin(id) => {
                self.push_output(Output::Admin { id, answer: AdminAnswer::Refused(refusal) })
            }
            Origin::Command { conversation, number } => {
                self.tasks.push_back(Task::RecipientChecked {
                    command: (conversation, number),
                    result: Err(refusal),
                });
            }
        }
    }
}

fn groups_of(page: &ConversationPage) -> AdminAnswer {
    let is_present = |item: &&ConversationSummary| {
        matches!(item.with, ConversationTitle::Group(_)) && item.standing != MembershipStatus::Gone
    };
    let groups = page.items.iter().filter(is_present).map(|item| item.conversation).collect();
    let other = |item: &ConversationSummary| match &item.with {
        ConversationTitle::User(other) => Some(other.clone()),
        ConversationTitle::Group(_) => None,
    };
    AdminAnswer::Groups {
        groups,
        others: page.items.iter().filter_map(other).collect(),
        next: page.items.last().filter(|_| page.more).map(|item| item.conversation),
    }
}
