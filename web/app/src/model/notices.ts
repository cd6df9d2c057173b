/** Notifications as the page and the service worker both make them. Nothing here needs a window. */

import type { Iris, Item, MessageItem, MessageReference, With } from '@iris/sdk';
import { ApiError, post } from './api.js';
import { decode } from './base64url.js';
import { harmless } from './hidden.js';

/** The data of a notification: the user whom it is for, and the conversation that a click opens. */
export interface Subject {
  user: string;
  conversation?: string;
  /** The message that it shows, and with whose deletion it goes. */
  message?: MessageReference;
  place?: With;
}

export interface Notice {
  title: string;
  body: string;
  about: Subject;
  /** It tells nothing new, so it makes no sound. */
  isSilent?: boolean;
}

/** How much a notification shows: sender and text, the sender, or nothing. */
export const DETAILS = ['text', 'sender', 'nothing'] as const;
export type Detail = (typeof DETAILS)[number];

/** The preferences that say so. */
interface Hiding {
  hideNames?: boolean;
  hideText?: boolean;
}

/** A user who has switched notifications on, and what a client of that user needs. */
export interface Subscriber {
  user: string;
  device: string;
  detail: Detail;
  encrypts: boolean | undefined;
  language: string | undefined;
  invitationKey: string | undefined;
}

/** A message from the service worker to a page. `who` is answered with the page's user. */
export type Order = { kind: 'who' } | ({ kind: 'open' } & Subject);

/** The title of a notification that names nobody. */
export const NAMELESS = 'Iris';
/** The second part of the key under which the profile has the key of a user's invitation link. */
export const INVITATION_KEY = 'invitation key';
const ICON = '/assets/icon-192.png';
/** Characters of a message that a notification shows. */
const SHOWN_MAX = 300;
/** A little less than the shortest retention. A message that ends earlier was sent under a timer. */
const RETAINED_MS_MIN = 29 * 86_400_000;

export function detailOf({ hideNames, hideText }: Hiding): Detail {
  if (hideNames) return 'nothing';
  return hideText ? 'sender' : 'text';
}

/** Returns `true` if the user wants to hear of a message: its chat is not muted, or it mentions the user. */
export function isHeard(chat: { muted: boolean; mentions_muted?: boolean | undefined }, message: object, user: string): boolean {
  return !chat.muted || (!chat.mentions_muted && isMentionOf(user, message));
}

/** Returns `true` if a message mentions the user, or has notified all members. */
export function isMentionOf(user: string, message: object): boolean {
  const { mentions = [], mentions_all } = message as { mentions?: string[]; mentions_all?: true };
  return mentions_all === true || mentions.includes(user);
}

/** An item with the timer of its chat. */
export interface Told {
  item: Item;
  timer: number | null;
}

/**
 * Returns the message whose text a notification may show: none that disappears by a timer, or that somebody else than its sender
 * may have written. A retention gives every message an end, so the end alone does not tell.
 */
export function withText({ item, timer }: Told): MessageItem | undefined {
  if (item.type !== 'message' || item.doubtful) return undefined;
  const disappears = item.expires_at !== undefined && (timer !== null || item.expires_at - item.sent_at < RETAINED_MS_MIN);
  return disappears ? undefined : item;
}

/** Returns the message of a notification as it is now, if the device has it. */
export async function toldBy(iris: Iris, { place, message }: Subject): Promise<Told | undefined> {
  if (!place || !message) return undefined;
  const { items, anchor, timer } = await iris.items(place, { around: message, limit: 1 });
  const item = items.find(({ key }) => key === anchor);
  return item && { item, timer };
}

/** Takes back the user's notifications whose messages were deleted. */
export async function withdrawDeleted(worker: ServiceWorkerRegistration, iris: Iris): Promise<void> {
  for (const shown of await worker.getNotifications()) {
    const about = shown.data as Subject;
    if (about.user === iris.user && (await toldBy(iris, about))?.item.type === 'deleted') shown.close();
  }
}

/** Returns the tag with which a notification replaces the former one of its conversation. */
function tagOf({ user, conversation }: Subject): string {
  return `${user} ${conversation ?? 'test'}`;
}

/** Returns the notifications that are shown about a subject's conversation. Safari may ignore a filter by tag. */
export async function shownAbout(worker: ServiceWorkerRegistration, subject: Subject): Promise<Notification[]> {
  // Nothing may keep a new one from being shown.
  const all = await worker.getNotifications().catch(() => []);
  return all.filter(({ data }) => data && tagOf(data as Subject) === tagOf(subject));
}

/**
 * Shows a notification in the place of the former one about its subject. That one is closed first, because Safari ignores the tag,
 * and Firefox replaces a notification without a sound. A `quiet` one stays silent if it replaces another.
 */
export async function showInstead(worker: ServiceWorkerRegistration, { title, body, about, isSilent }: Notice, quiet = false): Promise<void> {
  let isReplacing = false;
  if (!renotifies()) {
    const former = await shownAbout(worker, about);
    for (const notification of former) notification.close();
    isReplacing = former.length > 0;
  }
  const characters = [...harmless(body)];
  const text = characters.length > SHOWN_MAX ? `${characters.slice(0, SHOWN_MAX).join('')}…` : characters.join('');
  const silent = isSilent || (quiet && isReplacing);
  const options = { body: text, tag: tagOf(about), data: about, icon: ICON, renotify: !quiet && !silent, ...(silent && { silent }) };
  await worker.showNotification(harmless(title), options);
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
  for (const { user, detail } of await subscribers()) {
    // A user without a session is refused. After any other failure the page subscribes when it is next opened.
    if (await subscribe(worker, user, detail === 'nothing').catch(() => false)) return;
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
  for (const { user, detail } of await subscribers()) {
    // A user without a session is refused. After any other failure that user's page subscribes when it is next opened.
    if (user !== me) await register(subscription, key, user, detail === 'nothing').catch(() => undefined);
  }
}

/** Reads the users of this browser who have switched notifications on, from the database of `profile.ts`. Never creates or converts it. */
export async function subscribers(): Promise<Subscriber[]> {
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
  const opening = indexedDB.open('iris-app');
  opening.onupgradeneeded = () => opening.transaction?.abort();
  const database = await result(opening);
  try {
    const transaction = database.transaction(['sessions', 'preferences']);
    const store = transaction.objectStore('preferences');
    const found: Subscriber[] = [];
    for (const { user, device } of await result<{ user: string; device: string }[]>(transaction.objectStore('sessions').getAll())) {
      const preferences = await result<(Hiding & Pick<Subscriber, 'encrypts' | 'language'> & { notifications?: boolean }) | undefined>(store.get(user));
      if (!preferences?.notifications) continue;
      const invitationKey = await result<string | undefined>(store.get([user, INVITATION_KEY]));
      found.push({ user, device, detail: detailOf(preferences), encrypts: preferences.encrypts, language: preferences.language, invitationKey });
    }
    return found;
  } finally {
    database.close();
  }
}
