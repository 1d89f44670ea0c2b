// Building blocks of printed certificates: bilingual texts, numbers and dates, and the QR code.
import {Side} from '../api/company_names';
import {Cell, Ledger, Row} from '../api/ledger';
import {ForeignParty} from '../api/office';
import {Letterhead} from '../api/prints';
import {Change, changedValues, changeLabel, Changes} from '../checking/changes';
import {Assessment, concernTitle} from '../concerns/concern';
import {levelName} from '../concerns/panel';
import {originsIn, originsText, territoryName} from '../records/origins';
import {Child, h, svg} from '../ui/dom';
import {count, inEnglish, TextKey, translate} from '../words/words';

import {encodeQr, qrBytesMax} from './qr_encoder';

export interface Sheet {
  ledger: Ledger;
  certificate: Row<'certificates'>;
  assessment?: Assessment;                                   ///< absent from a sample
  kinds: Row<'certificates_hs'>[];                           ///< one row per kind of goods
  mark: string;                                              ///< why it is invalid, as a watermark; may be empty
  qrFragment: string;                                        ///< the fragment (after "#") of the URL in the QR code
  qrPath?: string;                                           ///< the path of that URL, unless it is the public page's
  companies: Partial<Record<Side, ForeignParty|undefined>>;  ///< those that this node knows
  officer: string;                          ///< the name printed below the signature line; may be empty
  names: Map<string, string>;               ///< the participants' English names, by code
  confidential?: (() => string)|undefined;  ///< states who knows the value; set only if the user cannot open it
  revision: number;                         ///< 0 if the certificate or the network's rules have none
  changes?: Changes;                        ///< since revision 1; absent from a sample
  who: (code: Cell) => Child;
  authority: Letterhead&{contact: string};  ///< that signs the document; `contact` may be empty
  print?: number|'unlogged';                ///< the node's count of this original; absent from a copy
  seals?: string[];
  lastDelivery?: Cell;                                ///< the date of the receipt's latest supplement
  amendment?: Row<'certificates_history'>|undefined;  ///< the line of the history that made this revision
  renamed?: {side: Side, at: string}[];               ///< the changes of the companies' names
}

export const isAmended = ({revision}: Pick<Sheet, 'revision'>) => revision > 1;

/// Renders a text in the user's language and in English, which every certificate must include.
export function bilingual(words: () => string): Child {
  const [own, english] = [words(), inEnglish(words)];
  return own === english ? own : [
    own,
    h('span', {class: 'english', lang: 'en'}, h('span', {class: 'between'}, ' · '), h('span', {dir: 'ltr'}, english))
  ];
}
/// Returns a watermark's text in the user's language, and in English on a second line.
export const bilingualMark = (words: () => string) => [...new Set([words(), inEnglish(words)])].join('\n');
export const translateBilingual = (text: TextKey, values: Record<string, string> = {}): Child =>
    bilingual(() => translate(text, values));

/// The name that cli/network/network_template.cc gives to a sandbox.
const sandboxName = 'kimberlite.example/local';

/// Returns "SPECIMEN" on a network for practice, and otherwise an empty string.
export function specimenText({ledger: {status}}: Sheet): string {
  return status.clock === 'replay' || status.network_name === sandboxName ? translate('paper_specimen') : '';
}

/// Returns a certificate's watermark. A valid original of a real network has none.
export function watermark(sheet: Sheet): string {
  const kind = bilingualMark(() => sheet.print ? specimenText(sheet) : translate('paper_copy'));
  return [...new Set([kind, sheet.mark])].filter(Boolean).join('\n');
}

/// The concerns that only the authorities may know of. Even a title would warn a suspected trader.
const unprintedConcerns =
    ['trader_message', 'note_attached', 'footprint_differs', 'footprint_matches', 'measure_proposed'];

/// Renders the titles of the stops and checks that are open now, or returns null if there are none. The document leaves
/// the office, so it omits `unprintedConcerns` and the numbers of the sources.
export function concernsOnPaper({assessment}: Sheet, render: typeof bilingual): HTMLElement|null {
  const line = (words: () => string) => h('p', {class: 'open-concerns'}, render(words));
  if (assessment?.failed) return line(() => translate('paper_concerns_unchecked'));
  const open =
      assessment?.concerns.filter(({code, level}) => level !== 'note' && !unprintedConcerns.includes(code)) ?? [];
  const titles = () => open.map(({source, ...concern}) => {
    const title = concernTitle(concern);
    return translate(
        'concern_chip',
        {level: levelName(concern.level), title: source ? translate('paper_concern_of_source', {title}) : title});
  });
  return open.length > 0 ? line(() => translate('paper_concerns', {list: [...new Set(titles())].join('; ')})) : null;
}

/// Renders a number, a date or a code, which never wraps.
export const unbroken = (text: string) => h('span', {class: 'figure', dir: 'ltr'}, text);

// Unlike texts, numbers and dates are not bilingual: numbers are printed in English format, and dates in ISO format.
export const wholeNumber = (value: Cell) => unbroken(inEnglish(() => count(value)));
/// Renders hundredths exactly. Floating point would round the largest amounts that the ledger allows.
export function figure(hundredths: Cell, prefix = ''): HTMLElement {
  const all = BigInt(hundredths ?? 0);
  return unbroken(`${prefix}${(all / 100n).toLocaleString('en')}.${String(all % 100n).padStart(2, '0')}`);
}
/// Renders an amount in cents after `prefix`, or the text `hidden` if it is confidential.
export const dollars = (cents: Cell, prefix = '', hidden = translateBilingual('paper_confidential')): Child =>
    cents === undefined ? hidden : figure(cents, prefix);
export const dayOnly = (time: Cell) => String(time ?? '').slice(0, 10);

/// Returns the participants' names, and a function that renders a participant's bilingual name from its code.
export function namesOnPaper(participants: Row<'participants'>[]): Pick<Sheet, 'names'|'who'> {
  const names = new Map(participants.map((row) => [String(row['code']), String(row['name'])]));
  return {names, who: (code) => bilingual(() => territoryName(String(code), names))};
}

/// Renders all origins of the goods. If there are more than `namedMax`, it prints only their codes, and only once.
export function originsOnPaper({certificate, names}: Sheet, namedMax = Infinity): Child {
  const origins = originsIn(certificate);
  if (origins.codes.length > namedMax) return inEnglish(() => originsText(origins));
  return bilingual(() => originsText(origins, (code) => territoryName(code, names)));
}

export const oneLine = (address: string) => address.split(/\s*\n\s*/).join(', ');

/// Renders the name and address of the company on one side, or returns null if this node does not know them.
export function companyOnPaper({companies}: Sheet, side: Side): HTMLElement|null {
  const company = companies[side];
  if (!company) return null;
  const address = oneLine(company.address);
  return h('span', {class: 'company'}, h('bdi', {}, company.name), ' ', h('bdi', {class: 'address'}, address));
}

/// Renders the revision, the changes and the replaced certificate for a preprinted form, or returns null if there are
/// none.
export function revisionOnPaper(sheet: Sheet): HTMLElement|null {
  const {revision, changes, names} = sheet;
  const entry = (change: Change, at: number) =>
      [at > 0 ? '; ' : ' ', bilingual(() => changeLabel(change)), inEnglish(() => changedValues(change, names))];
  const line = (title: TextKey, list: Change[] = []) =>
      list.length > 0 ? h('p', {}, translateBilingual(title, {revision: '1'}), list.map(entry)) : null;
  const later = line('paper_later_changes', changes?.later);
  const {replaces} = sheet.certificate;
  if (!isAmended(sheet) && !later && !replaces) return null;
  return h(
      'div', {class: 'revision'}, h('b', {}, translateBilingual('copy_revision', {revision: String(revision || 1)})),
      line('copy_changes', changes?.amended), later,
      replaces ? h('p', {}, translateBilingual('paper_replaces'), ' ', unbroken(String(replaces))) : null);
}

type QrCode = Pick<Sheet, 'ledger'|'qrFragment'|'qrPath'>;

/// Returns the URL that a QR code opens.
const qrAddress = ({ledger, qrPath = '/', qrFragment}: QrCode) =>
    `${ledger.status.public_address}${qrPath}#${qrFragment}`;

export const fitsQrCode = (code: QrCode) => new TextEncoder().encode(qrAddress(code)).length <= qrBytesMax;

/// The width of the blank margin that scanners need, in modules.
const quietZone = 4;

function drawQrCode(text: string, label: string): Element {
  const modules = encodeQr(text);
  const size = modules.length + 2 * quietZone;
  const squares =
      modules.flatMap((row, y) => row.map((isDark, x) => isDark ? `M${x + quietZone} ${y + quietZone}h1v1h-1z` : ''));
  return svg(
      'svg', {
        class: 'code',
        viewBox: `0 0 ${size} ${size}`,
        'shape-rendering': 'crispEdges',
        role: 'img',
        'aria-label': label
      },
      svg('rect', {width: size, height: size, fill: '#fff'}), svg('path', {d: squares.join(''), fill: '#000'}));
}

/// Renders the QR code. Returns undefined if the node has no public address, because a local URL would be useless on
/// paper.
export function qrCodeImage(sheet: Sheet): Element|undefined {
  if (!sheet.ledger.status.public_address) return undefined;
  return drawQrCode(qrAddress(sheet), qrAddress({...sheet, qrFragment: String(sheet.certificate['number'])}));
}
