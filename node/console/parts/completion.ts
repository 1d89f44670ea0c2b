// Client for /v1/complete, which fills in an event's default values and warns about unusual input.
import {Fields} from '../proof/wire';
import {amount, translateMessage} from '../words/words';

import {nowMs} from './clock';
import {Ledger, RefusalJson} from './ledger';

interface Warning {
  doubt: string;
  values: Record<string, string>;  ///< the text's placeholders: amounts in carats or dollars, or text
  text: string;
}

export interface Completed {
  event: Fields;       ///< the event, including the fields that the node filled in
  filled: string[];    ///< JSON names of the filled-in fields
  warnings: string[];  ///< localised warnings
  /// Set by a dry run if the ledger would refuse the event. If the ledger already has the event, `onLedger` is set
  /// instead.
  refusal?: RefusalJson|undefined;
  onLedger: boolean;
}
/// One event in the node's JSON response.
interface CompletedJson {
  event?: Fields;
  filled?: string[];
  doubts?: Warning[];
  refusal?: RefusalJson;
  on_ledger?: boolean;
}

/// The warnings whose values are text, and not amounts.
const textWarnings = ['ambiguous', 'banned', 'held', 'presented'];

function localizeWarning({doubt: code, values, text}: Warning, who: string): string {
  if (textWarnings.includes(code)) return translateMessage('doubt', code, text, values);
  const amounts = Object.entries(values).map(([name, value]) => [name, amount(Number(value) * 100)]);
  const placeholders = Object.fromEntries(amounts);
  // In texts, {importer} is always a country. The node uses that name for the weight that the importing trader reports.
  return translateMessage('doubt', code, text, {...placeholders, reported: placeholders['importer'], who});
}

/// Returns today's date in the user's time zone, as YYYY-MM-DD.
function today(): string {
  const now = new Date(nowMs());
  return [now.getFullYear(), now.getMonth() + 1, now.getDate()].map((part) => String(part).padStart(2, '0')).join('-');
}

/// Returns the events as they would be signed, with defaults filled in by the node. Values that the user entered are
/// kept unchanged. If `also` is "try", the node also dry-runs the events in order. Throws Refusal.
export async function complete(ledger: Ledger, typed: Fields[], also?: 'try'): Promise<Completed[]> {
  const request = {key: ledger.key?.publicKey ?? '', day: today(), events: typed, ...also ? {[also]: true} : {}};
  const response = await ledger.request('/v1/complete', new TextEncoder().encode(JSON.stringify(request)));
  const {events} = response as unknown as {events: CompletedJson[]};
  return events.map(({event = {}, filled = [], doubts: warnings = [], refusal, on_ledger: onLedger = false}, at) => ({
                      event: {...typed[at], ...Object.fromEntries(filled.map((name) => [name, event[name] ?? null]))},
                      filled,
                      warnings: warnings.map((warning) => localizeWarning(warning, ledger.key?.party ?? '')),
                      refusal,
                      onLedger,
                    }));
}
