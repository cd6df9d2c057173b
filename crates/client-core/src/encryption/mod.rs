//! End-to-end encryption in a client. `docs/reference/e2ee.md` describes the scheme, and the crate `iris-e2ee` has the cryptography.
//!
//! - `api/`: settings, queries and events for applications.
//! - `users/`: this device's keys, the device lists of all users, and the key backup.
//! - `conversations/`: key logs, MLS groups and messages.
//! - `requests.rs`, `stored.rs`, `decrypted.rs`, `alarms.rs`: requests to the server, stored values, and events that last.
//! - `context.rs`: the means by which `users/` and `conversations/` act.
//! - `old_server.rs`: a server that cannot encrypt.
//! - `client.rs`: the connection of these parts to the rest of the client.

mod alarms;
pub(crate) mod api;
mod client;
mod context;
mod conversations;
mod decrypted;
pub(crate) mod old_server;
mod requests;
mod stored;
mod users;

use iris_e2ee::{DeviceList, Random};
use iris_types::Monotonic;

use self::alarms::KeptAlarms;
use self::api::{DecryptedNumber, EncryptionQuery};
use self::context::Context;
pub(crate) use self::conversations::{Arrival, Outbound, placeholder};
use self::conversations::{ConversationKeys, KeptMessages};
use self::decrypted::DecryptedEvents;
use self::requests::KeyRequests;
pub(crate) use self::requests::Ticket;
pub(crate) use self::stored::StoredKeys;
use self::users::Users;
use crate::clock::ServerClock;
use crate::content::timers::Timers;
use crate::turn_outputs::TurnOutputs;
use crate::{ClientEvent, MessageNumber, Now, QueryNumber};

/// All state of a client that encrypts.
#[derive(Debug)]
pub(crate) struct Encryption {
    users: Users,
    conversations: ConversationKeys,
    requests: KeyRequests,
    random: Random,
    decrypted: DecryptedEvents,
    alarms: KeptAlarms,
    pub(crate) kept: KeptMessages,
    pub(crate) timers: Timers,
    /// Drafts of the outbox that wait until the timeline has found their targets.
    pub(crate) waiting_drafts: Vec<MessageNumber>,
    /// Events of deletions by admins, which wait until the timeline has accepted them.
    pub(crate) unchecked_deletions: Vec<ClientEvent>,
    /// Queries that begin in the next turn, because `ClientCore::ask` does not know the time.
    asked: Vec<(QueryNumber, EncryptionQuery)>,
    /// `true` if the database has [`old_server::NEVER_SET_UP`].
    is_marked_never_set_up: bool,
}

impl Encryption {
    fn split<'a>(
        &'a mut self,
        outputs: &'a mut TurnOutputs,
        clock: &ServerClock,
        now: Now,
    ) -> (&'a mut Users, &'a mut ConversationKeys, Context<'a>) {
        let Self { users, conversations, requests, random, decrypted, kept, .. } = self;
        let time = clock.read(now);
        let agreed = clock.agreed(now).unwrap_or_default();
        (
            users,
            conversations,
            Context { requests, random, outputs, decrypted, kept, now: now.monotonic, time, agreed },
        )
    }

    /// Returns `true` if the device may receive its inbox. Without keys it would acknowledge messages that it cannot read,
    /// unless the server has only plain text. A new identity gets its recovery key first, so that all it shows can be recovered.
    pub(crate) fn may_sync(&self) -> bool {
        let is_recoverable =
            |list: &DeviceList| list.user_key_entry().is_some() || !self.users.is_installing_recovery_key();
        self.users.own().is_some_and(|own| is_recoverable(own.list)) || self.requests.is_server_old
    }

    pub(crate) fn decrypted_handled(&mut self, number: DecryptedNumber, outputs: &mut TurnOutputs) {
        self.decrypted.handled(number, outputs);
    }

    pub(crate) fn connection_lost(&mut self) {
        self.requests.connection_lost();
        self.users.connection_lost();
        self.conversations.connection_lost();
        self.kept.end_all();
    }

    /// Returns the time of the next step. `asks` is `true` if requests can be sent now.
    pub(crate) fn deadline(&self, asks: bool) -> Option<Monotonic> {
        let request = self.requests.deadline().filter(|_| asks);
        [request, self.users.deadline(), self.conversations.deadline()].into_iter().flatten().min()
    }

    /// Returns `true` if a query of the application about encryption waits for its answer.
    pub(crate) fn has_queries(&self) -> bool {
        !self.asked.is_empty() || self.users.open_queries() > 0
    }

    pub(crate) fn is_idle(&self) -> bool {
        !self.has_queries()
            && (self.requests.is_idle() || self.requests.is_server_old)
            && self.conversations.is_idle()
    }
}
