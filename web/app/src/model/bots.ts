/** The bots among users. The directory names them for a user with an account; for others they are asked for with a token. */

import { signal } from '@preact/signals';

/** The most users that one request may name. */
const USERS_MAX = 50;
/** Pause before the server is asked again after a failure. */
const RETRY_MS = 60_000;

const bots = signal<ReadonlySet<string>>(new Set());
/** Users who were asked for or wait for that. A user who exists never becomes a bot. */
const seen = new Set<string>();
const unasked = new Set<string>();
let token: (() => Promise<string>) | undefined;
let isAsking = false;

/** Begins to ask for bots with the tokens of a user who has no account. */
export function findBotsWith(source: () => Promise<string>): void {
  token = source;
}

export function isBot(user: string): boolean {
  if (token && !seen.has(user)) {
    seen.add(user);
    unasked.add(user);
    // Users who are shown together are asked for together.
    setTimeout(() => void ask());
  }
  return bots.value.has(user);
}

export function learnBots(users: readonly string[]): void {
  if (users.some((user) => !bots.peek().has(user))) bots.value = new Set([...bots.peek(), ...users]);
}

async function ask(): Promise<void> {
  if (isAsking || !token) return;
  isAsking = true;
  try {
    while (unasked.size > 0) {
      const users = [...unasked].slice(0, USERS_MAX);
      const headers = { Authorization: `Bearer ${await token()}` };
      const response = await fetch(`/api/v2/bots?among=${encodeURIComponent(users.join(','))}`, { headers });
      if (!response.ok) throw new Error(`the server answers ${response.status}`);
      learnBots(((await response.json()) as { bots: string[] }).bots);
      for (const user of users) unasked.delete(user);
    }
  } catch {
    setTimeout(() => void ask(), RETRY_MS);
  } finally {
    isAsking = false;
  }
}
