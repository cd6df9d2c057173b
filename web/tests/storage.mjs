// Dumps of a browser's storage, as the fixtures of releases have them. Both functions run in a page or in Node, so they
// use nothing of this module.

/** Returns all databases and `localStorage` as JSON. A `CryptoKey` has to be extractable. */
export async function dumpStorage(factory = indexedDB) {
  const answer = (request) =>
    new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
  const base64 = (bytes) => btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(''));
  const encode = async (value) => {
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof CryptoKey) return { $key: value.extractable ? base64(await crypto.subtle.exportKey('raw', value)) : null };
    if (value instanceof Uint8Array) return { $bytes: base64(value) };
    if (value instanceof ArrayBuffer) return { $buffer: base64(value) };
    if (Array.isArray(value)) return Promise.all(value.map(encode));
    return Object.fromEntries(await encode(Object.entries(value)));
  };
  const databases = {};
  for (const { name } of await factory.databases()) {
    const database = await answer(factory.open(name));
    const stores = {};
    for (const storeName of database.objectStoreNames) {
      const store = database.transaction(storeName).objectStore(storeName);
      const indexes = Object.fromEntries([...store.indexNames].map((index) => [index, store.index(index).keyPath]));
      const [keys, values] = await Promise.all([answer(store.getAllKeys()), answer(store.getAll())]);
      stores[storeName] = { keyPath: store.keyPath, indexes, rows: await encode(keys.map((key, at) => [key, values[at]])) };
    }
    databases[name] = { layout: database.version, stores };
    database.close();
  }
  return { databases, localStorage: { ...globalThis.localStorage } };
}

/** Writes a dump into an empty storage. */
export async function loadStorage(dump, factory = indexedDB) {
  const bytes = (base64) => Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
  const decode = async (value) => {
    if (typeof value !== 'object' || value === null) return value;
    if ('$key' in value) return crypto.subtle.importKey('raw', bytes(value.$key), 'AES-GCM', false, ['encrypt', 'decrypt']);
    if ('$bytes' in value) return bytes(value.$bytes);
    if ('$buffer' in value) return bytes(value.$buffer).buffer;
    if (Array.isArray(value)) return Promise.all(value.map(decode));
    return Object.fromEntries(await decode(Object.entries(value)));
  };
  for (const [name, { layout, stores }] of Object.entries(await decode(dump.databases))) {
    const opening = factory.open(name, layout);
    opening.onupgradeneeded = () => {
      for (const [storeName, { keyPath, indexes, rows }] of Object.entries(stores)) {
        const store = opening.result.createObjectStore(storeName, { keyPath });
        for (const [index, path] of Object.entries(indexes)) store.createIndex(index, path);
        for (const [key, value] of rows) store.put(value, keyPath === null ? key : undefined);
      }
    };
    await new Promise((resolve, reject) => {
      opening.onsuccess = resolve;
      opening.onerror = () => reject(opening.error);
    });
    opening.result.close();
  }
  for (const [key, value] of Object.entries(dump.localStorage)) globalThis.localStorage?.setItem(key, value);
}
