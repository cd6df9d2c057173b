/** Incoming webhooks of groups. */
import { fieldsOf } from './commands.js';
const SECRET_BYTES = 32;
/** The incoming webhooks of groups. Members list them, and admins change them. */
export class Webhooks {
    #commands;
    #call;
    #socketUrl;
    constructor(commands, call, socketUrl) {
        this.#commands = commands;
        this.#call = call;
        this.#socketUrl = socketUrl;
    }
    /** Returns the webhooks of a group, oldest first. */
    async list(group) {
        return (await this.#commands.ask('webhooks', 'webhooks', { group })).items;
    }
    /**
     * Adds a webhook, and returns its URL, which nobody can look up later. Whoever has it can post notices to the group. The
     * name has 1 to 64 bytes. The errors `webhook_exists`, `too_many_webhooks` and `webhooks_off` are special to this call.
     */
    async add(group, name) {
        const random = [...crypto.getRandomValues(new Uint8Array(SECRET_BYTES))];
        const events = await this.#call('ask', { command: 'webhook_with_secret', fields: { command: JSON.stringify({ webhook_add: { group, name } }), random } });
        // The machine does not know the server's address, so its URL is only a path.
        const url = new URL(fieldsOf('webhooks', events).url ?? '', new URL(this.#socketUrl, globalThis.location?.href));
        return url.href.replace(/^ws/, 'http');
    }
    /** Removes a webhook. It is no error if the group has none of this name. */
    async remove(group, name) {
        await this.#commands.ask('webhooks', 'webhook_remove', { group, name });
    }
}
