// Creates the key of an officer or a trader in the browser, and sees to its backup.
import {Ledger} from '../api/ledger';
import {Invitation} from '../api/office';
import {readTextFile} from '../formats/text_file';
import {lock} from '../keys/encrypted';
import {formatKeyFile} from '../keys/key_file';
import {KeyPair, newPair, proveOwnership} from '../keys/key_pair';
import {idleMinutesMax} from '../keys/key_session';
import {isStoragePersistent, KeyStore, SavedKey} from '../keys/key_store';
import {h} from '../ui/dom';
import {messageOf, showErrors} from '../ui/fields';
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
    {status}: Ledger, invitation: Invitation, token: string, passphrase: string): Promise<void> {
  const pair = await newPair();
  const {participant: party, office, trader, name, person, exporting = false, importing = false} = invitation;
  const owner =
      invitation.kind === 'officer' ? {holder: office, kind: 'body'} : {holder: trader, kind: 'trader', company: name};
  const holder = {party, ...owner, exporting, importing};
  const [locked, backup, proof] = await Promise.all([
    lock(pair.secret, passphrase), formatKeyFile(pair, passphrase, `A key of ${owner.holder}`),
    proveOwnership(pair, status.chain_id, holder)
  ]);
  const saved =
      {...holder, ...locked, publicKey: pair.publicKey, person: person?.name ?? '', backup, enrolment: {token, proof}};
  await new KeyStore(status.chain_id).put(saved).catch(() => {
    throw new Error(translate('enrol_cannot_store'));
  });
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

function downloadButton({holder, backup = ''}: SavedKey, style: string): HTMLElement {
  // With the type text/plain, some phones append ".txt" to the file's name.
  const click = () => saveFile(`${holder}.key`, [backup], 'application/octet-stream');
  return h(
      'div', {}, h('button', {type: 'button', class: style, click}, icon('download'), translate('download_backup')));
}

/// Renders the card that downloads a key's backup file, or null if this browser did not create the key.
export function backupCard(saved: SavedKey|undefined): HTMLElement|null {
  if (!saved?.backup) return null;
  return card(translate('backup_title'), padded(h('p', {}, translate('backup_text')), downloadButton(saved, 'big')));
}

/// Returns true if the key must not be submitted yet, because the browser could delete its only copy.
export async function needsBackup({enrolment}: SavedKey): Promise<boolean> {
  return !enrolment?.hasBackup && !await isStoragePersistent();
}

/// Renders the steps that download the backup and then select it. A page cannot see whether a download was saved, so
/// only the selected file shows that. Calls `done` once the key has a backup.
export function requiredBackupCard({status}: Ledger, key: SavedKey, done: () => void): HTMLElement {
  const check = async () => {
    const file = input.files?.[0];
    if (!file || !key.enrolment) return;
    const isBackup = (await readTextFile(file).finally(() => input.value = '')).trim() === key.backup?.trim();
    if (!isBackup) throw new Error(translate('backup_differs'));
    await new KeyStore(status.chain_id).put({...key, enrolment: {...key.enrolment, hasBackup: true}});
    done();
  };
  const change = () => {
    showErrors(element, []);
    check().catch((error: unknown) => showErrors(element, [{message: messageOf(error)}]));
  };
  const input: HTMLInputElement = h('input', {type: 'file', id: 'backup-file', change});
  const element: HTMLElement =
      h('section', {class: 'card pad stack'}, h('p', {}, translate('backup_text')), downloadButton(key, 'big primary'),
        h('p', {}, translate('backup_select_text')),
        h('div', {}, input, h('label', {'for': input.id, class: 'btn big'}, translate('backup_select'))));
  return element;
}
