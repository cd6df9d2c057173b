//! Accepts the connections of callers: in plain HTTP on loopback, and otherwise with TLS.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use axum::Router;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use iris_http_client::{Stream, read_authorities};
use iris_server_files::read_private_pem;
use iris_server_limits::{
    ACCEPT_PAUSE_MS, GATEWAY_CONNECTIONS_MAX, GATEWAY_HEAD_BYTES_MAX, GATEWAY_READ_MS_MAX,
};
use rustls::ServerConfig;
use rustls_pki_types::PrivateKeyDer;
use rustls_pki_types::pem::PemObject as _;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio_rustls::TlsAcceptor;

use crate::config::TlsSection;
use crate::write_limit::WriteLimit;

const READ_TIME_LIMIT: Duration = Duration::from_millis(GATEWAY_READ_MS_MAX);

/// Refuses plain HTTP at an address that other machines can reach.
pub(crate) fn check_address(address: SocketAddr, has_tls: bool) -> Result<()> {
    ensure!(
        has_tls || address.ip().to_canonical().is_loopback(),
        "{address} is not on loopback, so tokens and texts would cross the network unencrypted: give the section [tls] \
         in --config, or listen at 127.0.0.1"
    );
    Ok(())
}

/// Reads the certificate and its key.
pub(crate) fn acceptor(section: &TlsSection) -> Result<TlsAcceptor> {
    let chain = read_authorities(&section.certificate_file)?;
    let pem = read_private_pem(&section.key_file, "TLS key", "`key_file` in [tls] names it")?;
    let key = PrivateKeyDer::from_pem_slice(pem.as_bytes())
        .ok()
        .with_context(|| format!("{} has no private key in PEM form", section.key_file.display()))?;
    let config = ServerConfig::builder_with_provider(Arc::new(rustls::crypto::aws_lc_rs::default_provider()))
        .with_protocol_versions(&[&rustls::version::TLS13])?
        .with_no_client_auth()
        .with_single_cert(chain, key)
        .context("the certificate and the key of [tls] cannot be used together")?;
    Ok(Arc::new(config).into())
}

/// Serves connections for as long as the gateway runs.
pub(crate) async fn serve(listener: TcpListener, tls: Option<TlsAcceptor>, router: Router) -> Result<()> {
    let mut connections = JoinSet::new();
    loop {
        let accepted = listener.accept().await;
        while connections.try_join_next().is_some() {}
        match accepted {
            Ok((socket, _)) if connections.len() < GATEWAY_CONNECTIONS_MAX => {
                connections.spawn(serve_socket(socket, tls.clone(), router.clone()));
            }
            // The socket is closed, which refuses the caller at once.
            Ok(_) => {}
            Err(error) => {
                tracing::warn!(%error, "the gateway cannot accept a connection");
                tokio::time::sleep(Duration::from_millis(ACCEPT_PAUSE_MS)).await;
            }
        }
    }
}

async fn serve_socket(socket: TcpStream, tls: Option<TlsAcceptor>, router: Router) {
    // A socket that is closed already fails at its first read.
    let _ = socket.set_nodelay(true);
    let socket = WriteLimit::new(socket, READ_TIME_LIMIT);
    match tls {
        None => serve_stream(socket, router).await,
        Some(tls) => {
            if let Ok(Ok(stream)) = tokio::time::timeout(READ_TIME_LIMIT, tls.accept(socket)).await {
                serve_stream(Box::new(stream), router).await;
            }
        }
    }
}

async fn serve_stream(stream: impl Stream, router: Router) {
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(READ_TIME_LIMIT)
        .max_buf_size(GATEWAY_HEAD_BYTES_MAX)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(router));
    // An error is the caller's: it has hung up, was silent, or does not speak HTTP.
    let _ = connection.await;
}
