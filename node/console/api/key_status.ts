// Tells why a key that its record does not show as revoked still cannot sign.
import {Fields} from '../proof/wire';

import {Ledger} from './ledger';

/// Returns true if the participant has replaced its root key since. That revokes the keys of delegates and
/// administrators, and office keys that await approval.
export async function endedWithRootKey(ledger: Ledger, key: Fields): Promise<boolean> {
  const {kind, awaits_approval: isPending} = key;
  if (kind !== 'delegate' && kind !== 'administrator' && !(kind === 'body' && isPending)) return false;
  const [participant] = await ledger.query('participants', {code: String(key['party'])});
  return Number(participant?.['root_replacements'] ?? 0) > Number(key['root_replacements'] ?? 0);
}

/// Returns the name of the text that says who can approve a pending key.
export const awaitedApproval = ({kind}: Fields) =>
    kind === 'body' ? 'office_key_awaits_approval' : 'key_awaits_approval';
