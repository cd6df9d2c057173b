/** Downloads that run in this tab. They go on when their message leaves the screen. */

import type { FileInfo } from '@iris/sdk';
import { signal } from '@preact/signals';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { codeOf } from './errors.js';

interface Download {
  /** Bytes that have come. */
  done: number;
  controller: AbortController;
  result: Promise<Blob | undefined>;
}

const running = signal<ReadonlyMap<string, Download>>(new Map());

/** Anybody can name the id of another's file, so the key is part of a download's name. */
function nameOf({ id, key }: FileInfo): string {
  return `${id} ${key}`;
}

/** Returns the bytes of a file that have come, or `undefined` if its download does not run. */
export function progressOf(file: FileInfo): number | undefined {
  return running.value.get(nameOf(file))?.done;
}

/** Returns `true` if a download has failed in a way that another attempt cannot mend. */
export function isFinal(error: unknown): boolean {
  return ['file_damaged', 'file_gone'].includes(codeOf(error));
}

export function cancelDownload(file: FileInfo): void {
  running.value.get(nameOf(file))?.controller.abort();
}

/** Returns the checked contents of a file, or `undefined` if the person cancels. Joins a download that runs. */
export function download(app: App, chat: Chat, file: FileInfo): Promise<Blob | undefined> {
  const name = nameOf(file);
  const known = running.peek().get(name);
  if (known) return known.result;
  const controller = new AbortController();
  const onProgress = (done: number): void => {
    running.value = new Map(running.peek()).set(name, { done, controller, result });
  };
  const result: Promise<Blob | undefined> = app.iris.files
    .download(chat.with, { file }, { signal: controller.signal, onProgress })
    .catch((error: unknown) => {
      if (codeOf(error) !== 'cancelled') throw error;
      return undefined;
    })
    .finally(() => {
      running.value = new Map([...running.peek()].filter(([other]) => other !== name));
    });
  onProgress(0);
  return result;
}
