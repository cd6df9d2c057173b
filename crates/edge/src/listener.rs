//! Listening sockets: one for each event loop, all on the same port. The kernel distributes new connections among them.

use std::io;
use std::net::{SocketAddr, TcpListener};
use std::os::fd::{AsFd as _, BorrowedFd, OwnedFd};

use rustix::net::{self, AddressFamily, SocketFlags, SocketType, sockopt};

/// Maximum number of connections to one socket that wait in the kernel until the server accepts them.
/// `net.core.somaxconn` can be a lower limit.
const BACKLOG: i32 = 4_096;

/// Listening sockets that outlast a process, so that clients wait in the kernel during a restart instead of being refused.
#[derive(Debug, Default)]
pub struct KeptSockets {
    /// Sockets of the process before. They have to be non-blocking. The edge closes those for whose addresses it has no use.
    pub inherited: Vec<TcpListener>,
    /// Gets each socket that the edge opens itself, with its address, and has it kept for the next process.
    pub keep: Option<fn(SocketAddr, BorrowedFd<'_>)>,
}

/// The listening sockets of one address, at least one for each event loop.
#[derive(Debug)]
pub(crate) struct Listeners {
    pub(crate) sockets: Vec<OwnedFd>,
    pub(crate) address: SocketAddr,
}

/// Returns at least `count` listening sockets on `address`: all that are inherited, because clients may wait at each, and new ones.
///
/// # Errors
/// An error of the system if the address is in use, does not belong to this machine, or is not permitted.
pub(crate) fn listen(address: SocketAddr, count: usize, kept: &mut KeptSockets) -> io::Result<Listeners> {
    let inherited = kept.inherited.extract_if(.., |socket| socket.local_addr().is_ok_and(|it| it == address));
    let mut listeners = Listeners { sockets: inherited.map(OwnedFd::from).collect(), address };
    // This socket is opened without SO_REUSEPORT, so it fails if another process uses the port. Otherwise two servers
    // of the same system user would share the port without notice. It stays open until the others are bound, so that
    // the system gives the port to nobody else in between.
    let probe = listeners.sockets.is_empty().then(|| bound(address, false)).transpose()?;
    if let Some(probe) = &probe {
        listeners.address = address_of(probe)?;
    }
    for _ in listeners.sockets.len()..count {
        let socket = bound(listeners.address, true)?;
        net::listen(&socket, BACKLOG)?;
        if let Some(keep) = kept.keep {
            keep(listeners.address, socket.as_fd());
        }
        listeners.sockets.push(socket);
    }
    Ok(listeners)
}

fn bound(address: SocketAddr, shared: bool) -> io::Result<OwnedFd> {
    let family = if address.is_ipv4() { AddressFamily::INET } else { AddressFamily::INET6 };
    let flags = SocketFlags::NONBLOCK | SocketFlags::CLOEXEC;
    let socket = net::socket_with(family, SocketType::STREAM, flags, None)?;
    sockopt::set_socket_reuseaddr(&socket, true)?;
    sockopt::set_socket_reuseport(&socket, shared)?;
    if address.is_ipv6() && address.ip().is_unspecified() {
        // `[::]` serves IPv4, too, whatever the default of the system is.
        sockopt::set_ipv6_v6only(&socket, false)?;
    }
    net::bind(&socket, &address)?;
    Ok(socket)
}

fn address_of(socket: &OwnedFd) -> io::Result<SocketAddr> {
    SocketAddr::try_from(net::getsockname(socket)?).map_err(|_| io::Error::other("not an internet socket"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn event_loops_share_a_port_that_others_cannot_use() -> io::Result<()> {
        let any = SocketAddr::from(([127, 0, 0, 1], 0));
        let listeners = listen(any, 3, &mut KeptSockets::default())?;
        assert_eq!(listeners.sockets.len(), 3);
        assert_ne!(listeners.address.port(), 0);
        for socket in &listeners.sockets {
            assert_eq!(address_of(socket)?, listeners.address);
        }
        let taken = listen(listeners.address, 1, &mut KeptSockets::default())
            .map(|_| ())
            .map_err(|error| error.kind());
        assert_eq!(taken, Err(io::ErrorKind::AddrInUse));
        Ok(())
    }
}
