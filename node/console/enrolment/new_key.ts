// Creates a trader's key in the browser, and offers its backup.
import {Ledger} from '../api/ledger';
import {Invitation} from '../api/office';
import {lock} from '../keys/encrypted';
import {formatKeyFile} from '../keys/key_file';
import {idleMinutesMax} from '../keys/key_session';
import {KeyStore, SavedKey} from '../keys/key_store';
import {KeyPair, pairOf, proveOwnership, seedBytes} from '../keys/keys';
import {h} from '../ui/dom';
import {icon} from '../ui/icons';
import {card, padded} from '../ui/layout';
import {saveFile} from '../ui/save_file';
import {translate} from '../words/words';

/// The key that this page created. It stays unlocked only as long as an idle session would, so that a late approval
/// does not sign in on an unattended device.
let created: {pair: KeyPair, untilMs: number, timer: number}|undefined;

/// Creates a key for an invitation, and saves it in this browser under `passphrase`. Sends nothing. Throws if the
/// browser cannot store the key.
export async function createKey(
    {status}: Ledger, {participant, trader, name}: Invitation, token: string, passphrase: string): Promise<void> {
  const pair = await pairOf(crypto.getRandomValues(new Uint8Array(seedBytes)));
  const holder = {party: participant, holder: trader, kind: 'trader', exporting: false, importing: false};
  const [locked, backup, proof] = await Promise.all([
    lock(pair.secret, passphrase), formatKeyFile(pair, passphrase, `The key of the trader ${trader}`),
    proveOwnership(pair, status.chain_id, holder)
  ]);
  const saved = {...holder, ...locked, publicKey: pair.publicKey, company: name, backup, enrolment: {token, proof}};
  await new KeyStore(status.chain_id).put(saved).catch(() => {
    throw new Error(translate('enrol_cannot_store'));
  });
  // Browsers may delete a site's storage when they run short of space, unless the site asks them not to.
  void navigator.storage?.persist?.().catch(() => undefined);
  const lifetimeMs = idleMinutesMax * 60_000;
  clearTimeout(created?.timer);
  created = {pair, untilMs: Date.now() + lifetimeMs, timer: setTimeout(() => created = undefined, lifetimeMs)};
}

/// Returns the unlocked key if this page created it recently, and forgets it.
export function takeCreatedKey(publicKey: string): KeyPair|undefined {
  const recent = created;
  created = undefined;
  // The timer alone is not enough, because a phone suspends it.
  return recent?.pair.publicKey === publicKey && Date.now() < recent.untilMs ? recent.pair : undefined;
}

/// Renders the card that downloads a key's backup file, or null if this browser did not create the key.
export function backupCard(saved: SavedKey|undefined): HTMLElement|null {
  if (!saved?.backup) return null;
  const {holder, backup} = saved;
  // With the type text/plain, some phones append ".txt" to the file's name.
  const download = () => saveFile(`${holder}.key`, [backup], 'application/octet-stream');
  const button =
      h('button', {type: 'button', class: 'big', click: download}, icon('download'), translate('download_backup'));
  return card(translate('backup_title'), padded(h('p', {}, translate('backup_text')), h('div', {}, button)));
}
