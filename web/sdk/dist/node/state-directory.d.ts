/** A directory with the database of one device. The keys are not encrypted there, so only its owner may enter it. */
import type { Database, Storage } from '../storage.js';
export declare class StateDirectory implements Storage {
    #private;
    readonly locks: undefined;
    readonly factory: undefined;
    constructor(path: string);
    deviceName(user: string): Promise<string>;
    open(user: string, device: string, mayUpgrade: boolean): Promise<Database>;
}
