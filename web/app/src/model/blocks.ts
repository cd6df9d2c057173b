/** The people whom the user has blocked. The server keeps them from beginning any contact; in common groups the page folds their words. */

import type { Iris } from '@iris/sdk';
import { signal } from '@preact/signals';

export const blockedUsers = signal<ReadonlySet<string>>(new Set());

export function isBlocked(user: string): boolean {
  return blockedUsers.value.has(user);
}

/** Records the state of a block, as the server has told it. */
export function noteBlock(user: string, on: boolean): void {
  const users = new Set(blockedUsers.peek());
  if (users.has(user) === on) return;
  if (on) users.add(user);
  else users.delete(user);
  blockedUsers.value = users;
}

/** Reads the blocks from the server. The list of chats lacks the people who were blocked before any direct message. */
export async function readBlocks(iris: Iris): Promise<void> {
  const users = await iris.blocked();
  for (const user of new Set([...blockedUsers.peek(), ...users])) noteBlock(user, users.includes(user));
}
