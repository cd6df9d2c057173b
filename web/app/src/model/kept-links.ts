/**
 * The invitation links that an administrator has made in this browser, until they are used. The server knows neither their secrets
 * nor their keys, so only this browser can send one again.
 */
export class KeptLinks {
  readonly #prefix: string;

  constructor(administrator: string) {
    this.#prefix = `iris.link:${administrator}:`;
  }

  /** Returns the users for whom a link is kept. */
  users(): string[] {
    const names = withStorage((storage) => Object.keys(storage)) ?? [];
    return names.filter((name) => name.startsWith(this.#prefix)).map((name) => name.slice(this.#prefix.length));
  }

  /** Returns the text behind `#link=`, with the key. */
  get(user: string): string | undefined {
    return withStorage((storage) => storage.getItem(this.#prefix + user)) ?? undefined;
  }

  set(user: string, link: string): void {
    withStorage((storage) => storage.setItem(this.#prefix + user, link));
  }

  delete(user: string): void {
    withStorage((storage) => storage.removeItem(this.#prefix + user));
  }

  clear(): void {
    for (const user of this.users()) this.delete(user);
  }
}

/** Uses the browser's storage. If that is full or forbidden, nothing is kept: links are then shown once, and can only be replaced. */
export function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}
