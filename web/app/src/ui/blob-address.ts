import { useEffect, useMemo } from 'preact/hooks';

/** Returns an address for a blob. It ends with the component, so a deleted picture does not stay in memory. */
export function useAddress(blob: Blob | undefined): string | undefined {
  const address = useMemo(() => blob && URL.createObjectURL(blob), [blob]);
  useEffect(() => (address === undefined ? undefined : () => URL.revokeObjectURL(address)), [address]);
  return address;
}
