/** A video in a message: its poster, and the browser's player once the file has come. */

import type { FileInfo } from '@iris/sdk';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { cancelDownload, download, isFinal, progressOf } from '../model/downloads.js';
import { explain } from '../model/errors.js';
import { kindOf } from '../model/gist.js';
import { clockText } from '../model/recorder.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { useAddress } from './blob-address.js';
import { FileCard } from './file-card.js';
import { Icon } from './icons.js';
import { frameOf, LoadState, useThumbnail } from './picture.js';
import { playAlone } from './playing.js';

/** The shape of a video whose sender has not told it. */
const USUAL = { width: 640, height: 360 };

interface Props {
  app: App;
  chat: Chat;
  file: FileInfo;
  save: () => void;
  /** Called with the reason if the file does not come, or the browser cannot play it. */
  failed: (reason: string) => void;
}

export function Video({ app, chat, file, save, failed }: Props): JSX.Element {
  const player = useRef<HTMLVideoElement>(null);
  const [blob, setBlob] = useState<Blob | undefined>(undefined);
  const address = useAddress(blob);
  const poster = useAddress(useThumbnail(app, file));
  const isLoading = progressOf(file) !== undefined;
  const { style } = frameOf({ ...USUAL, ...file });
  const play = (): void => {
    download(app, chat, file).then(setBlob, (error: unknown) => (isFinal(error) ? failed : say)(explain(error)));
  };
  // The button that had the focus is gone.
  useLayoutEffect(() => {
    if (address !== undefined && document.activeElement === document.body) player.current?.focus({ preventScroll: true });
  }, [address]);

  if (address !== undefined) {
    const unplayable = (): void => failed(t('files-cannot-play-video'));
    // Without the codec of the frames, a browser plays only the sound.
    const check = ({ currentTarget }: { currentTarget: HTMLVideoElement }): void => void (currentTarget.videoWidth === 0 && unplayable());
    return (
      // biome-ignore lint/a11y/useMediaCaption: a video from a chat has no captions.
      <video ref={player} class="picture is-flat" style={style} src={address} poster={poster} aria-label={file.name} controls autoplay playsInline onPlay={({ currentTarget }) => playAlone(currentTarget)} onLoadedData={check} onError={unplayable} />
    );
  }
  if (kindOf(file) !== 'video') return <FileCard file={file} save={save} play={play} />;
  return (
    <button type="button" class="picture is-poster" style={style} onClick={isLoading ? () => cancelDownload(file) : play}>
      <span class="only-heard">{t(isLoading ? 'files-cancel-download' : 'files-play-video', { name: file.name })}</span>
      {poster !== undefined && <img src={poster} alt="" draggable={false} />}
      <span class="poster-sign">
        <Icon name={isLoading ? 'close' : 'play'} size={26} />
      </span>
      <LoadState file={file} icon="download" note={file.duration_ms ? clockText(file.duration_ms) : undefined} />
    </button>
  );
}
