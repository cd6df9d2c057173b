/** Previews of encrypted messages for the list of conversations. The server cannot make them. */

import type { Entry, Summary } from './events.js';
import { PREVIEW_BYTES_MAX } from './limits.js';
import type { Database } from './storage.js';

const ENCRYPTED_KIND = 2;

/** Returns the last message of a row, if that is encrypted and this device has stored it. */
export async function lastStored({ conversation, seq, last }: Summary, database: Database): Promise<Entry | undefined> {
  if (!('kind' in last) || last.kind !== ENCRYPTED_KIND) return undefined;
  // `seq` may be that of a later reaction or edit, which this read skips.
  const [stored] = await database.messages(conversation, seq + 1, 1);
  return stored?.sent_at === last.sent_at && !('change' in stored) && stored.from === last.from && stored.encrypted ? stored : undefined;
}

/** Returns the row with the start of the text of its last message, if there is one. */
export function withPreview(summary: Summary, stored: Entry | undefined): Summary {
  if (!stored || 'change' in stored || stored.text === undefined) return summary;
  // Encodes only whole characters.
  const { read } = new TextEncoder().encodeInto(stored.text, new Uint8Array(PREVIEW_BYTES_MAX));
  const text = stored.text.slice(0, read);
  return { ...summary, last: { from: stored.from, sent_at: stored.sent_at, text, ...(stored.doubtful && { doubtful: true }) } };
}
