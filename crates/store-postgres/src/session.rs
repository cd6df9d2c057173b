//! One connection to the database, and the answers that count.
//!
//! While no standby answers, a commit waits on the primary. Nobody can see it, and it takes effect once a standby has it.
//! If the wait is cancelled, however, the server answers that all is done, and everybody can read what only one machine
//! has. So this engine never cancels a statement. When an answer does not come in time, it closes the connection. An
//! operator may have cancelled the statement, and then a warning comes with the answer. Both mean doubt.
//!
//! What a server shows may also exist on this server alone, after a crash or while it is cut off from the others. But such
//! a server completes no write. So a read whose result decides something is one statement with a write:
//! [`Session::query_proven`].

use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};

use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::runtime::Handle;
use tokio::task::JoinHandle;
use tokio_postgres::error::Severity;
use tokio_postgres::types::{FromSqlOwned, ToSql, Type};
use tokio_postgres::{AsyncMessage, Client, Connection, NoTls, Row};
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::error::Failure;
use crate::patience::Patience;
use crate::wait::wait;

/// Parameters of an SQL statement (`$1`, `$2` and so on), each with its PostgreSQL type.
pub(crate) type Values<'a> = &'a [(&'a (dyn ToSql + Sync), Type)];

/// Text of the last warning that the server has sent on a connection. It is cleared before each statement, because a
/// warning puts the outcome of that statement in doubt.
type Warning = Arc<Mutex<Option<String>>>;

/// Future that sends and receives for one connection until the connection ends.
type Driver = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Settings on which this engine depends, whatever the defaults of the server and the role are. Statements find their
/// rows by keys, so the plans need no statistics, which would be out of date after a burst of writes. Compiling a
/// statement would take longer than the statement.
const SETTINGS: &str = "
SET synchronous_commit = on;
SET default_transaction_isolation = 'read committed';
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = '60s';
SET client_min_messages = warning;
SET enable_seqscan = off;
SET enable_hashjoin = off;
SET enable_mergejoin = off;
SET jit = off";

/// Clause that adds a write to a `SELECT`. Only a real primary can complete a write, so the result cannot come from an
/// outdated server. The write goes to one of 16 rows, so that such statements seldom wait for each other.
const PROOF: &str =
    "WITH proof AS (UPDATE iris.proof SET writes = writes + 1 WHERE id = pg_backend_pid() % 16)";

const NO_ANSWER: &str = "no answer in time";

/// A connection that is logged in. It is closed when this value is dropped.
pub(crate) struct Session {
    client: Client,
    connection: JoinHandle<()>,
    warning: Warning,
    patience: Arc<Patience>,
}

impl Session {
    /// Connects and logs in.
    pub(crate) fn open(
        runtime: &Handle,
        server: tokio_postgres::Config,
        tls: Option<MakeRustlsConnect>,
        patience: &Arc<Patience>,
    ) -> Result<Self, Failure> {
        let warning = Warning::default();
        let mut connecting = runtime.spawn(connect(server, tls, Arc::clone(&warning)));
        // A frozen server accepts connections, because its system does that, and never says anything.
        let (client, driver) = match wait(&mut connecting, patience.limit(0)) {
            Some(Ok(connected)) => connected?,
            Some(Err(ended)) => return Err(Failure::Unreachable(ended.to_string())),
            None => {
                connecting.abort();
                patience.timed_out();
                return Err(Failure::InDoubt(NO_ANSWER.to_owned()));
            }
        };
        let connection = runtime.spawn(driver);
        let session = Self { client, connection, warning, patience: Arc::clone(patience) };
        // A warning that came with the login, for example about the version of a collation, causes no doubt.
        session.answer(session.client.batch_execute(SETTINGS), 0)?;
        Ok(session)
    }

    pub(crate) fn is_closed(&self) -> bool {
        self.client.is_closed()
    }

    /// Runs one or more SQL statements that have no parameters, and discards their rows.
    pub(crate) fn batch(&self, sql: &str) -> Result<(), Failure> {
        self.certain_answer(self.client.batch_execute(sql), 0)
    }

    /// Runs a statement, and returns the number of rows that it changed. `bytes` is the approximate size of the values,
    /// by which the time limit grows.
    pub(crate) fn execute(&self, sql: &str, values: Values<'_>, bytes: usize) -> Result<u64, Failure> {
        self.certain_answer(self.client.execute_typed(sql, values), bytes)
    }

    /// Runs a statement, and returns its rows. `bytes` is the approximate size of values and rows, by which the time
    /// limit grows.
    pub(crate) fn query(&self, sql: &str, values: Values<'_>, bytes: usize) -> Result<Vec<Row>, Failure> {
        self.certain_answer(self.client.query_typed(sql, values), bytes)
    }

    /// Runs a `SELECT` together with a write. So the answer also proves that the server is the primary, and that a
    /// standby has everything in the result.
    pub(crate) fn query_proven(
        &self,
        select: &str,
        values: Values<'_>,
        bytes: usize,
    ) -> Result<Vec<Row>, Failure> {
        self.query(&format!("{PROOF} {select}"), values, bytes)
    }

    /// Waits for the answer of a statement. If a warning comes with it, returns that the statement is in doubt: an
    /// operator may have cancelled its wait for a standby.
    fn certain_answer<T>(
        &self,
        statement: impl Future<Output = Result<T, tokio_postgres::Error>>,
        bytes: usize,
    ) -> Result<T, Failure> {
        take(&self.warning);
        let answer = self.answer(statement, bytes);
        match take(&self.warning) {
            Some(warning) => Err(Failure::InDoubt(warning)),
            None => answer,
        }
    }

    fn answer<T>(
        &self,
        statement: impl Future<Output = Result<T, tokio_postgres::Error>>,
        bytes: usize,
    ) -> Result<T, Failure> {
        let Some(answer) = wait(statement, self.patience.limit(bytes)) else {
            self.patience.timed_out();
            return Err(Failure::InDoubt(NO_ANSWER.to_owned()));
        };
        self.patience.answered();
        Ok(answer?)
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        // Without this, the task would wait for the answer of a statement that was given up.
        self.connection.abort();
    }
}

/// Returns the value in `column` of the first row of a query's result. An empty result is an error.
pub(crate) fn get<T: FromSqlOwned>(rows: &[Row], column: usize) -> Result<T, Failure> {
    rows.first().ok_or_else(|| Failure::Malformed("no row".to_owned())).and_then(|row| value(row, column))
}

/// Returns the value in `column` of a row of a query's result.
pub(crate) fn value<T: FromSqlOwned>(row: &Row, column: usize) -> Result<T, Failure> {
    row.try_get(column).map_err(|error| Failure::Malformed(format!("column {column}: {error}")))
}

/// Returns a copy of the `bytea` value in `column` of a row.
pub(crate) fn bytes_of(row: &Row, column: usize) -> Result<Bytes, Failure> {
    let bytes = row.try_get(column).map(Bytes::copy_from_slice);
    bytes.map_err(|error| Failure::Malformed(format!("column {column}: {error}")))
}

async fn connect(
    server: tokio_postgres::Config,
    tls: Option<MakeRustlsConnect>,
    warning: Warning,
) -> Result<(Client, Driver), tokio_postgres::Error> {
    Ok(match tls {
        Some(tls) => {
            let (client, connection) = Box::pin(server.connect(tls)).await?;
            (client, Box::pin(drive(connection, warning)))
        }
        None => {
            let (client, connection) = Box::pin(server.connect(NoTls)).await?;
            (client, Box::pin(drive(connection, warning)))
        }
    })
}

/// Sends and receives until the connection ends. Stores the server's last warning in `warning`. A warning arrives
/// before the end of its statement's answer, so the caller of the statement sees it.
async fn drive<S, T>(mut connection: Connection<S, T>, warning: Warning)
where
    S: AsyncRead + AsyncWrite + Unpin,
    T: AsyncRead + AsyncWrite + Unpin,
{
    while let Some(Ok(message)) = std::future::poll_fn(|context| connection.poll_message(context)).await {
        if let AsyncMessage::Notice(notice) = message
            && !matches!(notice.parsed_severity(), Some(Severity::Notice | Severity::Info | Severity::Log))
        {
            *warning.lock().unwrap_or_else(PoisonError::into_inner) = Some(notice.message().to_owned());
        }
    }
}

fn take(warning: &Warning) -> Option<String> {
    warning.lock().unwrap_or_else(PoisonError::into_inner).take()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_testkit::postgres::PostgresServer;
    use tokio_postgres::Config;

    use super::*;
    use crate::runtime::Runtime;

    /// Checks that a statement is in doubt if an operator cancels its wait for a standby. The server then reports
    /// success, although no standby has the commit.
    #[test]
    fn statement_that_an_operator_cancels_is_in_doubt() {
        let server = PostgresServer::start("");
        server.query("CREATE TABLE numbers (number integer)");
        server.configure("synchronous_standby_names = 'nobody'");
        server.reload();
        let (runtime, patience) = (Runtime::start().unwrap(), Arc::default());
        let mut login = Config::new();
        login.host_path(server.socket()).user("postgres").dbname("postgres");
        let session = Session::open(&runtime.handle, login, None, &patience).unwrap();
        let minute = 60 << 20;
        let answer = std::thread::scope(|scope| {
            let answer = scope.spawn(|| session.execute("INSERT INTO numbers VALUES (1)", &[], minute));
            let waiting = "FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
            server.wait_until(&format!("SELECT count(*) {waiting}"), "1");
            server.query(&format!("SELECT pg_cancel_backend(pid) {waiting}"));
            answer.join().unwrap()
        });
        let warning = "canceling wait for synchronous replication due to user request";
        assert!(matches!(&answer, Err(Failure::InDoubt(what)) if what == warning), "{answer:?}");
        assert_eq!(server.query("SELECT count(*) FROM numbers"), "1");
    }
}
