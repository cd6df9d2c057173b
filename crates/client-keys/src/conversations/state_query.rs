//! Tells the application who can read a conversation.

use std::collections::BTreeSet;

use iris_e2ee::CollectTree;
use iris_types::{Seq, UserId};

use super::halt::{Halt, Step};
use super::state::roster::{GroupQuery, Roster};
use super::state::{Conversation, Work};
use crate::users::Moment;
use crate::{ConversationEncryption, EncryptionEvent};

impl Conversation {
    /// Answers the queries for the state of encryption, once the roster and the device lists are read.
    pub(super) fn answer_state_queries(&mut self, w: &mut Work<'_>) -> Step {
        if self.queries.values().any(|query| *query == GroupQuery::State) {
            let roster = self.roster(w)?;
            let mut is_read = true;
            for user in roster.users.keys().filter(|user| roster.is_member(user)) {
                is_read &=
                    w.users.lists().contains_key(user) || w.users.read_since(user, Moment::START, &mut w.cx);
            }
            is_read.then_some(()).ok_or(Halt::Server)?;
            self.answer_state(w, &roster);
            self.note_askers(w, &roster);
            // The lines about changed keys say who lacks the earlier messages.
            self.reading.replay.is_wanted |=
                roster.users.keys().any(|user| !w.users.former_lists(user).is_empty());
        }
        Ok(())
    }

    pub(super) fn answer_state(&mut self, w: &mut Work<'_>, roster: &Roster) {
        if self.queries.values().all(|query| *query != GroupQuery::State) {
            return;
        }
        let admitted = self.admissions.as_ref().map(|admissions| &admissions.users);
        let is_reader = |user: &&UserId| {
            admitted.is_none_or(|users| users.contains_key(*user)) && !self.record.departed.contains(*user)
        };
        let users = roster.users.keys().chain(
            admitted
                .into_iter()
                .flat_map(|users| users.iter().filter(|(_, it)| it.since.is_none()).map(|(user, _)| user)),
        );
        let readers: BTreeSet<UserId> =
            users.filter(is_reader).filter(|_| !self.writes_plain_text()).cloned().collect_tree();
        let unconfirmed = self.unconfirmed(w, readers.iter(), roster);
        self.readers.unstored.presented.clone_from(&unconfirmed);
        let members = || roster.users.keys().filter(|user| roster.is_member(user)).cloned();
        let is_left_out = |user: &UserId| {
            let is_unknown =
                self.admissions.as_ref().is_some_and(|admissions| !admissions.users.contains_key(user));
            is_unknown || self.record.departed.contains(user)
        };
        let has_keys =
            |user: &UserId| w.users.lists().get(user).is_some_and(|list| list.devices().next().is_some());
        let first_keys = self.first_keys(w, roster);
        let has_first_key = |user: &UserId| first_keys.iter().any(|key| key.user == *user);
        let state = ConversationEncryption {
            with: self.target.clone(),
            encrypted_from: self.record.encrypted_after.and_then(Seq::next),
            allows_plain_text: self.writes_plain_text(),
            without_keys: members().filter(|user| !has_keys(user) && !has_first_key(user)).collect(),
            not_admitted: members().filter(is_left_out).collect(),
            unconfirmed,
            confirmed_by: self.readers.first_seen_from.clone(),
            undecrypted: self.waiting.expected(),
        };
        for (query, _) in self.queries.extract_if(.., |_, query| *query == GroupQuery::State) {
            if !first_keys.is_empty() {
                let notice = crate::KeysEvent::FirstKeys {
                    query,
                    with: self.target.clone(),
                    first_keys: first_keys.clone(),
                };
                w.cx.outputs.event(notice);
            }
            w.cx.event(EncryptionEvent::Conversation { query, state: state.clone() });
        }
        self.repeat_resets(w);
    }
}
