// Finds a trader's own shipments by number, seal, company, country or reference. Every query names the trader, because
// a node with a public log would otherwise return everyone's certificates.
import {certificateReferences} from '../api/attachments';
import {forEachConcurrently} from '../api/batches';
import {Cells, Ledger, Query, Row, tableToDownload} from '../api/ledger';
import {isOwnTrader} from '../api/office';
import {optional} from '../api/optional_data';
import {searchKey} from '../formats/codes';
import {translate} from '../words/words';

import {newestFirst, shipmentsAs} from './shipments';

/// The references of the trader's applications, by the number of their certificate.
export type References = Awaited<ReturnType<typeof certificateReferences>>;

export interface ShipmentSearch {
  ledger: Ledger;
  text: string;                    ///< an empty text selects all shipments
  countries: Map<string, string>;  ///< localized names by participant code
  references: References;
}

/// The page shows this many matches, and the download has all of them.
export const shownMatchesMax = 50;
/// A shorter text matches only a country's whole name.
const countryPartLettersMin = 4;

export async function loadReferences(ledger: Ledger): Promise<References> {
  return isOwnTrader(ledger) ? optional(certificateReferences(ledger), {}) : {};
}

/// Returns the references of a shipment, such as "Invoice number: 2027/14".
export function referenceTexts(references: References, {number}: Cells<'number'>): string[] {
  return (references[String(number)] ?? []).map(({kind, text}) => `${translate(`reference_${kind}`)}: ${text}`);
}

/// Returns the queries of the view `parcels` that together find all matches other than references.
function queriesFor({ledger, text, countries}: ShipmentSearch): Query<'parcels'>[] {
  const [imports, exports] = [shipmentsAs(ledger, 'importer'), shipmentsAs(ledger, 'exporter')];
  if (text === '') return [imports, exports];
  const key = searchKey(text);
  const isNamed = ([code, name]: [string, string]) => [code, name].map(searchKey).includes(key) ||
      (key.length >= countryPartLettersMin && searchKey(name).includes(key));
  // A company's name must not reach another government's node, so that node gets only what looks like a number.
  const maySend = isOwnTrader(ledger) || /^[a-z]{0,2}\d+([a-z]{2}\d?)?$/.test(key);
  return [
    ...maySend && key ? [{...imports, text}, {...exports, text}] : [],
    ...[...countries].filter(isNamed).flatMap(([code]) => [{...imports, exporter: code}, {...exports, importer: code}])
  ];
}

/// Returns the certificates with a matching reference, highest number first.
function referencedNumbers({text, references}: ShipmentSearch): string[] {
  const key = searchKey(text);
  const matches = (number: string) => key && references[number]?.some((one) => searchKey(one.text).includes(key));
  return Object.keys(references).filter(matches).sort().reverse();
}

function distinctNewestFirst(rows: Row<'parcels'>[]): Row<'parcels'>[] {
  return [...new Map(rows.map((row) => [row['number'], row])).values()].sort(
      (one, other) => newestFirst(one, other) || String(other['number']).localeCompare(String(one['number'])));
}

/// Returns the newest matches, and whether there may be more. Throws Refusal.
export async function newestMatches(search: ShipmentSearch): Promise<{rows: Row<'parcels'>[], more: boolean}> {
  const {ledger} = search;
  const numbers = referencedNumbers(search);
  const referenced = numbers.slice(0, shownMatchesMax).map((number) => ({...shipmentsAs(ledger, 'exporter'), number}));
  const found: Row<'parcels'>[] = [];
  await forEachConcurrently([...queriesFor(search), ...referenced], async (query) => {
    found.push(...await ledger.query('parcels', {...query, order: '-issued', limit: shownMatchesMax + 1}));
  });
  const rows = distinctNewestFirst(found);
  return {rows: rows.slice(0, shownMatchesMax), more: Math.max(rows.length, numbers.length) > shownMatchesMax};
}

/// Returns all matches, newest first, for a download. Throws Refusal.
export async function allMatches(search: ShipmentSearch): Promise<Row<'parcels'>[]> {
  const load = async (query: Query<'parcels'>) => (await tableToDownload(search.ledger, 'parcels', query)).rows;
  const numbers = new Set(referencedNumbers(search));
  const exports = numbers.size > 0 ? await load(shipmentsAs(search.ledger, 'exporter')) : [];
  const parts = [exports.filter(({number}) => numbers.has(String(number)))];
  for (const query of queriesFor(search)) parts.push(await load(query));
  return distinctNewestFirst(parts.flat());
}
