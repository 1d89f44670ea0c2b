// Asks the importing officer for the exporter's name and address while the paper is at hand. Names are not on the
// ledger, so this is how the importer and its bank learn who sold the goods.
import {loadCompanyNames} from '../api/company_names';
import {Ledger} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {searchKey} from '../formats/codes';
import {Field, Fields} from '../proof/wire';
import {h} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {translate} from '../words/words';

import {FollowUp} from './follow_up';

const askingEvents = ['cert.arrive', 'receipt.confirm'];

export interface ExporterFields {
  fields: Field[];
  values: {consignor_name?: string, consignor_address?: string};  ///< from an earlier import with the same trader ID
}

/// Returns the fields to add to an event's form, which are none once the office has stored the import's exporter. A
/// name from an earlier import is only their first value, because the officer has yet to compare it with this paper.
export async function exporterFields(ledger: Ledger, event: string, number: string): Promise<ExporterFields> {
  const none = {fields: [], values: {}};
  if (!askingEvents.includes(event) || !number || !isOwnOfficer(ledger)) return none;
  const [[certificate], names] =
      await Promise.all([ledger.query('certificates', {number}), loadCompanyNames(ledger, [{number}])]);
  if (certificate?.['importer'] !== names.participant || names.stored({number})?.name) return none;
  const known = names.details(certificate, 'exporter');
  const values = {consignor_name: known?.name ?? '', consignor_address: known?.address ?? ''};
  return {
    fields: Object.keys(values).map((name) => ({number: 0, name, json: name, kind: 'text', optional: true})),
    values
  };
}

/// Clears the earlier exporter's address in `form` when the officer enters another name.
export function linkExporter(form: HTMLElement, {values}: ExporterFields): void {
  const [name, address] = Object.keys(values).map((one) => form.querySelector<HTMLInputElement>(`[name=${one}]`));
  const firstAddress = address?.value;
  name?.addEventListener('input', () => {
    if (address && address.value === firstAddress && name.value.trim() !== values.consignor_name) address.value = '';
  });
}

/// Warns if the typed event names the exporter differently from an earlier import.
export function exporterWarnings(
    {values: {consignor_name: known}}: ExporterFields, {consignor_name: typed}: Fields): string[] {
  const differs = known && typed && searchKey(known) !== searchKey(String(typed));
  return differs ? [translate('exporter_other_name', {name: known})] : [];
}

/// Takes those fields out of the form's event. If they are filled in, also returns their part of the review, and the
/// follow-up that stores them once the event is final.
export function splitExporter({consignor_name: name = '', consignor_address: address = '', ...event}: Fields):
    {event: Fields, summary?: HTMLElement, followUp?: FollowUp} {
  if (!name && !address) return {event};
  const party = {number: String(event['number']), name: String(name), address: String(address)};
  const lines = facts([
    [translate('paper_party_name'), party.name && h('bdi', {}, party.name)],
    [translate('paper_party_address'), party.address && h('bdi', {}, party.address)]
  ]);
  return {
    event,
    summary: card(translate('paper_exporter'), [lines, h('footer', {}, translate('paper_party_private'))]),
    followUp: {names: [{foreign: [party], companies: []}]}
  };
}
