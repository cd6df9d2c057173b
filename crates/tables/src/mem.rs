//! Memory tables: committed rows that are not in runs yet.

use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap};
use std::convert::Infallible;
use std::hash::{BuildHasher, BuildHasherDefault, Hasher};
use std::ops::Range;
use std::sync::{Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use foldhash::fast::FixedState;
use iris_types::RunName;

use crate::arena::{Arena, Place};
use crate::build::RunBuilder;
use crate::filter::FilterBits;
use crate::key::compare;
use crate::prefix::indexed_part;
use crate::{BatchRow, BuiltRun, Direction, Table, Window};

/// Estimated memory in bytes that a row takes besides its key and value.
const ROW_OVERHEAD_BYTES: usize = 64;
/// Value of [`MemRow::next`] if no further row has a key with the same hash.
const NONE: u32 = u32::MAX;

/// The rows of all tables of one vnode that are committed but not in runs yet.
///
/// A sorted tree would cost more than all other work for a message. So rows are stored in the order in which they come,
/// single keys are found by a hash table, and rows are sorted only when a range is read. Dropping a large memory table
/// takes a while, so it should happen on another thread.
#[derive(Debug)]
pub struct MemTable {
    tables: [Rows; Table::ALL.len()],
    /// Memory for the keys and values of all rows.
    arena: Arena,
    bytes: usize,
}

/// Function that returns `true` if the row with this table, key and value is to be written to a run.
type KeepRow<'a> = dyn FnMut(Table, &[u8], &[u8]) -> bool + 'a;

/// The rows of one table in memory.
#[derive(Debug)]
struct Rows {
    table: Table,
    rows: Vec<MemRow>,
    /// Hash index for lookups by key: it maps the hash of a key's [`indexed_part`] to the first row with that hash.
    /// `None` for a table that is usually read in ranges. Without it, `rows` may have several rows with the same key,
    /// of which the last is valid.
    index: Option<Index>,
    /// Trailing parts of values that are shared instead of copied into the arena, such as large message bodies. See
    /// [`MemTable::put_shared`]. Each comes with the index of its row in `rows`, by which the list is sorted.
    shared: Vec<(u32, Bytes)>,
    order: Mutex<Order>,
}

type Index = HashMap<u64, u32, BuildHasherDefault<IdentityHasher>>;

/// A row in memory. Its key and value are stored one after the other in the arena, at `place`.
#[derive(Debug)]
struct MemRow {
    place: Place,
    key_bytes: u32,
    value_bytes: u32,
    /// Day to which the row belongs.
    day: Window,
    /// Last byte of the key. Most rows with the same hash differ in it, so their keys need not be read.
    key_end: Option<u8>,
    /// Index of the next row whose key has the same hash, or [`NONE`].
    next: u32,
}

/// The indexes of a table's rows, sorted by key. Sorting is lazy, so the most recently added rows may be missing.
#[derive(Debug, Default)]
struct Order {
    sorted: Vec<u32>,
    /// Number of rows that the table had when `sorted` was last updated. Rows from this index on are not in `sorted`
    /// yet.
    seen: usize,
}

/// Hasher for keys that are hashes themselves. Returns them unchanged.
#[derive(Debug, Default)]
struct IdentityHasher(u64);

impl Hasher for IdentityHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        self.0 = bytes.iter().fold(self.0, |hash, byte| hash.rotate_left(8) ^ u64::from(*byte));
    }

    fn write_u64(&mut self, hash: u64) {
        self.0 = hash;
    }
}

impl Default for MemTable {
    fn default() -> Self {
        Self { tables: Table::ALL.map(Rows::new), arena: Arena::default(), bytes: 0 }
    }
}

impl MemTable {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Inserts a row, or replaces the value of an existing key. `window` is the day to which the row belongs, and has
    /// to be the same in each call for a key. Tables without time windows ignore it.
    pub fn put(&mut self, table: Table, window: Window, key: &[u8], value: &[u8]) {
        let rows = &mut self.tables[table.place()];
        self.bytes += rows.put(&mut self.arena, window, key, value, [key, value]);
    }

    /// Inserts a row of a batch like [`Self::put`].
    #[inline]
    pub fn put_row(&mut self, row: BatchRow<'_>) {
        if let Some(shared) = row.shared {
            return self.put_shared(row.table, row.window, row.key, row.value, shared);
        }
        let rows = &mut self.tables[row.table.place()];
        self.bytes += rows.put(&mut self.arena, row.window, row.key, row.value, [row.whole]);
    }

    /// Inserts a row like [`Self::put`], with `value` followed by `shared` as its value. `shared` is not copied, so
    /// several rows can share its memory. Only allowed in tables in which each key is written once.
    pub fn put_shared(&mut self, table: Table, window: Window, key: &[u8], value: &[u8], shared: &Bytes) {
        let rows = &mut self.tables[table.place()];
        if rows.index.is_some() {
            return self.put(table, window, key, &[value, shared].concat());
        }
        let place = u32::try_from(rows.rows.len()).unwrap_or(NONE);
        self.bytes += rows.put(&mut self.arena, window, key, value, [key, value]) + shared.len();
        rows.shared.push((place, shared.clone()));
    }

    /// Returns the value of a key, or `None` if the memory table has no row with it. An empty value means that the row
    /// was removed, if the table [is replaced].
    ///
    /// [is replaced]: Table::is_replaced
    #[must_use]
    pub fn get(&self, table: Table, key: &[u8]) -> Option<Cow<'_, [u8]>> {
        let rows = self.rows(table);
        rows.find(&self.arena, key).map(|place| rows.value(&self.arena, place))
    }

    /// Returns copies of the rows whose keys consist of `prefix` and one more byte, ascending by key. Unlike
    /// [`Self::range`], it does not sort the table. `prefix` has to name a user in [`Table::Users`], a conversation in
    /// [`Table::Conversations`], or both in [`Table::ConversationLists`].
    #[must_use]
    pub fn state_rows(&self, table: Table, prefix: &[u8]) -> Vec<(Bytes, Bytes)> {
        debug_assert_eq!(indexed_part(table, &[prefix, &[0]].concat()), prefix);
        let (rows, arena) = (self.rows(table), &self.arena);
        let copy = |place| {
            let key = rows.key(arena, place);
            let is_wanted = key.split_last().is_some_and(|(_, front)| front == prefix);
            is_wanted
                .then(|| (Bytes::copy_from_slice(key), Bytes::copy_from_slice(&rows.value(arena, place))))
        };
        let mut found: Vec<_> = rows.indexed_under(prefix).filter_map(copy).collect();
        found.sort_unstable_by_key(|(key, _)| key.last().copied());
        found
    }

    /// Returns the rows with keys from `range.start` up to `range.end`, excluding `range.end`, in the given direction.
    #[must_use]
    pub fn range(&self, table: Table, range: Range<&[u8]>, direction: Direction) -> MemRange<'_> {
        let rows = self.rows(table);
        let order = rows.range(&self.arena, range).into_iter();
        MemRange { rows, arena: &self.arena, order, direction }
    }

    /// Returns the approximate size of all rows in bytes. Values that were replaced by longer ones still count, and
    /// memory that several rows share counts for each of them.
    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.tables.iter().all(|rows| rows.rows.is_empty())
    }

    /// Returns the number of different keys in a table.
    #[must_use]
    pub fn rows_of(&self, table: Table) -> usize {
        self.rows(table).ordered(&self.arena).sorted.len()
    }

    /// Builds runs from all rows, separately for each table and time window. `names` returns a name for each new run.
    /// `age` has to be greater than the ages of the vnode's existing runs.
    pub fn build_runs(&self, names: &mut dyn FnMut() -> RunName, age: u64) -> Vec<BuiltRun> {
        let mut runs = Vec::new();
        let Ok(()) = self.build_runs_where::<Infallible>(names, age, &mut |_, _, _| true, &mut |run| {
            runs.push(run);
            Ok(())
        });
        runs
    }

    /// Builds runs like [`Self::build_runs`], but only of the rows for which `keep` returns `true`. `keep` may leave
    /// out a row only if no older run has its key, because otherwise the older value would become visible again.
    /// `built` gets each run as soon as it is complete, so that a large table is never in memory twice.
    ///
    /// # Errors
    /// The first error of `built`.
    pub fn build_runs_where<E>(
        &self,
        names: &mut dyn FnMut() -> RunName,
        age: u64,
        keep: &mut KeepRow<'_>,
        built: &mut dyn FnMut(BuiltRun) -> Result<(), E>,
    ) -> Result<(), E> {
        Table::ALL.into_iter().try_for_each(|table| self.build_table(table, names, age, keep, built))
    }

    fn build_table<E>(
        &self,
        table: Table,
        names: &mut dyn FnMut() -> RunName,
        age: u64,
        keep: &mut KeepRow<'_>,
        built: &mut dyn FnMut(BuiltRun) -> Result<(), E>,
    ) -> Result<(), E> {
        let mut builders = BTreeMap::<Window, RunBuilder>::new();
        let (rows, bits) = (self.rows(table), FilterBits::of(table, false));
        // Copies the list of sorted rows, so that the lock is not held while runs are built.
        let sorted = rows.ordered(&self.arena).sorted.clone();
        for place in sorted {
            let row = &rows.rows[place as usize];
            let (key, value) = (row.key(&self.arena), rows.value(&self.arena, place));
            if keep(table, key, &value) {
                let window = table.window(row.day);
                let builder = builders.entry(window);
                let builder = builder.or_insert_with(|| RunBuilder::new(table, window, 0, age, bits));
                if let Some(run) = builder.push(names, key, &value) {
                    built(run)?;
                }
            }
        }
        builders.into_values().filter_map(RunBuilder::finish).try_for_each(built)
    }

    const fn rows(&self, table: Table) -> &Rows {
        &self.tables[table.place()]
    }
}

impl Rows {
    fn new(table: Table) -> Self {
        let index = table.is_looked_up().then(Index::default);
        Self { table, rows: Vec::new(), index, shared: Vec::new(), order: Mutex::default() }
    }

    /// Inserts a row, or replaces the value of its key. `parts` are `key` and `value`, in one piece or in two. Returns the
    /// number of bytes by which the memory table has grown.
    #[inline]
    fn put<const N: usize>(
        &mut self,
        arena: &mut Arena,
        day: Window,
        key: &[u8],
        value: &[u8],
        parts: [&[u8]; N],
    ) -> usize {
        let length = |bytes: &[u8]| u32::try_from(bytes.len()).unwrap_or(u32::MAX);
        let place = u32::try_from(self.rows.len()).unwrap_or(NONE);
        let key_end = key.last().copied();
        if let Some(index) = &mut self.index {
            let mut last = *index.entry(hash_of(indexed_part(self.table, key))).or_insert(place);
            while let Some(former) = self.rows.get_mut(last as usize) {
                if former.key_end == key_end && former.key(arena) == key {
                    let grown = former.value_bytes < length(value);
                    if grown {
                        former.place = arena.push(parts);
                    } else {
                        arena.get_mut(former.place, key.len(), value.len()).copy_from_slice(value);
                    }
                    former.day = day;
                    former.value_bytes = length(value);
                    return if grown { key.len() + value.len() } else { 0 };
                }
                if former.next == NONE {
                    former.next = place;
                }
                last = former.next;
            }
        }
        self.rows.push(MemRow {
            place: arena.push(parts),
            key_bytes: length(key),
            value_bytes: length(value),
            day,
            key_end,
            next: NONE,
        });
        key.len() + value.len() + ROW_OVERHEAD_BYTES
    }

    /// Returns the index of the row with this key, or `None` if there is none.
    fn find(&self, arena: &Arena, key: &[u8]) -> Option<u32> {
        if self.index.is_none() {
            return self.search(arena, key);
        }
        self.indexed_under(indexed_part(self.table, key)).find(|place| self.key(arena, *place) == key)
    }

    /// Returns the indexes of the rows whose [`indexed_part`] has the same hash as `part`.
    fn indexed_under(&self, part: &[u8]) -> impl Iterator<Item = u32> + use<'_> {
        let first = self.index.as_ref().and_then(|index| index.get(&hash_of(part)).copied());
        let next = |place: &u32| Some(self.rows.get(*place as usize)?.next).filter(|next| *next != NONE);
        std::iter::successors(first, next)
    }

    fn search(&self, arena: &Arena, key: &[u8]) -> Option<u32> {
        let order = self.ordered(arena);
        let place = order.sorted.binary_search_by(|place| self.key(arena, *place).cmp(key)).ok()?;
        order.sorted.get(place).copied()
    }

    /// Returns the indexes of the rows in a range, ascending by key.
    fn range(&self, arena: &Arena, range: Range<&[u8]>) -> Vec<u32> {
        let order = self.ordered(arena);
        let from = order.sorted.partition_point(|place| self.key(arena, *place) < range.start);
        let to = order.sorted.partition_point(|place| self.key(arena, *place) < range.end);
        order.sorted.get(from..to).unwrap_or_default().to_vec()
    }

    fn key<'a>(&self, arena: &'a Arena, place: u32) -> &'a [u8] {
        self.rows.get(place as usize).map_or(&[], |row| row.key(arena))
    }

    fn value<'a>(&self, arena: &'a Arena, place: u32) -> Cow<'a, [u8]> {
        let own = self.rows.get(place as usize).map_or(&[][..], |row| row.value(arena));
        match self.shared.binary_search_by_key(&place, |(of, _)| *of).ok().and_then(|at| self.shared.get(at))
        {
            Some((_, shared)) => Cow::Owned([own, shared].concat()),
            None => Cow::Borrowed(own),
        }
    }

    fn ordered(&self, arena: &Arena) -> MutexGuard<'_, Order> {
        // A thread that panicked while it sorted did not change `seen`, so its rows are sorted again here.
        let mut order = self.order.lock().unwrap_or_else(PoisonError::into_inner);
        if order.seen < self.rows.len() {
            let new = (order.seen..self.rows.len()).filter_map(|place| u32::try_from(place).ok());
            let places = order.sorted.iter().copied().chain(new);
            let mut keys: Vec<_> = places.map(|place| (self.key(arena, place), place)).collect();
            // The sort is stable, so the newest of several rows with the same key comes last. It takes little time for
            // the rows that are sorted already.
            keys.sort_by(|(one, _), (other, _)| compare(one, other));
            let same_keys = keys.chunk_by(|(one, _), (other, _)| compare(one, other).is_eq());
            order.sorted = same_keys.filter_map(<[_]>::last).map(|(_, place)| *place).collect();
            order.seen = self.rows.len();
        }
        order
    }
}

impl MemRow {
    fn key<'a>(&self, arena: &'a Arena) -> &'a [u8] {
        arena.get(self.place, 0, self.key_bytes as usize)
    }

    fn value<'a>(&self, arena: &'a Arena) -> &'a [u8] {
        arena.get(self.place, self.key_bytes as usize, self.value_bytes as usize)
    }
}

#[inline]
fn hash_of(key: &[u8]) -> u64 {
    let mut hasher = FixedState::default().build_hasher();
    hasher.write(key);
    hasher.finish()
}

/// Iterator over rows of a memory table in one direction.
#[derive(Debug)]
pub struct MemRange<'a> {
    rows: &'a Rows,
    arena: &'a Arena,
    order: std::vec::IntoIter<u32>,
    direction: Direction,
}

impl<'a> Iterator for MemRange<'a> {
    /// Key and value of a row.
    type Item = (&'a [u8], Cow<'a, [u8]>);

    fn next(&mut self) -> Option<Self::Item> {
        let place = match self.direction {
            Direction::Forward => self.order.next(),
            Direction::Backward => self.order.next_back(),
        };
        place.map(|place| (self.rows.key(self.arena, place), self.rows.value(self.arena, place)))
    }
}
