// Initial values for the certificate form: from an earlier certificate or application, or from lots of stock.
import {loadCompanyNames} from '../api/company_names';
import {Row} from '../api/ledger';
import {ApplicationContent} from '../api/office';
import {Fields} from '../proof/wire';
import {basisLabel} from '../records/origins';
import {h} from '../ui/dom';
import {card} from '../ui/layout';
import {day, translate} from '../words/words';

import {formValues} from './certificate_form';
import {entriesOf, textOf} from './controls';
import {FormContext} from './form_context';

/// At most this many earlier certificates or applications are offered as copies.
export const copiesMax = 5;

/// The fields that usually stay the same from one shipment to the next.
const repeatedFields = [
  'importer', 'basis', 'origin', 'origins', 'unknown_origin', 'mined_origin', 'allocated', 'zone', 'exporter_trader',
  'importer_trader'
];

/// Returns a copy without weights, values, parcels, and the sources from which nothing can be drawn any more. Of an
/// allocated re-export, it keeps the origins and no source. Throws Refusal.
export async function copyOf(
    {stock}: FormContext, {event, consignee}: Omit<ApplicationContent, 'remark'>): Promise<Fields> {
  const earlier = event['allocated'] ? [] : entriesOf(event['sources']).map(({number}) => textOf(number));
  await stock.load(earlier);
  const sources = earlier.filter((source) => stock.lot(source)?.isFrozen === false);
  const copy = {
    ...Object.fromEntries(repeatedFields.map((name) => [name, event[name] ?? ''])),
    hs: entriesOf(event['hs']).map(({hs}) => ({hs: textOf(hs)})),
    sources: [...new Set(sources)].map((number) => ({number})),
  };
  return formValues({event: copy, consignee});
}

/// Returns undefined unless the certificate is an export of the user's participant. Throws Refusal.
export async function copyOfCertificate(context: FormContext, number: string): Promise<Fields|undefined> {
  const event = await context.ledger.record(`certificate/${encodeURIComponent(number)}`);
  if (event?.['exporter'] !== context.party) return undefined;
  const names = await loadCompanyNames(context.ledger, [event]);
  return copyOf(context, {
    event,
    consignee: names.details(event, 'importer') ??
        {
          name: '', address: ''
        }
  });
}

/// Returns the start of a re-export from these sources. If one trader owns them all, that trader is the exporter.
/// Throws Refusal.
export async function reexportOf({stock}: FormContext, sources: string[]): Promise<Fields> {
  return {
    basis: 'reexport',
    exporter_trader: await stock.sharedOwner(sources),
    sources: sources.map((number) => ({number}))
  };
}

/// Returns the latest certificate for each combination of destination, traders and basis.
function latestOfEachKind(recent: Row<'certificates'>[]): Row<'certificates'>[] {
  const kinds = new Map<string, Row<'certificates'>>();
  for (const row of recent) {
    const {importer, basis, origin, exporter_trader: exporter, importer_trader: consignee} = row;
    const kind = JSON.stringify([importer, basisLabel(row), exporter, consignee, basis === 'production' ? origin : '']);
    if (!kinds.has(kind)) kinds.set(kind, row);
  }
  return [...kinds.values()].slice(0, copiesMax);
}

/// Renders links that copy the office's latest certificates, or null if it has issued none.
export function copyLastCard({recent, countries, names}: FormContext): HTMLElement|null {
  const item = (row: Row<'certificates'>) => {
    const destination = countries.get(String(row['importer'])) ?? row['importer'];
    return h(
        'li', {},
        h('a', {href: `/new?copy=${row['number']}`},
          [destination, names.of(row, 'importer')].filter(Boolean).join(' · ')),
        h('small', {}, [names.of(row, 'exporter'), basisLabel(row)].filter(Boolean).join(' · ')),
        h('small', {}, `${row['number']} · ${day(row['issue_date'] ?? row['issued'])}`));
  };
  if (recent.length === 0) return null;
  return card(translate('copy_last'), h('ul', {id: 'copy-last', class: 'list'}, latestOfEachKind(recent).map(item)));
}
