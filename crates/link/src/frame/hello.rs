//! The greeting: the first frame that each end of a link sends.

use std::fmt;

use iris_protocol::DecodeError;
use iris_protocol::wire::{Reader, put_u16, put_u32, put_u64};
use iris_types::{Format, Timestamp};

use super::{kind, put_frame};
use crate::LinkError;

/// Lowest and highest version of the link's protocol that this program supports. A version has the number of a
/// [`Format`], because a core sends what a new format brings only once its data have that format. From then on it greets
/// with that number as its lowest version, so that older programs refuse it, too.
pub const VERSIONS: (u8, u8) = (version_of(Format::FIRST), version_of(Format::NEWEST));

/// Number of the tagged field with the id of the cluster.
const CLUSTER_TAG: u8 = 1;
/// Number of the tagged field with the [`Build`].
const BUILD_TAG: u8 = 2;
const BUILD_BYTES: u16 = 10;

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
/// 36     tagged fields: 1, the id of the cluster (8 bytes); 2, version (3 times 2 bytes) and fingerprint (4)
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
    /// Program of the process, for operators. `None` from release 0.2.
    pub build: Option<Build>,
}

/// One build of Iris. It is shown like `0.3.0+1a2b3c4d`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Build {
    /// Major, minor and patch version.
    pub version: [u16; 3],
    /// Hash that differs between builds with the same version.
    pub fingerprint: [u8; 4],
}

impl fmt::Display for Build {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [major, minor, patch] = self.version;
        write!(f, "{major}.{minor}.{patch}+{:08x}", u32::from_be_bytes(self.fingerprint))
    }
}

/// The facts about a process that all its greetings contain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Greeter {
    /// Random id of the process.
    pub process: [u8; 16],
    /// Id of the cluster, as in [`Hello::cluster`].
    pub cluster: Option<[u8; 8]>,
    /// Format that the other end has to know.
    pub format: Format,
    pub build: Option<Build>,
}

impl From<[u8; 16]> for Greeter {
    /// Returns a process with this id that knows no cluster, and accepts all versions.
    fn from(process: [u8; 16]) -> Self {
        Self { process, cluster: None, format: Format::FIRST, build: None }
    }
}

/// Returns the version of the link's protocol that belongs to `format`.
pub(crate) const fn version_of(format: Format) -> u8 {
    format.0 as u8
}

impl Hello {
    /// Returns the newest format that the sender knows.
    #[must_use]
    pub fn newest_format(&self) -> Format {
        Format(self.versions.1.into())
    }

    /// Checks that the sender knows the format `required`, and that this program knows the one that the sender requires.
    ///
    /// # Errors
    /// [`LinkError::Version`].
    pub fn check_versions(&self, required: Format) -> Result<(), LinkError> {
        let (lowest, highest) = self.versions;
        if lowest > VERSIONS.1 || self.newest_format() < required {
            return Err(LinkError::Version { lowest, highest });
        }
        Ok(())
    }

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
            if let Some(Build { version, fingerprint }) = self.build {
                out.push(BUILD_TAG);
                put_u16(out, BUILD_BYTES);
                version.into_iter().for_each(|number| put_u16(out, number));
                out.extend_from_slice(&fingerprint);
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
            build: None,
        };
        reader.finish_with(|tag, bytes| {
            let mut field = Reader::new(bytes);
            match tag {
                CLUSTER_TAG => hello.cluster = Some(field.array()?),
                BUILD_TAG => {
                    let version = [field.u16()?, field.u16()?, field.u16()?];
                    hello.build = Some(Build { version, fingerprint: field.array()? });
                }
                _ => {} // Only a later version knows the field.
            }
            Ok(())
        })?;
        Ok(hello)
    }
}
