//! Accounts, calls and answers as bytes. For the fields see [`crate::codec`].
//!
//! ```text
//! account     name · suspended 1 · changed-at · resumed-at · optional link · credentials · credentials-at ·
//!             last challenge · sessions
//! link        hash of the secret 32 · created-at · expires-at
//! credential  1, password: KiB · passes · salt 16 · hash 32;  2, passkey: id · algorithm 1 · public key
//! session     device · hash of the secret 32 · id of its tokens 16 · created-at · used-at ·
//!             optional code: its hash 32 · expires-at
//! ```
//!
//! A list follows its count, and an optional value follows a flag. A call or an answer is a byte for its kind, and
//! then its fields in the order of their declaration.

use bytes::{BufMut, Bytes};
use iris_types::{DeviceId, ErrorCode, Refusal, Timestamp, UserId};

use super::call::{AccountAnswer, AccountCall, AccountRefusal, NewSession};
use super::directory::DirectoryEntry;
use super::state::{
    Account, Credential, DisplayName, Link, Passkey, PasskeyAlgorithm, PasswordHash, SecretHash, Session,
};
use crate::codec::{Malformed, Reader, put_date, put_name, put_sized, put_varint};

/// A value that is a field of an account, a call or an answer.
trait Field: Sized {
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

/// Implements [`Field`] for a struct, with its fields in the given order.
macro_rules! record {
    ($name:ident: $($field:ident),+) => {
        value!($name, |value, into| { $(value.$field.put(into);)+ }, |reader| {
            Ok(Self { $($field: Field::read(reader)?),+ })
        });
    };
}

/// Implements [`Field`] for an enum: a byte for the variant, then the variant's fields in the given order.
macro_rules! variants {
    ($name:ident: $($kind:literal $variant:ident $({ $($field:ident),+ })? $(($inner:ident))?),+) => {
        value!($name, |value, into| match value {
            $(Self::$variant $({ $($field),+ })? $(($inner))? => {
                into.put_u8($kind);
                $($($field.put(into);)+)?
                $($inner.put(into);)?
            })+
        }, |reader| match reader.u8()? {
            $($kind => {
                $($(let $field = Field::read(reader)?;)+)?
                $(let $inner = Field::read(reader)?;)?
                Ok(Self::$variant $({ $($field),+ })? $(($inner))?)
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

value!(bool, |value, into| into.put_u8(u8::from(*value)), |reader| reader.flag());
value!(u32, |value, into| put_varint(into, u64::from(*value)), |reader| reader.count());
value!([u8; 16], |value, into| into.put_slice(value), |reader| reader.array());
value!([u8; 32], |value, into| into.put_slice(value), |reader| reader.array());
value!(Bytes, |value, into| put_sized(into, value), |reader| reader.sized());
value!(Timestamp, |value, into| put_date(into, *value), |reader| reader.date());
value!(DeviceId, |value, into| put_name(into, value.as_bytes()), |reader| reader.device());
value!(UserId, |value, into| put_name(into, value.as_bytes()), |reader| reader.user());
value!(
    (SecretHash, Timestamp),
    |value, into| {
        value.0.put(into);
        value.1.put(into);
    },
    |reader| Ok((Field::read(reader)?, Field::read(reader)?))
);
value!(SecretHash, |value, into| into.put_slice(&value.0), |reader| reader.array().map(Self));
value!(DisplayName, |value, into| put_sized(into, value.as_str().as_bytes()), |reader| {
    str::from_utf8(&reader.sized()?).ok().and_then(|text| text.parse().ok()).ok_or(reader.malformed())
});
// The code of a later version becomes one that makes the caller try again.
value!(ErrorCode, |value, into| into.put_u16(*value as u16), |reader| {
    Ok(Self::from_number(reader.u16()?).unwrap_or(Self::Unavailable))
});

record!(Account: name, is_suspended, changed_at, resumed_at, link, credentials, credentials_at, last_challenge, sessions);
record!(Link: secret, created_at, expires_at);
record!(PasswordHash: memory_kib, passes, salt, hash);
record!(Passkey: id, algorithm, public_key);
record!(Session: device, secret, token, created_at, used_at, code);
record!(DirectoryEntry: user, name);
record!(NewSession: device, secret, token);
record!(Refusal: code, retry_after_ms);

variants!(PasskeyAlgorithm: 1 Es256, 2 EdDsa, 3 Rs256);
variants!(Credential: 1 Password(hash), 2 Passkey(passkey));
variants!(AccountCall:
    1 Invite { name, link },
    2 Recover { link },
    3 Suspend,
    4 Resume,
    5 ReadLink { link },
    6 UseLink { link, credential, session },
    7 ReadCredentials,
    8 SignIn { credentials_at, challenge, session },
    9 Renew { secret, device },
    10 SignOut { secret },
    11 CheckSession { secret },
    12 OfferCode { secret, code },
    13 UseCode { code, session },
    14 ReadProfile,
    15 List { entry },
    16 ReadDirectory { after }
);
variants!(AccountAnswer:
    1 Done { was_known },
    2 Link { name, is_recovery },
    3 Credentials { list, set_at },
    4 Granted { device, name, at },
    5 Refused(refusal),
    6 SignedIn,
    7 Profile { name, is_suspended },
    8 Directory { entries }
);
variants!(AccountRefusal:
    1 InvalidLink,
    2 NoSession,
    3 StaleCredentials,
    4 Suspended,
    5 Exists,
    6 NoAccount,
    7 CapitalLetters,
    8 Other(refusal)
);

whole!(Account, "account row");
whole!(DisplayName, "row of the user directory");
whole!(AccountCall, "account call");
whole!(AccountAnswer, "answer to an account call");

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
