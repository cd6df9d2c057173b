//! Listening sockets: one for each event loop, all on the same port. The kernel distributes new connections among them.

use std::io;
use std::net::SocketAddr;
use std::os::fd::OwnedFd;

use rustix::net::{self, AddressFamily, SocketFlags, SocketType, sockopt};

/// Maximum number of connections to one socket that wait in the kernel until the server accepts them.
/// `net.core.somaxconn` can be a lower limit.
const BACKLOG: i32 = 4_096;

/// The listening sockets of one address, one for each event loop.
#[derive(Debug)]
pub(crate) struct Listeners {
    pub(crate) sockets: Vec<OwnedFd>,
    pub(crate) address: SocketAddr,
}

/// Opens `count` listening sockets on `address`.
///
/// # Errors
/// An error of the system if the address is in use, does not belong to this machine, or is not permitted.
pub(crate) fn listen(address: SocketAddr, count: usize) -> io::Result<Listeners> {
    let mut listeners = Listeners { sockets: Vec::with_capacity(count), address };
    // This socket is opened without SO_REUSEPORT, so it fails if another process uses the port. Otherwise two servers
    // of the same system user would share the port without notice. It stays open until the others are bound, so that
    // the system gives the port to nobody else in between.
    let probe = bound(address, false)?;
    listeners.address = address_of(&probe)?;
    for _ in 0..count {
        let socket = bound(listeners.address, true)?;
        net::listen(&socket, BACKLOG)?;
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
        let listeners = listen(any, 3)?;
        assert_eq!(listeners.sockets.len(), 3);
        assert_ne!(listeners.address.port(), 0);
        for socket in &listeners.sockets {
            assert_eq!(address_of(socket)?, listeners.address);
        }
        let taken = listen(listeners.address, 1).map(|_| ()).map_err(|error| error.kind());
        assert_eq!(taken, Err(io::ErrorKind::AddrInUse));
        Ok(())
    }
}
