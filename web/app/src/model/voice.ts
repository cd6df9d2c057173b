/** What the page says in passing: short notes that are seen, and news that only screen readers tell. */

import { signal } from '@preact/signals';

/** Announcements that stay in the page; each is read out when it comes, and never again. */
export const KEPT_MAX = 40;
/** Characters of a message that are read out. */
const HEARD_MAX = 200;

export interface Said {
  /** Makes it something new, also when it says the same as before. */
  number: number;
  text: string;
}

export const announcements = signal<readonly Said[]>([]);
export const note = signal<Said | undefined>(undefined);

let last = 0;

/** Tells people who use a screen reader. The text of a message goes through `readout.ts`, which takes it back. */
export function announce(text: string): void {
  last += 1;
  announcements.value = [...announcements.value, { number: last, text: cut(text, HEARD_MAX) }].slice(-KEPT_MAX);
}

/** Does the same as {@link announce}, and returns a function that removes the text from the page. */
export function announceRevocably(text: string): () => void {
  announce(text);
  const number = last;
  return (): void => {
    announcements.value = announcements.value.filter((said) => said.number !== number);
  };
}

/** Shows a sentence for a moment; screen readers read it, too. */
export function say(text: string): void {
  last += 1;
  note.value = { number: last, text };
}

/** The beginning of a text, without a half character at its end. */
export function cut(text: string, length: number): string {
  return text.length <= length ? text : `${[...text.slice(0, length)].slice(0, -1).join('')}…`;
}
