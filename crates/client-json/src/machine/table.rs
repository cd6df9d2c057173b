//! Rows of the timeline's table, as the TypeScript SDK stores and returns them.
//!
//! A stored row is the length of its key (4 bytes), the key, the length of its value (4 bytes), and the value. The result
//! of a scan is the number of its rows (4 bytes) and these rows. So JavaScript only joins bytes, which keeps a search fast.

use bytes::Bytes;
use iris_client_core::{Recognised, TableRow};

pub(super) fn pack(row: &TableRow) -> Vec<u8> {
    let mut packed = Vec::with_capacity(8 + row.key.len() + row.value.len());
    for field in [&row.key, &row.value] {
        packed.extend_from_slice(&(field.len() as u32).to_be_bytes());
        packed.extend_from_slice(field);
    }
    packed
}

/// Reads the results of scans, one after the other. `None` if they are malformed.
pub fn unpack_scans(mut bytes: Bytes) -> Option<Vec<Recognised>> {
    let mut scans = Vec::new();
    while !bytes.is_empty() {
        let mut rows = Vec::new();
        for _ in 0..number(&mut bytes)? {
            let key = field(&mut bytes)?;
            let value = field(&mut bytes)?;
            rows.push(TableRow { key, value });
        }
        scans.push(Recognised::Rows(rows));
    }
    Some(scans)
}

fn number(bytes: &mut Bytes) -> Option<usize> {
    let number = u32::from_be_bytes(*bytes.first_chunk::<4>()?);
    *bytes = bytes.slice(4..);
    Some(number as usize)
}

fn field(bytes: &mut Bytes) -> Option<Bytes> {
    let length = number(bytes)?;
    (length <= bytes.len()).then(|| bytes.split_to(length))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scans_are_read_as_their_rows_were_packed_and_cut_ones_are_refused() {
        let row = TableRow { key: Bytes::from_static(b"key"), value: Bytes::new() };
        let bytes = [vec![0, 0, 0, 0], vec![0, 0, 0, 2], pack(&row), pack(&row)].concat();
        let expected = vec![Recognised::Rows(Vec::new()), Recognised::Rows(vec![row.clone(), row])];
        assert_eq!(unpack_scans(bytes.clone().into()), Some(expected));
        assert_eq!(unpack_scans(Bytes::from(bytes).slice(..14)), None);
    }
}
