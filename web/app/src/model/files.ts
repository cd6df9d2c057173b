/** Files that the person sends: the uploads, and files that are forwarded or saved. */

import type { MessageItem, NewFile, Transfer } from '@iris/sdk';
import { signal } from '@preact/signals';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { download } from './downloads.js';
import { explain } from './errors.js';
import { say } from './voice.js';
import { locale } from './words.js';

export const FILE_BYTES_MAX = 100 * 2 ** 20;

/** The uploads of all tabs that have not ended, the oldest first. */
export const uploads = signal<readonly Transfer[]>([]);

export function followUploads(app: App): void {
  const update = (transfer: Transfer): void => {
    const known = uploads.value;
    const all = known.some(({ id }) => id === transfer.id) ? known.map((one) => (one.id === transfer.id ? transfer : one)) : [...known, transfer];
    uploads.value = all.filter(({ state }) => state !== 'done' && state !== 'cancelled');
  };
  app.iris.onNotice('transfer', update);
  // After a failure the next notice shows the upload.
  app.iris.files.uploads().then(
    (all) => all.forEach(update),
    () => undefined,
  );
}

/** Starts an upload. `cancellation` ends it at any time before its message is in the outbox. */
export async function upload({ iris }: App, file: NewFile, cancellation: AbortSignal): Promise<void> {
  const { id } = await iris.files.upload(file, { signal: cancellation });
  cancellation.addEventListener('abort', () => void iris.files.cancel(id).catch((error: unknown) => say(explain(error))));
}

/** Sends the file of a message to another chat. It is uploaded again, because a file belongs to one conversation. */
export async function forwardFile(app: App, item: MessageItem, from: Chat, to: Chat, cancellation: AbortSignal): Promise<void> {
  const { file, text } = item;
  const blob = file && (await download(app, from, file));
  if (!blob) return;
  const { name, width = 0, height = 0, duration_ms = 0 } = file;
  const thumbnail = app.iris.files.thumbnail(file);
  await upload(app, { ...to.target, blob, name, text, forwarded: true, width, height, duration_ms, ...(thumbnail && { thumbnail }) }, cancellation);
}

/** Hands the file of a message to the browser's downloads. */
export async function saveFile(app: App, chat: Chat, { file }: MessageItem): Promise<void> {
  const blob = file && (await download(app, chat, file).catch((error: unknown) => say(explain(error))));
  if (blob) saveBlob(blob, file.name);
}

/** Hands a blob to the browser's downloads. */
export function saveBlob(blob: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  // Safari reads the address only after its question to the person.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** Returns a size in the units that phones and file managers show. */
export function sizeText(bytes: number): string {
  const [unit, length] = bytes >= 999_500 ? ['MB', 1e6] : bytes >= 1e3 ? ['kB', 1e3] : ['B', 1];
  return `${(bytes / length).toLocaleString(locale(), { maximumFractionDigits: bytes / length < 10 ? 1 : 0 })} ${unit}`;
}
