/** The page's part in notifications while it is closed: the subscription at the server, its test, and clicks on notifications. */

import { effect, signal } from '@preact/signals';
import { ApiError, post } from './api.js';
import type { App } from './app.js';
import { addressOf, subscribe, type Detail, type Order, type Subject } from './notices.js';
import { askPermission, followChanges, permission, serviceWorker } from './notify.js';
import { chooseUser } from './signin.js';
import { language } from './words.js';

/** The state of this browser's subscription. With any state but `on`, only an open page shows notifications. */
export type Reach = 'unknown' | 'off' | 'on' | 'notInBrowser' | 'notOnServer' | 'noAnswer';

/** The result of a test for one device, with the words of `docs/operate/notifications.md`. */
export interface Tested {
  device: string;
  result: string;
}

export const reach = signal<Reach>('unknown');
/** The conversation that a click on a notification has asked for, until it is in the list. */
const wanted = signal<string | undefined>(undefined);
/** The last change of the subscription. Each waits for the one before, so that the server ends with the newest. */
let changing: Promise<unknown> = Promise.resolve();

/** Reads the `#open=…&as=…` of a page that a notification has opened, and drops it from the address. */
export function takeOpened(): void {
  const parameters = new URLSearchParams(location.hash.slice(1));
  const [conversation, user] = [parameters.get('open'), parameters.get('as')];
  if (conversation === null || user === null) return;
  history.replaceState(null, '', location.pathname + location.search);
  chooseUser(user);
  wanted.value = conversation;
}

/** Opens the chats of notifications, and brings the subscription up to date whenever the page has connected. */
export function followNotifications(app: App): void {
  effect(() => {
    if (wanted.value === undefined || !app.isListed.value) return;
    const chat = [...app.chats.value.values()].find(({ conversation }) => conversation === wanted.value);
    if (!chat) return;
    wanted.value = undefined;
    queueMicrotask(() => app.openChat(chat));
  });
  let wasLive = false;
  app.state.subscribe(({ status }) => {
    const isDue = status === 'live' && !wasLive && ['unknown', 'noAnswer', 'on'].includes(reach.peek());
    wasLive = status === 'live';
    // Somebody who has never chosen has no subscription.
    if (isDue && (app.preferences.peek().notifications || app.preferences.peek().wasAsked)) void update(app);
  });
  if (!('serviceWorker' in navigator)) return;
  followChanges(app);
  // It also lets the page start without a connection. Everything else works without it.
  serviceWorker().catch(() => undefined);
  navigator.serviceWorker.addEventListener('message', ({ data, ports }: MessageEvent<Order>) => {
    if (data.kind === 'who') ports[0]?.postMessage(app.user);
    else if (data.user === app.user) wanted.value = data.conversation;
    else openAs(data);
  });
}

/** Switches notifications on or off; only ever from a click. */
export async function switchNotifications(app: App, on: boolean): Promise<void> {
  const notifications = on && (await askPermission()) === 'granted';
  await app.prefer({ notifications, wasAsked: true });
  await update(app);
}

export async function chooseDetail(app: App, detail: Detail): Promise<void> {
  await app.prefer({ hideNames: detail === 'nothing', hideText: detail !== 'text' });
  await update(app);
}

/** Makes sure that a subscription which has worked still does. */
export function checkSubscription(app: App): void {
  if (reach.peek() === 'on') void update(app);
}

/** Lets the server send a test to all devices of the user. */
export async function test(app: App): Promise<Tested[]> {
  await update(app);
  const { devices } = await post<{ devices: Tested[] }>('notifications/test', { user: app.user });
  // The server has removed that subscription, so the browser replaces it.
  if (devices.some(({ device, result }) => device === app.session.device && result === 'gone')) await update(app);
  return devices;
}

/** Makes the server's subscription agree with the preferences. */
function update(app: App): Promise<unknown> {
  const change = async (): Promise<Reach> => {
    const { notifications, hideNames: isHidden = false } = app.preferences.peek();
    if (!notifications || permission() !== 'granted') return post('notifications/unsubscribe', { user: app.user }).then(() => 'off');
    if (app.preferences.peek().language !== language()) await app.prefer({ language: language() });
    return (await subscribe(await serviceWorker(), app.user, isHidden)) ? 'on' : 'notOnServer';
  };
  changing = changing.then(async () => {
    reach.value = await change().catch((error: unknown) => (error instanceof ApiError ? 'noAnswer' : 'notInBrowser'));
  });
  return changing;
}

/** Loads the page again for another user. The service worker asks for this only if the page did not say whose it is. */
function openAs(subject: Subject): void {
  history.replaceState(null, '', addressOf(subject));
  location.reload();
}
