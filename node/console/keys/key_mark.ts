// A localStorage marker that records that a user signed in, and on which network. It contains no key material.
const place = 'kimberlite-key-open';

/// Returns true if the marker is set for the network `chainId`, or for any network if `chainId` is omitted.
export function isKeyMarked(chainId?: string): boolean {
  const marked = localStorage.getItem(place);
  return marked !== null && (chainId === undefined || marked === chainId);
}
export function markKey(chainId: string): void {
  localStorage.setItem(place, chainId);
}
export function unmarkKey(): void {
  localStorage.removeItem(place);
}
