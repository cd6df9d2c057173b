//! A real PgBouncer in front of a test's PostgreSQL server. Like that server, it has a Unix socket and listens on no port.

// A test that cannot start a pooler ends by a panic.
#![allow(clippy::unwrap_used)]

use std::os::unix::net::UnixStream;
use std::path::Path;
use std::process::{Child, Stdio};

use tempfile::TempDir;

use crate::postgres::{DEFAULT_PORT, PostgresServer, server_directory, unprivileged, wait_for};

/// Place of the program in Debian, which is not in the `PATH` of ordinary users.
const DEBIAN_PROGRAM: &str = "/usr/sbin/pgbouncer";

/// A pooler that lets everybody in as the superuser. It is killed when this value is dropped.
pub struct PgBouncer {
    directory: TempDir,
    process: Child,
}

impl PgBouncer {
    /// Starts a pooler for `server`. `settings` has further lines for the section `[pgbouncer]`.
    #[must_use]
    pub fn start(server: &PostgresServer, settings: &str) -> Self {
        let directory = server_directory();
        let file = directory.path().join("pgbouncer.ini");
        let log = directory.path().join("log");
        let configuration = format!(
            "[databases]\npostgres = host={} port={DEFAULT_PORT} user=postgres\n\
             [pgbouncer]\nunix_socket_dir = {}\nlisten_port = {DEFAULT_PORT}\nauth_type = any\n{settings}\n",
            server.socket().display(),
            directory.path().display()
        );
        std::fs::write(&file, configuration).unwrap();
        let program = if Path::new(DEBIAN_PROGRAM).exists() { DEBIAN_PROGRAM } else { "pgbouncer" };
        let mut command = unprivileged(Path::new(program));
        command.arg(file).stdin(Stdio::null()).stderr(std::fs::File::create(&log).unwrap());
        let mut pooler = Self { directory, process: command.spawn().unwrap() };
        let socket = pooler.socket().join(format!(".s.PGSQL.{DEFAULT_PORT}"));
        wait_for(|| {
            let has_ended = pooler.process.try_wait().unwrap().is_some();
            assert!(
                !has_ended,
                "no PgBouncer (apt-get install pgbouncer): {}",
                std::fs::read_to_string(&log).unwrap()
            );
            UnixStream::connect(&socket).map(drop).map_err(|error| error.to_string())
        });
        pooler
    }

    /// Returns the directory with the pooler's Unix socket. This is also its address.
    #[must_use]
    pub fn socket(&self) -> &Path {
        self.directory.path()
    }
}

impl Drop for PgBouncer {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
