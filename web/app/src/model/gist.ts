/** A message in one line of plain text. The page and the service worker both use this, so nothing here needs a window. */

import type { FileInfo, MessageItem } from '@iris/sdk';
import { t } from './words.js';

/** Returns how a file is shown, by the word of its sender. */
export function kindOf({ type, width, height, duration_ms }: FileInfo): 'picture' | 'voice' | 'file' {
  if (type.startsWith('image/') && width && height) return 'picture';
  return type.startsWith('audio/') && duration_ms ? 'voice' : 'file';
}

/** Returns a few words for a file, for the list of chats, quotes and notifications. */
export function fileLabel(file: FileInfo): string {
  const kind = kindOf(file);
  return kind === 'file' ? file.name : t(`files-kind-${kind}`);
}

/** Returns the text of a message behind the label of its file: without markers, and with the names of those whom it mentions. */
export function gistWith({ file, pieces }: Pick<MessageItem, 'file' | 'pieces'>, nameOf: (user: string) => string): string {
  const parts = pieces.map(({ text, mention, block }) => {
    if (mention !== undefined) return `@${nameOf(mention)}`;
    return block ? ` ${text} ` : text;
  });
  return [file && fileLabel(file), parts.join('').trim()].filter(Boolean).join(' · ');
}
