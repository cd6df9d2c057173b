/** Groups and presence. */

import type { CommandFields } from './command-fields.js';
import type { Answers } from './commands.js';
import { addToGroup } from './deprecated.js';
import type { Group, Policy, PresenceState, Role, RosterItem } from './events.js';

/** Runs a command and returns the fields of the event that answers it. */
export type Ask = <Name extends keyof Answers, Command extends keyof CommandFields>(
  event: Name,
  command: Command,
  fields: CommandFields[Command],
) => Promise<Answers[Name]>;

export interface NewGroup {
  name: string;
  description?: string;
  /** Members from the start if the policy has `admins_add`, otherwise invited users. */
  members?: string[];
  policy?: Policy[];
}

/** Groups and their administration. A change that was made already is no error. */
export class Groups {
  readonly #ask: Ask;

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  /** Creates a group, with the user as its owner. Returns its id. */
  async create(group: NewGroup): Promise<string> {
    return (await this.#ask('group', 'group_create', { ...group })).group;
  }

  invite(group: string, user: string): Promise<void> {
    return this.#change('group_invite', { group, user });
  }

  add(group: string, user: string): Promise<void> {
    return this.#change('group_add', { group, user });
  }

  remove(group: string, user: string): Promise<void> {
    return this.#change('group_remove', { group, user });
  }

  accept(group: string): Promise<void> {
    return this.#change('group_accept', { group });
  }

  leave(group: string): Promise<void> {
    return this.#change('group_leave', { group });
  }

  rename(group: string, name: string): Promise<void> {
    return this.#change('group_rename', { group, name });
  }

  describe(group: string, description: string): Promise<void> {
    return this.#change('group_describe', { group, description });
  }

  /** Changes the role of a member. A new `owner` replaces the user, who becomes an admin. */
  role(group: string, user: string, role: Role): Promise<void> {
    return this.#change('group_role', { group, user, role });
  }

  policy(group: string, policy: Policy[]): Promise<void> {
    return this.#change('group_policy', { group, policy });
  }

  /** Lets every colleague join the group, and read its whole history. For admins. */
  open(group: string): Promise<void> {
    return this.#change('group_open', { group });
  }

  /** Ends that. The members stay, and so does the policy `open_history`. */
  close(group: string): Promise<void> {
    return this.#change('group_close', { group });
  }

  /** Opens the history to new members, and also to the present ones. For admins. */
  shareHistory(group: string): Promise<void> {
    return this.#change('group_share_history', { group });
  }

  /** Asks to join an open group. The user counts as invited until a member's device lets them in. Their messages wait that long. */
  join(group: string): Promise<void> {
    return this.#change('group_join', { group });
  }

  /** Returns the first of the users who wait to be let in. */
  async askers(group: string): Promise<string[]> {
    return (await this.#ask('roster', 'group_askers', { group })).items.map(({ user }) => user);
  }

  async get(group: string): Promise<Group> {
    return addToGroup((await this.#ask('group', 'group', { group })) as Group);
  }

  /** Returns members and invited users, ascending by name. `next` is the `after` for the following ones. */
  async roster(
    group: string,
    limit: number,
    after?: string,
  ): Promise<{
    items: RosterItem[];
    /** @deprecated Use `items`. */
    members: RosterItem[];
    next: string | null;
  }> {
    const roster = await this.#ask('roster', 'roster', { group, limit, after });
    return { ...roster, members: roster.items };
  }

  async #change<Name extends keyof CommandFields>(command: Name, fields: CommandFields[Name]): Promise<void> {
    await this.#ask('done', command, fields);
  }
}

/**
 * Presence of users. `group` is one that the user and all of them are members of; without it their direct conversations
 * with the user count.
 */
export class Presence {
  readonly #ask: Ask;
  readonly #look: (users: string[], group?: string) => Promise<PresenceState[]>;

  constructor(ask: Ask, look: (users: string[], group?: string) => Promise<PresenceState[]>) {
    this.#ask = ask;
    this.#look = look;
  }

  /** Reports these users by `presence` events until the next call. An empty list ends it. */
  async watch(users: string[], group?: string): Promise<void> {
    await this.#ask('done', 'presence', { users, group, watch: true });
  }

  /** Returns the present state. */
  look(users: string[], group?: string): Promise<PresenceState[]> {
    return this.#look(users, group);
  }
}
