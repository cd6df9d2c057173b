/**
 * The files of the page, for a start without a connection.
 *
 * The server is always asked first, so the cache never keeps an old page alive. It has the files of one build, all or none.
 */

/** The addresses of this build's files with their hashes, and a name that differs for each build. The build fills them in. */
declare const BUILD: { name: string; files: Record<string, string> };

const CACHE = `iris-${BUILD.name}`;
/** Milliseconds after which a page starts from the cache, because a network that drops everything reports no error. */
const PAGE_MS_MAX = 3_000;
/** Pages that are remembered as started from the cache. They have loaded their files long before they make room. */
const CACHED_PAGES_MAX = 64;

/** Ids of the pages that came from the cache. They get their other files from there too, so that all are of one build. */
const cachedPages: string[] = [];

/** Stores the files unless they are there. After a failure, such as a full disk, the next start of the page tries again. */
export async function fillCache(): Promise<void> {
  try {
    const cache = await caches.open(CACHE);
    if (await cache.match('/', { ignoreVary: true })) return;
    await cache.addAll(Object.entries(BUILD.files).map(([path, integrity]) => new Request(path, { integrity })));
    for (const name of await caches.keys()) if (name !== CACHE) await caches.delete(name);
  } catch (error) {
    console.error('iris: the page cannot be stored for a start without a connection', error);
  }
}

/** Returns a file of this build. */
export function cached(path: string): Promise<Response | undefined> {
  return caches.match(path, { cacheName: CACHE, ignoreVary: true }).catch(() => undefined);
}

/** Answers a request for the page or one of its files, and leaves all others to the browser. */
export function serve(event: FetchEvent): void {
  const { origin, pathname } = new URL(event.request.url);
  if (event.request.method !== 'GET' || origin !== location.origin || !Object.hasOwn(BUILD.files, pathname)) return;
  event.respondWith(event.request.mode === 'navigate' ? page(event, pathname) : file(event, pathname));
}

async function page(event: FetchEvent, path: string): Promise<Response> {
  const asked = fetch(event.request);
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, PAGE_MS_MAX));
  const response = await Promise.race([asked, late]).catch(() => undefined);
  if (isAnswer(response)) {
    event.waitUntil(fillCache());
    return response;
  }
  const copy = await cached(path);
  if (copy && cachedPages.push(event.resultingClientId) > CACHED_PAGES_MAX) cachedPages.shift();
  return copy ?? asked;
}

async function file(event: FetchEvent, path: string): Promise<Response> {
  const copy = cachedPages.includes(event.clientId) ? await cached(path) : undefined;
  if (copy) return copy;
  const asked = fetch(event.request);
  const response = await asked.catch(() => undefined);
  return isAnswer(response) ? response : ((await cached(path)) ?? asked);
}

/** Returns `false` for no response, and for that of a proxy whose server is down. */
function isAnswer(response: Response | undefined): response is Response {
  return response !== undefined && response.status < 500;
}
