//! The URL of a webhook, the addresses that it may lead to, and one attempt to post there.
//!
//! Whoever controls a receiver's name could otherwise point it into the gateway's own network.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use bytes::Bytes;
use hyper::http::uri::Authority;
use hyper::{Request, StatusCode, Uri};
use iris_http_client::destination::{is_link_local, is_public};
use iris_http_client::{
    Client, Lookup, Policy, Resolver, Retries, Route, TlsConnector, host_and_port, retry_after_ms,
};
use iris_server_files::wall;
use iris_server_limits::{
    GATEWAY_WEBHOOK_ANSWER_BYTES_MAX, GATEWAY_WEBHOOK_ATTEMPT_MS_MAX, GATEWAY_WEBHOOK_CONNECT_MS_MAX,
};

pub(crate) struct Destination {
    url: Uri,
    /// `true` if `own_services` lists the host.
    is_own: bool,
    client: Client,
}

/// Result of one attempt. It has nothing of the answer's body, and not the URL's path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Answered { status: StatusCode, retry_after_ms: Option<u64> },
    Failed(String),
}

impl Outcome {
    pub(crate) const fn status(&self) -> Option<StatusCode> {
        match self {
            Self::Answered { status, .. } => Some(*status),
            Self::Failed(_) => None,
        }
    }

    /// Returns the reason why the event is not delivered, `None` if it is.
    pub(crate) fn error(&self) -> Option<String> {
        match self {
            Self::Answered { status, .. } if status.is_success() => None,
            Self::Answered { status, .. } => Some(format!("status {}", status.as_u16())),
            Self::Failed(reason) => Some(reason.clone()),
        }
    }
}

impl Destination {
    /// Checks a URL as far as that is possible without a lookup. `tls` is `None` if no authority is trusted.
    pub(super) fn new(url: &str, own_services: &[String], tls: Option<TlsConnector>) -> Result<Self> {
        let form = "url is https://HOST/PATH, optionally with a port, and without a user and password";
        let url: Uri = url.trim().parse().ok().context(form)?;
        let authority = url.authority().context(form)?;
        let has_valid_port = authority.port().is_some() || authority.as_str() == authority.host();
        ensure!(has_valid_port && !authority.host().is_empty() && !authority.as_str().contains('@'), form);
        let is_own = own_services.iter().any(|service| is_at(&url, service));
        let tls = match url.scheme_str() {
            Some("https") => {
                Some(tls.context("no authority is trusted: install the package ca-certificates")?)
            }
            Some("http") if is_own => None,
            Some("http") => bail!("plain HTTP needs \"{authority}\" in `own_services`"),
            _ => bail!(form),
        };
        let connect_limit = Duration::from_millis(GATEWAY_WEBHOOK_CONNECT_MS_MAX);
        let route = Route { tls, uses_proxy: false, is_public_only: !is_own, connect_limit };
        let policy = Policy::new(GATEWAY_WEBHOOK_ATTEMPT_MS_MAX, GATEWAY_WEBHOOK_ANSWER_BYTES_MAX);
        // The courier keeps the health of a webhook, and repeats its requests.
        let destination = Self { url, is_own, client: Client::new(Arc::default(), route, policy) };
        if let Ok(address) = host_and_port(&destination.url).0.parse() {
            destination.check(address)?;
        }
        Ok(destination)
    }

    pub(super) const fn url(&self) -> &Uri {
        &self.url
    }

    /// Returns the URL without its path, which may be a secret.
    pub(crate) fn origin(&self) -> String {
        let authority = self.url.authority().map(Authority::as_str);
        format!("{}://{}", self.url.scheme_str().unwrap_or_default(), authority.unwrap_or_default())
    }

    /// Makes one attempt, on a connection of its own. It follows no redirect.
    pub(super) async fn post(&self, request: &Request<Bytes>, resolve: &Resolver<'static>) -> Outcome {
        let resolve_and_check = |host, port| -> Lookup<'_> {
            Box::pin(async move {
                let addresses = resolve(host, port).await?;
                addresses.iter().try_for_each(|address| self.check(address.ip()))?;
                Ok(addresses)
            })
        };
        match self.client.send_with(request, Retries::Never, &resolve_and_check).await {
            Ok(answer) => Outcome::Answered {
                status: answer.status(),
                retry_after_ms: retry_after_ms(answer.headers(), wall()),
            },
            Err(error) => Outcome::Failed(format!("{error:#}")),
        }
    }

    fn check(&self, address: IpAddr) -> Result<()> {
        ensure!(!is_link_local(address), "the host has a link-local address, which no webhook may reach");
        ensure!(
            self.is_own || is_public(address),
            "the host has a private address, and is not in `own_services`"
        );
        Ok(())
    }
}

/// Returns `true` if an entry of `own_services` names the URL's host. One without a port stands for all ports.
fn is_at(url: &Uri, service: &str) -> bool {
    let (host, port) = host_and_port(url);
    service.parse::<Authority>().is_ok_and(|service| {
        service.host().trim_matches(['[', ']']).eq_ignore_ascii_case(host)
            && service.port_u16().map_or(service.as_str() == service.host(), |listed| listed == port)
    })
}

#[cfg(test)]
mod tests {
    //! Only receivers on loopback are ever connected to. Other addresses meet only the checks, which open no socket.
    #![allow(clippy::unwrap_used)]

    use std::io;
    use std::net::SocketAddr;

    use rustls::{ClientConfig, RootCertStore};
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpListener;

    use super::*;

    fn destination(url: &str, own_service: &str) -> Result<Destination> {
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let config = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions()?;
        let config = config.with_root_certificates(RootCertStore::empty()).with_no_client_auth();
        Destination::new(url, &[own_service.to_owned()], Some(Arc::new(config).into()))
    }

    /// Posts to a name that the substituted resolver leads to `receiver`.
    async fn post(destination: &Destination, receiver: SocketAddr) -> Outcome {
        let request = Request::post(destination.url().clone()).body(Bytes::new()).unwrap();
        destination.post(&request, &move |_, _| Box::pin(async move { Ok(vec![receiver]) })).await
    }

    async fn answer(receiver: &TcpListener, response: &str) {
        let (mut socket, _) = receiver.accept().await.unwrap();
        let mut head = Vec::new();
        while !head.ends_with(b"\r\n\r\n") {
            head.push(socket.read_u8().await.unwrap());
        }
        // The gateway hangs up on a body that is too long.
        let _ = socket.write_all(response.as_bytes()).await;
    }

    fn is_untouched(receiver: TcpListener) -> bool {
        receiver.into_std().unwrap().accept().is_err_and(|error| error.kind() == io::ErrorKind::WouldBlock)
    }

    #[test]
    fn url_needs_https_and_a_public_address_unless_it_is_an_own_service() {
        for (url, own_service, refusal) in [
            ("https://app.test/hidden", "", None),
            ("http://app.test:8000/hidden", "APP.test", None),
            ("http://[::1]:8000/hidden", "[::1]:8000", None),
            ("http://app.test/hidden", "", Some("plain HTTP")),
            ("http://app.test:8000/hidden", "app.test:8001", Some("plain HTTP")),
            ("http://app.test:8000/hidden", "app.test:800000", Some("plain HTTP")),
            ("https://127.0.0.1/hidden", "", Some("private address")),
            ("https://[::ffff:127.0.0.1]/hidden", "", Some("private address")),
            ("https://anna:hidden@app.test/", "", Some("url is")),
            ("https://app.test:800000/hidden", "", Some("url is")),
            ("ftp://app.test/hidden", "app.test", Some("url is")),
            ("app.test/hidden", "app.test", Some("url is")),
        ] {
            let error = destination(url, own_service).err().map(|error| format!("{error:#}"));
            assert_eq!(error.is_some(), refusal.is_some(), "{url}: {error:?}");
            let error = error.unwrap_or_default();
            assert!(
                error.contains(refusal.unwrap_or_default()) && !error.contains("hidden"),
                "{url}: {error}"
            );
        }
    }

    #[test]
    fn link_local_address_is_refused_even_for_an_own_service() {
        let own = destination("http://app.test/", "app.test").unwrap();
        assert!(own.check("127.0.0.1".parse().unwrap()).is_ok());
        for address in ["169.254.0.1", "::ffff:169.254.0.1", "64:ff9b::169.254.0.1", "fe80::1"] {
            assert!(own.check(address.parse().unwrap()).is_err(), "{address}");
        }
    }

    #[tokio::test]
    async fn name_that_leads_to_loopback_gets_no_connection() {
        let receiver = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let outcome =
            post(&destination("https://app.test/", "other.test").unwrap(), receiver.local_addr().unwrap())
                .await;
        assert!(outcome.error().unwrap().contains("own_services"), "{outcome:?}");
        assert!(is_untouched(receiver));
    }

    #[tokio::test]
    async fn each_attempt_connects_to_the_address_of_its_own_lookup() {
        let own = destination("http://app.test/", "app.test").unwrap();
        for _ in 0..2 {
            let receiver = TcpListener::bind("127.0.0.1:0").await.unwrap();
            let answered = answer(&receiver, "HTTP/1.1 204 No Content\r\n\r\n");
            let (outcome, ()) = tokio::join!(post(&own, receiver.local_addr().unwrap()), answered);
            assert_eq!(outcome.error(), None);
        }
    }

    #[tokio::test]
    async fn redirect_is_not_followed_and_only_its_status_is_shown() {
        let own = destination("http://app.test/", "app.test").unwrap();
        let receiver = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let other = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let response = format!(
            "HTTP/1.1 307 Temporary Redirect\r\nLocation: http://{}/\r\nContent-Length: 1000000\r\n\r\n{}",
            other.local_addr().unwrap(),
            "a".repeat(2 * GATEWAY_WEBHOOK_ANSWER_BYTES_MAX)
        );
        let (outcome, ()) =
            tokio::join!(post(&own, receiver.local_addr().unwrap()), answer(&receiver, &response));
        assert_eq!(outcome.error().unwrap(), "status 307");
        assert!(is_untouched(other));
    }
}
