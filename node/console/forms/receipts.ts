// The parts of generated forms that concern the goods as they arrived.
import {FieldSince} from 'generated/rules';

import {Ledger} from '../api/ledger';
import {Fields, hundredths, Json} from '../proof/wire';
import {areSealsIntact, comparison, statedByOffice} from '../records/comparison';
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

/// For an office's event on arrived goods, returns a function that renders the declared figures beside the importer's
/// and the office's, which the typed event updates. Returns undefined for other events, and for an unknown certificate.
export async function loadFigures(
    ledger: Ledger, event: string, number: Json|undefined): Promise<((typed: Fields) => HTMLElement)|undefined> {
  if (!comparingEvents.includes(event) || !number) return undefined;
  const query = {number: String(number), limit: 1};
  const [[certificate], [parcel], steps] = await Promise.all([
    ledger.query('certificates', query), ledger.query('parcels', query),
    ledger.query('history', {number: query.number, order: 'step'})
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
  return (typed) => card(
             translate('figures_compared'), comparison({...certificate, seals: parcel?.['seals']}, byOffice(typed)));
}
