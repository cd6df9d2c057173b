//! Outputs of the state machine of the full-screen mode.

use iris_client::{
    Body, ConversationId, FileInfo, MessageNumber, QueryNumber, Reference, Target, TransferNumber,
};
use iris_client_core::Query;

/// Work that the state machine asks its caller to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    /// Send a message. The caller passes it on to [`super::app::App::sent`] or [`super::app::App::not_sent`].
    Send(Outgoing),
    /// Send a lost message as a new one.
    SendAgain(MessageNumber),
    DiscardLost(MessageNumber),
    /// Pass the client's losses to [`super::app::App::set_losses`].
    ListLosses,
    /// Start a query. The caller passes the purpose, and the number that the client returns, to
    /// [`super::app::App::asked`].
    Ask(Query, Purpose),
    /// Search all conversations. The caller passes the number of the query to [`super::app::App::searching`].
    Search(String),
    /// Look for unread mentions, as for a search.
    Mentions,
    /// List the files of a conversation, as for a search.
    Gallery(Target),
    /// Read these pinned messages, for [`super::app::App::pins_found`].
    Pins(Target, Vec<iris_client::Pin>),
    /// List the open groups for [`super::app::App::open_groups_found`], which joins the one with this title.
    OpenGroups(Option<String>),
    EndSearch(QueryNumber),
    SendFile {
        to: Target,
        path: String,
        caption: String,
        reply_to: Option<Reference>,
        as_file: bool,
    },
    Save {
        with: Target,
        file: Box<FileInfo>,
        path: String,
    },
    /// Download a file of the conversation `with`, and send it to another one.
    ForwardFile {
        with: Target,
        file: Box<FileInfo>,
        caption: String,
        to: Target,
    },
    Cancel(TransferNumber),
    /// Export a conversation, or all of the user's data. The caller passes its news to [`super::app::App::export_changed`].
    Export {
        with: Option<Target>,
        path: String,
    },
    CancelExport,
    Typing {
        target: Target,
        on: bool,
    },
    Bell,
    /// Turns the strict behaviour on or off.
    SetStrict(bool),
    /// Start a query about the webhooks of a group. The caller passes the answer to [`super::app::App::hooks_listed`].
    Hooks(ConversationId, iris_client_json::HookCommand),
    /// Ask who takes a report about the item with `key`, for [`super::app::App::administrators_found`].
    FindAdministrators {
        key: String,
        reported: iris_client::UserId,
        comment: String,
    },
    Quit,
}

/// A message for the outbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Outgoing {
    pub(super) to: Target,
    pub(super) body: Body,
    /// Text to show if the message fails. `None` for an edit, reaction, deletion or timer.
    pub(super) text: Option<String>,
}

/// Purpose of a query of the full-screen mode. It decides what happens with the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    List,
    /// Read the receipts of a message that the user has written. If `shown` is set, a panel shows them.
    Receipts {
        conversation: ConversationId,
        shown: bool,
    },
    Group(ConversationId),
    Roster(ConversationId),
    /// Open a group to all colleagues.
    Opening(ConversationId),
    /// Read the members of a group, for the completion of mentions.
    Members,
    Hooks,
    Pins,
    Devices,
    Settings,
    /// Make a change that the user has requested, such as muting a conversation. The text is the notice shown on
    /// success.
    Change(String),
    /// Create a group, and open its conversation once the server has confirmed it.
    NewGroup,
    /// Run a background query, such as setting the read marker. Neither its answer nor a refusal is shown to the user.
    Quiet,
}
