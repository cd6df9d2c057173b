//! The reasons for which the work of a conversation halts.

use iris_types::{Monotonic, Refusal};

use crate::WaitReason;

/// Reason why work cannot go on now. The same call is made again later, so it changes nothing before it halts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Halt {
    /// A request is on its way.
    Server,
    Until(Monotonic),
    /// A person has to act.
    Waits(WaitReason),
    Refused(Refusal),
}

impl Halt {
    /// Returns `true` if keys that the server gets later can end the wait.
    pub(super) const fn is_polled(&self) -> bool {
        matches!(
            self,
            Self::Waits(WaitReason::NoKeys { .. } | WaitReason::NotAdmitted | WaitReason::Unconfirmed { .. })
        )
    }
}

pub(super) type Step<T = ()> = Result<T, Halt>;
