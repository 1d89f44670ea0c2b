// The search box in the header, the lookup of heights and ids that it shares with the explorer, and links to the
// certificate list.
import {Ledger, Query, Refusal} from '../api/ledger';
import {idsOf} from '../checking/border_check';
import {capitals, certificateId, plainSigns, printedNumberOf} from '../formats/codes';
import {h} from '../ui/dom';
import {navigate} from '../ui/router';
import {capitalized, count, optionalText, translate, translateName} from '../words/words';

/// Returns the URL of the certificate list with these conditions.
export function certificatesPage(query: Query = {}): string {
  const conditions = new URLSearchParams(query as Record<string, string>).toString();
  return `/certificates${conditions ? '?' : ''}${conditions}`;
}

/// Reduces a text to its letters and digits, in lower case and without accents, for comparison with other such keys.
export function searchKey(text: string): string {
  return plainSigns(text).normalize('NFKD').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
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
}

/// The kinds of record whose ids people choose. No table lists the ids of all kinds, so a search tries each kind.
const kindsWithIds = [
  'conviction', 'footprint', 'indication', 'licence', 'lot', 'measure', 'meeting', 'motion', 'need', 'plan',
  'recommendation', 'review', 'statistics-query', 'technical', 'trade-note'
];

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

/// Finds a block by its height or digest, an envelope by its id, a key, or a record by its id or state key. Each
/// request reads one entry. `wasRestricted` is true if the user may not read some of these. Throws Refusal.
export async function findById(ledger: Ledger, typed: string): Promise<{matches: Match[], wasRestricted: boolean}> {
  const text = plainSigns(typed);
  let wasRestricted = false;
  const attempt = async(exists: Promise<unknown>, match: Match): Promise<Match[]> => {
    try {
      return await exists ? [match] : [];
    } catch (error) {
      if (!(error instanceof Refusal) || !['NOT_FOUND', 'NOT_A_PARTICIPANT'].includes(error.reason)) throw error;
      wasRestricted ||= error.reason === 'NOT_A_PARTICIPANT';
      return [];
    }
  };
  const record = (key: string) => attempt(ledger.record(key), recordMatch(key));
  const all = async (attempts: Promise<Match[]>[]) => ({matches: (await Promise.all(attempts)).flat(), wasRestricted});
  const block = (id: string, name: string) => ({address: `/block/${id}`, kind: translate('block_name'), name});

  if (isDigest(text)) {
    const hex = text.toLowerCase();
    const isKnown = ledger.envelopeOutcome(hex).then(({outcome}) => outcome !== 'unknown');
    const chain = {address: '/explorer', kind: translate('node_chain_id'), name: hex};
    return all([
      attempt(isKnown, {address: `/envelope/${hex}`, kind: translate('envelope_name'), name: hex}),
      attempt(ledger.request(`/v1/block/${hex}`), block(hex, hex)), record(`key/${hex}`),
      Promise.resolve(hex === ledger.status.chain_id ? [chain] : [])
    ]);
  }
  // A height may have the thousands separators of any language.
  const height = /^#? ?\d[\d,.' ]*$/.test(text) ? Number(text.replace(/\D/g, '')) : 0;
  if (height > ledger.status.final_height) await ledger.refresh();
  if (height > 0 && height <= ledger.status.final_height)
    return {matches: [block(String(height), count(height))], wasRestricted};
  const [, kind, id] = /^(?:([a-z-]+)\/)?([A-Za-z\d-]{1,32})$/.exec(text) ?? [];
  if (!id) return all([]);
  const kinds = kind ? kindsWithIds.filter((one) => one === kind) : kindsWithIds;
  const found = await all(kinds.map((one) => record(`${one}/${id}`)));
  // Ids are case-sensitive, and most are in capitals.
  if (found.matches.length > 0 || capitals(id) === id) return found;
  return all(kinds.map((one) => record(`${one}/${capitals(id)}`)));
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
  // Names have no digits, and are not worth a request for each kind of record.
  const found = /\p{N}/u.test(text) ? await findById(ledger, text).catch(() => undefined) : {matches: []};
  // The explorer's search repeats these requests, and reports their failure.
  if (!found) return searchPage(text);
  const {matches} = found;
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
