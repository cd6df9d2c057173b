//! Prefixes of keys: the part that names a user or a conversation. The filter of a run contains the prefixes of its
//! keys, so that a lookup for a user skips runs without rows of that user.

use iris_types::Timestamp;

use crate::{Table, Window};

/// Length in bytes of a conversation id, and also of a message id.
const ID_BYTES: usize = 16;

/// Returns the prefix of a key for Bloom filters, which is usually the row's user or conversation. In
/// [`Table::MessageIds`] it is the message id, and in [`Table::ConversationLists`] the user and the conversation
/// together. Returns `None` in [`Table::Pending`], which is always read as a whole.
pub(crate) fn prefix_of(table: Table, key: &[u8]) -> Option<&[u8]> {
    // A key without a zero byte consists of a name only.
    (table != Table::Pending).then(|| whole_prefix(table, key).unwrap_or(key))
}

/// Returns the prefix that all keys from `from` up to `to`, excluding `to`, have in common. Returns `None` if they may
/// have different prefixes.
pub(crate) fn prefix_of_range<'a>(table: Table, from: &'a [u8], to: &[u8]) -> Option<&'a [u8]> {
    let prefix = whole_prefix(table, from)?;
    let (last, front) = prefix.split_last()?;
    let is_next_prefix =
        to.split_last().is_some_and(|(end, same)| same == front && last.checked_add(1) == Some(*end));
    (is_next_prefix || to.starts_with(prefix)).then_some(prefix)
}

/// Returns the prefix of a key, or `None` if the key is too short to contain a complete one or the table has no
/// prefixes. An id is complete with 16 bytes, and a name with its terminating zero byte.
fn whole_prefix(table: Table, key: &[u8]) -> Option<&[u8]> {
    let length = match table {
        Table::Pending => return None,
        Table::Messages | Table::MessageIds | Table::Conversations | Table::KeyEvents | Table::Files => {
            ID_BYTES
        }
        Table::Users | Table::Inbox | Table::UserKeys => name_bytes(key)?,
        Table::ConversationLists => name_bytes(key)? + ID_BYTES,
    };
    key.get(..length)
}

/// Returns the part of a key under which a memory table indexes its row. The state of a user, a direct conversation or an
/// item of a list is in rows whose keys differ only in their last byte. That byte is left out, so that one lookup finds all.
pub(crate) const fn indexed_part(table: Table, key: &[u8]) -> &[u8] {
    match (table, key) {
        (Table::Users | Table::ConversationLists, [front @ .., _]) => front,
        (Table::Conversations, [id @ .., _]) if id.len() == ID_BYTES => id,
        _ => key,
    }
}

/// Returns the length of the user's name at the start of a key, with the zero byte that ends it. `None` if there is no
/// zero byte.
fn name_bytes(key: &[u8]) -> Option<usize> {
    key.iter().position(|byte| *byte == 0).map(|end| end + 1)
}

/// Returns the time window of a row if its key shows it, so that a lookup can skip other windows. Only keys of
/// [`Table::MessageIds`] do, because they begin with a time. `None` for other tables.
pub(crate) fn window_of(table: Table, key: &[u8]) -> Option<Window> {
    let time = key.first_chunk::<6>().filter(|_| table == Table::MessageIds)?;
    let ms = time.iter().fold(0, |ms, byte| ms << 8 | u64::from(*byte));
    Some(table.window(Window::of(Timestamp(ms))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn range_of_one_prefix_is_recognised() {
        let inbox = |from: &'static [u8], to: &[u8]| prefix_of_range(Table::Inbox, from, to);
        assert_eq!(inbox(b"al\x001", b"al\x009"), Some(&b"al\0"[..]));
        assert_eq!(inbox(b"al\x001", b"al\x01"), Some(&b"al\0"[..]));
        assert_eq!(inbox(b"al\x001", b"al\x02"), None);
        assert_eq!(inbox(b"al\x001", b"bo\x001"), None);
        assert_eq!(inbox(b"al", b"alice\0"), None, "there may be others whose names begin with al");
        assert_eq!(inbox(b"", b"z"), None);
        assert_eq!(prefix_of_range(Table::Pending, b"a", b"a1"), None);
        let of_list = |from: &'static [u8], to: &[u8]| prefix_of_range(Table::ConversationLists, from, to);
        let one = b"al\0conversation 001\0";
        assert_eq!(of_list(one, b"al\0conversation 001\x02"), Some(&one[..19]));
        assert_eq!(of_list(one, b"al\x01"), None, "there may be other conversations behind this one");
        assert_eq!(of_list(b"al\0", b"al\x01"), None, "a whole list has many prefixes");
    }
}
