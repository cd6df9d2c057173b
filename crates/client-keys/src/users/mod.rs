//! Users and devices: this device's keys, the device lists of all users, and the key backup.
//!
//! No flow here remembers how far it has come. After each login, notice, query and own write, the device reads what the
//! server has of its user, compares that with what should be there, and makes the first write that is missing. So a crash,
//! a race with another device, an overwritten value and a restored server all take the same path. It is in `check.rs`.
//!
//! | file | subject |
//! |---|---|
//! | `chain.rs`, `lists.rs`, `list_records.rs` | device lists of all users |
//! | `trust.rs`, `comparisons.rs`, `strict.rs`, `strict_setting.rs` | compared safety numbers, and the strict behaviour |
//! | `first_list.rs` | the beginning of the user's first device list |
//! | `list_repair.rs` | the own device list after a restore of the server |
//! | `own_keys.rs`, `membership.rs`, `removal.rs` | this device's keys, and the ways into and out of the device list |
//! | `backup_secrets.rs`, `recovery.rs`, `shared_values.rs` | the key backup's secrets, and their ways to other devices |
//! | `invitation.rs` | the secrets of invitation keys, on their way into the key backup |
//! | `prekeys.rs`, `root_keys.rs` | prekeys at the server, and records of the key backup |
//! | `user_keys.rs` | user keys and invitation keys, for boxes |
//! | `tag.rs`, `moment.rs` | the purposes of requests, and the order of reads |
//! | `queries.rs` | queries of the application |

mod backup_secrets;
mod chain;
mod check;
mod comparisons;
mod creators;
mod first_list;
mod invitation;
mod list_facts;
mod list_records;
mod list_repair;
mod lists;
mod membership;
mod moment;
mod own_keys;
mod prekeys;
mod queries;
mod recovery;
mod removal;
mod root_keys;
mod shared_values;
mod strict;
mod strict_setting;
mod tag;
mod trust;
mod user_keys;

use std::collections::{BTreeMap, VecDeque};

use iris_client_base::{QueryNumber, StoredKeys};
use iris_e2ee::RecoveryKey;
use iris_e2ee::{DeviceKey, DeviceList, PrekeySecrets};
use iris_types::limits::ONE_TIME_PREKEYS_MAX;
use iris_types::request::Answer;
use iris_types::{ConversationId, DeviceId, Monotonic, Offset, Refusal, UserId};

use self::check::Check;
use self::comparisons::Comparisons;
use self::list_records::Lists;
use self::membership::Membership;
pub(crate) use self::moment::Moment;
use self::own_keys::OwnKeys;
use self::prekeys::Prekeys;
use self::queries::Waiting;
use self::removal::Removals;
pub(crate) use self::root_keys::Lookup;
use self::root_keys::RootKeys;
use self::strict_setting::Strict;
pub(crate) use self::tag::Tag;
pub(crate) use self::user_keys::BoxKey;
use self::user_keys::UserKeys;
use super::api::{EncryptionConfig, EncryptionStatus};
use super::context::Context;
use super::requests;

/// A change to which conversations have to react. They do so in the transaction that stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// [`Users::own`] has become `Some`.
    Ready,
    /// The device's key was removed or replaced, so all that was made with it is useless.
    DeviceKeyDropped,
    /// A key has entered or left the user's device list. `must_announce` is set on the device that has to tell the user's
    /// conversations.
    OwnDevices {
        must_announce: bool,
    },
    /// Another branch has replaced the user's own device list, so ciphertexts can name an entry that nobody has.
    OwnBranchAbandoned,
    /// A read of the user's device list has ended, or the trust in it has changed.
    DeviceList(UserId),
    /// A lookup of the conversation's root keys can have another result.
    RootKeys(ConversationId),
    /// The device has new secrets of the key backup.
    KeyBackup,
    ServerRestored,
}

/// The keys of this device while it is in its user's device list.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Own<'a> {
    pub(crate) key: &'a DeviceKey,
    pub(crate) list: &'a DeviceList,
    pub(crate) prekeys: &'a PrekeySecrets,
}

/// All that a client knows about the keys of users and devices.
#[derive(Debug)]
pub(crate) struct Users {
    user: UserId,
    device: DeviceId,
    config: EncryptionConfig,
    status: EncryptionStatus,
    keys: OwnKeys,
    /// The secret from the invitation link, until the first login stores it.
    pub(super) given_invitation: Option<iris_e2ee::InvitationSecret>,
    lists: Lists,
    comparisons: Comparisons,
    strict: Strict,
    check: Check,
    membership: Membership,
    removals: Removals,
    prekeys: Prekeys,
    /// Number of one-time prekeys that the device leaves at the server.
    pub(super) prekey_pool: usize,
    /// `true` if a group's encryption does not begin past users whose clients do not encrypt, unless the writer says so.
    pub(super) waits_for_old_clients: bool,
    root_keys: RootKeys,
    user_keys: UserKeys,
    pub(crate) creators: creators::Creators,
    queries: Vec<Waiting>,
    /// Recovery keys that the application has chosen, until their queries begin.
    pub(super) chosen_recovery_keys: BTreeMap<QueryNumber, RecoveryKey>,
    changes: VecDeque<Change>,
    moment: Moment,
    is_online: bool,
    /// The result of [`Self::is_checking`] at the last [`Self::advance`].
    was_checking: bool,
    /// `true` if something has happened since the last [`Self::advance`]. Most turns only carry messages.
    is_touched: bool,
}

impl Users {
    pub(super) fn restore(
        user: &UserId,
        device: &DeviceId,
        config: EncryptionConfig,
        stored: &mut StoredKeys,
    ) -> Self {
        let mut users = Self {
            user: user.clone(),
            device: device.clone(),
            config,
            status: EncryptionStatus::SettingUp,
            keys: OwnKeys::restore(user, device, stored),
            given_invitation: None,
            lists: Lists::restore(stored),
            comparisons: Comparisons::restore(stored),
            strict: Strict::restore(stored),
            check: Check::default(),
            membership: Membership::default(),
            removals: Removals::default(),
            prekeys: Prekeys::default(),
            prekey_pool: ONE_TIME_PREKEYS_MAX,
            waits_for_old_clients: false,
            root_keys: RootKeys::restore(stored),
            user_keys: UserKeys::restore(stored),
            creators: creators::Creators::restore(stored),
            queries: Vec::new(),
            chosen_recovery_keys: BTreeMap::new(),
            changes: VecDeque::new(),
            moment: Moment::START,
            is_online: false,
            was_checking: true,
            is_touched: false,
        };
        users.status = users.current_status();
        users
    }

    /// Returns the keys of this device, `None` unless it may use them.
    pub(crate) fn own(&self) -> Option<Own<'_>> {
        self.listed().filter(|_| !self.membership.must_renew)
    }

    /// Returns the key of this device, also if it may not use it.
    pub(crate) fn device_key(&self) -> Option<&DeviceKey> {
        self.keys.device.as_ref().map(|(key, _)| key)
    }

    pub(crate) const fn status(&self) -> &EncryptionStatus {
        &self.status
    }

    pub(crate) const fn config(&self) -> &EncryptionConfig {
        &self.config
    }

    /// Returns the present. Every read that begins from now on is later.
    pub(crate) const fn moment(&self) -> Moment {
        self.moment
    }

    pub(crate) fn next_change(&mut self) -> Option<Change> {
        self.changes.pop_front()
    }

    pub(super) fn has_work(&self) -> bool {
        self.is_touched || !self.changes.is_empty()
    }

    pub(super) fn deadline(&self) -> Option<Monotonic> {
        let times = [self.check.deadline(), self.prekeys.deadline(), self.root_keys.deadline()];
        times.into_iter().flatten().min().filter(|_| self.is_online)
    }

    /// Begins a connection. `cursor` is the offset that the server has from this device, and `is_behind` says that the
    /// local database has less.
    pub(super) fn logged_in(&mut self, cursor: Offset, is_behind: bool, cx: &mut Context<'_>) {
        // These were decided on what the device knew before, which may be days old.
        cx.requests.cancel_if(|tag| {
            use Tag::{Prekeys, PutRootKeys, Sessions, SharedValues, Write};
            matches!(tag, requests::Tag::Users(SharedValues | Sessions | Write(_) | Prekeys | PutRootKeys))
        });
        self.is_online = true;
        self.check = Check::default();
        self.prekeys = Prekeys::default();
        self.store_invitation(cx);
        self.membership_logged_in(cursor, is_behind, cx);
        self.removals_logged_in(cx);
        self.check_again();
    }

    pub(super) const fn connection_lost(&mut self) {
        self.is_online = false;
    }

    pub(super) fn server_restored(&mut self, cx: &mut Context<'_>) {
        self.keys.state.explained_cursor = self.membership.server_cursor;
        // The server has forgotten the devices that signed in after its backup. Their sessions have not ended.
        self.keys.state.seen_sessions.clear();
        self.keys.store_state(cx);
        self.hold_all_root_keys(cx);
        self.changes.push_back(Change::ServerRestored);
        self.check_again();
    }

    pub(super) fn answered(&mut self, tag: Tag, answer: Result<Answer, Refusal>, cx: &mut Context<'_>) {
        self.is_touched = true;
        match tag {
            Tag::DeviceList(user) => self.list_answered(&user, answer, cx),
            Tag::SharedValues | Tag::Sessions | Tag::Write(_) => self.check_answered(answer, cx),
            Tag::Revoke(device) => self.revoked(&device, answer.map(drop), cx),
            Tag::Prekeys => self.prekeys_answered(answer, cx),
            Tag::PutRootKeys => self.root_keys_put(answer, cx),
            Tag::ReadRootKeys(conversation, up_to) => self.root_keys_read(conversation, up_to, answer),
        }
    }

    /// Takes the steps that have become possible.
    pub(super) fn advance(&mut self, cx: &mut Context<'_>) {
        if !std::mem::take(&mut self.is_touched) && self.deadline().is_none_or(|at| at > cx.now) {
            return;
        }
        if self.is_online {
            self.advance_check(cx);
            self.advance_prekeys(cx);
            self.upload_root_keys(cx);
        }
        let is_checking = self.is_checking();
        if std::mem::replace(&mut self.was_checking, is_checking) && !is_checking {
            self.changes.push_back(Change::DeviceList(self.user.clone()));
        }
        self.report_status(cx);
        self.answer_contacts(cx);
        if cx.requests.is_server_old {
            self.refuse_key_queries(cx);
        }
    }

    fn own_list(&self) -> Option<&DeviceList> {
        self.lists().get(&self.user)
    }

    /// Returns the keys of this device if it is in the device list, even if it is about to replace them.
    fn listed(&self) -> Option<Own<'_>> {
        let (key, prekeys) = self.keys.device.as_ref().filter(|_| self.keys.state.is_listed)?;
        let list = self.own_list().filter(|list| self.keys.state.identity == Some(list.identity()));
        list.filter(|list| list.has(key.member())).map(|list| Own { key, list, prekeys })
    }
}
