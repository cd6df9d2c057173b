//! Batches: encoded rows that wait to be put into memory tables.

use bytes::Bytes;

use crate::{Table, Window};

/// Encoded rows in the order in which they were added. Their keys and values lie in one buffer.
#[derive(Debug, Default)]
pub struct RowBatch {
    bytes: Vec<u8>,
    rows: Vec<RowSizes>,
    /// Ends of the values that [`Self::build_shared`] has added, in the order of their rows.
    shared: Vec<Bytes>,
}

#[derive(Clone, Copy, Debug)]
struct RowSizes {
    table: Table,
    window: Window,
    key_bytes: usize,
    /// Length of key and value together, without a shared end.
    bytes: usize,
    is_shared: bool,
}

/// A row of a [`RowBatch`].
#[derive(Clone, Copy, Debug)]
pub struct BatchRow<'a> {
    pub table: Table,
    pub window: Window,
    pub key: &'a [u8],
    /// The value, without `shared`.
    pub value: &'a [u8],
    /// End of the value, if the row shares its memory instead of containing a copy.
    pub shared: Option<&'a Bytes>,
    /// `key` and `value` in one piece.
    pub(crate) whole: &'a [u8],
}

impl RowBatch {
    /// Adds a row with a copy of `key` and `value`.
    pub fn put(&mut self, table: Table, window: Window, key: &[u8], value: &[u8]) {
        self.build(
            table,
            window,
            |bytes| bytes.extend_from_slice(key),
            |bytes| bytes.extend_from_slice(value),
        );
    }

    /// Returns `true` if the rows take less than a quarter of the batch's buffer.
    pub const fn is_mostly_unused(&self) -> bool {
        self.bytes.len() < self.bytes.capacity() / 4
    }

    /// Adds a row whose key and value the two functions append to the buffer.
    #[inline]
    pub fn build(
        &mut self,
        table: Table,
        window: Window,
        key: impl FnOnce(&mut Vec<u8>),
        value: impl FnOnce(&mut Vec<u8>),
    ) {
        let start = self.bytes.len();
        key(&mut self.bytes);
        let key_bytes = self.bytes.len() - start;
        value(&mut self.bytes);
        let bytes = self.bytes.len() - start;
        self.rows.push(RowSizes { table, window, key_bytes, bytes, is_shared: false });
    }

    /// Adds a row like [`Self::build`], whose value ends with `shared`. That part is not copied.
    pub fn build_shared(
        &mut self,
        table: Table,
        window: Window,
        key: impl FnOnce(&mut Vec<u8>),
        value: impl FnOnce(&mut Vec<u8>),
        shared: &Bytes,
    ) {
        self.build(table, window, key, value);
        if let Some(row) = self.rows.last_mut() {
            row.is_shared = true;
            self.shared.push(shared.clone());
        }
    }

    /// Returns the number of rows.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.rows.len()
    }

    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// Removes all rows, and keeps their memory for further ones.
    pub fn clear(&mut self) {
        self.bytes.clear();
        self.rows.clear();
        self.shared.clear();
    }

    /// Returns the rows in the order in which they were added.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = BatchRow<'_>> {
        let mut rest = &self.bytes[..];
        let mut shared = self.shared.iter();
        self.rows.iter().map_while(move |row| {
            let whole = rest.split_off(..row.bytes)?;
            let (key, value) = whole.split_at_checked(row.key_bytes)?;
            let shared = if row.is_shared { shared.next() } else { None };
            Some(BatchRow { table: row.table, window: row.window, key, value, shared, whole })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_come_back_in_order_with_their_own_shared_ends() {
        let text = |text: &'static str| move |bytes: &mut Vec<u8>| bytes.extend_from_slice(text.as_bytes());
        let mut batch = RowBatch::default();
        batch.put(Table::Pending, Window(0), b"dropped", b"row");
        batch.clear();
        batch.build_shared(Table::Messages, Window(3), text("a"), text("1"), &Bytes::from("x"));
        batch.put(Table::Users, Window(0), b"bb", b"");
        batch.build_shared(Table::Inbox, Window(4), text("c"), text(""), &Bytes::from("y"));
        let rows: Vec<_> = batch
            .iter()
            .map(|row| (row.table, row.window.0, row.key, row.value, row.shared.map(|shared| shared[0])))
            .collect();
        assert_eq!(
            rows,
            [
                (Table::Messages, 3, &b"a"[..], &b"1"[..], Some(b'x')),
                (Table::Users, 0, b"bb", b"", None),
                (Table::Inbox, 4, b"c", b"", Some(b'y')),
            ]
        );
    }
}
