// The front page: what this site is, the certificate check, and an overview of the ledger.
import {Ledger} from '../api/ledger';
import {h, replace} from '../ui/dom';
import {translate} from '../words/words';

import {checkCard, scannedCode} from './check_form';
import {overview} from './overview';

/// Shows the front page. The check form appears at once, and works before the node has responded. The callback `head`
/// adds the page header after that response. Throws if the node responds at first, and then fails.
export async function showFront(
    opening: Promise<Ledger>, page: HTMLElement, head: (ledger: Ledger) => void = () => {}): Promise<void> {
  const scanned = scannedCode();
  // A visitor who scanned a QR code wants the verdict, which an introduction would push off a phone's screen.
  const introduction = scanned.number ?
      null :
      h('div', {class: 'intro stack'}, h('h1', {}, translate('front_title')), h('p', {}, translate('front_lead')));
  const below = h('div', {class: 'stack'});
  replace(page, h('div', {class: 'hero'}, introduction, checkCard(opening, scanned)), below);
  const ledger = await opening.catch((error: Error) => {
    // After a scan, the check form already reports this error.
    if (!scanned.number) replace(below, h('p', {class: 'warning', role: 'status'}, error.message));
  });
  if (!ledger) return;
  head(ledger);
  replace(below, await overview(ledger));
}
