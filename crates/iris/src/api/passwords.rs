//! Hashes passwords with Argon2id on one thread with a bounded queue. However many arrive, they take at most one
//! processor and the memory of one hash, and the threads that serve chats go first.

use std::sync::mpsc::{SyncSender, sync_channel};

use anyhow::{Context, Result, anyhow};
use argon2::{Algorithm, Argon2, Block, Params, Version};
use aws_lc_rs::constant_time::verify_slices_are_equal;
use iris_server_files::random;
use iris_types::limits::{PASSWORD_HASH_KIB, PASSWORD_HASH_PASSES, PASSWORDS_WAITING_MAX};
use iris_worker::account::PasswordHash;
use serde::Deserialize;
use tokio::sync::oneshot;
use unicode_normalization::UnicodeNormalization as _;
use zeroize::Zeroizing;

use super::problem::Problem;

/// Niceness that is added for the thread. On a busy machine it gets about a tenth of the time of one that serves clients.
const NICENESS: i32 = 10; // layout

/// A password in Unicode's form NFKC, so that it is the same on every keyboard (NIST SP 800-63B, section 5.1.1.2).
#[derive(Deserialize)]
#[serde(from = "String")]
pub(super) struct Password(Zeroizing<String>);

impl Password {
    pub(super) fn text(&self) -> &str {
        &self.0
    }
}

impl From<String> for Password {
    fn from(typed: String) -> Self {
        Self(Zeroizing::new(Zeroizing::new(typed).nfkc().collect()))
    }
}

/// The queue to the thread that hashes. The thread ends when this value is dropped.
pub(super) struct Hasher(SyncSender<Job>);

/// A password, the salt and costs with which to hash it, and the receiver of the hash.
type Job = (Password, PasswordHash, oneshot::Sender<Result<[u8; 32]>>);

impl Hasher {
    pub(super) fn start() -> Result<Self> {
        let (queue, jobs) = sync_channel::<Job>(PASSWORDS_WAITING_MAX);
        let work = move || {
            // On Linux, this changes only the calling thread. If it fails, the thread keeps its priority.
            let _ = rustix::process::nice(NICENESS);
            for (password, settings, result) in jobs {
                // Nobody waits if the server is stopping.
                drop(result.send(compute(&password, &settings)));
            }
        };
        #[allow(
            clippy::disallowed_methods,
            reason = "the binary starts its threads; this one ends by itself"
        )]
        std::thread::Builder::new()
            .name("passwords".to_owned())
            .spawn(work)
            .context("cannot start a thread")?;
        Ok(Self(queue))
    }

    /// Hashes a new password with a random salt.
    pub(super) async fn hash(&self, password: Password) -> Result<PasswordHash, Problem> {
        let settings = present_costs(*random().map_err(Problem::internal)?);
        Ok(PasswordHash { hash: self.run(password, settings).await?, ..settings })
    }

    /// Returns `true` if the password has the `stored` hash. Without one it takes as long, so that the time does not
    /// tell which accounts exist.
    pub(super) async fn verify(
        &self,
        password: Password,
        stored: Option<PasswordHash>,
    ) -> Result<bool, Problem> {
        let hash = self.run(password, stored.unwrap_or(present_costs([0; 16]))).await?;
        Ok(stored.is_some_and(|stored| verify_slices_are_equal(&stored.hash, &hash).is_ok()))
    }

    async fn run(&self, password: Password, settings: PasswordHash) -> Result<[u8; 32], Problem> {
        let (sender, result) = oneshot::channel();
        self.0.try_send((password, settings, sender)).map_err(|_| Problem::busy())?;
        result.await.map_err(Problem::internal)?.map_err(Problem::internal)
    }
}

const fn present_costs(salt: [u8; 16]) -> PasswordHash {
    PasswordHash { memory_kib: PASSWORD_HASH_KIB, passes: PASSWORD_HASH_PASSES, salt, hash: [0; 32] }
}

fn compute(password: &Password, settings: &PasswordHash) -> Result<[u8; 32]> {
    let failed = |error| anyhow!("cannot hash a password: {error}");
    let mut hash = [0; 32];
    let params = Params::new(settings.memory_kib, settings.passes, 1, Some(hash.len())).map_err(failed)?;
    let mut memory = vec![Block::new(); params.block_count()];
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
        .hash_password_into_with_memory(password.0.as_bytes(), &settings.salt, &mut hash, &mut memory[..])
        .map_err(failed)?;
    Ok(hash)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    /// The expected hash is from the reference implementation in C.
    #[test]
    fn hash_is_argon2id_of_the_normalised_password() {
        for typed in ["caf\u{e9} au lait 42", "cafe\u{301} au lait \u{ff14}2"] {
            let hash = compute(&typed.to_owned().into(), &present_costs(*b"0123456789abcdef")).unwrap();
            assert_eq!(
                iris_server_files::hexadecimal(&hash).as_str(),
                "0fa2d8f132854ba2446eff6f7022a635525d17d08b4845a4f51075a570235560"
            );
        }
    }
}
