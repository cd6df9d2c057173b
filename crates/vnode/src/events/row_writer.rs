//! The destination of the rows that events write.

use bytes::Bytes;
use iris_tables::{MemTable, Table, Window};

/// Destination for the rows that an event writes. It is a memory table, or an adapter that passes the rows to a
/// callback.
pub trait RowWriter {
    fn put(&mut self, table: Table, window: Window, key: &[u8], value: &[u8]);

    /// Receives a row whose value is `value` followed by `shared`. The row may keep a reference to `shared` instead of
    /// copying it.
    fn put_shared(&mut self, table: Table, window: Window, key: &[u8], value: &[u8], shared: &Bytes);
}

impl RowWriter for MemTable {
    fn put(&mut self, table: Table, window: Window, key: &[u8], value: &[u8]) {
        Self::put(self, table, window, key, value);
    }

    fn put_shared(&mut self, table: Table, window: Window, key: &[u8], value: &[u8], shared: &Bytes) {
        Self::put_shared(self, table, window, key, value, shared);
    }
}
