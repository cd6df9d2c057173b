//! Users whose clients do not encrypt. A group's first MLS group would shut them out for good, so the writer is told. If the
//! application has asked for that, the MLS group also waits for them or for the writer's choice. Other programs could not
//! make that choice, and would hang. Their MLS group waits only for the first message, before which they can choose plain text.
//!
//! Only the server says who these users are. So its word can hold a message back, but never causes plain text.

use std::collections::BTreeSet;

use iris_types::{Target, UserId};

use super::halt::{Halt, Step};
use super::state::roster::Roster;
use super::state::{Conversation, Work};
use crate::users::Moment;
use crate::{KeysEvent, WaitReason};

impl Conversation {
    /// Halts if the first MLS group of a group would shut out a member, or a user who is or is being invited. Device lists
    /// count if they were read after `since`.
    pub(super) fn wait_for_old_clients(&mut self, w: &mut Work<'_>, roster: &Roster, since: Moment) -> Step {
        if self.leaves_out_old_clients(w) || matches!(self.target, Target::User(_)) {
            return Ok(());
        }
        let invited = self.record.admitting.keys().filter(|user| self.is_admitting(user, roster));
        let mut users = BTreeSet::new();
        let mut is_read = true;
        for user in roster.users.keys().chain(invited) {
            is_read &= w.users.lists().contains_key(user) || w.users.read_since(user, since, &mut w.cx);
            users.insert(user.clone());
        }
        if !is_read {
            return Err(Halt::Server);
        }
        self.report_old_clients(w, users.iter());
        match self.old_clients.reported.first() {
            Some(user) => Err(Halt::Waits(WaitReason::NoKeys { user: user.clone() })),
            None => Ok(()),
        }
    }

    /// Halts if the creation of a group would shut out the users who have just been reported.
    pub(super) fn put_off_for_old_clients(&mut self) -> Step {
        let is_decided = self.is_encrypted() || self.old_clients.are_left_out || self.is_asked_to_write();
        let Some(user) = self.old_clients.reported.first().filter(|_| !is_decided).cloned() else {
            return Ok(()); // Everybody can read, or the writer goes on without the others.
        };
        self.old_clients.is_put_off = true;
        // The first message may come much later, and needs the device lists of that time.
        self.planning.since = None;
        Err(Halt::Waits(WaitReason::NoKeys { user }))
    }

    /// Returns `true` if only a message or a query begins the encryption.
    pub(super) const fn is_put_off(&self) -> bool {
        self.old_clients.is_put_off && !self.is_encrypted()
    }

    /// Tells the application which of `users` cannot read encrypted messages, unless it knows that.
    pub(super) fn report_old_clients<'a>(
        &mut self,
        w: &mut Work<'_>,
        users: impl Iterator<Item = &'a UserId>,
    ) {
        let users: Vec<UserId> = users.filter(|user| w.users.lacks_encryption(user)).cloned().collect();
        if users != self.old_clients.reported && !users.is_empty() {
            let notice = KeysEvent::CannotRead {
                with: self.target.clone(),
                users: users.clone(),
                is_encrypted: self.leaves_out_old_clients(w),
            };
            w.cx.outputs.event(notice);
        }
        self.old_clients.reported = users;
    }

    /// Returns `true` if messages leave encrypted although some users cannot read them. A direct message that nobody could read
    /// does not begin the encryption.
    const fn leaves_out_old_clients(&self, w: &Work<'_>) -> bool {
        let goes_on = self.old_clients.are_left_out || !w.users.waits_for_old_clients;
        self.is_encrypted() || goes_on && matches!(self.target, Target::Group(_))
    }

    pub(super) const fn is_encrypted(&self) -> bool {
        self.record.encrypted_after.is_some()
    }
}
