/** The parts of the organisation that the server's HTTP API has: the list of open groups, and pictures. */
import { IrisError } from './error.js';
export class Organisation {
    #post;
    constructor(send, socketUrl, user, token) {
        this.#post = async (path, fields) => {
            const address = new URL(`/api/v1/${path}`, new URL(socketUrl, globalThis.location?.href).href.replace(/^ws/, 'http')).href;
            const headers = { Authorization: `Bearer ${await token()}`, 'Content-Type': 'application/json' };
            const response = await send(address, { method: 'POST', headers, body: JSON.stringify({ user, ...fields }), redirect: 'error' }).catch(() => undefined);
            const answer = (await response?.json().catch(() => undefined));
            if (response?.ok && answer)
                return answer;
            const detail = answer?.detail ?? 'the server has not answered: is it reachable, and new enough?';
            if (response?.status === 403)
                throw new IrisError('not_allowed', detail, false);
            throw response?.status === 400 ? new IrisError('invalid_body', detail, false) : new IrisError('unavailable', detail, true);
        };
    }
    /** Lists the groups that every colleague may join with `groups.join`. Fails with `not_allowed` for a user who is none. */
    async openGroups() {
        const all = { groups: [], incomplete: false };
        let after;
        while (after !== null) {
            const page = await this.#post('groups/open', { after });
            all.groups.push(...page.groups);
            all.incomplete ||= page.incomplete;
            after = page.next;
        }
        return all;
    }
    /** Lets a new colleague join the default groups, once. Call it when the user has keys. Returns `true` for a colleague. */
    async arrive() {
        return (await this.#post('groups/arrive', {})).colleague;
    }
    /** Returns the picture of a user or a group. It is not encrypted. */
    async picture(of) {
        const { jpeg } = await this.#post('pictures/read', { of });
        return jpeg === null ? undefined : new Blob([Uint8Array.from(atob(jpeg), (char) => char.charCodeAt(0))], { type: 'image/jpeg' });
    }
    /**
     * Replaces the user's picture, or that of a group. `null` removes it. The JPEG has at most 32 KiB and 512 pixels in each
     * direction, and is stored as it is, with any metadata.
     */
    async setPicture(jpeg, group) {
        const bytes = jpeg && new Uint8Array(await jpeg.arrayBuffer());
        await this.#post('pictures/set', { group, jpeg: bytes && btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')) });
    }
}
