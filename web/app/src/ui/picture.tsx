/** A picture in a message, and its large view. */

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
import { FormDialog } from './forms.js';
import { Icon } from './icons.js';

/** Bytes up to which a picture is downloaded as soon as it is on the screen. A larger one waits for a click. */
const AUTOMATIC_BYTES_MAX = 8 * 2 ** 20;
/** Pixels of the longer side in a message, and the least of the shorter one. */
const SIDE_MAX = 340;
const SIDE_MIN = 120;

interface Props {
  app: App;
  chat: Chat;
  file: FileInfo;
  save: () => void;
  /** Called with the reason if the file does not come, or is no picture. */
  failed: (reason: string) => void;
}

export function Picture({ app, chat, file, save, failed }: Props): JSX.Element {
  const frame = useRef<HTMLButtonElement>(null);
  const [thumbnail, setThumbnail] = useState<Blob | undefined>(undefined);
  const [whole, setWhole] = useState<Blob | undefined>(undefined);
  const [isOpen, setOpen] = useState(false);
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
    const small = app.iris.files.thumbnail(file);
    if (small) void measure(small).then((size) => size && setThumbnail(small));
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
    if (whole) setOpen(true);
    else if (done === undefined) void load(true);
    else cancelDownload(file);
  };
  const label = whole ? 'files-open-picture' : done === undefined ? 'files-load-picture' : 'files-cancel-download';
  return (
    <>
      <button ref={frame} type="button" class={`picture${whole ? '' : ' is-preview'}`} style={frameOf(file)} aria-label={t(label, { name: file.name })} onClick={clicked}>
        {address !== undefined && <img src={address} alt="" draggable={false} />}
        {!whole && (
          <span class="picture-state">
            {done === undefined ? <Icon name="download" size={16} /> : <span class="spinner" aria-hidden="true" />}
            {done ? t('files-progress', { done: sizeText(done), size: sizeText(file.size) }) : sizeText(file.size)}
          </span>
        )}
      </button>
      {isOpen && (
        <FormDialog title={file.name} close={() => setOpen(false)}>
          <img class="picture-large" src={address} alt={t('files-kind-picture')} />
          <div class="dialog-buttons">
            <button type="button" class="button button-quiet" onClick={save}>
              <Icon name="download" /> {t('save')}
            </button>
          </div>
        </FormDialog>
      )}
    </>
  );
}

/** Returns the size of the frame. It is known before the picture comes, so that the chat does not jump. */
function frameOf({ width = 1, height = 1 }: FileInfo): Record<string, string> {
  const scale = Math.min(1, SIDE_MAX / Math.max(width, height));
  const [across, down] = [width, height].map((side) => Math.max(SIDE_MIN, Math.round(side * scale)));
  return { width: `${across}px`, aspectRatio: `${across} / ${down}` };
}
