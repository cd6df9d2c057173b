/** Takes what another app shares with Iris. It is not encrypted yet, so it is only in memory, and never reaches the server. */

import { SHARE_PATH, SHARED_FRAGMENT, type Shared, sharedOf, TAKE_SHARED } from '../src/model/shared.js';

/** Milliseconds for which it waits for its page. */
const KEPT_MS_MAX = 60_000;

let waiting: { shared: Promise<Shared | undefined>; end: () => void } | undefined;

/** Answers the system's request by opening the page, and leaves all others to the browser. */
export function receiveShared(event: FetchEvent): void {
  const { origin, pathname } = new URL(event.request.url);
  if (event.request.method !== 'POST' || origin !== location.origin || pathname !== SHARE_PATH) return;
  const shared = event.request.formData().then(sharedOf, () => undefined);
  waiting?.end();
  const kept = new Promise<void>((resolve) => {
    waiting = { shared, end: resolve };
    setTimeout(resolve, KEPT_MS_MAX);
  });
  const forget = (): void => {
    if (waiting?.shared === shared) waiting = undefined;
  };
  event.waitUntil(kept.then(forget));
  event.respondWith(shared.then(() => Response.redirect(`/${SHARED_FRAGMENT}`, 303)));
}

/** Gives it to the page that asks. */
export async function handOver({ data, ports }: ExtendableMessageEvent): Promise<void> {
  if (data !== TAKE_SHARED) return;
  const taken = waiting;
  ports[0]?.postMessage(await taken?.shared);
  taken?.end();
}
