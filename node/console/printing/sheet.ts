// Building blocks of printed certificates: bilingual texts, numbers and dates, and the QR code.
import {Ledger, Row} from '../api/ledger';
import {isConfidential} from '../parts/confidentiality';
import {originsIn, originsText, territoryName} from '../parts/origins';
import {Child, h, svg} from '../ui/dom';
import {amount, inEnglish, TextKey, translate} from '../words/words';

import {encodeQr} from './qr_encoder';

export interface Sheet {
  ledger: Ledger;
  certificate: Row;
  kinds: Row[];                ///< one row per kind of goods
  mark: string;                ///< the watermark text; empty for none
  qrFragment: string;          ///< the fragment (after "#") of the URL in the QR code
  officer: string;             ///< the name printed below the signature line; may be empty
  names: Map<string, string>;  ///< the participants' English names, by code
  confidential?: Child;        ///< states who knows the value; set only if the user cannot open it
  who: (code: Row[string]) => Child;
}

/// Renders a text in the user's language and in English, which every certificate must include.
export function bilingual(words: () => string): Child {
  const [own, english] = [words(), inEnglish(words)];
  return own === english ? own : [own, h('span', {class: 'english', lang: 'en'}, ` · ${english}`)];
}
export const translateBilingual = (text: TextKey, values: Record<string, string> = {}): Child =>
    bilingual(() => translate(text, values));

// Unlike texts, numbers and dates are not bilingual: numbers are printed in English format, and dates in ISO format.
export const figure = (hundredths: Row[string]) => inEnglish(() => amount(hundredths));
/// Renders an amount in cents after `prefix`, or the text `hidden` if it is confidential.
export const dollars = (cents: Row[string], prefix = '', hidden = translateBilingual('paper_confidential')): Child =>
    cents === undefined ? hidden : prefix + figure(cents);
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

/// Returns the URL that a QR code opens.
export const qrAddress = ({status}: Ledger, fragment: string) => `${status.public_address}/#${fragment}`;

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
export function qrCodeImage({ledger, certificate, qrFragment}: Sheet): Element|undefined {
  if (!ledger.status.public_address) return undefined;
  const number = String(certificate['number']);
  const [text, label] = [qrAddress(ledger, qrFragment), qrAddress(ledger, number)];
  // Such a code can contain a seed, which no node may receive, and can be too long for /v1/code.
  if (isConfidential(ledger) && qrFragment !== number) return drawQrCode(text, label);
  return h('img', {src: `/v1/code?text=${encodeURIComponent(text)}`, alt: label, class: 'code'});
}
