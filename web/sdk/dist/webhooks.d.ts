/** Incoming webhooks of groups, and what they post. */
import { type Commands } from './commands.js';
import type { Call } from './host.js';
export interface Webhook {
    name: string;
    added_by: string;
    added_at: number;
}
/** The fields that a notice has in common with a change of the webhooks. */
export interface WebhookEntry {
    id: string;
    conversation: string;
    seq: number;
    group: string;
    group_name?: string;
    /** The name of the webhook. */
    webhook: string;
    sent_at: number;
}
/** A text that was posted to a webhook. It is not end-to-end encrypted, and the server could have made it up. */
export interface WebhookNotice extends WebhookEntry {
    text: string;
    expires_at?: number;
}
/** The admin `by` has added or removed a webhook. */
export interface WebhookChange extends WebhookEntry {
    by: string;
}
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
