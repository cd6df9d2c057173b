/** The stores of the local database, their rows, and how the machine's operations change them. */

import { withOf } from './entries.js';
import type { Entry, Failed, Message, With } from './events.js';
import { dropCopy } from './files/store.js';
import { SETTLED_KEYS_MAX } from './limits.js';
import type { Erased, KeyOperation, MachineEvent, MessageName, Outcome, Settled, StoreOperation, Undelivered, Unsent } from './machine.js';
import { answer } from './requests.js';
import { changeTable } from './table.js';
import type { Waiting, WaitingRows } from './waiting.js';

/**
 * A message or a change of a group, as it is kept. Only those that came by the inbox have an `offset`. `raw` is for the machine,
 * and applications get no entry that is `hidden`, such as an edit.
 */
export type StoredEntry = Entry & { offset?: number; raw?: string; hidden?: true };

/** A send that has failed for good, until the application sends it again or discards it. */
export interface FailedSend {
  unsent: Unsent;
  refusal: Failed;
}

/** A send by the key that its tab gave it. `outcome` is null until it is settled. */
export interface KnownSend {
  number: number;
  key: string;
  outcome: Outcome | null;
}

/** The kind of a message that the server has removed. */
const STUB_KIND = 0;

export const STORES = [
  'counters',
  'unsent',
  'settled',
  'messages',
  'targets',
  'readMarks',
  'waiting',
  'failed',
  'sends',
  /** Messages from before the server was restored to an earlier state: all by `formerKey`, and the decrypted ones by `keptKey`. */
  'former',
  /** The machine's keys by their names, encrypted. */
  'keys',
  /** See `table.ts`. */
  'timeline',
] as const;

/** An operation that only reads. */
export type Read = Extract<StoreOperation, { type: 'find_kept' | 'scan' | 'read_messages' }>;

export function isRead(operation: StoreOperation): operation is Read {
  return operation.type === 'find_kept' || operation.type === 'scan' || operation.type === 'read_messages';
}

/** Returns the operations without the positions that the last one replaces. Each turn stores its own, and a transaction has many turns. */
export function withLastPositions(operations: readonly StoreOperation[]): readonly StoreOperation[] {
  const last = new Map(operations.map((operation) => [operation.type, operation]));
  return operations.filter((operation) => {
    if (operation.type !== 'set_shown' && operation.type !== 'set_cursor') return true;
    const later = last.get(operation.type) as typeof operation;
    return operation === later || operation.offset > later.offset;
  });
}

/** Stores the target of each conversation that has a message among the operations. */
export function putTargets(transaction: IDBTransaction, operations: readonly StoreOperation[]): void {
  const entries = operations.flatMap((operation) => ('event' in operation ? (entryOf(operation.event) ?? []) : []));
  for (const [conversation, entry] of new Map(entries.map((entry) => [entry.conversation, entry]))) {
    transaction.objectStore('targets').put(withOf(entry), conversation);
  }
}

/** Applies an operation, except for {@link putTargets}. If it returns a promise, the next operation has to wait for that. */
export function applyOne(transaction: IDBTransaction, waiting: WaitingRows, operation: Exclude<StoreOperation, KeyOperation | Read>): Promise<void> | undefined {
  const store = (name: (typeof STORES)[number]) => transaction.objectStore(name);
  switch (operation.type) {
    case 'put_unsent': {
      const { unsent } = operation;
      raise(store('counters'), 'lastNumber', unsent.number);
      store('unsent').put(unsent);
      const key = unsent.ref?.key;
      if (key !== undefined) store('sends').put({ number: unsent.number, key, outcome: null } satisfies KnownSend);
      break;
    }
    case 'settle':
      return settle(transaction, operation.settled);
    case 'drop_settled':
      store('settled').delete(operation.number);
      break;
    case 'put_sent':
      putEntry(transaction, operation.event);
      break;
    case 'put_received': {
      const { offset, event } = operation;
      const entry = putEntry(transaction, event, offset);
      waiting.add(entry ? { offset, conversation: entry.conversation, seq: entry.seq } : { offset, event });
      break;
    }
    case 'put_decrypted':
      return putDecrypted(transaction, operation.event);
    case 'put_read_mark':
      store('readMarks').put(operation.up_to, keyOf(operation.target));
      break;
    case 'drop_read_mark':
      store('readMarks').delete(keyOf(operation.target));
      break;
    case 'set_shown':
      return waiting.dropUpTo(operation.offset);
    case 'set_cursor':
      store('counters').put(operation.offset, 'cursor');
      store('counters').put(operation.fingerprint, 'fingerprint');
      break;
    case 'start_over':
      return startOver(transaction, waiting, operation.at);
    case 'erase':
      return erase(transaction, waiting, operation.messages);
    default:
      changeTable(store('timeline'), operation);
  }
  return undefined;
}

/** Adds a message or a change of a group to its conversation. Returns undefined for other events. */
function putEntry(transaction: IDBTransaction, event: MachineEvent, offset?: number): Entry | undefined {
  const entry = entryOf(event);
  if (!entry) return undefined;
  const stored: StoredEntry = offset === undefined ? entry : { ...entry, offset };
  transaction.objectStore('messages').put(stored);
  return entry;
}

/** Replaces a message that waited for its keys. It keeps its offset, by which other tabs find what they have missed. */
async function putDecrypted(transaction: IDBTransaction, event: MachineEvent): Promise<void> {
  const entry = entryOf(event);
  if (!entry) return;
  const former = await answer<StoredEntry | undefined>(transaction.objectStore('messages').get([entry.conversation, entry.seq]));
  putEntry(transaction, event, former?.offset);
}

/** Removes the messages from everywhere but the timeline, and the copies of their files. */
async function erase(transaction: IDBTransaction, waiting: WaitingRows, erased: readonly Erased[]): Promise<void> {
  const messages = transaction.objectStore('messages');
  const former = transaction.objectStore('former');
  const rows = await Promise.all(erased.map(({ conversation, seq }) => answer<StoredEntry | undefined>(messages.get([conversation, seq]))));
  const names = new Set(erased.map(({ conversation, id, from }) => `${conversation} ${id} ${from}`));
  const dropped = rows.filter((row) => row !== undefined).filter((row) => names.has(formerKey(row)));
  for (const row of dropped) {
    messages.delete([row.conversation, row.seq]);
    former.put(true, formerKey(row));
  }
  for (const message of erased) {
    former.delete(keptKey(message));
    if (message.file !== null) dropCopy(transaction, message.file);
  }
  for (const { offset } of (await waiting.unpack()).filter(waitsForErased(names, dropped))) transaction.objectStore('waiting').delete(offset);
}

/** Returns a test for the waiting entries of erased messages. `names` are their {@link formerKey}s, and `dropped` their rows. */
export function waitsForErased(names: ReadonlySet<string>, dropped: readonly Entry[]): (row: Waiting) => boolean {
  const places = new Set(dropped.map(({ conversation, seq }) => `${conversation} ${seq}`));
  return (row) => ('event' in row ? 'message' in row.event && names.has(formerKey(row.event.message)) : places.has(`${row.conversation} ${row.seq}`));
}

/**
 * Drops what the server may have lost. Entries that the application has not processed stay whole. Nothing is received
 * before this is committed, so no newer message is dropped.
 */
async function startOver(transaction: IDBTransaction, waiting: WaitingRows, at: number): Promise<void> {
  const messages = transaction.objectStore('messages');
  transaction.objectStore('counters').put(at, 'base');
  transaction.objectStore('readMarks').clear();
  for (const entry of await waiting.unpack()) {
    if ('event' in entry) continue;
    const found = await answer<StoredEntry | undefined>(messages.get([entry.conversation, entry.seq]));
    if (found) transaction.objectStore('waiting').put({ offset: entry.offset, event: eventOf(found) } satisfies Waiting);
  }
  waiting.add({ offset: at, event: { restored: {} } });
  await dropMessages(transaction);
}

/** Drops all messages, but keeps their names and those that can be decrypted ones. */
async function dropMessages(transaction: IDBTransaction): Promise<void> {
  const [messages, former] = [transaction.objectStore('messages'), transaction.objectStore('former')];
  const request = messages.openCursor();
  for (let cursor = await answer(request); cursor; cursor = await answer(request)) {
    const { offset: _, ...entry } = cursor.value as StoredEntry;
    former.put(true, formerKey(entry));
    if (isKept(entry)) former.put(entry, keptKey(entry));
    cursor.continue();
  }
  messages.clear();
}

/** Returns true if a message is kept when the server is restored, because it can be a decrypted one. */
export function isKept(entry: Entry): entry is Message {
  return !('change' in entry) && !entry.unreadable && entry.kind !== STUB_KIND && (entry.encrypted === true || entry.text === undefined);
}

/** Returns the key of a decrypted message in `former`. */
export function keptKey({ conversation, id, from }: MessageName): string[] {
  return [conversation, id, from];
}

/** Returns the key in `former` that says that a message was received. Versions up to 0.2 used the id alone. */
export function formerKey(entry: Entry): string {
  return `${entry.conversation} ${entry.id} ${'change' in entry ? entry.by : entry.from}`;
}

/** Removes the message that was just added from those that wait for the application if it was received before the server was restored. */
export async function skipFormer(transaction: IDBTransaction, waiting: WaitingRows, { offset, event }: Undelivered, repeated: number[]): Promise<void> {
  const entry = entryOf(event);
  if (!entry) return;
  const former = transaction.objectStore('former');
  const found = await Promise.all([entry.id, formerKey(entry)].map((key) => answer(former.getKey(key))));
  if (found.every((key) => key === undefined)) return;
  repeated.push(offset);
  waiting.dropLastMessage();
  transaction.objectStore('messages').put(entry satisfies StoredEntry);
}

/** Moves a send from the outbox to the outcomes. One that has failed is also kept to be sent again. */
function settle(transaction: IDBTransaction, settled: Settled): Promise<void> | undefined {
  const { number, event } = settled;
  const unsent = transaction.objectStore('unsent');
  if ('error' in event) {
    const request = unsent.get(number) as IDBRequest<Unsent | undefined>;
    request.onsuccess = () => {
      if (request.result) {
        const failed: FailedSend = { unsent: request.result, refusal: event.error };
        transaction.objectStore('failed').put(failed);
      }
      unsent.delete(number);
    };
  } else {
    unsent.delete(number);
  }
  transaction.objectStore('settled').put(settled);
  const key = keyOfSettled(settled);
  const sends = transaction.objectStore('sends');
  if (key !== undefined) sends.put({ number, key, outcome: event } satisfies KnownSend);
  return number > SETTLED_KEYS_MAX ? forgetSends(sends, number - SETTLED_KEYS_MAX) : undefined;
}

/** Returns the key that a settled send has got from its tab. */
export function keyOfSettled({ event }: Settled): string | undefined {
  return ('error' in event ? event.error : 'sent' in event ? event.sent : event.accepted).ref?.key;
}

/** Removes the settled sends up to a number. */
async function forgetSends(sends: IDBObjectStore, upTo: number): Promise<void> {
  for (const { number, outcome } of await answer<KnownSend[]>(sends.getAll(IDBKeyRange.upperBound(upTo)))) {
    if (outcome) sends.delete(number);
  }
}

function raise(counters: IDBObjectStore, name: string, value: number): void {
  const request = counters.get(name) as IDBRequest<number | undefined>;
  request.onsuccess = () => {
    if (value > (request.result ?? 0)) counters.put(value, name);
  };
}

export function keyOf(target: With): string {
  return 'with' in target ? `u:${target.with}` : `g:${target.group}`;
}

export function withFrom(key: string): With {
  const name = key.slice(2);
  return key.startsWith('u:') ? { with: name } : { group: name };
}

/** Returns an entry as applications get it. */
export function plain(stored: StoredEntry): Entry {
  const { offset: _, raw: __, ...entry } = stored;
  return entry;
}

/** Returns false for an entry that applications do not get. The time is checked here, because timers stop while a device sleeps. */
export function isShown(stored: StoredEntry): boolean {
  return !stored.hidden && ('change' in stored || stored.expires_at === undefined || stored.expires_at > Date.now());
}

export function entryOf(event: MachineEvent): Entry | undefined {
  if ('message' in event) return event.message;
  return 'member' in event ? event.member : undefined;
}

export function eventOf(stored: StoredEntry): MachineEvent {
  const { offset: _, ...entry } = stored;
  return 'change' in entry ? { member: entry } : { message: entry };
}
