//! Gets and renews the certificate of a named server, from an ACME authority or from its own.
//!
//! A certificate is renewed when a third of its time is left, or earlier if its ACME authority asks for that. The one in
//! use stays until a new one works, and open connections are not affected. In a cluster a core renews it for all edges.

mod acme;
mod advice;
pub(crate) mod follower;
mod https;
mod in_cluster;
pub(crate) mod own_authority;
pub(crate) mod shared;

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use instant_acme::CertificateIdentifier;
use iris_edge::{Clock as _, SystemClock, TlsConfig};
use iris_http_client::Dependency;
use iris_server_files::{date, random, wall, write_private};
use iris_server_limits::{RENEWAL_INFO_MS_MAX, RENEWAL_PAUSE_MS_MAX, RENEWAL_RETRY_MS, RENEWAL_RETRY_MS_MAX};
use iris_store::Engine;
use iris_types::Monotonic;
use rustls_pki_types::PrivatePkcs8KeyDer;
use zeroize::Zeroizing;

use self::advice::Window;
use self::https::Https;
use self::in_cluster::Register;
use self::shared::{Challenge, SharedCertificate};
use super::certificate::Validity;
use super::credentials::{Credentials, NO_NEW_CERTIFICATE};
use crate::config::{Acme, Config, OwnAuthority};
use crate::dependencies::{Dependencies, Service};

/// A chain of certificates followed by its private key, in PEM form.
type Pem = Zeroizing<String>;

/// Error without which a server would order one certificate after the other.
const ALREADY_DUE: &str = "the new one is already due for renewal: is the clock of this machine right?";

/// The renewal of one server's certificate.
pub(crate) struct Renewal {
    name: String,
    issuer: Issuer,
    /// Counts the requests to an authority of ACME.
    authority: Arc<Dependency>,
    /// File in which the certificate and its key outlast a restart.
    file: PathBuf,
    credentials: Arc<Credentials>,
    /// The place of the certificate in a cluster. `None` for a single server.
    register: Option<Register>,
    /// The certificate in that place, as last seen.
    shared: Option<Pem>,
    /// The certificate in use, while it could not be written. It is kept, because authorities limit the number of orders.
    unsaved: Option<Pem>,
    clock: SystemClock,
    /// The period in which the authority wants the certificate in use to be renewed. `None` if it has named none.
    window: Option<Window>,
    /// The random position in that period at which this server renews.
    position: u8,
    /// Time from which the authority is asked for that period again.
    advice_due_at: Monotonic,
    /// Milliseconds for which the authority has asked to be left alone during the last order.
    asked_pause_ms: u64,
}

enum Issuer {
    Acme(Acme),
    Own(OwnAuthority),
}

impl Renewal {
    /// Returns the renewal of a single server, or `None` if an operator or a cluster renews its certificate. An own authority
    /// signs a certificate at once, so that a server never starts with that of a former authority.
    ///
    /// # Errors
    /// The own authority cannot be used.
    pub(crate) fn prepare(
        config: &Config,
        credentials: &Arc<Credentials>,
        dependencies: &Dependencies,
    ) -> Result<Option<Self>> {
        let Some(mut renewal) =
            Self::new(config, credentials, dependencies)?.filter(|_| config.cluster.is_none())
        else {
            return Ok(None);
        };
        if let Issuer::Own(authority) = &renewal.issuer {
            renewal.adopt(own_authority::issue(authority, &renewal.name)?)?;
        }
        Ok(Some(renewal))
    }

    /// Returns the renewal at a core of a cluster, or `None` if an operator renews the certificate.
    pub(crate) fn of_core(
        config: &Config,
        credentials: &Arc<Credentials>,
        dependencies: &Dependencies,
        engine: Engine,
    ) -> Result<Option<Self>> {
        let register = SharedCertificate::register(config)?.map(|key| Register { engine, key: key.into() });
        Ok(Self::new(config, credentials, dependencies)?.map(|renewal| Self { register, ..renewal }))
    }

    fn new(
        config: &Config,
        credentials: &Arc<Credentials>,
        dependencies: &Dependencies,
    ) -> Result<Option<Self>> {
        let issuer = config.acme.clone().map(Issuer::Acme).or(config.own_authority.clone().map(Issuer::Own));
        let (Some(issuer), Some(name), Some(file)) =
            (issuer, config.name.clone(), config.renewed_certificate_file())
        else {
            return Ok(None);
        };
        Ok(Some(Self {
            name,
            issuer,
            authority: dependencies.on(Service::Authority),
            file,
            credentials: Arc::clone(credentials),
            register: None,
            shared: None,
            unsaved: None,
            clock: SystemClock::new(),
            window: None,
            position: random::<1>()?[0],
            advice_due_at: Monotonic(0),
            asked_pause_ms: 0,
        }))
    }

    /// Starts the thread that renews the certificate until the process ends. The edge of a single server has to listen
    /// already, because an ACME authority connects to it.
    pub(crate) fn start(self) -> Result<()> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        #[allow(clippy::disallowed_methods, reason = "the server starts its threads")]
        std::thread::Builder::new()
            .name("certificate".to_owned())
            .spawn(move || runtime.block_on(self.run()))?;
        Ok(())
    }

    async fn run(mut self) {
        let credentials = Arc::clone(&self.credentials);
        let Some(state) = credentials.renewal() else { return }; // Nothing is renewed.
        if let Some(register) = self.register.clone() {
            return self.run_in_cluster(register, state).await;
        }
        let mut failures = 0;
        loop {
            let pause_ms = match self.renew_if_due().await {
                Ok(()) => {
                    state.set_failure(None);
                    failures = 0;
                    self.due_in_ms().min(self.advice_due_in_ms()).min(RENEWAL_PAUSE_MS_MAX)
                }
                Err(error) => {
                    let error = format!("{error:#}");
                    let pause_ms = self.retry_in_ms(failures);
                    let minutes = pause_ms.div_ceil(60_000);
                    failures += 1;
                    state.set_failure(error.lines().next().map(str::to_owned));
                    tracing::error!(
                        "{NO_NEW_CERTIFICATE}: {error}\n  it tries again in {minutes} minutes, or at SIGHUP"
                    );
                    pause_ms
                }
            };
            if tokio::time::timeout(Duration::from_millis(pause_ms), state.try_now.notified()).await.is_ok() {
                self.advice_due_at = Monotonic(0);
            }
        }
    }

    /// Returns the milliseconds until the certificate has to be renewed, 0 if that is now. The authority can only bring the
    /// renewal forward, so that there is always time to mend a failure.
    fn due_in_ms(&self) -> u64 {
        let now = wall();
        let advised_ms =
            self.window.map_or(u64::MAX, |window| window.time_at(self.position).millis_since(now));
        match (self.validity(), &self.issuer) {
            // The clock was wrong when the server signed it.
            (Some(validity), Issuer::Own(_)) if now < validity.begins_at => 0,
            (Some(validity), _) => validity.renewal_at().millis_since(now).min(advised_ms),
            (None, _) => 0,
        }
    }

    /// Returns the validity period of the certificate in use, `None` if there is none.
    fn validity(&self) -> Option<Validity> {
        match self.register {
            Some(_) => Validity::of_pem(self.shared.as_ref()?.as_bytes()),
            None => self.credentials.validity(),
        }
    }

    fn advice_due_in_ms(&self) -> u64 {
        match self.issuer {
            Issuer::Acme(_) => self.advice_due_at.millis_since(self.clock.now().monotonic),
            Issuer::Own(_) => u64::MAX,
        }
    }

    /// Returns the pause after a failed attempt that has followed `failures` others.
    fn retry_in_ms(&self, failures: u32) -> u64 {
        let left_ms = self.validity().map_or(0, |validity| validity.ends_at.millis_since(wall()));
        let pause_ms = back_off_ms(failures, left_ms, self.asked_pause_ms);
        // Failures that are the server's own do not load an authority.
        let is_own = matches!(self.issuer, Issuer::Own(_)) || self.due_in_ms() > 0;
        if is_own { pause_ms.min(RENEWAL_PAUSE_MS_MAX) } else { pause_ms }
    }

    async fn renew_if_due(&mut self) -> Result<()> {
        self.follow_advice().await;
        if self.due_in_ms() > 0 {
            return self.save();
        }
        let tls = self.credentials.tls().context("this process serves no clients")?;
        let issued = self.issue(async |challenge| show_challenge(&tls, challenge)).await;
        tls.end_challenge();
        self.adopt(issued?)?;
        self.save()?;
        self.follow_advice().await;
        if self.due_in_ms() == 0 {
            bail!(ALREADY_DUE);
        }
        Ok(())
    }

    /// Returns a new certificate. `show` has to make every edge answer the challenge of an ACME authority.
    async fn issue(&mut self, show: impl AsyncFnOnce(Challenge) -> Result<()>) -> Result<Pem> {
        match &self.issuer {
            Issuer::Own(authority) => own_authority::issue(authority, &self.name),
            Issuer::Acme(acme) => {
                let https = Https::new(acme.ca_file.as_deref(), &self.authority)?;
                let directory = directory_of(&self.file)?;
                let ordered =
                    Box::pin(acme::order(&https, acme, &self.name, self.identifier(), directory, show)).await;
                self.asked_pause_ms = https.asked_pause_ms();
                ordered
            }
        }
    }

    /// Asks an ACME authority when to renew, unless its last answer still holds. A failure does not hold up the usual renewal.
    async fn follow_advice(&mut self) {
        let Issuer::Acme(acme) = &self.issuer else { return }; // An own authority revokes nothing.
        if self.advice_due_in_ms() > 0 || self.due_in_ms() == 0 {
            return; // The last answer holds, or the certificate is renewed anyway.
        }
        let mut pause_ms = RENEWAL_PAUSE_MS_MAX;
        // An authority cannot be asked about a certificate without an identifier. If it cannot be trusted, an order says so.
        if let (Some(certificate), Ok(https)) =
            (self.identifier(), Https::new(acme.ca_file.as_deref(), &self.authority))
        {
            match Box::pin(advice::ask(&https, &acme.directory, &certificate)).await {
                Ok(advice) => {
                    self.window = advice.window;
                    pause_ms = advice.valid_for_ms;
                }
                Err(error) => {
                    tracing::warn!(
                        "the authority does not say if the certificate has to be renewed early: {error:#}"
                    );
                    pause_ms = https.asked_pause_ms().clamp(pause_ms, RENEWAL_INFO_MS_MAX);
                }
            }
        }
        self.advice_due_at = self.clock.now().monotonic.plus_millis(pause_ms);
        if self.window.is_some() && self.due_in_ms() == 0 {
            tracing::info!("the authority asks for the renewal of the certificate now");
        }
    }

    /// Returns the name by which its authority knows the certificate in use, `None` if there is none.
    fn identifier(&self) -> Option<CertificateIdentifier<'static>> {
        match self.unsaved.as_ref().or(self.shared.as_ref()) {
            Some(pem) => advice::identifier(pem.as_bytes()),
            None => advice::identifier(&Zeroizing::new(std::fs::read(&self.file).ok()?)),
        }
    }

    /// Stores a new certificate and presents it to clients. If it cannot be stored, it is presented all the same, and the
    /// next [`Self::save`] returns the error.
    fn adopt(&mut self, pem: Pem) -> Result<()> {
        let (tls, validity) = usable(&pem)?;
        self.unsaved = Some(pem);
        self.window = None;
        self.advice_due_at = Monotonic(0);
        // The file comes first, because `iris setup` reads it as soon as the server is ready.
        let _ = self.save();
        self.credentials.present(&tls, validity);
        tracing::info!(
            "new connections get a new certificate for {}, which ends on {}",
            self.name,
            date(validity.ends_at)
        );
        Ok(())
    }

    /// Writes the certificate in use to its file, unless that is done.
    fn save(&mut self) -> Result<()> {
        if let Some(pem) = &self.unsaved {
            directory_of(&self.file)?;
            write_private(&self.file, pem.as_bytes())?;
        }
        self.unsaved = None;
        Ok(())
    }
}

/// Returns the directory of the certificate in `file`, and creates it if necessary.
fn directory_of(file: &Path) -> Result<&Path> {
    let directory = file.parent().context("the certificate has no directory")?;
    DirBuilder::new()
        .recursive(true)
        .mode(0o700)
        .create(directory)
        .with_context(|| format!("cannot create {}", directory.display()))?;
    Ok(directory)
}

/// Returns the TLS settings and the validity period of a new certificate with its key.
fn usable(pem: &str) -> Result<(TlsConfig, Validity)> {
    let tls =
        TlsConfig::from_pem(pem.as_bytes(), pem.as_bytes()).context("the new certificate is refused")?;
    Ok((tls, Validity::of_pem(pem.as_bytes()).context("the new certificate cannot be read")?))
}

fn show_challenge(tls: &TlsConfig, Challenge { certificate, key }: Challenge) -> Result<()> {
    Ok(tls.show_challenge(certificate.into(), PrivatePkcs8KeyDer::from(key).into())?)
}

/// Returns the pause after a failed attempt that has followed `failures` others. It doubles up to a day, but is at most a quarter
/// of the `left_ms` of a certificate that is still valid, or an hour. It is at least the `asked_ms` of a busy authority.
fn back_off_ms(failures: u32, left_ms: u64, asked_ms: u64) -> u64 {
    let doubled_ms = RENEWAL_RETRY_MS.saturating_mul(2_u64.saturating_pow(failures));
    let longest_ms = if left_ms == 0 { u64::MAX } else { (left_ms / 4).max(RENEWAL_PAUSE_MS_MAX) };
    doubled_ms.min(longest_ms).max(asked_ms).min(RENEWAL_RETRY_MS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_grow_to_a_day_but_leave_attempts_before_the_end() {
        let minutes =
            |failures, left: u64, asked: u64| back_off_ms(failures, left * 60_000, asked * 60_000) / 60_000;
        assert_eq!(
            [0, 1, 5, 9, 10, 999].map(|failures| minutes(failures, 0, 0)),
            [2, 4, 64, 1_024, 1_440, 1_440]
        );
        assert_eq!([43_200, 1_440, 10].map(|left| minutes(999, left, 0)), [1_440, 360, 60]);
        assert_eq!([1, 180, 99_999].map(|asked| minutes(0, 10, asked)), [2, 180, 1_440]);
    }
}
