/** Incoming webhooks of groups. */
import { type Commands } from './commands.js';
import type { Call } from './host.js';
import type { Webhook } from './later-events.js';
/** The incoming webhooks of groups. Members list them, and admins change them. */
export declare class Webhooks {
    #private;
    constructor(commands: Commands, call: Call, socketUrl: string);
    /** Returns the webhooks of a group, oldest first. */
    list(group: string): Promise<Webhook[]>;
    /**
     * Adds a webhook, and returns its URL, which nobody can look up later. Whoever has it can post notices to the group. The
     * name has 1 to 64 bytes. The errors `webhook_exists`, `too_many_webhooks` and `webhooks_off` are special to this call.
     */
    add(group: string, name: string): Promise<string>;
    /** Removes a webhook. It is no error if the group has none of this name. */
    remove(group: string, name: string): Promise<void>;
}
