/**
 * The tables of a state directory's database. They have the rows of the browser's stores (`stores.ts`), as JSON in `row`.
 *
 * `user_version` is the layout. A change of the tables needs a new one, and a conversion here.
 */
import type { Sql } from './sql.js';
/** The device to which a database belongs. */
export interface Owner {
    user: string;
    device: string;
}
/**
 * Locks the database until it is closed, and returns its owner. An empty one gets its tables, and `first` as its owner.
 *
 * @throws `unsupported` for an unknown layout. The database is unchanged then.
 */
export declare function claim(sql: Sql, first: Owner): Owner;
