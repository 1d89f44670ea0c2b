// Opens an event's form above the list to which the event belongs: /events/EVENT, or /events/EVENT/SUBJECT with the
// value of the form's first field, as in /events/stats.trade/2007Q1.
import {choicePage, correctionPage} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {contextOf} from '../governance/context';
import {openFormAbout} from '../governance/event_forms';
import {placeOfEvent} from '../governance/places';
import {writeOffFormPage} from '../records/write_offs';
import {navigate, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

/// The events that have a page of their own.
const eventPages: Record<string, string> = {
  'cert.issue': '/new',
  'cert.record': '/import?record',
  'contact.publish': '/contacts',
  'contact.withdraw': '/contacts',
  'document.add': '/library?add',
  'document.withdraw': '/library?list=own',
  'stock.write_off': writeOffFormPage
};
/// Where /events leads without an event, by kind of key. All other keys go to the page Decisions.
const startPages: Record<string, string> = {
  body: '/more',
  trader: '/my'
};

/// Shows another page in place of this one, so that the browser's Back button skips this address.
function forwardTo(address: string): void {
  history.replaceState(null, '', address);
  redraw();
}

export async function showEvents(ledger: Ledger, page: HTMLElement, path: string): Promise<void> {
  const [name = '', subject = ''] = path.split('/');
  const kind = (await ledger.schema()).events.find((one) => one.name === name);
  const ownPage = kind ? eventPages[name] : startPages[ledger.key?.kind ?? ''];
  if (!kind || ownPage) return forwardTo(ownPage ?? '/scheme');
  if (name.startsWith('correct.')) {
    const record = kind.on?.split('/')[0];
    if (!subject) return forwardTo('/correct');
    return forwardTo(record === 'correction' ? correctionPage(subject) : choicePage(`${record}/${subject}`));
  }
  const place = placeOfEvent(name, kind.on, ledger.key?.party ?? '');
  const context = await contextOf(ledger, () => navigate(place.address));
  await place.show(context, page);
  if (!page.isConnected) return;
  if (context.signer.signable(name)) return openFormAbout(context, kind, subject);
  page.prepend(alertBox('attention', translate('event_not_allowed')));
}
