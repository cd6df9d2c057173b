//! Errors of connecting to PostgreSQL and of running SQL statements.

use iris_server_limits::{
    DATABASE_CONNECTIONS_MAX, DATABASE_CONNECTIONS_PER_WORKER, DATABASE_OPTIONAL_CONNECTIONS,
};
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
    /// A server refuses logins, because it has all the connections that it allows. The text gives the reasons.
    /// Tried in `crates/iris/tests/slow_database.rs::core_that_is_short_of_connections_does_not_join`.
    #[error(
        "the database has too few free connections: {0}\n  allow {each} for each core, and \
         {DATABASE_CONNECTIONS_PER_WORKER} for each further worker: raise max_connections, or the CONNECTION LIMIT of \
         the role or the database",
        each = DATABASE_CONNECTIONS_MAX + DATABASE_OPTIONAL_CONNECTIONS
    )]
    NoConnection(String),
    /// The primary answers, but its commits have waited for a standby for longer than [`crate::Config::wait_max`].
    #[error(
        "the primary of the database answers, but no standby confirms commits\n  start a standby that \
         synchronous_standby_names names, or mend its connection to the primary"
    )]
    Unconfirmed,
    /// The server has a setting or state with which Iris cannot use it safely. An operator has to correct `problem`.
    #[error("the database at {server} cannot be used: {problem}")]
    Unsafe { server: String, problem: Problem },
    #[error("{0} is on another machine, and connections to it need TLS: name the certificates to trust")]
    NoTls(String),
    #[error("no thread for the connections: {0}")]
    NoThread(String),
}

impl OpenError {
    /// Returns `true` if a later attempt may succeed without a change of the configuration.
    #[must_use]
    pub const fn may_pass(&self) -> bool {
        matches!(self, Self::Unreachable(_) | Self::NoConnection(_) | Self::Unconfirmed)
    }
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
    /// The statement was not sent, because there is no connection to a usable primary, or because earlier statements hang.
    #[error("{0}")]
    Unreachable(String),
    /// The answer has a value that this engine cannot have written, for example an id of the wrong length, or lacks an
    /// expected row.
    #[error("{0}")]
    Malformed(String),
}

impl Failure {
    /// Converts the error of a login. A refusal ends the connection, but leaves no statement in doubt.
    pub(crate) fn of_login(error: tokio_postgres::Error) -> Self {
        if let Some(answer) = error.as_db_error() {
            return Self::Refused { code: answer.code().clone(), what: answer.message().to_owned() };
        }
        std::error::Error::source(&error).and_then(tls_problem).map_or_else(|| error.into(), Self::Unsafe)
    }

    pub(crate) fn is(&self, expected: &SqlState) -> bool {
        matches!(self, Self::Refused { code, .. } if code == expected)
    }

    /// Returns `true` if the connection can be used again, because the statement was not sent, or because only a setting
    /// of the server has to be corrected.
    pub(crate) fn keeps_connection(&self) -> bool {
        matches!(self, Self::Unreachable(_))
            || matches!(self, Self::Unsafe(problem) if *problem != Problem::Pooler)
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

/// Returns the problem behind the cause of a failed login, if TLS could not be agreed on.
fn tls_problem(cause: &(dyn std::error::Error + 'static)) -> Option<Problem> {
    use rustls::CertificateError::{NotValidForName, NotValidForNameContext, UnknownIssuer};
    // The client library has no type for this error.
    if cause.to_string() == "server does not support TLS" {
        return Some(Problem::NoTls);
    }
    let rustls::Error::InvalidCertificate(fault) =
        cause.downcast_ref::<std::io::Error>()?.get_ref()?.downcast_ref()?
    else {
        return None; // The handshake has failed in another way, perhaps only this time.
    };
    let reason = match fault {
        UnknownIssuer => "it is signed by no authority in ca_file".to_owned(),
        NotValidForName | NotValidForNameContext { .. } => {
            "the name in `servers` is not among its alternative names".to_owned()
        }
        // Nor has the verifier's error a public type here.
        other if other.to_string().contains("CaUsedAsEndEntity") => {
            "it is marked as that of an authority (CA:TRUE), as self-signed ones often are".to_owned()
        }
        other => other.to_string(),
    };
    Some(Problem::Certificate(reason))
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
