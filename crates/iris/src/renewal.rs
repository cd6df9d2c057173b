//! Gets and renews the certificate of a named server, from an ACME authority or from its own.
//!
//! A certificate is renewed when a third of its time is left. The one in use stays until a new one works, and open
//! connections are not affected.

mod acme;
mod https;
pub(crate) mod own_authority;

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_edge::TlsConfig;
use iris_server_files::write_private;
use iris_types::limits::{RENEWAL_PAUSE_MS_MAX, RENEWAL_RETRY_MS};
use zeroize::Zeroizing;

use crate::certificate::Validity;
use crate::clock::{date, wall};
use crate::config::{Acme, Config, OwnAuthority};
use crate::credentials::{Credentials, NO_NEW_CERTIFICATE};

/// A chain of certificates followed by its private key, in PEM form.
type Pem = Zeroizing<String>;

/// The renewal of one server's certificate.
pub(crate) struct Renewal {
    name: String,
    issuer: Issuer,
    /// File in which the certificate and its key outlast a restart.
    file: PathBuf,
    credentials: Arc<Credentials>,
    /// The certificate in use, while it could not be written. It is kept, because authorities limit the number of orders.
    unsaved: Option<Pem>,
}

enum Issuer {
    Acme(Acme),
    Own(OwnAuthority),
}

impl Renewal {
    /// Returns the renewal of this server, or `None` if an operator renews its certificate. An own authority signs a
    /// certificate at once, so that a server never starts with that of a former authority.
    ///
    /// # Errors
    /// The own authority cannot be used.
    pub(crate) fn prepare(config: &Config, credentials: &Arc<Credentials>) -> Result<Option<Self>> {
        let issuer = config.acme.clone().map(Issuer::Acme).or(config.own_authority.clone().map(Issuer::Own));
        let (Some(issuer), Some(name), Some(tls)) = (issuer, config.name.clone(), &config.tls) else {
            return Ok(None);
        };
        let file = tls.certificate_file.clone();
        let mut renewal = Self { name, issuer, file, credentials: Arc::clone(credentials), unsaved: None };
        if let Issuer::Own(authority) = &renewal.issuer {
            renewal.adopt(own_authority::issue(authority, &renewal.name)?)?;
        }
        Ok(Some(renewal))
    }

    /// Starts the thread that renews the certificate until the process ends. The edge has to listen already, because an
    /// ACME authority connects to it.
    pub(crate) fn start(self) -> Result<()> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        #[allow(clippy::disallowed_methods, reason = "the binary starts its threads")]
        std::thread::Builder::new()
            .name("certificate".to_owned())
            .spawn(move || runtime.block_on(self.run()))?;
        Ok(())
    }

    async fn run(mut self) {
        let credentials = Arc::clone(&self.credentials);
        let Some(state) = credentials.renewal() else { return }; // Nothing is renewed.
        let mut retry_ms = RENEWAL_RETRY_MS;
        loop {
            let pause_ms = match self.renew_if_due().await {
                Ok(()) => {
                    state.set_failure(None);
                    retry_ms = RENEWAL_RETRY_MS;
                    self.due_in_ms().min(RENEWAL_PAUSE_MS_MAX)
                }
                Err(error) => {
                    let (error, minutes) = (format!("{error:#}"), retry_ms / 60_000);
                    state.set_failure(error.lines().next().map(str::to_owned));
                    tracing::error!(
                        "{NO_NEW_CERTIFICATE}: {error}\n  it tries again in {minutes} minutes, or at SIGHUP"
                    );
                    let next_ms = (retry_ms * 2).min(RENEWAL_PAUSE_MS_MAX);
                    std::mem::replace(&mut retry_ms, next_ms)
                }
            };
            // The end of the pause and a signal lead to the same next step.
            let _ = tokio::time::timeout(Duration::from_millis(pause_ms), state.try_now.notified()).await;
        }
    }

    /// Returns the milliseconds until the certificate has to be renewed, 0 if that is now.
    fn due_in_ms(&self) -> u64 {
        let now = wall();
        match (self.credentials.validity(), &self.issuer) {
            // The clock was wrong when the server signed it.
            (Some(validity), Issuer::Own(_)) if now < validity.begins_at => 0,
            (Some(validity), _) => validity.renewal_at().millis_since(now),
            (None, _) => 0,
        }
    }

    async fn renew_if_due(&mut self) -> Result<()> {
        if self.due_in_ms() > 0 {
            return self.save();
        }
        let pem = match &self.issuer {
            Issuer::Own(authority) => own_authority::issue(authority, &self.name)?,
            Issuer::Acme(acme) => {
                let tls = self.credentials.tls().context("this process serves no clients")?;
                Box::pin(acme::order(acme, &self.name, self.directory()?, &tls)).await?
            }
        };
        self.adopt(pem)?;
        self.save()?;
        // Without this error the server would order one certificate after the other.
        if self.due_in_ms() == 0 {
            bail!("the new one is already near its end: is the clock of this machine right?");
        }
        Ok(())
    }

    /// Stores a new certificate and presents it to clients. If it cannot be stored, it is presented all the same, and the
    /// next [`Self::save`] returns the error.
    fn adopt(&mut self, pem: Pem) -> Result<()> {
        let tls =
            TlsConfig::from_pem(pem.as_bytes(), pem.as_bytes()).context("the new certificate is refused")?;
        let validity = Validity::of_pem(pem.as_bytes()).context("the new certificate cannot be read")?;
        self.unsaved = Some(pem);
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
            self.directory()?;
            write_private(&self.file, pem.as_bytes())?;
        }
        self.unsaved = None;
        Ok(())
    }

    /// Returns the directory of the certificate, and creates it if necessary.
    fn directory(&self) -> Result<&Path> {
        let directory = self.file.parent().context("the certificate has no directory")?;
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(directory)
            .with_context(|| format!("cannot create {}", directory.display()))?;
        Ok(directory)
    }
}
