//! Ports for the further processes of `iris dev`, whose configurations name them before they start.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};

use anyhow::{Context, Result};
use tokio::net::TcpSocket;

/// Number of attempts to find consecutive ports that are all free.
const ATTEMPTS: u32 = 100;

/// Reserves `count` consecutive ports of the loopback address, and at least one. Returns the first.
///
/// Their sockets stay bound until this process ends, and never listen. So a node can listen there, and the system gives the
/// port to no other program while that node starts or is down.
pub(super) fn reserve(count: u16) -> Result<SocketAddr> {
    (0..ATTEMPTS).find_map(|_| try_to_reserve(count).ok()).context("this machine has too few free ports")
}

fn try_to_reserve(count: u16) -> io::Result<SocketAddr> {
    let first = bind(0)?;
    let address = first.local_addr()?;
    let others = (1..count).map(|offset| bind(address.port().saturating_add(offset)));
    let others = others.collect::<io::Result<Vec<_>>>()?;
    std::mem::forget((first, others));
    Ok(address)
}

fn bind(port: u16) -> io::Result<TcpSocket> {
    let socket = TcpSocket::new_v4()?;
    socket.bind((Ipv4Addr::LOCALHOST, port).into())?;
    // With this option before the call above, a port that another `iris dev` has reserved would count as free.
    socket.set_reuseaddr(true)?;
    Ok(socket)
}

#[cfg(test)]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::*;

    #[test]
    fn ports_stay_taken_before_and_after_their_node_listens() -> Result<()> {
        let first = reserve(2)?;
        for port in [first.port(), first.port() + 1] {
            assert!(bind(port).is_err() && TcpStream::connect((first.ip(), port)).is_err());
            drop(TcpListener::bind((first.ip(), port))?);
            assert!(bind(port).is_err());
        }
        Ok(())
    }
}
