// Parses typed amounts, counts, codes and lists, and rejects ambiguous input. It must match proto/text/typed_value.cc;
// both are tested against tests/data/vectors/texts.json.
import {translate} from '../words/words';

import {capitals, certificateId, plainSigns} from './codes';

const wholeDigitsMax = 16;
/// Matches digit grouping such as 1,234,567 and 1 234 567, and the Indian grouping 12,34,567.
const thousands = /^[1-9]\d{0,2}([ ',.])(?:\d{3}(?:\1\d{3})*|\d\d(?:\1\d\d)*\1\d{3})$/;
const ambiguous = /^([1-9]\d{0,2})([,.])(\d{3})$/;

interface Amount {
  whole: string;
  decimals: string;  ///< digits after the point; zeros beyond the second digit, which scales often print, are removed
}

/// Splits an amount into its whole and decimal digits. Returns undefined if the text is invalid or ambiguous.
function partsOf(typed: string): Amount|undefined {
  if (ambiguous.test(typed)) return undefined;
  if (/^\d+$/.test(typed) || thousands.test(typed)) return {whole: typed.replace(/\D/g, ''), decimals: ''};
  const [, whole = '', sign = '', decimals = ''] = /^(.*)([.,])(\d*)$/.exec(typed) ?? [];
  const valid = /^\d*$/.test(whole) || (thousands.test(whole) && !whole.includes(sign));
  if (!sign || !valid || whole + decimals === '') return undefined;
  return {whole: whole.replace(/\D/g, ''), decimals: decimals.replace(/(\d\d)0+$/, '$1')};
}

/// Strips the unit from an amount. The suffix of `field`, the field's name in the schema, decides whether the unit may
/// be carats or dollars.
function withoutUnit(text: string, field: string): string {
  let typed = capitals(plainSigns(text));
  if (!field.endsWith('_cents')) typed = typed.replace(/ *(CARATS?|CTS?)$/, '');
  if (!field.endsWith('_centicarats')) typed = typed.replace(/^(US\$|USD|\$) */, '').replace(/ *(US\$|USD|\$)$/, '');
  return typed;
}

/// Normalises an amount: "25,080.46", "25.080,46", "25 080,46" and "US$ 25080.46" become "25080.46". `field` is the
/// field's name in the schema. Throws if the text is invalid or ambiguous.
export function plainAmount(text: string, field = ''): string {
  const typed = withoutUnit(text, field);
  const parts = partsOf(typed);
  const [, first, , last] = ambiguous.exec(typed) ?? [];
  if (first) throw new Error(translate('amount_either', {text, one: `${first}${last}`, other: `${first}.${last}`}));
  const whole = parts?.whole.replace(/^0+(?=\d)/, '') || '0';
  if (!parts || whole.length > wholeDigitsMax) throw new Error(translate('amount_unclear', {text}));
  if (parts.decimals.length > 2) throw new Error(translate('amount_decimals', {text, count: parts.decimals.length}));
  return `${whole}.${parts.decimals.padEnd(2, '0')}`;
}

/// Normalises a count: "1,234", "1.234", "1 234" and "1234.0" become "1234". Throws if the text is invalid or
/// ambiguous.
export function plainCount(text: string): string {
  const typed = plainSigns(text);
  const parts = partsOf(typed);
  // A count is a whole number, so "1.234" must mean 1234. "2.000" could mean 2 or 2000, because some programs write
  // every number with decimals.
  const count = parts && !/[1-9]/.test(parts.decimals)              ? parts.whole :
      thousands.test(typed) && ambiguous.exec(typed)?.[3] !== '000' ? typed.replace(/\D/g, '') :
                                                                      '';
  if (count === '') throw new Error(translate('count_unclear', {text}));
  return count;
}

/// Normalises an HS code: "7102.31", "7102 31 00" and the national code "7102.31.00.10" become "710231". Restores the
/// zero that spreadsheets drop from 7102.10.
export function plainGoods(text: string): string {
  const code = plainSigns(text);
  const digits = code.replace(/[ .,]/g, '');
  // Two codes have as many digits as one national code.
  if (!/^\d+$/.test(digits) || /^\d{6}7102/.test(digits) || code.includes(', ')) return code;
  if (/^\d{4}[.,]\d$/.test(code)) return `${digits}0`;
  return /^(\d{6}0+|7102\d{3,8})$/.test(digits) ? digits.slice(0, 6) : digits;
}

/// Normalises a typed code. `form` is the format that the schema gives the field, such as "hs_code" or
/// "certificate_number". For countries, use countryOf().
export function plainCode(form: string|undefined, text: string): string {
  const code = capitals(plainSigns(text));
  if (form === undefined || form === 'set' || form === 'host_port') return text;
  if (form === 'hs_code') return plainGoods(text);
  // A re-export's source is a certificate or a lot (an opening stock of diamonds). A lot can have any name, even
  // "BW0000004", so text that is a valid lot name is not treated as a certificate number.
  if (form === 'source_number' && !/^[A-Z\d-]{1,32}$/.test(code)) return certificateId(text).number ?? code;
  // The node completes or refuses a number with too few digits.
  return form === 'certificate_number' ? certificateId(text).number ?? code : code;
}

/// Normalises the number of a new certificate, whose printed form can have fewer digits than the ledger's numbers.
export function newNumber(text: string): string {
  const {number, meant} = certificateId(text);
  return number ?? meant ?? capitals(plainSigns(text));
}

/// Splits a list such as "BW 10234; BW 10235" at semicolons, commas and line breaks. Throws for a number that a
/// spreadsheet has truncated, and for "101,102", which could be a single number.
export function typedList(text: string): string[] {
  if (/^[1-9]\d{0,2}(,\d{3})+$|^[1-9]\d{0,2}(,\d\d)+,\d{3}$/.test(plainSigns(text)))
    throw new Error(translate('list_unclear', {text}));
  const entries = plainSigns(text.replace(/[\n\r\t]/g, ';')).split(/[;,]/).map((entry) => entry.trim());
  const cut = entries.find((entry) => /^([\d.,]+E\+\d+|#+)$/.test(entry));
  if (cut) throw new Error(translate('list_cut', {text: cut}));
  return entries.filter(Boolean);
}
