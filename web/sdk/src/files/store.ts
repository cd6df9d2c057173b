/**
 * Files in the local database: unfinished uploads, and copies of what was sent or downloaded.
 *
 * Parts are stored encrypted, as the server has them, and their key is only in the message. Any tab may write them.
 */

import { IrisError, type PlainError } from '../error.js';
import type { FileInfo, Target } from '../events.js';
import type { MessagePointer } from '../pointer.js';
import { COPIES_BYTES_MAX, COPIES_MAX, UPLOADS_MAX } from '../limits.js';
import { answer, completion } from '../requests.js';
import type { Sealed } from './cipher.js';

/** `parts` has bytes by id and number, `copies` a {@link Copy} for each id in `parts`, and `uploads` an {@link Upload} by id. */
export const FILE_STORES = ['parts', 'copies', 'uploads'] as const;

/** A file whose message is not in the outbox yet. */
export interface Upload extends Sealed {
  target: Target;
  message: { text?: string; reply_to?: MessagePointer; forwarded?: boolean; ref?: unknown };
  /** Later uploads have greater numbers. */
  order: number;
  /** The key of its send, if it replaces one that has failed. */
  key?: string;
  /** The reason why it has failed. It is not continued then. */
  error?: PlainError;
}

export interface Copy {
  id: string;
  bytes: number;
  usedAt: number;
}

/** The files of a local database. */
export interface FileStore {
  part(id: string, part: number): Promise<Uint8Array | undefined>;
  /** Returns the copy of a file as an upload needs it, or undefined unless it has all of its `parts`. */
  whole(file: FileInfo, parts: number): Promise<Sealed | undefined>;
  /** Stores a part. Parts come in ascending order. Only those of an upload have to survive a power cut. */
  putPart(id: string, part: number, bytes: Uint8Array, durability: 'strict' | 'relaxed'): Promise<void>;
  /** Marks a copy as used, and deletes those that were used longest ago until the others are within the bounds. */
  use(id: string): Promise<void>;
  /** Deletes the parts of a file, and its upload if it has one. */
  drop(id: string): Promise<void>;
  /** Returns the unfinished uploads, the oldest first. */
  uploads(): Promise<Upload[]>;
  /** Returns the number for the next upload, or throws `busy` if there are too many. */
  nextOrder(): Promise<number>;
  putUpload(upload: Upload): Promise<void>;
  /** Ends an upload. Its parts stay as a copy, so that the sender need not download them. */
  finishUpload(id: string): Promise<void>;
}

export class BrowserFileStore implements FileStore {
  readonly #begin: (mode: IDBTransactionMode, durability?: IDBTransactionDurability) => IDBTransaction;

  /** `begin` starts a transaction over {@link FILE_STORES}. */
  constructor(begin: (mode: IDBTransactionMode, durability?: IDBTransactionDurability) => IDBTransaction) {
    this.#begin = begin;
  }

  async part(id: string, part: number): Promise<Uint8Array | undefined> {
    return answer<Uint8Array | undefined>(this.#begin('readonly').objectStore('parts').get([id, part]));
  }

  async whole(file: FileInfo, parts: number): Promise<Sealed | undefined> {
    const transaction = this.#begin('readonly');
    const [count, copy] = await Promise.all([
      answer<number>(transaction.objectStore('parts').count(partsOf(file.id))),
      answer<Copy | undefined>(transaction.objectStore('copies').get(file.id)),
    ]);
    return copy && count === parts ? { file, parts, sealedSize: copy.bytes } : undefined;
  }

  async putPart(id: string, part: number, bytes: Uint8Array, durability: IDBTransactionDurability): Promise<void> {
    const transaction = this.#begin('readwrite', durability);
    const copies = transaction.objectStore('copies');
    const known = copies.get(id) as IDBRequest<Copy | undefined>;
    const former = transaction.objectStore('parts').getKey([id, part]);
    former.onsuccess = (): void => {
      if (former.result !== undefined) return;
      transaction.objectStore('parts').put(bytes, [id, part]);
      copies.put({ id, bytes: (known.result?.bytes ?? 0) + bytes.length, usedAt: Date.now() } satisfies Copy, id);
    };
    await completion(transaction);
  }

  async use(id: string): Promise<void> {
    const transaction = this.#begin('readwrite', 'relaxed');
    const done = completion(transaction);
    const uploads = transaction.objectStore('uploads').getAllKeys();
    const all = transaction.objectStore('copies').getAll() as IDBRequest<Copy[]>;
    all.onsuccess = (): void => {
      const used = all.result.find((copy) => copy.id === id);
      if (used) transaction.objectStore('copies').put({ ...used, usedAt: Date.now() } satisfies Copy, id);
      for (const surplus of surplusCopies(all.result, id, uploads.result)) dropCopy(transaction, surplus);
    };
    await done;
  }

  async drop(id: string): Promise<void> {
    const transaction = this.#begin('readwrite');
    dropCopy(transaction, id);
    transaction.objectStore('uploads').delete(id);
    await completion(transaction);
  }

  async uploads(): Promise<Upload[]> {
    const all = await answer<Upload[]>(this.#begin('readonly').objectStore('uploads').getAll());
    return all.sort((one, other) => one.order - other.order);
  }

  async nextOrder(): Promise<number> {
    return orderAfter(await this.uploads());
  }

  async putUpload(upload: Upload): Promise<void> {
    const transaction = this.#begin('readwrite');
    transaction.objectStore('uploads').put(upload, upload.file.id);
    await completion(transaction);
  }

  async finishUpload(id: string): Promise<void> {
    const transaction = this.#begin('readwrite');
    transaction.objectStore('uploads').delete(id);
    await completion(transaction);
    await this.use(id);
  }
}

/** Returns the ids of the copies that are beyond the bounds. The one that is `used` now stays, and so do those of `uploads`. */
export function surplusCopies(copies: readonly Copy[], used: string, uploads: readonly unknown[]): string[] {
  const others = copies.filter(({ id }) => id !== used && !uploads.includes(id)).sort((one, other) => other.usedAt - one.usedAt);
  const surplus: string[] = [];
  let bytes = copies.find(({ id }) => id === used)?.bytes ?? 0;
  for (const [at, copy] of others.entries()) {
    bytes += copy.bytes;
    if (bytes > COPIES_BYTES_MAX || at + 1 >= COPIES_MAX) surplus.push(copy.id);
  }
  return surplus;
}

/** Returns the number for an upload that follows these, or throws `busy` if there are too many. */
export function orderAfter(uploads: readonly Upload[]): number {
  if (uploads.length >= UPLOADS_MAX) throw new IrisError('busy', `${UPLOADS_MAX} files wait to be sent: wait for them, or cancel some`, true);
  return (uploads.at(-1)?.order ?? 0) + 1;
}

/** Deletes the parts of a file in a transaction that includes {@link FILE_STORES}. */
export function dropCopy(transaction: IDBTransaction, id: string): void {
  transaction.objectStore('parts').delete(partsOf(id));
  transaction.objectStore('copies').delete(id);
}

function partsOf(id: string): IDBKeyRange {
  return IDBKeyRange.bound([id], [id, []]);
}
