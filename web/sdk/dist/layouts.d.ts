/**
 * Opens the local database, whatever its layout. An earlier layout is converted, and an unknown one is left as it is.
 *
 * | layout | written by |
 * |---|---|
 * | 1 | release 0.1 |
 * | 2 | no release; it is refused |
 * | 3 | no release; it is layout 4 without keys |
 * | 4 | release 0.2; it is layout 5 without timeline and files |
 * | 5 | later releases |
 */
/** Properties of a database that depend on the layout with which it began. */
export interface Heritage {
    /** The device is from before encryption, and its user has not turned it on. */
    isPlain: boolean;
    /** Name of the lock and the channel of the device's tabs. Tabs that cannot understand each other use different ones. */
    tabs: string;
}
/**
 * Opens a database in the present layout. Unless `mayUpgrade` is set, it has to have that layout already.
 *
 * @throws `unsupported` for an unknown layout, `database_failed` otherwise. The database is unchanged then.
 */
export declare function openEngine(factory: IDBFactory, name: string, user: string, locks: LockManager | undefined, mayUpgrade: boolean): Promise<IDBDatabase>;
/** Asks for no layout, because that request alone would make the tabs of an earlier release close their database. */
export declare function openUnchanged(factory: IDBFactory, name: string): Promise<IDBDatabase>;
export declare function readHeritage(engine: IDBDatabase): Promise<Heritage>;
