/** The file of a message: a picture, a voice note, or a card that saves it. */

import type { FileInfo, MessageItem } from '@iris/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { cancelDownload, progressOf } from '../model/downloads.js';
import { saveFile, sizeText } from '../model/files.js';
import { kindOf } from '../model/gist.js';
import { t } from '../model/words.js';
import { Icon } from './icons.js';
import { Picture } from './picture.js';
import { VoicePlayer } from './voice-note.js';

export function Attachment({ app, chat, item }: { app: App; chat: Chat; item: MessageItem }): JSX.Element | null {
  // The reason why a picture or voice note cannot be shown. It then becomes a file card, so that it can still be saved.
  const [problem, setProblem] = useState('');
  const { file } = item;
  if (!file) return null;
  const save = (): void => void saveFile(app, chat, item);
  const kind = problem === '' ? kindOf(file) : 'file';
  if (kind === 'picture') return <Picture key={file.id} app={app} chat={chat} file={file} save={save} failed={setProblem} />;
  if (kind === 'voice') return <VoicePlayer key={file.id} app={app} chat={chat} file={file} failed={setProblem} />;
  return <FileCard file={file} problem={problem} save={save} />;
}

function FileCard({ file, problem, save }: { file: FileInfo; problem: string; save: () => void }): JSX.Element {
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
        <small>{isRunning ? t('files-progress', { done: sizeText(done), size }) : size}</small>
        {isRunning && <progress value={done} max={Math.max(file.size, 1)} aria-label={file.name} />}
        {problem !== '' && <small>{problem}</small>}
      </span>
    </div>
  );
}
