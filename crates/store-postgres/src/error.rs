//! Errors of connecting to PostgreSQL and of running SQL statements.

use iris_store::StoreError;
use tokio_postgres::error::{Severity, SqlState};

use crate::check::Problem;

/// Reason for which a database cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// No configured server is reachable, accepts the login and is the primary. This may be temporary, for example
    /// during a fail-over. The text gives the reasons.
    #[error("no server of the database can be used: {0}")]
    Unreachable(String),
    /// The server has a setting or state with which Iris cannot use it safely. An operator has to correct `problem`.
    #[error("the database at {server} cannot be used: {problem}")]
    Unsafe { server: String, problem: Problem },
    #[error("{0} is on another machine, and connections to it need TLS: name the certificates to trust")]
    NoTls(String),
    #[error("no thread for the connections: {0}")]
    NoThread(String),
}

/// Reason for which an SQL statement has failed, or has returned no usable result.
#[derive(Clone, Debug, thiserror::Error)]
pub(crate) enum Failure {
    /// The server refused the statement or login, which changed nothing.
    #[error("{what}")]
    Refused { code: SqlState, what: String },
    /// The outcome is unknown, because the answer timed out, the connection broke, or the server sent a warning. The
    /// statement may have taken effect, or may still do so.
    #[error("{0}")]
    InDoubt(String),
    /// The server has answered, but has become unsafe since the connection was opened. The statement may have taken
    /// effect, and may be lost again.
    #[error("{0}")]
    Unsafe(Problem),
    /// The statement was not sent, because no connection to a usable primary could be opened.
    #[error("{0}")]
    Unreachable(String),
    /// The answer has a value that this engine cannot have written, for example an id of the wrong length, or lacks an
    /// expected row.
    #[error("{0}")]
    Malformed(String),
}

impl Failure {
    pub(crate) fn is(&self, expected: &SqlState) -> bool {
        matches!(self, Self::Refused { code, .. } if code == expected)
    }

    /// Returns `true` if the connection can be used again, because only a setting of the server has to be corrected.
    pub(crate) fn keeps_connection(&self) -> bool {
        matches!(self, Self::Unsafe(problem) if *problem != Problem::Pooler)
    }

    /// Returns `true` if the same statement may succeed a little later, perhaps on another server.
    pub(crate) fn may_pass(&self) -> bool {
        match self {
            Self::InDoubt(_) | Self::Unsafe(_) | Self::Unreachable(_) => true,
            Self::Malformed(_) => false,
            Self::Refused { code, .. } => {
                // Classes: a conflict with another transaction, a lack of resources, the intervention of an operator.
                let has_passing_class = ["40", "53", "57"].iter().any(|class| code.code().starts_with(class));
                *code == SqlState::READ_ONLY_SQL_TRANSACTION
                    || has_passing_class && *code != SqlState::DISK_FULL
            }
        }
    }
}

impl From<tokio_postgres::Error> for Failure {
    fn from(error: tokio_postgres::Error) -> Self {
        match error.as_db_error() {
            // Errors of other severities end the connection. They may come while a commit waits for a standby, and the
            // commit is made all the same.
            Some(answer) if answer.parsed_severity() == Some(Severity::Error) => {
                Self::Refused { code: answer.code().clone(), what: answer.message().to_owned() }
            }
            Some(answer) => Self::InDoubt(answer.message().to_owned()),
            None => {
                let source = std::error::Error::source(&error).map(|source| format!(": {source}"));
                Self::InDoubt(format!("{error}{}", source.unwrap_or_default()))
            }
        }
    }
}

impl From<Failure> for StoreError {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Refused { code: SqlState::DISK_FULL, .. } => Self::NoSpace,
            Failure::Malformed(what) => Self::Corrupt { what },
            other => Self::Io(format!("database: {other}")),
        }
    }
}

impl From<Failure> for OpenError {
    fn from(failure: Failure) -> Self {
        Self::Unreachable(failure.to_string())
    }
}

impl From<OpenError> for Failure {
    fn from(error: OpenError) -> Self {
        Self::Unreachable(error.to_string())
    }
}
