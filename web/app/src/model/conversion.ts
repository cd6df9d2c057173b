/**
 * The users whose password this browser has seen the server accept in its derived form. It never sends theirs as it is.
 * The memory outlasts a sign-out, because a server can cause one.
 */

import { withStorage } from './kept-links.js';

function keyOf(user: string): string {
  return `iris.converted:${user.toLowerCase()}`;
}

export function rememberConversion(user: string): void {
  withStorage((storage) => storage.setItem(keyOf(user), 'true'));
}

export function isConverted(user: string): boolean {
  return withStorage((storage) => storage.getItem(keyOf(user))) === 'true';
}
