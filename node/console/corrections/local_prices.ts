// Adds the confidential prices that the local console can decrypt. It relays /v1/actions, possibly to the node of
// another government, whose response lacks them.
import {isLocalConsole} from '../account/local_console';
import {isConfidential} from '../api/confidentiality';
import {Change, Correction, Offer} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {optional} from '../api/optional_data';
import {prove} from '../api/proofs';
import {fetchSeeds, revealRecord} from '../checking/openings';
import {entriesOf, textOf} from '../issuing/controls';
import {isUnset} from '../proof/prices';
import {Fields} from '../proof/wire';
import {complete} from '../signing/completion';

/// Throws Refusal.
export async function offerWithPrices(ledger: Ledger, offer: Offer): Promise<Offer> {
  const {event: action, values, fields} = offer;
  if (!isLocalConsole() || !isConfidential(ledger) || !fields.includes('usd') || !isUnset(values['usd'])) return offer;
  const {number = '', supplement} = values;
  const [completed] = await complete(ledger, [{action, number, ...supplement ? {supplement} : {}}]);
  const {usd, hs} = completed?.event ?? {};
  return usd ? {...offer, values: {...values, usd, ...hs ? {hs} : {}}} : offer;
}

/// After a failed request, the prices stay confidential.
export async function correctionWithPrices(ledger: Ledger, correction: Correction): Promise<Correction> {
  const {id, changes} = correction;
  if (!isLocalConsole() || !changes.some(({before, after}) => [before, after].includes('confidential')))
    return correction;
  const opened = await optional(Promise.all([prove(ledger, `correction/${id}`), fetchSeeds(ledger, id)]), undefined);
  if (!opened) return correction;
  const [{record = {}}, seeds] = opened;
  const priceIn = (side: 'before'|'after', change: Change) => {
    const copy = ((record[side] as Fields | undefined)?.['certificate'] ?? {}) as Fields;
    const certificate = revealRecord(copy, ledger.status.chain_id, seeds);
    const price =
        change.of ? entriesOf(certificate['hs']).find(({hs}) => hs === change.of)?.['usd'] : certificate[change.field];
    return isUnset(price) ? change[side] : textOf(price);
  };
  const revealed = (one: Change) =>
      one.field.endsWith('usd') ? {...one, before: priceIn('before', one), after: priceIn('after', one)} : one;
  return {...correction, changes: changes.map(revealed)};
}
