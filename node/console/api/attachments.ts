// Client for the attachments and references of applications. Files travel in small parts, so that a slow or broken
// connection loses little. Every function throws Refusal.
import type * as api from 'generated/api';

import {Ledger, Refusal} from './ledger';
import {Application, AttachedFile, get, Reference} from './office';

const partBytes = 48 * 1024;
/// A browser reports no progress while it sends a part.
const partTimeoutMs = 60_000;
const retryPausesMs = [300, 2_000, 5_000];

export type AttachmentLimits = api.AttachmentLimits;

/// Gets the number of bytes transferred so far. If it throws, the transfer ends.
type OnProgress = (bytes: number) => void;

export function attachmentLimits(ledger: Ledger): Promise<AttachmentLimits> {
  return get(ledger, 'attachment-limits');
}

/// Returns the application behind a certificate or behind one that it replaces, if the user can see it.
export async function approvedApplication(ledger: Ledger, number: string): Promise<Application|undefined> {
  return (await get<{application?: Application}>(ledger, 'approved-application', {number})).application;
}

/// Returns the references of all of a trader's certificates, by number. Only for traders.
export async function certificateReferences(ledger: Ledger): Promise<Record<string, Reference[]>> {
  return (await get<{references: Record<string, Reference[]>}>(ledger, 'references')).references;
}

/// Every request of a transfer is safe to repeat.
async function transfer<T>(ledger: Ledger, body: object, [pauseMs, ...laterPauses] = retryPausesMs): Promise<T> {
  try {
    return await ledger.request('/v1/office/attachments', JSON.stringify(body), {timeoutMs: partTimeoutMs}) as
        unknown as T;
  } catch (error) {
    if (!pauseMs || !(error instanceof Refusal) || !error.isFailure || ['office', 'notes'].includes(error.field))
      throw error;
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    return transfer(ledger, body, laterPauses);
  }
}

/// Sends the parts that the node lacks, and returns the file's id. Only for traders.
export async function uploadAttachment(
    ledger: Ledger, {name, sha256}: Pick<AttachedFile, 'name'|'sha256'>, content: Blob,
    progress: OnProgress): Promise<string> {
  let upload =
      await transfer<{id: string, parts_stored: number}>(ledger, {action: 'begin', name, size: content.size, sha256});
  while (upload.parts_stored * partBytes < content.size) {
    const sent = upload.parts_stored * partBytes;
    progress(sent);
    const bytes = new Uint8Array(await content.slice(sent, sent + partBytes).arrayBuffer());
    const data = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    upload = await transfer(ledger, {action: 'upload', id: upload.id, part: upload.parts_stored + 1, data});
  }
  return upload.id;
}

/// Returns the bytes that the node has. The caller must check their digest.
export async function downloadAttachment(
    ledger: Ledger, {id, size}: AttachedFile, progress: OnProgress): Promise<Uint8Array> {
  const bytes = new Uint8Array(size);
  for (let received = 0; received < size; received += partBytes) {
    progress(received);
    const {data} = await transfer<{data: string}>(ledger, {action: 'download', id, part: received / partBytes + 1});
    try {
      bytes.set(Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0)), received);
    } catch {
      break;  // the part is damaged, which the digest shows
    }
  }
  return bytes;
}
