/** Notifications of the system, for messages that nobody sees. The service worker shows them, because Android allows nothing else. */

import { signal } from '@preact/signals';
import { isLookedAt } from './attention.js';
import { showInstead, type Subject } from './notices.js';
import { cut } from './voice.js';

export type Permission = 'unsupported' | NotificationPermission;

/** Characters of a message that a notification shows. */
const SHOWN_MAX = 300;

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

/** Shows a notification, which takes the place of the former one about the same conversation. */
export function notify(title: string, text: string, about: Subject): void {
  if (permission() !== 'granted') return;
  // A page in the background has to be heard, because the server sends nothing to a device that has the message.
  const quiet = isLookedAt.value;
  const show = (worker: ServiceWorkerRegistration) => showInstead(worker, title, cut(text, SHOWN_MAX), about, quiet).catch(() => (isRefused.value = true));
  void inTurn(() => serviceWorker().then(show));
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
