//! An HTTP service on loopback whose answers a test chooses. It keeps connections open.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;

pub struct Request {
    /// Number of the connection on which it has come.
    pub connection: usize,
    pub method: String,
    pub target: String,
    /// The names are in small letters.
    pub headers: BTreeMap<String, String>,
    pub body: Vec<u8>,
}

/// Starts the service. `answer` returns the status, which lines with headers may follow, and the body.
#[allow(clippy::disallowed_methods, reason = "a server of the test")]
pub fn serve(answer: impl Fn(Request) -> (String, Vec<u8>) + Send + Sync + 'static) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    let answer = Arc::new(answer);
    std::thread::spawn(move || {
        for (number, socket) in listener.incoming().flatten().enumerate() {
            let answer = Arc::clone(&answer);
            std::thread::spawn(move || {
                let mut reader = BufReader::new(socket);
                while let Some((status, body)) = read(&mut reader, number).map(&*answer) {
                    let head = format!("HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n", body.len());
                    // The test may have killed the client.
                    let _ = reader.get_mut().write_all(&[head.as_bytes(), &body].concat());
                }
            });
        }
    });
    address
}

fn read(reader: &mut BufReader<TcpStream>, connection: usize) -> Option<Request> {
    let head: Vec<String> =
        reader.lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let mut words = head.first()?.split(' ').map(str::to_owned);
    let fields = head.iter().filter_map(|line| line.split_once(": "));
    let headers: BTreeMap<_, _> =
        fields.map(|(name, value)| (name.to_lowercase(), value.to_owned())).collect();
    let mut body = vec![0; headers.get("content-length").map_or(0, |length| length.parse().unwrap())];
    reader.read_exact(&mut body).ok()?;
    Some(Request { connection, method: words.next()?, target: words.next()?, headers, body })
}
