//! An authority that asks for an early renewal, is busy, or can be reached only through a proxy.

use std::io::{BufRead as _, BufReader, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::sync::{Arc, Mutex};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use rustix::process::Signal;
use rustls_pki_types::pem::PemObject as _;
use rustls_pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::json;

use super::{FAILED, NEW, Pebble, waiting_server};
use crate::support::configured::Configured;

/// Serves each connection on a thread of its own, until the process ends.
#[allow(clippy::disallowed_methods, reason = "a server of the test")]
fn listen(serve: impl Fn(TcpStream) + Clone + Send + 'static) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for socket in listener.incoming().flatten() {
            let serve = serve.clone();
            std::thread::spawn(move || serve(socket));
        }
    });
    address
}

/// Returns a stopped server without a certificate, and its running authority at the port `at`.
fn stopped_server(directory: &Path, at: u16) -> (Configured, Pebble) {
    let mut server = waiting_server(directory, at);
    server.stop();
    let address = server.addresses[0];
    server.reconfigure("127.0.0.1:0", &address.to_string());
    let pebble = Pebble::start(&server, at, address.port(), 90 * 86_400);
    (server, pebble)
}

fn read_head(stream: impl Read) -> Vec<String> {
    BufReader::new(stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect()
}

/// Starts a server with only TLS 1.2. `answer` gets its address and a path, and returns the status with headers, and the body.
fn front(
    server: &Configured,
    answer: impl Fn(SocketAddr, &str) -> (&'static str, String) + Clone + Send + 'static,
) -> SocketAddr {
    let certificate = CertificateDer::from_pem_file(server.file("server.pem")).unwrap();
    let key = PrivateKeyDer::from_pem_file(server.file("server.key")).unwrap();
    let builder = crate::support::tls::server_with(&[&rustls::version::TLS12]);
    let config = Arc::new(builder.with_no_client_auth().with_single_cert(vec![certificate], key).unwrap());
    listen(move |socket| {
        let address = socket.local_addr().unwrap();
        let mut stream =
            rustls::StreamOwned::new(rustls::ServerConnection::new(Arc::clone(&config)).unwrap(), socket);
        let head = read_head(&mut stream);
        let (status, body) = answer(address, head[0].split(' ').nth(1).unwrap());
        write!(stream, "HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).unwrap();
    })
}

/// Starts a proxy that opens tunnels only to `target`, and only with the password of anna.
#[allow(clippy::disallowed_methods, reason = "a server of the test")]
fn proxy(target: String) -> SocketAddr {
    listen(move |mut near| {
        let head = read_head(&near);
        let has_password = head.iter().any(|line| line.ends_with(": Basic YW5uYTpzZWNyZXQ="));
        if head[0] != format!("CONNECT {target} HTTP/1.1") || !has_password {
            return near.write_all(b"HTTP/1.1 407 Who\r\nContent-Length: 0\r\n\r\n").unwrap();
        }
        let far = TcpStream::connect(&target).unwrap();
        near.write_all(b"HTTP/1.0 200 Connection established\r\n\r\n").unwrap();
        let pass = |mut from: &TcpStream, mut to: &TcpStream| {
            let _ = std::io::copy(&mut from, &mut to);
            let _ = to.shutdown(Shutdown::Write);
        };
        std::thread::scope(|scope| {
            scope.spawn(|| pass(&near, &far));
            pass(&far, &near);
        });
    })
}

#[test]
fn certificate_is_renewed_when_its_authority_asks_and_a_busy_one_is_left_alone() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _pebble) = stopped_server(folder.path(), 14_004);
    let real = format!("https://{}:14004", server.proxy);
    let old_directory = format!("{real}/dir");
    // This version of Pebble has no renewal information. The front adds it, and revokes the first certificate that it hears of
    // for the second time.
    let asked = Arc::new(Mutex::new(Vec::<String>::new()));
    let heard = Arc::clone(&asked);
    let address = front(&server, move |own, path| {
        let mut heard = heard.lock().unwrap();
        heard.push(path.to_owned());
        let about: Vec<_> = heard.iter().filter(|one| one.starts_with("/advice/")).collect();
        let year = if about.len() == 2 && about[0] == about[1] { 2001 } else { 2999 };
        let body = json!({
            "newNonce": format!("{real}/nonce-plz"),
            "newAccount": format!("{real}/sign-me-up"),
            "newOrder": format!("{real}/order-plz"),
            "renewalInfo": format!("https://{own}/advice/"),
            "suggestedWindow": {"start": format!("{year}-01-01T00:00:00Z"), "end": format!("{year}-01-02T00:00:00Z")},
        });
        if heard.len() == 1 {
            ("503 Busy\r\nRetry-After: 10800", String::new())
        } else {
            ("200 OK", body.to_string())
        }
    });
    server.reconfigure(&old_directory, &format!("https://{address}/dir"));
    server.start();
    server.wait_for_log("it tries again in 180 minutes", 1);
    server.signal(Signal::HUP);
    server.wait_for_log(NEW, 1);
    let files = std::fs::read_dir(server.file("state/certificates")).unwrap();
    let first = files.flatten().find_map(|file| CertificateDer::from_pem_file(file.path()).ok()).unwrap();

    server.signal(Signal::HUP);
    server.wait_for_log("the authority asks for the renewal", 1);
    server.wait_for_log(NEW, 2);
    let serial = BASE64.encode(x509_parser::parse_x509_certificate(&first).unwrap().1.raw_serial());
    let asked = asked.lock().unwrap();
    assert_eq!(asked.iter().filter(|path| path.ends_with(&format!(".{serial}"))).count(), 2, "{asked:?}");
    assert_eq!(server.log().matches(FAILED).count(), 2, "{}", server.log());
}

#[test]
fn certificate_is_ordered_through_the_proxy_of_the_environment() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, _pebble) = stopped_server(folder.path(), 14_006);
    let proxy = proxy(format!("{}:14006", server.proxy));
    for (password, expected) in
        [("mistaken", "with status 407 Proxy Authentication Required"), ("secret", NEW)]
    {
        server.environment = vec![
            ("https_proxy", format!("http://anna:{password}@{proxy}")),
            ("no_proxy", "example.org".to_owned()),
        ];
        server.start();
        server.wait_for_log(expected, 1);
        server.stop();
    }
    assert!(!server.log().contains("mistaken"), "{}", server.log());
}
