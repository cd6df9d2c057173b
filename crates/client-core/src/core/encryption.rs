//! The methods with which an application sets up end-to-end encryption, and asks about it.

use iris_client_base::StoredKeys;
use iris_client_keys::{Keys, Turn};
use iris_e2ee::SecretBytes;
use iris_types::limits::QUERIES_MAX;
use iris_types::{Offset, Seq};

use crate::timers::{self, Timers};
use crate::turn_outputs::AfterStored;
use crate::{
    Alarm, ClientCore, ClientEvent, Config, EncryptionConfig, EncryptionEvent, EncryptionQuery,
    EncryptionStatus, InvitationSecret, MessageNumber, Now, QueryError, QueryNumber, RecoveryKey, Restored,
};

/// The state that only a client which encrypts has: its keys, and its work on content beyond plain text.
#[derive(Debug)]
pub(super) struct Encryption {
    pub(super) keys: Keys,
    pub(super) timers: Timers,
    /// Drafts of the outbox that wait until the timeline has found their targets.
    pub(super) waiting_drafts: Vec<MessageNumber>,
    /// Events of changes that wait until the timeline has accepted them, each with its limit.
    pub(super) unchecked_changes: Vec<(ClientEvent, Seq)>,
    /// See [`ClientCore::trusting_complete_drafts`].
    pub(super) trusts_complete_drafts: bool,
}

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
        let was_restored = restored.base != Offset::ZERO;
        let mut core = Self::new(config, restored, seed);
        let Config { user, device, .. } = &core.config;
        let mut keys = Keys::restore(user, device, encryption, &mut stored, keys_seed, &mut core.outputs);
        if was_restored {
            keys.expect_kept_messages();
        }
        core.encryption = Some(Box::new(Encryption {
            keys,
            timers: Timers::restore(&stored.take_all(timers::PREFIX)),
            waiting_drafts: Vec::new(),
            unchecked_changes: Vec::new(),
            trusts_complete_drafts: false,
        }));
        core
    }

    /// Lets the device leave only `count` one-time prekeys at the server, in place of [`iris_types::limits::ONE_TIME_PREKEYS_MAX`]. It is meant
    /// for tests with many devices, because making prekeys takes time. A device that joins an MLS group without a one-time
    /// prekey has no forward secrecy until its first re-key.
    #[must_use]
    pub fn with_one_time_prekeys(mut self, count: usize) -> Self {
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.limit_prekeys(count);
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
            encryption.keys.wait_for_old_clients(waits);
        }
        self
    }

    /// Gives the device the secret from its user's invitation link, with which it reads the messages from before the first
    /// sign-in. Pass it at each start until the status has been `Ready`. Giving it again does no harm.
    #[must_use]
    pub fn with_invitation(mut self, secret: Option<InvitationSecret>) -> Self {
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.take_invitation(secret);
        }
        self
    }

    /// Turns the strict behaviour on or off before the first turn, as [`Self::set_strict`] does, but without an answer.
    #[must_use]
    pub fn with_strict(mut self, is_on: bool) -> Self {
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.set_strict(is_on, &mut self.outputs);
        }
        self
    }

    /// With `keeps`, the client stores each [`Alarm`], and raises it again at each start until [`Self::forget_alarm`]. Call it
    /// once, before the first turn. Otherwise a crash can lose an alarm.
    #[must_use]
    pub fn keeping_alarms(mut self, keeps: bool) -> Self {
        if keeps && let Some(encryption) = &mut self.encryption {
            encryption.keys.keep_alarms(&mut self.outputs);
        }
        self
    }

    /// With `trusts`, the client sends a draft that has its attributes even if its target lies below the user's floor. It is meant
    /// for tests that play a changed client, against which the server and the readers have to hold.
    #[must_use]
    pub fn trusting_complete_drafts(mut self, trusts: bool) -> Self {
        if let Some(encryption) = &mut self.encryption {
            encryption.trusts_complete_drafts = trusts;
        }
        self
    }

    /// Deletes a stored alarm, because the application has recorded it.
    pub fn forget_alarm(&mut self, alarm: &Alarm) {
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.forget_alarm(alarm, &mut self.outputs);
        }
    }

    /// Adds bytes from the operating system's generator, so that a thief of the client's memory cannot compute the keys
    /// that it makes later. A driver calls this for each connection, and about once a minute while there is traffic.
    pub fn add_entropy(&mut self, entropy: &[u8; 32]) {
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.add_entropy(entropy);
        }
    }

    /// Returns the status of this device's keys, `None` if the client does not encrypt.
    #[must_use]
    pub fn encryption_status(&self) -> Option<&EncryptionStatus> {
        self.encryption.as_ref().map(|encryption| encryption.keys.status())
    }

    /// Turns the strict behaviour on or off for this device, and stores that. It treats every contact like one whose safety
    /// number was compared, writes to nobody by an invitation key, and holds the first message in a group until the user
    /// has confirmed the members. Ends like [`Self::ask_strict`].
    ///
    /// # Errors
    /// [`QueryError::NoEncryption`] if the client does not encrypt.
    pub fn set_strict(&mut self, is_on: bool) -> Result<QueryNumber, QueryError> {
        self.encryption.as_mut().ok_or(QueryError::NoEncryption)?.keys.set_strict(is_on, &mut self.outputs);
        self.ask_strict()
    }

    /// Requests [`ClientEvent::Strict`]. Ends with [`ClientEvent::Done`] after that, also without a connection.
    ///
    /// # Errors
    /// [`QueryError::NoEncryption`] if the client does not encrypt.
    pub fn ask_strict(&mut self) -> Result<QueryNumber, QueryError> {
        let is_on = self.encryption.as_ref().ok_or(QueryError::NoEncryption)?.keys.is_strict();
        let query = self.queries.number();
        self.outputs.event(ClientEvent::Strict { query, is_on });
        self.outputs.then(AfterStored::Event(ClientEvent::Done { query }));
        Ok(query)
    }

    /// Does the same as [`EncryptionQuery::CreateRecoveryKey`], but with a `key` of the application, which can so store it
    /// before the device list names it. The key has to be random. The answer has another key only if an earlier query has
    /// installed that one, and was interrupted.
    ///
    /// # Errors
    /// [`QueryError`] if the client does not encrypt, or too many queries are open.
    pub fn install_recovery_key(
        &mut self,
        key: RecoveryKey,
        current: Option<RecoveryKey>,
    ) -> Result<QueryNumber, QueryError> {
        let number = self.ask(EncryptionQuery::CreateRecoveryKey { current })?;
        if let Some(encryption) = &mut self.encryption {
            encryption.keys.choose_recovery_key(number, key);
        }
        Ok(number)
    }

    pub(super) fn ask_encryption(&mut self, query: EncryptionQuery) -> Result<QueryNumber, QueryError> {
        let keys = &mut self.encryption.as_mut().ok_or(QueryError::NoEncryption)?.keys;
        if keys.query_count() >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        let number = self.queries.number();
        self.encryption_watch.query_asked(number, &query);
        keys.ask(number, query);
        Ok(number)
    }

    /// Stores the new alarms, if the application has asked for that. It comes before each store of a turn.
    pub(super) fn keep_alarms(&mut self) {
        if let Some(encryption) = self.encryption.as_mut().filter(|it| it.keys.keeps_alarms()) {
            let raised = self.outputs.steps().iter().filter_map(alarm_of).cloned().collect();
            encryption.keys.store_alarms(raised, &mut self.outputs);
        }
    }

    /// Returns the keys, with all that they need in a turn. `None` if the client does not encrypt.
    pub(super) fn keys_at(&mut self, now: Now) -> Option<(&mut Keys, Turn<'_>)> {
        let keys = &mut self.encryption.as_mut()?.keys;
        let me = &self.config.user;
        Some((
            keys,
            Turn { me, outputs: &mut self.outputs, clock: &self.clock, jitter: &mut self.random, now },
        ))
    }
}

const fn alarm_of(step: &AfterStored) -> Option<&Alarm> {
    match step {
        AfterStored::Event(ClientEvent::Encryption(EncryptionEvent::Alarm(alarm))) => Some(alarm),
        _ => None,
    }
}
