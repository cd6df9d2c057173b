/** Conversations as entries: the server's history and list, and the messages that this device has stored. */
import { fieldsOf } from './commands.js';
import * as old from './deprecated.js';
import { withOf } from './entries.js';
import { PAGE_ITEMS_MAX } from './limits.js';
import { lastStored, withPreview } from './previews.js';
export class History {
    #commands;
    #database;
    #isStopped;
    constructor(commands, database, isStopped) {
        this.#commands = commands;
        this.#database = database;
        this.#isStopped = isStopped;
    }
    async page(of, question) {
        const limit = Math.min(question.limit ?? PAGE_ITEMS_MAX, PAGE_ITEMS_MAX);
        const isBackward = question.after === undefined;
        let next = { ...question, limit };
        for (;;) {
            const events = await this.#commands.events('history', { ...of, ...next });
            const found = events.flatMap(entriesOf);
            const { more } = fieldsOf('history_end', events);
            // A page without entries would leave the caller no `seq` from which to go on.
            const skipped = found.length === 0 && more ? events.flatMap(seqOfWebhook) : [];
            if (skipped.length === 0) {
                const entries = await this.#withStoredTexts(isBackward ? found.slice(-limit) : found.slice(0, limit));
                return old.addToPage({ entries, more: more || found.length > limit });
            }
            // Whole pages pass many notices with few requests.
            const place = isBackward ? { before: Math.min(...skipped) } : { after: Math.max(...skipped) };
            next = { ...question, ...place, limit: PAGE_ITEMS_MAX };
        }
    }
    async *pages(of, question) {
        let left = question.limit ?? Number.POSITIVE_INFINITY;
        let place = { ...question };
        while (left > 0) {
            const page = await this.page(of, { ...place, limit: Math.min(left, PAGE_ITEMS_MAX) });
            const [first, last] = [page.entries[0], page.entries.at(-1)];
            if (!first || !last)
                return;
            yield page;
            left -= page.entries.length;
            if (!page.more)
                return;
            place = question.after === undefined ? { before: first.seq } : { after: last.seq };
        }
    }
    /** Returns the newest stored entries before a `seq` that are still there, ascending. */
    async stored(conversation, before, limit) {
        const read = await this.#database.messages(conversation, before, limit);
        const entries = await this.#current(read);
        const [oldest] = read;
        if (!oldest || entries.length === read.length)
            return entries;
        return [...(await this.stored(conversation, oldest.seq, limit - entries.length)), ...entries];
    }
    async conversations() {
        const { items } = await this.#commands.ask('conversations', 'conversations', {});
        const stored = await Promise.all(items.map((item) => lastStored(item, this.#database)));
        // One question gives the last items of all conversations. Only where an unsent message follows does it take another.
        const chats = stored.some(Boolean) ? (await this.#commands.ask('chats', 'chats', {})).items : [];
        const lastItems = new Map(chats.map(({ conversation, last }) => [conversation, last]));
        const summaries = [];
        for (const [at, summary] of items.entries()) {
            const entry = stored[at];
            const item = lastItems.get(summary.conversation);
            const [current] = !entry ? [] : item?.seq === entry.seq ? updated(entry, item) : await this.#current([entry]);
            summaries.push(old.addToSummary(withPreview(summary, current)));
        }
        return summaries;
    }
    /** Replaces the messages whose keys this device no longer has by what it has stored of them. */
    async #withStoredTexts(entries) {
        const copyOf = async ({ conversation, seq, id }) => (await this.#database.messages(conversation, seq + 1, 1)).filter((copy) => copy.seq === seq && copy.id === id && !lacksKey(copy));
        const copies = await this.#current((await Promise.all(entries.filter(lacksKey).map(copyOf))).flat());
        const bySeq = new Map(copies.map((copy) => [copy.seq, { ...copy, history: true }]));
        return entries.map((entry) => bySeq.get(entry.seq) ?? entry);
    }
    /**
     * Brings stored entries of one conversation up to date, which ascend. They are as they have arrived, and only the timeline
     * knows what has become of them. Its answers include all that the device has received.
     */
    async #current(entries) {
        if (this.#isStopped())
            return entries;
        const current = [];
        let items = new Map();
        let readUpTo = 0;
        for (const [at, entry] of entries.entries()) {
            if (entry.seq > readUpTo) {
                // `s` and a seq is the key of that place, whether or not it has an item.
                const question = { after: `s${entry.seq - 1}`, limit: Math.min(entries.length - at, PAGE_ITEMS_MAX) };
                const page = await this.#commands.ask('timeline', 'timeline', { ...withOf(entry), ...question });
                items = new Map(page.items.map((item) => [item.seq, item]));
                readUpTo = Math.max(...page.items.map(({ seq }) => seq ?? 0));
            }
            current.push(...updated(entry, items.get(entry.seq)));
        }
        return current;
    }
}
/** Returns an entry with the text that its item has now, or nothing if it is deleted or has expired. */
function updated(entry, item) {
    if (item?.type === 'deleted')
        return [];
    if ('change' in entry || entry.text === undefined)
        return [entry];
    // Only the timeline knows the end that the server has given to an own message. A plain text from an old release may have no item.
    if (item?.type !== 'message' || item.id !== entry.id)
        return entry.encrypted ? [] : [entry];
    const message = item.doubtful ? { ...entry, doubtful: item.doubtful } : entry;
    if (!item.edited)
        return [message];
    const { mentions: _, ...rest } = message;
    return [{ ...rest, text: item.text, edited: true, ...(item.mentions.length > 0 && { mentions: item.mentions }) }];
}
function lacksKey(entry) {
    return !('change' in entry) && (entry.unreadable === 'waiting' || entry.unreadable === 'no_key');
}
function entriesOf(event) {
    if ('message' in event)
        return [event.message];
    return 'member' in event ? [event.member] : [];
}
/** Returns the `seq` of a notice or of a change of the webhooks. They are no entries, because released programs know no such kind. */
function seqOfWebhook(event) {
    if ('notice' in event)
        return [event.notice.seq];
    if ('webhook_added' in event)
        return [event.webhook_added.seq];
    return 'webhook_removed' in event ? [event.webhook_removed.seq] : [];
}
