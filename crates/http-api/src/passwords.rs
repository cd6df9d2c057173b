//! Runs Argon2id: it derives sign-in secrets for clients that send a password, and hashes those secrets. Each of the two
//! has one thread with a bounded queue. However many passwords arrive, they take at most two processors and the memory of
//! one run each, and the threads that serve chats go first.

use std::sync::mpsc::{SyncSender, sync_channel};

use anyhow::{Context, Result, anyhow};
use argon2::{Algorithm, Argon2, Block, Params, Version};
use aws_lc_rs::constant_time::verify_slices_are_equal;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use iris_admin::secret::sha256;
use iris_server_limits::{
    PASSWORD_DERIVATION_KIB, PASSWORD_DERIVATION_PASSES, PASSWORD_HASH_KIB, PASSWORD_HASH_PASSES,
    PASSWORDS_WAITING_MAX,
};
use iris_types::UserId;
use iris_vnode::account::PasswordHash;
use serde::Deserialize;
use tokio::sync::oneshot;
use unicode_normalization::UnicodeNormalization as _;
use zeroize::Zeroizing;

use crate::name_salt::NameSalt;
use crate::problem::Problem;

/// Niceness that is added for the threads. On a busy machine each gets about a tenth of the time of one that serves clients.
const NICENESS: i32 = 10; // layout
/// Length of the sign-in secret, and of the wrapping key.
const SECRET_BYTES: usize = 32; // layout

/// A password in Unicode's form NFKC, so that it is the same on every keyboard (NIST SP 800-63B, section 5.1.1.2).
#[derive(Deserialize)]
#[serde(from = "String")]
pub(crate) struct Password(Zeroizing<String>);

/// The 32 bytes that stand for a password at a sign-in. They do not open its wrap.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct SignInSecret(Zeroizing<Vec<u8>>);

/// The queues to the threads, which end when this value is dropped. Derivations have their own, because they take long and
/// must not hold up browsers.
pub(crate) struct Hasher {
    hashes: SyncSender<Job>,
    derivations: SyncSender<Job>,
}

/// One run of Argon2id.
struct Run {
    input: Zeroizing<Vec<u8>>,
    salt: [u8; 16],
    memory_kib: u32,
    passes: u32,
    output_bytes: usize,
}

type Job = (Run, oneshot::Sender<Result<Zeroizing<Vec<u8>>>>);

impl Password {
    pub(crate) fn text(&self) -> &str {
        &self.0
    }

    pub(crate) fn bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }
}

impl From<String> for Password {
    fn from(typed: String) -> Self {
        Self(Zeroizing::new(Zeroizing::new(typed).nfkc().collect()))
    }
}

impl SignInSecret {
    pub(crate) fn bytes(&self) -> &[u8] {
        &self.0
    }
}

impl TryFrom<String> for SignInSecret {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let bytes = BASE64.decode(Zeroizing::new(text).as_bytes()).ok().map(Zeroizing::new);
        bytes.filter(|bytes| bytes.len() == SECRET_BYTES).map(Self).ok_or("no sign-in secret")
    }
}

impl Hasher {
    pub(crate) fn start() -> Result<Self> {
        Ok(Self { hashes: start_thread("passwords")?, derivations: start_thread("derivations")? })
    }

    /// Derives the sign-in secret from a password of `user`, as the web client does.
    pub(crate) async fn derive(
        &self,
        password: &Password,
        user: &UserId,
        salt: Option<NameSalt>,
    ) -> Result<SignInSecret, Problem> {
        let mut output = submit(&self.derivations, Run::derivation(password, user, salt)).await?;
        // The rest is the wrapping key.
        output.truncate(SECRET_BYTES);
        Ok(SignInSecret(output))
    }

    /// Hashes a new password or sign-in secret. The hash keeps the salt of its user's name.
    pub(crate) async fn hash(&self, input: &[u8], salt: NameSalt) -> Result<PasswordHash, Problem> {
        let settings = present_costs(salt.for_hash()?);
        let hash = submit(&self.hashes, Run::hash(input, &settings)).await?;
        Ok(PasswordHash { hash: hash[..].try_into().map_err(Problem::internal)?, ..settings })
    }

    /// Returns `true` if `input` has the `stored` hash. Without one it takes as long, so that the time does not tell
    /// which accounts exist.
    pub(crate) async fn verify(&self, input: &[u8], stored: Option<PasswordHash>) -> Result<bool, Problem> {
        let hash = submit(&self.hashes, Run::hash(input, &stored.unwrap_or(present_costs([0; 16])))).await?;
        Ok(stored.is_some_and(|stored| verify_slices_are_equal(&stored.hash, &hash).is_ok()))
    }
}

impl Run {
    fn hash(input: &[u8], settings: &PasswordHash) -> Self {
        let PasswordHash { memory_kib, passes, salt, hash } = *settings;
        Self { input: input.to_vec().into(), salt, memory_kib, passes, output_bytes: hash.len() }
    }

    /// Returns the run that yields the sign-in secret and the wrapping key. Without `name_salt` it is that of release 0.3.
    fn derivation(password: &Password, user: &UserId, name_salt: Option<NameSalt>) -> Self {
        let mut salt = [0; 16];
        let mut named = format!("iris password {}", user.as_str().to_ascii_lowercase()).into_bytes();
        if let Some(NameSalt(bytes)) = name_salt {
            named.push(b' ');
            named.extend(bytes);
        }
        salt.copy_from_slice(&sha256(&named)[..16]);
        Self {
            input: password.bytes().to_vec().into(),
            salt,
            memory_kib: PASSWORD_DERIVATION_KIB,
            passes: PASSWORD_DERIVATION_PASSES,
            output_bytes: 2 * SECRET_BYTES,
        }
    }

    fn compute(&self) -> Result<Zeroizing<Vec<u8>>> {
        let failed = |error| anyhow!("cannot hash a password: {error}");
        let mut output = Zeroizing::new(vec![0; self.output_bytes]);
        let params = Params::new(self.memory_kib, self.passes, 1, Some(output.len())).map_err(failed)?;
        let mut memory = vec![Block::new(); params.block_count()];
        Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
            .hash_password_into_with_memory(&self.input, &self.salt, &mut output, &mut memory[..])
            .map_err(failed)?;
        Ok(output)
    }
}

fn start_thread(name: &str) -> Result<SyncSender<Job>> {
    let (queue, jobs) = sync_channel::<Job>(PASSWORDS_WAITING_MAX);
    let work = move || {
        // On Linux, this changes only the calling thread. If it fails, the thread keeps its priority.
        let _ = rustix::process::nice(NICENESS);
        for (run, result) in jobs {
            // Nobody waits if the server is stopping.
            drop(result.send(run.compute()));
        }
    };
    #[allow(clippy::disallowed_methods, reason = "the server starts its threads; this one ends by itself")]
    std::thread::Builder::new().name(name.to_owned()).spawn(work).context("cannot start a thread")?;
    Ok(queue)
}

async fn submit(queue: &SyncSender<Job>, run: Run) -> Result<Zeroizing<Vec<u8>>, Problem> {
    let (sender, result) = oneshot::channel();
    queue.try_send((run, sender)).map_err(|_| Problem::busy())?;
    result.await.map_err(Problem::internal)?.map_err(Problem::internal)
}

const fn present_costs(salt: [u8; 16]) -> PasswordHash {
    PasswordHash { memory_kib: PASSWORD_HASH_KIB, passes: PASSWORD_HASH_PASSES, salt, hash: [0; 32] }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    /// The expected hash is from the reference implementation in C.
    #[test]
    fn hash_is_argon2id_of_the_normalised_password() {
        for typed in ["caf\u{e9} au lait 42", "cafe\u{301} au lait \u{ff14}2"] {
            let password = Password::from(typed.to_owned());
            let hash = Run::hash(password.bytes(), &present_costs(*b"0123456789abcdef")).compute().unwrap();
            assert_eq!(
                iris_server_files::hexadecimal(&hash).as_str(),
                "0fa2d8f132854ba2446eff6f7022a635525d17d08b4845a4f51075a570235560"
            );
        }
    }
}
