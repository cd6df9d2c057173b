//! The renewal at a core of a cluster. Every core watches the shared certificate, and the first to find it due renews it.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use iris_server_files::wall;
use iris_server_limits::{CHALLENGE_SPREAD_MS, RENEWAL_PAUSE_MS_MAX};
use iris_store::Engine;
use iris_types::{Monotonic, Timestamp};
use zeroize::Zeroizing;

use super::shared::{Challenge, Failure, SharedCertificate};
use super::{ALREADY_DUE, Renewal, usable};
use crate::storage::certificate_registers;
use crate::tls::credentials::{NO_NEW_CERTIFICATE, RenewalState};

/// Milliseconds after which a core looks again, if another one is at work or the store does not answer.
const LOOK_MS: u64 = CHALLENGE_SPREAD_MS;

/// The register with the shared certificate.
#[derive(Clone)]
pub(super) struct Register {
    pub(super) engine: Engine,
    pub(super) key: Arc<str>,
}

impl Renewal {
    /// Renews the certificate until the process ends.
    pub(super) async fn run_in_cluster(mut self, register: Register, state: &RenewalState) {
        let mut asked_at = wall();
        loop {
            let pause_ms = self.look(&register, asked_at).await.unwrap_or_else(|error| {
                tracing::warn!("the certificate for clients cannot be looked after now: {error:#}");
                LOOK_MS
            });
            if tokio::time::timeout(Duration::from_millis(pause_ms), state.try_now.notified()).await.is_ok() {
                self.advice_due_at = Monotonic(0);
                asked_at = wall();
            }
        }
    }

    /// Renews the certificate if that is due and no other core does it. Returns the pause before the next look.
    async fn look(&mut self, register: &Register, asked_at: Timestamp) -> Result<u64> {
        self.share(register).await?;
        let seen = register.read().await?;
        self.observe(seen.pem.as_deref());
        self.follow_advice().await;
        if self.due_in_ms() > 0 {
            // The store may have failed between an order and the end of its lease.
            if seen.failure.is_some() {
                let now = wall();
                let is_free = move |shared: &mut SharedCertificate| shared.begin(now, Timestamp(u64::MAX));
                register.change(move |shared| is_free(shared).then(|| shared.end(None))).await?;
            }
            return Ok(self.due_in_ms().min(self.advice_due_in_ms()).min(RENEWAL_PAUSE_MS_MAX));
        }
        let began_at = wall();
        let count = seen.failure.as_ref().map_or(0, |failure| failure.count);
        if !register.change(move |shared| shared.pem == seen.pem && shared.begin(began_at, asked_at)).await? {
            return Ok(LOOK_MS);
        }
        let failure = self.renew_shared(register).await.err().map(|error| {
            let error = format!("{error:#}");
            let pause_ms = self.retry_in_ms(count);
            let minutes = pause_ms.div_ceil(60_000);
            tracing::error!(
                "{NO_NEW_CERTIFICATE}: {error}\n  a core tries again in {minutes} minutes, or at SIGHUP"
            );
            Failure {
                text: error.lines().next().unwrap_or_default().to_owned(),
                began_at: began_at.0,
                retry_at: wall().plus_millis(pause_ms).0,
                count: count.saturating_add(1),
            }
        });
        register.change(move |shared| shared.end(failure.clone())).await?;
        Ok(0)
    }

    async fn renew_shared(&mut self, register: &Register) -> Result<()> {
        let show = async |challenge: Challenge| {
            register.change(move |shared| shared.challenge = Some(challenge.clone())).await?;
            // The authority may reach any edge.
            tokio::time::sleep(Duration::from_millis(CHALLENGE_SPREAD_MS)).await;
            Ok(())
        };
        let pem = self.issue(show).await?;
        usable(&pem)?;
        self.observe(Some(&pem));
        self.unsaved = Some(pem);
        self.share(register).await?;
        self.follow_advice().await;
        if self.due_in_ms() == 0 {
            bail!(ALREADY_DUE);
        }
        Ok(())
    }

    /// Writes a new certificate to the register, unless that is done.
    async fn share(&mut self, register: &Register) -> Result<()> {
        if let Some(pem) = self.unsaved.clone() {
            register.change(move |shared| shared.pem = Some(pem.as_str().to_owned())).await?;
        }
        self.unsaved = None;
        Ok(())
    }

    /// Takes `pem` as the certificate in use. The advice of the authority about another one no longer holds.
    fn observe(&mut self, pem: Option<&str>) {
        if self.shared.as_deref().map(String::as_str) != pem {
            self.shared = pem.map(|pem| Zeroizing::new(pem.to_owned()));
            self.window = None;
            self.advice_due_at = Monotonic(0);
        }
    }
}

#[allow(clippy::disallowed_methods, reason = "the calls wait for the store, and end by themselves")]
impl Register {
    async fn read(&self) -> Result<SharedCertificate> {
        let Self { engine, key } = self.clone();
        tokio::task::spawn_blocking(move || certificate_registers::read(&engine, &key)).await?
    }

    async fn change<R: Send + 'static>(
        &self,
        edit: impl Fn(&mut SharedCertificate) -> R + Send + 'static,
    ) -> Result<R> {
        let Self { engine, key } = self.clone();
        let work = move || certificate_registers::change(&engine, &key, |shared| Ok(edit(shared)));
        tokio::task::spawn_blocking(work).await?
    }
}
