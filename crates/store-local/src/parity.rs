//! Pages of run files. Checksums find damaged pages, and parity pages allow them to be restored.
//!
//! A run file consists of pages of 4 KiB, in three parts:
//!
//! | part | number of pages | contents |
//! |---|---|---|
//! | contents | n | see `run_file.rs`; filled up with zeros |
//! | checksums | n / 1,023, rounded up | CRC32C of 1,023 pages of the contents, big-endian; then a CRC32C of these |
//! | parity | 1/16 of all pages before, rounded up; at least as many as the header says, usually 257 | see below |
//!
//! If there are p parity pages, the pages whose numbers differ by multiples of p form a group: one parity page and up
//! to 16 others. The XOR of all pages of a group is zero, so one damaged page per group can be restored. This covers
//! any continuous damage of up to p pages, so at least 1 MiB. In a file with less than 1 MiB of contents, the parity
//! consists of zeros and a copy of each page, 257 pages behind the original. The zeros are really written: a hole would
//! let the file system put the copy next to the original.
//!
//! The numbers of pages in the three parts can be found without the header ([`Pages::without_header`]). So a damaged
//! header can be restored from parity like any other page.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::{DiskError, DiskFile, durable};

/// Length in bytes of a page, the unit of run files.
pub(crate) const PAGE_BYTES: usize = 4_096; // layout
const PAGE: u64 = PAGE_BYTES as u64;
/// Maximum number of pages that one parity page protects.
const PROTECTED: u64 = 16;
/// Minimum number of parity pages in the run files of a server. A damaged MiB touches so many pages if it begins in the
/// middle of one.
pub(crate) const PARITY_PAGES_MIN: u16 = 257; // layout
/// Number of bytes in a checksum page that contain checksums of other pages. The last 4 bytes are the checksum of the
/// page itself.
const CHECKSUM_BYTES: usize = PAGE_BYTES - 4;
const CHECKSUMS: u64 = CHECKSUM_BYTES as u64 / 4;
/// Number of bytes of a new run file that are collected in memory and then written with one call.
const WRITE_BYTES: usize = iris_server_limits::RUN_FILE_WRITE_BYTES;
/// Number of pages after which a new run file is synced while it is written.
const UNSYNCED_PAGES_MAX: u64 = iris_server_limits::UNSYNCED_BYTES_MAX / PAGE;

/// Division of a run file into its three parts, as numbers of pages: contents (header, index and runs), checksums of
/// these pages, and parity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Layout {
    contents: u64,
    /// Number of pages that parity protects: those with contents and those with checksums.
    protected: u64,
    parity: u64,
}

impl Layout {
    /// Returns the layout of a run file whose header, index and runs together take `bytes` bytes, and which has
    /// at least `parity_min` parity pages.
    pub(crate) fn of_contents(bytes: u64, parity_min: u16) -> Self {
        let contents = bytes.div_ceil(PAGE).max(1);
        let protected = contents + contents.div_ceil(CHECKSUMS);
        Self { contents, protected, parity: protected.div_ceil(PROTECTED).max(parity_min.into()) }
    }

    /// Returns the layout of a run file that is `length` bytes long and has at least `parity_min` parity pages. Returns
    /// `None` if no such run file has this length.
    fn of_file(length: u64, parity_min: u16) -> Option<Self> {
        let pages = length / PAGE;
        let protected = pages.checked_sub(pages.div_ceil(PROTECTED + 1).max(parity_min.into()))?;
        let contents = protected - protected.div_ceil(CHECKSUMS + 1);
        let layout = Self::of_contents(contents * PAGE, parity_min);
        (layout.file_bytes() == length).then_some(layout)
    }

    pub(crate) fn file_bytes(self) -> u64 {
        self.pages() * PAGE
    }

    /// Returns the length in bytes of the file's contents, rounded up to whole pages. Checksums and parity do not
    /// count.
    pub(crate) fn contents_bytes(self) -> u64 {
        self.contents * PAGE
    }

    /// Returns the total number of pages in the run file.
    pub(crate) fn pages(self) -> u64 {
        self.protected + self.parity
    }

    /// Returns the numbers of the other pages in the parity group of page `number`. Their XOR restores that page.
    fn others(self, number: u64) -> impl Iterator<Item = u64> {
        let group = (number % self.parity..self.pages()).step_by(self.parity as usize);
        group.filter(move |other| *other != number)
    }
}

/// Writes the pages of a run file: its contents, followed by checksums and parity.
pub(crate) struct Writer<'a> {
    file: &'a dyn DiskFile,
    layout: Layout,
    /// Bytes that were passed to `write` but are not written to the file yet.
    buffer: Vec<u8>,
    written: u64,
    checksums: Vec<u8>,
    /// The file's parity pages, concatenated. Each is the XOR of those pages of its group that were written so far.
    /// [`Writer::finish`] appends the parity pages to the file.
    parity: Vec<u8>,
}

impl<'a> Writer<'a> {
    /// Creates a writer for the empty `file`. The caller has to write the contents for which `layout` was computed.
    pub(crate) fn new(file: &'a dyn DiskFile, layout: Layout) -> Self {
        let parity = vec![0; layout.parity as usize * PAGE_BYTES];
        Self { file, layout, buffer: Vec::new(), written: 0, checksums: Vec::new(), parity }
    }

    /// Appends bytes to the contents of the run file.
    pub(crate) fn write(&mut self, mut bytes: &[u8]) -> Result<(), DiskError> {
        while !bytes.is_empty() {
            let (now, later) = bytes.split_at(bytes.len().min(WRITE_BYTES - self.buffer.len()));
            self.buffer.extend_from_slice(now);
            bytes = later;
            if self.buffer.len() == WRITE_BYTES {
                self.write_pages()?;
                if self.written.is_multiple_of(UNSYNCED_PAGES_MAX) {
                    durable::sync_data(self.file)?;
                }
            }
        }
        Ok(())
    }

    /// Writes the rest of the contents, the checksums and the parity of the run file.
    pub(crate) fn finish(mut self) -> Result<(), DiskError> {
        self.buffer.resize(self.buffer.len().next_multiple_of(PAGE_BYTES), 0);
        self.write_pages()?;
        for checksums in std::mem::take(&mut self.checksums).chunks(CHECKSUM_BYTES) {
            let mut page = checksums.to_vec();
            page.resize(CHECKSUM_BYTES, 0);
            let checksum = crc32c::crc32c(&page);
            self.buffer.extend_from_slice(&page);
            self.buffer.extend_from_slice(&checksum.to_be_bytes());
        }
        self.write_pages()?;
        let first = (self.written % self.layout.parity) as usize * PAGE_BYTES;
        // The first parity page belongs to the group that follows that of the last written page.
        let (later, earlier) = self.parity.split_at(first);
        self.file.write_at(self.written * PAGE, &[earlier, later].concat())
    }

    fn write_pages(&mut self) -> Result<(), DiskError> {
        self.file.write_at(self.written * PAGE, &self.buffer)?;
        for page in self.buffer.as_chunks::<PAGE_BYTES>().0 {
            let from = (self.written % self.layout.parity) as usize * PAGE_BYTES;
            match self.parity.get_mut(from..from + PAGE_BYTES) {
                // The first page of a group is copied, which is faster. Small files have no other pages.
                Some(sum) if self.written < self.layout.parity => sum.copy_from_slice(page),
                sum => add(sum.unwrap_or_default(), page),
            }
            self.checksums.extend_from_slice(&crc32c::crc32c(page).to_be_bytes());
            self.written += 1;
        }
        self.buffer.clear();
        Ok(())
    }
}

/// Reads the pages of a run file, and restores damaged ones from parity.
pub(crate) struct Pages {
    file: Arc<dyn DiskFile>,
    pub(crate) layout: Layout,
    /// Contents of the file's checksum pages. `None` for a checksum page that is damaged and cannot be restored. Empty
    /// if the file ends before its checksums.
    checksums: Vec<Option<Vec<u8>>>,
    has_read_error: AtomicBool,
    has_computed_page: AtomicBool,
}

/// Result of reading a page of a run file: the page is intact, was restored from parity, or is lost because parity
/// cannot restore it.
pub(crate) enum Page {
    Intact(Vec<u8>),
    /// The page is damaged on disk. These are its original bytes, restored from parity.
    Computed(Vec<u8>),
    Lost,
}

impl Pages {
    pub(crate) fn new(file: Arc<dyn DiskFile>, layout: Layout) -> Self {
        // The layout may come from a forged header that claims more pages than the file has. Then no memory is
        // allocated for their checksums.
        let has_checksums = file.length().is_ok_and(|length| length > layout.contents_bytes());
        let checksums = if has_checksums { layout.contents..layout.protected } else { 0..0 };
        let mut pages = Self {
            file,
            layout,
            checksums: Vec::new(),
            has_read_error: AtomicBool::new(false),
            has_computed_page: AtomicBool::new(false),
        };
        pages.checksums = checksums.map(|number| pages.page(number).into_bytes()).collect();
        pages
    }

    /// Opens a run file of `length` bytes whose header cannot be read. Tries the layouts with and without the minimum
    /// of parity, and prefers one in which the checksums are found. Returns `None` if no run file has this length.
    pub(crate) fn without_header(file: &Arc<dyn DiskFile>, length: u64) -> Option<Self> {
        let layouts = [PARITY_PAGES_MIN, 0].into_iter().filter_map(|min| Layout::of_file(length, min));
        layouts.map(|layout| Self::new(Arc::clone(file), layout)).min_by_key(|pages| !pages.has_checksums())
    }

    /// Reads page `number` of the run file and verifies its checksum. Restores a damaged page from parity, in memory
    /// only. Returns `Page::Lost` if that is impossible.
    pub(crate) fn page(&self, number: u64) -> Page {
        let is_intact = |page: &Vec<u8>| self.is_intact(number, page);
        if let Some(page) = self.read_page(number).filter(is_intact) {
            return Page::Intact(page);
        }
        let computed = self.compute(number, &|other| self.read_page(other));
        let Some(page) = computed.filter(is_intact) else { return Page::Lost };
        self.has_computed_page.store(true, Ordering::Relaxed);
        Page::Computed(page)
    }

    /// Removes the file from the page cache, so that its pages are next read from the disk.
    pub(crate) fn forget_cached(&self) {
        self.file.forget_cached();
    }

    /// Returns `true` if any page that was read through this value had to be restored from parity.
    pub(crate) fn has_computed_page(&self) -> bool {
        self.has_computed_page.load(Ordering::Relaxed)
    }

    /// Returns a value derived from the run file's checksums. Backups put it into the name of the file's copy, to tell
    /// apart run files that have the same number but different contents.
    pub(crate) fn identity(&self) -> u64 {
        // The checksum page covers the first pages with the header, the index and rows, so its checksum depends on all
        // of them.
        let checksums =
            self.checksums.first().and_then(Option::as_ref).map_or(0, |page| crc32c::crc32c(page));
        u64::from(self.checksum(0).unwrap_or_default()) << 32 | u64::from(checksums)
    }

    /// Reads `length` bytes of the run file from byte `offset` on, and restores damaged pages from parity. Returns
    /// `None` if a page cannot be restored, or if the range reaches into the file's checksum pages or beyond.
    pub(crate) fn read(&self, offset: u64, length: usize) -> Option<Vec<u8>> {
        let end = offset.checked_add(length as u64)?;
        if end > self.layout.contents_bytes() {
            return None;
        }
        let mut bytes = Vec::with_capacity(length + 2 * PAGE_BYTES);
        for number in offset / PAGE..end.div_ceil(PAGE) {
            bytes.extend_from_slice(&self.page(number).into_bytes()?);
        }
        bytes.drain(..(offset % PAGE) as usize);
        bytes.truncate(length);
        Some(bytes)
    }

    /// Reads page `number` of the run file without verifying its checksum. Returns `None` if the disk cannot read it.
    pub(crate) fn read_page(&self, number: u64) -> Option<Vec<u8>> {
        let mut page = vec![0; PAGE_BYTES];
        let read = self.file.read_at(number * PAGE, &mut page);
        self.has_read_error.fetch_or(read.is_err(), Ordering::Relaxed);
        read.ok().map(|()| page)
    }

    /// Returns `true` if any read of a page through this value has failed with a disk error. Unlike a wrong checksum,
    /// such an error may be temporary.
    pub(crate) fn has_read_error(&self) -> bool {
        self.has_read_error.load(Ordering::Relaxed)
    }

    /// Computes page `number` as the XOR of the other pages in its parity group. `read` returns one of these pages by
    /// its number; if it returns `None`, so does this function. The caller has to verify the result, which is wrong if
    /// another page of the group is damaged, too.
    pub(crate) fn compute(&self, number: u64, read: &dyn Fn(u64) -> Option<Vec<u8>>) -> Option<Vec<u8>> {
        let mut page = vec![0; PAGE_BYTES];
        for other in self.layout.others(number) {
            add(&mut page, &read(other)?);
        }
        Some(page)
    }

    /// Returns `true` if all checksums in the run file are intact or could be restored.
    pub(crate) fn has_checksums(&self) -> bool {
        !self.checksums.is_empty() && self.checksums.iter().all(Option::is_some)
    }

    /// Returns `true` if the bytes `page` match the checksum that the run file has for page `number`. Returns `false`
    /// if they differ, or if that checksum is lost.
    pub(crate) fn is_intact(&self, number: u64, page: &[u8]) -> bool {
        if (self.layout.contents..self.layout.protected).contains(&number) {
            return page.split_last_chunk().is_some_and(|(checksums, checksum)| {
                crc32c::crc32c(checksums) == u32::from_be_bytes(*checksum)
            });
        }
        self.checksum(number) == Some(crc32c::crc32c(page))
    }

    /// Returns the CRC32C that page `number` has if it is intact. Returns `None` if the checksum page that is needed
    /// for the answer is damaged and cannot be restored.
    fn checksum(&self, number: u64) -> Option<u32> {
        if number < self.layout.contents {
            let page = self.checksums.get((number / CHECKSUMS) as usize)?.as_ref()?;
            let from = (number % CHECKSUMS) as usize * 4;
            return page.get(from..)?.first_chunk().map(|checksum| u32::from_be_bytes(*checksum));
        }
        if number < self.layout.protected {
            let page = self.checksums.get((number - self.layout.contents) as usize)?.as_ref()?;
            return Some(crc32c::crc32c(page));
        }
        // The checksum of a parity page is not stored, but follows from the checksums of the other pages in its group.
        // CRCs are linear except for a constant, which is the CRC of a blank page.
        let blank = crc32c::crc32c(&[0; PAGE_BYTES]);
        self.layout.others(number).try_fold(blank, |sum, other| Some(sum ^ blank ^ self.checksum(other)?))
    }
}

impl Page {
    pub(crate) fn into_bytes(self) -> Option<Vec<u8>> {
        match self {
            Self::Intact(page) | Self::Computed(page) => Some(page),
            Self::Lost => None,
        }
    }
}

/// Replaces each byte of `sum` by its XOR with the byte of `page` at the same place.
fn add(sum: &mut [u8], page: &[u8]) {
    sum.iter_mut().zip(page).for_each(|(sum, byte)| *sum ^= byte);
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::simulated::Random;
    use crate::{Disk as _, SimDisk};

    /// Writes a run file with these contents to the disk.
    fn file(disk: &SimDisk, contents: &[u8], parity_min: u16) -> Arc<dyn DiskFile> {
        let file = disk.create("file").unwrap();
        let mut writer = Writer::new(&*file, Layout::of_contents(contents.len() as u64, parity_min));
        // The contents are written in several pieces that do not end at the end of a page.
        contents.chunks(contents.len() / 3 + 1).for_each(|piece| writer.write(piece).unwrap());
        writer.finish().unwrap();
        file
    }

    #[test]
    fn large_file_is_synced_while_it_is_written() {
        let disk = SimDisk::new(1);
        file(&disk, &vec![7; 3 * UNSYNCED_PAGES_MAX as usize * PAGE_BYTES + 1], 1);
        assert_eq!(disk.counters().data_syncs, 3);
    }

    fn contents(length: usize) -> Vec<u8> {
        let mut random = Random(length as u64);
        (0..length).map(|_| random.next() as u8).collect()
    }

    #[test]
    fn length_of_a_file_determines_its_layout() {
        let mut lengths = std::collections::BTreeSet::new();
        for pages in (1..40).chain(1_000..1_100).chain(4_080..4_130).chain([16_367, 16_368, 1 << 20]) {
            for bytes in [pages * PAGE - 1, pages * PAGE] {
                for parity_min in [0, PARITY_PAGES_MIN] {
                    let layout = Layout::of_contents(bytes, parity_min);
                    assert_eq!(
                        Layout::of_file(layout.file_bytes(), parity_min),
                        Some(layout),
                        "{bytes} bytes"
                    );
                    lengths.insert(layout.file_bytes());
                }
            }
        }
        for length in (0..30 * PAGE).step_by(512).filter(|length| !lengths.contains(length)) {
            assert_eq!(
                Layout::of_file(length, 0).or(Layout::of_file(length, PARITY_PAGES_MIN)),
                None,
                "{length} bytes"
            );
        }
        let share =
            |bytes: u64| (Layout::of_contents(bytes, PARITY_PAGES_MIN).file_bytes() - bytes) * 1_000 / bytes;
        // The share of checksums and parity is given in thousandths.
        assert_eq!((share(16 << 20), share(1 << 20)), (63, 1_007));
    }

    #[test]
    fn damaged_page_is_computed_from_the_others() {
        for length in [1, 100, 4_096, 5_000, 70_000, 300_000] {
            let (disk, contents) = (SimDisk::new(1), contents(length));
            let file = file(&disk, &contents, 0);
            let layout = Layout::of_file(file.length().unwrap(), 0).unwrap();
            assert_eq!(layout, Layout::of_contents(length as u64, 0));
            let pages = Pages::new(Arc::clone(&file), layout);
            let all: Vec<Vec<u8>> = (0..layout.pages())
                .map(|number| match pages.page(number) {
                    Page::Intact(page) => page,
                    _ => panic!("page {number} of {length} bytes"),
                })
                .collect();
            for number in 0..layout.pages() {
                assert!(disk.flip("file", number * PAGE + 17 * number % PAGE, 0x40));
                let pages = Pages::new(Arc::clone(&file), layout);
                for (other, expected) in (0..).zip(&all) {
                    let found = pages.page(other);
                    assert_eq!(
                        matches!(found, Page::Computed(_)),
                        other == number,
                        "{other} of {length} bytes"
                    );
                    assert!(found.into_bytes().as_ref() == Some(expected), "page {other}");
                }
                assert!(pages.read(0, length).as_ref() == Some(&contents));
                disk.flip("file", number * PAGE + 17 * number % PAGE, 0x40);
            }
        }
    }

    #[test]
    fn damage_as_long_as_the_parity_is_repaired_wherever_it_begins() {
        let (disk, contents) = (SimDisk::new(1), contents(500_000));
        let file = file(&disk, &contents, 0);
        let layout = Layout::of_file(file.length().unwrap(), 0).unwrap();
        let length = layout.parity * PAGE;
        for from in (0..layout.file_bytes() - length + 1).step_by(PAGE_BYTES * 3) {
            let flip = || (from..from + length).step_by(512).for_each(|at| assert!(disk.flip("file", at, 9)));
            flip();
            let pages = Pages::new(Arc::clone(&file), layout);
            assert!(pages.read(0, contents.len()).as_ref() == Some(&contents), "from byte {from}");
            flip();
        }
    }

    #[test]
    fn mebibyte_is_repaired_in_files_of_every_size_wherever_it_begins() {
        const MIB: u64 = 1 << 20;
        for length in [1, 70_000, MIB as usize + 5_000] {
            let (disk, contents) = (SimDisk::new(1), contents(length));
            let file = file(&disk, &contents, PARITY_PAGES_MIN);
            let bytes = file.length().unwrap();
            for from in [0, PAGE - 1, (bytes - MIB) / 2, bytes - MIB] {
                let mut intact = vec![0; MIB as usize];
                file.read_at(from, &mut intact).unwrap();
                file.write_at(from, &vec![0xa5; MIB as usize]).unwrap();
                let pages = Pages::without_header(&file, bytes).unwrap();
                assert!(pages.read(0, length).as_ref() == Some(&contents), "{length} bytes, from {from}");
                file.write_at(from, &intact).unwrap();
            }
        }
    }

    #[test]
    fn layout_is_found_without_the_header() {
        for parity_min in [0, PARITY_PAGES_MIN] {
            let (disk, contents) = (SimDisk::new(1), contents(1_100_000));
            let file = file(&disk, &contents, parity_min);
            let found = Pages::without_header(&file, file.length().unwrap()).unwrap();
            assert_eq!(found.layout, Layout::of_contents(1_100_000, parity_min));
        }
    }

    #[test]
    fn two_damaged_pages_of_a_group_are_found_and_no_others_are_lost() {
        let (disk, contents) = (SimDisk::new(1), contents(500_000));
        let file = file(&disk, &contents, 0);
        let layout = Layout::of_file(file.length().unwrap(), 0).unwrap();
        for number in [1, 1 + 3 * layout.parity] {
            disk.flip("file", number * PAGE + 5, 1);
        }
        let pages = Pages::new(Arc::clone(&file), layout);
        let lost: Vec<u64> =
            (0..layout.pages()).filter(|number| matches!(pages.page(*number), Page::Lost)).collect();
        assert_eq!(lost, [1, 1 + 3 * layout.parity]);
        assert!(pages.read(0, PAGE_BYTES).as_deref() == contents.get(..PAGE_BYTES));
        assert_eq!(pages.read(PAGE - 1, 2), None);
    }
}
