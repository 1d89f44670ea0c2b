// The page for issuing certificates: from scratch, as a copy of an earlier one, or in bulk from a register.
import {Ledger, Row, tablePage} from '../api/ledger';
import {registerUpload} from '../bulk/register';
import {localizedNames} from '../parts/check';
import {complete} from '../parts/completion';
import {startEvent} from '../parts/event_workflow';
import {Fields} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {navigate} from '../ui/router';
import {translate} from '../words/words';

/// The office's `recentMax` latest certificates are searched for templates for a new one. At most `offeredMax`
/// templates are offered.
const recentMax = 50;
const offeredMax = 5;

/// Returns the next unused certificate number after the office's last certificate.
async function nextNumber(ledger: Ledger, party: string, last: Row|undefined): Promise<string> {
  const after = (number: string) =>
      number.replace(/\d+$/, (value) => String(Number(value) + 1).padStart(value.length, '0'));
  const [prefix] = last ? [] : await ledger.query('prefixes_holders', {participant: party, order: '-from', limit: 1});
  const none = '0'.repeat(Number(prefix?.['digits'] || 7));
  let number = after(String(last?.['number'] ?? `${prefix?.['key'] ?? party}-${none}`));
  // Another office of the same participant may already have used that number.
  if ((await ledger.query('certificates', {number})).length === 0) return number;
  const [newest] = await ledger.query('certificates', {exporter: party, order: '-number', limit: 1});
  number = after(String(newest?.['number']));
  return number;
}

const same = ['importer', 'basis', 'origin', 'exporter_trader', 'importer_trader'];

/// Picks the templates for a new certificate, newest first. Of the certificates for newly mined goods (basis
/// "production"), it keeps the newest for each combination of importer, origin and traders.
function kindsOf(recent: Row[]): Row[] {
  const kinds = new Map<string, Row>();
  for (const row of recent) {
    const key = JSON.stringify(same.map((name) => row[name]));
    if (!kinds.has(key) && row['basis'] === 'production') kinds.set(key, row);
  }
  return [...kinds.values()].slice(0, offeredMax);
}

export async function showNew(ledger: Ledger, page: HTMLElement): Promise<void> {
  const place = h('div', {class: 'work'});
  const {key} = ledger;
  if (!key?.exporting) return replace(page, h('h1', {}, translate('new_title')), h('p', {}, translate('key_wanted')));
  const query = {exporter: key.party, issuing_body: key.holder, order: '-issued', limit: recentMax};
  const [recent, known] = await Promise.all([ledger.query('parcels', query), localizedNames(ledger)]);
  const number = await nextNumber(ledger, key.party, recent[0]);
  const begin = async (values: Fields) => {
    const [begun] = await complete(ledger, [{action: 'cert.issue', number, ...values}]);
    await startEvent(
        ledger, place, 'cert.issue', {values: begun?.event ?? {}, hidden: ['body', 'private_digest', 'unknown_origin']},
        (event) => navigate(`/certificate/${event['number']}`));
  };
  /// Opens the form with the values of the earlier certificate `row`. The user still enters the carats, value and
  /// parcels.
  const beginLike = async (row: Row) => {
    const goods = await ledger.query('certificates_hs', {key: String(row['number'])});
    const values = Object.fromEntries(same.map((name) => [name, row[name] ?? '']));
    await begin({...values, hs: goods.length === 1 ? [{hs: goods[0]?.['hs'] ?? ''}] : []});
    place.querySelector<HTMLElement>('input[name=weight_centicarats]')?.focus();
  };
  const offered = kindsOf(recent).map((row) => {
    const name =
        [known.get(String(row['importer'])) ?? row['importer'], row['importer_trader']].filter(Boolean).join(' · ');
    return h('button', {type: 'button', click: () => void beginLike(row)}, translate('new_like', {what: name}));
  });
  replace(
      page, h('h1', {}, translate('new_title')), offered.length > 0 ? h('p', {class: 'row'}, offered) : null, place,
      h('p', {},
        h('a', {href: tablePage('stock', {participant: key.party, order: 'since'})}, translate('stock_title'))),
      registerUpload(ledger));
  await begin({});
}
