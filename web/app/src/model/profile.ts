/**
 * What this browser profile remembers beside messages: who is signed in, drafts, what was read. All tabs share it, and
 * tell each other of what they change.
 */

import { Iris } from '@iris/sdk';
import { KeptLinks } from './kept-links.js';
import { convertLayout1 } from './layout1.js';
import { INVITATION_KEY } from './notices.js';
import { withdraw } from './notify.js';
import type { Warning } from './warnings.js';

const NAME = 'iris-app';
const LAYOUT = 3;
const NAMES = 'display names';
/** The second part of the keys under which the preferences have the parts of drafts. */
const DRAFT_PARTS = 'parts of drafts';
const STORES = ['chats', 'drafts', 'preferences', 'warnings'] as const;

/** A user's sign-in on this browser profile. */
export interface Session {
  user: string;
  /** The token of a link. Empty for an account, whose tokens come from the server. */
  token: string;
  isAccount?: true;
  /** As the token says; random, made once per user and profile, where it does not. */
  device: string;
}

export interface Preferences {
  notifications: boolean;
  /** Notifications show neither sender, group nor text. */
  hideNames?: boolean;
  /** Notifications show no text. */
  hideText?: boolean;
  /** The language of the page, for the service worker. */
  language?: string;
  /** The person has said yes or no to notifications, and is not asked again. */
  wasAsked?: boolean;
  /** Time at which the person has put off the notice that nothing brings the messages back. */
  recoveryPostponedAt?: number;
  /** The recovery key was never shown. A server that knows nothing of it was restored from a backup. */
  hasUnwrittenKey?: boolean;
  /** The person wants no wrap under the password. Only the person or a proof ends this, never the server's word. */
  refusesPasswordWrap?: boolean;
  /** The ids of passkeys that have given this browser no wrapping key. */
  plainPasskeys?: string[];
  /** The user's other devices of which the person knows that they have the keys. */
  knownDevices?: string[];
  /** False for somebody who came from release 0.1, until they turn encryption on. Without it the SDK decides. */
  encrypts?: boolean;
  /** The person has declined the offer to turn encryption on. */
  wasOfferedEncryption?: boolean;
  sendWithEnter: boolean;
  /** The same for the keyboard on a phone's screen, which has no other key for a new line. */
  sendWithReturn?: boolean;
  /** The skin tone of emoji, from 1 to 5. */
  skinTone?: number;
}

/** Positions in a chat that never move back. */
export interface ChatMarks {
  /** Up to where this device has shown the conversation. */
  read: number;
  /** Up to where the others had it and had read it. */
  delivered: number;
  readByOthers: number;
  /** The last message that mentions the user. Earlier releases have not stored it. */
  mentionedAt?: number;
}

/** What a draft has beside its text and files: the keys of the items that it answers or edits, and the caption of the files. */
export interface DraftSubject {
  reply?: string;
  edit?: { key: string; text: string };
  caption?: string;
}

/** What the other tabs are told. */
export type Change =
  | { kind: 'draft'; user: string; chat: string; text: string }
  | { kind: 'draftPart'; user: string; chat: string; name: string; part: DraftSubject | undefined }
  | { kind: 'preferences'; user: string; preferences: Preferences }
  | { kind: 'encryption'; user: string }
  | { kind: 'signedIn'; user: string; device: string }
  | { kind: 'signedOut'; user: string };

/** The browser keeps nothing for this page. */
export class StorageMissing extends Error {}

/** The browser's data are from a version of Iris that this one does not know. They are unchanged. */
export class UnknownLayout extends Error {}

export class Profile {
  #engine: IDBDatabase;
  readonly #channel = typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel(NAME);

  private constructor(engine: IDBDatabase) {
    this.#engine = engine;
  }

  /** Opens the profile, and converts one of an earlier release. Calls `blocked` if that has to wait for another tab. */
  static async open(blocked?: () => void): Promise<Profile> {
    try {
      return new Profile(await openEngine(blocked));
    } catch (error) {
      if (error instanceof DOMException && error.name === 'VersionError') throw new UnknownLayout(error.message);
      throw new StorageMissing('IndexedDB cannot be opened', { cause: error });
    }
  }

  /** Calls back for each change that another tab makes. */
  listen(changed: (change: Change) => void): void {
    this.#channel?.addEventListener('message', ({ data }: MessageEvent<Change>) => changed(data));
  }

  async session(user: string): Promise<Session | undefined> {
    return answer((await this.#read('sessions')).get(user));
  }

  async users(): Promise<string[]> {
    return (await answer<IDBValidKey[]>((await this.#read('sessions')).getAllKeys())).map(String);
  }

  /** Signs in with a token; `device`: the one that it names. Without that the device stays the one it was. */
  async signIn(user: string, token: string, device: string | undefined): Promise<Session> {
    const former = await this.session(user);
    const session = { user, token, device: device ?? former?.device ?? newDevice() };
    await this.keep(session);
    this.#tell({ kind: 'signedIn', user, device: session.device });
    return session;
  }

  /** Remembers the session of an account, for which the server has set a cookie. */
  async signInToAccount(user: string, device: string): Promise<Session> {
    const session: Session = { user, token: '', device, isAccount: true };
    await this.keep(session);
    this.#tell({ kind: 'signedIn', user, device });
    return session;
  }

  /** Writes a session again, when the browser's storage was deleted under an open page. */
  async keep(session: Session): Promise<void> {
    await this.#write('sessions', (store) => store.put(session));
  }

  /** Deletes everything of a user in this browser: messages, drafts, what waits to be sent, notifications. */
  async signOut({ user, device }: Session): Promise<void> {
    void withdraw(user);
    new KeptLinks(user).clear();
    await this.#write('sessions', (store) => store.delete(user));
    // Other tabs let go of the user's messages; then they can be deleted.
    this.#tell({ kind: 'signedOut', user });
    await this.#write('chats', (store) => store.delete(ofUser(user)));
    await this.#write('drafts', (store) => store.delete(ofUser(user)));
    await this.#write('preferences', (store) => store.delete(user));
    await this.#write('preferences', (store) => store.delete([user, NAMES]));
    await this.#write('preferences', (store) => store.delete(draftPartsOf(user)));
    await this.#write('warnings', (store) => store.delete(user));
    await Iris.forget(user, device);
  }

  /** The marks of all chats of a user, by their keys. */
  marks(user: string): Promise<Map<string, ChatMarks>> {
    return this.#all<ChatMarks>('chats', user);
  }

  /** Moves marks forward; another tab may know more of one of them. */
  async mark(user: string, chat: string, marks: ChatMarks): Promise<void> {
    await this.#write('chats', (store) => {
      const request = store.get([user, chat]) as IDBRequest<ChatMarks | undefined>;
      request.onsuccess = () => {
        const known = request.result;
        const further = (name: keyof ChatMarks) => Math.max(marks[name] ?? 0, known?.[name] ?? 0);
        const merged = { read: further('read'), delivered: further('delivered'), readByOthers: further('readByOthers'), mentionedAt: further('mentionedAt') };
        store.put(merged, [user, chat]);
      };
    });
  }

  async forgetMarks(user: string): Promise<void> {
    await this.#write('chats', (store) => store.delete(IDBKeyRange.bound([user], [user, []])));
  }

  drafts(user: string): Promise<Map<string, string>> {
    return this.#all<string>('drafts', user);
  }

  /** Tells the other tabs what is being written; {@link keepDraft} keeps it. */
  shareDraft(user: string, chat: string, text: string): void {
    this.#tell({ kind: 'draft', user, chat, text });
  }

  async keepDraft(user: string, chat: string, text: string): Promise<void> {
    await this.#write('drafts', (store) => {
      if (text === '') store.delete([user, chat]);
      else store.put(text, [user, chat]);
      // Said so at once, it holds although the page goes.
      store.transaction.commit();
    });
  }

  /** Returns the parts of all drafts of a user, ascending by chat and name. */
  async draftParts(user: string): Promise<{ chat: string; name: string; part: DraftSubject | File }[]> {
    return answer((await this.#read('preferences')).getAll(draftPartsOf(user)));
  }

  /** Deletes the parts of drafts of users who are signed out. A sign-out by release 0.3 leaves them behind. */
  async dropOrphanedDraftParts(): Promise<void> {
    const keys = await answer((await this.#read('preferences')).getAllKeys());
    const owners = new Set(keys.flatMap((key) => (Array.isArray(key) && key[1] === DRAFT_PARTS ? [String(key[0])] : [])));
    for (const user of owners) {
      if (!(await this.session(user))) await this.#write('preferences', (store) => store.delete(draftPartsOf(user)));
    }
  }

  /** Keeps or deletes a part of a draft. Other tabs are told of all but a new file. */
  async keepDraftPart(user: string, chat: string, name: string, part: DraftSubject | File | undefined): Promise<void> {
    if (!(part instanceof File)) this.#tell({ kind: 'draftPart', user, chat, name, part });
    await this.#write('preferences', (store) => {
      if (part) store.put({ chat, name, part }, [user, DRAFT_PARTS, chat, name]);
      else store.delete([user, DRAFT_PARTS, chat, name]);
      store.transaction.commit();
    });
  }

  async preferences(user: string): Promise<Preferences> {
    const found = await answer<Partial<Preferences> | undefined>((await this.#read('preferences')).get(user));
    return { notifications: false, sendWithEnter: true, ...found };
  }

  async prefer(user: string, preferences: Preferences): Promise<void> {
    this.#tell({ kind: 'preferences', user, preferences });
    await this.#write('preferences', (store) => store.put(preferences, user));
  }

  /** Stores preferences with another choice of encryption. Other tabs are told afterwards, because they load again. */
  async chooseEncryption(user: string, preferences: Preferences): Promise<void> {
    await this.#write('preferences', (store) => store.put(preferences, user));
    this.#tell({ kind: 'encryption', user });
  }

  /** Returns the key of the user's invitation link, which is kept here until the client has stored it. */
  async invitationKey(user: string): Promise<string | undefined> {
    return answer((await this.#read('preferences')).get([user, INVITATION_KEY]));
  }

  async keepInvitationKey(user: string, key: string): Promise<void> {
    await this.#write('preferences', (store) => store.put(key, [user, INVITATION_KEY]));
  }

  async dropInvitationKey(user: string): Promise<void> {
    await this.#write('preferences', (store) => store.delete([user, INVITATION_KEY]));
  }

  /** Returns the display names that the user has last seen, by user name. */
  async names(user: string): Promise<ReadonlyMap<string, string>> {
    return (await answer<Map<string, string> | undefined>((await this.#read('preferences')).get([user, NAMES]))) ?? new Map();
  }

  async keepNames(user: string, names: ReadonlyMap<string, string>): Promise<void> {
    await this.#write('preferences', (store) => store.put(names, [user, NAMES]));
  }

  async warnings(user: string): Promise<Warning[]> {
    return (await answer<Warning[] | undefined>((await this.#read('warnings')).get(user))) ?? [];
  }

  async keepWarnings(user: string, warnings: readonly Warning[]): Promise<void> {
    await this.#write('warnings', (store) => store.put(warnings, user));
  }

  async #all<T>(name: (typeof STORES)[number], user: string): Promise<Map<string, T>> {
    const store = await this.#read(name);
    const [keys, values] = await Promise.all([
      answer<IDBValidKey[]>(store.getAllKeys(ofUser(user))),
      answer<T[]>(store.getAll(ofUser(user))),
    ]);
    return new Map(values.map((value, at) => [String((keys[at] as string[])[1]), value]));
  }

  #tell(change: Change): void {
    try {
      this.#channel?.postMessage(change);
    } catch (error) {
      // What this tab does counts all the same.
      console.error('iris: the other tabs cannot be told', error);
    }
  }

  async #read(name: string): Promise<IDBObjectStore> {
    return (await this.#transaction(name, 'readonly')).objectStore(name);
  }

  async #write(name: string, work: (store: IDBObjectStore) => void): Promise<void> {
    const transaction = await this.#transaction(name, 'readwrite');
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error);
      work(transaction.objectStore(name));
    });
  }

  /** The browser, or a person who tidies up, may have deleted the database under the open page: it is made anew. */
  async #transaction(name: string, mode: IDBTransactionMode): Promise<IDBTransaction> {
    try {
      return this.#engine.transaction(name, mode);
    } catch {
      this.#engine = await openEngine();
      return this.#engine.transaction(name, mode);
    }
  }
}

async function openEngine(blocked?: () => void): Promise<IDBDatabase> {
  const opening = indexedDB.open(NAME, LAYOUT);
  opening.onblocked = () => blocked?.();
  opening.onupgradeneeded = ({ oldVersion }) => {
    const engine = opening.result;
    if (!engine.objectStoreNames.contains('sessions')) engine.createObjectStore('sessions', { keyPath: 'user' });
    for (const name of STORES) if (!engine.objectStoreNames.contains(name)) engine.createObjectStore(name);
    if (oldVersion === 1) convertLayout1(opening.transaction as IDBTransaction);
  };
  const engine = await answer(opening);
  engine.onversionchange = () => engine.close();
  return engine;
}

/** All keys `[user, …]`. */
function ofUser(user: string): IDBKeyRange {
  return IDBKeyRange.bound([user], [user, []]);
}

function draftPartsOf(user: string): IDBKeyRange {
  return IDBKeyRange.bound([user, DRAFT_PARTS], [user, DRAFT_PARTS, []]);
}

export function newDevice(): string {
  const random = crypto.getRandomValues(new Uint8Array(8));
  return `web-${Array.from(random, (byte) => byte.toString(16).padStart(2, '0')).join('')}`;
}

function answer<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
