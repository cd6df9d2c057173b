/** Groups and presence. */
import type { CommandFields } from './command-fields.js';
import type { Answers } from './commands.js';
import type { Group, Policy, PresenceState, Role, RosterItem } from './events.js';
/** Runs a command and returns the fields of the event that answers it. */
export type Ask = <Name extends keyof Answers, Command extends keyof CommandFields>(event: Name, command: Command, fields: CommandFields[Command]) => Promise<Answers[Name]>;
export interface NewGroup {
    name: string;
    description?: string;
    /** Members from the start if the policy has `admins_add`, otherwise invited users. */
    members?: string[];
    policy?: Policy[];
}
/** Groups and their administration. A change that was made already is no error. */
export declare class Groups {
    #private;
    constructor(ask: Ask);
    /** Creates a group, with the user as its owner. Returns its id. */
    create(group: NewGroup): Promise<string>;
    invite(group: string, user: string): Promise<void>;
    add(group: string, user: string): Promise<void>;
    remove(group: string, user: string): Promise<void>;
    accept(group: string): Promise<void>;
    leave(group: string): Promise<void>;
    rename(group: string, name: string): Promise<void>;
    describe(group: string, description: string): Promise<void>;
    /** Changes the role of a member. A new `owner` replaces the user, who becomes an admin. */
    role(group: string, user: string, role: Role): Promise<void>;
    policy(group: string, policy: Policy[]): Promise<void>;
    /** Lets every colleague join the group, and read its whole history. For admins. */
    open(group: string): Promise<void>;
    /** Ends that. The members stay, and so does the policy `open_history`. */
    close(group: string): Promise<void>;
    /** Opens the history to new members, and also to the present ones. For admins. */
    shareHistory(group: string): Promise<void>;
    /** Asks to join an open group. The user counts as invited until a member's device lets them in. Their messages wait that long. */
    join(group: string): Promise<void>;
    /** Returns the first of the users who wait to be let in. */
    askers(group: string): Promise<string[]>;
    get(group: string): Promise<Group>;
    /** Returns members and invited users, ascending by name. `next` is the `after` for the following ones. */
    roster(group: string, limit: number, after?: string): Promise<{
        items: RosterItem[];
        /** @deprecated Use `items`. */
        members: RosterItem[];
        next: string | null;
    }>;
}
/**
 * Presence of users. `group` is one that the user and all of them are members of; without it their direct conversations
 * with the user count.
 */
export declare class Presence {
    #private;
    constructor(ask: Ask, look: (users: string[], group?: string) => Promise<PresenceState[]>);
    /** Reports these users by `presence` events until the next call. An empty list ends it. */
    watch(users: string[], group?: string): Promise<void>;
    /** Returns the present state. */
    look(users: string[], group?: string): Promise<PresenceState[]>;
}
