//! Records of revocations. They are kept outside the store, so that they can be applied again after a restore from an
//! older backup.
//!
//! Layout of a list: number of revocations, each: user, date, kind 1, and its fields. Kinds: 1 all tokens; 2 one token: id
//! 16, expires-at; 3 a device: its name; 4 a link; 5 credentials; 6 the account; 7 a role: the one that
//! remains 1; 8 an erasure; 9 a retired device: its name; 10 an API key: its id 8; 11 the management by a bot;
//! 12 a webhook: its group 16, its hash 32; 19 the connection to a provider; 20 a message: conversation 16, id 16, side 1
//! (2 in a group), seq, sent-at; 21 the retention: days (0 for none), epoch, number; 22 a horizon: vnode 2, epoch, date;
//! 23 a file: conversation 16, id 16, created-at; 24 a write to a device list: position of its identity, last position,
//! generation 2, name of a shared value (empty for an entry) and bytes, each behind its length; 25 a registration: the device's name;
//! 26 being a colleague; 27 the openness of a group: the group 16.

use bytes::{BufMut, Bytes};
use iris_server_limits::{REVOKED_DEVICES_MAX, TOKEN_AHEAD_MS_MAX};
use iris_types::files::StoredFile;
use iris_types::hook::HookHash;
use iris_types::keys::RevocationCause;
use iris_types::request::TokenInfo;
use iris_types::{ConversationId, DeviceId, Epoch, FileId, Timestamp, UserId, VnodeId};

use crate::account::{Account, ColleagueDecision, Field as _, KeyId, Role, Session, account_event};
use crate::codec::{Malformed, Reader, put_date, put_name, put_varint};
use crate::events::Event;
use crate::restored::{DeletedMessage, Horizon, KeyWrite};
use crate::{ChunkNumber, RevokedDevice, Side, UserState, attach, revoke_tokens};

/// The side that is written for the author of a message in a group.
const NO_SIDE: u8 = 2;

/// A record that a right of a user or a message was withdrawn, and when. It is kept so that the revocation can be applied
/// again after a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revocation {
    pub user: UserId,
    pub at: Timestamp,
    pub revoked: Revoked,
}

/// The credentials or data that a [`Revocation`] withdraws.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Revoked {
    /// All tokens that were issued up to the revocation.
    AllTokens,
    Token {
        id: [u8; 16],
        expires_at: Timestamp,
    },
    Device(DeviceId),
    /// A device whose revocation has the cause [`RevocationCause::Retired`].
    RetiredDevice(DeviceId),
    /// The account's link, if it was made before the revocation.
    Link,
    /// The account's link, passwords and passkeys, if they were set before the revocation.
    Credentials,
    /// The account's link, and every sign-in and token until the suspension is lifted.
    Account,
    /// Any greater role than this one, if it was given before the revocation.
    RolesAbove(Role),
    /// Everything, for ever: the user is erased.
    Erased,
    /// An API key of a bot. Its tokens have revocations of their own.
    ApiKey(KeyId),
    /// The management by a bot, with that bot's link, if it began before the revocation.
    Manager,
    /// The connection to a provider of single sign-on, if it was made before the revocation.
    Provider,
    /// An incoming webhook. The user of this revocation is the author of notices.
    Hook {
        group: ConversationId,
        hash: HookHash,
    },
    /// A message of the user.
    Message(DeletedMessage),
    /// A file of the user, which an administrator has removed.
    File(StoredFile),
    /// Any earlier retention: it is `days` now. The `epoch` of the settings' vnode, and then `number`, order such records
    /// without a clock. The user is the author of notices.
    Retention {
        days: Option<u32>,
        epoch: Epoch,
        number: u64,
    },
    /// The messages that a retention has purged from a vnode. The user is the author of notices.
    Purged(Horizon),
    /// The earlier state of the user's device list: this write has followed it.
    Keys(Box<KeyWrite>),
    /// The absence of a device: it has logged in for the first time.
    Registration(DeviceId),
    /// The right to join open groups, if it was given before the revocation.
    Colleague,
    /// The openness of a group, if it was opened before the revocation. The user is the author of notices.
    OpenGroup(ConversationId),
}

impl Revoked {
    /// Returns `true` if release 0.3 can read this kind. It refuses a whole list for one that it cannot.
    #[must_use]
    pub const fn is_known_to_0_3(&self) -> bool {
        !matches!(
            self,
            Self::Message(_)
                | Self::File(_)
                | Self::Retention { .. }
                | Self::Purged(_)
                | Self::Keys(_)
                | Self::Registration(_)
                | Self::Colleague
                | Self::OpenGroup(_)
        )
    }

    /// Returns `true` for a change of a user's devices that withdraws nothing.
    #[must_use]
    pub const fn is_change_of_devices(&self) -> bool {
        matches!(self, Self::Keys(_) | Self::Registration(_))
    }
}

impl Revocation {
    /// Applies the revocation again after a restore, and returns the events, which have to be committed in one chunk.
    /// The original date is used, so that tokens issued since then stay valid. A device is revoked even if the user
    /// does not have it, because it may have been registered after the backup. The caller has to end the
    /// sessions that [`Self::ends`] selects.
    pub fn repeat(&self, state: &mut UserState, now: Timestamp, chunk: ChunkNumber) -> Vec<Event> {
        let user = &self.user;
        // The clock of this machine may be behind. If the date is wrong instead, the next login corrects it.
        let at = self.at;
        match &self.revoked {
            // Nothing is left to withdraw, and the name of a device must not come back.
            _ if state.account.as_ref().is_some_and(|account| account.is_erased) => Vec::new(),
            Revoked::AllTokens => {
                let devices = state.devices.get_or_insert_default();
                devices.revoked_before = devices.revoked_before.max(at.plus_millis(TOKEN_AHEAD_MS_MAX));
                vec![attach::devices_event(state, user, now, chunk)]
            }
            // The token of a lost user is orphaned anyway, and a row would keep the bot from creating the user again.
            Revoked::Token { id, .. }
                if id.starts_with(&TokenInfo::API_KEY_MARK) && state.account.is_none() =>
            {
                Vec::new()
            }
            Revoked::Token { id, expires_at } => {
                vec![revoke_tokens::revoke_token(state, user, (*id, *expires_at), now, chunk)]
            }
            Revoked::Device(device) | Revoked::RetiredDevice(device) => {
                let is_retired = matches!(self.revoked, Revoked::RetiredDevice(_));
                let cause = if is_retired { RevocationCause::Retired } else { RevocationCause::Unknown };
                state.devices.get_or_insert_default().list.retain(|registered| registered.name != *device);
                let revoked = state.revoked.get_or_insert_default();
                if !revoked.contains(device) {
                    revoked.list.push(RevokedDevice { name: device.clone(), at, cause });
                    // The first server has forgotten the oldest ones, too, to make room for this one.
                    revoked.list.sort_by_key(|revoked| revoked.at);
                    revoked.list.drain(..revoked.list.len().saturating_sub(REVOKED_DEVICES_MAX));
                }
                let revoked = Event::RevokedDevices { user: user.clone(), revoked: revoked.encode() };
                std::iter::once(revoked).chain(attach::devices_events(state, user, now, chunk)).collect()
            }
            Revoked::Registration(device) => {
                attach::repeat_registration(state, user, device, at.min(now), chunk)
            }
            Revoked::Erased => crate::account::erase(state, user, (self.at, now), chunk),
            // An account that was made after the backup has no role.
            Revoked::RolesAbove(role) => {
                if let Some(account) = state.account.as_mut().filter(|account| account.role_at < self.at) {
                    (account.role, account.changed_at) =
                        (account.role.min(*role), account.changed_at.max(self.at));
                }
                account_event(state, user, chunk).into_iter().collect()
            }
            // A key that was made after the backup is lost with the restore.
            Revoked::ApiKey(id) => {
                let bot = state.account.as_mut().and_then(|account| account.bot.as_mut());
                if let Some(key) = bot.and_then(|bot| bot.key_mut(*id)) {
                    key.details.revoked_at.get_or_insert(at.min(now));
                }
                account_event(state, user, chunk).into_iter().collect()
            }
            Revoked::Manager => {
                if let Some(account) = &mut state.account
                    && account.manager.as_ref().is_some_and(|manager| manager.since < self.at)
                {
                    account.changed_at = account.changed_at.max(self.at);
                    account.remove_manager();
                }
                account_event(state, user, chunk).into_iter().collect()
            }
            Revoked::Provider => {
                if let Some(account) = &mut state.account {
                    account.changed_at = account.changed_at.max(self.at);
                    account.sign_on.take_if(|sign_on| sign_on.connected_at < self.at);
                }
                account_event(state, user, chunk).into_iter().collect()
            }
            Revoked::Colleague => {
                self.withdraw_colleague(state);
                account_event(state, user, chunk).into_iter().collect()
            }
            // `hooks::revoke`, `open_group::close_again` and `user_keys::repeat` repeat the first three. The others are not about
            // the user.
            Revoked::Hook { .. }
            | Revoked::OpenGroup(_)
            | Revoked::Keys(_)
            | Revoked::Message(_)
            | Revoked::File(_)
            | Revoked::Retention { .. }
            | Revoked::Purged(_) => Vec::new(),
            Revoked::Link | Revoked::Credentials | Revoked::Account => {
                self.repeat_in_account(state);
                account_event(state, user, chunk).into_iter().collect()
            }
        }
    }

    fn withdraw_colleague(&self, state: &mut UserState) {
        let account =
            state.account.as_mut().filter(|account| account.colleague.is_none_or(|it| it.at < self.at));
        if let Some(account) = account {
            account.changed_at = account.changed_at.max(self.at);
            account.colleague =
                Some(ColleagueDecision { is_colleague: false, at: self.at, awaits_default_groups: false });
        }
    }

    /// Withdraws the rights that the account had at the date of the revocation. Later ones stay.
    fn repeat_in_account(&self, state: &mut UserState) {
        // The account is created if necessary, because it may have been made after the backup.
        let account = state.account.get_or_insert_with(|| Box::new(Account::new(&self.user)));
        account.changed_at = account.changed_at.max(self.at);
        account.link.take_if(|link| link.created_at < self.at);
        if self.revoked == Revoked::Credentials && account.credentials_at < self.at {
            account.set_credentials(Vec::new());
        }
        account.is_suspended |= self.revoked == Revoked::Account && account.resumed_at < self.at;
    }

    /// Returns `true` if the revocation ends `session`, which could otherwise get a new token at once.
    #[must_use]
    pub fn ends(&self, session: &Session, now: Timestamp) -> bool {
        match &self.revoked {
            // A session seems to begin in the future if the clock was set back.
            Revoked::AllTokens => session.created_at.min(now) <= self.at,
            Revoked::Token { id, .. } => session.token == *id,
            Revoked::Device(device) | Revoked::RetiredDevice(device) => session.device == *device,
            // Each session that these changes end has a revocation of its own.
            Revoked::Link
            | Revoked::Credentials
            | Revoked::Account
            | Revoked::RolesAbove(_)
            | Revoked::ApiKey(_)
            | Revoked::Manager
            | Revoked::Provider
            | Revoked::Hook { .. }
            | Revoked::Message(_)
            | Revoked::File(_)
            | Revoked::Retention { .. }
            | Revoked::Purged(_)
            | Revoked::Keys(_)
            | Revoked::Registration(_)
            | Revoked::Colleague
            | Revoked::OpenGroup(_)
            | Revoked::Erased => false,
        }
    }

    #[must_use]
    pub fn encode_all(all: &[Self]) -> Bytes {
        let mut bytes = Vec::new();
        put_varint(&mut bytes, all.len() as u64);
        for revocation in all {
            put_name(&mut bytes, revocation.user.as_bytes());
            revocation.put_without_user(&mut bytes);
        }
        bytes.into()
    }

    /// Appends the encoded revocation to `bytes`, without the user's name: its date, its kind, and the token or device.
    pub fn put_without_user(&self, bytes: &mut Vec<u8>) {
        put_date(bytes, self.at);
        match &self.revoked {
            Revoked::AllTokens => bytes.put_u8(1),
            Revoked::Token { id, expires_at } => {
                bytes.put_u8(2);
                bytes.put_slice(id);
                put_date(bytes, *expires_at);
            }
            Revoked::Device(device) => put_device(bytes, 3, device),
            Revoked::RetiredDevice(device) => put_device(bytes, 9, device),
            Revoked::Registration(device) => put_device(bytes, 25, device),
            Revoked::Link => bytes.put_u8(4),
            Revoked::Credentials => bytes.put_u8(5),
            Revoked::Account => bytes.put_u8(6),
            Revoked::Erased => bytes.put_u8(8),
            Revoked::ApiKey(id) => {
                bytes.put_u8(10);
                id.put(bytes);
            }
            Revoked::Manager => bytes.put_u8(11),
            Revoked::Hook { group, hash } => {
                bytes.put_u8(12);
                bytes.put_slice(&group.0);
                bytes.put_slice(&hash.0);
            }
            Revoked::Provider => bytes.put_u8(19),
            Revoked::Colleague => bytes.put_u8(26),
            Revoked::OpenGroup(group) => {
                bytes.put_u8(27);
                bytes.put_slice(&group.0);
            }
            Revoked::Message(message) => {
                bytes.put_u8(20);
                bytes.put_slice(&message.conversation.0);
                bytes.put_slice(&message.id.to_bytes());
                bytes.put_u8(message.side.map_or(NO_SIDE, Side::number));
                put_varint(bytes, message.seq.0);
                put_date(bytes, message.sent_at);
            }
            Revoked::Retention { days, epoch, number } => {
                bytes.put_u8(21);
                put_varint(bytes, days.unwrap_or(0).into());
                put_varint(bytes, epoch.0);
                put_varint(bytes, *number);
            }
            Revoked::File(stored) => {
                bytes.put_u8(23);
                bytes.put_slice(&stored.conversation.0);
                bytes.put_slice(&stored.file.to_bytes());
                put_date(bytes, stored.created_at);
            }
            Revoked::Purged(horizon) => {
                bytes.put_u8(22);
                bytes.put_u16(horizon.vnode.0);
                put_varint(bytes, horizon.epoch.0);
                put_date(bytes, horizon.before);
            }
            Revoked::Keys(write) => {
                bytes.put_u8(24);
                write.put(bytes);
            }
            Revoked::RolesAbove(role) => {
                bytes.put_u8(7);
                role.put(bytes);
            }
        }
    }

    /// Reads a list of revocations.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode_all(bytes: Bytes) -> Result<Vec<Self>, Malformed> {
        let mut reader = Reader::new(bytes, "list of revocations");
        let all = (0..reader.count()?)
            .map(|_| Self::read_of(reader.user()?, &mut reader))
            .collect::<Result<_, _>>()?;
        reader.tagged().end()?;
        Ok(all)
    }

    /// Reads a revocation of `user`, as written by [`Self::put_without_user`].
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn read_of(user: UserId, reader: &mut Reader) -> Result<Self, Malformed> {
        let at = reader.date()?;
        let revoked = match reader.u8()? {
            1 => Revoked::AllTokens,
            2 => Revoked::Token { id: reader.array()?, expires_at: reader.date()? },
            3 => Revoked::Device(reader.device()?),
            4 => Revoked::Link,
            5 => Revoked::Credentials,
            6 => Revoked::Account,
            8 => Revoked::Erased,
            9 => Revoked::RetiredDevice(reader.device()?),
            10 => Revoked::ApiKey(KeyId::read(reader)?),
            11 => Revoked::Manager,
            12 => Revoked::Hook { group: reader.conversation()?, hash: HookHash(reader.array()?) },
            19 => Revoked::Provider,
            20 => Revoked::Message(DeletedMessage {
                conversation: reader.conversation()?,
                id: reader.message()?,
                side: Side::from_number(reader.u8()?),
                seq: reader.seq()?,
                sent_at: reader.date()?,
            }),
            21 => Revoked::Retention {
                days: Some(reader.count()?).filter(|days| *days > 0),
                epoch: Epoch(reader.varint()?),
                number: reader.varint()?,
            },
            22 => Revoked::Purged(Horizon {
                vnode: VnodeId(reader.u16()?),
                epoch: Epoch(reader.varint()?),
                before: reader.date()?,
            }),
            23 => Revoked::File(StoredFile {
                conversation: reader.conversation()?,
                file: FileId::from_bytes(reader.array()?),
                created_at: reader.date()?,
            }),
            24 => Revoked::Keys(Box::new(KeyWrite::read(reader)?)),
            25 => Revoked::Registration(reader.device()?),
            26 => Revoked::Colleague,
            27 => Revoked::OpenGroup(reader.conversation()?),
            7 => Revoked::RolesAbove(Role::read(reader)?),
            _ => return Err(reader.malformed()),
        };
        Ok(Self { user, at, revoked })
    }
}

fn put_device(bytes: &mut Vec<u8>, kind: u8, device: &DeviceId) {
    bytes.put_u8(kind);
    put_name(bytes, device.as_bytes());
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::Offset;

    use super::*;

    const AT: Timestamp = Timestamp(1_000_000);
    const NOW: Timestamp = Timestamp(9_000_000);

    fn token(id: u8, issued_at: Timestamp) -> TokenInfo {
        TokenInfo { id: [id; 16], issued_at, expires_at: NOW, is_bound: true }
    }

    #[test]
    fn repeated_revocations_refuse_what_they_refused_and_no_later_token() {
        let phone = DeviceId::new("phone").unwrap();
        let old = DeviceId::new("old").unwrap();
        let all = [
            Revoked::AllTokens,
            Revoked::Token { id: [2; 16], expires_at: NOW },
            Revoked::Device(phone.clone()),
            Revoked::RetiredDevice(old.clone()),
        ]
        .map(|revoked| Revocation { user: UserId::new("alice").unwrap(), at: AT, revoked });
        assert_eq!(Revocation::decode_all(Revocation::encode_all(&all)).unwrap(), all);
        let mut state = UserState::new(Offset::ZERO, Offset::ZERO, None);
        for revocation in all.iter().chain(&all) {
            revocation.repeat(&mut state, NOW, ChunkNumber::default());
        }
        let later = AT.plus_millis(TOKEN_AHEAD_MS_MAX + 1);
        assert!(state.is_revoked(&token(1, AT)) && state.is_revoked(&token(2, later)));
        assert!(!state.is_revoked(&token(1, later)));
        let expected = [(phone, RevocationCause::Unknown), (old, RevocationCause::Retired)];
        assert_eq!(
            state.revoked.unwrap().list,
            expected.map(|(name, cause)| RevokedDevice { name, at: AT, cause })
        );
    }
}
