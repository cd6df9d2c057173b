//! One connection to PostgreSQL, and the rules for when its answers can be trusted.
//!
//! While no standby answers, a commit waits on the primary. It stays invisible until a standby has it. If the wait is
//! cancelled, however, PostgreSQL reports success with a warning, although only one machine has the commit. So this
//! engine never cancels a write of data, and closes the connection instead when it gives a statement up (`monitor.rs`).
//! A statement is in doubt after that, and also after a warning, because an operator may have cancelled it.
//!
//! After a crash, or while it is cut off from the standbys, a server may return data that no other server has. Such a
//! server cannot complete a write, however. So a read on whose result a decision depends is combined with a write in
//! one statement: see [`Session::query_proven`].
//!
//! PostgreSQL may also end the wait without a warning. So the answer to a write counts only after it is proven: see
//! `proof.rs`.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::pin::{Pin, pin};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::runtime::Handle;
use tokio::task::{JoinHandle, unconstrained};
use tokio_postgres::error::Severity;
use tokio_postgres::types::{FromSqlOwned, ToSql, Type};
use tokio_postgres::{AsyncMessage, Client, Connection, NoTls, Row, Statement};
use tokio_postgres_rustls::MakeRustlsConnect;

use crate::error::Failure;
use crate::wait::{lock, now, wait};

/// Parameters of an SQL statement (`$1`, `$2` and so on), each with its PostgreSQL type.
pub(crate) type Values<'a> = &'a [(&'a (dyn ToSql + Sync), Type)];

/// Text of the last warning that the server has sent on a connection. It is cleared before each statement, because a
/// warning puts the outcome of that statement in doubt.
type Warning = Arc<Mutex<Option<String>>>;

/// Future that sends and receives for one connection until the connection ends.
type Driver = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Function that is called again and again during an overdue wait, with the time at which the wait began. An error ends
/// the wait. If the statement has committed and waits for the standbys, the function may return a position of the
/// write-ahead log that is not before the end of that commit.
pub(crate) type Observer = Box<dyn Fn(Awaited, Instant) -> Result<Option<i64>, Failure> + Send + Sync>;

/// The object of a wait.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Awaited {
    /// The answer to a login, or to a statement that sends and receives about this number of bytes.
    Answer { bytes: usize },
    /// Progress of the standbys, while no statement is under way.
    Standbys,
}

/// SQL that is run on each new connection, to override defaults of the server and the role. It makes commits wait for a
/// standby, and turns off the timeouts that would cancel that wait. It forces index lookups, because the planner's
/// statistics are outdated after a burst of writes. It turns off JIT compilation, which takes longer than the
/// statements. With the keepalives, PostgreSQL ends the session 15 seconds after the machine of Iris has stopped
/// answering, which frees its connection and its locks.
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
SET jit = off;
SET tcp_keepalives_idle = 5;
SET tcp_keepalives_interval = 5;
SET tcp_keepalives_count = 2";

/// Statement that changes no data, but makes its transaction a write. Only a real primary can complete a write, so a
/// result that comes with it cannot be from an outdated server. It takes a row that is not locked if there is one,
/// because a row stays locked until the standbys have its commit.
pub(crate) const DUMMY_WRITE: &str = "
UPDATE iris.proof SET writes = writes + 1
WHERE id = coalesce((SELECT id FROM iris.proof ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED), pg_backend_pid() % 16)";

/// Time after which an answer is overdue. It normally takes milliseconds.
const OVERDUE_TIME: Duration = Duration::from_millis(100);
/// Time that a statement may take for each MiB that it sends or receives, in addition to that of a small one.
const TIME_PER_MIB: Duration = Duration::from_secs(1);

/// Reason for which a commit is given up, or not tried, while the primary answers.
pub(crate) const UNCONFIRMED: &str = "no standby confirms commits";

/// A logged-in connection to one PostgreSQL server, with blocking methods that run SQL statements under a time limit.
/// The connection is closed when this value is dropped.
pub(crate) struct Session {
    client: Client,
    connection: JoinHandle<()>,
    warning: Warning,
    waiter: Waiter,
    /// Statements that [`Self::prepare`] has prepared on this connection, by their SQL.
    prepared: Mutex<BTreeMap<&'static str, Statement>>,
}

/// The rules by which a connection waits for answers.
struct Waiter {
    wait_max: Duration,
    observer: Option<Observer>,
    /// The first position that `observer` has returned during the last statement.
    commit_end: Mutex<Option<i64>>,
}

impl Waiter {
    /// Waits for the answer to a login or a statement, until the observer or the time limit ends the wait.
    fn wait<F: Future>(&self, answer: F, bytes: usize) -> Result<F::Output, Failure> {
        let mut answer = pin!(answer);
        let began = now();
        *lock(&self.commit_end) = None;
        loop {
            if let Some(answer) = wait(answer.as_mut(), OVERDUE_TIME) {
                return Ok(answer);
            }
            let observed = self.observe(Awaited::Answer { bytes }, began)?;
            let mut commit_end = lock(&self.commit_end);
            *commit_end = commit_end.or(observed);
            if now() - began >= self.wait_max + transfer_time(bytes) {
                let reason = if commit_end.is_some() { UNCONFIRMED } else { "no answer in time" };
                return Err(Failure::InDoubt(reason.to_owned()));
            }
        }
    }

    fn observe(&self, awaited: Awaited, began: Instant) -> Result<Option<i64>, Failure> {
        self.observer.as_ref().map_or(Ok(None), |observer| observer(awaited, began))
    }
}

impl Session {
    /// Connects to a PostgreSQL server, logs in, and applies `SETTINGS`. The connection's I/O runs on `runtime`. If
    /// `tls` is `None`, the connection is not encrypted. `wait_max` limits the login and each small statement.
    pub(crate) fn open(
        runtime: &Handle,
        server: tokio_postgres::Config,
        tls: Option<MakeRustlsConnect>,
        wait_max: Duration,
        observer: Option<Observer>,
    ) -> Result<Self, Failure> {
        let warning = Warning::default();
        let waiter = Waiter { wait_max, observer, commit_end: Mutex::default() };
        // The login runs on this thread. On the runtime's thread, the hashing of the password for SCRAM would hold up the
        // statements of all other connections.
        let _sockets = runtime.enter();
        let connecting = unconstrained(connect(server, tls, Arc::clone(&warning)));
        // A frozen server accepts connections, because its system does that, and never says anything.
        let (client, driver) = waiter.wait(connecting, 0)?.map_err(Failure::of_login)?;
        let connection = runtime.spawn(driver);
        let session = Self { client, connection, warning, waiter, prepared: Mutex::default() };
        // A warning that came with the login, for example about the version of a collation, causes no doubt.
        session.answer(session.client.batch_execute(SETTINGS), 0)?;
        Ok(session)
    }

    pub(crate) fn set_observer(&mut self, observer: Observer) {
        self.waiter.observer = Some(observer);
    }

    #[cfg(test)]
    pub(crate) fn set_time_limit(&mut self, limit: Duration) {
        self.waiter.wait_max = limit;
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
        self.query(&format!("WITH proof AS ({DUMMY_WRITE}) {select}"), values, bytes)
    }

    /// Returns a position of the write-ahead log that is not before the end of the last statement's commit. It is known
    /// only if that commit has waited long enough for the standbys to be observed.
    pub(crate) fn commit_end(&self) -> Option<i64> {
        *lock(&self.waiter.commit_end)
    }

    /// Returns the time limit of a small statement.
    pub(crate) const fn time_limit(&self) -> Duration {
        self.waiter.wait_max
    }

    /// Fails if another server has taken over from this one. To be called repeatedly during a wait for the standbys
    /// that began at `began`, because they may follow that server by now.
    pub(crate) fn check_is_primary(&self, began: Instant) -> Result<(), Failure> {
        self.waiter.observe(Awaited::Standbys, began).map(drop)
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
    /// if it is given up, and also if the server sends a warning: an operator may have cancelled the commit's wait for a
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
        Ok(self.waiter.wait(statement, bytes)??)
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        // Without this, the task would wait for the answer of a statement that was given up.
        self.connection.abort();
    }
}

/// Returns the additional time that a statement may take if it sends and receives about this number of bytes.
pub(crate) fn transfer_time(bytes: usize) -> Duration {
    TIME_PER_MIB.mul_f64(bytes as f64 / f64::from(1 << 20))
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
        let server = PostgresServer::start("synchronous_standby_names = 'nobody'");
        server.query("SET synchronous_commit = local; CREATE TABLE numbers (number integer)");
        // Commits wait once the checkpointer has started and read the setting.
        server.query("CHECKPOINT");
        let runtime = Runtime::start().unwrap();
        let mut login = Config::new();
        login.host_path(server.socket()).user("postgres").dbname("postgres");
        let session = Session::open(&runtime.handle, login, None, Duration::from_secs(60), None).unwrap();
        let answer = std::thread::scope(|scope| {
            let answer = scope.spawn(|| session.execute("INSERT INTO numbers VALUES (1)", &[], 0));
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
