/** Messages of the catalogue that contain elements, such as a link or a name in bold. */

import type { ComponentChildren } from 'preact';
import { t } from '../model/words.js';

/** A character of the private use area. It marks the place of an element while the message is formatted. */
const MARK = '\u{F8FF}';

/** Returns the message `id`, with elements or texts in the places of its variables. A number can select a plural. */
export function rich(id: string, variables: Record<string, ComponentChildren>): ComponentChildren {
  const marked = Object.entries(variables).map(([name, value]) => [name, typeof value === 'number' ? value : MARK + name + MARK]);
  const parts = t(id, Object.fromEntries(marked)).split(MARK);
  return parts.map((part, index) => (index % 2 === 0 ? part : variables[part]));
}
