/** The timeline's table. Only the machine knows what its rows mean: `crates/client-json/src/machine/table.rs` has their layout. */
import { bytesOf } from './bytes.js';
import { answer } from './requests.js';
export function changeTable(table, change) {
    if (change.type === 'put_row')
        table.put(bytesOf(change.row), change.key);
    else if (change.type === 'delete_row')
        table.delete(change.key);
    else if (change.start < change.end)
        table.delete(IDBKeyRange.bound(change.start, change.end, false, true));
}
export async function scan(table, { start, end, limit, is_descending }) {
    const rangeFrom = (first) => IDBKeyRange.bound(first, end, false, true);
    if (!is_descending)
        return answer(table.getAll(rangeFrom(start), limit));
    // `getAll` only ascends, and a cursor needs an event for each row. So a cursor only jumps to the first of them.
    const request = table.openKeyCursor(rangeFrom(start), 'prev');
    let cursor = await answer(request);
    if (!cursor)
        return [];
    if (limit > 1) {
        cursor.advance(limit - 1);
        cursor = await answer(request);
    }
    return (await answer(table.getAll(rangeFrom(cursor?.key ?? start)))).reverse();
}
/** Returns the results of scans as the machine takes them. */
export function joinScans(scans) {
    const joined = new Uint8Array(scans.flat().reduce((length, row) => length + row.length, 4 * scans.length));
    let at = 0;
    for (const rows of scans) {
        new DataView(joined.buffer).setUint32(at, rows.length);
        at += 4;
        for (const row of rows) {
            joined.set(row, at);
            at += row.length;
        }
    }
    return joined;
}
