//! Converts refusals and errors into `error` events.

use iris_client_core::{ContentError, EncryptionFailure, Failure, QueryError, SendError};
use iris_types::files::FileRefusal;
use iris_types::hook::HookRefusal;
use iris_types::limits::CLIENT_BUSY_RETRY_AFTER_MS;
use iris_types::{ErrorCode, Refusal};

use crate::{BadCommand, CommandError, ErrorEvent};

impl From<Refusal> for ErrorEvent {
    fn from(refusal: Refusal) -> Self {
        Self {
            code: refusal.code as u16,
            name: refusal.code.name().to_owned(),
            retryable: refusal.code.is_retryable(),
            retry_after_ms: refusal.retry_after_ms,
            reason: match refusal.code {
                ErrorCode::UnknownOpcode => {
                    Some("the server is too old for that, or its upgrade is not finished".to_owned())
                }
                _ => refusal.reason().map(str::to_owned),
            },
            id: None,
            to: None,
            group: None,
            reference: None,
        }
    }
}

impl From<ErrorCode> for ErrorEvent {
    fn from(code: ErrorCode) -> Self {
        Refusal::from(code).into()
    }
}

impl From<BadCommand> for ErrorEvent {
    /// Converts an error in a command into an event. For an invalid message body, the event has the code with which a
    /// server would refuse the message. All other errors are found only by the client, and have the code 0.
    fn from(bad: BadCommand) -> Self {
        let event = Self::from(ErrorCode::InvalidBody);
        match bad {
            BadCommand::Body(_) => event,
            BadCommand::Content(error) => error.into(),
            bad => Self { code: 0, name: "bad_command".to_owned(), reason: Some(bad.to_string()), ..event },
        }
    }
}

impl From<CommandError> for ErrorEvent {
    fn from(error: CommandError) -> Self {
        match error {
            CommandError::BadCommand(bad) => bad.into(),
            CommandError::UnknownConversation => ErrorCode::UnknownConversation.into(),
            CommandError::Send(error) => error.into(),
            CommandError::Query(error) => error.into(),
        }
    }
}

impl From<ContentError> for ErrorEvent {
    /// Converts an error of content into an event with its own name, and with the code that released programs compare.
    fn from(error: ContentError) -> Self {
        let released = Failure::Content(error).to_released();
        Self { name: error.name().to_owned(), reason: Some(error.to_string()), ..released.into() }
    }
}

impl From<Failure> for ErrorEvent {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Refused(refusal) => refusal.into(),
            Failure::Content(error) => error.into(),
        }
    }
}

impl From<FileRefusal> for ErrorEvent {
    /// Converts the refusal of a ticket into an event with the code 0, because the protocol has no code for it.
    fn from(refusal: FileRefusal) -> Self {
        let name = refusal.name().to_owned();
        Self { code: 0, name, reason: Some(refusal.to_string()), ..ErrorCode::InvalidBody.into() }
    }
}

impl From<HookRefusal> for ErrorEvent {
    /// Converts the refusal of a webhook into an event with the code 0, because the protocol has no code for it.
    fn from(refusal: HookRefusal) -> Self {
        let name = refusal.name().to_owned();
        Self { code: 0, name, reason: Some(refusal.to_string()), ..ErrorCode::InvalidBody.into() }
    }
}

impl From<SendError> for ErrorEvent {
    fn from(error: SendError) -> Self {
        match error {
            SendError::OutboxFull => Refusal::after(ErrorCode::Busy, CLIENT_BUSY_RETRY_AFTER_MS).into(),
            SendError::ReferenceTooLong(bytes) => BadCommand::Reference(bytes).into(),
        }
    }
}

impl From<QueryError> for ErrorEvent {
    fn from(error: QueryError) -> Self {
        match error {
            QueryError::TooMany => Refusal::after(ErrorCode::Busy, CLIENT_BUSY_RETRY_AFTER_MS).into(),
            error => BadCommand::Fields(error.to_string()).into(),
        }
    }
}

impl From<EncryptionFailure> for ErrorEvent {
    /// Converts a failure into an event with the code 0, because only the client finds it.
    fn from(failure: EncryptionFailure) -> Self {
        let (name, reason) = (failure.name().to_owned(), Some(failure.to_string()));
        Self { code: 0, name, reason, ..ErrorCode::InvalidBody.into() }
    }
}
