/**
 * The service worker: shows what the server sends by Web Push, and opens its chat at a click.
 *
 * It handles no requests and caches nothing, so it cannot keep an old page alive, and a new version can replace it at once.
 */

import { harmless } from '../src/model/hidden.js';
import { NAMELESS, addressOf, renew, showInstead, type Order, type Subject } from '../src/model/notices.js';

declare const self: ServiceWorkerGlobalScope;

/** Milliseconds in which a page has to say who is signed in. A page that the browser has frozen cannot. */
const ANSWER_MS_MAX = 300;

/** The content of a notification, as `docs/notifications.md` describes it. */
interface Content extends Subject {
  unread?: number;
  name?: string;
  group?: string;
  test?: boolean;
}

self.addEventListener('install', (event) => event.waitUntil(self.skipWaiting()));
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

function show({ user, conversation, unread = 1, name, group, test }: Content): Promise<void> {
  const data: Subject = conversation === undefined ? { user } : { user, conversation };
  const count = unread > 1 ? `${unread} new messages` : 'New message';
  const from = group === undefined || name === undefined ? '' : `${unread > 1 ? ', the last' : ''} from ${name}`;
  const body = test ? 'This is a test. Notifications work on this device.' : count + from;
  return showInstead(self.registration, harmless(group ?? name ?? NAMELESS), harmless(body), data);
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
