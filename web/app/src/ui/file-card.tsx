/** A file in a message as a card with its name, which saves it. */

import type { FileInfo } from '@iris/sdk';
import type { JSX } from 'preact';
import { cancelDownload, progressOf } from '../model/downloads.js';
import { sizeText } from '../model/files.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';

interface Props {
  file: FileInfo;
  /** The reason why it is not shown as a picture, a video or a voice note. */
  problem?: string;
  /** The author and the time, where no message around the card tells them. */
  origin?: string;
  save: () => void;
  /** Set for a video without a poster. */
  play?: () => void;
}

export function FileCard({ file, problem = '', origin, save, play }: Props): JSX.Element {
  const done = progressOf(file);
  const size = sizeText(file.size);
  const isRunning = done !== undefined;
  return (
    <div class="file-card">
      <button
        type="button"
        class="file-icon"
        aria-label={t(isRunning ? 'files-cancel-download' : 'files-save', { name: file.name })}
        onClick={isRunning ? () => cancelDownload(file) : save}
      >
        <Icon name={isRunning ? 'close' : 'download'} />
      </button>
      <span class="file-text">
        <strong dir="auto">{file.name}</strong>
        <small>{isRunning ? t('files-progress', { done: sizeText(done), size }) : [size, origin].filter(Boolean).join(' · ')}</small>
        {isRunning && <progress value={done} max={Math.max(file.size, 1)} aria-label={file.name} />}
        {problem !== '' && <small>{problem}</small>}
      </span>
      {play && (
        <button type="button" class="file-icon" aria-label={t('files-play-video', { name: file.name })} onClick={play}>
          <Icon name="play" />
        </button>
      )}
    </div>
  );
}
