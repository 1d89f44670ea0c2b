// The details that a printed certificate shows and that its scan lists for comparison. Both take their box numbers,
// labels and texts from here.
import {Fields, Json} from '../proof/wire';
import {h} from '../ui/dom';
import {capitalized, day, regionName, TextKey, translate} from '../words/words';

export interface Detail {
  box: number;  ///< the number of its box on the standard certificate
  label: string;
  text: string;  ///< empty if the detail is unknown
}

/// Writes a decimal amount exactly, and in the English format whatever the language, such as 2,947.11.
const grouped = (amount: Json|undefined) => String(amount ?? '').replace(/\B(?=(\d{3})+(\.|$))/g, ',');

export const hsCode = (hs: Json|undefined) => String(hs).replace(/^\d{4}/, '$&.');

function originText(fields: Fields, nameOf: (code: Json) => string): string {
  const codes = new Set([fields['origin'] || [], fields['origins'] ?? []].flat());
  const names = [...[...codes].sort().map(nameOf), ...fields['unknown_origin'] ? [translate('origin_unknown')] : []];
  return capitalized(names.length > 1 ? translate('origin_mixed', {list: names.join(', ')}) : names[0] ?? '');
}

/// Returns the details by name, in the paper's order. `fields` are those of a certificate's record, or those of its
/// event and the `exporter`. `known` maps participant codes to localised names.
export function printedDetails(fields: Fields, known: Map<string, string>): Record<string, Detail> {
  const nameOf = (code: Json) => known.get(String(code)) ?? regionName(String(code));
  const details: Record<string, Detail> = {};
  const add = (name: string, box: number, label: TextKey, show: (value: string) => string = String) => {
    details[name] = {box, label: capitalized(translate(label)), text: fields[name] ? show(String(fields[name])) : ''};
  };
  const addGoods = (suffix: string, prefix: string, {carats, usd}: Fields) => {
    details[`carats${suffix}`] = {box: 15, label: prefix + translate('paper_weight'), text: grouped(carats)};
    details[`usd${suffix}`] = {box: 16, label: prefix + translate('paper_usd'), text: grouped(usd)};
  };
  add('number', 1, 'paper_number');
  add('issue_date', 2, 'paper_issued', day);
  add('expiry_date', 3, 'paper_expiry', day);
  add('issuing_body', 4, 'paper_office_id');
  add('exporter_trader', 5, 'paper_exporter_id');
  add('importer_trader', 6, 'paper_importer_id');
  details['origin'] = {box: 7, label: translate('paper_origin'), text: originText(fields, nameOf)};
  add('mined_carats', 7, 'name_mined_carats', grouped);
  add('allocated', 7, 'paper_origin', () => translate('paper_allocated'));
  add('exporter', 8, 'paper_from', nameOf);
  add('importer', 9, 'paper_destination', nameOf);
  add('parcels', 10, 'parcels', grouped);
  add('replaces', 12, 'paper_replaces');
  add('only_hs', 13, 'name_hs', hsCode);
  const lines = (fields['hs'] ?? []) as Fields[];
  for (const line of lines) addGoods(`_${line['hs']}`, `${hsCode(line['hs'])} · `, line);
  addGoods('', lines.length > 0 ? `${translate('paper_total')} · ` : '', fields);
  return details;
}

/// Renders the details that are known, for a scan. A receipt has no numbered boxes.
export function detailList(details: Record<string, Detail>, hasBoxes = true): HTMLElement {
  const row = ([name, {box, label, text}]: [string, Detail]) => text ?
      h('tr', {}, hasBoxes ? h('td', {}, box) : null, h('th', {scope: 'row'}, label),
        h('td', {}, h('bdi', {'data-detail': name}, text))) :
      null;
  return h('table', {class: 'signed'}, h('tbody', {}, Object.entries(details).map(row)));
}
