/** What another app has shared with Iris, on its way from the service worker to the page. Nothing here needs a window. */

import { drawable } from './hidden.js';

/** The path to which the system posts it, as the manifest says, and the fragment of the page that then opens. */
export const SHARE_PATH = '/share';
export const SHARED_FRAGMENT = '#shared';
/** The message with which that page asks for it. */
export const TAKE_SHARED = 'take shared';

/** No message is longer. A text is cut one character behind that, so that the composer says that it is too long. */
const TEXT_LENGTH_MAX = 32_768;

export interface Shared {
  text: string;
  files: File[];
}

/** Reads the form that the system posts. Apps put an address into any of its three texts, and often into two. */
export function sharedOf(form: FormData): Shared {
  const texts = ['title', 'text', 'url'].map((name) => form.get(name)).flatMap((value) => (typeof value === 'string' ? value.trim() : []));
  const distinct = [...new Set(texts)].filter((text, _, all) => text !== '' && !all.some((other) => other !== text && other.includes(text)));
  const files = form.getAll('files').filter((file): file is File => file instanceof File && file.name !== '');
  return { text: drawable(distinct.join('\n').slice(0, TEXT_LENGTH_MAX + 1)), files };
}
