/** The machine's operations on the tables in SQLite. They do what `stores.ts` does in IndexedDB, and a test compares the two. */

import { bytesOf } from '../bytes.js';
import { withOf } from '../entries.js';
import type { Entry } from '../events.js';
import { CONVERSION_ROWS_MAX, SETTLED_KEYS_MAX } from '../limits.js';
import type { Erased, MessageName, Recognised, Settled, StoreOperation, Undelivered, Unsent } from '../machine.js';
import type { FailedSend, KnownSend, Read, StoredEntry } from '../stores.js';
import type { Waiting } from '../waiting.js';
import { entryOf, eventOf, formerKey, isKept, isRead, keyOf, keyOfSettled, waitsForErased } from '../stores.js';
import { dropCopy } from './files.js';
import type { Sql } from './sql.js';

/** The position of a message. */
type Position = Pick<Entry, 'conversation' | 'seq'>;

/** Applies an operation in the open transaction, and adds its findings to `found`. */
export function applyOne(sql: Sql, operation: StoreOperation, found: Recognised): void {
  if (isRead(operation)) read(sql, operation, found);
  else if (operation.type === 'put_received') putReceived(sql, operation, found.repeated);
  else write(sql, operation);
}

export function counter<T>(sql: Sql, name: string): T | undefined {
  return sql.json<T>('SELECT row FROM counters WHERE name = ?', name)[0];
}

export function setCounter(sql: Sql, name: string, value: unknown): void {
  sql.run('REPLACE INTO counters VALUES (?, ?)', name, JSON.stringify(value));
}

export function messageAt(sql: Sql, { conversation, seq }: Position): StoredEntry | undefined {
  return sql.json<StoredEntry>('SELECT row FROM messages WHERE conversation = ? AND seq = ?', conversation, seq)[0];
}

function read(sql: Sql, operation: Read, found: Recognised): void {
  if (operation.type === 'find_kept') {
    const [entry] = sql.json<Entry>('SELECT row FROM kept WHERE name = ?', nameOf(operation));
    if (entry) found.kept.push({ offset: 0, event: eventOf(entry) });
  } else if (operation.type === 'scan') {
    const statement = `SELECT bytes FROM timeline WHERE key >= ? AND key < ? ORDER BY key ${operation.is_descending ? 'DESC' : 'ASC'} LIMIT ?`;
    found.scans.push(sql.column<Uint8Array>(statement, operation.start, operation.end, operation.limit));
  } else {
    const [conversation, seq] = operation.after ?? ['', 0];
    found.messages.push(messagesAfter(sql, { conversation, seq }, operation.limit).map(eventOf));
  }
}

function write(sql: Sql, operation: Exclude<StoreOperation, Read | { type: 'put_received' }>): void {
  switch (operation.type) {
    case 'put_keys':
      if (operation.bytes === null) sql.run('DELETE FROM keys WHERE name = ?', operation.name);
      // Node binds an empty array as NULL.
      else sql.run("REPLACE INTO keys VALUES (?, coalesce(?, x''))", operation.name, bytesOf(operation.bytes));
      break;
    case 'put_unsent':
      putUnsent(sql, operation.unsent);
      break;
    case 'settle':
      settle(sql, operation.settled);
      break;
    case 'drop_settled':
      sql.run('DELETE FROM settled WHERE number = ?', operation.number);
      break;
    case 'put_sent':
    case 'put_decrypted': {
      const entry = entryOf(operation.event);
      // A decrypted message keeps the offset of the one that has waited for its keys.
      if (entry) putEntry(sql, entry, operation.type === 'put_decrypted' ? messageAt(sql, entry)?.offset : undefined);
      break;
    }
    case 'put_read_mark':
      sql.run('REPLACE INTO read_marks VALUES (?, ?)', keyOf(operation.target), operation.up_to);
      break;
    case 'drop_read_mark':
      sql.run('DELETE FROM read_marks WHERE target = ?', keyOf(operation.target));
      break;
    case 'set_shown':
      sql.run('DELETE FROM waiting WHERE inbox_offset <= ?', operation.offset);
      break;
    case 'set_cursor':
      setCounter(sql, 'cursor', operation.offset);
      setCounter(sql, 'fingerprint', operation.fingerprint);
      break;
    case 'start_over':
      startOver(sql, operation.at);
      break;
    case 'erase':
      erase(sql, operation.messages);
      break;
    case 'put_row':
      sql.run("REPLACE INTO timeline VALUES (?, coalesce(?, x''))", operation.key, bytesOf(operation.row));
      break;
    case 'delete_row':
      sql.run('DELETE FROM timeline WHERE key = ?', operation.key);
      break;
    case 'delete_rows':
      sql.run('DELETE FROM timeline WHERE key >= ? AND key < ?', operation.start, operation.end);
      break;
    default:
      operation satisfies never;
  }
}

function putUnsent(sql: Sql, unsent: Unsent): void {
  const { number, ref } = unsent;
  if (number > (counter<number>(sql, 'lastNumber') ?? 0)) setCounter(sql, 'lastNumber', number);
  sql.run('REPLACE INTO unsent VALUES (?, ?)', number, JSON.stringify(unsent));
  if (ref?.key !== undefined) putSend(sql, { number, key: ref.key, outcome: null });
}

/** Moves a send from the outbox to the outcomes. One that has failed is also kept to be sent again. */
function settle(sql: Sql, settled: Settled): void {
  const { number, event } = settled;
  const [unsent] = sql.json<Unsent>('DELETE FROM unsent WHERE number = ? RETURNING row', number);
  if (unsent && 'error' in event) {
    sql.run('REPLACE INTO failed VALUES (?, ?)', number, JSON.stringify({ unsent, refusal: event.error } satisfies FailedSend));
  }
  sql.run('REPLACE INTO settled VALUES (?, ?)', number, JSON.stringify(settled));
  const key = keyOfSettled(settled);
  if (key !== undefined) putSend(sql, { number, key, outcome: event });
  sql.run('DELETE FROM sends WHERE number <= ? AND is_settled', number - SETTLED_KEYS_MAX);
}

function putSend(sql: Sql, send: KnownSend): void {
  sql.run('REPLACE INTO sends VALUES (?, ?, ?, ?)', send.number, send.key, send.outcome ? 1 : 0, JSON.stringify(send));
}

/** Stores an entry of the inbox. It waits for the application, unless it was received before the server was restored. */
function putReceived(sql: Sql, { offset, event }: Undelivered, repeated: number[]): void {
  const entry = entryOf(event);
  if (!entry) {
    putWaiting(sql, { offset, event });
  } else if (sql.column('SELECT 1 FROM former WHERE name = ?', formerKey(entry)).length > 0) {
    putEntry(sql, entry, undefined);
    repeated.push(offset);
  } else {
    putEntry(sql, entry, offset);
    putWaiting(sql, { offset, conversation: entry.conversation, seq: entry.seq });
  }
}

function putEntry(sql: Sql, entry: Entry, offset: number | undefined): void {
  const stored: StoredEntry = offset === undefined ? entry : { ...entry, offset };
  sql.run('REPLACE INTO messages VALUES (?, ?, ?, ?)', entry.conversation, entry.seq, offset ?? null, JSON.stringify(stored));
  sql.run('REPLACE INTO targets VALUES (?, ?)', entry.conversation, JSON.stringify(withOf(entry)));
}

function putWaiting(sql: Sql, waiting: Waiting): void {
  sql.run('REPLACE INTO waiting VALUES (?, ?)', waiting.offset, JSON.stringify(waiting));
}

/** Removes the messages from everywhere but the timeline, and the copies of their files. */
function erase(sql: Sql, erased: readonly Erased[]): void {
  const names = new Set(erased.map(nameOf));
  const dropped = erased.flatMap((message) => messageAt(sql, message) ?? []).filter((row) => names.has(formerKey(row)));
  for (const row of dropped) {
    sql.run('DELETE FROM messages WHERE conversation = ? AND seq = ?', row.conversation, row.seq);
    sql.run('REPLACE INTO former VALUES (?)', formerKey(row));
  }
  for (const message of erased) {
    sql.run('DELETE FROM kept WHERE name = ?', nameOf(message));
    if (message.file !== null) dropCopy(sql, message.file);
  }
  for (const { offset } of sql.json<Waiting>('SELECT row FROM waiting').filter(waitsForErased(names, dropped))) {
    sql.run('DELETE FROM waiting WHERE inbox_offset = ?', offset);
  }
}

/** Drops what the server may have lost. Entries that the application has not processed stay whole. */
function startOver(sql: Sql, at: number): void {
  setCounter(sql, 'base', at);
  sql.run('DELETE FROM read_marks');
  for (const entry of sql.json<Waiting>('SELECT row FROM waiting')) {
    const found = 'event' in entry ? undefined : messageAt(sql, entry);
    if (found) putWaiting(sql, { offset: entry.offset, event: eventOf(found) });
  }
  putWaiting(sql, { offset: at, event: { restored: {} } });
  dropMessages(sql);
}

/** Drops all messages, but keeps their names and those that can be decrypted ones. */
function dropMessages(sql: Sql): void {
  let last: Position | undefined = { conversation: '', seq: 0 };
  while (last) {
    const rows = messagesAfter(sql, last, CONVERSION_ROWS_MAX);
    for (const { offset: _, ...entry } of rows) {
      sql.run('REPLACE INTO former VALUES (?)', formerKey(entry));
      if (isKept(entry)) sql.run('REPLACE INTO kept VALUES (?, ?)', formerKey(entry), JSON.stringify(entry));
    }
    last = rows.at(-1);
  }
  sql.run('DELETE FROM messages');
}

function messagesAfter(sql: Sql, { conversation, seq }: Position, limit: number): StoredEntry[] {
  return sql.json('SELECT row FROM messages WHERE (conversation, seq) > (?, ?) ORDER BY conversation, seq LIMIT ?', conversation, seq, limit);
}

/** Returns what {@link formerKey} returns for the message with this name. */
function nameOf({ conversation, id, from }: MessageName): string {
  return `${conversation} ${id} ${from}`;
}
