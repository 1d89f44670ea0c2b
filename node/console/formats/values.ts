// Parses typed amounts and counts, and rejects ambiguous input. It must match proto/text/typed_value.cc; both are
// tested against tests/data/vectors/texts.json.
import {translate} from '../words/words';

import {capitals, plainSigns} from './codes';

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
