//! The calls of an application, on their way to the driver.

use std::path::PathBuf;
use std::time::Duration;

use bytes::Bytes;
use iris_client_core::{
    Alarm, ClientEvent, FileInfo, HookQuery, MessageNumber, NewGroup, NewMessage, Query, QueryError,
    QueryNumber, RecoveryKey, SendError, TimelinePage, TimelineQuery,
};
use iris_types::{ConversationId, MessageId, Target};
use tokio::sync::{broadcast, oneshot};

use crate::{Closed, MetadataFallback, NewFile, TransferNumber};

/// Channel on which the driver replies to `Client::ask` with the query's number, or the reason for rejecting it.
type QueryReply = oneshot::Sender<Result<QueryNumber, QueryError>>;

/// Channel on which the driver tells that a new message is stored.
pub(crate) type Accepted = oneshot::Receiver<Result<MessageNumber, SendError>>;

/// A call of a method of [`crate::Client`], which the driver carries out on its task.
#[derive(Debug)]
pub(crate) enum Command {
    Send {
        message: NewMessage,
        reply: oneshot::Sender<Result<MessageNumber, SendError>>,
    },
    SendFile {
        file: Box<NewFile>,
        fallback: MetadataFallback,
        reply: oneshot::Sender<Result<TransferNumber, SendError>>,
    },
    Download {
        with: Target,
        file: Box<FileInfo>,
        destination: PathBuf,
        reply: oneshot::Sender<Result<TransferNumber, QueryError>>,
    },
    OpenFile {
        with: Target,
        file: Box<FileInfo>,
        reply: oneshot::Sender<Result<crate::files::Opened, QueryError>>,
    },
    AskForExport {
        command: Box<iris_client_json::Command>,
        reply: oneshot::Sender<Result<Vec<ClientEvent>, iris_client_json::CommandError>>,
    },
    CancelTransfer {
        number: TransferNumber,
        reply: oneshot::Sender<bool>,
    },
    Ask {
        query: Box<Query>,
        reply: QueryReply,
    },
    CreateGroup {
        id: MessageId,
        group: Box<NewGroup>,
        reply: QueryReply,
    },
    Page {
        query: TimelineQuery,
        reply: oneshot::Sender<Result<oneshot::Receiver<TimelinePage>, QueryError>>,
    },
    AskTimeline {
        query: TimelineQuery,
        reply: QueryReply,
    },
    EndSearch {
        query: QueryNumber,
        reply: oneshot::Sender<()>,
    },
    Subscribe {
        reply: oneshot::Sender<broadcast::Receiver<Option<Target>>>,
    },
    Strict {
        is_on: Option<bool>,
        reply: QueryReply,
    },
    Hooks {
        group: ConversationId,
        query: HookQuery,
        reply: QueryReply,
    },
    InstallRecoveryKey {
        key: RecoveryKey,
        current: Option<RecoveryKey>,
        reply: QueryReply,
    },
    Typing {
        target: Target,
        on: bool,
    },
    ForgetAlarm {
        alarm: Alarm,
    },
    Target {
        conversation: ConversationId,
        reply: oneshot::Sender<Option<Target>>,
    },
    Losses {
        reply: oneshot::Sender<Vec<ClientEvent>>,
    },
    SendAgain {
        lost: MessageNumber,
        reference: Option<Bytes>,
        reply: oneshot::Sender<Result<Option<Accepted>, SendError>>,
    },
    DiscardLost {
        lost: MessageNumber,
        reply: oneshot::Sender<bool>,
    },
    #[cfg(feature = "internal")]
    WithCore {
        call: crate::internal::CoreCall,
        reply: oneshot::Sender<Option<Accepted>>,
    },
    Close {
        deadline: Duration,
        reply: oneshot::Sender<Closed>,
    },
}
