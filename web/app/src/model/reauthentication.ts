/** Requests that need a recent proof of who is at the browser. They wait while a dialog asks for it. */

import { signal } from '@preact/signals';
import { ApiError, post } from './api.js';
import { rememberConversion } from './conversion.js';
import type { Provider } from './organisation.js';
import { passOn, type Proof } from './proofs.js';
import { t } from './words.js';

export type Role = 'owner' | 'administrator' | 'standard';

/** The answer to `account`. */
export interface OwnAccount {
  role: Role;
  password: boolean;
  password_is_derived: boolean;
  passkeys: string[];
  /** The labels of the passkeys that have one, by their ids. */
  passkey_labels?: Record<string, string>;
  /** Null while the server is being upgraded. */
  recovery: RecoveryState | null;
  fresh_for_s: number;
  /** The provider of single sign-on to which the account is connected. */
  provider?: Provider;
  /** A password or passkey of the user does not sign in. It re-authenticates, and opens the history. */
  only_provider?: boolean;
}

export interface RecoveryState {
  version: number;
  /** The ids of the credentials that have a wrap. */
  wrapped: string[];
  /** The person has seen the recovery key. Null if no page has told. */
  written: boolean | null;
  refuses_password: boolean;
  /** False if the organisation wants no new wraps under passwords. */
  allows_password: boolean;
}

/** The details of a question. */
export interface Wish {
  /** The ids of the credentials that will do. By default all do. */
  credentials?: readonly string[];
  reason?: string;
  /** The label of a button that goes on without a proof. */
  skip?: string | undefined;
}

/** A provider makes the session fresh, but gives no proof that opens a wrap. */
type Answer = Proof | 'confirmed_by_provider' | 'skipped' | 'closed';

export interface Question extends Wish {
  user: string;
  account: OwnAccount;
  answer: (answer: Answer) => void;
}

const REQUIRED = 'reauthentication_required';

/** The question that the dialog shows. */
export const question = signal<Question | undefined>(undefined);
/** All requests that are refused meanwhile wait for the same answer. */
let asking: Promise<void> | undefined;

export async function readAccount(user: string): Promise<OwnAccount> {
  const account = await post<OwnAccount>('account', { user });
  if (account.password && account.password_is_derived) rememberConversion(user);
  return account;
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

/** Asks for a proof even if the session is fresh. Returns nothing if the person skips it, and fails if the dialog is closed. */
export async function askForProof(user: string, wish: Wish, known?: OwnAccount): Promise<Proof | undefined> {
  const account = known ?? (await readAccount(user));
  question.value?.answer('closed');
  const given = await new Promise<Answer>((resolve) => {
    const answer: Question['answer'] = (value) => {
      if (question.value?.answer === answer) question.value = undefined;
      resolve(value);
    };
    question.value = { ...wish, user, account, answer };
  });
  if (given === 'closed') throw new ApiError(REQUIRED, t('reauthentication-needs-password-or-passkey'));
  return typeof given === 'string' ? undefined : given;
}

async function ask(user: string): Promise<void> {
  const account = await readAccount(user);
  const proof = account.fresh_for_s > 0 ? undefined : await askForProof(user, {}, account);
  if (proof) passOn(proof);
}
