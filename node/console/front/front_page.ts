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
  const introduction =
      h('div', {class: 'intro stack'}, h('h1', {}, translate('front_title')), h('p', {}, translate('front_lead')));
  const hero = h('div', {class: 'hero'}, introduction);
  const below = h('div', {class: 'stack'});
  replace(page, hero, below);
  // The rest of the page would distract from a verdict, or push it off a phone's screen.
  const showOnlyCheck = () => {
    hero.classList.add('scan');
    introduction.replaceWith(h('h1', {class: 'sr'}, translate('check_title')));
    below.remove();
  };
  if (scanned.number) showOnlyCheck();
  hero.append(checkCard(opening, scanned, showOnlyCheck));
  const ledger = await opening.catch((error: Error) => {
    replace(below, h('p', {class: 'warning', role: 'status'}, error.message));
  });
  if (!ledger) return;
  head(ledger);
  if (below.isConnected) replace(below, await overview(ledger));
}
