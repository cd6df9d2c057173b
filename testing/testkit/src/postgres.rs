//! Real PostgreSQL servers for tests. A test can create, kill and suspend them, and add standbys.
//!
//! The servers have Unix sockets in their own directories, and listen on no port. PostgreSQL refuses to run as root. If
//! a test runs as root, it therefore starts them as the user `postgres`, which Debian's package creates.

// A test that cannot start a server ends by a panic.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use rustix::process::{Pid, Signal, getuid, kill_process};
use tempfile::TempDir;

/// Pause between two checks while a test polls a PostgreSQL server for a change.
const PAUSE: Duration = Duration::from_millis(20);
/// Maximum number of checks while a test polls a PostgreSQL server for a change. With the pauses, they take at least a
/// minute.
const LOOKS: u32 = 3_000;

/// Configuration of all test servers: no TCP port, little memory and disk space, and standbys that reconnect quickly.
const SETTINGS: &str = "
listen_addresses = ''
shared_buffers = 16MB
max_wal_size = 256MB
max_connections = 60
wal_retrieve_retry_interval = 100ms
";

/// A PostgreSQL server in a directory of its own. It is killed when this value is dropped.
pub struct PostgresServer {
    directory: TempDir,
    name: String,
    port: u16,
    /// Further environment variables of the server.
    environment: Vec<(&'static str, PathBuf)>,
    process: Option<Child>,
}

/// Port number of a test server until `listen` sets another one. Such a server opens no TCP port, but the number is
/// part of the name of its Unix socket.
pub const DEFAULT_PORT: u16 = 5_432;

impl PostgresServer {
    /// Starts a primary with an empty database. `settings` has further lines for its configuration.
    #[must_use]
    pub fn start(settings: &str) -> Self {
        Self::with_environment(settings, Vec::new())
    }

    /// Does the same as [`Self::start`], with further environment variables that name files.
    #[must_use]
    pub fn with_environment(settings: &str, environment: Vec<(&'static str, PathBuf)>) -> Self {
        let mut server = Self::new("primary");
        server.environment = environment;
        create_data(&server.data());
        server.configure(&format!("{SETTINGS}{settings}"));
        server.restart();
        server
    }

    /// Copies this server's data to a new standby called `name`, which replicates from this server, and starts it.
    #[must_use]
    pub fn standby(&self, name: &str) -> Self {
        let mut standby = Self::new(name);
        let (data, from) = (standby.data(), self.socket());
        let arguments = ["-U", "postgres", "-X", "stream", "-c", "fast", "--no-sync", "-R", "-D"];
        run(program("pg_basebackup").arg("-h").arg(from).args(arguments).arg(data));
        standby.restart();
        standby
    }

    fn new(name: &str) -> Self {
        Self {
            directory: server_directory(),
            name: name.to_owned(),
            port: DEFAULT_PORT,
            environment: Vec::new(),
            process: None,
        }
    }

    /// Returns the directory with the server's Unix socket. This is also the server's address.
    #[must_use]
    pub fn socket(&self) -> &Path {
        self.directory.path()
    }

    fn data(&self) -> PathBuf {
        self.directory.path().join("data")
    }

    /// Configures the server to listen on `port` of the loopback interface, with TLS. It takes effect at the next
    /// start. `certificate` and `key` are in PEM format.
    pub fn listen(&mut self, port: u16, certificate: &str, key: &str) {
        self.port = port;
        for (name, text) in [("server.crt", certificate), ("server.key", key)] {
            let file = self.data().join(name);
            std::fs::write(&file, text).unwrap();
            run(Command::new("chmod").arg("600").arg(&file));
            if getuid().is_root() {
                run(Command::new("chown").arg("postgres:").arg(&file));
            }
        }
        self.configure(&format!("ssl = on\nlisten_addresses = 'localhost'\nport = {port}"));
    }

    /// Appends lines to `postgresql.conf`. They take effect at the next start, or at the next [`Self::reload`].
    pub fn configure(&self, settings: &str) {
        let file = self.data().join("postgresql.conf");
        let mut file = std::fs::OpenOptions::new().append(true).open(file).unwrap();
        writeln!(file, "{settings}").unwrap();
    }

    /// Makes the running server read its configuration again.
    pub fn reload(&self) {
        self.query("SELECT pg_reload_conf()");
    }

    /// Sets `synchronous_standby_names`, and waits until new sessions have the value.
    pub fn set_standby_names(&self, names: &str) {
        self.configure(&format!("synchronous_standby_names = '{names}'"));
        self.reload();
        self.wait_until("SHOW synchronous_standby_names", names);
    }

    /// Starts the server again after [`Self::kill`], and waits until it accepts connections.
    pub fn restart(&mut self) {
        let mut server = program("postgres");
        server.arg("-D").arg(self.data()).arg("-k").arg(self.socket());
        server.arg("-c").arg(format!("cluster_name={}", self.name)).envs(self.environment.clone());
        let mut process: Option<Child> = None;
        wait_for(|| {
            // After a kill, processes of the earlier server may still exist for a moment. A start ends at once until then.
            if process.as_mut().is_none_or(|process| process.try_wait().unwrap().is_some()) {
                let log = std::fs::File::create(self.directory.path().join("log")).unwrap();
                server.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
                process = Some(server.spawn().unwrap());
            }
            if self.accepts_connections() { Ok(()) } else { Err(format!("no start: {}", self.log())) }
        });
        self.process = process;
    }

    fn accepts_connections(&self) -> bool {
        let mut ask = program("pg_isready");
        ask.args(["-q", "-p", &self.port.to_string(), "-h"]).arg(self.socket()).status().unwrap().success()
    }

    fn log(&self) -> String {
        std::fs::read_to_string(self.directory.path().join("log")).unwrap_or_default()
    }

    /// Runs SQL on this server as its superuser. Returns the values, one row per line.
    ///
    /// # Panics
    /// Panics if the server cannot be reached, or if the SQL fails.
    pub fn query(&self, sql: &str) -> String {
        self.query_in("postgres", sql)
    }

    /// Runs SQL as the superuser in the database called `database`. Returns the values, one row per line.
    ///
    /// # Panics
    /// As [`Self::query`].
    pub fn query_in(&self, database: &str, sql: &str) -> String {
        let mut psql = program("psql");
        psql.args([
            "-X",
            "-A",
            "-t",
            "-q",
            "-v",
            "ON_ERROR_STOP=1",
            "-U",
            "postgres",
            "-d",
            database,
            "-c",
            sql,
        ]);
        run(psql.args(["-p", &self.port.to_string(), "-h"]).arg(self.socket())).trim_end().to_owned()
    }

    /// Runs a client program of PostgreSQL, such as `pg_dump`, as the superuser of this server.
    ///
    /// # Panics
    /// Panics if the program fails.
    pub fn execute(&self, name: &str, arguments: &[&str]) {
        let login = ["-U", "postgres", "-p", &self.port.to_string(), "-h"];
        run(program(name).args(login).arg(self.socket()).args(arguments));
    }

    /// Repeats the query `sql` until its result is `expected`.
    ///
    /// Panics if the result is still different after about a minute.
    pub fn wait_until(&self, sql: &str, expected: &str) {
        wait_for(|| match self.query(sql) {
            found if found == expected => Ok(()),
            found => Err(format!("{sql}: {found} instead of {expected}")),
        });
    }

    /// Ends all processes of the server at once with SIGKILL, like the loss of its machine.
    pub fn kill(&mut self) {
        if let Some(mut process) = self.process.take() {
            // None of them can react to the end of another.
            let all = processes(&process);
            send(&all, Signal::STOP);
            send(&all, Signal::KILL);
            process.wait().unwrap();
        }
    }

    /// Suspends all processes of the server with SIGSTOP, until `resume`. The operating system still accepts
    /// connections for it, but nothing answers them.
    pub fn freeze(&self) {
        self.process.iter().for_each(|process| send(&processes(process), Signal::STOP));
    }

    /// Stops replication until `resume`, by sending SIGSTOP to the processes that send this server's commits to its
    /// standbys.
    pub fn freeze_replication(&self) {
        self.freeze_processes("SELECT pid FROM pg_stat_replication");
    }

    /// Suspends the checkpointer until `resume`, so that it reads no new configuration, as during a long checkpoint.
    pub fn freeze_checkpointer(&self) {
        self.freeze_processes("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'");
    }

    fn freeze_processes(&self, query: &str) {
        let found = self.query(query);
        let processes: Vec<Pid> = found.lines().filter_map(|id| Pid::from_raw(id.parse().ok()?)).collect();
        send(&processes, Signal::STOP);
    }

    /// Continues all processes that one of the `freeze` methods has suspended, by sending SIGCONT.
    pub fn resume(&self) {
        self.process.iter().for_each(|process| send(&processes(process), Signal::CONT));
    }
}

impl Drop for PostgresServer {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Creates an empty data directory. `initdb` takes ten times as long as a copy, so its result is kept beside the test programs.
/// Copies have the same system identifier, so a process gets only one.
fn create_data(data: &Path) {
    static HAS_COPY: AtomicBool = AtomicBool::new(false);
    let initialise = || {
        let arguments = ["-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync", "-D"];
        run(program("initdb").args(arguments).arg(data));
    };
    if HAS_COPY.swap(true, Ordering::Relaxed) {
        return initialise();
    }
    let version = run(program("initdb").arg("--version"));
    let name = format!("{} for user {}", version.trim(), getuid().as_raw());
    let template = std::env::current_exe().unwrap().with_file_name(name);
    if template.exists() {
        run(Command::new("cp").arg("-a").arg(template).arg(data));
        // A cache of the build may not keep the owners.
        if getuid().is_root() {
            run(Command::new("chown").args(["-R", "postgres:"]).arg(data));
        }
    } else {
        initialise();
        let unfinished = tempfile::tempdir_in(template.parent().unwrap()).unwrap();
        let copy = unfinished.path().join("data");
        run(Command::new("cp").arg("-a").arg(data).arg(&copy));
        // It fails if another test was faster.
        let _ = std::fs::rename(copy, template);
    }
}

/// Returns the ids of all processes of a server: the main one and its children. PostgreSQL starts no grandchildren.
fn processes(server: &Child) -> Vec<Pid> {
    let id = server.id();
    let children = std::fs::read_to_string(format!("/proc/{id}/task/{id}/children")).unwrap_or_default();
    let ids = children.split_whitespace().filter_map(|child| child.parse().ok());
    std::iter::once(id as i32).chain(ids).filter_map(Pid::from_raw).collect()
}

fn send(processes: &[Pid], signal: Signal) {
    for process in processes {
        // It may have ended by itself.
        let _ = kill_process(*process, signal);
    }
}

/// Calls `look` until it succeeds. Panics with its last error if that takes too long.
#[allow(clippy::disallowed_methods, reason = "another process tells of no event")]
pub fn wait_for(mut look: impl FnMut() -> Result<(), String>) {
    let mut found = Ok(());
    for _ in 0..LOOKS {
        found = look();
        if found.is_ok() {
            return;
        }
        std::thread::sleep(PAUSE); // poll
    }
    panic!("{}", found.unwrap_err());
}

/// Returns a temporary directory in which a program of [`unprivileged`] can write.
pub(crate) fn server_directory() -> TempDir {
    let directory = tempfile::tempdir().unwrap();
    if getuid().is_root() {
        run(Command::new("chown").arg("postgres:").arg(directory.path()));
    }
    directory
}

/// Returns a command that runs the PostgreSQL program `name`, as [`unprivileged`] does.
fn program(name: &str) -> Command {
    unprivileged(&folder().join(name))
}

/// Returns a command that runs `program`, never as root. The program is killed when the thread that starts it ends.
pub(crate) fn unprivileged(program: &Path) -> Command {
    let mut command = Command::new("setpriv");
    command.args(["--pdeathsig", "KILL"]);
    if getuid().is_root() {
        command.args(["--reuid", "postgres", "--regid", "postgres", "--init-groups"]);
    }
    command.arg("--").arg(program).current_dir("/");
    command
}

/// Runs SQL as the superuser of a server that another program has started, and whose socket is in `directory`. Returns
/// the values, one row per line.
///
/// # Panics
/// The server does not answer, or refuses it.
#[must_use]
pub fn query_at(directory: &Path, sql: &str) -> String {
    let mut psql = Command::new(folder().join("psql"));
    psql.args(["-X", "-A", "-t", "-U", "postgres", "-d", "postgres", "-c", sql, "-h"]).arg(directory);
    run(&mut psql).trim_end().to_owned()
}

/// Returns the directory with PostgreSQL's programs. Searches `PATH` and Debian's `/usr/lib/postgresql/<version>/bin`,
/// and panics if they are in neither.
fn folder() -> PathBuf {
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let folders = versions.map(|version| version.path().join("bin"));
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut found: Vec<PathBuf> =
        std::env::split_paths(&path).chain(folders).filter(|folder| folder.join("initdb").exists()).collect();
    found.sort_by_key(|folder| folder.components().count());
    found.pop().expect("PostgreSQL is missing: apt-get install postgresql")
}

fn run(command: &mut Command) -> String {
    let output = command.stdin(Stdio::null()).output().unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    assert!(output.status.success(), "{command:?}: {}", text(&output.stderr));
    text(&output.stdout)
}
