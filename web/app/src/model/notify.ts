/** Notifications of the system, for messages that nobody sees. The service worker shows them, because Android allows nothing else. */

import { signal } from '@preact/signals';
import type { Entry, Iris, WebhookNotice } from '@iris/sdk';
import type { App } from './app.js';
import { isLookedAt } from './attention.js';
import type { Chat } from './chat.js';
import { gistOf } from './items.js';
import { NAMELESS, detailOf, showInstead, shownAbout, toldBy, withText, withdrawDeleted, type Subject } from './notices.js';
import { t } from './words.js';

/** A message that is new to the person. */
export interface News {
  chat: Chat;
  entry: Entry | WebhookNotice;
  title: string;
  text: string;
}

export type Permission = 'unsupported' | NotificationPermission;

/** The browser has refused the service worker or a notification. Private windows and untrusted certificates are reasons. */
const isRefused = signal(false);
/** `true` once a message of somebody else has come to this page. */
export const hasReceived = signal(false);
let registering: Promise<ServiceWorkerRegistration> | undefined;
/** The end of the last change of the shown notifications. */
let changed: Promise<unknown> = Promise.resolve();

export function permission(): Permission {
  const isSupported = typeof Notification !== 'undefined' && 'serviceWorker' in navigator && !isRefused.value;
  return isSupported ? Notification.permission : 'unsupported';
}

/** Returns `true` in a browser of an iPhone or iPad, where only pages on the Home Screen have notifications. */
export function needsHomeScreen(): boolean {
  return typeof Notification === 'undefined' && (navigator as { standalone?: boolean }).standalone === false;
}

/** Asks the person; only ever from a click. */
export async function askPermission(): Promise<Permission> {
  if (permission() === 'default') await Notification.requestPermission();
  return permission();
}

/** Returns the service worker once it runs. The first call installs it, or looks for a new version. */
export function serviceWorker(): Promise<ServiceWorkerRegistration> {
  registering ??= navigator.serviceWorker.register('/service-worker.js').then(
    () => navigator.serviceWorker.ready,
    (error: unknown) => {
      // A `TypeError` means that the script did not arrive.
      isRefused.value = !(error instanceof TypeError);
      registering = undefined;
      throw error;
    },
  );
  return registering;
}

/**
 * Shows a notification of a message, unless the person looks at its chat. It takes the place of the former one about that chat.
 * One tab of the profile does so for all.
 */
export function notifyOf(app: App, { chat, entry, title, text }: News): void {
  const preferences = app.preferences.value;
  const isShown = app.open.value === chat && isLookedAt.value;
  if (!preferences.notifications || !app.state.value.leads || isShown || permission() !== 'granted') return;
  const detail = detailOf(preferences);
  const message = 'change' in entry || 'webhook' in entry ? undefined : entry;
  const disappears = 'webhook' in entry && entry.expires_at !== undefined;
  const about = { user: app.user, conversation: entry.conversation, ...(message && { place: chat.with, message: { from: message.from, id: message.id } }) };
  const count = t('notify-count', { count: Math.max(chat.unread, 1) });
  // A page in the background has to be heard, because the server sends nothing to a device that has the message.
  const quiet = isLookedAt.value;
  void inTurn(async () => {
    if (await app.quiet.isOnWhenKnown()) return;
    const told = await toldBy(app.iris, about).catch(() => undefined);
    // Its deletion may have come right behind it.
    if (told?.item.type === 'deleted') return;
    const shown = told && withText(told);
    const words = message ? shown && gistOf(shown) : !disappears && text;
    const notice = { title: detail === 'nothing' ? NAMELESS : title, body: (detail === 'text' && words) || count, about };
    await showInstead(await serviceWorker(), notice, quiet).catch(() => (isRefused.value = true));
  });
}

/** Takes back the notifications of messages when they are deleted, and corrects those of edited ones. */
export function followChanges(app: App): void {
  const { iris } = app;
  iris.onNotice('deleted', () => {
    if (permission() === 'granted') void inTurn(async () => withdrawDeleted(await serviceWorker(), iris));
  });
  iris.onNotice('edited', ({ conversation }) => {
    const showsText = permission() === 'granted' && detailOf(app.preferences.value) === 'text';
    if (showsText && app.state.value.leads) void inTurn(() => correct(iris, conversation));
  });
}

/** Gives the notification of a conversation the present text of its message, without a sound. */
async function correct(iris: Iris, conversation: string): Promise<void> {
  const worker = await serviceWorker();
  for (const { title, body, data } of await shownAbout(worker, { user: iris.user, conversation })) {
    const about = data as Subject;
    const told = await toldBy(iris, about);
    if (told?.item.type !== 'message' || !told.item.edited) continue;
    const shown = withText(told);
    const text = shown ? gistOf(shown) : t('notify-count', { count: 1 });
    if (text !== body) await showInstead(worker, { title, body: text, about, isSilent: true });
  }
}

/** Takes back a user's notifications: that of a chat which has been read, or all. */
export async function withdraw(user: string, chat?: { conversation: string | undefined }): Promise<void> {
  if (permission() !== 'granted') return;
  const close = async () => {
    const worker = await navigator.serviceWorker.getRegistration();
    for (const shown of (await worker?.getNotifications()) ?? []) {
      const about = shown.data as Subject;
      if (about.user === user && (!chat || about.conversation === chat.conversation)) shown.close();
    }
  };
  await inTurn(close);
}

/**
 * Runs a change after all earlier ones, because Chromium loses a notification that is being shown while they are listed. A
 * failure is ignored: the message is in the page in any case.
 */
function inTurn(change: () => Promise<unknown>): Promise<unknown> {
  changed = changed.then(change).catch(() => undefined);
  return changed;
}
