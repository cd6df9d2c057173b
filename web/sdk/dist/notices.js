/**
 * News for which the events of earlier releases have no name. Later releases add notices, and nothing to `Events`, so that
 * a program can handle all events. Notices need no confirmation, and do not come again after a restart.
 */
import { MACHINE_NOTICES } from './later-events.js';
const NAMES = [...MACHINE_NOTICES, 'transfer'];
/** The handlers of notices. */
export class Notices {
    #handlers = Object.fromEntries(NAMES.map((name) => [name, new Set()]));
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
