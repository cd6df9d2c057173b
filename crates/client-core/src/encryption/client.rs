//! Connects encryption to the rest of the client: its start, the answers of the server, and its work in each turn.

use iris_e2ee::{Random, SecretBytes};
use iris_types::keys::KeyNotice;
use iris_types::limits::{ONE_TIME_PREKEYS_MAX, QUERIES_MAX};
use iris_types::request::{Answer, Attached};
use iris_types::{ErrorCode, Offset, Refusal};

use super::alarms::KeptAlarms;
use super::api::{Alarm, EncryptionConfig, EncryptionEvent, EncryptionQuery, EncryptionStatus};
use super::conversations::{ConversationKeys, KeptMessages};
use super::decrypted::DecryptedEvents;
use super::requests::{KeyRequests, Tag, Ticket};
use super::stored::StoredKeys;
use super::users::Users;
use super::{Encryption, old_server, requests};
use crate::content::timers::{self, Timers};
use crate::request::RequestPurpose;
use crate::{ClientCore, ClientEvent, Config, Now, QueryError, QueryNumber, Restored};

impl ClientCore {
    /// Creates a client that encrypts end to end. The first three arguments are those of [`Self::new`]. `keys_seed` has to
    /// come from the operating system's generator, and has to be new at each start, because all keys are made from it.
    #[must_use]
    pub fn with_encryption(
        config: Config,
        mut restored: Restored,
        seed: u64,
        encryption: EncryptionConfig,
        keys_seed: &[u8; 32],
    ) -> Self {
        let is_about_keys = |(name, _): &mut (String, SecretBytes)| !name.starts_with(crate::journal::PREFIX);
        let mut stored = StoredKeys::new(restored.keys.extract_if(.., is_about_keys).collect());
        let mut kept = KeptMessages::default();
        kept.has_any = restored.base != Offset::ZERO;
        let mut core = Self::new(config, restored, seed);
        let users = Users::restore(&core.config, encryption, &mut stored);
        core.outputs.event(ClientEvent::Encryption(EncryptionEvent::Status(users.status().clone())));
        core.encryption = Some(Box::new(Encryption {
            users,
            conversations: ConversationKeys::restore(&mut stored),
            requests: KeyRequests::default(),
            random: Random::from_seed(keys_seed),
            decrypted: DecryptedEvents::restore(&mut stored, &mut core.outputs),
            alarms: KeptAlarms::restore(&mut stored),
            kept,
            timers: Timers::restore(&stored.take_all(timers::PREFIX)),
            waiting_drafts: Vec::new(),
            unchecked_deletions: Vec::new(),
            asked: Vec::new(),
            is_marked_never_set_up: stored.take(old_server::NEVER_SET_UP).is_some(),
        }));
        core
    }

    /// Lets the device leave only `count` one-time prekeys at the server, in place of [`ONE_TIME_PREKEYS_MAX`]. It is meant
    /// for tests with many devices, because making prekeys takes time. A device that joins an MLS group without a one-time
    /// prekey has no forward secrecy until its first re-key.
    #[must_use]
    pub fn with_one_time_prekeys(mut self, count: usize) -> Self {
        if let Some(encryption) = &mut self.encryption {
            encryption.users.prekey_pool = count.min(ONE_TIME_PREKEYS_MAX);
        }
        self
    }

    /// Sets what happens before the first encrypted message of a group in which some users have no client that encrypts. By
    /// default the message leaves, which shuts them out. With `waits`, it waits for them or for
    /// [`EncryptionQuery::AllowPlainText`], so the application has to ask its user. [`crate::ClientEvent::CannotRead`] names these
    /// users either way.
    #[must_use]
    pub fn waiting_for_old_clients(mut self, waits: bool) -> Self {
        if let Some(encryption) = &mut self.encryption {
            encryption.users.waits_for_old_clients = waits;
        }
        self
    }

    /// With `keeps`, the client stores each [`Alarm`], and raises it again at each start until [`Self::forget_alarm`]. Call it
    /// once, before the first turn. Otherwise a crash can lose an alarm.
    #[must_use]
    pub fn keeping_alarms(mut self, keeps: bool) -> Self {
        if keeps && let Some(encryption) = &mut self.encryption {
            encryption.alarms.turn_on(&mut self.outputs);
        }
        self
    }

    /// Deletes a stored alarm, because the application has recorded it.
    pub fn forget_alarm(&mut self, alarm: &Alarm) {
        if let Some(encryption) = &mut self.encryption {
            encryption.alarms.forget(alarm, &mut self.outputs);
        }
    }

    /// Stores the new alarms, if the application has asked for that. It comes before each store of a turn.
    pub(crate) fn keep_alarms(&mut self) {
        if let Some(encryption) = &mut self.encryption {
            encryption.alarms.keep_raised(&mut self.outputs);
        }
    }

    /// Adds bytes from the operating system's generator, so that a thief of the client's memory cannot compute the keys
    /// that it makes later. A driver calls this for each connection, and about once a minute while there is traffic.
    pub fn add_entropy(&mut self, entropy: &[u8; 32]) {
        if let Some(encryption) = &mut self.encryption {
            encryption.random.mix(entropy);
        }
    }

    /// Returns the status of this device's keys, `None` if the client does not encrypt.
    #[must_use]
    pub fn encryption_status(&self) -> Option<&EncryptionStatus> {
        self.encryption.as_ref().map(|encryption| encryption.users.status())
    }

    pub(crate) fn ask_encryption(&mut self, query: EncryptionQuery) -> Result<QueryNumber, QueryError> {
        let encryption = self.encryption.as_mut().ok_or(QueryError::NoEncryption)?;
        if encryption.asked.len() + encryption.users.open_queries() >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        let number = self.queries.number();
        encryption.asked.push((number, query.clone()));
        self.encryption_query_asked(number, &query);
        Ok(number)
    }

    pub(crate) fn encryption_logged_in(&mut self, attached: Attached, now: Now) {
        self.set_old_server(false);
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let (users, keys, mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
        let is_behind = self.inbox.is_behind(attached.cursor);
        users.logged_in(attached.cursor, is_behind, &mut cx);
        if is_behind {
            keys.database_restored();
        }
        self.check_key_logs(now);
    }

    pub(crate) fn encryption_server_restored(&mut self, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let (users, _, mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
        cx.kept.has_any = true;
        cx.kept.end_all();
        users.server_restored(&mut cx);
    }

    pub(crate) fn key_notice(&mut self, notice: &KeyNotice, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        match &notice.key_event {
            Some((with, number)) => self.conversation_notice(with.clone(), *number, now),
            None => encryption.users.check_again(),
        }
    }

    /// Passes the answer to a request, or its refusal, to the part that has asked. Repeats the request instead if the
    /// refusal is temporary.
    pub(crate) fn key_answered(&mut self, ticket: Ticket, answer: Result<Answer, Refusal>, now: Now) {
        match &answer {
            Err(refusal) if refusal.code == ErrorCode::UnknownOpcode => {
                return self.key_request_unknown(ticket, now);
            }
            Ok(Answer::Keys(_)) => self.key_request_known(now),
            _ => {}
        }
        let retry = answer.as_ref().err().filter(|refusal| requests::is_repeated_after(refusal.code));
        let retry = retry.map(|refusal| self.retry(*refusal, now));
        let Some(encryption) = &mut self.encryption else { return }; // Only a client that encrypts has tickets.
        if let Some(retry) = retry {
            return encryption.requests.refused_for_now(ticket, retry);
        }
        match encryption.requests.answered(ticket) {
            Some(Tag::Users(tag)) => {
                let (users, _, mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
                users.answered(tag, answer, &mut cx);
            }
            Some(Tag::Conversations(tag)) => self.conversation_answered(tag, answer, now),
            // The request was cancelled.
            None => {}
        }
    }

    /// Takes all steps that are possible, and sends the requests that are due.
    pub(crate) fn pump_encryption(&mut self, now: Now) {
        let asked = self.encryption.as_mut().map(|encryption| std::mem::take(&mut encryption.asked));
        asked.into_iter().flatten().for_each(|(number, query)| self.begin_query(number, query, now));
        while let Some(encryption) = &mut self.encryption {
            let (users, _, mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
            users.advance(&mut cx);
            self.advance_conversations(now);
            let changes = self.encryption.as_mut().map(|it| std::mem::take(&mut it.decrypted.changes));
            for message in changes.unwrap_or_default() {
                self.content_received(&message, now);
            }
            let is_refused = self.send_key_requests(now);
            if !is_refused && self.encryption.as_ref().is_none_or(|encryption| !encryption.users.has_work()) {
                break;
            }
        }
    }

    fn begin_query(&mut self, number: QueryNumber, query: EncryptionQuery, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // Only a client that encrypts has such queries.
        let (users, conversations, mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
        match query {
            EncryptionQuery::Summary => {
                let status = users.status().clone();
                let undecrypted = conversations.undecrypted();
                cx.event(EncryptionEvent::Summary { query: number, status, undecrypted });
            }
            EncryptionQuery::Conversation { .. }
            | EncryptionQuery::AllowPlainText { .. }
            | EncryptionQuery::Admit { .. } => self.conversation_query(number, query, now),
            query => users.ask(number, query, &mut cx),
        }
    }

    /// Sends the requests that are due. Returns `true` if one was too long for a frame, and was answered with a refusal.
    fn send_key_requests(&mut self, now: Now) -> bool {
        let is_draining = self.link.is_draining();
        let (Some(encryption), Some(connection), false) =
            (&mut self.encryption, self.link.ready(), is_draining)
        else {
            return false; // The requests wait for the next login.
        };
        let mut too_long = Vec::new();
        encryption.requests.send_due(now.monotonic, &self.outputs, |ticket, request| {
            let id = self.requests.start(RequestPurpose::Keys(ticket), now.monotonic);
            if connection.request(id, request).is_err() {
                self.requests.answered(id);
                too_long.push(ticket);
            }
        });
        too_long.iter().for_each(|ticket| self.key_answered(*ticket, Err(ErrorCode::BadFrame.into()), now));
        !too_long.is_empty()
    }
}
