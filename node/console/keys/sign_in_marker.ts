// A localStorage marker that records that a user signed in, and on which network. It contains no key material.
const storageKey = 'kimberlite-key-open';

/// Returns true if the marker is set for the network `chainId`, or for any network if `chainId` is omitted.
export function hasSignInMarker(chainId?: string): boolean {
  const marked = localStorage.getItem(storageKey);
  return marked !== null && (chainId === undefined || marked === chainId);
}
export function setSignInMarker(chainId: string): void {
  localStorage.setItem(storageKey, chainId);
}
export function clearSignInMarker(): void {
  localStorage.removeItem(storageKey);
}

/// Returns true if the local console, which holds the user's keys, served this page. It is here and not in
/// account/local_console.ts, so that the public page's bundle does not include that module.
export const servedByLocalConsole = () => document.querySelector('meta[name="kimberlite-desk"]') !== null;
