/** Exports of a chat or of all own data, and the places to which a browser can write them. */

import type { ExportProgress } from '@iris/sdk';
import type { App } from './app.js';
import type { Chat } from './chat.js';
import { lookUpNames } from './directory.js';
import { saveBlob } from './files.js';
import { makeFresh, readAccount } from './reauthentication.js';
import { locale } from './words.js';

/** The place of an export. It has a file only once its stream is closed. */
interface Destination {
  stream: WritableStream<Uint8Array>;
  /** Removes what a failed export has left. */
  discard: () => Promise<void>;
}

/** The parts of the File System Access API that only some browsers have. */
interface Picking {
  showSaveFilePicker?: (options: { suggestedName: string }) => Promise<FileSystemFileHandle & { remove?: () => Promise<void> }>;
}

/** Exports `chat`, or without one all of the user's data. Returns nothing if the person cancels. Call it within a click. */
export async function saveExport(app: App, chat: Chat | undefined, signal: AbortSignal, onProgress: (progress: ExportProgress) => void): Promise<ExportProgress | undefined> {
  const destination = await chooseDestination(`iris-export-${new Date().toLocaleDateString('sv')}.zip`);
  if (!destination) return undefined;
  try {
    const account = chat ? undefined : await accountOf(app);
    return await app.iris.export(destination.stream, { place: chat?.with, language: locale(), account, names: lookUpNames, onProgress, signal });
  } catch (error) {
    await destination.discard();
    if (signal.aborted) return undefined;
    throw error;
  }
}

/** Returns what the server says about the account, after a proof of who is at the browser. Users of tokens have no account. */
async function accountOf({ user, session }: App): Promise<object | undefined> {
  if (!session.isAccount) return undefined;
  await makeFresh(user);
  const { fresh_for_s: _, ...account } = await readAccount(user);
  return { user, name: (await lookUpNames([user]))[user], ...account };
}

async function chooseDestination(name: string): Promise<Destination | undefined> {
  const picking = (window as Picking).showSaveFilePicker?.({ suggestedName: name });
  if (!picking) return download(name);
  try {
    const file = await picking;
    // The browser writes beside the file, and replaces that when the stream is closed. Until then it is empty, or has its former bytes.
    const stream = await file.createWritable();
    const removeIfEmpty = async (): Promise<void> => {
      await stream.abort().catch(() => undefined);
      if ((await file.getFile()).size === 0) await file.remove?.();
    };
    return { stream, discard: () => removeIfEmpty().catch(() => undefined) };
  } catch (error) {
    // An organisation's policy can forbid the dialog, and still allow downloads.
    return error instanceof DOMException && error.name === 'AbortError' ? undefined : download(name);
  }
}

/** Returns a destination that collects blobs, which a browser can move to its disk, and then offers them as a download. */
function download(name: string): Destination {
  const parts: Blob[] = [];
  const stream = new WritableStream<Uint8Array>({
    write: async (bytes) => {
      const part = new Blob([bytes as Uint8Array<ArrayBuffer>]);
      // A browser that has no room for a blob fails only when the blob is read.
      await part.slice(-1).arrayBuffer().catch(() => Promise.reject(new DOMException('no room for a blob', 'QuotaExceededError')));
      parts.push(part);
    },
    close: () => saveBlob(new Blob(parts, { type: 'application/zip' }), name),
  });
  return { stream, discard: async () => void parts.splice(0) };
}
