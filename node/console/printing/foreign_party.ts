// The print page's buttons for the names on a certificate.
import {CompanyNames} from '../api/company_names';
import {Ledger, Row} from '../api/ledger';
import {nameButton, sides} from '../forms/name_form';
import {h} from '../ui/dom';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

/// Returns the nameButton() of each side whose name is missing.
export function foreignPartyControl(
    ledger: Ledger, certificate: Row<'certificates'>, companies: CompanyNames): HTMLElement|null {
  const controls = sides.flatMap((side) => {
    const button = nameButton(ledger, certificate, companies, side);
    if (!button) return [];
    return companies.details(certificate, side)?.name ?
        [] :
        alertBox('progress', translate(`paper_no_${side}`), ' ', button);
  });
  return controls.length > 0 ? h('div', {class: 'name-controls'}, controls) : null;
}
