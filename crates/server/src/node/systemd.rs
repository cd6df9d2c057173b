//! Tells systemd when the server is ready and when it stops (`sd_notify`), and has it keep the listening sockets through a restart.

use std::collections::BTreeSet;
use std::io::{self, IoSlice, Read as _};
use std::mem::MaybeUninit;
use std::net::SocketAddr;
use std::os::fd::{AsFd as _, BorrowedFd};
use std::os::unix::ffi::OsStrExt as _;
use std::os::unix::net::{UnixDatagram, UnixStream};
use std::time::Duration;

use iris_edge::KeptSockets;
use listenfd::ListenFd;
use rustix::net::{SendAncillaryBuffer, SendAncillaryMessage, SendFlags, SocketAddrUnix, sendmsg_addr};

use crate::config::Config;

/// Time limit for systemd to act on the messages that it has got.
const BARRIER_TIME_LIMIT: Duration = Duration::from_secs(5);

/// Sends a state such as `READY=1` to the service manager. Does nothing if none has started this process.
pub(super) fn notify(state: &str) {
    notify_with(state, &[]);
}

/// Takes the listening sockets that systemd has kept from the process before. Call this before any thread is started, because it
/// changes the environment.
///
/// A node of a cluster keeps none: a refusal sends its clients to the next edge at once.
pub(super) fn kept_sockets(config: &Config) -> KeptSockets {
    let has_store = std::env::var_os("FDSTORE").is_some_and(|places| places != "0");
    let keeps = has_store && config.cluster.is_none();
    let wanted = [(!config.has_one_port()).then_some(config.server.listen), config.web_address()];
    let mut passed = ListenFd::from_env();
    let mut kept = KeptSockets { inherited: Vec::new(), keep: keeps.then_some(keep) };
    let mut outdated = BTreeSet::new();
    for index in 0..passed.len() {
        // The server has stored nothing else, so such a descriptor belongs to whoever has started it.
        let Ok(Some(socket)) = passed.take_tcp_listener(index) else { continue };
        let Ok(address) = socket.local_addr() else { continue }; // The same holds here.
        if keeps && wanted.contains(&Some(address)) && socket.set_nonblocking(true).is_ok() {
            kept.inherited.push(socket);
        } else {
            outdated.insert(address);
        }
    }
    for address in &outdated {
        notify(&format!("FDSTOREREMOVE=1\nFDNAME={}", name_in_store(*address)));
    }
    // A new address may have the port of an outdated one.
    if !outdated.is_empty()
        && let Err(error) = wait_for_systemd()
    {
        tracing::warn!(%error, "systemd may still listen at {outdated:?}");
    }
    kept
}

fn keep(address: SocketAddr, socket: BorrowedFd<'_>) {
    notify_with(&format!("FDSTORE=1\nFDNAME={}", name_in_store(address)), &[socket]);
}

/// Returns the name of all sockets of an address. It must not contain a colon.
fn name_in_store(address: SocketAddr) -> String {
    address.to_string().replace(':', "_")
}

/// Waits until systemd has acted on all earlier messages. It then closes the descriptor of this one.
fn wait_for_systemd() -> io::Result<()> {
    let (mut own, theirs) = UnixStream::pair()?;
    notify_with("BARRIER=1", &[theirs.as_fd()]);
    drop(theirs);
    own.set_read_timeout(Some(BARRIER_TIME_LIMIT))?;
    own.read_to_end(&mut Vec::new()).map(drop)
}

fn notify_with(state: &str, descriptors: &[BorrowedFd<'_>]) {
    let sent = std::env::var_os("NOTIFY_SOCKET").map(|socket| send(socket.as_bytes(), state, descriptors));
    if let Some(Err(error)) = sent {
        tracing::warn!(%error, "cannot tell systemd {state:?}");
    }
}

/// Sends a message with at most one descriptor.
fn send(socket: &[u8], state: &str, descriptors: &[BorrowedFd<'_>]) -> io::Result<usize> {
    let address = match socket.strip_prefix(b"@") {
        Some(name) => SocketAddrUnix::new_abstract_name(name)?,
        None => SocketAddrUnix::new(socket)?,
    };
    let mut space = [MaybeUninit::uninit(); rustix::cmsg_space!(ScmRights(1))];
    let mut control = SendAncillaryBuffer::new(&mut space);
    if !descriptors.is_empty() && !control.push(SendAncillaryMessage::ScmRights(descriptors)) {
        return Err(io::Error::other("too many descriptors"));
    }
    let text = [IoSlice::new(state.as_bytes())];
    Ok(sendmsg_addr(UnixDatagram::unbound()?, &address, &text, &mut control, SendFlags::empty())?)
}
