//! Checks the length of a Commit's UpdatePath (RFC 9420 section 7.6).
//!
//! `mls-rs` 0.57 does not notice a path that is too short. It then panics, or leaves old keys in the tree. So any member
//! could stop the clients of the others.

use std::collections::BTreeSet;

use mls_rs::crypto::{HpkeCiphertext, HpkePublicKey};
use mls_rs::group::{LeafNode, Sender};
use mls_rs::mls_rs_codec::{Error, MlsDecode, byte_vec};

use crate::collect_tree::CollectTree;
use crate::mls::MlsFailure;

struct Path {
    author: u32,
    nodes: usize,
}

/// Checks that a Commit is from a member, and that its UpdatePath has a node for each node of the author's filtered direct
/// path. `kept` are the leaves that the Commit does not remove, and `added` is the number of devices that it adds.
pub(crate) fn check(commit: &[u8], kept: &BTreeSet<u32>, added: usize) -> Result<(), MlsFailure> {
    let path = read(commit).map_err(|_| MlsFailure::new("the message is not a member's Commit"))?;
    let new = (0..).filter(|leaf| !kept.contains(leaf)).take(added);
    let is_complete = |Path { author, nodes }| {
        // The path has a node on each level at which the way from another leaf to the root meets the author's.
        let levels = kept.iter().copied().chain(new).filter_map(|leaf| (leaf ^ author).checked_ilog2());
        levels.collect_tree::<BTreeSet<u32>>().len() == nodes
    };
    MlsFailure::unless(path.is_none_or(is_complete), "the UpdatePath has a wrong length")
}

/// Reads an MLSMessage up to the end of its UpdatePath, which `mls-rs` does not show. Returns `None` if it has none.
fn read(mut commit: &[u8]) -> Result<Option<Path>, Error> {
    const PUBLIC_MESSAGE: u16 = 1;
    const COMMIT: u8 = 3;
    let rest = &mut commit;
    let skip = |rest: &mut &[u8]| byte_vec::mls_decode::<Vec<u8>>(rest).map(drop);
    let (_version, wire_format) = (u16::mls_decode(rest)?, u16::mls_decode(rest)?);
    let (_group, _epoch, sender) = (skip(rest)?, u64::mls_decode(rest)?, Sender::mls_decode(rest)?);
    let (_authenticated_data, content_type, _proposals) = (skip(rest)?, u8::mls_decode(rest)?, skip(rest)?);
    let (PUBLIC_MESSAGE, Sender::Member(author), COMMIT) = (wire_format, sender, content_type) else {
        return Err(Error::UnsupportedEnumDiscriminant);
    };
    if Option::<LeafNode>::mls_decode(rest)?.is_none() {
        return Ok(None);
    }
    let nodes = Vec::<(HpkePublicKey, Vec<HpkeCiphertext>)>::mls_decode(rest)?;
    Ok(Some(Path { author, nodes: nodes.len() }))
}
