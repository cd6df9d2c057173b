//! Codes of refusals, with their stable numbers and names.

use std::fmt;

macro_rules! catalogue {
    ($($(#[$doc:meta])* $code:literal $variant:ident $name:literal $retry:ident,)*) => {
        /// Reason for a refusal. Numbers and names never change their meaning.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(u16)]
        #[non_exhaustive]
        pub enum ErrorCode { $($(#[$doc])* $variant = $code,)* }

        impl ErrorCode {
            /// All error codes, in ascending order of their numbers.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// Returns the name of the code, for example `bad_frame`, as used in the protocol specification and in
            /// JSON.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            /// Returns `true` if the client can repeat the request later. For some codes it has to change the request
            /// first, as documented for each of these codes.
            #[must_use]
            pub const fn is_retryable(self) -> bool {
                match self { $(Self::$variant => catalogue!(@$retry),)* }
            }

            /// Returns the code with this number. `None` if this version does not know the number.
            #[must_use]
            pub const fn from_number(number: u16) -> Option<Self> {
                match number { $($code => Some(Self::$variant),)* _ => None }
            }
        }
    };
    (@retry) => { true };
    (@final) => { false };
}

catalogue! {
    /// A frame, or a field in it, is malformed.
    100 BadFrame "bad_frame" final,
    /// The server does not know the frame's opcode. The connection stays open.
    101 UnknownOpcode "unknown_opcode" final,
    /// The client and the server have no protocol version in common.
    102 UnsupportedVersion "unsupported_version" final,
    /// The frame is not allowed in the connection's current state, for example a request before the login.
    103 WrongState "wrong_state" final,
    /// The deadline for the handshake, the login or the rest of a frame has passed, or the connection was silent for
    /// too long.
    104 TimedOut "timed_out" retry,
    /// The token is malformed, is not signed with HS256, has a wrong signature, or has a claim that is missing or of
    /// the wrong type. Some servers also require the claim `dev`, which names the device.
    200 BadToken "bad_token" final,
    /// The token has expired or is not valid yet.
    201 TokenExpired "token_expired" final,
    /// The token was revoked, alone or with all earlier tokens of the user.
    202 TokenRevoked "token_revoked" final,
    /// The time in the login differs from the server's clock by more than 60 s, or is before the start of the server.
    /// The refusal contains the server's time, with which the client can log in again.
    203 StaleTimestamp "stale_timestamp" retry,
    /// An earlier login of the user had the same nonce, so this one may be a replay. The client can log in again with a
    /// new nonce.
    204 NonceReplayed "nonce_replayed" retry,
    /// The same device has opened a newer connection. The client must not reconnect.
    205 Replaced "replaced" final,
    /// The name of a user or device, or a label, is not valid.
    206 InvalidName "invalid_name" final,
    /// A login or a revocation exceeds a limit on devices. Either the user has the maximum number of devices and all
    /// are connected, or the user has revoked too many devices within a day.
    207 TooManyDevices "too_many_devices" final,
    /// The user has revoked this device. No device can log in under its name again.
    208 DeviceRevoked "device_revoked" final,
    /// The user has no device with this name.
    209 UnknownDevice "unknown_device" final,
    /// The token is for another device. Log in with the name in its claim `dev`, or get a token for this device.
    210 WrongDevice "wrong_device" final,
    /// The message's body is empty, too long, text that is not UTF-8, or of a kind that clients cannot send. Or the bytes
    /// of a key event do not have its hash.
    300 InvalidBody "invalid_body" final,
    /// The sender has used the message id before in this conversation, with another body.
    301 IdConflict "id_conflict" final,
    /// The message id is older than the time for which the server recognises duplicates.
    302 IdTooOld "id_too_old" final,
    /// The message id is dated more than 5 minutes in the future. Nothing was committed, so the client may send the
    /// message with a new id. The refusal contains the server's time, from which the client makes that id.
    303 IdInFuture "id_in_future" retry,
    /// The message has to follow an earlier one (its field `previous`), which the server has not accepted. The client
    /// has to send both again, in order.
    304 OutOfOrder "out_of_order" retry,
    /// The message id is not a UUID version 7.
    305 InvalidId "invalid_id" final,
    /// The message was queued, and has waited 7 days for the region of its conversation. It was not committed.
    306 Expired "expired" final,
    /// The device's cursor is beyond the end of the inbox.
    400 CursorAhead "cursor_ahead" final,
    /// The user is not a member of the group, or the group does not exist.
    401 NotMember "not_member" final,
    /// The group has reached the maximum number of members and invited users.
    402 GroupFull "group_full" final,
    /// The user's role or the group's policy does not allow the request.
    403 NotAllowed "not_allowed" final,
    /// The user whom the request names is not a member of the group, or not invited.
    404 UnknownMember "unknown_member" final,
    /// The recipient, or a user who is to be added or invited to a group, has blocked the sender.
    405 NotAccepted "not_accepted" final,
    /// The user has no such conversation, or the conversation has no such message.
    406 UnknownConversation "unknown_conversation" final,
    /// The title, description or policy of a group is not valid.
    407 InvalidGroup "invalid_group" final,
    /// The key log of the conversation does not end with the key event that the request names, or the conversation has no
    /// MLS group. The client has to read the key log, and make its message or key event again.
    408 KeysChanged "keys_changed" retry,
    /// The message is not encrypted, but the conversation or the server takes only encrypted ones.
    409 EncryptionRequired "encryption_required" final,
    /// The device list does not end with the entry that the request names. The client has to read it, and make a new entry.
    411 DeviceListChanged "device_list_changed" final,
    /// The recipient, or a user who is to be added to a group, does not exist, is suspended or was erased.
    412 UnknownUser "unknown_user" final,
    /// The entry at the device's cursor is not the one that the device has, or does not exist, because the server was
    /// restored to an earlier state. The client has to delete its cursor and conversations, and sync again.
    413 CursorInvalid "cursor_invalid" final,
    /// The user has the maximum number of entries of the device list, prekeys, records of the key backup or shared values.
    414 TooManyKeys "too_many_keys" final,
    /// The server does not have all parts of the key event. The client has to send the parts and the key event again.
    415 PartsMissing "parts_missing" retry,
    /// The server has too many waiting requests.
    500 Busy "busy" retry,
    /// The server's disk is nearly full. Reads still work.
    501 StorageFull "storage_full" retry,
    /// Stored data that the request needs is damaged. An operator has to repair it.
    502 DataCorrupt "data_corrupt" final,
    /// The server is stopping. The client may reconnect after the given time.
    503 Draining "draining" retry,
    /// The storage cannot be reached or did not answer. It is not known if the request took effect.
    504 Unavailable "unavailable" retry,
    /// The user, or the client's IP address, has exceeded a rate limit.
    505 RateLimited "rate_limited" retry,
    /// A message with the durability `guaranteed` is committed and is being delivered, but one of the copies that the
    /// deployment names does not have it yet. The client repeats it with the same id.
    506 NotReplicated "not_replicated" retry,
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The server's refusal of a request or login: the reason, and the time to wait before a retry.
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

    /// Returns a sentence that explains the refusal to a developer, if the name of its code does not say enough. That is
    /// the case for `bad_token`. The sentence lists the usual causes, because the protocol does not say which one applies.
    #[must_use]
    pub const fn reason(&self) -> Option<&'static str> {
        match self.code {
            ErrorCode::BadToken => Some(
                "bad token: it has to be signed with this server's secret, and to name its device (claim `dev`) \
                 unless the server has `accept_unbound`",
            ),
            _ => None,
        }
    }
}

impl From<ErrorCode> for Refusal {
    fn from(code: ErrorCode) -> Self {
        Self::new(code)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_numbers_ascend_and_are_read_back() {
        assert!(ErrorCode::ALL.windows(2).all(|pair| (pair[0] as u16) < pair[1] as u16));
        for code in ErrorCode::ALL {
            assert_eq!(ErrorCode::from_number(*code as u16), Some(*code));
        }
        assert_eq!(ErrorCode::from_number(0), None);
    }
}
