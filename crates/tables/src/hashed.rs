//! Hashed copies of small runs. They exist only in the block cache.
//!
//! A search through the index and a block of a run waits for main memory about a dozen times. In a hashed copy, the prefix of a
//! key (`prefix.rs`) leads straight to a bucket of a few rows. A copy has all rows of its run, including tombstones.
//!
//! ```text
//! 4  start of each bucket, and the end of the last, big-endian
//!    buckets: each is a block of rows (`block.rs`), or empty
//! ```

use std::ops::Range;

use bytes::Bytes;
use iris_types::limits::SCAN_BLOCK_BYTES;

use crate::block::BlockWriter;
use crate::filter::PrefixHash;
use crate::prefix::prefix_of;
use crate::run::visit_rows;
use crate::{Blocks, RunMeta, Table, WrittenRun};

/// Average number of rows in a bucket. Smaller buckets take more memory, because the first key of each is complete.
const BUCKET_ROWS: u64 = 12; // layout
/// Multiple of a copy's size limit that its rows may take while it is built. Their keys are complete until then.
const BUFFER_FACTOR: usize = 8; // layout
const START_BYTES: usize = 4;

/// A row that waits to be copied: its bucket, and the offsets of its key and value in a common buffer.
struct Row {
    bucket: usize,
    key: Range<usize>,
    value: Range<usize>,
}

/// Returns `true` if runs of the table may have hashed copies. Users do, because their rows are small, and each message to
/// somebody who is not in memory reads them.
const fn is_hashed(table: Table) -> bool {
    matches!(table, Table::Users)
}

/// Returns a hashed copy of a run, for [`Blocks::hashed_copy`]. Returns `None` if the table has no such copies, if the run cannot
/// be read, if the run or the copy exceeds `bytes_max`, or if a bucket exceeds a block. Lookups then use the run's blocks.
#[must_use]
pub fn build_hashed_copy(meta: &RunMeta, bytes_max: usize, blocks: &dyn Blocks) -> Option<Bytes> {
    if !is_hashed(meta.table) || meta.part > 0 || meta.bytes.max(meta.rows) > bytes_max as u64 {
        return None;
    }
    let (mut buffer, mut rows) = (Vec::new(), Vec::with_capacity(meta.rows as usize));
    let mut is_too_large = false;
    let collect = |key: &[u8], value: &[u8]| {
        is_too_large |= rows.len() as u64 == meta.rows || buffer.len() / BUFFER_FACTOR > bytes_max;
        let mut append = |bytes: &[u8]| {
            buffer.extend_from_slice(bytes);
            buffer.len() - bytes.len()..buffer.len()
        };
        if !is_too_large {
            let bucket = PrefixHash::of(prefix_of(meta.table, key).unwrap_or(key)).slot(buckets(meta));
            rows.push(Row { bucket, key: append(key), value: append(value) });
        }
    };
    if visit_rows(&WrittenRun::from(*meta).0, collect, blocks).is_err() || is_too_large {
        return None;
    }
    let copy = encode(&rows, &buffer, buckets(meta))?;
    // Copied to drop spare capacity, which a cache would not count.
    (copy.len() <= bytes_max).then(|| Bytes::copy_from_slice(&copy))
}

/// Encodes `rows`, which ascend by key. Returns `None` if the rows of one bucket do not fit a block.
fn encode(rows: &[Row], buffer: &[u8], buckets: usize) -> Option<Vec<u8>> {
    let mut by_bucket: Vec<_> = (0..buckets).map(|_| Vec::with_capacity(2 * BUCKET_ROWS as usize)).collect();
    rows.iter().for_each(|row| by_bucket[row.bucket].push(row));
    let (mut copy, mut block) = (vec![0; (buckets + 1) * START_BYTES], BlockWriter::default());
    // The start of one more bucket is the end of the last.
    for (bucket, rows) in by_bucket.into_iter().chain([Vec::new()]).enumerate() {
        copy.as_chunks_mut::<START_BYTES>().0[bucket] = u32::try_from(copy.len()).ok()?.to_be_bytes();
        for row in rows {
            let (key, value) = (&buffer[row.key.clone()], &buffer[row.value.clone()]);
            if !block.has_room(key, value, SCAN_BLOCK_BYTES) {
                return None;
            }
            block.push(key, value);
        }
        if !block.is_empty() {
            block.finish(|block| copy.extend_from_slice(block));
        }
    }
    Some(copy)
}

/// Returns the bucket with all of a run's rows that have this prefix, or `None` if `blocks` has no hashed copy of the run.
pub(crate) fn bucket(meta: &RunMeta, prefix: Option<PrefixHash>, blocks: &dyn Blocks) -> Option<Bytes> {
    let bucket = prefix.filter(|_| is_hashed(meta.table))?.slot(buckets(meta));
    let copy = blocks.hashed_copy(meta.name)?;
    let start =
        |bucket: usize| copy.as_chunks().0.get(bucket).map(|start| u32::from_be_bytes(*start) as usize);
    copy.get(start(bucket)?..start(bucket + 1)?).map(|rows| copy.slice_ref(rows))
}

const fn buckets(meta: &RunMeta) -> usize {
    (meta.rows / BUCKET_ROWS) as usize + 1
}
