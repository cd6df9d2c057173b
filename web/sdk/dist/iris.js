/** The client of an application. */
import { deleteDatabase, devicesOf } from './browser-database.js';
import { chooseStorage } from './choose-storage.js';
import { Commands, placeOf, withTarget } from './commands.js';
import * as old from './deprecated.js';
import { forgetDeviceName } from './device-name.js';
import { Emitter } from './emitter.js';
import { Encryption } from './encryption.js';
import { runExport } from './export.js';
import { Groups, Presence } from './features.js';
import { Files } from './files.js';
import { Remote } from './files/remote.js';
import { takeOver } from './former.js';
import { History } from './history.js';
import { PAGE_ITEMS_MAX, WINDOW_ITEMS } from './limits.js';
import { loadMachine } from './machine.js';
import { Notices } from './notices.js';
import { pointerOf } from './pointer.js';
import { reactionsAfterVote } from './polls.js';
import { onReturn } from './returns.js';
import { Quiet } from './quiet-hours.js';
import { gallery, mentions, search } from './search.js';
import { administrators } from './reports.js';
import { Sends } from './sends.js';
import { Tab } from './tabs.js';
import { wellFormed } from './text.js';
import { isSamePlace, Timeline } from './timeline.js';
import { Organisation } from './organisation.js';
import { Webhooks } from './webhooks.js';
/** A device of a user. */
export class Iris {
    user;
    device;
    /** Groups and their administration. */
    groups;
    presence;
    encryption;
    files;
    /** Incoming webhooks of groups. What they post comes as the notice `notice`. */
    webhooks;
    quietHours;
    /** The list of open groups, and the pictures of users and groups. */
    organisation;
    /** News that needs no confirmation. Later releases add names. */
    notices = {
        /** Calls the handler for each notice of that name, until the returned function is called. */
        on: (name, handler) => this.#notices.on(name, handler),
    };
    /** The user's devices. */
    devices = {
        list: async () => (await this.#commands.ask('devices', 'devices', {})).items.map(old.addToDevice),
        /** Gives a device a label for people: 1 to 64 bytes without control characters. */
        rename: async (device, label) => {
            await this.#commands.ask('done', 'device_rename', { device, name: label });
        },
        /** Ends a device for ever. If it is this one, the state becomes `stopped`. */
        revoke: async (device) => {
            await this.#commands.ask('done', 'device_revoke', { device });
        },
    };
    #database;
    #emitter;
    #notices = new Notices();
    #tab;
    #call = (name, given) => this.#tab.call(name, given);
    #commands = new Commands(this.#call);
    #sends;
    #history;
    #closed = new AbortController();
    #leave;
    #storage;
    #administrators;
    /** `true` once a handler has thrown under `stopOnError`. */
    #hasFailed = false;
    constructor(user, device, options, storage, database) {
        this.user = user;
        this.device = device;
        this.#database = database;
        this.#emitter = new Emitter(options.stopOnError ? (error) => this.#fail(error) : undefined);
        this.groups = new Groups((event, command, fields) => this.#commands.ask(event, command, fields));
        this.webhooks = new Webhooks(this.#commands, this.#call, options.url);
        this.quietHours = new Quiet(this.#commands);
        this.presence = new Presence((event, command, fields) => this.#commands.ask(event, command, fields), (users, group) => this.#presenceOf(users, group));
        const encryption = options.encryption ?? (database.heritage.isPlain ? false : {});
        this.encryption = new Encryption((event, command, fields) => this.#commands.ask(event, command, fields), () => this.#tab.call('waits', {}), encryption !== false);
        this.#sends = new Sends(this.#call, database, this.#emitter, encryption !== false);
        this.#history = new History(this.#commands, database, () => this.state.status === 'stopped');
        this.#storage = storage;
        const { locks } = storage;
        const send = options.fetch ?? ((url, request) => fetch(url, request));
        const remote = new Remote(options.url, options.fetch);
        this.#administrators = async (leftOut) => administrators(send, options.url, await options.token(), leftOut);
        this.organisation = new Organisation(send, options.url, user, () => options.token());
        this.#tab = new Tab({
            ...options,
            isBackground: options.background === true,
            fetchHistory: options.fetchHistory === true,
            database,
            remote,
            encryption: encryption && { ...encryption, waitForOldClients: options.waitForOldClients === true, invitationKey: options.invitationKey },
            locks,
            channel: locks ? new BroadcastChannel(database.heritage.tabs) : undefined,
            openSocket: options.openSocket ?? ((url) => new WebSocket(url)),
            ticker: options.ticker ?? new URL('./ticker.js', import.meta.url),
            emit: (event) => this.#emit(event),
            leaderChanged: () => void this.#sends.lookUp(),
        });
        this.files = new Files(database.files, remote, this.#call, this.#closed.signal);
        this.#leave = onReturn(() => void this.#tab.call('nudge', {}).catch(() => undefined));
    }
    /**
     * Opens the local database, connects, and reconnects until {@link close}. Resolves without waiting for the server.
     * Several tabs may have a client of the same user and device. They share one connection.
     *
     * The database of an earlier release is converted. One of a newer version is left as it is, and the error is `unsupported`.
     */
    static async connect(options) {
        // Only JavaScript can leave the name out: `Options` requires it, because released programs read it from there.
        if (options.device === undefined)
            return Iris.connectUnnamed(options);
        const storage = chooseStorage(options);
        await loadMachine(options.wasm);
        const database = await storage.open(options.user, options.device, options.background !== true);
        if (options.encryption)
            await database.endPlain();
        return new Iris(options.user, options.device, options, storage, database);
    }
    /**
     * Connects like {@link Iris.connect}, but the SDK names the device. It makes one name for each user and browser profile, or for
     * a state directory, keeps it until {@link Iris.forget}, and passes it to `token`.
     */
    static async connectUnnamed(options) {
        const device = await chooseStorage(options).deviceName(options.user);
        return Iris.connect({ ...options, device, token: () => options.token(device) });
    }
    /**
     * Deletes everything that this browser has stored of a user's devices. Open clients lose their database and stop, so
     * close them before. Under Node, delete the state directory instead.
     */
    static async forget(user, device, factory = indexedDB) {
        const devices = new Set([device, ...(await devicesOf(factory, user))]);
        await Promise.all([...devices].map((name) => deleteDatabase(factory, user, name)));
        await forgetDeviceName(factory, user);
    }
    /**
     * Sends what other devices of this user in this browser have not sent, and deletes their databases. For a browser that
     * got another device name. Devices that run in other tabs are left alone. Waits until this device is approved, because
     * the former ones may have the only keys.
     */
    async replaceFormerDevices() {
        await new Promise((resolve) => {
            const look = ({ status, encryption }) => {
                if (status !== 'live' && encryption?.status !== 'ready')
                    return;
                off();
                resolve();
            };
            const off = this.on('state', look);
            look(this.state);
        });
        const { user, device } = this;
        const send = (given) => this.#tab.call('send', given);
        await takeOver({ factory: this.#storage.factory, locks: this.#storage.locks, user, device, send });
    }
    /** Returns true if this client knows a command of `docs/reference/chat-json.md`, for example `group_create`. */
    can(command) {
        return this.#commands.has(command);
    }
    /** State of the connection. Changes come as `state` events. */
    get state() {
        return this.#tab.state;
    }
    /** Overload level of the server. Changes come as `load` notices. */
    get load() {
        return this.#tab.load;
    }
    /** Calls the handler for each event of that name, until the returned function is called. */
    on(name, handler) {
        return this.#emitter.on(name, handler);
    }
    /** Like `notices.on`, but only for the notices of release 0.3. */
    onNotice(name, handler) {
        return this.#notices.on(name, handler);
    }
    /** Iterates over all events from now on. An event counts as processed when the next one is requested. */
    events() {
        return this.#emitter.iterate();
    }
    /** Sends a message, connected or not. When it resolves the message is in the local database. */
    async send(given) {
        return this.#sends.message(given);
    }
    /**
     * Sends a text to the conversation of a message, once: a further call for the same message and `part` sends nothing new, also
     * after a crash. Await it in the handler, but not its `done`, which is a later event. Number several answers with `part`.
     *
     * The answer to a message that is older than 7 days fails, because the server could not tell whether it is a repetition.
     */
    async answer(message, text, part = 0) {
        return this.#sends.answer(message, text, part);
    }
    /**
     * Returns up to eight administrators for a report about `reported`, without that user and the own one. This is the server's word,
     * so show it before you send `reportText` to each. In a browser, only pages of the server's own origin get an answer.
     */
    async reportRecipients(reported) {
        return this.#administrators([this.user, reported]);
    }
    /**
     * Replaces the text of an own message, at most 30 times. An empty text removes the caption of a file. Like the next three, it goes
     * through the outbox and shows at once.
     */
    async edit(place, message, text) {
        return this.#sends.change(place, { command: 'edit', message: pointerOf(message), text: wellFormed(text) });
    }
    /** Sets all of this user's reactions to a message: at most 8, or none. */
    async react(place, message, emoji) {
        return this.#sends.change(place, { command: 'react', message: pointerOf(message), emoji: [...emoji] });
    }
    /** Votes for exactly these options of a poll, of which the first is 0. An empty list takes the vote back. Other reactions stay. */
    async vote(place, poll, options) {
        return this.react(place, poll, reactionsAfterVote(poll, this.user, options));
    }
    /** Deletes a message for everybody. Its author and the admins of its group may do so. */
    async delete(place, message) {
        return this.#sends.change(place, { command: 'delete', message: pointerOf(message) });
    }
    /**
     * Pins a message for everybody, or with `false` unpins it. In a group, the user needs the right to change its title. A conversation
     * has at most 16 pins, and a further one takes the place of the oldest. Other devices get the notice `pin`.
     */
    async pin(place, message, on = true) {
        // The type keeps the commands of release 0.3, which a program may have listed completely.
        return this.#sends.change(place, { command: 'pin', message: pointerOf(message), on });
    }
    /** Returns the pins, the last one first. Show one only if the timeline has a message with that `seq` and id. */
    async pins(place) {
        return (await this.#commands.ask('pins', 'pins', placeOf(place))).items;
    }
    /** Lets later messages disappear after 1 hour to 90 days, or with `null` stay. In a group only admins may do so. */
    async setTimer(place, seconds) {
        return this.#sends.change(place, { command: 'timer', seconds });
    }
    /** Opens a window on the timeline of a conversation. Close it when it is no longer shown. */
    timeline(place, { limit = WINDOW_ITEMS } = {}) {
        const watch = (changed) => {
            const ends = [
                this.onNotice('timeline_changed', (notice) => isSamePlace(notice, place) && changed()),
                this.onNotice('timeline_stale', changed),
                // Changes may have been missed between two leaders, and each leader begins with this event.
                this.on('state', changed),
            ];
            return () => {
                for (const end of ends)
                    end();
            };
        };
        return new Timeline({ read: (question) => this.items(place, question), watch }, limit);
    }
    /** Reads a part of a timeline from the device, connected or not. */
    async items(place, question = {}) {
        return this.#commands.ask('timeline', 'timeline', { ...placeOf(place), ...question });
    }
    /** Returns the conversations as the device has last known them, connected or not. The one with the latest item is the first. */
    async chats() {
        return (await this.#commands.ask('chats', 'chats', {})).items;
    }
    /**
     * Searches the stored items of one conversation or of all, regardless of case and accents. Leaving the loop ends the search.
     * `limit` bounds the hits of all batches together, and is at most 256.
     */
    async *search(text, { place, limit = PAGE_ITEMS_MAX } = {}) {
        yield* search(this.#call, text, place, limit);
    }
    /** Returns the stored unread messages that mention the user or all members, in one conversation or in all: the newest 256, oldest first. */
    mentions(place) {
        return mentions(this.#call, place);
    }
    /** Returns up to 256 stored messages of a conversation that have a file: the newest, or those before a `seq`. */
    gallery(place, { before, limit = PAGE_ITEMS_MAX } = {}) {
        return gallery(this.#call, place, before, limit);
    }
    /** Fetches and stores the next page of a conversation's history that the device lacks. */
    async fetchOlder(place) {
        await this.#commands.ask('done', 'fetch_history', placeOf(place));
    }
    /**
     * Writes a chat, or all of the user's data, as a ZIP file of JSON, HTML and files, which is not encrypted. It leaves out deleted content
     * and messages under a chat's timer. It waits for a connection. At the end `destination` is closed, and after a failure aborted.
     *
     * @throws `no_room`, `file_unwritable`, `cancelled`, `restored` or `unknown_conversation`.
     */
    export(destination, options = {}) {
        return runExport({ user: this.user, call: this.#call, files: this.files, closed: this.#closed.signal }, destination, options);
    }
    /** Returns the sends that wait for the server, and those that have failed and were not sent again or discarded. */
    async outbox() {
        return this.#sends.outbox();
    }
    /**
     * Sends a message that has failed again, as a new one. Returns its new number, or null if there is none to send.
     * A file becomes an upload again if the browser still has its copy. Then the result is null, and `transfer` notices follow.
     */
    resend(number) {
        return this.#tab.call('resend', { number });
    }
    /** Removes a message that has failed. */
    async discard(number) {
        await this.#tab.call('discard', { number });
    }
    /** Returns what restores of the server have lost and this device has not repeated. The list survives a reload. */
    losses() {
        return this.#tab.call('losses', {});
    }
    /** Sends a lost message as a new one, to the present members. Returns its new number, or null if there is none to send. */
    sendAgain(outboxNumber) {
        return this.#tab.call('sendAgain', { number: outboxNumber });
    }
    /** Forgets a lost message. */
    async discardLost(outboxNumber) {
        await this.#tab.call('say', { command: 'discard_lost', fields: { outbox_number: outboxNumber } });
    }
    /** Reads one page of history, ascending: at most 256 entries, the newest or the nearest before or after a `seq`. */
    async page(of, question = {}) {
        return this.#history.page(of, question);
    }
    /**
     * Reads pages of history: from the newest or from `before` back, or forward from `after`. Each page ascends. `limit`
     * bounds all pages together.
     */
    async *history(of, question = {}) {
        yield* this.#history.pages(of, question);
    }
    /**
     * Returns the newest messages before a `seq` that this device has stored, ascending. Does not wait for the server. As in the
     * history, they have their latest texts, and none is deleted or expired. A client that has stopped gives the first texts.
     */
    async stored(conversation, before = Number.MAX_SAFE_INTEGER, limit = PAGE_ITEMS_MAX) {
        return (await this.#history.stored(conversation, before, limit)).map(old.addToEntry);
    }
    /** Returns all conversations, ascending by id. Previews of encrypted messages can be missing until the state is `live`. */
    async conversations() {
        return this.#history.conversations();
    }
    /**
     * Marks everything up to this message as read, on all of the user's devices. The mark is kept until the server has it,
     * over reconnects and reloads.
     */
    async read(target, seq) {
        await this.#commands.ask('done', 'read', { ...withTarget(target), seq });
    }
    /** Returns the members who have received and read a message. */
    async receipts(target, seq) {
        return this.#commands.ask('receipts', 'receipts', { ...withTarget(target), seq });
    }
    /**
     * Changes the user's flags for a conversation. Those that are left out stay. Mentions get through `mute`, unless `mute_mentions` is set.
     * `mute_until` mutes until that time of the server. `mark_unread` stays until an application clears it.
     */
    async flag(target, flags) {
        await this.#commands.ask('done', 'flag', { ...withTarget(target), ...flags });
    }
    /** Reports that the user is writing or has stopped. May be called at each key press. Has no effect without a connection. */
    async typing(target, on) {
        await this.#tab.call('say', { command: 'typing', fields: { ...withTarget(target), on } });
    }
    /** Returns the users whom this one has blocked. Their messages in common groups still arrive. */
    async blocked() {
        const { items } = await this.#commands.ask('conversations', 'blocked', {});
        return items.flatMap((item) => ('with' in item ? item.with : []));
    }
    /** Refuses a user's direct messages, invitations and additions to groups, and declines the open invitations. The user can notice. */
    async block(user) {
        await this.#commands.ask('done', 'block', { user });
    }
    async unblock(user) {
        await this.#commands.ask('done', 'unblock', { user });
    }
    async settings() {
        return old.addToSettings(await this.#commands.ask('settings', 'settings', {}));
    }
    /** Changes some settings. Those that are left out stay. */
    async changeSettings(change) {
        await this.#commands.ask('done', 'settings', old.fromOldSettings(change));
    }
    /**
     * Waits until everything is sent, at most `deadlineMs`, and closes the connection and the database. Other tabs continue.
     * Returns the number of sends that are left for the next start.
     */
    async close(deadlineMs = 1_000) {
        this.#leave();
        this.#closed.abort();
        const unsettled = await this.#tab.close(deadlineMs);
        this.#emitter.end();
        this.#database.close();
        return unsettled;
    }
    async #emit(event) {
        const isLast = event.name === 'state' && event.value.status === 'closed';
        const isStopped = () => this.#hasFailed && !isLast;
        if (!isStopped() && this.#notices.deliver(event))
            return;
        for (const each of old.withOldEvents(event))
            if (!isStopped())
                await this.#emitter.emit(each);
        // An event is confirmed when this call returns, and the next one waits for that.
        if (isStopped())
            await new Promise(() => undefined);
    }
    /** Closes the client, and then throws the error of a handler where nothing catches it. */
    #fail(error) {
        if (this.#hasFailed) {
            console.error('iris: a further handler failed', error);
            return;
        }
        this.#hasFailed = true;
        const closing = this.#closed.signal.aborted ? Promise.resolve(0) : this.close(0);
        void closing.then(() => Promise.reject(error));
    }
    async #presenceOf(users, group) {
        const events = await this.#commands.events('presence', { users, group });
        return events.flatMap((event) => ('presence' in event ? old.addToPresence(event.presence) : []));
    }
}
