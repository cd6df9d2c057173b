// The place of a client's local database. With `IRIS_STORE=sqlite` the tests use state directories instead of IndexedDB.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IDBFactory } from 'fake-indexeddb';
import { WebSocket } from 'ws';
import { chooseStorage } from '../sdk/dist/choose-storage.js';
import '../sdk/dist/node/index.js';

export const IS_SQLITE = process.env.IRIS_STORE === 'sqlite';
/** Options of a test that is about IndexedDB itself. */
export const ONLY_INDEXED_DB = { skip: IS_SQLITE };

// With SQLite no global of a browser is set, so that a use of one fails.
if (!IS_SQLITE) await import('fake-indexeddb/auto');

let base;

/** Returns the path of a state directory that does not exist yet. It is removed when the process ends. */
export function newStateDirectory() {
  if (!base) {
    base = mkdtempSync(join(tmpdir(), 'iris-states-'));
    process.on('exit', () => rmSync(base, { recursive: true, force: true }));
  }
  return join(mkdtempSync(join(base, 'device-')), 'state');
}

/** Returns the options that give a client an empty place of its own. */
export function newProfile() {
  if (IS_SQLITE) return { state: newStateDirectory() };
  return { indexedDB: new IDBFactory(), locks: null, openSocket: (url) => new WebSocket(url) };
}

export function openDatabase(profile, user, device) {
  return chooseStorage(profile).open(user, device, true);
}

/** Returns true if a text is anywhere in the database, as characters or as bytes. */
export async function isStored({ indexedDB, state }, text) {
  const rows = state ? readdirSync(state).map((name) => readFileSync(join(state, name))) : await rowsOf(indexedDB);
  const has = (row) => [text, Buffer.from(text).toString('hex')].some((form) => row.includes(form));
  return rows.some((row) => has(ArrayBuffer.isView(row) ? Buffer.from(row).toString('latin1') : JSON.stringify(row)));
}

async function rowsOf(indexedDB) {
  const [{ name }] = await indexedDB.databases();
  const result = (request) => new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const database = await result(indexedDB.open(name));
  const stores = [...database.objectStoreNames];
  const rows = await Promise.all(stores.map((store) => result(database.transaction(store).objectStore(store).getAll())));
  database.close();
  return rows.flat();
}
