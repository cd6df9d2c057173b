//! The purposes of requests about a user's keys.

use iris_types::{ConversationId, DeviceId, KeyEventNumber, UserId};

/// Purpose of a request about a user's keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tag {
    DeviceList(UserId),
    SharedValues,
    Sessions,
    /// One of the writes with which a check ends.
    Write(usize),
    Revoke(DeviceId),
    Prekeys,
    PutRootKeys,
    ReadRootKeys(ConversationId, KeyEventNumber),
}
