// A trader's start page: shipments with a stop, to confirm, incoming, received and sent, applications, and
// purchases to sign. /my/NUMBER shows one shipment, and /my?text=TEXT searches them.
import {loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {isOwnTrader} from '../api/office';
import {localizedNames} from '../api/participant_names';
import {loadConcerns} from '../concerns/load';
import {applicationList, endedList, incomingList, purchaseList, receivedList, sentList, shownApplications, shownPart, stoppedList, toConfirmList} from '../trader/lists';
import {drawWithSearch, searchedText, showMatches} from '../trader/search_page';
import {showShipment} from '../trader/shipment_page';
import {certificateStates, loadWork} from '../trader/shipments';
import {refuseOtherParameters} from '../ui/address';
import {h, link, replace} from '../ui/dom';
import {loadFailure} from '../ui/failures';
import {icon} from '../ui/icons';
import {card, pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {translate, translateCount} from '../words/words';

function stoppedMailWarning(): HTMLElement {
  return alertBox(
      'attention', h('p', {}, translate('company_mail_stopped')),
      h('p', {}, link('/company', translate('nav_company'))));
}

export async function showParcels(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  if (ledger.key?.kind !== 'trader')
    return replace(page, pageHead(translate('nav_my')), alertBox('progress', translate('my_traders_only')));
  if (number) return showShipment(ledger, page, number);
  refuseOtherParameters(searchedText() ? ['text'] : ['text', 'all', 'offset']);
  if (searchedText()) return showMatches(ledger, page, searchedText());
  const {holder} = ledger.key;
  const [work, countries] = await Promise.all([loadWork(ledger, shownPart), localizedNames(ledger)]);
  const {toConfirm, incoming, received, sent, ended, toAssess, office} = work;
  const shown = [...toConfirm, ...incoming, ...received.rows, ...sent.rows, ...ended.rows, ...toAssess];
  const [companies, assessments, states] = await Promise.all([
    loadCompanyNames(ledger, shown), loadConcerns(ledger, shown.map((row) => String(row['number']))),
    certificateStates(ledger, shownApplications(office?.applications ?? []))
  ]);
  const context = {ledger, companies, countries, discrepancies: office?.discrepancies ?? [], assessments};
  const lead = toConfirm.length > 0 ? translateCount('my_lead', toConfirm.length) : translate('my_lead_none');
  const apply = h('a', {href: '/apply', class: 'btn'}, icon('plus'), translate('apply_title'));
  const canApply = isOwnTrader(ledger);
  drawWithSearch(
      ledger, page, pageHead(translate('nav_my'), {lead, actions: canApply ? apply : null}),
      stoppedList(context, toAssess, work.hasMoreEmbargoed),
      companies.isMailStopped(holder) ? stoppedMailWarning() : null, toConfirmList(context, toConfirm),
      purchaseList(context, work.purchases), incomingList(context, incoming),
      office ? applicationList(context, office.applications, states) : null,
      work.officeFailure ?
          card(translate('queue_applications'), h('div', {class: 'pad'}, loadFailure(work.officeFailure, redraw))) :
          null,
      receivedList(context, received), sentList(context, sent), endedList(context, ended));
}
