/** Files that the person has picked, pasted or dropped for a chat. They are a part of its draft until they are sent. */

import type { NewFile } from '@iris/sdk';
import { signal } from '@preact/signals';
import { ApiError } from './api.js';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { codeOf } from './errors.js';
import { FILE_BYTES_MAX, upload } from './files.js';
import { formatOf, isCanvasFaithful, mayBePicture, measure, preparePicture } from './pictures.js';
import { describeVideo } from './videos.js';
import { say } from './voice.js';
import { t } from './words.js';

/** Files that are sent together. The SDK takes as many unfinished uploads. */
const OFFERED_MAX = 32;
/** Types that a camera may have written. Systems give the type `video/mp2t` to TypeScript, too. */
const CAMERA_TYPE = /^(image|video)\/(?!svg|bmp|mp2t|.*icon)/;

/** How pictures and videos are sent: photos smaller, with all their pixels, or as untouched files. */
export type Quality = 'standard' | 'full' | 'original';

export interface Offered {
  file: File;
  /** The browser can decode it, so the dialog shows it. */
  isPicture: boolean;
  /** It is sent as a picture with a thumbnail, which also needs a canvas that works. */
  isDrawn: boolean;
  /** The file without its metadata, unless it can be encoded again or is no picture or video. */
  cleaned?: Blob;
  /** It may have a location that cannot be removed. The dialog says so. */
  keepsLocation?: boolean;
  cancellation: AbortController;
}

export class Offer {
  readonly files = signal<readonly Offered[]>([]);
  readonly caption = signal('');
  /** The dialog shows the files. Otherwise they wait above the field. */
  readonly isOpen = signal(false);
  /** The files of the Send that is under way, including those whose uploads have begun. */
  #sending: readonly Offered[] = [];
  /** Number of times that the files were discarded. */
  #discards = 0;

  /** Opens the dialog in which the person sees the files before they are sent, or adds them to it. */
  async add(app: App, files: readonly File[]): Promise<void> {
    if (await this.take(app, files)) this.isOpen.value = true;
  }

  /** Adds files without opening the dialog. Returns `false` if it has added none. */
  async take(app: App, files: readonly File[]): Promise<boolean> {
    const discardsBefore = this.#discards;
    const added: Offered[] = [];
    for (const file of files.slice(0, OFFERED_MAX)) added.push(await examine(app, file));
    if (this.#discards !== discardsBefore || added.length === 0) return false;
    if (this.files.value.length + files.length > OFFERED_MAX) say(t('files-too-many', { count: OFFERED_MAX }));
    this.files.value = [...this.files.value, ...added].slice(0, OFFERED_MAX);
    return true;
  }

  /** Takes a file out of the dialog, and keeps it from being sent. */
  leaveOut(offered: Offered): void {
    offered.cancellation.abort();
    this.#remove(offered);
  }

  /** Takes out a file that another tab has sent or dropped. That tab tells what has become of the caption. */
  withdraw(offered: Offered): void {
    offered.cancellation.abort();
    this.files.value = this.files.value.filter((one) => one !== offered);
    if (this.files.value.length === 0) this.isOpen.value = false;
  }

  /** Closes the dialog, and keeps the files for later. During a Send it is a way out like any other. */
  putAside(): void {
    if (this.#sending.length > 0 && this.isOpen.value) this.discard();
    this.isOpen.value = false;
  }

  /** Drops the files. During a Send, all that have not left yet are kept from being sent. */
  discard(): void {
    this.#discards += 1;
    this.#clear();
    // The last one first, because the end of an upload starts the next.
    for (const { cancellation } of [...this.#sending].reverse()) cancellation.abort();
  }

  /**
   * Starts the uploads, and takes each file out of the dialog. After a failure that file and the later ones stay there.
   * The first file carries the caption and the reply.
   */
  async send(app: App, chat: Chat, quality: Quality): Promise<void> {
    const reply_to = chat.replyTo.value;
    let message = { text: this.caption.value.trim(), ...(reply_to && { reply_to }) };
    // A file that is too large stays in the dialog, and holds up no other.
    const files = this.files.value.filter(({ file }) => file.size <= FILE_BYTES_MAX);
    this.#sending = files;
    try {
      for (const offered of files) {
        if (!(await sendOne(app, chat, offered, quality, message))) continue;
        this.#remove(offered);
        this.caption.value = '';
        message = { text: '' };
        chat.takeReply();
        app.toEnd(chat);
      }
    } finally {
      if (this.#sending === files) this.#sending = [];
    }
  }

  #remove(offered: Offered): void {
    this.files.value = this.files.value.filter((one) => one !== offered);
    if (this.files.value.length === 0) this.#clear();
  }

  #clear(): void {
    this.isOpen.value = false;
    this.files.value = [];
    this.caption.value = '';
  }
}

/** Finds out how a file loses its location, so that the dialog can warn before anything leaves. */
async function examine(app: App, file: File): Promise<Offered> {
  const isPicture = mayBePicture(file) && (await measure(file)) !== undefined;
  const offered = { file, isPicture, isDrawn: isPicture && isCanvasFaithful(), cancellation: new AbortController() };
  try {
    if (offered.isDrawn && (await formatOf(file)) !== 'gif') return offered;
    const cleaned = await app.iris.files.withoutMetadata(file);
    return cleaned === file ? { ...offered, keepsLocation: CAMERA_TYPE.test(file.type) } : { ...offered, cleaned };
  } catch (error) {
    // A folder is unreadable, and so is a photo that a cloud has not delivered yet.
    return { ...offered, keepsLocation: codeOf(error) !== 'file_unreadable' || CAMERA_TYPE.test(file.type) };
  }
}

/** Returns `false` if the person has cancelled the file. */
async function sendOne(app: App, chat: Chat, offered: Offered, quality: Quality, message: Pick<NewFile, 'text' | 'reply_to'>): Promise<boolean> {
  const cancellation = offered.cancellation.signal;
  if (cancellation.aborted) return false;
  try {
    const content = quality === 'original' ? { blob: offered.file } : await prepare(app, offered, quality === 'full');
    await upload(app, { ...chat.target, ...content, ...message }, cancellation);
  } catch (error) {
    if (!cancellation.aborted) throw error;
  }
  return !cancellation.aborted;
}

async function prepare(app: App, { file, isDrawn, cleaned, keepsLocation }: Offered, isFull: boolean): Promise<Pick<NewFile, 'blob'>> {
  const blob = cleaned ?? file;
  if (!isDrawn) return { blob, ...(await describeVideo(blob)) };
  const clean = async (): Promise<Blob> => (cleaned || keepsLocation ? blob : app.iris.files.withoutMetadata(file));
  return preparePicture(file, clean, isFull).catch(() => {
    throw new ApiError('file_undecodable', t('files-picture-undecodable', { name: file.name }));
  });
}
