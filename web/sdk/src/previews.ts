/** Previews of encrypted messages for the list of conversations. The server cannot make them. */

import type { Database } from './database.js';
import type { Summary } from './events.js';
import { PREVIEW_BYTES_MAX } from './limits.js';

const ENCRYPTED_KIND = 2;

/** Returns the row with the start of its last message, if that is encrypted and this device has the text. */
export async function withPreview(summary: Summary, database: Database): Promise<Summary> {
  const { conversation, seq, last } = summary;
  if (!('kind' in last) || last.kind !== ENCRYPTED_KIND) return summary;
  // `seq` may be that of a later reaction or edit, which this read skips.
  const [stored] = await database.messages(conversation, seq + 1, 1);
  if (stored?.sent_at !== last.sent_at || 'change' in stored || stored.from !== last.from || !stored.encrypted || stored.text === undefined) return summary;
  // Encodes only whole characters.
  const { read } = new TextEncoder().encodeInto(stored.text, new Uint8Array(PREVIEW_BYTES_MAX));
  const text = stored.text.slice(0, read);
  return { ...summary, last: { from: last.from, sent_at: last.sent_at, text, ...(stored.doubtful && { doubtful: true }) } };
}
