/**
 * Converts the local database of release 0.1, which has layout 1. No other file knows its rows.
 *
 * The conversion is part of the transaction that changes the layout. The browser starts that transaction only when all
 * other tabs have closed the database, and undoes all of it if the tab is closed before its end.
 */

import { base64ToHexadecimal } from './bytes.js';
import type { Change, Content, Entry, Flags, Marks, Policy, Refusal, Role, Target } from './events.js';
import { CONVERSION_ROWS_MAX, OLD_TAB_MS_MAX } from './limits.js';
import type { MachineEvent, Outcome, SendReference, Settled, Unsent } from './machine.js';
import { answer } from './requests.js';
import type { FailedSend, KnownSend, StoredEntry } from './stores.js';
import type { Waiting } from './waiting.js';

type OldPeer = { user: string } | { group: string };

type OldChange =
  | { type: 'created' | 'renamed'; title: string }
  | { type: 'invited' | 'added' | 'removed'; user: string }
  | { type: 'joined' }
  | { type: 'left'; heir: string | null }
  | { type: 'described'; description: string }
  | { type: 'role'; user: string; role: Role }
  | { type: 'policy'; policy: Policy[] };

interface OldBody {
  kind: number;
  text?: string;
  base64?: string;
  change?: OldChange;
}

interface OldMessage {
  conversation: string;
  seq: number;
  id: string;
  from: string;
  /** Null in a group, whose id is that of the conversation. */
  with: string | null;
  title: string | null;
  origin: string | null;
  sentAt: number;
  body: OldBody;
  offset?: number;
}

interface OldUnsent {
  number: number;
  to: OldPeer;
  body: OldBody;
  id: string | null;
  idGiven: boolean;
  /** JSON of `{ key, reference }`. */
  reference: string | null;
}

interface OldRefusal {
  code: number;
  name: string;
  retryable: boolean;
  retryAfterMs: number;
}

type OldOutcome = { type: 'sent'; conversation: string; seq: number; sentAt: number } | { type: 'failed'; refusal: OldRefusal };

type OldSettled = Pick<OldUnsent, 'number' | 'to' | 'id' | 'reference'> & { outcome: OldOutcome };

interface OldFailedSend {
  unsent: OldUnsent;
  refusal: OldRefusal;
}

interface OldKnownSend {
  number: number;
  key: string;
  outcome: OldOutcome | null;
}

type OldItem = { at: number } & (
  | { type: 'receipt'; conversation: string; user: string; marks: Marks }
  | { type: 'groupReceipt'; group: string; seq: number; delivered: number; read: number; members: number; everybody: Marks }
  | { type: 'state'; conversation: string; read: number; unread: number; flags: Flags }
  | { type: 'settings'; settings: { readReceipts: boolean; lastSeen: 'everybody' | 'contacts' | 'nobody'; typing: boolean } }
);

type OldWaiting = { offset: number } & ({ conversation: string; seq: number } | { first: number } | { item: OldItem });

/** The part of a message between tabs that tells their state. */
interface OldSaid {
  event?: { name: string; value: { reason?: { code: string } | null } };
}

const INVALID_BODY: Refusal = { code: 300, name: 'invalid_body', retryable: false, retry_after_ms: 0 };

/** Converts all rows to layout 3. Counters and read marks stay as they are. */
export async function convertLayout1(transaction: IDBTransaction, user: string): Promise<void> {
  const store = (name: string): IDBObjectStore => transaction.objectStore(name);
  await rewrite(store('messages'), (row: OldMessage) => entryOf(row, user));
  await rewrite(store('unsent'), unsentOf);
  await rewrite(store('settled'), (row: OldSettled): Settled => ({ number: row.number, event: outcomeOf(row) }));
  await rewrite(store('failed'), failedOf);
  await rewrite(store('sends'), (row: OldKnownSend) => knownSendOf(row, transaction));
  await rewrite(store('waiting'), waitingOf);
  await rewrite(store('targets'), (peer: OldPeer) => ('user' in peer ? { with: peer.user } : peer));
  await refuseReservedKinds(transaction);
  // It has the last `seq` of each conversation, which the messages tell too.
  transaction.db.deleteObjectStore('marks');
  transaction.db.createObjectStore('former');
}

/**
 * Stops a tab of 0.1 that is still open, and makes it say that the device is open elsewhere.
 *
 * Such a tab notices the conversion only at its next write. Until then it would take the connection from the new tab.
 * So it is asked for a read mark in a group that does not exist, which it fails to store.
 */
export async function stopOldTab(locks: LockManager, name: string): Promise<void> {
  const { held = [] } = await locks.query();
  if (!held.some((lock) => lock.name === name)) return;
  const channel = new BroadcastChannel(name);
  const timer = setTimeout(() => channel.close(), OLD_TAB_MS_MAX);
  channel.onmessage = ({ data }: MessageEvent<OldSaid>): void => {
    if (data.event?.value.reason?.code !== 'database_failed') return;
    const reason = { code: 'replaced', message: 'a newer version has taken over this device', retryable: false, retryAfterMs: 0 };
    channel.postMessage({ ...data, event: { name: 'state', value: { ...data.event.value, reason } } });
    clearTimeout(timer);
    channel.close();
  };
  const given = { name: 'read', command: { group: '0'.repeat(32), seq: 1 } };
  channel.postMessage({ kind: 'call', tab: 'conversion', id: 0, name: 'say', given });
}

/** Replaces each row of a store. Only a bounded number of rows is in memory. */
async function rewrite<Old>(store: IDBObjectStore, convert: (row: Old) => unknown): Promise<void> {
  let range: IDBKeyRange | null = null;
  for (;;) {
    const keys: IDBValidKey[] = await answer(store.getAllKeys(range, CONVERSION_ROWS_MAX));
    const rows = await answer<Old[]>(store.getAll(range, CONVERSION_ROWS_MAX));
    for (const [at, row] of rows.entries()) store.put(await convert(row), store.keyPath === null ? keys[at] : undefined);
    if (keys.length < CONVERSION_ROWS_MAX) return;
    range = IDBKeyRange.lowerBound(keys.at(-1), true);
  }
}

/** Moves sends that no server takes any more from the outbox to the failed ones, and reports their failure. */
async function refuseReservedKinds(transaction: IDBTransaction): Promise<void> {
  for (const unsent of await answer<Unsent[]>(transaction.objectStore('unsent').getAll())) {
    if (!isReserved(unsent.kind)) continue;
    const { number, ref } = unsent;
    const target = 'to' in unsent ? { to: unsent.to } : { group: unsent.group };
    const error = { ...target, ...INVALID_BODY };
    transaction.objectStore('unsent').delete(number);
    transaction.objectStore('failed').put({ unsent, refusal: error } satisfies FailedSend);
    const outcome = { error: { ...error, ...(ref && { ref }) } };
    transaction.objectStore('settled').put({ number, event: outcome } satisfies Settled);
    if (ref?.key !== undefined) transaction.objectStore('sends').put({ number, key: ref.key, outcome } satisfies KnownSend);
  }
}

/** Returns true for the kinds that 0.1 left to applications, and that belong to encryption now. */
function isReserved(kind: number | undefined): boolean {
  return kind !== undefined && (kind === 2 || kind >= 240);
}

/** Moves a reserved kind to 223 to 239, as the server usually does, so that its message cannot pass for a decrypted one. */
function freeKind(kind: number): number {
  if (!isReserved(kind)) return kind;
  return kind === 2 ? 223 : kind - 16;
}

function entryOf(message: OldMessage, user: string): StoredEntry {
  const { conversation, seq, id, from, title, origin, body, offset } = message;
  const shared = {
    conversation,
    seq,
    id,
    sent_at: message.sentAt,
    ...(title !== null && { group_name: title }),
    ...(origin !== null && { origin }),
    ...(offset !== undefined && { offset }),
  };
  if (body.change && message.with === null) return { ...shared, group: conversation, by: from, ...changeOf(body.change, from) };
  const place = message.with === null ? { group: conversation } : from === user && { to: message.with };
  return { ...shared, from, ...place, ...contentOf({ ...body, kind: freeKind(body.kind) }) };
}

function changeOf(old: OldChange, by: string): Change {
  switch (old.type) {
    case 'created':
    case 'renamed':
      return { change: old.type, user: by, name: old.title };
    case 'invited':
    case 'added':
    case 'removed':
      return { change: old.type, user: old.user };
    case 'joined':
      return { change: old.type, user: by };
    case 'left':
      return { change: old.type, user: by, ...(old.heir !== null && { owner: old.heir }) };
    case 'described':
      return { change: old.type, user: by, description: old.description };
    case 'role':
      return { change: old.type, user: old.user, role: old.role };
    case 'policy':
      return { change: old.type, user: by, policy: old.policy };
  }
}

function contentOf({ kind, text, base64 = '' }: OldBody): Content {
  return text === undefined ? { kind, bytes: base64ToHexadecimal(base64) } : { text };
}

function targetOf(peer: OldPeer): Target {
  return 'user' in peer ? { to: peer.user } : peer;
}

function referenceOf(joined: string | null): { ref?: SendReference } {
  if (joined === null) return {};
  const { key, reference } = JSON.parse(joined) as { key: string; reference?: string };
  return { ref: reference === undefined ? { key } : { key, ref: reference } };
}

/** Keeps the id, by which the server recognises a message that it has already. */
function unsentOf({ number, to, body, id, idGiven, reference }: OldUnsent): Unsent {
  return { number, ...targetOf(to), ...contentOf(body), id, id_given: idGiven, ...referenceOf(reference) };
}

function refusalOf({ code, name, retryable, retryAfterMs }: OldRefusal): Refusal {
  return { code, name, retryable, retry_after_ms: retryAfterMs };
}

function failedOf({ unsent, refusal }: OldFailedSend): FailedSend {
  return { unsent: unsentOf(unsent), refusal: { ...targetOf(unsent.to), ...refusalOf(refusal) } };
}

function outcomeOf({ to, id, reference, outcome }: OldSettled): Outcome {
  const send = { ...targetOf(to), ...referenceOf(reference) };
  if (outcome.type === 'failed') return { error: { ...send, ...(id !== null && { id }), ...refusalOf(outcome.refusal) } };
  return { sent: { ...send, id: id ?? '', conversation: outcome.conversation, seq: outcome.seq, sent_at: outcome.sentAt } };
}

/**
 * Completes an outcome with the target and the id from the converted rows. A discarded send has left no row, so its
 * target is empty. Only the tab that made a send reads its outcome here; for all others the key and the number count.
 */
async function knownSendOf({ number, key, outcome }: OldKnownSend, transaction: IDBTransaction): Promise<KnownSend> {
  if (!outcome) return { number, key, outcome };
  if (outcome.type === 'failed') {
    const failed = await answer<FailedSend | undefined>(transaction.objectStore('failed').get(number));
    return { number, key, outcome: { error: failed?.refusal ?? { to: '', ...refusalOf(outcome.refusal) } } };
  }
  const { conversation, seq, sentAt } = outcome;
  const sent = await answer<Entry | undefined>(transaction.objectStore('messages').get([conversation, seq]));
  const target = sent && 'to' in sent ? { to: sent.to } : { group: conversation };
  return { number, key, outcome: { sent: { ...target, id: sent?.id ?? '', conversation, seq, sent_at: sentAt } } };
}

function waitingOf(row: OldWaiting): Waiting {
  const { offset } = row;
  if ('first' in row) return { offset, event: { gap: { first: row.first, last: offset } } };
  return 'item' in row ? { offset, event: eventOf(row.item) } : row;
}

function eventOf(item: OldItem): MachineEvent {
  const { at } = item;
  switch (item.type) {
    case 'receipt':
      return { receipt: { conversation: item.conversation, user: item.user, ...item.marks, at } };
    case 'groupReceipt': {
      const { type: _, ...receipt } = item;
      return { group_receipt: { ...receipt, conversation: item.group } };
    }
    case 'state':
      return { conversation: { conversation: item.conversation, read: item.read, unread: item.unread, ...item.flags, at } };
    case 'settings': {
      const { readReceipts, lastSeen, typing } = item.settings;
      return { settings: { read_receipts: readReceipts, last_seen: lastSeen, typing, at } };
    }
  }
}
