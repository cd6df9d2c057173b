// Generated from `crates/client-json`. Do not edit; run `UPDATE_TYPESCRIPT=1 cargo test -p iris-client-json typescript`.

/** The outputs of the machine, and the content of the local database. */

import type { Content, Durability, FileInfo, Poll, Refusal, Target, With } from './events.js';
import type { MachineEvent, Outcome, SendReference } from './machine.js';
import type { MessagePointer } from './pointer.js';

/** Work for the TypeScript SDK, which has to carry out the outputs in their order. */
export type Output =
  | { type: 'connect'; at: number }
  | { type: 'disconnect' }
  | { type: 'store'; token: number; operations: Array<StoreOperation> }
  /** The message for which the command `send` returned this number is now durable in the outbox. */
  | { type: 'stored'; number: number }
  /** The server has the message with this number, which waits for the region of its conversation. */
  | { type: 'queued'; number: number }
  /**
   * The server has refused the login or closed the connection. The client connects again by itself. With
   * `unknown_opcode` the connection stays, but the server cannot encrypt.
   */
  | { type: 'refused'; error: Refusal }
  /** The server has refused the device for good. The client does not connect again. */
  | { type: 'stopped'; error: Refusal }
  /** The answer to the command `file_ticket`. */
  | { type: 'ticket'; query: number; ticket: string }
  /**
   * Events for the application. `answer` names the query that they answer, if any. Unless `mark` is `null`, pass it
   * to `Machine.handled` once the application has processed all of them.
   */
  | { type: 'events'; events: Array<MachineEvent>; answer: Answer | null; mark: Mark | null };

/** Content of the local database when the client starts. Missing fields are 0 or empty. */
export interface Restored {
  cursor: number;
  fingerprint: number | null;
  /** Offset of the last `start_over`, or 0 if there was none. */
  base: number;
  last_number: number;
  unsent: Array<Unsent>;
  settled: Array<Settled>;
  undelivered: Array<Undelivered>;
  targets: Array<[string, With]>;
  read_marks: Array<[With, number]>;
  /** Names and hexadecimal bytes. */
  keys: Array<[string, string]>;
}

/** Number of the query that a list of events answers, and a flag that says if these events complete the answer. */
export interface Answer {
  query: number;
  /** `true` if these events end the answer to the query, `false` if further pages of it follow. */
  is_complete: boolean;
}

/** The events that the application has processed. */
export type Mark =
  | { type: 'entries'; offset: number }
  | { type: 'send'; number: number }
  | { type: 'query'; number: number }
  | { type: 'decrypted'; number: number };

/** Result of a message that this device has sent, stored as the event `sent`, `accepted` or `error`. */
export interface Settled {
  number: number;
  event: Outcome;
}

/** A change of the local database, or a read of it. */
export type StoreOperation =
  | { type: 'put_unsent'; unsent: Unsent }
  /** Removes a message from the outbox, and stores its result until the application has processed it. */
  | { type: 'settle'; settled: Settled }
  | { type: 'drop_settled'; number: number }
  /** Stores a message of this device in its conversation, after the server has committed it. */
  | { type: 'put_sent'; event: MachineEvent }
  /**
   * Adds an inbox entry that the application has not processed. If it is a message, also adds it to its
   * conversation.
   */
  | { type: 'put_received'; offset: number; event: MachineEvent }
  | { type: 'set_shown'; offset: number }
  /**
   * Stores the device's cursor in the inbox. `fingerprint` is that of the entry at `offset`, or `null` if the entry
   * has expired or is of an unknown kind.
   */
  | { type: 'set_cursor'; offset: number; fingerprint: number | null }
  /** Removes messages and read markers, because the server was restored from a backup and may not have them. */
  | { type: 'start_over'; at: number }
  /** Looks for a decrypted message that a `start_over` has kept. */
  | { type: 'find_kept'; conversation: string; id: string; from: string }
  | { type: 'put_read_mark'; target: With; up_to: number }
  | { type: 'drop_read_mark'; target: With }
  /** Stores hexadecimal `bytes` under a name, or deletes the name. */
  | { type: 'put_keys'; name: string; bytes: string | null }
  /** Replaces a message of a conversation that waited for its keys. */
  | { type: 'put_decrypted'; event: MachineEvent }
  /**
   * Stores a row of the timeline's table. Keys are hexadecimal, which keeps their order. `row` is hexadecimal, too, and
   * is what a scan has to return.
   */
  | { type: 'put_row'; key: string; row: string }
  | { type: 'delete_row'; key: string }
  /** Deletes the rows with `start <= key < end`. */
  | { type: 'delete_rows'; start: string; end: string }
  /** Reads the first `limit` rows with `start <= key < end`, or the last ones, descending. */
  | {
    type: 'scan';
    start: string;
    end: string;
    limit: number;
    is_descending: boolean;
  }
  /** Reads the first `limit` messages behind a conversation and `seq`. */
  | { type: 'read_messages'; after: [string, number] | null; limit: number }
  | { type: 'erase'; messages: Array<Erased> };

/** A message that was deleted or has expired, and the id of its file. Another message, or none, may be at `seq`. */
export interface Erased {
  conversation: string;
  id: string;
  from: string;
  seq: number;
  file: string | null;
}

/** An inbox entry that the application has not processed, stored as the event that reports it. */
export interface Undelivered {
  offset: number;
  event: MachineEvent;
}

/** A message in the outbox, with the fields of the command `send`. */
export type Unsent = Target & Content & {
  number: number;
  /** The body with its attributes, if it has any. Only the machine reads it. */
  raw?: string;
  /** The command that has made a reply, a file or a change. Applications get it in place of the body. */
  given?: Given;
  /** Message id. `null` if the message was accepted offline and has not been sent yet. */
  id: string | null;
  id_given: boolean;
  ref?: SendReference;
  durability?: Durability;
  /** `true` if the server has answered Queued. Left out otherwise. */
  queued?: true;
};

/** The fields of a command without its conversation, and its name unless that is `send`. */
export interface Given {
  command?: 'edit' | 'react' | 'delete' | 'timer';
  text?: string;
  reply_to?: MessagePointer;
  forwarded?: boolean;
  file?: FileInfo;
  poll?: Poll;
  message?: MessagePointer;
  emoji?: Array<string>;
  seconds?: number | null;
  on?: boolean;
}
