/** Notifications as the page and the service worker both make them. Nothing here needs a window. */

import { post } from './api.js';

/** The data of a notification: the user whom it is for, and the conversation that a click opens. */
export interface Subject {
  user: string;
  conversation?: string;
}

/** A message from the service worker to a page. `who` is answered with the page's user. */
export type Order = { kind: 'who' } | ({ kind: 'open' } & Subject);

/** The title of a notification that names nobody. */
export const NAMELESS = 'Iris';
export const ICON = '/assets/icon-192.png';

/** Returns the tag with which a notification replaces the former one of its conversation. */
export function tagOf({ user, conversation }: Subject): string {
  return `${user} ${conversation ?? 'test'}`;
}

/** Returns the address of a page that opens a conversation. */
export function addressOf({ user, conversation = '' }: Subject): string {
  return `/#${new URLSearchParams({ open: conversation, as: user }).toString()}`;
}

/**
 * Makes sure that the browser has a subscription for the server's present key, and gives it to the user's session. All users of
 * a browser share it. Returns `false` if the server sends no notifications.
 */
export async function subscribe({ pushManager }: ServiceWorkerRegistration, user: string, hideNames: boolean): Promise<boolean> {
  const { key } = await post<{ key: string | null }>('notifications/key', {});
  if (key === null) return false;
  const applicationServerKey = Uint8Array.from(atob(key.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));
  let subscription = await pushManager.getSubscription();
  const formerKey = subscription?.options.applicationServerKey;
  if (subscription && new Uint8Array(formerKey ?? new ArrayBuffer(0)).join() !== applicationServerKey.join()) {
    await subscription.unsubscribe();
    subscription = null;
  }
  subscription ??= await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const { endpoint, keys } = subscription.toJSON();
  await post('notifications/subscribe', { user, endpoint, keys, key, hide_names: hideNames });
  return true;
}
