/** Keeps display names and pictures up to date, because the server does not tell of a change. */

import { effect } from '@preact/signals';
import { isLookedAt } from './attention.js';
import { now } from './clock.js';
import { refreshProfiles } from './directory.js';
import { refreshFaces } from './faces.js';

/** Age at which the names are asked for again. */
const KEPT_MS = 5 * 60_000;

/** Asks for the names now and then, while somebody looks at the page. */
export function followProfiles(): void {
  let askedAt = Date.now();
  effect(() => {
    if (Math.abs(now() - askedAt) < KEPT_MS || !isLookedAt.value) return;
    askedAt = Date.now();
    refreshProfiles();
    refreshFaces();
  });
}
