// What every governance page needs: the names of the parties, and the events that the signed-in key may sign.
import {Ledger, Refusal, Row} from '../api/ledger';
import {namesByCode} from '../api/participant_names';
import {redraw} from '../ui/router';
import {showNotice} from '../ui/step';
import {optionalText, regionName, translate} from '../words/words';

import {Signer} from './signers';

export interface Context {
  ledger: Ledger;
  signer: Signer;
  participants: Row<'participants'>[];
  observers: Row<'observers'>[];
  /// Returns the name of a participant, an observer, a working group or another country or organ. Returns any other
  /// code unchanged.
  nameOf: (code: string) => string;
  /// Returns true if the code belongs to a participant or an observer, which has a page.
  isParty: (code: string) => boolean;
  /// Reports that an event is on the ledger, and shows its effect.
  done: () => void;
}

export async function contextOf(ledger: Ledger, afterSigning: () => void = redraw): Promise<Context> {
  const [signer, participants, observers, groups] = await Promise.all(
      [Signer.of(ledger), ledger.query('participants'), ledger.query('observers'), ledger.query('groups')]);
  const names = namesByCode(participants);
  for (const {code, name} of observers) names.set(String(code), String(name));
  const done = () => {
    showNotice(translate('sent'));
    afterSigning();
  };
  const groupName = (code: string) => groups.find(({key}) => key === code)?.['name']?.toString();
  const nameOf = (code: string) =>
      names.get(code) ?? groupName(code) ?? optionalText(`party_${code}`) ?? regionName(code);
  return {ledger, signer, participants, observers, nameOf, isParty: (code) => names.has(code), done};
}

/// Returns true if the node refused a request because the reader may not see the data.
export function isForbidden(error: unknown): error is Refusal {
  return error instanceof Refusal && error.reason === 'NOT_A_PARTICIPANT';
}

/// Returns the explanation for data that the reader may not see.
export function deniedText({ledger}: Context): string {
  return translate(ledger.key ? 'members_other' : 'members_only');
}

/// Returns true for a trader on a members-only network. The node computes such a reader's totals from its own
/// certificates, so they must not pass for the trade of a participant.
export async function seesOnlyOwnTrade({ledger}: Context): Promise<boolean> {
  return ledger.key?.kind === 'trader' && (await ledger.query('network'))[0]?.['log_readers'] !== 'public';
}
