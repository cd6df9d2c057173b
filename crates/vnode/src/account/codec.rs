//! Accounts, and the values in calls and answers, as bytes. For the fields see [`crate::codec`].
//!
//! ```text
//! account     name · suspended 1 · changed-at · resumed-at · optional link · credentials · credentials-at ·
//!             last challenge · sessions · tagged 1: role 1 · role-at; 2: authenticated-at of each session;
//!             3: erased 1; 4: optional subscription of each session; 5: maker of the link: user · access-at;
//!             6: optional invitation; 8: optional bot; 9: optional manager; 10: opened by a bot 1;
//!             17: optional sign-on; 18: unlock-only 1; 19: made by a token 1; 20: makers of API keys;
//!             21: optional label of each credential; 22: optional display name at the provider;
//!             23: optional decision: colleague 1 · date · awaits default groups 1
//! link        hash of the secret 32 · created-at · expires-at
//! credential  1, password: KiB · passes · salt 16 · hash 32;  2, passkey: id · algorithm 1 · public key;
//!             3, derived password: as 1
//! recovery    tagged 7 of the account: version · wraps: id of the credential · bytes; key 1 · refuses password 1
//! session     device · hash of the secret 32 · id of its tokens 16 · created-at · used-at ·
//!             optional code: its hash 32 · expires-at
//! audit entry id 16 · optional actor · from · action · target · detail · outcome 1
//! ```
//!
//! A list follows its count, and an optional value follows a flag.

use bytes::{BufMut, Bytes};
use iris_types::files::StoredFile;
use iris_types::{ConversationId, DeviceId, DeviceLabel, ErrorCode, MessageId, Refusal, Timestamp, UserId};

use super::audit::{AuditEntry, AuditId, AuditText, Outcome};
use super::call::{CredentialChange, NewSession};
use super::directory::DirectoryEntry;
use super::files::{FileCall, FileCursor, ListedFile};
use super::groups::{GroupCursor, GroupOverview};
use super::organisation::{HandleKey, Setting};
use super::recovery::{Recovery, RecoveryChange, RecoveryKeyState, Wrap};
use super::role::Role;
use super::state::{
    Account, Credential, DisplayName, Link, LinkMaker, Passkey, PasskeyAlgorithm, PasswordHash, SecretHash,
    Session,
};
use super::summary::{DeviceDetails, SessionDates, Standing, Summary};
use super::token_session::PresentedToken;
use crate::codec::{Malformed, Reader, TaggedFields, put_date, put_name, put_sized, put_tagged, put_varint};
use crate::rows::{FileRow, Seal};

/// A value that is a field of an account, a call or an answer.
pub(crate) trait Field: Sized {
    fn put(&self, into: &mut Vec<u8>);
    fn read(reader: &mut Reader) -> Result<Self, Malformed>;
}

/// Implements [`Field`] for a simple value, with one expression that writes it and one that reads it.
macro_rules! value {
    ($name:ty, |$value:ident, $into:ident| $put:expr, |$reader:ident| $read:expr) => {
        impl Field for $name {
            fn put(&self, $into: &mut Vec<u8>) {
                let $value = self;
                $put
            }

            fn read($reader: &mut Reader) -> Result<Self, Malformed> {
                $read
            }
        }
    };
}

/// Implements [`Field`] for a struct, with its fields in the given order. Those behind `tagged` are left out, and
/// are read as their defaults.
macro_rules! record {
    ($name:ident: $($field:ident),+ $(; tagged $($tagged:ident),+)?) => {
        value!($name, |value, into| { $(value.$field.put(into);)+ }, |reader| {
            Ok(Self { $($field: Field::read(reader)?,)+ $($($tagged: Default::default(),)+)? })
        });
    };
}

/// Implements [`Field`] for an enum: a byte for the variant, then the variant's fields in the given order. Those
/// behind `tagged` are left out, and are read as their defaults.
macro_rules! variants {
    ($name:ident: $(
        $kind:literal $variant:ident $({ $($field:ident),+ $(; tagged $tagged:ident)? })? $(($inner:ident))?
    ),+) => {
        value!($name, |value, into| match value {
            $(Self::$variant $({ $($field),+ $(, $tagged: _)? })? $(($inner))? => {
                into.put_u8($kind);
                $($($field.put(into);)+)?
                $($inner.put(into);)?
            })+
        }, |reader| match reader.u8()? {
            $($kind => {
                $($(let $field = Field::read(reader)?;)+)?
                $(let $inner = Field::read(reader)?;)?
                Ok(Self::$variant $({ $($field),+ $(, $tagged: Default::default())? })? $(($inner))?)
            })+
            _ => Err(reader.malformed()),
        });
    };
}

/// Implements `encode` and `decode` for a value that is stored or sent by itself. `$layout` names it in errors.
macro_rules! whole {
    ($name:ident, $layout:literal) => {
        impl $name {
            #[must_use]
            pub fn encode(&self) -> Bytes {
                let mut bytes = Vec::new();
                self.put(&mut bytes);
                bytes.into()
            }

            /// Reads the bytes that [`Self::encode`] has written.
            ///
            /// # Errors
            /// [`Malformed`], also for a kind or a field that only a later version knows.
            pub fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
                // The copy keeps a passkey from holding on to the whole block in which its row was read.
                let mut reader = Reader::new(Bytes::copy_from_slice(bytes), $layout);
                let value = Self::read(&mut reader)?;
                reader.tagged().end()?;
                Ok(value)
            }
        }
    };
}

// These modules use the macros above.
mod bot;
mod call;
mod cell_call;
mod hooks;
mod notifications;
mod open_groups;
mod pictures;
mod sign_on;

value!(bool, |value, into| into.put_u8(u8::from(*value)), |reader| reader.flag());
value!(u32, |value, into| put_varint(into, u64::from(*value)), |reader| reader.count());
value!([u8; 16], |value, into| into.put_slice(value), |reader| reader.array());
value!([u8; 32], |value, into| into.put_slice(value), |reader| reader.array());
value!(Bytes, |value, into| put_sized(into, value), |reader| reader.sized());
value!(Timestamp, |value, into| put_date(into, *value), |reader| reader.date());
value!(DeviceId, |value, into| put_name(into, value.as_bytes()), |reader| reader.device());
value!(UserId, |value, into| put_name(into, value.as_bytes()), |reader| reader.user());
value!(SecretHash, |value, into| into.put_slice(&value.0), |reader| reader.array().map(Self));
value!(DisplayName, |value, into| put_sized(into, value.as_str().as_bytes()), |reader| {
    str::from_utf8(&reader.sized()?).ok().and_then(Self::stored).ok_or(reader.malformed())
});
value!(HandleKey, |value, into| into.put_slice(&value.0), |reader| reader.array().map(Self));
value!(iris_types::GroupTitle, |value, into| put_name(into, value.as_bytes()), |reader| reader.title());
value!(iris_types::Role, |value, into| into.put_u8(value.number()), |reader| {
    Self::from_number(reader.u8()?).ok_or(reader.malformed())
});
value!(ConversationId, |value, into| into.put_slice(&value.0), |reader| reader.conversation());
value!(StoredFile, |value, into| into.put_slice(&crate::rows::file_key(*value)), |reader| {
    crate::rows::read_file_key(reader)
});
value!(FileRow, |value, into| put_sized(into, &value.encode()), |reader| Self::decode(reader.sized()?));
value!(Seal, |value, into| into.put_slice(&value.0), |reader| reader.array().map(Self));
value!(MessageId, |value, into| into.put_slice(&value.to_bytes()), |reader| reader.message());
value!(DeviceLabel, |value, into| put_name(into, value.as_str().as_bytes()), |reader| {
    reader.optional_label()?.ok_or(reader.malformed())
});
value!(AuditId, |value, into| into.put_u128(value.0), |reader| reader
    .array()
    .map(u128::from_be_bytes)
    .map(Self));
value!(AuditText, |value, into| put_sized(into, value.as_str().as_bytes()), |reader| {
    str::from_utf8(&reader.sized()?).map(Self::new).map_err(|_| reader.malformed())
});
// The code of a later version becomes one that makes the caller try again.
value!(ErrorCode, |value, into| into.put_u16(*value as u16), |reader| {
    Ok(Self::from_number(reader.u16()?).unwrap_or(Self::Unavailable))
});

record!(Account: name, is_suspended, changed_at, resumed_at, link, credentials, credentials_at, last_challenge, sessions;
    tagged role, role_at, is_erased, invitation, recovery, bot, manager, is_opened_by_bot, sign_on, is_unlock_only,
    is_made_by_token, key_makers, colleague);
record!(Link: secret, created_at, expires_at; tagged maker);
record!(LinkMaker: user, access_at);
record!(PasswordHash: memory_kib, passes, salt, hash);
record!(Passkey: id, algorithm, public_key; tagged label);
record!(Session: device, secret, token, created_at, used_at, code; tagged authenticated_at, subscription);
record!(DirectoryEntry: user, name);
record!(NewSession: device, secret, token);
record!(PresentedToken: id, issued_at, device);
record!(AuditEntry: id, actor, from, action, target, detail, outcome);
record!(Summary:
    name, has_account, role, is_suspended, changed_at, has_password, passkeys, link_expires_at, link_maker, last_seen,
    devices; tagged api_keys, managed_by, is_unlisted, is_opened_by_bot, issuer, key_makers);
record!(DeviceDetails: device, label, is_online, last_login, session);
record!(SessionDates: created_at, used_at);
record!(GroupCursor: vnode, from);
record!(FileCursor: vnode, after);
record!(ListedFile: stored, uploader, other);
record!(GroupOverview: title, member_count, owner, members);
record!(Recovery: version, wraps, key, refuses_password);
record!(RecoveryChange: version, wraps, key, refuses_password);
record!(Wrap: credential, bytes);
record!(Setting: name, value);
record!(Refusal: code, retry_after_ms);

variants!(PasskeyAlgorithm: 1 Es256, 2 EdDsa, 3 Rs256);
variants!(Credential: 1 Password(hash), 2 Passkey(passkey), 3 DerivedPassword(hash));
variants!(RecoveryKeyState: 1 Unknown, 2 Unwritten, 3 Written);
variants!(CredentialChange:
    1 SetPassword(hash), 2 AddPasskey(passkey), 3 RemovePasskey(id), 4 SetDerivedPassword { hash, wrap },
    5 SetUnlockPassword { hash, wrap }, 6 LabelPasskey { id, label });
variants!(Role: 1 Standard, 2 Administrator, 3 Owner);
variants!(Standing: 1 Active, 2 Suspended, 3 Left);
variants!(Outcome: 1 Unknown, 2 Done, 3 Refused);
variants!(FileCall: 1 Check, 2 Seal(seal), 3 Remove);

whole!(AuditEntry, "entry of the audit log");
whole!(DisplayName, "row of the user directory");
whole!(FileCall, "call about a file");

impl Account {
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        self.put(&mut bytes);
        put_unless_default(&mut bytes, 1, &(self.role, self.role_at));
        let mut dates: Vec<Timestamp> =
            self.sessions.iter().map(|session| session.authenticated_at).collect();
        while dates.pop_if(|at| at.0 == 0).is_some() {}
        put_unless_default(&mut bytes, 2, &dates);
        put_unless_default(&mut bytes, 3, &self.is_erased);
        let mut subscriptions: Vec<_> = self.sessions.iter().map(|one| one.subscription.clone()).collect();
        while subscriptions.pop_if(|one| one.is_none()).is_some() {}
        put_unless_default(&mut bytes, 4, &subscriptions);
        put_unless_default(&mut bytes, 5, &self.link.as_ref().and_then(|link| link.maker.clone()));
        put_unless_default(&mut bytes, 6, &self.invitation);
        put_unless_default(&mut bytes, 7, &self.recovery);
        put_unless_default(&mut bytes, 8, &self.bot);
        put_unless_default(&mut bytes, 9, &self.manager);
        put_unless_default(&mut bytes, 10, &self.is_opened_by_bot);
        put_unless_default(&mut bytes, 17, &self.sign_on);
        put_unless_default(&mut bytes, 18, &self.is_unlock_only);
        put_unless_default(&mut bytes, 19, &self.is_made_by_token);
        put_unless_default(&mut bytes, 20, &self.key_makers);
        put_unless_default(&mut bytes, 21, &labels_of(&self.credentials));
        put_unless_default(&mut bytes, 22, &self.sign_on.as_ref().and_then(|sign_on| sign_on.name.clone()));
        put_unless_default(&mut bytes, 23, &self.colleague);
        bytes.into()
    }

    /// Reads the bytes that [`Self::encode`] has written.
    ///
    /// # Errors
    /// [`Malformed`], also for a kind or a field that only a later version knows.
    pub fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        // The copy keeps a passkey from holding on to the whole block in which its row was read.
        let mut reader = Reader::new(Bytes::copy_from_slice(bytes), "account row");
        let mut account = Self::read(&mut reader)?;
        let mut tagged = reader.tagged();
        (account.role, account.role_at) = read_or_default(&mut tagged, 1)?;
        let dates: Vec<Timestamp> = read_or_default(&mut tagged, 2)?;
        account.sessions.iter_mut().zip(dates).for_each(|(session, at)| session.authenticated_at = at);
        account.is_erased = read_or_default(&mut tagged, 3)?;
        let subscriptions: Vec<_> = read_or_default(&mut tagged, 4)?;
        account.sessions.iter_mut().zip(subscriptions).for_each(|(session, one)| session.subscription = one);
        let maker = read_or_default(&mut tagged, 5)?;
        if let Some(link) = &mut account.link {
            link.maker = maker;
        }
        account.invitation = read_or_default(&mut tagged, 6)?;
        account.recovery = read_or_default(&mut tagged, 7)?;
        account.bot = read_or_default(&mut tagged, 8)?;
        account.manager = read_or_default(&mut tagged, 9)?;
        account.is_opened_by_bot = read_or_default(&mut tagged, 10)?;
        account.sign_on = read_or_default(&mut tagged, 17)?;
        account.is_unlock_only = read_or_default(&mut tagged, 18)?;
        account.is_made_by_token = read_or_default(&mut tagged, 19)?;
        account.key_makers = read_or_default(&mut tagged, 20)?;
        set_labels(&mut account.credentials, read_or_default(&mut tagged, 21)?);
        let name_at_provider = read_or_default(&mut tagged, 22)?;
        if let Some(sign_on) = &mut account.sign_on {
            sign_on.name = name_at_provider;
        }
        account.colleague = read_or_default(&mut tagged, 23)?;
        tagged.end()?;
        Ok(account)
    }
}

/// Returns the label of each credential, up to the last that has one.
fn labels_of(credentials: &[Credential]) -> Vec<Option<DeviceLabel>> {
    let label_of = |credential: &Credential| match credential {
        Credential::Passkey(passkey) => passkey.label.clone(),
        Credential::Password(_) | Credential::DerivedPassword(_) => None,
    };
    let mut labels: Vec<Option<DeviceLabel>> = credentials.iter().map(label_of).collect();
    while labels.pop_if(|label| label.is_none()).is_some() {}
    labels
}

fn set_labels(credentials: &mut [Credential], labels: Vec<Option<DeviceLabel>>) {
    for (credential, label) in credentials.iter_mut().zip(labels) {
        if let Credential::Passkey(passkey) = credential {
            passkey.label = label;
        }
    }
}

fn put_unless_default<T: Field + Default + PartialEq>(into: &mut Vec<u8>, tag: u64, value: &T) {
    if *value != T::default() {
        let mut field = Vec::new();
        value.put(&mut field);
        put_tagged(into, tag, &field);
    }
}

fn read_or_default<T: Field + Default>(tagged: &mut TaggedFields, tag: u64) -> Result<T, Malformed> {
    let Some(mut field) = tagged.take(tag)? else { return Ok(T::default()) };
    let value = T::read(&mut field)?;
    field.end().map(|()| value)
}

impl<A: Field, B: Field> Field for (A, B) {
    fn put(&self, into: &mut Vec<u8>) {
        self.0.put(into);
        self.1.put(into);
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        Ok((A::read(reader)?, B::read(reader)?))
    }
}

impl<T: Field> Field for Option<T> {
    fn put(&self, into: &mut Vec<u8>) {
        self.is_some().put(into);
        self.iter().for_each(|value| value.put(into));
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        reader.flag()?.then(|| T::read(reader)).transpose()
    }
}

impl<T: Field> Field for Vec<T> {
    fn put(&self, into: &mut Vec<u8>) {
        put_varint(into, self.len() as u64);
        self.iter().for_each(|item| item.put(into));
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        (0..reader.count()?).map(|_| T::read(reader)).collect()
    }
}
