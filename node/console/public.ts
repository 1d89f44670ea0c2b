// Entry point of the public page. It is a separate, small bundle for slow connections, and also works offline (see
// parts/offline_cache.ts).
import {openLedger} from './api/ledger';
import {hasSignInMarker, servedByLocalConsole} from './keys/sign_in_marker';
import {showFront} from './parts/front_page';
import {addHeader, beginPage, publicNavigation} from './parts/header';
import {updateOfflineCache} from './parts/offline_cache';
import {h} from './ui/dom';
import {redraw, startRouter} from './ui/router';
import {translate} from './words/words';

async function start(): Promise<void> {
  const page = await beginPage();
  const opening = openLedger();
  const account = h('a', {href: '/signin'}, translate('sign_in'));
  await showFront(
      opening, page, (ledger) => addHeader(ledger, page, {navigation: publicNavigation, here: '', account}));
  // Ignore errors of the offline cache: some browsers, for example in private windows, store nothing.
  await opening.then(updateOfflineCache).catch(() => undefined);
}

function begin(): void {
  addEventListener('online', redraw);
  startRouter(start);
}

// For a signed-in user or on the local console, load the full console script instead, because this small bundle cannot
// handle keys.
const offices = document.querySelector<HTMLMetaElement>('meta[name=offices]');
if (offices && (hasSignInMarker() || servedByLocalConsole))
  document.head.append(
      h('link', {rel: 'stylesheet', href: offices.dataset['styles']}),
      h('script', {src: offices.content, error: begin}));
else
  begin();
