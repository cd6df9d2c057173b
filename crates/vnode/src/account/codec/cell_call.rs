//! The calls for one cell as bytes.

use bytes::{BufMut, Bytes};
use iris_types::CellId;

use super::Field;
use crate::account::cell_call::{CellCall, CellRow};
use crate::account::shard::{Shard, WordSearch};
use crate::account::weights::{UserCursor, Weights};
use crate::account::words::Words;
use crate::codec::{Malformed, Reader};

value!(CellId, |value, into| into.put_u16(value.0), |reader| crate::home::read_cell(reader));
value!(Shard, |value, into| into.put_u8(value.0), |reader| {
    let number = reader.u8()?;
    Self::all().find(|shard| shard.0 == number).ok_or(reader.malformed())
});
value!(Words, |value, into| value.0.put(into), |reader| String::read(reader).map(Self));

record!(WordSearch: wanted, word, from, rows, after);
record!(UserCursor: vnode, after);
record!(Weights: cells);

whole!(Weights, "weights of cells");

variants!(CellRow: 1 Weights, 2 Rebalancing);
variants!(CellCall:
    1 ReadSettings,
    2 CopySettings { changes },
    3 Record { entry },
    4 ReadAudit { before },
    5 List { user, words },
    6 ReadUsers { shard, after },
    7 Search { shard, search },
    8 ReadRow { row },
    9 WriteRow { row, value },
    10 Place { user },
    11 ScanUsers { from },
    12 CountCells { vnode },
    13 Index { manager, user },
    14 ReadIndex { shard, manager, after },
    22 ReadExternalId { id },
    23 WriteExternalId { id, user },
    30 IndexOpenGroup { group },
    31 ReadOpenGroups { after }
);
