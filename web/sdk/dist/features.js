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
