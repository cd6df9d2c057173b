//! Outputs of the state machine of the full-screen mode.

use iris_client::{Body, ConversationId, Query, Target};

use super::damage::DamageSearch;

/// Work that the state machine asks its caller to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    /// Send a message. The caller passes `ticket` and the number of the send to [`super::app::App::sent`].
    Send {
        ticket: u64,
        to: Target,
        body: Body,
    },
    /// Start a query. The caller passes its purpose and its number to [`super::app::App::asked`].
    Ask(Query, Purpose),
    Typing {
        target: Target,
        on: bool,
    },
    Bell,
    Quit,
}

/// Purpose of a query of the full-screen mode. It decides what happens with the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    List,
    /// Load the newest messages of a conversation.
    Newest(ConversationId),
    /// Load messages that are older than the loaded ones.
    Older(ConversationId),
    /// Load messages that are older than a part of the history that the server has lost by damage.
    PastDamage(ConversationId, DamageSearch),
    /// Read the receipts of the last message that the user has written. If `shown` is set, a panel shows them.
    Receipts {
        conversation: ConversationId,
        shown: bool,
    },
    Group(ConversationId),
    Roster(ConversationId),
    Devices,
    Settings,
    /// Make a change that the user has requested. The text is shown when the change is made.
    Change(&'static str),
    /// Create a group. It is opened when it exists.
    NewGroup,
    /// Do something in the background. Neither the answer nor a refusal is shown.
    Quiet,
}
