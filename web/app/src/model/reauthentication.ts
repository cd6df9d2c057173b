/** Requests that need a recent proof of who is at the browser. They wait while a dialog asks for it. */

import { signal } from '@preact/signals';
import { ApiError, post } from './api.js';

export type Role = 'owner' | 'administrator' | 'standard';

/** The answer to `account`. */
export interface OwnAccount {
  role: Role;
  password: boolean;
  passkeys: string[];
  fresh_for_s: number;
}

export interface Question {
  user: string;
  account: OwnAccount;
  answer: (isProved: boolean) => void;
}

const REQUIRED = 'reauthentication_required';

/** The question that the dialog shows. */
export const question = signal<Question | undefined>(undefined);
/** All requests that are refused meanwhile wait for the same answer. */
let asking: Promise<void> | undefined;

export function readAccount(user: string): Promise<OwnAccount> {
  return post<OwnAccount>('account', { user });
}

/** Makes a request as `user`. If the server wants a proof first, asks for one and repeats the request. */
export async function postFresh<T>(user: string, path: string, body: object = {}): Promise<T> {
  const send = () => post<T>(path, { ...body, user });
  try {
    return await send();
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== REQUIRED) throw error;
    await makeFresh(user);
    return send();
  }
}

/** Asks for a proof, unless the server has a recent one. Fails if the person gives none. */
export function makeFresh(user: string): Promise<void> {
  asking ??= ask(user).finally(() => (asking = undefined));
  return asking;
}

async function ask(user: string): Promise<void> {
  const account = await readAccount(user);
  if (account.fresh_for_s > 0) return;
  const isProved = await new Promise<boolean>((answer) => (question.value = { user, account, answer }));
  question.value = undefined;
  if (!isProved) throw new ApiError(REQUIRED, 'This needs your password or passkey.');
}
