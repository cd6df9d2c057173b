/** Groups and presence. */
import { addToGroup } from './deprecated.js';
/** Groups and their administration. A change that was made already is no error. */
export class Groups {
    #ask;
    constructor(ask) {
        this.#ask = ask;
    }
    /** Creates a group, with the user as its owner. Returns its id. */
    async create(group) {
        return (await this.#ask('group', 'group_create', { ...group })).group;
    }
    invite(group, user) {
        return this.#change('group_invite', { group, user });
    }
    add(group, user) {
        return this.#change('group_add', { group, user });
    }
    remove(group, user) {
        return this.#change('group_remove', { group, user });
    }
    accept(group) {
        return this.#change('group_accept', { group });
    }
    leave(group) {
        return this.#change('group_leave', { group });
    }
    rename(group, name) {
        return this.#change('group_rename', { group, name });
    }
    describe(group, description) {
        return this.#change('group_describe', { group, description });
    }
    /** Changes the role of a member. A new `owner` replaces the user, who becomes an admin. */
    role(group, user, role) {
        return this.#change('group_role', { group, user, role });
    }
    policy(group, policy) {
        return this.#change('group_policy', { group, policy });
    }
    /** Lets every colleague join the group, and read its whole history. For admins. */
    open(group) {
        return this.#change('group_open', { group });
    }
    /** Ends that. The members stay, and so does the policy `open_history`. */
    close(group) {
        return this.#change('group_close', { group });
    }
    /** Opens the history to new members, and also to the present ones. For admins. */
    shareHistory(group) {
        return this.#change('group_share_history', { group });
    }
    /** Asks to join an open group. The user counts as invited until a member's device lets them in. Their messages wait that long. */
    join(group) {
        return this.#change('group_join', { group });
    }
    /** Returns the first of the users who wait to be let in. */
    async askers(group) {
        return (await this.#ask('roster', 'group_askers', { group })).items.map(({ user }) => user);
    }
    async get(group) {
        return addToGroup((await this.#ask('group', 'group', { group })));
    }
    /** Returns members and invited users, ascending by name. `next` is the `after` for the following ones. */
    async roster(group, limit, after) {
        const roster = await this.#ask('roster', 'roster', { group, limit, after });
        return { ...roster, members: roster.items };
    }
    async #change(command, fields) {
        await this.#ask('done', command, fields);
    }
}
/**
 * Presence of users. `group` is one that the user and all of them are members of; without it their direct conversations
 * with the user count.
 */
export class Presence {
    #ask;
    #look;
    constructor(ask, look) {
        this.#ask = ask;
        this.#look = look;
    }
    /** Reports these users by `presence` events until the next call. An empty list ends it. */
    async watch(users, group) {
        await this.#ask('done', 'presence', { users, group, watch: true });
    }
    /** Returns the present state. */
    look(users, group) {
        return this.#look(users, group);
    }
}
