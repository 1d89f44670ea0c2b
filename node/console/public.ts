// Entry point of the public page. It is a separate, small bundle for slow connections, and also works offline (see
// checking/offline_cache.ts).
import {openLedger} from './api/ledger';
import {digestOf, hashedBytesMax, onFileDrop} from './documents/file_digest';
import {addFrame, beginPage, publicNavigation} from './frame/header';
import {showFront} from './front/front_page';
import {hasSignInMarker, servedByLocalConsole} from './keys/sign_in_marker';
import {append, h} from './ui/dom';
import {redraw, startRouter} from './ui/router';
import {translate} from './words/words';

/// Holds the URLs of the files that this page loads later.
const offices = document.querySelector<HTMLMetaElement>('meta[name=offices]');

let hasDocuments = false;

/// Opens the library's report on a dropped file. Only the file's digest leaves the browser.
async function checkDroppedFile(file: File): Promise<void> {
  const digest = file.size > hashedBytesMax ? '' : await digestOf(new Uint8Array(await file.arrayBuffer()));
  location.assign(`/library/${digest}`);
}

async function start(): Promise<void> {
  const page = await beginPage('public');
  const opening = openLedger();
  opening.then((ledger) => hasDocuments = ledger.hasDocuments, () => undefined);  // showFront() reports the error
  const account = h('a', {href: '/signin'}, translate('sign_in'));
  await showFront(opening, page, (ledger) => addFrame(ledger, page, {navigation: publicNavigation, here: '', account}))
      .catch((error: Error) => append(page, h('p', {class: 'warning', role: 'status'}, error.message)));
  // A script runs again each time that it is added, so the cache follows a change of language.
  document.getElementById('offline')?.remove();
  document.head.append(h('script', {id: 'offline', src: offices?.dataset['offline']}));
}

function begin(): void {
  addEventListener('online', redraw);
  onFileDrop(window, (file) => void checkDroppedFile(file), () => hasDocuments);
  startRouter(start);
}

// For a signed-in user or on the local console, load the full console script instead, because this small bundle cannot
// handle keys.
if (offices && (hasSignInMarker() || servedByLocalConsole()))
  document.head.append(
      h('link', {rel: 'stylesheet', href: offices.dataset['styles']}),
      h('script', {src: offices.content, error: begin}));
else
  begin();
