//! Chooses the users whose presence is shown.

use std::collections::BTreeSet;

use iris_client::{PresenceTarget, UserId};
use iris_types::limits::WATCHED_MAX;
use iris_types::request::Request;

use super::super::effect::Purpose;
use super::App;

impl App {
    /// Watches the presence of the users in the open conversation and at the top of the list.
    pub(super) fn watch(&mut self) {
        let open = self.open.iter().copied();
        let all = open.chain(self.order()).filter_map(|id| self.threads.get(&id)?.other().cloned());
        let users: BTreeSet<UserId> = all.filter(|user| *user != self.me).take(WATCHED_MAX).collect();
        let watched: Vec<_> = users.into_iter().map(|user| PresenceTarget { user, group: None }).collect();
        if watched != self.watched {
            self.watched.clone_from(&watched);
            self.ask(Request::Watch(watched), Purpose::Quiet);
        }
    }
}
