//! A TCP relay in front of a server, which stalls uploads at a known place.

use std::io::{Read as _, copy};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::thread::spawn;

/// Returns the address of a relay to `server` that passes only the first `bytes` of each connection from the client. Answers
/// pass freely. A connection ends when the server closes it.
pub fn stalling_after(bytes: u64, server: SocketAddr) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    spawn(move || {
        for client in listener.incoming().map_while(Result::ok) {
            // While the server is down, the client's connection is closed.
            if let Ok(upstream) = TcpStream::connect(server) {
                relay(client, upstream, bytes);
            }
        }
    });
    address
}

fn relay(mut client: TcpStream, mut server: TcpStream, bytes: u64) {
    let mut from_client = client.try_clone().unwrap().take(bytes);
    let mut to_server = server.try_clone().unwrap();
    spawn(move || {
        let _ = copy(&mut from_client, &mut to_server);
        // A client that is killed in the stall is noticed only by reading on.
        let _ = copy(&mut from_client.into_inner(), &mut std::io::sink());
        let _ = to_server.shutdown(Shutdown::Both);
    });
    spawn(move || {
        let _ = copy(&mut server, &mut client);
        let _ = client.shutdown(Shutdown::Both);
    });
}
