/** A message in one line of plain text. The page and the service worker both use this, so nothing here needs a window. */

import type { FileInfo, MessageItem } from '@iris/sdk';
import { drawable } from './hidden.js';
import { t } from './words.js';

/** Returns `true` for a file whose type the SDK keeps, so that a browser may play it. */
export function isVideo({ type }: { type: string }): boolean {
  return /^video\/(mp4|webm|quicktime)(;|$)/.test(type);
}

/** Returns how a file is shown, by the word of its sender. */
export function kindOf({ type, width, height, duration_ms }: FileInfo): 'picture' | 'video' | 'voice' | 'file' {
  if (isVideo({ type }) && width && height) return 'video';
  if (type.startsWith('image/') && width && height) return 'picture';
  return type.startsWith('audio/') && duration_ms ? 'voice' : 'file';
}

/** Returns a few words for a file, for the list of chats, quotes and notifications. */
export function fileLabel(file: FileInfo): string {
  const kind = kindOf(file);
  return kind === 'file' ? file.name : t(`files-kind-${kind}`);
}

/** Returns the text of a message behind the label of its file: without markers, and with the names of those whom it mentions. */
export function gistWith({ file, pieces, poll }: Pick<MessageItem, 'file' | 'pieces' | 'poll'>, nameOf: (user: string) => string): string {
  if (poll) return t('poll-label', { question: drawable(poll.question) });
  const parts = pieces.map(({ text, mention, block }) => {
    if (mention !== undefined) return `@${nameOf(mention)}`;
    return block ? ` ${text} ` : text;
  });
  return [file && fileLabel(file), drawable(parts.join('').trim())].filter(Boolean).join(' · ');
}
