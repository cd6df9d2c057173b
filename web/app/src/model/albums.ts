/**
 * Albums: pictures that one person has sent in a row are shown together.
 *
 * Each stays a message of its own, so it can be answered or deleted alone, and every client can read it.
 */

import type { FileInfo, Item, MessageItem } from '@iris/sdk';
import { kindOf } from './gist.js';

export type PictureItem = MessageItem & { file: FileInfo };

export function isPicture(item: Item | undefined): item is PictureItem {
  return item?.type === 'message' && item.file !== undefined && kindOf(item.file) === 'picture';
}

/**
 * Returns the indices of the items in runs. A run of several is an album, of which only the first picture may have a caption.
 * `isApart` tells of an item that another author, a pause or a line stands before it.
 */
export function runsOf(items: readonly Item[], isApart: (at: number) => boolean): number[][] {
  const runs: number[][] = [];
  for (const [at, item] of items.entries()) {
    const joins = isTile(item) && item.text === '' && isTile(items[at - 1]) && !isApart(at);
    if (joins) runs.at(-1)?.push(at);
    else runs.push([at]);
  }
  return runs;
}

/** A quote or a mark needs the room of a whole message. */
function isTile(item: Item | undefined): item is PictureItem {
  return isPicture(item) && !item.reply_to && !item.forwarded && !item.doubtful;
}
