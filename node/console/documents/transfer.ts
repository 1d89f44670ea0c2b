// Uploads and downloads the files of documents (/v1/document/PARTY-DIGEST), and asks how many nodes have them.
import {jsonIn, Ledger, noResponse, refusalOf} from '../api/ledger';
import {h, replace} from '../ui/dom';
import {icon} from '../ui/icons';
import {count, translate} from '../words/words';

import {digestOf} from './file_digest';

export interface DocumentId {
  party: string;
  digest: string;
}
export const idText = ({party, digest}: DocumentId) => `${party}-${digest}`;
const pathOf = (id: DocumentId) => `/v1/document/${idText(id)}`;

/// Reports that `done` bytes have been transferred.
type Progress = (done: number) => void;

/// A transfer fails after this long without progress.
const silenceMsMax = 60_000;

/// Sends a request, and returns it once the whole response has arrived. It uses XMLHttpRequest, because fetch() reports
/// no progress for an upload. Throws Refusal.
function transfer(
    ledger: Ledger, id: DocumentId, body: Blob|undefined, bytesMax: number, progress: Progress): Promise<Uint8Array> {
  const send = (headers: Record<string, string>) => new Promise<Uint8Array>((resolve, reject) => {
    const request = new XMLHttpRequest();
    let timer = setTimeout(() => request.abort(), silenceMsMax);
    (body ? request.upload : request).addEventListener('progress', (event) => {
      const {loaded} = event as ProgressEvent;
      clearTimeout(timer);
      timer = setTimeout(() => request.abort(), silenceMsMax);
      if (body || request.status !== 200 || loaded <= bytesMax) return progress(loaded);
      reject(new Error(translate('document_altered')));
      request.abort();
    });
    request.addEventListener('loadend', () => {
      clearTimeout(timer);
      const content = new Uint8Array(request.response as ArrayBuffer | null ?? new ArrayBuffer(0));
      if (request.status === 200) return resolve(content);
      reject(request.status === 0 ? noResponse() : refusalOf(request.status, jsonIn(content), headers));
    });
    request.open(body ? 'PUT' : 'GET', pathOf(id));
    request.responseType = 'arraybuffer';
    for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value);
    request.send(body ?? null);
  });
  return ledger.authorized(pathOf(id), send);
}

/// Uploads the file of one of the signed-in party's documents. It is safe to repeat. Throws Refusal.
export async function upload(ledger: Ledger, digest: string, content: Blob, progress: Progress): Promise<void> {
  await transfer(ledger, {party: ledger.key?.party ?? '', digest}, content, content.size, progress);
}

/// Downloads a file of `bytes` bytes. Throws Refusal, or an error if the file does not have the document's digest.
export async function download(ledger: Ledger, id: DocumentId, bytes: number, progress: Progress): Promise<Uint8Array> {
  const content = await transfer(ledger, id, undefined, bytes, progress);
  if (await digestOf(content) !== id.digest) throw new Error(translate('document_altered'));
  return content;
}

export interface Availability {
  /// The state of the file at this node. It is "hidden" if the reader may not read it, or if no such document exists.
  state: 'stored'|'missing'|'hidden'|'withdrawn'|'refused'|'unknown';
  copies: number;  ///< the nodes that are known to have the file
  bytes: number;   ///< the size of a stored file
}

const states: Record<number, Availability['state']> = {
  200: 'stored',
  404: 'hidden',
  410: 'withdrawn',
  451: 'refused'
};

/// Asks the node whether it can serve the file. Never throws: the state is "unknown" if the request fails.
export async function availabilityOf(ledger: Ledger, id: DocumentId): Promise<Availability> {
  const ask = (headers: Record<string, string>) => fetch(pathOf(id), {method: 'HEAD', headers, cache: 'no-store'});
  const response = await ledger.authorized(pathOf(id), ask).catch(() => undefined);
  const copies = response?.headers.get('Kimberlite-Copies');
  // A busy node and a proxy also respond with 503, but without the header.
  const state = response?.status === 503 && copies ? 'missing' : states[response?.status ?? 0] ?? 'unknown';
  return {state, copies: Number(copies ?? 0), bytes: Number(response?.headers.get('Content-Length'))};
}

const copiesPollMs = 2_000;
const copiesPollsMax = 150;

/// Renders the advice to keep a file that the user has uploaded. It changes to the number of copies once a second node
/// has the file. It polls for a few minutes, while the element is on the page.
export function copiesNotice(ledger: Ledger, id: DocumentId): HTMLElement {
  const element = h('span', {class: 'copies'}, icon('warn'), ' ', translate('copies_keep_file'));
  const poll = async () => {
    for (let polls = 0; polls < copiesPollsMax && (polls === 0 || element.isConnected); ++polls) {
      const {copies} = await availabilityOf(ledger, id);
      if (copies > 1) return replace(element, icon('check'), ' ', translate('copies_stored', {count: count(copies)}));
      await new Promise((resolve) => setTimeout(resolve, copiesPollMs));
    }
  };
  void poll();
  return element;
}
