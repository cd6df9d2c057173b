/** A picture in a message. */

import type { FileInfo } from '@iris/sdk';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { cancelDownload, download, isFinal, progressOf } from '../model/downloads.js';
import { explain } from '../model/errors.js';
import { sizeText } from '../model/files.js';
import { measure } from '../model/pictures.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { useAddress } from './blob-address.js';
import { Icon } from './icons.js';

/** Bytes up to which a picture is downloaded as soon as it is on the screen. A larger one waits for a click. */
const AUTOMATIC_BYTES_MAX = 8 * 2 ** 20;
/** Pixels of the longer side in a message, and the least width. */
const SIDE_MAX = 340;
const WIDTH_MIN = 120;
/** Height in pixels below which the time would cover too much of a picture. */
const FLAT_HEIGHT = 100;

interface Props {
  app: App;
  chat: Chat;
  file: FileInfo;
  /** Opens the large view. */
  open: () => void;
  /** Called with the reason if the file does not come, or is no picture. */
  failed: (reason: string) => void;
}

export function Picture({ app, chat, file, open, failed }: Props): JSX.Element {
  const frame = useRef<HTMLButtonElement>(null);
  const thumbnail = useThumbnail(app, file);
  const [whole, setWhole] = useState<Blob | undefined>(undefined);
  const address = useAddress(whole ?? thumbnail);
  const done = progressOf(file);

  const load = async (isAsked: boolean): Promise<void> => {
    const blob = await download(app, chat, file).catch((error: unknown) => {
      // After any other failure the thumbnail stays, and a click tries again.
      if (isFinal(error)) failed(explain(error));
      else if (isAsked) say(explain(error));
    });
    if (!blob) return;
    if (blob.type.startsWith('image/') && (await measure(blob))) setWhole(blob);
    else failed(t('files-cannot-show'));
  };

  // A file never changes, and `Attachment` makes a new component for another one.
  useEffect(() => {
    if (file.size > AUTOMATIC_BYTES_MAX || !frame.current) return undefined;
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      void load(false);
    });
    observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);

  const clicked = (): void => {
    if (whole) open();
    else if (done === undefined) void load(true);
    else cancelDownload(file);
  };
  const action = t(whole ? 'files-open-picture' : done === undefined ? 'files-load-picture' : 'files-cancel-download', { name: file.name });
  // People who speak their commands say what they see on the button.
  const label = whole ? action : `${action}, ${loadText(file)}`;
  const { style, isFlat } = frameOf(file);
  return (
    <button ref={frame} type="button" class={`picture${whole ? '' : ' is-preview'}${isFlat ? ' is-flat' : ''}`} style={style} aria-label={label} onClick={clicked}>
      {address !== undefined && <img src={address} alt="" draggable={false} />}
      {!whole && <LoadState file={file} icon="download" />}
    </button>
  );
}

/** Returns the size of a file that has not come yet, or the progress of its download. `note` stands before the size. */
function loadText(file: FileInfo, note?: string): string {
  const done = progressOf(file);
  const size = sizeText(file.size);
  return done ? t('files-progress', { done: sizeText(done), size }) : [note, size].filter(Boolean).join(' · ');
}

/** Shows {@link loadText} on a picture. */
export function LoadState({ file, icon, note }: { file: FileInfo; icon: string; note?: string | undefined }): JSX.Element {
  return (
    <span class="picture-state">
      {progressOf(file) === undefined ? <Icon name={icon} size={16} /> : <span class="spinner" aria-hidden="true" />}
      {loadText(file, note)}
    </span>
  );
}

/** Returns the small picture of a file, once it is known to have few enough pixels. A file never changes. */
export function useThumbnail(app: App, file: FileInfo): Blob | undefined {
  const [thumbnail, setThumbnail] = useState<Blob | undefined>(undefined);
  useEffect(() => {
    const small = app.iris.files.thumbnail(file);
    if (small) void measure(small).then((size) => size && setThumbnail(small));
  }, []);
  return thumbnail;
}

/** Returns the size of the frame. It is known before the picture comes, so that the chat does not jump. A tall picture shows its top. */
export function frameOf({ width = 1, height = 1 }: FileInfo): { style: Record<string, string>; isFlat: boolean } {
  const across = Math.max(WIDTH_MIN, Math.round(width * Math.min(1, SIDE_MAX / Math.max(width, height))));
  const down = Math.min(SIDE_MAX, Math.ceil((across * height) / width));
  return { style: { '--width': `${across}px`, '--ratio': `${across} / ${down}` }, isFlat: down < FLAT_HEIGHT };
}
