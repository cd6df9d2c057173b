/** The server's present and former addresses. A browser keeps its keys by address, so a change of it strands them. */

import { computed, signal } from '@preact/signals';
import { post } from './api.js';

/** Hosts, with their ports unless those are 443. */
interface Addresses {
  /** Null unless the address has changed recently. */
  address: string | null;
  former_addresses: string[];
}

const addresses = signal<Addresses>({ address: null, former_addresses: [] });

/** The server's present address, if this page was opened under one of its former names. */
export const movedTo = computed<string | undefined>(() => {
  const { address, former_addresses } = addresses.value;
  if (address === null || hasNameOfPage(address)) return undefined;
  return former_addresses.some(hasNameOfPage) ? address : undefined;
});

/** The addresses under which this browser may have keys, if this page was opened under the present one. */
export const movedFrom = computed<string[]>(() =>
  movedTo.value === undefined ? addresses.value.former_addresses.filter((former) => former !== location.host) : [],
);

/** Asks the server for its addresses. The page works without them. */
export async function readAddresses(): Promise<void> {
  // Only a server with a certificate has a name.
  if (location.protocol !== 'https:') return;
  const answer = await post<Partial<Addresses>>('organisation', {}).catch(() => ({}));
  addresses.value = { ...addresses.value, ...answer };
}

/** Returns the origin at which a new device signs in. */
export function presentOrigin(): string {
  return movedTo.value === undefined ? location.origin : `https://${movedTo.value}`;
}

function hasNameOfPage(address: string): boolean {
  return address.split(':')[0] === location.hostname;
}
