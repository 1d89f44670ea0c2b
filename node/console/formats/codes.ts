// Normalises certificate numbers and other text from keyboards and scanners. It must match proto/base/formats.cc and
// proto/text/typed_value.cc; both are tested against tests/data/vectors/texts.json.

const signs: Record<string, string> = {
  '\u2018': '\'',
  '\u2019': '\'',
  '\u066c': '\'',  // the Arabic thousands separator
  '\u060c': ',',
  '\u066b': ',',  // the Arabic decimal separator
  '\u3001': ',',
  '\u061b': ';',
};

/// Normalises full-width letters, Arabic digits and all variants of dashes, spaces, commas and apostrophes to ASCII.
/// Removes invisible characters and surrounding spaces.
export function plainSigns(text: string): string {
  return text.replace(/\p{Default_Ignorable_Code_Point}/gu, '')
      .normalize('NFKC')
      .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => String(digit.charCodeAt(0) & 15))
      .replace(/[\p{Pd}\u2212]/gu, '-')
      .replace(/\p{White_Space}/gu, ' ')
      .replace(/[\u2018\u2019\u060c\u061b\u066b\u066c\u3001]/g, (sign) => signs[sign] ?? sign)
      .replace(/^ +| +$/g, '');
}

/// Reduces a text to its letters and digits, in lower case and without accents, for comparison with other such keys.
export function searchKey(text: string): string {
  return plainSigns(text).normalize('NFKD').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
}

/// Converts only the ASCII letters to upper case.
export function capitals(text: string): string {
  return text.replace(/[a-z]+/g, (letters) => letters.toUpperCase());
}

/// The usual number of digits in a certificate number. The ledger's prefix registry can set another length for a
/// prefix, up to `numberDigitsMost`.
const numberDigits = 7;
const numberDigitsMost = 8;

/// Normalises typed text, and reduces the URL from a QR code to the number in it.
const scannedText = (text: string) => capitals(plainSigns(text)).replace(/^.*#([^.]*).*$/, '$1');

/// Parses a typed or scanned certificate number. Returns an empty object if the text is not a number.
/// - `number` is the normalised number, such as BW-0000004, if the text is unambiguous. Accepted forms include "bw
///   0000004", "BW0000004", the letters O and l for 0 and 1, and the URL from a QR code.
/// - `meant` is a suggestion if the text has too few digits or too many zeros. Never use it without the user's
///   confirmation.
///
/// If both are set, `number` has 8 digits; offer `meant` only if no certificate has that number.
export function certificateNumber(text: string): {number?: string, meant?: string} {
  const typed = scannedText(text);
  const [, letters = '', rest = ''] =
      /^([A-Z][A-Z0]|0[A-Z])[ ._/:-]*([\dOIL ._/:-]*[\dOIL])[ ._/:-]*$/.exec(typed) ?? [];
  if (!/\d/.test(rest)) return {};
  const digits = rest.replace(/[ ._/:-]/g, '').replace(/O/g, '0').replace(/[IL]/g, '1');
  const number = (those: string) => `${letters.replace(/0/g, 'O')}-${those}`;
  const isWhole = rest.length === digits.length && digits.length >= numberDigits && digits.length <= numberDigitsMost;
  const whole = isWhole ? {number: number(digits)} : {};
  if (/^0+[1-9]\d{7}$/.test(rest)) return {meant: number(digits.slice(-numberDigitsMost))};
  // A further group of digits may be a year, and a letter may belong to a code, so joining them would name another
  // certificate. Only the leading zeros, and the spaces between the thousands of a complete number, may change.
  if ((isWhole && digits.length === numberDigits) || !+digits || !/^([0 ._/:-]*\d{1,7}|(\d *){4} \d{3})$/.test(rest))
    return whole;
  return {...whole, meant: number(`${+ digits}`.padStart(numberDigits, '0'))};
}

/// Like certificateNumber(), but also accepts the id of a recorded certificate, such as "ao-0000123-in" or "AO 0000123
/// IN2". A separator must precede the importer's code.
export function certificateId(text: string): {number?: string, meant?: string} {
  const [, printed = '', importer] = /^(.*)[ ._/:-]([A-Z]{2}[2-9]?)[ ._/:-]*$/.exec(scannedText(text)) ?? [];
  const {number} = certificateNumber(printed);
  return number ? {number: `${number}-${importer}`} : certificateNumber(text);
}

/// Returns true for a normalised certificate number, and for the id of a recorded certificate.
export const isCertificateId = (text: string) => /^[A-Z]{2}-\d+$/.test(printedNumberOf(text));

/// Returns the number within the id of a recorded certificate. Returns any other text unchanged.
export const printedNumberOf = (id: string) => id.replace(/^([A-Z]{2}-\d{7,8})-[A-Z]{2}[2-9]?$/, '$1');
