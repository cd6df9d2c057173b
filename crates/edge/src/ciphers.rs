//! Cache of cipher contexts (TLS keys, expanded for use) for the connections that were active recently.
//!
//! A context takes 120 ns to create, and about 600 bytes of memory. Therefore an idle connection keeps only its keys,
//! and the event loop keeps the most recently used contexts.

use aws_lc_rs::aead::{AES_128_GCM, AES_256_GCM, Algorithm, CHACHA20_POLY1305, LessSafeKey, UnboundKey};
use rustls::ConnectionTrafficSecrets;

/// Number of cipher contexts (encryption keys, prepared for use) that one event loop keeps, a power of two. They take
/// 2.4 MiB if all are in use, and nothing if the loop is idle.
const CONTEXTS_MAX: usize = iris_server_limits::CIPHER_CONTEXTS_MAX;

/// Identifier of a TLS key in the event loop's cache of cipher contexts. Each direction of a connection has its own
/// key, and an event loop never reuses an identifier.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KeyNumber(u64);

/// One event loop's cache of cipher contexts: TLS keys, expanded for use. It is a table of fixed size, indexed by the
/// `KeyNumber` modulo the size. A new context evicts the one at its index.
#[derive(Debug)]
pub(crate) struct Ciphers {
    contexts: Vec<Option<Context>>,
    next: u64,
}

#[derive(Debug)]
struct Context {
    number: KeyNumber,
    key: LessSafeKey,
    used: bool,
}

impl Ciphers {
    pub(crate) fn new() -> Self {
        Self { contexts: Vec::new(), next: 0 }
    }

    pub(crate) fn number(&mut self) -> KeyNumber {
        self.next += 1;
        KeyNumber(self.next)
    }

    /// Returns the cached cipher context of the key `number`, creating it from `secrets` if it is not cached. Returns
    /// `None` if the key has a wrong length or an unknown algorithm, which never happens with keys from rustls.
    pub(crate) fn context(
        &mut self,
        number: KeyNumber,
        secrets: &ConnectionTrafficSecrets,
    ) -> Option<&LessSafeKey> {
        if self.contexts.is_empty() {
            self.contexts.resize_with(CONTEXTS_MAX, || None);
        }
        let place = self.contexts.get_mut(number.0 as usize % CONTEXTS_MAX)?;
        if place.as_ref().is_none_or(|context| context.number != number) {
            let (algorithm, key) = algorithm_and_key(secrets)?;
            let key = LessSafeKey::new(UnboundKey::new(algorithm, key).ok()?);
            *place = Some(Context { number, key, used: true });
        }
        let context = place.as_mut()?;
        context.used = true;
        Some(&context.key)
    }

    /// Drops the cipher contexts that were not used since the previous call. [`Self::context`] creates them again.
    pub(crate) fn forget_unused(&mut self) {
        for place in &mut self.contexts {
            *place = place.take_if(|context| std::mem::take(&mut context.used));
        }
        if self.kept() == 0 {
            self.contexts = Vec::new();
        }
    }

    /// Returns the number of cipher contexts that are in memory.
    pub(crate) fn kept(&self) -> usize {
        self.contexts.iter().flatten().count()
    }
}

fn algorithm_and_key(secrets: &ConnectionTrafficSecrets) -> Option<(&'static Algorithm, &[u8])> {
    match secrets {
        ConnectionTrafficSecrets::Aes128Gcm { key, .. } => Some((&AES_128_GCM, key.as_ref().get(..16)?)),
        ConnectionTrafficSecrets::Aes256Gcm { key, .. } => Some((&AES_256_GCM, key.as_ref())),
        ConnectionTrafficSecrets::Chacha20Poly1305 { key, .. } => Some((&CHACHA20_POLY1305, key.as_ref())),
        _ => None,
    }
}
