/** What administrators do with default groups, in the console and in the chats. */

import { postFresh } from './reauthentication.js';

/** Key in the browser's storage. It is there once an administrator has declined to create the first default group. */
const DECLINED = 'iris-default-group-declined';

export function setDefault(user: string, group: string, isDefault: boolean): Promise<unknown> {
  return postFresh(user, 'admin/groups/default', { group, default: isDefault });
}

/** Lets all present colleagues join a group. Returns those for whom it has no room. */
export async function addColleagues(user: string, group: string): Promise<string[]> {
  const leftOut: string[] = [];
  let after: string | null | undefined;
  while (after !== null) {
    const page: { left_out: string[]; next: string | null } = await postFresh(user, 'admin/groups/add-colleagues', { group, after });
    leftOut.push(...page.left_out);
    after = page.next;
  }
  return leftOut;
}

export function isOfferDeclined(): boolean {
  try {
    return localStorage.getItem(DECLINED) !== null;
  } catch {
    return false;
  }
}

export function declineOffer(isDeclined: boolean): void {
  try {
    if (isDeclined) localStorage.setItem(DECLINED, '');
    else localStorage.removeItem(DECLINED);
  } catch {
    // A browser without storage shows the offer at each visit.
  }
}
