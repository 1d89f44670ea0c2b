// Warns if a certificate gives a foreign trader's ID to another company than the one that the office last used it for.
import {batches, jsonBytesOf} from '../api/batches';
import {Ledger} from '../api/ledger';
import {isOwnOfficer, isOwnTrader, namesBytesMax, namesEntriesMax, namesLettersMax, post} from '../api/office';
import {optional} from '../api/optional_data';
import {FieldError} from '../ui/fields';
import {translate} from '../words/words';

interface NameWarning {
  code: 'other_name';
  number: string;  ///< the certificate that has the other name
  text: string;
}

interface Comparison {
  number?: string;
  name?: string;
}

/// An event or a table row, with the certificate's `number`, `importer` and `importer_trader`.
type Certificate = Record<string, unknown>;

export interface NamedEvent {
  event: Certificate;
  name: string;  ///< the consignee's
}

/// Returns the warnings about each certificate. A node that keeps no names for the user gives none. Never throws.
export async function consigneeWarnings(ledger: Ledger, all: NamedEvent[]): Promise<NameWarning[][]> {
  const text = (value: unknown) => [...String(value ?? '')].slice(0, namesLettersMax).join('');
  const entries = all.map(
      ({event: {number, importer, importer_trader: trader}, name}) =>
          ({number: text(number), importer: text(importer), importer_trader: text(trader), name: text(name)}));
  const asked =
      isOwnOfficer(ledger) || isOwnTrader(ledger) ? entries.filter((one) => one.importer_trader && one.name) : [];
  const others = new Map<unknown, Comparison|undefined>();
  for (const compare of batches(asked, jsonBytesOf, namesBytesMax, namesEntriesMax)) {
    const response =
        await optional(post<{comparisons?: Comparison[]}>(ledger, 'foreign-parties', {compare}), undefined);
    compare.forEach((entry, at) => others.set(entry, response?.comparisons?.[at]));
  }
  return entries.map((entry) => {
    const {number = '', name} = others.get(entry) ?? {};
    const trader = entry.importer_trader;
    return name ? [{code: 'other_name', number, text: translate('consignee_other_name', {trader, name, number})}] : [];
  });
}

/// Like consigneeWarnings(), but returns the texts for one certificate.
export async function consigneeWarning(ledger: Ledger, event: Certificate, name: string): Promise<string[]> {
  return (await consigneeWarnings(ledger, [{event, name}])).flat().map(({text}) => text);
}

/// Returns the check for a form that saves a consignee's name without a review. It stops the form once for each name
/// that gets a warning.
export function consigneeGuard(ledger: Ledger): (event: Certificate, name: string, control?: HTMLElement) =>
    Promise<FieldError[]> {
  let warnedName: string|undefined;
  return async (event, name, control) => {
    const warnings = name === warnedName ? [] : await consigneeWarning(ledger, event, name);
    if (warnings.length > 0) warnedName = name;
    return warnings.map((text) => ({control, message: `${text} ${translate('consignee_save_anyway')}`}));
  };
}
