//! *Colleagues*: the users who may join open groups.
//!
//! Invited people are colleagues, and so are those whom a provider brings that admits only the organisation's people. Bots and
//! their users are not. An administrator can decide otherwise for each person.

use iris_types::Timestamp;

use super::state::Account;

/// The decision if a user is a colleague.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ColleagueDecision {
    pub is_colleague: bool,
    pub at: Timestamp,
    /// `true` from the user's arrival until the server has asked to join all default groups for them.
    pub awaits_default_groups: bool,
}

/// A call about the decision. Each is answered with [`super::AccountAnswer::Colleague`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColleagueCall {
    Read,
    /// An administrator's decision.
    Set {
        is_colleague: bool,
    },
    /// Makes an invited person a colleague, unless there is a decision.
    Welcome,
    /// Records the decision for an account that has none. `by_provider` is the rule of the account's provider, if it has one.
    Settle {
        by_provider: bool,
    },
    /// Records that the default groups are joined.
    EndArrival,
}

impl ColleagueCall {
    pub(super) const fn is_for_operators(self) -> bool {
        matches!(self, Self::Set { .. } | Self::Welcome)
    }
}

impl Account {
    /// Returns `true` if the user may join open groups.
    #[must_use]
    pub fn is_colleague(&self) -> bool {
        let by_origin =
            || self.is_own_person() && self.sign_on.is_none() && (self.can_sign_in() || self.link.is_some());
        !self.is_suspended
            && self.bot.is_none()
            && self.colleague.map_or_else(by_origin, |it| it.is_colleague)
    }

    /// Returns `true` unless the account is a bot's, or comes from a bot or a back-end.
    pub(super) const fn is_own_person(&self) -> bool {
        self.bot.is_none() && self.manager.is_none() && !self.is_opened_by_bot && !self.is_made_by_token
    }
}
