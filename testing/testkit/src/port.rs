//! A port for a server that has to know it before its start, or keep it across a restart.
#![allow(clippy::unwrap_used, reason = "a failure ends the test")]

use std::net::{Ipv4Addr, SocketAddr};
use std::os::fd::OwnedFd;

use rustix::net::{self, AddressFamily, SocketFlags, SocketType, sockopt};

/// A port of 127.0.0.1 that the system gives to nobody else while this value lives. Its socket is bound and does not listen,
/// so a server with `SO_REUSEADDR` can, and connections are refused while none does.
#[derive(Debug)]
pub struct ReservedPort {
    pub address: SocketAddr,
    _socket: OwnedFd,
}

impl ReservedPort {
    /// Reserves a free port.
    #[must_use]
    pub fn any() -> Self {
        let socket =
            net::socket_with(AddressFamily::INET, SocketType::STREAM, SocketFlags::CLOEXEC, None).unwrap();
        sockopt::set_socket_reuseaddr(&socket, true).unwrap();
        net::bind(&socket, &SocketAddr::from((Ipv4Addr::LOCALHOST, 0))).unwrap();
        Self { address: net::getsockname(&socket).unwrap().try_into().unwrap(), _socket: socket }
    }
}
