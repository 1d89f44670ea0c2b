// Tells why a key cannot sign.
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

/// Returns true if the ledger has the key, and it was revoked. It asks anonymously, because a node refuses every
/// request of a revoked key. Throws Refusal.
export async function isRevoked({status}: Ledger, publicKey: string): Promise<boolean> {
  const anonymous = new Ledger(status);
  const record = await anonymous.record(`key/${publicKey}`);
  return !!record && (!!record['revoked'] || await endedWithRootKey(anonymous, record));
}

/// Returns the name of the text that says who can approve a pending key.
export const awaitedApproval = ({kind}: Fields) =>
    kind === 'body' ? 'office_key_awaits_approval' : 'key_awaits_approval';
