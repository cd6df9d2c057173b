//! Tests with nginx in front of the server, using the configuration in `docs/operate/run-behind-nginx.md`. The server
//! must learn the addresses of its clients, so that each has a rate limit of its own.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

use std::io::{Read, Write};
use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use rustix::net::{AddressFamily, SocketType};
use rustls::{ClientConnection, RootCertStore, StreamOwned};
use rustls_pki_types::pem::PemObject;
use rustls_pki_types::{CertificateDer, ServerName};
use tungstenite::Message;
use tungstenite::client::IntoClientRequest;

use crate::support::configured::Configured;
use crate::support::watch::wait_for_file;
use crate::support::{Chat, PATIENCE};

/// Path of the nginx module for TCP on Debian (`libnginx-mod-stream`).
const STREAM_MODULE: &str = "/usr/lib/nginx/modules/ngx_stream_module.so";
const GREEDY: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 2);
const MODEST: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 3);
/// Number of attempts. A limit of one connection per minute has to refuse some of them.
const ATTEMPTS: usize = 400;

/// An nginx process with a part of the document's configuration. It is killed when this value is dropped.
struct Nginx(Child);

impl Nginx {
    /// Starts nginx with the part of the document whose first line is `begins`. `changes` contains texts of the
    /// document and their replacements.
    fn start(folder: &Path, begins: &str, changes: &[(&str, String)]) -> Self {
        let document = include_str!("../../../docs/operate/run-behind-nginx.md");
        let blocks = document.split("```nginx\n").skip(1).filter_map(|block| block.split("```").next());
        let block = blocks.into_iter().find(|block| block.starts_with(begins)).unwrap();
        let block = changes.iter().fold(block.to_owned(), |block, (documented, wanted)| {
            assert!(block.contains(documented), "{documented}");
            block.replace(documented, wanted)
        });
        let module = if begins.starts_with("stream") {
            format!("load_module {STREAM_MODULE};\n")
        } else {
            String::new()
        };
        let text = format!("{module}daemon off;\nmaster_process off;\npid nginx.pid;\nevents {{ }}\n{block}");
        std::fs::write(folder.join("nginx.conf"), text).unwrap();
        let mut command = Command::new("nginx");
        command.args(["-e", "stderr", "-c", "nginx.conf", "-p"]).arg(folder);
        let nginx = command.stdin(Stdio::null()).spawn();
        let nginx = Self(nginx.expect("nginx: install it, see xtask/src/prerequisites.rs"));
        // nginx writes this file once it listens.
        wait_for_file(&folder.join("nginx.pid"), &nginx.0);
        nginx
    }
}

impl Drop for Nginx {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Connects to `to` from the local address `from`.
fn connect(from: Ipv4Addr, to: SocketAddr) -> TcpStream {
    let socket = rustix::net::socket(AddressFamily::INET, SocketType::STREAM, None).unwrap();
    rustix::net::bind(&socket, &SocketAddr::from((from, 0))).unwrap();
    rustix::net::connect(&socket, &to).unwrap_or_else(|error| panic!("{to}: {error}"));
    let stream = TcpStream::from(socket);
    stream.set_read_timeout(Some(PATIENCE)).unwrap();
    stream
}

/// Makes a TLS handshake on a connection. Returns an error if the server closes the connection.
fn secure(
    server: &Configured,
    mut socket: TcpStream,
) -> std::io::Result<StreamOwned<ClientConnection, TcpStream>> {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(server.file("ca.pem")).unwrap()).unwrap();
    let config = crate::support::tls::client();
    let config = Arc::new(config.with_root_certificates(roots).with_no_client_auth());
    let mut tls = ClientConnection::new(config, ServerName::try_from("localhost").unwrap()).unwrap();
    while tls.is_handshaking() {
        tls.complete_io(&mut socket)?;
    }
    Ok(StreamOwned::new(tls, socket))
}

fn is_let_in(server: &Configured, from: Ipv4Addr, to: SocketAddr) -> bool {
    secure(server, connect(from, to)).is_ok()
}

fn get(server: &Configured, from: Ipv4Addr, to: SocketAddr, host: &str) -> String {
    let mut stream = secure(server, connect(from, to)).unwrap();
    // Other sites of a domain may set this many bytes of cookies.
    let cookie = "a".repeat(12_000);
    let request =
        format!("GET / HTTP/1.1\r\nHost: {host}\r\nCookie: other={cookie}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).unwrap();
    let mut bytes = Vec::new();
    // A proxy may close the connection without the final message of TLS.
    let _ = stream.read_to_end(&mut bytes);
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Opens a WebSocket, as a page from `host` would. Returns `true` if the connection stays open.
fn has_websocket(server: &Configured, from: Ipv4Addr, to: SocketAddr, host: &str) -> bool {
    let mut request = format!("wss://{host}/ws").into_client_request().unwrap();
    request.headers_mut().insert("Origin", format!("https://{host}").parse().unwrap());
    // The client claims another address with these headers. The server must ignore them.
    request.headers_mut().insert("X-Forwarded-For", "198.51.100.1".parse().unwrap());
    request.headers_mut().insert("Forwarded", "for=198.51.100.1".parse().unwrap());
    let (mut socket, response) =
        tungstenite::client(request, secure(server, connect(from, to)).unwrap()).unwrap();
    assert_eq!(response.status(), 101);
    socket.send(Message::Ping(Vec::new().into())).unwrap();
    matches!(socket.read(), Ok(Message::Pong(_)))
}

/// Checks that an address that has reached its limit does not affect another address.
fn check_allowances(is_let_in: impl Fn(Ipv4Addr) -> bool) {
    assert!(is_let_in(MODEST));
    assert!((0..ATTEMPTS).any(|_| !is_let_in(GREEDY)), "no address is told apart from others");
    assert!(is_let_in(MODEST), "one address uses up the allowance of all");
}

fn listen(server: &Configured, port: u16) -> SocketAddr {
    SocketAddr::new(IpAddr::V4(server.proxy), port)
}

#[test]
fn clients_behind_a_proxy_that_passes_tls_through_are_told_apart() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(
        folder.path(),
        &[
            ("proxy_protocol = []", "proxy_protocol = [\"127.0.0.1\"]"),
            ("connections_per_minute = 5", "connections_per_minute = 1"),
        ],
    );
    server.start();
    let (clients, browsers) = (listen(&server, 7_443), listen(&server, 7_444));
    let _nginx = Nginx::start(
        folder.path(),
        "stream",
        &[
            ("listen 7443", format!("listen {clients}")),
            ("listen 443", format!("listen {browsers}")),
            ("10.0.0.2:7443", server.addresses[0].to_string()),
            ("10.0.0.2:8443", server.addresses[1].to_string()),
        ],
    );
    check_allowances(|from| is_let_in(&server, from, clients));
    assert!(get(&server, MODEST, browsers, "localhost").starts_with("HTTP/1.1 200 OK"));
    let mut alice: Chat = server.chat_at(clients, "alice", "phone");
    alice.send("alice", "through nginx");
    alice.wait_for("sent");

    // HAProxy sends version 2 of the PROXY protocol.
    let introduce = |from: Ipv4Addr, header: &[u8]| {
        let mut socket = connect(from, server.addresses[0]);
        socket.write_all(header).unwrap();
        secure(&server, socket).is_ok()
    };
    let header =
        |host| [b"\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x0c\xc0\0\x02".as_slice(), &[host], &[0; 8]].concat();
    let proxy = Ipv4Addr::LOCALHOST;
    assert!((0..ATTEMPTS).any(|_| !introduce(proxy, &header(7))));
    assert!(introduce(proxy, &header(8)));
    // The server ignores a PROXY header from an address that is not a configured proxy, and expects none.
    assert!(!introduce(MODEST, &header(9)) && introduce(MODEST, b""));
    // `iris doctor` connects from a proxy's address, so it has to send a PROXY header.
    let (code, findings) = server.doctor();
    assert_eq!(code, Some(0), "{findings}");
    introduce(proxy, b"");
    assert_eq!(server.stop(), Some(0));
    let remedy = "of the proxy 127.0.0.1: it begins without the PROXY protocol; `proxy_protocol on`";
    assert!(server.log().contains(remedy), "{}", server.log());
}

#[test]
fn browsers_behind_a_proxy_with_a_certificate_are_told_apart() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = Configured::new(
        folder.path(),
        &[
            ("x_forwarded_for = []", "x_forwarded_for = [\"127.0.0.1\"]"),
            ("connections_per_minute = 5", "connections_per_minute = 1"),
        ],
    );
    server.start();
    let browsers = listen(&server, 7_445);
    let inside = "http {\naccess_log off;\nclient_body_temp_path a;\nproxy_temp_path b;\nfastcgi_temp_path c;\n\
                  uwsgi_temp_path d;\nscgi_temp_path e;";
    let _nginx = Nginx::start(
        folder.path(),
        "http",
        &[
            ("http {", inside.to_owned()),
            ("listen 443", format!("listen {browsers}")),
            ("/etc/nginx/chat.example.org", folder.path().join("server").to_str().unwrap().to_owned()),
            ("https://10.0.0.2:8443", format!("https://{}", server.addresses[1])),
        ],
    );
    // Browsers add the port to the host name.
    let host = "chat.example.org:7445";
    let page = get(&server, MODEST, browsers, host);
    assert!(page.starts_with("HTTP/1.1 200 OK") && page.contains(&format!("wss://{host};")), "{page}");
    check_allowances(|from| has_websocket(&server, from, browsers, host));

    // The proxy itself sends the same request without naming a client, which is refused.
    assert!(get(&server, Ipv4Addr::LOCALHOST, server.addresses[1], host).starts_with("HTTP/1.1 400 "));
    assert!(get(&server, MODEST, server.addresses[1], host).starts_with("HTTP/1.1 200 "));
    assert_eq!(server.stop(), Some(0));
    let told = "request of the proxy 127.0.0.1: its request does not name the client";
    assert!(server.log().contains(told), "{}", server.log());
}
