//! Orders a certificate from an ACME authority (RFC 8555). The server proves its name in a TLS handshake (`tls-alpn-01`,
//! RFC 8737), so it needs no other port.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use instant_acme::{
    Account, AuthorizationStatus, CertificateIdentifier, ChallengeType, Identifier, Key, NewOrder, Order,
    OrderStatus, RetryPolicy,
};
use iris_server_files::{new_certificate_key, read_private_pem, write_private};
use iris_server_limits::ACME_ORDER_MS_MAX;
use rcgen::{CertificateParams, CustomExtension};
use rustls_pki_types::PrivatePkcs8KeyDer;
use rustls_pki_types::pem::PemObject as _;
use zeroize::Zeroizing;

use super::Pem;
use super::https::Https;
use super::shared::Challenge;
use crate::config::Acme;

/// Name of the file with the key by which authorities recognise this server.
const ACCOUNT_KEY: &str = "acme-account.key";
const TIME_LIMIT: Duration = Duration::from_millis(ACME_ORDER_MS_MAX);
/// Pauses between the questions to an authority that is at work.
const POLLING: RetryPolicy = RetryPolicy::new().backoff(1.5).timeout(TIME_LIMIT);

/// Returns a new certificate for `name`, in place of the one that `replaced` names. `directory` keeps the key of the account.
/// `show` gives the challenge to the listeners to which the authority may connect.
pub(super) async fn order(
    https: &Https,
    acme: &Acme,
    name: &str,
    replaced: Option<CertificateIdentifier<'static>>,
    directory: &Path,
    show: impl AsyncFnOnce(Challenge) -> Result<()>,
) -> Result<Pem> {
    let work = async {
        let account = account(https, acme, directory).await?;
        let mut order = begin_order(https, &account, name, replaced).await?;
        prove_name(&mut order, name, show).await?;
        let key = Zeroizing::new(order.finalize().await?);
        let chain = order.poll_certificate(&POLLING).await?;
        Ok(Zeroizing::new([chain.trim_end(), key.as_str()].join("\n")))
    };
    let ordered = tokio::time::timeout(TIME_LIMIT, work).await;
    ordered
        .unwrap_or_else(|_| Err(anyhow!("no certificate within {TIME_LIMIT:?}")))
        .context(acme.directory.clone())
}

/// Begins an order. One that names the certificate which it replaces is exempt from rate limits (RFC 9773 section 5). An
/// authority refuses that name if it is of another authority or was in an earlier order, and then the order goes without it.
async fn begin_order(
    https: &Https,
    account: &Account,
    name: &str,
    replaced: Option<CertificateIdentifier<'static>>,
) -> Result<Order> {
    let names = [Identifier::Dns(name.to_owned())];
    if let Some(replaced) = replaced {
        let begun = account.new_order(&NewOrder::new(&names).replaces(replaced)).await;
        if begun.is_ok() || https.asked_pause_ms() > 0 {
            return Ok(begun?);
        }
    }
    Ok(account.new_order(&NewOrder::new(&names)).await?)
}

/// Returns the account of this server. The authority finds it by its key, or creates it.
async fn account(https: &Https, acme: &Acme, directory: &Path) -> Result<Account> {
    const HOW: &str = "remove the file, and the server makes another one";
    let file = directory.join(ACCOUNT_KEY);
    if !file.exists() {
        write_private(&file, Zeroizing::new(new_certificate_key()?.serialize_pem()).as_bytes())?;
    }
    let damaged = || format!("{} is no private key: {HOW}", file.display());
    let der =
        PrivatePkcs8KeyDer::from_pem_slice(read_private_pem(&file, "key of the account", HOW)?.as_bytes())
            .with_context(damaged)?;
    let key = Key::from_pkcs8_der(der.clone_key()).with_context(damaged)?;
    let builder = Account::builder_with_http(Box::new(https.clone()));
    Ok(builder.create_from_key((key, der.into()), acme.directory.clone()).await?.0)
}

/// Answers the challenge of the order, and waits until the authority has accepted the answer.
async fn prove_name(
    order: &mut Order,
    name: &str,
    show: impl AsyncFnOnce(Challenge) -> Result<()>,
) -> Result<()> {
    let mut authorizations = order.authorizations();
    let mut authorization = authorizations.next().await.context("the order has no authorization")??;
    // An authority remembers a proof for some time.
    if authorization.status != AuthorizationStatus::Valid {
        let mut challenge =
            authorization.challenge(ChallengeType::TlsAlpn01).context("tls-alpn-01 is not offered")?;
        let mut params = CertificateParams::new([name.to_owned()])?;
        params
            .custom_extensions
            .push(CustomExtension::new_acme_identifier(challenge.key_authorization().digest().as_ref()));
        let key = new_certificate_key()?;
        show(Challenge { certificate: params.self_signed(&key)?.der().to_vec(), key: key.serialize_der() })
            .await?;
        challenge.set_ready().await?;
    }
    let polled = order.poll_ready(&POLLING).await;
    if matches!(polled, Ok(OrderStatus::Ready)) {
        return Ok(());
    }
    let reason = reason_of_refusal(order).await.or(polled.err().map(|error| error.to_string()));
    bail!(
        "{name} is not validated, for which the authority has to reach this server on port 443: {}",
        reason.as_deref().unwrap_or("no reason is given")
    )
}

/// Returns the text with which the authority has refused the answer to its challenge, if there is one.
async fn reason_of_refusal(order: &mut Order) -> Option<String> {
    let mut authorizations = order.authorizations();
    let mut authorization = authorizations.next().await?.ok()?;
    let challenges = &authorization.refresh().await.ok()?.challenges;
    challenges.iter().find_map(|challenge| challenge.error.as_ref().map(ToString::to_string))
}
