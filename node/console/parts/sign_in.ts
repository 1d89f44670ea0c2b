// The sign-in and sign-out controls in the header of every page.
import {Ledger} from '../api/ledger';
import {Locked} from '../keys/encrypted';
import {readKeyFile, unlockKeyFile} from '../keys/key_file';
import {expiryCheckIntervalMs, idleMinutesMax} from '../keys/key_session';
import {callKeySession, onKeyClosed} from '../keys/key_session_client';
import {dropOldSessions, KeyStore, passphraseCharactersMin, SavedKey} from '../keys/key_store';
import {canSign, Holder, Key, KeyPair, supportsEd25519} from '../keys/keys';
import {hasSignInMarker} from '../keys/sign_in_marker';
import {Fields} from '../proof/wire';
import {Child, h, replace} from '../ui/dom';
import {redraw} from '../ui/router';
import {TextKey, translate} from '../words/words';

import {chooseKey, chosenKey, closedKeysOption, codeForm, draftSecret, isLocalConsole, LocalConsoleKey, localConsoleKeys, signWithLocalConsole} from './local_console';
import {readTextFile} from './text_file';

function nameOf({party, holder}: Holder): string {
  return [party, holder].filter(Boolean).join(' · ');
}

/// Returns true for the key of a delegate whose participant has replaced its root key, which revokes all delegates.
async function isFormerDelegate(ledger: Ledger, key: Fields): Promise<boolean> {
  if (key['kind'] !== 'delegate') return false;
  const [participant] = await ledger.query('participants', {code: String(key['party'])});
  return Number(participant?.['root_replacements'] ?? 0) > Number(key['root_replacements'] ?? 0);
}

/// Returns the key's owner according to the ledger. Throws if the key is unknown, revoked or not yet approved.
async function holderOf(ledger: Ledger, publicKey: string): Promise<Holder> {
  const record = await ledger.record(`key/${publicKey}`);
  if (!record) throw new Error(translate('key_unknown'));
  if (record['revoked'] || await isFormerDelegate(ledger, record)) throw new Error(translate('key_revoked'));
  if (record['awaits_approval']) throw new Error(translate('key_awaits_approval'));
  return {
    party: String(record['party']),
    holder: String(record['holder'] ?? ''),
    kind: String(record['kind']),
    exporting: record['exporting'] === true,
    importing: record['importing'] === true
  };
}

/// Renders a passphrase form. On submit it runs the callback `work`, and then redraws the page or shows the error.
function passphraseForm(button: string, inputs: HTMLElement[], work: () => Promise<void>): HTMLFormElement {
  const problem = h('p', {class: 'error', role: 'alert'});
  const go = h('button', {type: 'submit'}, button);
  return h(
      'form', {
        submit: (event) => {
          event.preventDefault();
          go.disabled = true;
          void work()
              .then(redraw)
              .catch((error: unknown) => replace(problem, error instanceof Error ? error.message : String(error)))
              .finally(() => go.disabled = false);
        }
      },
      inputs, go, problem);
}
function passphraseInput(id: string): HTMLInputElement {
  return h('input', {type: 'password', id, autocomplete: 'off', required: true});
}

function labelled(text: TextKey, input: HTMLElement): HTMLElement {
  return h('label', {}, translate(text), ' ', input);
}

function saveKeyForm(store: KeyStore, key: Key): HTMLElement {
  const [first, again] = [passphraseInput('passphrase'), passphraseInput('passphrase-again')];
  const keep = async () => {
    if (first.value.length < passphraseCharactersMin)
      throw new Error(translate('passphrase_short', {count: passphraseCharactersMin}));
    if (first.value !== again.value) throw new Error(translate('passphrase_differs'));
    await store.save(key, first.value);
  };
  const inputs = [labelled('passphrase', first), labelled('passphrase_again', again)];
  const form = passphraseForm(translate('key_keep'), inputs, keep);
  return h(
      'details', {}, h('summary', {}, translate('key_keep')), h('p', {class: 'soft'}, translate('key_keep_help')),
      form);
}

/// Renders the button that signs in with a key file, and prompts for the file's passphrase if needed.
function keyFileControls(ledger: Ledger, store: KeyStore, text: TextKey): HTMLElement {
  const problem = h('p', {class: 'error', role: 'alert'});
  const open = async (pair: KeyPair) => store.signIn(await holderOf(ledger, pair.publicKey), pair);
  const askPassphrase = (name: string, locked: Locked) => {
    const passphrase = passphraseInput('file-passphrase');
    const unlock = async () => {
      const pair = await unlockKeyFile(locked, passphrase.value);
      if (!pair) throw new Error(translate('file_passphrase_wrong'));
      await open(pair);
    };
    const label = h('label', {}, translate('file_passphrase', {name}), ' ', passphrase);
    if (place.parentElement)
      replace(
          place.parentElement, passphraseForm(translate('key_unlock'), [label], unlock),
          keyFileControls(ledger, store, 'key_file'));
    passphrase.focus();
  };
  const read = async (file: File) => {
    const found = await readKeyFile(await readTextFile(file));
    if ('salt' in found) return askPassphrase(file.name, found);
    await open(found);
    redraw();
  };
  const input = h('input', {
    type: 'file',
    id: 'key-file',
    accept: '.key,text/plain',
    change: () => {
      const file = input.files?.[0];
      if (file)
        void read(file).catch(
            (error: unknown) => replace(problem, error instanceof Error ? error.message : String(error)));
    }
  });
  const attributes = { for: input.id, class: 'btn', title: translate('key_help') };
  const place = h('div', {}, input, h('label', attributes, translate(text)), problem);
  return place;
}

/// Renders the form that signs in with a key that is saved in this browser under a passphrase.
function unlockForm(ledger: Ledger, store: KeyStore, saved: SavedKey[]): Child {
  const choice = h('select', {}, saved.map((one, at) => h('option', {value: at}, nameOf(one))));
  const passphrase = passphraseInput('passphrase');
  const chosen = () => saved[Number(choice.value)] as SavedKey;
  const unlock = async () => {
    const pair = await store.unlock(chosen(), passphrase.value);
    if (!pair) throw new Error(translate('passphrase_wrong'));
    await store.signIn(await holderOf(ledger, pair.publicKey), pair);
  };
  const forget = () => void store.forget(chosen()).then(redraw);
  const inputs = [labelled('key_whose', choice), labelled('passphrase', passphrase)];
  return [
    passphraseForm(translate('key_unlock'), inputs, unlock),
    h('button', {type: 'button', click: forget}, translate('key_forget'))
  ];
}

/// The key that this page displays as signed in.
let displayedKey: {chainId: string, publicKey: string}|undefined;

/// Redraws the page as signed out, which removes any data that needed the key.
function redrawSignedOut(): void {
  if (!displayedKey) return;
  displayedKey = undefined;
  redraw();
}

/// Checks that the displayed key is still signed in. Another tab may have signed out while this one was suspended.
async function checkStillSignedIn(): Promise<void> {
  if (!displayedKey) return;
  const {chainId, publicKey} = displayedKey;
  const current = await callKeySession('current', chainId).catch(() => undefined);
  if (displayedKey?.publicKey === publicKey && (typeof current !== 'object' || current.publicKey !== publicKey))
    redrawSignedOut();
}

onKeyClosed(redrawSignedOut);
// Contact the shared worker that holds the key before any request to the node, which may be slow. The worker drops the
// key if no page connects for a few seconds.
if (hasSignInMarker()) void callKeySession('current', '').catch(() => undefined);
const use = () => displayedKey && void callKeySession('use').catch(() => undefined);
for (const work of ['pointerdown', 'keydown']) addEventListener(work, use);
// Do not contact the worker from a hidden page: the browser would evict that page from its back/forward cache.
const wake = () => document.visibilityState === 'visible' && void checkStillSignedIn();
for (const waking of ['pageshow', 'focus', 'visibilitychange']) addEventListener(waking, wake, true);
setInterval(() => void checkStillSignedIn(), expiryCheckIntervalMs);

function signedInControls(ledger: Ledger, store: KeyStore, key: Key, saved: boolean, old: boolean): HTMLElement {
  return h(
      'div', {class: 'key'}, translate('key_yours', {who: nameOf(key)}), ' ',
      h('button', {type: 'button', click: () => void store.signOut()}, translate('key_close')),
      h('small', {}, translate('key_shared')),
      old ?
          [
            h('p', {class: 'warning', role: 'status'}, translate('key_old')), keyFileControls(ledger, store, 'key_file')
          ] :
          null,
      old || saved ? null : saveKeyForm(store, key));
}

function signedOutControls(ledger: Ledger, store: KeyStore, saved: SavedKey[], ended: boolean): HTMLElement {
  const notice = h('p', {class: 'warning', role: 'status'}, translate('key_ended', {minutes: idleMinutesMax}));
  return h(
      'div', {class: 'key'}, ended ? notice : null, saved.length > 0 ? unlockForm(ledger, store, saved) : null,
      keyFileControls(ledger, store, saved.length > 0 ? 'key_file' : 'key_open'));
}

/// Renders the key selector of the local console, whose keys are already unlocked, and returns the selected key.
async function localConsoleControls(ledger: Ledger): Promise<{key: Key | undefined, place: HTMLElement}> {
  const problem = h('p', {class: 'error', role: 'alert'});
  const showError = (error: unknown) => replace(problem, error instanceof Error ? error.message : String(error));
  const keys = await localConsoleKeys().catch((error: unknown): LocalConsoleKey[] => (showError(error), []));
  const entry = codeForm();
  if (entry) return {key: undefined, place: entry};
  const chosen = keys.find((one) => one.public_key === chosenKey()) ?? (keys.length === 1 ? keys[0] : undefined);
  const name = ({party, holder}: LocalConsoleKey) => [party, holder].filter(Boolean).join(' · ');
  const choice: HTMLSelectElement = h(
      'select', {
        id: 'desk-key',
        name: 'desk-key',
        change: () => {
          chooseKey(choice.value);
          redraw();
        }
      },
      h('option', {value: '', selected: !chosen}, '…'),
      keys.map((one) => h('option', {value: one.public_key, selected: one === chosen}, name(one))), closedKeysOption());
  const place = h('div', {class: 'key'}, h('label', {for: 'desk-key'
                  }, translate('desk_key')), choice, problem);
  if (!chosen) return {key: undefined, place};
  const {public_key: publicKey} = chosen;
  const holder = await holderOf(ledger, publicKey).catch((error: unknown) => (showError(error), undefined));
  const sign: Key['sign'] = (message) => signWithLocalConsole(publicKey, message);
  return {key: holder && {...holder, publicKey, sign, draftSecret: () => draftSecret(publicKey)}, place};
}

/// Returns the signed-in key, if any, and the matching controls for the page header.
export async function signInControls(ledger: Ledger): Promise<{key: Key | undefined, place: HTMLElement}> {
  if (isLocalConsole()) return localConsoleControls(ledger);
  if (!canSign()) return {key: undefined, place: h('div', {class: 'key'}, h('small', {}, translate('key_insecure')))};
  if (!await supportsEd25519())
    return {key: undefined, place: h('div', {class: 'key'}, h('small', {}, translate('key_browser')))};
  const {chain_id: chainId} = ledger.status;
  const store = new KeyStore(chainId);
  // Ignore storage errors: some browsers, for example in private windows, store nothing.
  await dropOldSessions().catch(() => undefined);
  const current = await store.current().catch(() => undefined);
  const saved = await store.savedKeys().catch(() => []);
  if (typeof current !== 'object') {
    displayedKey = undefined;
    return {key: undefined, place: signedOutControls(ledger, store, saved, current === 'ended')};
  }
  displayedKey = {chainId, publicKey: current.publicKey};
  const isKept = saved.some(({publicKey}) => publicKey === current.publicKey);
  return {
    key: current,
    place: signedInControls(ledger, store, current, isKept, await store.unprotected() !== undefined)
  };
}
