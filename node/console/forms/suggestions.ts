// Suggests values for text fields: the most recent trading partners and traders first.
import {stockPhrases} from 'generated/rules';

import {loadCompanyNames, Side} from '../api/company_names';
import {Ledger, Query, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {fitsField, isUnconnected} from '../api/unconnected';
import {Field} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {carats, participantName, translate} from '../words/words';

/// A value for a field, and the text that describes it.
export type Suggestion = [value: string, label: string];

/// The number of recent certificates that decide the order of suggestions.
const recentMax = 100;
const stockMax = 300;

/// Returns the most recent certificates that match `conditions`, newest first. Suggestions work without them.
function recentCertificates(ledger: Ledger, conditions: Query<'parcels'>): Promise<Row<'parcels'>[]> {
  return optional(ledger.query('parcels', {...conditions, order: '-issued', limit: recentMax}), []);
}

/// Moves the suggestions whose values are in `recent` to the front, in that order.
function recentFirst(all: Suggestion[], recent: unknown[]): Suggestion[] {
  const rank = ([value]: Suggestion) => recent.includes(value) ? recent.indexOf(value) : recent.length;
  return [...all].sort((one, other) => rank(one) - rank(other));
}

/// Returns the participants that fit a field of an event, by code. The user's recent trading partners come first.
export async function partnerChoices(ledger: Ledger, event: string, field: Field): Promise<Suggestion[]> {
  const own = ledger.key?.party ?? '';
  const [ownSide, otherSide]: [Side, Side] =
      field.name.endsWith('exporter') ? ['importer', 'exporter'] : ['exporter', 'importer'];
  const isPartner = /(^partner|porter)$/.test(field.name);
  const [known, recent] =
      await Promise.all([ledger.query('participants'), isPartner ? recentCertificates(ledger, {[ownSide]: own}) : []]);
  const suggestion = (row: Row<'participants'>): Suggestion => {
    const who = participantName(String(row['code']), String(row['name']));
    // The origin of diamonds is a place, so its connection does not matter.
    const isMarked = isUnconnected(row) && !field.name.startsWith('origin');
    return [String(row['code']), isMarked ? translate('country_unconnected', {who}) : who];
  };
  const fits = (row: Row<'participants'>) => !ledger.hasPassed(row['withdrawn']) && fitsField(row, event, field);
  return recentFirst(known.filter(fits).map(suggestion), recent.map((row) => row[otherSide]));
}

/// Returns the pseudonyms of the traders on one side of a new certificate, recent ones first, with their company names
/// where the node knows them. For the side "importer", `partner` is the importing participant of the user's export;
/// without it, the user's own participant imports.
export async function recentTraders(ledger: Ledger, side: Side, partner?: string): Promise<Suggestion[]> {
  const own = ledger.key?.party ?? '';
  const participant = side === 'importer' && partner ? partner : own;
  const conditions = participant === own ? {[side]: own} : {exporter: own, importer: participant};
  const [registered, recent] =
      await Promise.all([ledger.query('traders', {participant}), recentCertificates(ledger, conditions)]);
  const names = await loadCompanyNames(ledger, participant === own ? [] : recent);
  const column = `${side}_trader` as const;
  const suggestion = (trader: string): Suggestion => {
    const certificates = [...recent.filter((row) => row[column] === trader), {[side]: participant, [column]: trader}];
    return [trader, certificates.map((row) => names.details(row, side)?.name).find(Boolean) ?? ''];
  };
  const traders = [...recent.map((row) => row[column]), ...registered.map((row) => row['trader'])].filter(Boolean);
  return [...new Set(traders.map(String))].map(suggestion);
}

/// Returns the certificates and lots that a re-export can draw from, oldest first.
export async function sourceChoices(ledger: Ledger): Promise<Suggestion[]> {
  const stock = await ledger.query('stock', {participant: ledger.key?.party ?? '', order: 'since', limit: stockMax});
  return stock.filter(({frozen}) => !frozen).map((row) => [String(row['source']), carats(row['left_centicarats'])]);
}

/// Returns the exact notes that settle whether goods are in the opening stock.
export async function stockStatements(ledger: Ledger): Promise<Suggestion[]> {
  const own = {participant: ledger.key?.party ?? '', kind: 'never_there', order: '-entered', limit: stockMax} as const;
  const writeOffs = (await optional(ledger.query('write_offs', own), [])).filter(({cancelled}) => !cancelled);
  const confirmation = (row: Row<'write_offs'>):
      Suggestion => [stockPhrases.covered + row.id, `${carats(row.weight_centicarats)} · ${row.cause ?? ''}`];
  const plain = (name: 'excluded'|'included'): Suggestion => [stockPhrases[name], translate(`stock_phrase_${name}`)];
  return [plain('excluded'), plain('included'), ...writeOffs.map(confirmation)];
}

let listsMade = 0;

/// Returns a list that offers the results of `load` whenever `input` gets the focus. Insert it beside the input.
export function suggest(input: HTMLInputElement, load: () => Promise<Suggestion[]>): HTMLDataListElement {
  const list = h('datalist', {id: `suggestions-${++listsMade}`});
  const show = (found: Suggestion[]) => {
    replace(list, found.map(([value, label]) => h('option', {value}, label)));
    if (found.length > 0) input.setAttribute('list', list.id);
  };
  input.addEventListener('focus', () => void optional(load(), []).then(show));  // the user can still type a value
  return list;
}
