//! One connection to PostgreSQL, and the rules for when its answers can be trusted.
//!
//! While no standby answers, a commit waits on the primary. It stays invisible until a standby has it. If the wait is
//! cancelled, however, PostgreSQL reports success with a warning, although only one machine has the commit. So this
//! engine never cancels a write of data, and closes the connection instead when an answer does not come in time. A
//! statement is in doubt after such a timeout, and also after a warning, because an operator may have cancelled it.
//!
//! After a crash, or while it is cut off from the standbys, a server may return data that no other server has. Such a
//! server cannot complete a write, however. So a read on whose result a decision depends is combined with a write in
//! one statement: see [`Session::query_proven`].
//!
//! PostgreSQL may also end the wait without a warning. So the answer to a write counts only after it is proven: see
//! `proof.rs`.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::runtime::Handle;
use tokio::task::{JoinHandle, unconstrained};
use tokio_postgres::error::Severity;
use tokio_postgres::types::{FromSqlOwned, ToSql, Type};
use tokio_postgres::{AsyncMessage, Client, Connection, NoTls, Row, Statement};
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

/// SQL that is run on each new connection, to override defaults of the server and the role. It makes commits wait for a
/// standby, and turns off the timeouts that would cancel that wait. It forces index lookups, because the planner's
/// statistics are outdated after a burst of writes. It turns off JIT compilation, which takes longer than the
/// statements.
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

/// A logged-in connection to one PostgreSQL server, with blocking methods that run SQL statements under a time limit.
/// The connection is closed when this value is dropped.
pub(crate) struct Session {
    client: Client,
    connection: JoinHandle<()>,
    warning: Warning,
    patience: Arc<Patience>,
    /// Statements that [`Self::prepare`] has prepared on this connection, by their SQL.
    prepared: Mutex<BTreeMap<&'static str, Statement>>,
}

impl Session {
    /// Connects to a PostgreSQL server, logs in, and applies `SETTINGS`. The connection's I/O runs on `runtime`. If
    /// `tls` is `None`, the connection is not encrypted. `patience` supplies the time limits.
    pub(crate) fn open(
        runtime: &Handle,
        server: tokio_postgres::Config,
        tls: Option<MakeRustlsConnect>,
        patience: &Arc<Patience>,
    ) -> Result<Self, Failure> {
        let warning = Warning::default();
        // The login runs on this thread. On the runtime's thread, the hashing of the password for SCRAM would hold up the
        // statements of all other connections.
        let _sockets = runtime.enter();
        let connecting = unconstrained(connect(server, tls, Arc::clone(&warning)));
        // A frozen server accepts connections, because its system does that, and never says anything.
        let Some(connected) = wait(connecting, patience.limit(0)) else {
            patience.timed_out();
            return Err(Failure::InDoubt(NO_ANSWER.to_owned()));
        };
        // The refusal of a login ends the connection, but leaves no statement in doubt.
        let (client, driver) = connected.map_err(|error| match error.as_db_error() {
            Some(answer) => {
                Failure::Refused { code: answer.code().clone(), what: answer.message().to_owned() }
            }
            None => error.into(),
        })?;
        let connection = runtime.spawn(driver);
        let (patience, prepared) = (Arc::clone(patience), Mutex::default());
        let session = Self { client, connection, warning, patience, prepared };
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

    /// Runs a statement without parameters, and returns `true` if the server sends a warning, even if an error follows.
    pub(crate) fn causes_warning(&self, sql: &str) -> Result<bool, Failure> {
        take(&self.warning);
        match (self.answer(self.client.batch_execute(sql), 0), take(&self.warning)) {
            (Ok(()) | Err(Failure::Refused { .. }), Some(_)) => Ok(true),
            (answer, _) => answer.map(|()| false),
        }
    }

    /// Runs a statement, and returns the number of rows that it changed. `bytes` is the approximate amount of data that
    /// the statement handles. A larger amount gives it a longer time limit.
    pub(crate) fn execute(&self, sql: &str, values: Values<'_>, bytes: usize) -> Result<u64, Failure> {
        self.certain_answer(self.client.execute_typed(sql, values), bytes)
    }

    /// Runs a statement like `execute`, but lets the server keep its plan. Only for frequent statements whose best plan
    /// does not depend on the sizes of tables, because a plan for an empty table would be kept while it grows.
    pub(crate) fn execute_prepared(
        &self,
        sql: &'static str,
        values: Values<'_>,
        bytes: usize,
    ) -> Result<u64, Failure> {
        let (parameters, types): (Vec<_>, Vec<Type>) = values.iter().cloned().unzip();
        self.certain_answer(self.client.execute(&self.prepare(sql, &types)?, &parameters), bytes)
    }

    /// Runs a small, frequent query without parameters, and lets the server keep its plan.
    pub(crate) fn query_prepared(&self, sql: &'static str) -> Result<Vec<Row>, Failure> {
        self.certain_answer(self.client.query(&self.prepare(sql, &[])?, &[]), 0)
    }

    /// Runs a statement, and returns its rows. `bytes` is the approximate size of the parameters and the result. A
    /// larger size gives the statement a longer time limit.
    pub(crate) fn query(&self, sql: &str, values: Values<'_>, bytes: usize) -> Result<Vec<Row>, Failure> {
        self.certain_answer(self.client.query_typed(sql, values), bytes)
    }

    /// Runs `select` like `query`, but in one statement with a dummy write. The write completes only when a synchronous
    /// standby has it. So a proven answer shows that the server is still the primary, and that a standby has all
    /// data in the result.
    pub(crate) fn query_proven(
        &self,
        select: &str,
        values: Values<'_>,
        bytes: usize,
    ) -> Result<Vec<Row>, Failure> {
        self.query(&format!("{PROOF} {select}"), values, bytes)
    }

    /// Returns the present time limit of a small statement.
    pub(crate) fn time_limit(&self) -> Duration {
        self.patience.limit(0)
    }

    /// Records that a wait has exceeded its time limit, and returns the failure for that.
    pub(crate) fn time_out(&self, reason: &str) -> Failure {
        self.patience.timed_out();
        Failure::InDoubt(reason.to_owned())
    }

    /// Returns the prepared statement for `sql`. Asks the server only the first time.
    fn prepare(&self, sql: &'static str, types: &[Type]) -> Result<Statement, Failure> {
        let mut prepared = self.prepared.lock().unwrap_or_else(PoisonError::into_inner);
        Ok(match prepared.entry(sql) {
            Entry::Occupied(known) => known.get().clone(),
            Entry::Vacant(new) => new.insert(self.answer(self.client.prepare_typed(sql, types), 0)?).clone(),
        })
    }

    /// Waits for the result of a statement, with the time limit for `bytes` bytes of data. Returns `Failure::InDoubt`
    /// after a timeout, and also if the server sends a warning: an operator may have cancelled the commit's wait for a
    /// standby.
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
            return Err(self.time_out(NO_ANSWER));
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

/// Performs the I/O of a connection to PostgreSQL until the connection ends. Stores the server's last warning in
/// `warning`. The server sends a warning before it completes the answer, so the warning is stored by the time that the
/// statement returns.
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
