//! The codes of refusals and the results of messages, as released.

use std::fmt;

use bytes::Bytes;
use iris_client_core::{self as core, MessageNumber};
use iris_types::{ConversationId, Durability, MessageId, Seq, Target, Timestamp};

use crate::ContentError;
use crate::mirror::mirror;

macro_rules! codes {
    ($($variant:ident = $number:literal,)*) => {
        /// The released form of [`crate::event::ErrorCode`], which describes the codes. A newer code appears
        /// as `Unavailable` if the request may be repeated, and otherwise as `BadFrame`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(u16)]
        pub enum ErrorCode { $($variant = $number,)* }

        impl ErrorCode {
            /// All error codes, in ascending order of their numbers.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// Returns the code with this number. `None` if there is none.
            #[must_use]
            pub const fn from_number(number: u16) -> Option<Self> {
                match number { $($number => Some(Self::$variant),)* _ => None }
            }

            const fn current(self) -> iris_types::ErrorCode {
                match self { $(Self::$variant => iris_types::ErrorCode::$variant,)* }
            }
        }
    };
}

codes! {
    BadFrame = 100,
    UnknownOpcode = 101,
    UnsupportedVersion = 102,
    WrongState = 103,
    TimedOut = 104,
    BadToken = 200,
    TokenExpired = 201,
    TokenRevoked = 202,
    StaleTimestamp = 203,
    NonceReplayed = 204,
    Replaced = 205,
    InvalidName = 206,
    TooManyDevices = 207,
    DeviceRevoked = 208,
    UnknownDevice = 209,
    WrongDevice = 210,
    InvalidBody = 300,
    IdConflict = 301,
    IdTooOld = 302,
    IdInFuture = 303,
    OutOfOrder = 304,
    InvalidId = 305,
    Expired = 306,
    CursorAhead = 400,
    NotMember = 401,
    GroupFull = 402,
    NotAllowed = 403,
    UnknownMember = 404,
    NotAccepted = 405,
    UnknownConversation = 406,
    InvalidGroup = 407,
    KeysChanged = 408,
    EncryptionRequired = 409,
    DeviceListChanged = 411,
    UnknownUser = 412,
    CursorInvalid = 413,
    TooManyKeys = 414,
    PartsMissing = 415,
    Busy = 500,
    StorageFull = 501,
    DataCorrupt = 502,
    Draining = 503,
    Unavailable = 504,
    RateLimited = 505,
    NotReplicated = 506,
}

impl ErrorCode {
    /// Returns the name of the code, for example `bad_frame`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.current().name()
    }

    /// Returns `true` if the client can repeat the request later.
    #[must_use]
    pub const fn is_retryable(self) -> bool {
        self.current().is_retryable()
    }
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The released form of [`crate::event::Failure::Refused`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{code}")]
pub struct Refusal {
    pub code: ErrorCode,
    /// Minimum time in milliseconds that the client has to wait before a retry. 0 if the server sets no minimum.
    pub retry_after_ms: u32,
}

impl Refusal {
    #[must_use]
    pub const fn new(code: ErrorCode) -> Self {
        Self { code, retry_after_ms: 0 }
    }

    #[must_use]
    pub const fn after(code: ErrorCode, retry_after_ms: u32) -> Self {
        Self { code, retry_after_ms }
    }

    /// Returns a sentence that explains the refusal to a developer, if the name of its code does not say enough.
    #[must_use]
    pub const fn reason(&self) -> Option<&'static str> {
        self.current().reason()
    }

    const fn current(self) -> iris_types::Refusal {
        iris_types::Refusal::after(self.code.current(), self.retry_after_ms)
    }
}

impl From<ErrorCode> for Refusal {
    fn from(code: ErrorCode) -> Self {
        Self::new(code)
    }
}

/// Gives a newer code the stand-in that a released client reads for it from the connection.
impl From<iris_types::Refusal> for Refusal {
    fn from(iris_types::Refusal { code, retry_after_ms }: iris_types::Refusal) -> Self {
        let stand_in = if code.is_retryable() { ErrorCode::Unavailable } else { ErrorCode::BadFrame };
        Self { code: ErrorCode::from_number(code as u16).unwrap_or(stand_in), retry_after_ms }
    }
}

impl From<Refusal> for iris_types::Refusal {
    fn from(refusal: Refusal) -> Self {
        refusal.current()
    }
}

impl From<core::Failure> for Refusal {
    fn from(failure: core::Failure) -> Self {
        failure.to_released().into()
    }
}

impl ContentError {
    /// Returns the error for which the refusal in an [`Outcome::Failed`] stands. `None` if the refusal means what its code
    /// says. [`crate::event::Event::SendFailed`] has the error itself.
    #[must_use]
    pub fn of_refusal(refusal: Refusal) -> Option<Self> {
        match core::Failure::from_released(refusal.current()) {
            core::Failure::Content(error) => Some(error.into()),
            core::Failure::Refused(_) => None,
        }
    }

    /// Returns the refusal that an [`Outcome::Failed`] has for this error.
    #[must_use]
    pub fn refusal(self) -> Refusal {
        core::Failure::Content(self.into()).into()
    }
}

mirror! {
    /// The released form of the final result of a message: see [`crate::event::Event::Sent`] and the variants
    /// behind it.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Outcome {
        Sent { conversation: ConversationId, seq: Seq, sent_at: Timestamp, durability: Durability },
        Accepted,
        /// [`ContentError::of_refusal`] explains the codes of errors that the client has found itself.
        Failed(refusal: Refusal),
    },
    from core::Outcome;
}

/// A message that has left the outbox, with its final result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettledMessage {
    pub number: MessageNumber,
    pub to: Target,
    pub id: Option<MessageId>,
    pub reference: Option<Bytes>,
    pub outcome: Outcome,
}

impl From<core::SettledMessage> for SettledMessage {
    fn from(core::SettledMessage { number, to, id, reference, outcome }: core::SettledMessage) -> Self {
        Self { number, to, id, reference, outcome: outcome.into() }
    }
}
