// Hashes files in the browser, and receives the files that users drop on a page. The public page bundles this file.
import {canSign} from '../keys/key_pair';
import {sha256} from '../proof/sha2';
import {toHex} from '../proof/wire';

/// The browser hashes a file in memory, so it does not read a larger one.
export const hashedBytesMax = 0x2000_0000;  // 512 MiB

/// Returns the SHA-256 digest in hex. It also works on a plain HTTP page, which has no WebCrypto.
export async function digestOf(bytes: Uint8Array): Promise<string> {
  return toHex(canSign() ? new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)) : sha256(bytes));
}

/// Calls `receive` with the first file that the user drops on `target`, while `isActive` returns true. It ignores a
/// drop that an element inside `target` has taken, and dragged text.
export function onFileDrop(target: EventTarget, receive: (file: File) => void, isActive = () => true): void {
  const handle = (event: Event) => {
    const {types, files} = (event as DragEvent).dataTransfer ?? {};
    if (event.defaultPrevented || !types?.includes('Files') || !isActive()) return;
    event.preventDefault();
    if (event.type === 'drop' && files?.[0]) receive(files[0]);
  };
  for (const name of ['dragover', 'drop']) target.addEventListener(name, handle);
}
