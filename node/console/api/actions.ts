// Client for /v1/actions, which lists what the signed-in key may sign on a record now.
import {Fields} from '../proof/wire';

import {Correction, Corrections} from './corrections';
import {Ledger} from './ledger';

/// An event that the key may sign.
export interface OfferedEvent {
  event: string;
  values: Fields;     ///< the form's initial values
  missing: string[];  ///< the fields that the signer must still fill in
  decided: boolean;   ///< true if an adopted motion authorises this exact event, so the user must sign it unchanged
}

export interface RecordActions {
  next: {event: string, participant: string, duty: string}[];
  actions: OfferedEvent[];
  corrections?: Corrections;  ///< set for a record that the network's rules can correct
  correction?: Correction;    ///< set if the record is a correction
}

/// Throws Refusal.
export async function actionsOn(ledger: Ledger, record: string): Promise<RecordActions> {
  const query = new URLSearchParams({record, key: ledger.key?.publicKey ?? ''});
  return await ledger.request(`/v1/actions?${query}`) as unknown as RecordActions;
}

/// Returns true if the ledger accepts the certificate's receipt only with a reason. Throws Refusal.
export async function receiptNeedsCause(ledger: Ledger, number: string): Promise<boolean> {
  const {actions} = await actionsOn(ledger, `certificate/${number}`);
  return actions.some(({event, missing}) => event === 'receipt.confirm' && missing.includes('cause'));
}
