// The search box in the header, the lookup of heights and ids that it shares with the explorer, and links to the
// certificate list.
import {Cell, Ledger, Query, Row, unlessForbidden, unlessNotFound, withQuery} from '../api/ledger';
import {idsOf} from '../checking/border_check';
import {certificateId, plainSigns, printedNumberOf} from '../formats/codes';
import {h} from '../ui/dom';
import {navigate} from '../ui/router';
import {capitalized, count, optionalText, translate, translateName} from '../words/words';

/// Returns the URL of the certificate list with these conditions.
export function certificatesPage(query: Query<'parcels'> = {}): string {
  return withQuery('/certificates', query);
}

/// Returns the URL of the explorer's search for `text`.
export function searchPage(text: string): string {
  return `/explorer/search?${new URLSearchParams({text})}`;
}

/// Something that a search has found.
export interface Match {
  address: string;
  kind: string;  ///< such as "Motion", in the user's language
  name: string;
  participant?: string;  ///< the code of the participant of a trader, an office or an area
  isPartial?: boolean;   ///< true if the text is only a part of the name
}

/// What the explorer lists events for, each with the key of its label.
export const subjectLabels = {
  participant: 'record_participant',
  office: 'kind_office',
  trader: 'record_trader',
  area: 'record_area',
  licence: 'kind_licence'
} as const;
export type SubjectKind = keyof typeof subjectLabels;

/// Returns the URL of a subject's events. `participant` is empty for a participant or a licence, whose id is unique.
export function subjectPage(kind: SubjectKind, participant: string, id: string): string {
  return `/explorer/${kind}?${new URLSearchParams(participant ? {participant, id} : {id})}`;
}

const matchesMax = 50;

/// Returns true for 64 hex digits, which can be a block's digest, an envelope's id or a public key.
export function isDigest(text: string): boolean {
  return /^[\da-f]{64}$/i.test(text);
}

/// Describes the record with the state key `key`, such as "motion/MO-1".
export function recordMatch(key: string): Match {
  const [prefix = '', ...rest] = key.split('/');
  const [kind, name] = [prefix.replace(/-/g, '_'), rest.join('/')];
  const address = kind === 'certificate' ? `/${key}` : `/record/${key}`;
  return {address, kind: optionalText(`kind_${kind}`) ?? capitalized(translateName(kind)), name};
}

/// Returns the certificates with this number. It uses the public check, which every reader may call.
export async function certificatesWith(ledger: Ledger, number: string|undefined): Promise<Match[]> {
  const [checked] = number ? await ledger.query('check', {number}) : [];
  const id = checked?.['id'];
  if (!checked || !id) return [];
  const isRecordId = number !== printedNumberOf(String(number));
  return [...new Set([id, ...isRecordId ? [] : idsOf(checked)])].map((one) => recordMatch(`certificate/${one}`));
}

/// Returns the result of `request`, or undefined if there is no such thing that the reader may see.
function ifVisible<T>(request: Promise<T>): Promise<T|undefined> {
  return unlessNotFound(unlessForbidden(request));
}

/// Returns the matches whose request has a result.
async function existing(candidates: [Promise<unknown>, Match][]): Promise<Match[]> {
  return (await Promise.all(candidates.map(async ([exists, match]) => await ifVisible(exists) ? [match] : []))).flat();
}

interface Found {
  matches: Match[];
  more?: boolean;
}

function lookupMatch(row: Row<'lookup'>): Match {
  if (!row['participant']) return recordMatch(`${row['kind']}/${row['id']}`);
  const [kind, participant, name] = [row['kind'] as SubjectKind, String(row['participant']), String(row['id'])];
  const address = subjectPage(kind, participant, name);
  return {address, kind: translate(subjectLabels[kind]), name, participant, isPartial: !row['is_exact']};
}

/// Finds records by their id or state key, and traders, offices and areas by a part of their name.
async function lookUp(ledger: Ledger, text: string): Promise<Found> {
  const [, kind, id] = /^(?:([a-z-]+)\/)?([A-Za-z\d-]{1,32})$/.exec(text) ?? [];
  const isWanted = (one: Cell) => !kind || one === kind;
  const table = await ledger.table('lookup', {text: id ?? text});
  const rows = table.rows.filter((row) => row['participant'] || isWanted(row['kind']));
  return {matches: rows.slice(0, matchesMax).map(lookupMatch), more: rows.length > matchesMax};
}

/// Finds a block by its height or digest, an envelope, a key, a record, a trader, an office or an area, among those
/// that the user may read. Throws Refusal.
export async function findById(ledger: Ledger, typed: string): Promise<Found> {
  const text = plainSigns(typed);
  const block = (id: string, name: string) => ({address: `/block/${id}`, kind: translate('block_name'), name});
  if (isDigest(text)) {
    const hex = text.toLowerCase();
    const isKnown = ledger.envelopeOutcome(hex).then(({outcome}) => outcome !== 'unknown');
    const chain = {address: '/explorer', kind: translate('node_chain_id'), name: hex};
    const matches = await existing([
      [isKnown, {address: `/envelope/${hex}`, kind: translate('envelope_name'), name: hex}],
      [ledger.request(`/v1/block/${hex}`), block(hex, hex)],
      [ledger.record(`key/${hex}`), recordMatch(`key/${hex}`)],
      [Promise.resolve(hex === ledger.status.chain_id), chain],
    ]);
    return {matches};
  }
  // A height may have the thousands separators of any language.
  const height = /^#? ?\d[\d,.' ]*$/.test(text) ? Number(text.replace(/\D/g, '')) : 0;
  if (height > ledger.status.final_height) await ledger.refresh();
  if (height > 0 && height <= ledger.status.final_height) return {matches: [block(String(height), count(height))]};
  return lookUp(ledger, text);
}

/// Returns the address of the only certificate that matches, or of the only one that has exactly this number or seal.
/// If no certificate matches, looks for a height or an id. Otherwise returns the address of the certificate list, which
/// also explains a failed search.
async function addressOf(ledger: Ledger, text: string): Promise<string> {
  // The table `search` reads every seal, so try a whole number first.
  const numbered = await certificatesWith(ledger, certificateId(text).number).catch(() => []);
  if (numbered[0] && numbered.length === 1) return numbered[0].address;
  // "#12" always means a block, while "12" may be the end of a certificate's number.
  const isId = isDigest(text) || text.startsWith('#');
  // Exact matches come first, so two rows are enough to tell whether there is only one.
  const rows = isId ? [] : await ledger.query('search', {text, limit: 2}).catch(() => []);
  const exact = rows.filter((row) => row['is_exact'] && ['number', 'seal'].includes(String(row['found_by'])));
  const [only, ...others] = exact.length > 0 ? exact : rows;
  if (only) return others.length === 0 ? `/certificate/${only['number']}` : certificatesPage({text});
  const found = await findById(ledger, text).catch(() => undefined);
  // The explorer's search repeats these requests, and reports their failure.
  if (!found) return searchPage(text);
  const matches = found.matches.filter(({isPartial}) => !isPartial);
  if (matches[0] && matches.length === 1) return matches[0].address;
  return isId || matches.length > 1 ? searchPage(text) : certificatesPage({text});
}

export function searchBox(ledger: Ledger): HTMLElement {
  const input =
      h('input', {type: 'search', name: 'text', 'aria-label': translate('find'), placeholder: translate('find_what')});
  const submit = (event: Event) => {
    event.preventDefault();
    const text = input.value.trim();
    if (text)
      void addressOf(ledger, text).then(navigate);
    else
      navigate(certificatesPage());
  };
  return h('form', {role: 'search', submit}, input);
}
