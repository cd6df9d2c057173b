//! Spans of sampled messages.
//!
//! The trace id and the sampling decision come from a keyed hash of the message id. So all nodes of all regions agree
//! on both, although no frame or row carries them. Without the key, a trace id does not lead to its message, and a
//! client cannot choose ids that are sampled.

use std::fmt;
use std::num::NonZeroU64;
use std::sync::Arc;

use sha2::{Digest as _, Sha256};

use crate::{MessageId, Timestamp};

/// Identity of a message's trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trace {
    pub id: [u8; 16],
    /// Id of the span [`Stage::Edge`], which is the parent of all others.
    pub root: [u8; 8],
}

/// Part of a message's path. The last three begin when the message is accepted, because later nodes know only that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// At the sender's edge, from the request to its answer.
    Edge,
    /// In the mailbox of the conversation's worker.
    Mailbox,
    /// In the conversation's queue, until the rows are loaded and earlier commands are decided.
    Load,
    /// Until the message is durable.
    Commit,
    /// Until a forward with the message is committed at its destination, in this region or another.
    Stream,
    /// Until the message is written to a recipient's socket.
    Push,
}

impl Stage {
    /// Returns the name of this stage's spans.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Edge => "edge",
            Self::Mailbox => "mailbox",
            Self::Load => "load",
            Self::Commit => "commit",
            Self::Stream => "stream",
            Self::Push => "push",
        }
    }
}

/// The time that a sampled message has spent in one stage. It names no user, address or conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub trace: Trace,
    pub stage: Stage,
    pub start: Timestamp,
    pub end: Timestamp,
    /// Reason why the stage has failed, such as the name of an error code. `None` if it has not.
    pub error: Option<&'static str>,
}

/// The rule that selects messages for tracing.
#[derive(Clone, Copy)]
pub struct Sampler {
    key: [u8; 32],
    one_in: NonZeroU64,
}

impl Sampler {
    /// Returns a sampler that selects one message in `one_in` on average. Its key is derived from `secret`.
    #[must_use]
    pub fn new(secret: &[u8], one_in: NonZeroU64) -> Self {
        let key = Sha256::new().chain_update(b"iris traces 1\0").chain_update(secret).finalize();
        Self { key: key.into(), one_in }
    }

    /// Returns the trace of the message with this id, or `None` if the message is not sampled.
    #[must_use]
    pub fn trace_of(&self, id: MessageId) -> Option<Trace> {
        // All inputs have one length, so the hash cannot be extended to that of another input.
        let hash: [u8; 32] =
            Sha256::new().chain_update(self.key).chain_update(id.to_bytes()).finalize().into();
        let (id, rest) = hash.split_first_chunk::<16>()?;
        let (root, rest) = rest.split_first_chunk::<8>()?;
        let draw = u64::from_be_bytes(*rest.first_chunk::<8>()?);
        draw.is_multiple_of(self.one_in.get()).then_some(Trace { id: *id, root: *root })
    }
}

/// Hides the key.
impl fmt::Debug for Sampler {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Sampler").field("one_in", &self.one_in).finish_non_exhaustive()
    }
}

/// Function that takes a finished span. It must not block.
pub type SpanSink = Arc<dyn Fn(Span) + Send + Sync>;

/// The sampler of a process, and the destination of its spans.
#[derive(Clone)]
pub struct Tracer {
    pub sampler: Sampler,
    pub sink: SpanSink,
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn sampled(secret: &[u8], one_in: u64) -> Vec<Trace> {
        let sampler = Sampler::new(secret, NonZeroU64::new(one_in).unwrap());
        (0..2_000).filter_map(|at| sampler.trace_of(MessageId::from_parts(Timestamp(at), [0; 10]))).collect()
    }

    #[test]
    fn sampler_selects_its_share_and_depends_on_the_secret() {
        let all = sampled(b"one", 1);
        let tenth = sampled(b"one", 10);
        assert_eq!(all.len(), 2_000);
        assert!((140..=260).contains(&tenth.len()), "{}", tenth.len());
        assert!(tenth.iter().all(|trace| all.contains(trace)), "the share does not change the ids");
        assert!(sampled(b"other", 10).iter().all(|trace| !all.contains(trace)));
    }

    #[test]
    fn debug_output_hides_the_key() {
        assert_eq!(format!("{:?}", Sampler::new(b"one", NonZeroU64::MIN)), "Sampler { one_in: 1, .. }");
    }
}
