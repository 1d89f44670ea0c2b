// The parts of generated forms that concern the goods as they arrived.
import {FieldSince} from 'generated/rules';

import {loadCompanyNames} from '../api/company_names';
import {Ledger, Row} from '../api/ledger';
import {Fields, hundredths, Json} from '../proof/wire';
import {areSealsIntact, comparison, statedByOffice} from '../records/comparison';
import {Tolerance} from '../records/facts';
import {h} from '../ui/dom';
import {card} from '../ui/layout';
import {translate} from '../words/words';

import {Presets} from './event_form';

/// The events that state a measured weight.
const measuringEvents = ['receipt.acknowledge', 'receipt.confirm', 'receipt.record', 'receipt.supplement'];
/// The events whose weight is the office's figure for the whole shipment.
const confirmingEvents = ['receipt.confirm', 'receipt.record'];
const comparingEvents = [...confirmingEvents, 'receipt.hold', 'receipt.refuse', 'receipt.supplement'];

/// Returns true if a hold can state what the office measured, and a trader can leave the seals unreported.
export const hasDetailedFindings = (ledger: Ledger) =>
    ledger.supports({since: FieldSince.receiptAcknowledgeSealsUnreported});

/// Makes the user enter the measured weight, the number of parcels and an answer about seals. A prefilled value would
/// be signed unread, and the node would fill an empty figure with the declared one. A draft keeps what was measured.
export function withoutMeasurements(event: string, presets: Presets): Presets {
  if (!measuringEvents.includes(event)) return presets;
  // The generated form insists on yes or no, which a further flag could only contradict.
  if (event === 'receipt.acknowledge') presets = {...presets, hidden: [...presets.hidden ?? [], 'seals_unreported']};
  // The node fills in the declared value, or asks for the value if goods are missing.
  const empty = {
    carats: null,
    parcels: null,
    seals_intact: null,
    ...confirmingEvents.includes(event) &&
        {
          usd: null
        }
  };
  const values = presets.draft ? presets.values : {...presets.values, ...empty};
  return {...presets, values, required: [...presets.required ?? [], 'carats', 'parcels']};
}

/// Returns the usual reasons for which an office confirms a receipt before the importing trader does.
export function reasonsBeforeTrader(isEnrolled: boolean): string[] {
  return [translate('cause_in_customs'), ...isEnrolled ? [] : [translate('cause_not_enrolled')]];
}

/// Makes the form of a receipt ask for the reason that the ledger needs, and says why it does.
export function withRequiredCause(presets: Presets, certificate: Row<'certificates'>): Presets {
  const asked = {...presets, required: [...presets.required ?? [], 'cause']};
  if (certificate['receipt_vouched_by'] === 'exporter_only') return {...asked, notice: translate('adoption_notice')};
  if (certificate['presented_twice']) return {...asked, notice: translate('twice_cause')};
  return {
    ...asked,
    info: translate('cause_before_trader'),
    offers: reasonsBeforeTrader(!!certificate['importer_trader'])
  };
}

/// For an office's event on arrived goods, returns a function that renders the declared figures beside the importer's
/// and the office's, which the typed event updates. Returns undefined for other events, and for an unknown certificate.
export async function loadFigures(
    ledger: Ledger, event: string, number: Json|undefined): Promise<((typed: Fields) => HTMLElement)|undefined> {
  if (!comparingEvents.includes(event) || !number) return undefined;
  const query = {number: String(number), limit: 1};
  const [[certificate], [parcel], steps, tolerance, companies] = await Promise.all([
    ledger.query('certificates', query), ledger.query('parcels', query),
    ledger.query('history', {number: query.number, order: 'step'}), Tolerance.load(ledger),
    loadCompanyNames(ledger, [query])
  ]);
  if (!certificate) return undefined;
  const measured = (carats?: Json, parcels?: Json, seals?: Json) => ({
    centicarats: carats ? Number(hundredths(String(carats))) : undefined,
    parcels: parcels ? Number(parcels) : undefined,
    sealsIntact: areSealsIntact(seals)
  });
  const stated = statedByOffice(certificate, steps);
  const byOffice = (typed: Fields) => {
    if (event === 'receipt.hold') {
      const found = measured(typed['measured_carats'], typed['counted_parcels'], typed['seal_condition']);
      return Object.values(found).some((value) => value !== undefined) ? found : stated;
    }
    if (!confirmingEvents.includes(event) || !(typed['carats'] || typed['parcels'])) return stated;
    const {centicarats = stated?.centicarats, parcels = stated?.parcels} = measured(typed['carats'], typed['parcels']);
    return {centicarats, parcels, sealsIntact: stated?.sealsIntact, held: stated?.held};
  };
  const importer = companies.of(certificate, 'importer');
  return (typed) => card(translate('figures_compared'), [
           comparison({...certificate, seals: parcel?.['seals']}, tolerance, byOffice(typed)),
           importer ? h('footer', {}, translate('paper_importer'), ': ', h('b', {}, h('bdi', {}, importer))) : null
         ]);
}
