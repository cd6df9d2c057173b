//! The proxy for outgoing requests that the variables `HTTPS_PROXY` and `NO_PROXY` name, and tunnels through it (RFC 9110
//! section 9.3.6). TLS runs inside the tunnel, so the proxy learns only the host.

use std::io;
use std::pin::pin;

use anyhow::{Context, Result, ensure};
use bytes::Bytes;
use http_body_util::Empty;
use hyper::header::{HOST, HeaderValue, PROXY_AUTHORIZATION};
use hyper::upgrade::Upgraded;
use hyper::{Request, Uri};
use hyper_util::client::proxy::matcher::Matcher;
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;

use crate::{Stream, host_and_port, secure};

/// A proxy that speaks HTTP or HTTPS.
pub(crate) struct Proxy {
    /// The URL without user and password.
    url: Uri,
    authorization: Option<HeaderValue>,
}

impl Proxy {
    /// Returns the proxy that the environment names for a request to `target`, or `None` for a direct connection.
    ///
    /// # Errors
    /// `HTTPS_PROXY` is not the URL of such a proxy.
    pub(crate) fn for_target(target: &Uri) -> Result<Option<Self>> {
        Self::choose(&variable("HTTPS_PROXY"), &variable("NO_PROXY"), target)
    }

    fn choose(proxy: &str, exceptions: &str, target: &Uri) -> Result<Option<Self>> {
        if proxy.is_empty() || is_exception(exceptions, target) {
            return Ok(None);
        }
        let found = Matcher::builder().https(proxy).build_lossy().intercept(target);
        // The error does not repeat the value, because that may contain a password.
        let found =
            found.filter(|found| matches!(found.uri().scheme_str(), Some("http" | "https"))).context(
                "HTTPS_PROXY has to be http://HOST:PORT or https://HOST:PORT, optionally with USER:PASSWORD@",
            )?;
        // Such a character ends the password early, and the parser then takes a part of it for the proxy's address.
        ensure!(
            proxy.matches('@').count() == usize::from(found.basic_auth().is_some()),
            "in the user and password of HTTPS_PROXY, write # as %23, / as %2F, ? as %3F and @ as %40"
        );
        Ok(Some(Self { url: found.uri().clone(), authorization: found.basic_auth().cloned() }))
    }

    /// Opens a tunnel to the host of `target`. The caller has to limit the time.
    pub(crate) async fn tunnel(&self, tls: &TlsConnector, target: &Uri) -> Result<TokioIo<Upgraded>> {
        let (host, port) = host_and_port(&self.url);
        let opening = async {
            let socket = TcpStream::connect((host, port)).await.context("cannot connect")?;
            if self.url.scheme_str() == Some("https") {
                self.ask(secure(tls, socket, &self.url).await?, target).await
            } else {
                self.ask(socket, target).await
            }
        };
        // The box keeps the futures of direct requests small.
        Box::pin(opening).await.with_context(|| format!("the proxy {host}:{port} of HTTPS_PROXY"))
    }

    async fn ask(&self, stream: impl Stream, target: &Uri) -> Result<TokioIo<Upgraded>> {
        let authority = authority_with_port(target);
        let mut request = Request::connect(&authority).header(HOST, &authority).body(Empty::<Bytes>::new())?;
        if let Some(authorization) = &self.authorization {
            request.headers_mut().insert(PROXY_AUTHORIZATION, authorization.clone());
        }
        let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
        let mut tunnel = pin!(async {
            let answer = sender.send_request(request).await?;
            // As an error of the network, this is tried again.
            ensure!(
                !answer.status().is_server_error(),
                io::Error::other(format!("it cannot reach {authority}: status {}", answer.status()))
            );
            ensure!(answer.status().is_success(), "it refuses {authority} with status {}", answer.status());
            Ok(TokioIo::new(hyper::upgrade::on(answer).await?))
        });
        tokio::select! {
            tunnel = &mut tunnel => tunnel,
            // The connection of HTTP ends when it hands the stream over. If it has failed, the tunnel has the error.
            _ = connection.with_upgrades() => tunnel.await,
        }
    }
}

/// Returns the value of an environment variable, empty if it is not set. Its name in small letters comes first, as for curl.
fn variable(name: &str) -> String {
    let names = [name.to_ascii_lowercase(), name.to_owned()];
    let values =
        names.into_iter().filter_map(std::env::var_os).map(|value| value.to_string_lossy().trim().to_owned());
    values.into_iter().find(|value| !value.is_empty()).unwrap_or_default()
}

/// Returns `true` if the list of `NO_PROXY` covers `target`. The library knows domains, addresses and networks. The forms `*`,
/// `*.DOMAIN` and `HOST:PORT` of other programs are added here.
fn is_exception(exceptions: &str, target: &Uri) -> bool {
    let authority = authority_with_port(target);
    exceptions.split([',', ' ']).any(|entry| {
        let matcher = Matcher::builder().https("proxy").no(entry.trim_start_matches('*')).build_lossy();
        entry == "*" || entry.eq_ignore_ascii_case(&authority) || matcher.intercept(target).is_none()
    })
}

/// Returns `HOST:PORT`, with the brackets of an IPv6 address.
fn authority_with_port(url: &Uri) -> String {
    format!("{}:{}", url.host().unwrap_or_default(), host_and_port(url).1)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn exceptions_are_domains_addresses_and_networks() {
        for (exceptions, target, is_direct) in [
            ("", "push.example.org", false),
            ("localhost, Example.org", "push.example.org", true),
            ("localhost .example.org", "push.example.org:8443", true),
            ("*.example.org", "push.example.org", true),
            ("ample.org,", "push.example.org", false),
            ("push.example.org:443", "push.example.org", true),
            ("push.example.org:443", "push.example.org:8443", false),
            ("10.0.0.0/8", "10.1.2.3", true),
            ("10.0.0.0/8", "11.1.2.3", false),
            ("::1", "[::1]:8443", true),
            ("*", "10.1.2.3", true),
        ] {
            let url = format!("https://{target}/a").parse().unwrap();
            let proxy = Proxy::choose("proxy:3128", exceptions, &url).unwrap();
            assert_eq!(proxy.is_none(), is_direct, "{exceptions} {target}");
        }
    }

    #[test]
    fn password_is_decoded_and_is_in_no_error() {
        let choose = |proxy| Proxy::choose(proxy, "", &"https://example.org/".parse().unwrap());
        let proxy = choose("http://anna:a%40b@proxy:3128/").unwrap().unwrap();
        assert_eq!(proxy.url, "http://proxy:3128/");
        assert_eq!(proxy.authorization.unwrap(), "Basic YW5uYTphQGI=");
        for wrong in [
            "socks5://anna:secret@proxy:1080",
            "http://anna:secret word@proxy",
            "http://anna:secret#1@proxy",
            "http://anna:12/secret@proxy",
            "http://anna:a@secret@proxy",
        ] {
            let error = format!("{:#}", choose(wrong).err().unwrap());
            assert!(error.contains("HTTPS_PROXY") && !error.contains("secret"), "{error}");
        }
    }
}
