/** The parts of the organisation that the server's HTTP API has: the list of open groups, and pictures. */
import type { Fetch } from './files/request.js';
/** An open group as the server lists it. */
export interface OpenGroup {
    group: string;
    title: string;
    description: string;
    members: number;
    /** Number of further users for whom it has room. */
    room: number;
    /** Each new colleague joins it. */
    default: boolean;
    /** After `removed`, only an admin can bring the user back. */
    relation: 'outside' | 'invited' | 'asking' | 'member' | 'removed';
}
export interface OpenGroups {
    groups: OpenGroup[];
    /** A region or a group has not answered, so that groups may be missing. */
    incomplete: boolean;
}
export declare class Organisation {
    #private;
    constructor(send: Fetch, socketUrl: string, user: string, token: () => string | Promise<string>);
    /** Lists the groups that every colleague may join with `groups.join`. Fails with `not_allowed` for a user who is none. */
    openGroups(): Promise<OpenGroups>;
    /** Lets a new colleague join the default groups, once. Call it when the user has keys. Returns `true` for a colleague. */
    arrive(): Promise<boolean>;
    /** Returns the picture of a user or a group. It is not encrypted. */
    picture(of: {
        user: string;
    } | {
        group: string;
    }): Promise<Blob | undefined>;
    /**
     * Replaces the user's picture, or that of a group. `null` removes it. The JPEG has at most 32 KiB and 512 pixels in each
     * direction, and is stored as it is, with any metadata.
     */
    setPicture(jpeg: Blob | null, group?: string): Promise<void>;
}
