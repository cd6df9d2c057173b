/** Files that the person sends: those that wait in the dialog, and the uploads. */

import type { MessageItem, NewFile, Transfer } from '@iris/sdk';
import { signal } from '@preact/signals';
import { ApiError } from './api.js';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { download } from './downloads.js';
import { explain } from './errors.js';
import { mayBePicture, measure, preparePicture } from './pictures.js';
import { say } from './voice.js';
import { locale, t } from './words.js';

export const FILE_BYTES_MAX = 100 * 2 ** 20;
/** Files that are sent together. The SDK takes as many unfinished uploads. */
const OFFERED_MAX = 32;

/** A file that the person has picked, pasted or dropped, and not yet sent. */
export interface Offered {
  file: File;
  /** The browser can decode it, so it can be sent as a picture. */
  isPicture: boolean;
}

export const offer = signal<{ chat: Chat; files: readonly Offered[] } | undefined>(undefined);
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

/** Opens the dialog in which the person sees the files before they are sent, or adds them to it. */
export async function offerFiles(chat: Chat, files: readonly File[]): Promise<void> {
  const added: Offered[] = [];
  for (const file of files.slice(0, OFFERED_MAX)) {
    added.push({ file, isPicture: mayBePicture(file) && (await measure(file)) !== undefined });
  }
  const before = offer.value?.chat === chat ? offer.value.files : [];
  if (before.length + files.length > OFFERED_MAX) say(t('files-too-many', { count: OFFERED_MAX }));
  if (added.length > 0) offer.value = { chat, files: [...before, ...added].slice(0, OFFERED_MAX) };
}

export function withdraw(offered: Offered): void {
  const files = offer.value?.files.filter((one) => one !== offered) ?? [];
  offer.value = offer.value && files.length > 0 ? { chat: offer.value.chat, files } : undefined;
}

/**
 * Starts the upload of an offered file, and takes it out of the dialog. After a failure it stays there.
 * `message` has the caption and the reply, if this file carries them.
 */
export async function sendOffered(app: App, chat: Chat, offered: Offered, asFile: boolean, message: Pick<NewFile, 'text' | 'reply_to'>): Promise<void> {
  const { file, isPicture } = offered;
  const undecodable = (): never => {
    throw new ApiError('file_undecodable', t('files-picture-undecodable', { name: file.name }));
  };
  const content = isPicture && !asFile ? await preparePicture(file).catch(undecodable) : { blob: file };
  await app.iris.files.upload({ ...chat.target, ...content, ...message });
  withdraw(offered);
}

/** Sends the file of a message to another chat. It is uploaded again, because a file belongs to one conversation. */
export async function forwardFile(app: App, item: MessageItem, from: Chat, to: Chat): Promise<void> {
  const { file, text } = item;
  const blob = file && (await download(app, from, file));
  if (!blob) return;
  const { name, width = 0, height = 0, duration_ms = 0 } = file;
  const thumbnail = app.iris.files.thumbnail(file);
  await app.iris.files.upload({ ...to.target, blob, name, text, width, height, duration_ms, ...(thumbnail && { thumbnail }) });
}

/** Hands the file of a message to the browser's downloads. */
export async function saveFile(app: App, chat: Chat, { file }: MessageItem): Promise<void> {
  const blob = file && (await download(app, chat, file).catch((error: unknown) => say(explain(error))));
  if (!blob) return;
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = file.name;
  link.click();
  // Safari reads the address only after its question to the person.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

export function sizeText(bytes: number): string {
  const [unit, length] = bytes >= 2 ** 20 ? ['MiB', 2 ** 20] : bytes >= 2 ** 10 ? ['KiB', 2 ** 10] : ['B', 1];
  return `${(bytes / length).toLocaleString(locale(), { maximumFractionDigits: bytes / length < 10 ? 1 : 0 })} ${unit}`;
}
