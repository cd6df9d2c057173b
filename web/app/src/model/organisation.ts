/** The facts about the organisation that the sign-in page shows. */

import { post } from './api.js';

/** A provider of single sign-on. */
export interface Provider {
  name: string;
  issuer: string;
}

export interface Organisation {
  name: string | null;
  providers?: Provider[];
  /** Only owners sign in with a password or a passkey. */
  only_provider?: boolean;
}

let asking: Promise<Organisation> | undefined;

/** Asks the server. Parts of a page that ask at the same time share one request. */
export function readOrganisation(): Promise<Organisation> {
  asking ??= post<Organisation>('organisation', {}).finally(() => {
    asking = undefined;
  });
  return asking;
}
