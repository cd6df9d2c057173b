/**
 * Tells when the browser freezes this page, as Chrome on Android does with a hidden one.
 *
 * Such a page still gets messages, but no timers and no answers of its database. If it acted on them, it would look alive to other
 * tabs, and would begin transactions that never end and that block those tabs.
 */

export interface FreezeWatcher {
  freeze: () => void;
  resume: () => void;
}

let frozen = false;
const watchers = new Set<FreezeWatcher>();
/** The tasks that wait for the page to run again, the oldest first. They would otherwise wait in the browser's own queue. */
let postponed: (() => void)[] = [];

globalThis.document?.addEventListener('freeze', () => {
  frozen = true;
  for (const watcher of watchers) watcher.freeze();
});

globalThis.document?.addEventListener('resume', () => {
  frozen = false;
  for (const watcher of watchers) watcher.resume();
  const tasks = postponed;
  postponed = [];
  for (const task of tasks) task();
});

export function isFrozen(): boolean {
  return frozen;
}

/** Runs a task now, or when the page is no longer frozen. */
export function whenAwake(task: () => void): void {
  if (frozen) postponed.push(task);
  else task();
}

/** Returns the function that ends the watch. */
export function watchFreezing(watcher: FreezeWatcher): () => void {
  watchers.add(watcher);
  return () => void watchers.delete(watcher);
}
