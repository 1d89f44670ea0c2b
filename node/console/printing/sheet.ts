// Building blocks of printed certificates: bilingual texts, numbers and dates, and the QR code.
import {Child, h} from '../parts/dom';
import {Ledger, Row} from '../parts/ledger';
import {amount, inEnglish, participantName, TextKey, translate} from '../words/words';

export interface Sheet {
  ledger: Ledger;
  certificate: Row;
  kinds: Row[];        ///< one row per kind of goods
  mark: string;        ///< the watermark text; empty for none
  qrFragment: string;  ///< the fragment (after "#") of the URL in the QR code
  officer: string;     ///< the name printed below the signature line; may be empty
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
export const dayOnly = (time: Row[string]) => String(time ?? '').slice(0, 10);

/// Returns a function that renders a participant's bilingual name from its code.
export function namesOnPaper(participants: Row[]): Sheet['who'] {
  const names = new Map(participants.map((row) => [String(row['code']), String(row['name'])]));
  return (code) => bilingual(() => participantName(String(code), names.get(String(code)) ?? String(code)));
}

/// Renders the QR code. Returns undefined if the node has no public address, because a local URL would be useless on
/// paper.
export function qrCodeImage({ledger, certificate, qrFragment}: Sheet): HTMLElement|undefined {
  const site = ledger.status.public_address;
  if (!site) return undefined;
  const address = (behind: string) => `${site}/#${behind}`;
  return h('img', {
    src: `/v1/code?text=${encodeURIComponent(address(qrFragment))}`,
    alt: address(String(certificate['number'])),
    class: 'code'
  });
}
