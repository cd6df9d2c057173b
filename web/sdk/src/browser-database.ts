/**
 * The local database of one device, in IndexedDB.
 *
 * Each list of operations is one transaction with durability `strict`, so it is on the disk when `apply` resolves. All
 * tabs of a browser profile share the database. Only the tab that holds the connection writes, and only it reads the keys.
 */

import { IrisError } from './error.js';
import type { Entry, With } from './events.js';
import { BrowserFileStore, FILE_STORES } from './files/store.js';
import { isFrozen, watchFreezing } from './freezing.js';
import { decryptKey, encryptKey, makeStorageKey, type StoredKey } from './keys.js';
import { openEngine, openUnchanged, readHeritage, type Heritage } from './layouts.js';
import { PASSING_EVENTS_MAX } from './limits.js';
import type { Recognised, Restored, Settled, StoreOperation, Undelivered, Unsent } from './machine.js';
import { abort, answer, completion } from './requests.js';
import type { Database } from './storage.js';
import { applyOne, eventOf, isRead, isShown, keptKey, plain, putTargets, skipFormer, STORES, withFrom, withLastPositions } from './stores.js';
import type { FailedSend, KnownSend, Read, StoredEntry } from './stores.js';
import { scan } from './table.js';
import type { NamedEvent } from './types.js';
import { entriesOf, type Waiting, type WaitingRow, WaitingRows } from './waiting.js';

/** The right to write. Each tab that begins to lead takes the next number. */
interface Leadership {
  number: number;
  storageKey: CryptoKey;
}

/** Values of keys by their names. Null stands for a deletion. */
type EncryptedKeys = (readonly [string, StoredKey | null])[];

export class BrowserDatabase implements Database {
  readonly files = new BrowserFileStore((mode, durability) => this.#transaction(FILE_STORES, mode, durability));
  readonly #factory: IDBFactory;
  #engine: IDBDatabase;
  /** The result of opening the database again, from the loss of its connection until the next leader begins. */
  #reopened: Promise<boolean> | undefined;
  #isReopening = false;
  #isClosed = false;
  /** The transactions that have not ended. */
  readonly #running = new Set<IDBTransaction>();
  readonly #endWatch = watchFreezing({ freeze: () => this.#running.size > 0 && this.#letGo(), resume: () => void this.reopen() });
  /** `former` may have ids. */
  #hasFormer = true;
  #leadership: Leadership | undefined;

  private constructor(
    factory: IDBFactory,
    engine: IDBDatabase,
    readonly heritage: Heritage,
  ) {
    this.#factory = factory;
    this.#engine = this.#watched(engine);
  }

  /** Opens the database of a device. Creates it, or converts one of an earlier release. */
  static async open(factory: IDBFactory, user: string, device: string, locks?: LockManager, mayUpgrade = true): Promise<BrowserDatabase> {
    const engine = await openEngine(factory, databaseName(user, device), user, locks, mayUpgrade);
    return new BrowserDatabase(factory, engine, await readHeritage(engine));
  }

  async endPlain(): Promise<void> {
    if (!this.heritage.isPlain) return;
    this.heritage.isPlain = false;
    const transaction = this.#transaction(['counters'], 'readwrite');
    transaction.objectStore('counters').put(this.heritage, 'heritage');
    await completion(transaction);
  }

  async restore(): Promise<Restored> {
    const { storageKey } = await this.#lead();
    const transaction = this.#transaction(STORES, 'readonly');
    const store = (name: (typeof STORES)[number]) => transaction.objectStore(name);
    const [cursor, fingerprint, base, lastNumber, unsent, settled, waiting, targets, readMarks, keys, former] = await Promise.all([
      answer<number | undefined>(store('counters').get('cursor')),
      answer<number | null | undefined>(store('counters').get('fingerprint')),
      answer<number | undefined>(store('counters').get('base')),
      answer<number | undefined>(store('counters').get('lastNumber')),
      answer<Unsent[]>(store('unsent').getAll()),
      answer<Settled[]>(store('settled').getAll()),
      answer<WaitingRow[]>(store('waiting').getAll()),
      entries<With>(store('targets')),
      entries<number>(store('readMarks')),
      entries<StoredKey>(store('keys')),
      answer(store('former').getAllKeys(null, 1)),
    ]);
    this.#hasFormer = former.length > 0;
    const whole = async (entry: Waiting, row: WaitingRow): Promise<Undelivered[]> => {
      if ('event' in entry) return [entry];
      const found = await answer<StoredEntry | undefined>(store('messages').get([entry.conversation, entry.seq]));
      // Release 0.3 erases a message without looking for it among the earlier ones of a row.
      if (!found && entry.offset === row.offset) throw new IrisError('database_failed', 'an undelivered message is missing');
      return found ? [{ offset: entry.offset, event: eventOf(found) }] : [];
    };
    const undelivered = (await Promise.all(waiting.flatMap((row) => entriesOf(row).map((entry) => whole(entry, row))))).flat();
    return {
      cursor: cursor ?? 0,
      fingerprint: fingerprint ?? null,
      base: base ?? 0,
      last_number: lastNumber ?? 0,
      unsent,
      settled,
      undelivered,
      targets,
      read_marks: readMarks.map(([key, upTo]) => [withFrom(key), upTo]),
      keys: await Promise.all(keys.map(async ([name, key]): Promise<[string, string]> => [name, await decryptKey(storageKey, name, key)])),
    };
  }

  async #lead(): Promise<Leadership> {
    // A transaction cannot wait for WebCrypto, so a key is made before it is known whether one is needed.
    const leadership = { number: 0, storageKey: await makeStorageKey() };
    const transaction = this.#transaction(['counters'], 'readwrite');
    const counters = transaction.objectStore('counters');
    const number = counters.get('leader') as IDBRequest<number | undefined>;
    const key = counters.get('storageKey') as IDBRequest<CryptoKey | undefined>;
    key.onsuccess = () => {
      leadership.number = (number.result ?? 0) + 1;
      counters.put(leadership.number, 'leader');
      if (key.result === undefined) counters.put(leadership.storageKey, 'storageKey');
      else leadership.storageKey = key.result;
    };
    await completion(transaction);
    this.#reopened = undefined;
    this.#leadership = leadership;
    return leadership;
  }

  async apply(operations: readonly StoreOperation[]): Promise<Recognised> {
    const found: Recognised = { repeated: [], kept: [], scans: [], messages: [] };
    if (operations.every(isRead)) {
      const transaction = this.#transaction(['former', 'messages', 'timeline'], 'readonly');
      await Promise.all(operations.map((operation) => read(transaction, operation, found)));
      return found;
    }
    const keys = await this.#encrypted(operations);
    // Other transactions do not lock the stores of files, so that texts do not wait for their parts.
    const erasesFile = operations.some((operation) => operation.type === 'erase' && operation.messages.some(({ file }) => file !== null));
    await this.#write((transaction) => this.#applyAll(transaction, keys, operations, found), erasesFile ? FILE_STORES : []);
    return { ...found, repeated: found.repeated.sort((one, other) => one - other) };
  }

  async #applyAll(transaction: IDBTransaction, keys: EncryptedKeys, operations: readonly StoreOperation[], found: Recognised): Promise<void> {
    for (const [name, key] of keys) {
      if (key) transaction.objectStore('keys').put(key, name);
      else transaction.objectStore('keys').delete(name);
    }
    putTargets(transaction, operations);
    const waiting = new WaitingRows(transaction);
    for (const operation of withLastPositions(operations)) {
      if (operation.type === 'put_keys') continue;
      await (isRead(operation) ? read(transaction, operation, found) : applyOne(transaction, waiting, operation));
      if (operation.type === 'start_over' || operation.type === 'erase') this.#hasFormer = true;
      if (operation.type === 'put_received' && this.#hasFormer) await skipFormer(transaction, waiting, operation, found.repeated);
    }
    waiting.flush();
  }

  /** Returns the last value that the operations give to each key, encrypted. */
  async #encrypted(operations: readonly StoreOperation[]): Promise<EncryptedKeys> {
    const storageKey = this.#leadership?.storageKey;
    if (!storageKey) throw replaced();
    const last = new Map(operations.flatMap((operation) => (operation.type === 'put_keys' ? [[operation.name, operation.bytes] as const] : [])));
    return Promise.all([...last].map(async ([name, bytes]) => [name, bytes === null ? null : await encryptKey(storageKey, name, bytes)] as const));
  }

  async restoredAt(): Promise<number> {
    return (await answer<number | undefined>(this.#store('counters').get('base'))) ?? 0;
  }

  async messages(conversation: string, before: number, limit: number): Promise<Entry[]> {
    const range = IDBKeyRange.bound([conversation, 0], [conversation, before], false, true);
    const store = this.#store('messages');
    const found: Entry[] = [];
    await eachBackwards(store.openCursor(range, 'prev'), (message) => {
      if (isShown(message)) found.push(plain(message));
      return found.length < limit;
    });
    return found.reverse();
  }

  async receivedBetween(after: number, upTo: number): Promise<StoredEntry[]> {
    if (upTo <= after) return [];
    const index = this.#store('messages').index('offset');
    return (await answer<StoredEntry[]>(index.getAll(IDBKeyRange.bound(after, upTo, true, false)))).filter(isShown);
  }

  async unsent(): Promise<Unsent[]> {
    return answer<Unsent[]>(this.#store('unsent').getAll());
  }

  async failed(): Promise<FailedSend[]> {
    return answer<FailedSend[]>(this.#store('failed').getAll());
  }

  async failedSend(number: number): Promise<FailedSend | undefined> {
    return answer<FailedSend | undefined>(this.#store('failed').get(number));
  }

  async takeFailed(number: number): Promise<FailedSend | undefined> {
    let found: FailedSend | undefined;
    await this.#write((transaction) => {
      const store = transaction.objectStore('failed');
      const request = store.get(number) as IDBRequest<FailedSend | undefined>;
      request.onsuccess = () => {
        found = request.result;
        store.delete(number);
      };
    });
    return found;
  }

  async sendOf(key: string): Promise<KnownSend | undefined> {
    const store = this.#store('sends');
    return answer<KnownSend | undefined>(store.index('key').get(key));
  }

  async keepUnseen(event: NamedEvent): Promise<void> {
    await this.#write((transaction) => {
      const counters = transaction.objectStore('counters');
      const request = counters.get('unseen') as IDBRequest<NamedEvent[] | undefined>;
      request.onsuccess = () => counters.put([...(request.result ?? []), event].slice(-PASSING_EVENTS_MAX), 'unseen');
    });
  }

  async takeUnseen(): Promise<NamedEvent[]> {
    const unseen = await answer<NamedEvent[] | undefined>(this.#store('counters').get('unseen'));
    if (unseen) await this.#write((transaction) => transaction.objectStore('counters').delete('unseen'));
    return unseen ?? [];
  }

  /** WebKit drops all connections when the system ends its storage process. A database that was deleted is not made anew. */
  reopen(): Promise<boolean> {
    if (this.#isClosed || this.#isConnected()) return this.#reopened ?? Promise.resolve(false);
    if (!this.#isReopening) this.#reopened = this.#openAgain();
    return this.#reopened ?? Promise.resolve(false);
  }

  close(): void {
    this.#isClosed = true;
    this.#endWatch();
    this.#engine.close();
  }

  async #openAgain(): Promise<boolean> {
    this.#isReopening = true;
    const engine = await openUnchanged(this.#factory, this.#engine.name).catch(() => undefined);
    this.#isReopening = false;
    if (engine) this.#engine = this.#watched(engine);
    if (this.#isClosed) engine?.close();
    return engine !== undefined && !this.#isClosed;
  }

  #watched(engine: IDBDatabase): IDBDatabase {
    engine.onclose = (): void => void this.reopen();
    return engine;
  }

  /** Keeps a frozen page from blocking the database of other tabs. To this tab it looks as if the browser had dropped it. */
  #letGo(): void {
    for (const transaction of this.#running) abort(transaction);
    this.#engine.close();
  }

  #isConnected(): boolean {
    try {
      this.#engine.transaction('counters').abort();
      return true;
    } catch {
      return false;
    }
  }

  #store(name: (typeof STORES)[number]): IDBObjectStore {
    return this.#transaction([name], 'readonly').objectStore(name);
  }

  /** Throws if the database was deleted, or the browser has closed it. */
  #transaction(names: readonly string[], mode: IDBTransactionMode, durability: IDBTransactionDurability = 'strict'): IDBTransaction {
    if (isFrozen()) this.#letGo();
    try {
      const transaction = this.#engine.transaction(names, mode, { durability });
      this.#running.add(transaction);
      for (const end of ['complete', 'abort']) transaction.addEventListener(end, () => this.#running.delete(transaction));
      return transaction;
    } catch (error) {
      throw new IrisError('database_failed', error instanceof Error ? error.message : String(error));
    }
  }

  /**
   * Fails, and changes nothing, if another tab has begun to lead. A tab that was frozen and wakes late would otherwise use a
   * sender key a second time, because the machine sends nothing before it is stored.
   */
  async #write(work: (transaction: IDBTransaction) => unknown, further: readonly string[] = []): Promise<void> {
    const transaction = this.#transaction([...STORES, ...further], 'readwrite');
    const leader = transaction.objectStore('counters').get('leader') as IDBRequest<number | undefined>;
    let isReplaced = false;
    leader.onsuccess = () => {
      isReplaced = leader.result !== this.#leadership?.number;
      if (isReplaced) transaction.abort();
    };
    try {
      await Promise.all([completion(transaction), (async () => work(transaction))()]);
    } catch (error) {
      abort(transaction);
      throw isReplaced ? replaced() : error;
    }
  }
}

/** Carries out a read. Its result takes its place in `found` at once, so that reads may overlap. */
async function read(transaction: IDBTransaction, operation: Read, found: Recognised): Promise<void> {
  if (operation.type === 'find_kept') {
    const entry = await answer<Entry | undefined>(transaction.objectStore('former').get(keptKey(operation)));
    if (entry) found.kept.push({ offset: 0, event: eventOf(entry) });
  } else if (operation.type === 'scan') {
    const at = found.scans.push([]) - 1;
    found.scans[at] = await scan(transaction.objectStore('timeline'), operation);
  } else {
    const at = found.messages.push([]) - 1;
    const range = operation.after && IDBKeyRange.lowerBound(operation.after, true);
    found.messages[at] = (await answer<StoredEntry[]>(transaction.objectStore('messages').getAll(range, operation.limit))).map(eventOf);
  }
}

function replaced(): IrisError {
  return new IrisError('replaced', 'another tab has taken over this device');
}

/** Returns the name of a device's database. */
export function databaseName(user: string, device: string): string {
  return `iris:${user}:${device}`;
}

/** Returns the devices of a user that have a database here. None if the browser does not list databases. */
export async function devicesOf(factory: IDBFactory, user: string): Promise<string[]> {
  const start = databaseName(user, '');
  const all = (await factory.databases?.().catch(() => undefined)) ?? [];
  return all.flatMap(({ name }) => (name?.startsWith(start) ? name.slice(start.length) : []));
}

/** Deletes a device's database. Resolves when it is gone, or when it will be gone once the last tab has closed it. */
export function deleteDatabase(factory: IDBFactory, user: string, device: string): Promise<void> {
  const request = factory.deleteDatabase(databaseName(user, device));
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve();
    request.onblocked = () => resolve();
    request.onerror = () => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
  });
}

/** All keys and values of a store. */
async function entries<T>(store: IDBObjectStore): Promise<[string, T][]> {
  const [keys, values] = await Promise.all([answer(store.getAllKeys()), answer<T[]>(store.getAll())]);
  return values.map((value, at) => [String(keys[at]), value]);
}

function eachBackwards(
  request: IDBRequest<IDBCursorWithValue | null>,
  take: (message: StoredEntry) => boolean,
): Promise<void> {
  return new Promise((resolve, reject) => {
    request.onerror = () => reject(new IrisError('database_failed', request.error?.message ?? 'failed'));
    request.onsuccess = () => {
      const cursor = request.result;
      if (!cursor || !take(cursor.value as StoredEntry)) resolve();
      else cursor.continue();
    };
  });
}
