//! The greeting: the first frame that each end of a link sends.

use iris_protocol::DecodeError;
use iris_protocol::wire::{Reader, put_u16, put_u32, put_u64};
use iris_types::Timestamp;

use super::{kind, put_frame};

/// Lowest and highest version of the link's protocol that this program supports. Both ends use the highest version that
/// they have in common. A new version is needed only for a change that older programs cannot safely ignore.
pub const VERSIONS: (u8, u8) = (1, 1);

/// Number of the tagged field with the id of the cluster.
const CLUSTER_TAG: u8 = 1;

/// Greeting of an edge or a core: the first frame that each end of a link sends.
///
/// ```text
/// 0   1  lowest version of the link's protocol
/// 1   1  highest version
/// 2   16 random id of the process
/// 18  8  clock of the process, Unix milliseconds
/// 26  4  bytes of messages that this end accepts before it has processed any
/// 30  2  event loops, 0 for a core
/// 32  4  vnodes of the deployment, 0 for an edge and between cores
/// 36     tagged fields: 1, the id of the cluster (8 bytes)
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hello {
    pub versions: (u8, u8),
    /// Random id of the sending process. It stays the same across connections, so an edge can tell that two addresses
    /// lead to the same core.
    pub process: [u8; 16],
    pub clock: Timestamp,
    pub window: u32,
    pub event_loops: u16,
    pub vnodes: u32,
    /// Id of the cluster to which the process belongs. `None` for an edge that no core has greeted yet.
    pub cluster: Option<[u8; 8]>,
}

/// The facts about a process that all its greetings contain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Greeter {
    /// Random id of the process.
    pub process: [u8; 16],
    /// Id of the cluster, as in [`Hello::cluster`].
    pub cluster: Option<[u8; 8]>,
}

impl From<[u8; 16]> for Greeter {
    /// Returns a process with this id that does not know its cluster.
    fn from(process: [u8; 16]) -> Self {
        Self { process, cluster: None }
    }
}

impl Hello {
    pub fn encode(&self, out: &mut Vec<u8>) {
        put_frame(out, kind::HELLO, |out| {
            out.extend_from_slice(&[self.versions.0, self.versions.1]);
            out.extend_from_slice(&self.process);
            put_u64(out, self.clock.0);
            put_u32(out, self.window);
            put_u16(out, self.event_loops);
            put_u32(out, self.vnodes);
            if let Some(cluster) = self.cluster {
                out.push(CLUSTER_TAG);
                put_u16(out, cluster.len() as u16);
                out.extend_from_slice(&cluster);
            }
        });
    }

    /// Decodes a greeting from the payload of its frame.
    ///
    /// # Errors
    /// [`DecodeError`] if the layout is wrong.
    pub fn decode(payload: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::new(payload);
        let mut hello = Self {
            versions: (reader.u8()?, reader.u8()?),
            process: reader.array()?,
            clock: reader.timestamp()?,
            window: reader.u32()?,
            event_loops: reader.u16()?,
            vnodes: reader.u32()?,
            cluster: None,
        };
        reader.finish_with(|tag, bytes| {
            if tag == CLUSTER_TAG {
                hello.cluster = Some(Reader::new(bytes).array()?);
            }
            Ok(())
        })?;
        Ok(hello)
    }
}
