// Building blocks of printed certificates: bilingual texts, numbers and dates, and the QR code.
import {Side} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Ledger, Row} from '../api/ledger';
import {ForeignParty} from '../api/office';
import {Change, changedValues, changeLabel, Changes} from '../checking/changes';
import {Assessment} from '../concerns/concern';
import {originsIn, originsText, territoryName} from '../records/origins';
import {Child, h, svg} from '../ui/dom';
import {count, inEnglish, TextKey, translate} from '../words/words';

import {encodeQr, qrBytesMax} from './qr_encoder';

export interface Sheet {
  ledger: Ledger;
  certificate: Row;
  assessment?: Assessment;                                   ///< absent from a sample
  kinds: Row[];                                              ///< one row per kind of goods
  mark: string;                                              ///< the watermark text; empty for none
  qrFragment: string;                                        ///< the fragment (after "#") of the URL in the QR code
  qrPath?: string;                                           ///< the path of that URL, unless it is the public page's
  companies: Partial<Record<Side, ForeignParty|undefined>>;  ///< those that this node knows
  officer: string;             ///< the name printed below the signature line; may be empty
  names: Map<string, string>;  ///< the participants' English names, by code
  confidential?: Child;        ///< states who knows the value; set only if the user cannot open it
  revision: number;            ///< 0 if the certificate or the network's rules have none
  changes?: Changes;           ///< since revision 1; absent from a sample
  who: (code: Row[string]) => Child;
}

export const isAmended = ({revision}: Pick<Sheet, 'revision'>) => revision > 1;

/// Renders a text in the user's language and in English, which every certificate must include.
export function bilingual(words: () => string): Child {
  const [own, english] = [words(), inEnglish(words)];
  return own === english ? own :
                           [own, h('span', {class: 'english', lang: 'en'}, ' · ', h('span', {dir: 'ltr'}, english))];
}
/// Returns a watermark's text in the user's language, and in English on a second line.
export const bilingualMark = (words: () => string) => [...new Set([words(), inEnglish(words)])].join('\n');
export const translateBilingual = (text: TextKey, values: Record<string, string> = {}): Child =>
    bilingual(() => translate(text, values));

/// Renders a number, a date or a code, which never wraps.
export const unbroken = (text: string) => h('span', {class: 'figure', dir: 'ltr'}, text);

// Unlike texts, numbers and dates are not bilingual: numbers are printed in English format, and dates in ISO format.
export const wholeNumber = (value: Row[string]) => unbroken(inEnglish(() => count(value)));
/// Renders hundredths exactly. Floating point would round the largest amounts that the ledger allows.
export function figure(hundredths: Row[string], prefix = ''): HTMLElement {
  const all = BigInt(hundredths ?? 0);
  return unbroken(`${prefix}${(all / 100n).toLocaleString('en')}.${String(all % 100n).padStart(2, '0')}`);
}
/// Renders an amount in cents after `prefix`, or the text `hidden` if it is confidential.
export const dollars = (cents: Row[string], prefix = '', hidden = translateBilingual('paper_confidential')): Child =>
    cents === undefined ? hidden : figure(cents, prefix);
export const dayOnly = (time: Row[string]) => String(time ?? '').slice(0, 10);

/// Returns the participants' names, and a function that renders a participant's bilingual name from its code.
export function namesOnPaper(participants: Row[]): Pick<Sheet, 'names'|'who'> {
  const names = new Map(participants.map((row) => [String(row['code']), String(row['name'])]));
  return {names, who: (code) => bilingual(() => territoryName(String(code), names))};
}

/// Renders all origins of the goods. If there are more than `namedMax`, it prints only their codes, and only once.
export function originsOnPaper({certificate, names}: Sheet, namedMax = Infinity): Child {
  const origins = originsIn(certificate);
  if (origins.codes.length > namedMax) return inEnglish(() => originsText(origins));
  return bilingual(() => originsText(origins, (code) => territoryName(code, names)));
}

/// Renders the name and address of the company on one side, or returns null if this node does not know them.
export function companyOnPaper({companies}: Sheet, side: Side): HTMLElement|null {
  const company = companies[side];
  if (!company) return null;
  const address = company.address.split(/\s*\n\s*/).join(', ');
  return h('span', {class: 'company'}, h('bdi', {}, company.name), h('bdi', {class: 'address'}, address));
}

/// Renders the revision and the changes, or returns null if the certificate is as it was issued.
export function revisionOnPaper(sheet: Sheet): HTMLElement|null {
  const {revision, changes, names} = sheet;
  const entry = (change: Change, at: number) =>
      [at > 0 ? '; ' : ' ', bilingual(() => changeLabel(change)), inEnglish(() => changedValues(change, names))];
  const line = (title: TextKey, list: Change[] = []) =>
      list.length > 0 ? h('p', {}, translateBilingual(title, {revision: '1'}), list.map(entry)) : null;
  const later = line('paper_later_changes', changes?.later);
  if (!isAmended(sheet) && !later) return null;
  return h(
      'div', {class: 'revision'}, h('b', {}, translateBilingual('copy_revision', {revision: String(revision)})),
      line('copy_changes', changes?.amended), later);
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
  const {ledger, certificate, qrFragment, qrPath} = sheet;
  if (!ledger.status.public_address) return undefined;
  const number = String(certificate['number']);
  const [text, label] = [qrAddress(sheet), qrAddress({...sheet, qrFragment: number})];
  // Such a code can contain a seed or a company's name, which must stay in the browser, and can be too long for
  // /v1/code.
  if (qrPath || isAmended(sheet) || (isConfidential(ledger) && qrFragment !== number)) return drawQrCode(text, label);
  return h('img', {src: `/v1/code?text=${encodeURIComponent(text)}`, alt: label, class: 'code'});
}
