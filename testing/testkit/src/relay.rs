//! A relay in front of a PostgreSQL server. It delays or holds back what the connecting side sends.
#![allow(
    clippy::unwrap_used,
    clippy::disallowed_methods,
    reason = "a test's network, with threads and real time"
)]

use std::io::{Read as _, Write as _};
use std::net::Shutdown;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::{Path, PathBuf};
use std::sync::mpsc::sync_channel;
use std::sync::{Arc, Condvar, Mutex};
use std::thread::{sleep, spawn};
use std::time::{Duration, Instant};

use tempfile::TempDir;

use crate::postgres::{DEFAULT_PORT, PostgresServer, server_directory};

/// Number of pieces that can be on their way over one connection.
const PIECES_MAX: usize = 4_096; // layout

/// A relay with a Unix socket. It accepts connections until this value is dropped.
pub struct Relay {
    directory: TempDir,
    shared: Arc<Shared>,
}

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
struct State {
    delay: Duration,
    /// Number of connections so far.
    connections: usize,
    /// Number of the first connections, whose bytes are held back.
    held: usize,
    is_stopped: bool,
}

impl Relay {
    #[must_use]
    pub fn start(server: &PostgresServer) -> Self {
        let relay = Self { directory: server_directory(), shared: Arc::default() };
        let listener = UnixListener::bind(socket_in(relay.socket())).unwrap();
        std::fs::set_permissions(socket_in(relay.socket()), std::fs::Permissions::from_mode(0o777)).unwrap();
        let shared = Arc::clone(&relay.shared);
        let target = socket_in(server.socket());
        spawn(move || {
            for client in
                listener.incoming().flatten().take_while(|_| !shared.state.lock().unwrap().is_stopped)
            {
                if let Ok(server) = UnixStream::connect(&target) {
                    carry(client, server, Arc::clone(&shared));
                }
            }
        });
        relay
    }

    /// Starts a relay through which `standby` follows `primary`, so that it delays the standby's confirmations.
    #[must_use]
    pub fn between(standby: &PostgresServer, primary: &PostgresServer) -> Self {
        let relay = Self::start(primary);
        let streaming = "FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn IS NOT NULL";
        primary.wait_until(&format!("SELECT count(*) {streaming}"), "1");
        let direct = primary.query(&format!("SELECT pid {streaming}"));
        let address = relay.socket().display();
        standby.query(&format!("ALTER SYSTEM SET primary_conninfo = 'host={address} user=postgres'"));
        standby.reload();
        primary.wait_until(&format!("SELECT count(*) {streaming} AND pid <> {direct}"), "1");
        relay
    }

    /// Returns the directory with the relay's socket, which takes the place of the server's address.
    #[must_use]
    pub fn socket(&self) -> &Path {
        self.directory.path()
    }

    /// Delays all that is sent from now on.
    pub fn set_delay(&self, delay: Duration) {
        self.shared.state.lock().unwrap().delay = delay;
    }

    /// Holds back all that is sent over the connections that are open now, until [`Self::release`].
    pub fn hold(&self) {
        let mut state = self.shared.state.lock().unwrap();
        state.held = state.connections;
    }

    /// Holds back all that is sent over the first connection, until [`Self::release`].
    pub fn hold_first(&self) {
        self.shared.state.lock().unwrap().held = 1;
    }

    pub fn release(&self) {
        self.shared.state.lock().unwrap().held = 0;
        self.shared.changed.notify_all();
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.shared.state.lock().unwrap().is_stopped = true;
        self.release();
        // This wakes the thread that accepts connections.
        drop(UnixStream::connect(socket_in(self.socket())));
    }
}

fn socket_in(directory: &Path) -> PathBuf {
    directory.join(format!(".s.PGSQL.{DEFAULT_PORT}"))
}

/// Starts the threads that carry the bytes of one connection until either side closes it.
fn carry(mut client: UnixStream, mut server: UnixStream, shared: Arc<Shared>) {
    let number = {
        let mut state = shared.state.lock().unwrap();
        state.connections += 1;
        state.connections
    };
    let mut to_client = client.try_clone().unwrap();
    let mut from_server = server.try_clone().unwrap();
    spawn(move || {
        drop(std::io::copy(&mut from_server, &mut to_client));
        drop(to_client.shutdown(Shutdown::Both));
    });
    let (sender, pieces) = sync_channel(PIECES_MAX);
    let delays = Arc::clone(&shared);
    spawn(move || {
        let mut buffer = vec![0; 65_536];
        while let Ok(length @ 1..) = client.read(&mut buffer) {
            let due = Instant::now() + delays.state.lock().unwrap().delay;
            drop(sender.send((due, buffer[..length].to_vec())));
        }
    });
    spawn(move || {
        for (due, piece) in pieces {
            sleep(due.saturating_duration_since(Instant::now())); // poll
            drop(shared.changed.wait_while(shared.state.lock().unwrap(), |state| number <= state.held));
            drop(server.write_all(&piece));
        }
        drop(server.shutdown(Shutdown::Both));
    });
}
