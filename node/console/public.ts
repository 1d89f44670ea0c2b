// Entry point of the public page. It is a separate, small bundle for slow connections, and also works offline (see
// parts/offline_cache.ts).
import {canSign} from './keys/keys';
import {hasSignInMarker, servedByLocalConsole} from './keys/sign_in_marker';
import {h} from './parts/dom';
import {showFront} from './parts/front_page';
import {addHeader, beginPage} from './parts/header';
import {openLedger} from './parts/ledger';
import {updateOfflineCache} from './parts/offline_cache';
import {redraw, startRouter} from './parts/router';
import {translate} from './words/words';

async function start(): Promise<void> {
  const page = await beginPage();
  const opening = openLedger();
  const key = canSign() ? h('a', {href: '/today', class: 'button quiet'}, translate('key_open')) :
                          h('small', {}, translate('key_insecure'));
  await showFront(opening, page, (ledger) => addHeader(ledger, page, '', h('div', {class: 'key'}, key)));
  // Ignore errors of the offline cache: some browsers, for example in private windows, store nothing.
  await opening.then(updateOfflineCache).catch(() => undefined);
}

function begin(): void {
  addEventListener('online', redraw);
  startRouter(start);
}

// For a signed-in user or on the local console, load the full console script instead, because this small bundle cannot
// handle keys.
const offices = document.querySelector<HTMLMetaElement>('meta[name=offices]')?.content;
if (offices && (hasSignInMarker() || servedByLocalConsole))
  document.head.append(h('script', {src: offices, error: begin}));
else
  begin();
