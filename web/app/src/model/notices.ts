/** Notifications as the page and the service worker both make them. Nothing here needs a window. */

import { ApiError, post } from './api.js';
import { decode } from './base64url.js';

/** The data of a notification: the user whom it is for, and the conversation that a click opens. */
export interface Subject {
  user: string;
  conversation?: string;
}

/** A message from the service worker to a page. `who` is answered with the page's user. */
export type Order = { kind: 'who' } | ({ kind: 'open' } & Subject);

/** The title of a notification that names nobody. */
export const NAMELESS = 'Iris';
const ICON = '/assets/icon-192.png';

/** Returns the tag with which a notification replaces the former one of its conversation. */
function tagOf({ user, conversation }: Subject): string {
  return `${user} ${conversation ?? 'test'}`;
}

/**
 * Shows a notification in the place of the former one about its subject. That one is closed first, because Safari ignores the tag,
 * and Firefox replaces a notification without a sound. A `quiet` one stays silent if it replaces another.
 */
export async function showInstead(worker: ServiceWorkerRegistration, title: string, body: string, about: Subject, quiet = false): Promise<void> {
  const tag = tagOf(about);
  let isReplacing = false;
  if (!renotifies()) {
    // Safari may ignore the filter, too. Nothing may keep the new one from being shown.
    const former = (await worker.getNotifications().catch(() => [])).filter(({ data }) => data && tagOf(data as Subject) === tag);
    for (const notification of former) notification.close();
    isReplacing = former.length > 0;
  }
  const options = { body, tag, data: about, icon: ICON, renotify: !quiet, ...(quiet && isReplacing && { silent: true }) };
  await worker.showNotification(title, options);
}

/** Returns `true` in Chromium, which replaces a notification with a sound, and may lose one while they are listed. */
function renotifies(): boolean {
  return 'renotify' in (globalThis.Notification?.prototype ?? {});
}

/** Returns the address of a page that opens a conversation. */
export function addressOf({ user, conversation = '' }: Subject): string {
  return `/#${new URLSearchParams({ open: conversation, as: user }).toString()}`;
}

/**
 * Makes sure that the browser has a live subscription for the server's present key, and gives it to the user's session. All users of
 * a browser share it. Returns `false` if the server sends no notifications.
 */
export async function subscribe({ pushManager }: ServiceWorkerRegistration, user: string, hideNames: boolean): Promise<boolean> {
  const { key } = await post<{ key: string | null }>('notifications/key', {});
  if (key === null) return false;
  const former = await pushManager.getSubscription();
  if (former && (await isUsable(former, user, key))) {
    await register(former, key, user, hideNames);
    return true;
  }
  await former?.unsubscribe();
  const subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: decode(key) });
  await register(subscription, key, user, hideNames);
  await registerForOthers(subscription, key, user);
  return true;
}

/** Tells the server the browser's new subscription, for each user who has switched notifications on. */
export async function renew(worker: ServiceWorkerRegistration): Promise<void> {
  for (const { user, hideNames } of await subscribers()) {
    // A user without a session is refused. After any other failure the page subscribes when it is next opened.
    if (await subscribe(worker, user, hideNames).catch(() => false)) return;
  }
}

/**
 * Returns `true` for a subscription with this key that the server still has. A browser may go on offering one that its push
 * service has dropped, and only the server learns of that.
 */
async function isUsable({ options, endpoint }: PushSubscription, user: string, key: string): Promise<boolean> {
  if (new Uint8Array(options.applicationServerKey ?? new ArrayBuffer(0)).join() !== decode(key).join()) return false;
  try {
    return (await post<{ found: boolean }>('notifications/find', { user, endpoint })).found;
  } catch (error) {
    // A server that is being upgraded cannot tell. After any other failure a dead subscription must not pass for a live one.
    if (error instanceof ApiError && ['upgrading', 'not_found'].includes(error.code)) return true;
    throw error;
  }
}

async function register(subscription: PushSubscription, key: string, user: string, hideNames: boolean): Promise<void> {
  const { endpoint, keys } = subscription.toJSON();
  await post('notifications/subscribe', { user, endpoint, keys, key, hide_names: hideNames });
}

async function registerForOthers(subscription: PushSubscription, key: string, me: string): Promise<void> {
  for (const { user, hideNames } of await subscribers()) {
    // A user without a session is refused. After any other failure that user's page subscribes when it is next opened.
    if (user !== me) await register(subscription, key, user, hideNames).catch(() => undefined);
  }
}

/** Reads the users of this browser who have switched notifications on, from the database of `profile.ts`. */
async function subscribers(): Promise<{ user: string; hideNames: boolean }[]> {
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
  const database = await result(indexedDB.open('iris-app'));
  try {
    const store = database.transaction('preferences').objectStore('preferences');
    const [users, values] = await Promise.all([result(store.getAllKeys()), result<{ notifications?: boolean; hideNames?: boolean }[]>(store.getAll())]);
    return users.flatMap((user, at) => (values[at]?.notifications ? [{ user: String(user), hideNames: values[at].hideNames ?? false }] : []));
  } finally {
    database.close();
  }
}
