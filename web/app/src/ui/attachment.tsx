/** The file of a message: a picture, a video, a voice note, or a card that saves it. */

import type { MessageItem } from '@iris/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { App } from '../model/app.js';
import type { Chat } from '../model/chat.js';
import { saveFile } from '../model/files.js';
import { isVideo, kindOf } from '../model/gist.js';
import { t } from '../model/words.js';
import { FileCard } from './file-card.js';
import { Picture } from './picture.js';
import { Video } from './video.js';
import { VoicePlayer } from './voice-note.js';

/** Endings of photos and videos in formats that Iris does not show. A terminal sends them without a type. */
const UNSHOWN = /\.(heic|heif|avif|jxl|tiff?|mkv|avi|3gp|wmv)$/i;

export function Attachment({ app, chat, item }: { app: App; chat: Chat; item: MessageItem }): JSX.Element | null {
  // The reason why the file cannot be shown or played. It then becomes a card, so that it can still be saved.
  const [problem, setProblem] = useState('');
  const { file } = item;
  if (!file) return null;
  const save = (): void => void saveFile(app, chat, item);
  const open = (): void => {
    chat.viewed.value = item.key;
  };
  if (problem !== '') return <FileCard file={file} problem={problem} save={save} />;
  if (isVideo(file)) return <Video key={file.id} app={app} chat={chat} file={file} save={save} failed={setProblem} />;
  if (kindOf(file) === 'picture') return <Picture key={file.id} app={app} chat={chat} file={file} open={open} failed={setProblem} />;
  if (kindOf(file) === 'voice') return <VoicePlayer key={file.id} app={app} chat={chat} file={file} failed={setProblem} />;
  return <FileCard file={file} problem={UNSHOWN.test(file.name) ? t('files-format-not-shown') : ''} save={save} />;
}
