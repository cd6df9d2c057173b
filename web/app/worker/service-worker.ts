/**
 * The service worker: shows what the server sends by Web Push, opens its chat at a click, lets the page start without a connection,
 * and takes what other apps share.
 *
 * It cannot keep an old page alive, so a new version replaces it at once.
 */

import { NAMELESS, addressOf, renew, showInstead, shownAbout, subscribers, type Notice, type Order, type Subject, type Subscriber } from '../src/model/notices.js';
import { bestLanguage, loadLanguage, t } from '../src/model/words.js';
import { cached, fillCache, serve } from './cache.js';
import { idle, read } from './reading.js';
import { handOver, receiveShared } from './sharing.js';

declare const self: ServiceWorkerGlobalScope;

/** Milliseconds in which a page has to say who is signed in, which a frozen one cannot, and in which the words have to load. */
const ANSWER_MS_MAX = 300;
/** Milliseconds in which the browser's storage has to answer. Safari ends a subscription whose pushes show nothing for 30 seconds. */
const STORAGE_MS_MAX = 3_000;

/** The content of a notification, as `docs/operate/notifications.md` describes it. */
interface Content extends Subject {
  unread?: number;
  name?: string;
  group?: string;
  deleted?: boolean;
  test?: boolean;
}

self.addEventListener('install', (event) => event.waitUntil(fillCache().then(() => self.skipWaiting())));
self.addEventListener('fetch', serve);
self.addEventListener('fetch', receiveShared);
self.addEventListener('message', (event) => event.waitUntil(handOver(event)));
self.addEventListener('push', (event) => event.waitUntil(show(contentOf(event))));
self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(renew(self.registration)));
self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(open(event.notification.data as Subject));
});

/** Returns an empty content for what cannot be read, because browsers end a subscription whose messages show nothing. */
function contentOf(event: PushEvent): Content {
  try {
    return { user: '', ...(event.data?.json() as object) };
  } catch {
    return { user: '' };
  }
}

/** Shows sender and text if the user wants that and the device can read them in time, and otherwise what the server has sent. */
async function show(content: Content): Promise<void> {
  const { user, conversation } = content;
  const late = new Promise<Subscriber[]>((resolve) => setTimeout(resolve, STORAGE_MS_MAX, []));
  const subscriber = (await Promise.race([subscribers(), late]).catch(() => [])).find((one) => one.user === user);
  const words = loadLanguage(bestLanguage(subscriber?.language ? [subscriber.language] : navigator.languages), async (path) => (await cached(path)) ?? fetch(path));
  await Promise.race([words, new Promise((resolve) => setTimeout(resolve, ANSWER_MS_MAX))]);
  const wantsText = subscriber?.detail === 'text' && conversation !== undefined;
  const notices = wantsText ? await read(self.registration, subscriber, conversation, content.deleted === true) : [];
  const others = notices.filter(({ about }) => about.conversation !== conversation);
  const found = notices.find(({ about }) => about.conversation === conversation);
  const own = found ?? (content.deleted ? await afterDeletion(content, subscriber) : withoutText(content));
  for (const notice of [...others, own]) await showInstead(self.registration, notice);
  await idle();
}

function withoutText({ user, conversation, unread: count = 1, name, group, test }: Content): Notice {
  const about: Subject = conversation === undefined ? { user } : { user, conversation };
  const news = group === undefined || name === undefined ? t('notify-count', { count }) : t('notify-count-from', { count, name });
  return { title: group ?? name ?? NAMELESS, body: test ? t('notify-test') : news, about };
}

/**
 * Returns what takes the place of a notification that may show a deleted text. It cannot just be closed, because every push has
 * to show something. With the choice "Sender" there is no text, so the notification stays as it is.
 */
async function afterDeletion(content: Content, subscriber: Subscriber | undefined): Promise<Notice> {
  const { title, about } = withoutText(content);
  const [kept] = subscriber?.detail === 'sender' ? await shownAbout(self.registration, about) : [];
  return { title: kept?.title ?? title, body: kept?.body ?? t('notify-deleted'), about, isSilent: true };
}

/** Brings a page of the user to the front, or opens one. Pages of other users are left alone. */
async function open(subject: Subject): Promise<void> {
  const all = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const pages = all.filter(({ url }) => new URL(url).pathname === '/');
  const users = await Promise.all(pages.map(userOf));
  const page = pages[users.indexOf(subject.user)] ?? pages[users.indexOf(undefined)];
  if (!page) return void (await self.clients.openWindow(addressOf(subject)));
  page.postMessage({ kind: 'open', ...subject } satisfies Order);
  await page.focus();
}

/** Returns the user who is signed in on a page, or `undefined` if it does not answer. */
function userOf(page: Client): Promise<string | undefined> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }: MessageEvent<string>) => resolve(data);
    page.postMessage({ kind: 'who' } satisfies Order, [port2]);
    setTimeout(resolve, ANSWER_MS_MAX);
  });
}
