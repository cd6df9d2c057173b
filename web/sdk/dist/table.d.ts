/** The timeline's table. Only the machine knows what its rows mean: `crates/client-web/src/table.rs` has their layout. */
/** A read of the first `limit` rows with `start <= key < end`, or of the last ones. Keys are hexadecimal. */
export interface Scan {
    type: 'scan';
    start: string;
    end: string;
    limit: number;
    is_descending: boolean;
}
export type TableChange = {
    type: 'put_row';
    key: string;
    row: string;
} | {
    type: 'delete_row';
    key: string;
} | {
    type: 'delete_rows';
    start: string;
    end: string;
};
export declare function changeTable(table: IDBObjectStore, change: TableChange): void;
export declare function scan(table: IDBObjectStore, { start, end, limit, is_descending }: Scan): Promise<Uint8Array[]>;
/** Returns the results of scans as the machine takes them. */
export declare function joinScans(scans: readonly Uint8Array[][]): Uint8Array;
