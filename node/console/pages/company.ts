// /company: the signed-in trader's company.
import {Ledger} from '../api/ledger';
import {showOwnCompany} from '../enrolment/own_company';
import {h, replace} from '../ui/dom';
import {emptyState, pageHead} from '../ui/layout';
import {translate} from '../words/words';

export async function showCompany(ledger: Ledger, page: HTMLElement): Promise<void> {
  if (ledger.key?.kind === 'trader') return showOwnCompany(ledger, page, ledger.key);
  replace(
      page, pageHead(translate('nav_company')),
      h('div', {class: 'card'}, emptyState(translate('company_for_traders'))));
}
