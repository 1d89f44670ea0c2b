// Building blocks of printed certificates: bilingual texts, numbers and dates, and the QR code.
import {Child, h} from '../parts/dom';
import {Ledger, Row} from '../parts/ledger';
import {originsIn, originsText, territoryName} from '../parts/origins';
import {amount, inEnglish, TextKey, translate} from '../words/words';

export interface Sheet {
  ledger: Ledger;
  certificate: Row;
  kinds: Row[];                ///< one row per kind of goods
  mark: string;                ///< the watermark text; empty for none
  qrFragment: string;          ///< the fragment (after "#") of the URL in the QR code
  officer: string;             ///< the name printed below the signature line; may be empty
  names: Map<string, string>;  ///< the participants' English names, by code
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
