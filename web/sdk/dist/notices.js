/**
 * News for which the events of earlier releases have no name. Later releases add names here, and none to `Events`, so that
 * a program can handle all events. Notices need no confirmation, and do not come again after a restart.
 */
/** The handlers of notices. */
export class Notices {
    #handlers = {
        keys_changed: new Set(),
        cannot_read: new Set(),
        lost: new Set(),
        brought_back: new Set(),
        loss_ended: new Set(),
        repeated: new Set(),
        load: new Set(),
        timeline_changed: new Set(),
        timeline_stale: new Set(),
        edited: new Set(),
        reaction: new Set(),
        deleted: new Set(),
        timer: new Set(),
        fetching: new Set(),
        transfer: new Set(),
        notice: new Set(),
        webhook_added: new Set(),
        webhook_removed: new Set(),
    };
    /** Calls the handler for each notice of that name, until the returned function is called. */
    on(name, handler) {
        this.#handlers[name].add(handler);
        return () => void this.#handlers[name].delete(handler);
    }
    /** Calls the handlers if the news is a notice. Returns false if it is an event. */
    deliver({ name, value }) {
        if (!Object.hasOwn(this.#handlers, name))
            return false;
        for (const handler of [...this.#handlers[name]]) {
            try {
                handler(value);
            }
            catch (error) {
                console.error('iris: a handler failed', error);
            }
        }
        return true;
    }
}
