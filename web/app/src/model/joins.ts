/** The two changes by which somebody joins an open group: a request, and its answer by a member's device. People see them as one. */

import type { Item } from '@iris/sdk';

/** Returns `true` for a request to join, which is an invitation of oneself. */
export function isRequestToJoin(entry: object): boolean {
  const { change, user, from, by } = entry as { change?: string; user?: string; from?: string; by?: string };
  return change === 'invited' && user === (from ?? by);
}

/** Replaces each addition that answers a request by "has joined", and leaves that request out. */
export function foldJoins(items: readonly Item[]): Item[] {
  const requests = new Map<string, Item>();
  const answered = new Set<Item>();
  const folded = items.map((item): Item => {
    if (item.type !== 'change') return item;
    const user = 'user' in item && item.user !== undefined ? item.user : item.from;
    const request = requests.get(user);
    requests.delete(user);
    if (isRequestToJoin(item)) requests.set(user, item);
    if (item.change !== 'added' || !request) return item;
    answered.add(request);
    return { ...item, change: 'joined', from: user };
  });
  return folded.filter((item) => !answered.has(item));
}
