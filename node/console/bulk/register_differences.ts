// Puts into words why a row cannot be signed, and how it differs from its certificate.
import {hundredths} from '../proof/wire';
import {choiceLabel} from '../records/labels';
import {amount, capitalized, day, translate} from '../words/words';

import {nameOf} from './register_questions';
import {Reading} from './register_reading';
import {Row} from './register_rows';

/// Returns the file's own heading for a column's key, or else the key's name.
export function headingOf({table}: Reading, key: string): string {
  const headings = table?.columns.filter(({field}) => field === key).map(({name}) => name) ?? [];
  return headings.join(', ') || capitalized(nameOf(key));
}

function valueText(key: string, text: string, countries: Map<string, string>): string {
  if (text === '') return translate('choice_none');
  if (key.endsWith('_date')) return day(text);
  if (key === 'kind') return choiceLabel(text);
  if (/(carats|usd)$/.test(key) && /^\d+\.\d\d$/.test(text)) return amount(Number(hundredths(text)));
  if (!['origin', 'origins', 'exporter', 'importer'].includes(key)) return text;
  const words = new Map([['unknown', translate('origin_unknown')], ['mixed', translate('paper_mixed')]]);
  return text.replace(/\w+/g, (word) => countries.get(word) ?? words.get(word) ?? word);
}

/// Returns each column in which the row contradicts the ledger, with both values. `countries` has names by code.
export function differencesOf({plan}: Row, reading: Reading, countries: Map<string, string>) {
  return (plan?.differences ?? []).map(({field, row, ledger}) => ({
                                         field,
                                         column: headingOf(reading, field),
                                         row: valueText(field, row, countries),
                                         recorded: valueText(field, ledger, countries)
                                       }));
}

/// Returns advice for the reasons whose usual advice fits only a form.
function adviceFor(row: Row, reading: Reading): string|undefined {
  const {reason, field} = row.source.fault ?? row.record ?? row;
  if (reason === 'DUPLICATE_NUMBER') return translate('register_number_used');
  if (reason === 'EXISTS_ALREADY') return translate('register_exists');
  if (reason === 'ACKNOWLEDGEMENT_MISSING') return translate('register_needs_cause');
  if (reason !== 'FIELD_OUT_OF_RANGE' && reason !== 'BAD_REQUEST') return undefined;
  return reading.table?.columns.some((column) => field && column.field === field) ?
      translate('register_correct_cell', {column: headingOf(reading, field)}) :
      translate('register_correct_row');
}

/// Returns the advice for a faulty row, followed by the node's own words, if any.
export function faultLines(row: Row, reading: Reading): string[] {
  const [advice = '', ...details] = row.fault.split('\n');
  return details.length > 0 ? [adviceFor(row, reading) ?? advice, ...details] : [advice];
}
