//! Requests to a server of Iris, for callers that block. They never go through the proxy of `HTTPS_PROXY`.

use std::io::{self, ErrorKind};
use std::net::{SocketAddr, TcpStream, ToSocketAddrs};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Result;
use bytes::Bytes;
use hyper::header::{CONNECTION, HeaderValue};
use hyper::{Request, Response};
use rustls::{ClientConfig, RootCertStore};
use rustls_pki_types::ServerName;
use tokio_rustls::TlsConnector;

use crate::Stream;
use crate::connection::Connection;

/// Limits of one request.
#[derive(Clone, Copy)]
pub struct Limits {
    /// Time to connect, for each address of the server.
    pub connect: Duration,
    /// Time from then until the answer is complete.
    pub answer: Duration,
    /// Size of the answer's body.
    pub body_bytes: usize,
}

/// Reads a page for operators over plain HTTP, from the server whose `admin.listen` is `address`. The connect and the
/// answer may each take `time_limit`.
pub fn read_page(address: SocketAddr, path: &str, time_limit: Duration) -> Result<Response<String>> {
    let request = Request::get(format!("http://localhost{path}")).body(String::new())?;
    let limits = Limits { connect: time_limit, answer: time_limit, body_bytes: usize::MAX };
    let (head, body) = exchange(address, None, request, limits)?.into_parts();
    Ok(Response::from_parts(head, String::from_utf8(body?.to_vec())?))
}

/// Sends a request with an absolute URL to `host` over TLS 1.3, and returns the answer. Its body is an error if it is cut
/// short or too long.
pub fn exchange_over_tls(
    host: &str,
    port: u16,
    roots: RootCertStore,
    request: Request<String>,
    limits: Limits,
) -> Result<Response<Result<Bytes>>> {
    let config = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()))
        .with_protocol_versions(&[&rustls::version::TLS13])?
        .with_root_certificates(roots)
        .with_no_client_auth();
    let tls = Tls { connector: Arc::new(config).into(), name: ServerName::try_from(host.to_owned())? };
    exchange((host, port), Some(tls), request, limits)
}

/// Returns the first line of an answer, like `HTTP/1.1 404 Not Found`, for error messages.
pub fn status_line<B>(answer: &Response<B>) -> String {
    format!("{:?} {}", answer.version(), answer.status())
}

/// The settings of a handshake, and the name that the server has to prove in it.
struct Tls {
    connector: TlsConnector,
    name: ServerName<'static>,
}

fn exchange(
    server: impl ToSocketAddrs,
    tls: Option<Tls>,
    mut request: Request<String>,
    limits: Limits,
) -> Result<Response<Result<Bytes>>> {
    request.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
    let socket = connect(server, limits.connect)?;
    socket.set_nonblocking(true)?;
    run(limits.answer, async move {
        let socket = tokio::net::TcpStream::from_std(socket)?;
        let stream: Box<dyn Stream> = match tls {
            Some(tls) => Box::new(tls.connector.connect(tls.name, socket).await?),
            None => Box::new(socket),
        };
        Connection::over(stream).await?.send(request.map(Bytes::from), limits.body_bytes).await
    })
}

/// Connects to the first address of `server` that accepts. The error is that of the last one.
fn connect(server: impl ToSocketAddrs, time_limit: Duration) -> io::Result<TcpStream> {
    let mut last_error = ErrorKind::AddrNotAvailable.into();
    for address in server.to_socket_addrs()? {
        match TcpStream::connect_timeout(&address, time_limit) {
            Ok(socket) => return Ok(socket),
            Err(error) => last_error = error,
        }
    }
    Err(last_error)
}

/// Runs `work` to its end. It gets a thread of its own, because the caller's may be in a runtime, and runtimes do not nest.
fn run<T: Send>(time_limit: Duration, work: impl Future<Output = Result<T>> + Send) -> Result<T> {
    std::thread::scope(|scope| {
        let thread =
            std::thread::Builder::new().name("http-client".to_owned()).spawn_scoped(scope, move || {
                let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
                let outcome =
                    runtime.block_on(async { tokio::time::timeout(time_limit, Box::pin(work)).await });
                outcome.map_err(|_| io::Error::from(ErrorKind::TimedOut))?
            })?;
        thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::io::{BufRead as _, BufReader, Write as _};
    use std::net::TcpListener;

    use super::*;

    #[test]
    fn page_is_read_inside_a_runtime() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        std::thread::scope(|scope| {
            scope.spawn(|| {
                let (mut socket, _) = listener.accept().unwrap();
                let lines = BufReader::new(&socket).lines().map(Result::unwrap);
                let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
                assert_eq!(head[0], "GET /readyz HTTP/1.1");
                socket.write_all(b"HTTP/1.1 503 Service Unavailable\r\n\r\ndraining").unwrap();
            });
            let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
            let page =
                runtime.block_on(async { read_page(address, "/readyz", Duration::from_secs(60)) }).unwrap();
            assert_eq!(status_line(&page), "HTTP/1.1 503 Service Unavailable");
            assert_eq!(page.body(), "draining");
        });
    }

    #[test]
    fn silent_server_meets_the_time_limit() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let error = read_page(listener.local_addr().unwrap(), "/", Duration::from_millis(50)).unwrap_err();
        assert_eq!(error.downcast_ref::<io::Error>().unwrap().kind(), ErrorKind::TimedOut);
    }
}
