/** Files that the person has picked, pasted or dropped, and that wait in the dialog. */

import type { NewFile } from '@iris/sdk';
import { signal } from '@preact/signals';
import { ApiError } from './api.js';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { codeOf } from './errors.js';
import { FILE_BYTES_MAX, upload } from './files.js';
import { isCanvasFaithful, isGif, mayBePicture, measure, preparePicture } from './pictures.js';
import { say } from './voice.js';
import { t } from './words.js';

/** Files that are sent together. The SDK takes as many unfinished uploads. */
const OFFERED_MAX = 32;
/** Types that a camera may have written. Systems give the type `video/mp2t` to TypeScript, too. */
const CAMERA_TYPE = /^(image|video)\/(?!svg|bmp|mp2t|.*icon)/;

export interface Offered {
  file: File;
  /** The browser can decode it, so the dialog shows it. */
  isPicture: boolean;
  /** It is sent as a picture with a thumbnail, which also needs a canvas that works. */
  isDrawn: boolean;
  /** The file without its metadata, unless it is encoded again or is no picture or video. */
  cleaned?: Blob;
  /** It may have a location that cannot be removed. The dialog says so. */
  keepsLocation?: boolean;
  cancellation: AbortController;
}

export const offer = signal<{ chat: Chat; files: readonly Offered[] } | undefined>(undefined);
/** The files of the Send that is under way, including those whose uploads have begun. */
let sending: readonly Offered[] = [];
/** Number of times that the dialog was cancelled. */
let cancellations = 0;

/** Opens the dialog in which the person sees the files before they are sent, or adds them to it. */
export async function offerFiles(app: App, chat: Chat, files: readonly File[]): Promise<void> {
  const cancellationsBefore = cancellations;
  const added: Offered[] = [];
  for (const file of files.slice(0, OFFERED_MAX)) added.push(await examine(app, file));
  if (cancellations !== cancellationsBefore) return;
  const before = offer.value?.chat === chat ? offer.value.files : [];
  if (before.length + files.length > OFFERED_MAX) say(t('files-too-many', { count: OFFERED_MAX }));
  if (added.length > 0) offer.value = { chat, files: [...before, ...added].slice(0, OFFERED_MAX) };
}

/** Finds out how a file loses its location, so that the dialog can warn before anything leaves. */
async function examine(app: App, file: File): Promise<Offered> {
  const isPicture = mayBePicture(file) && (await measure(file)) !== undefined;
  const offered = { file, isPicture, isDrawn: isPicture && isCanvasFaithful(), cancellation: new AbortController() };
  try {
    if (offered.isDrawn && !(await isGif(file))) return offered;
    const cleaned = await app.iris.files.withoutMetadata(file);
    return cleaned === file ? { ...offered, keepsLocation: CAMERA_TYPE.test(file.type) } : { ...offered, cleaned };
  } catch (error) {
    // A folder is unreadable, and so is a photo that a cloud has not delivered yet.
    return { ...offered, keepsLocation: codeOf(error) !== 'file_unreadable' || CAMERA_TYPE.test(file.type) };
  }
}

/** Takes a file out of the dialog, and keeps it from being sent. */
export function leaveOut(offered: Offered): void {
  offered.cancellation.abort();
  remove(offered);
}

/** Closes a chat's dialog. If it is sending, all of its files that have not left yet are kept from being sent. */
export function cancelOffer(chat: Chat): void {
  if (offer.value?.chat !== chat) return;
  offer.value = undefined;
  cancellations += 1;
  // The last one first, because the end of an upload starts the next.
  for (const { cancellation } of [...sending].reverse()) cancellation.abort();
}

/**
 * Starts the uploads, and takes each file out of the dialog. After a failure that file and the later ones stay there.
 * The first file carries the caption and the reply. `started` is called after each.
 */
export async function sendOffer(app: App, chat: Chat, asFile: boolean, text: string, started: () => void): Promise<void> {
  const reply_to = chat.replyTo.value;
  let message = { text, ...(reply_to && { reply_to }) };
  // A file that is too large stays in the dialog, and holds up no other.
  const files = offer.value?.files.filter(({ file }) => file.size <= FILE_BYTES_MAX) ?? [];
  sending = files;
  try {
    for (const offered of files) {
      if (!(await sendOne(app, chat, offered, asFile, message))) continue;
      remove(offered);
      message = { text: '' };
      chat.takeReply();
      app.toEnd(chat);
      started();
    }
  } finally {
    if (sending === files) sending = [];
  }
}

/** Returns `false` if the person has cancelled the file. */
async function sendOne(app: App, chat: Chat, offered: Offered, asFile: boolean, message: Pick<NewFile, 'text' | 'reply_to'>): Promise<boolean> {
  const cancellation = offered.cancellation.signal;
  if (cancellation.aborted) return false;
  try {
    const content = asFile ? { blob: offered.file } : await prepare(offered);
    await upload(app, { ...chat.target, ...content, ...message }, cancellation);
  } catch (error) {
    if (!cancellation.aborted) throw error;
  }
  return !cancellation.aborted;
}

async function prepare({ file, isDrawn, cleaned = file }: Offered): Promise<Pick<NewFile, 'blob'>> {
  if (!isDrawn) return { blob: cleaned };
  return preparePicture(cleaned, file.name).catch(() => {
    throw new ApiError('file_undecodable', t('files-picture-undecodable', { name: file.name }));
  });
}

function remove(offered: Offered): void {
  const files = offer.value?.files.filter((one) => one !== offered) ?? [];
  offer.value = offer.value && files.length > 0 ? { chat: offer.value.chat, files } : undefined;
}
