/** The timeline's table. Only the machine knows what its rows mean: `crates/client-json/src/machine/table.rs` has their layout. */
import type { StoreOperation } from './outputs.js';
export type Scan = Extract<StoreOperation, {
    type: 'scan';
}>;
export type TableChange = Extract<StoreOperation, {
    type: 'put_row' | 'delete_row' | 'delete_rows';
}>;
export declare function changeTable(table: IDBObjectStore, change: TableChange): void;
export declare function scan(table: IDBObjectStore, { start, end, limit, is_descending }: Scan): Promise<Uint8Array[]>;
/** Returns the results of scans as the machine takes them. */
export declare function joinScans(scans: readonly Uint8Array[][]): Uint8Array;
