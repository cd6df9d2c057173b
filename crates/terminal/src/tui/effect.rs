//! Outputs of the state machine of the full-screen mode.

use iris_client::{Body, ConversationId, MessageNumber, Query, Target};

use super::damage::DamageSearch;

/// Work that the state machine asks its caller to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    /// Send a message. `ticket` identifies it on the screen. The caller passes `ticket` and the `MessageNumber` that
    /// the client returns to [`super::app::App::sent`].
    Send {
        ticket: u64,
        to: Target,
        body: Body,
    },
    /// Send a lost message as a new one. The caller reports the result as for `Send`.
    SendAgain {
        ticket: u64,
        lost: MessageNumber,
    },
    DiscardLost(MessageNumber),
    /// Pass the client's losses to [`super::app::App::set_losses`].
    ListLosses,
    /// Start a query. The caller passes the purpose, and the number that the client returns, to
    /// [`super::app::App::asked`].
    Ask(Query, Purpose),
    Typing {
        target: Target,
        on: bool,
    },
    Bell,
    /// Turns the strict behaviour on or off.
    SetStrict(bool),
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
    /// Load the last message for the list, because the server has no preview of an encrypted one.
    Preview(ConversationId),
    /// Search for and load messages that are older than a damaged part of the history, which the server cannot read.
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
    /// Make a change that the user has requested, such as muting a conversation. The text is the notice shown on
    /// success.
    Change(&'static str),
    /// Create a group, and open its conversation once the server has confirmed it.
    NewGroup,
    /// Run a background query, such as setting the read marker. Neither its answer nor a refusal is shown to the user.
    Quiet,
}
