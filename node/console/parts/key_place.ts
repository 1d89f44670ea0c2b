// The sign-in and sign-out controls in the header of every page.
import {Locked} from '../keys/encrypted';
import {readKeyFile, unlockKeyFile} from '../keys/key_file';
import {askKey, onKeyClosed} from '../keys/key_line';
import {isKeyMarked} from '../keys/key_mark';
import {dropOldSessions, Kept, KeyStore, passphraseCharactersMin} from '../keys/key_store';
import {canSign, Holder, Key, KeyPair, knowsSignatures} from '../keys/keys';
import {idleMinutesMax, lookEveryMs} from '../keys/opened_key';
import {say, Text} from '../words/words';

import {Child, h, replace} from './dom';
import {Ledger} from './ledger';
import {chooseKey, chosenKey, closedKeysOption, codeForm, draftSecret, isLocalConsole, LocalConsoleKey, localConsoleKeys, signWithLocalConsole} from './local_console';
import {redraw} from './visit';

function nameOf({party, holder}: Holder): string {
  return [party, holder].filter(Boolean).join(' · ');
}

/// Returns the key's owner according to the ledger. Throws if the key is unknown or revoked.
async function holderOf(ledger: Ledger, publicKey: string): Promise<Holder> {
  const record = await ledger.record(`key/${publicKey}`);
  if (!record) throw new Error(say('key_unknown'));
  if (record['revoked']) throw new Error(say('key_revoked'));
  return {
    party: String(record['party']),
    holder: String(record['holder'] ?? ''),
    kind: String(record['kind']),
    exporting: record['exporting'] === true,
    importing: record['importing'] === true
  };
}

/// Renders a passphrase form. On submit it runs `work`, and then redraws the page or shows the error.
function passphraseForm(button: string, inputs: HTMLElement[], work: () => Promise<void>): HTMLFormElement {
  const problem = h('p', {class: 'fault', role: 'alert'});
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

function labelled(text: Text, input: HTMLElement): HTMLElement {
  return h('label', {}, say(text), ' ', input);
}

function keepForm(store: KeyStore, key: Key): HTMLElement {
  const [first, again] = [passphraseInput('passphrase'), passphraseInput('passphrase-again')];
  const keep = async () => {
    if (first.value.length < passphraseCharactersMin)
      throw new Error(say('passphrase_short', {count: passphraseCharactersMin}));
    if (first.value !== again.value) throw new Error(say('passphrase_differs'));
    await store.keep(key, first.value);
  };
  const inputs = [labelled('passphrase', first), labelled('passphrase_again', again)];
  const form = passphraseForm(say('key_keep'), inputs, keep);
  return h('details', {}, h('summary', {}, say('key_keep')), h('p', {class: 'help'}, say('key_keep_help')), form);
}

/// Renders the button that signs in with a key file, and prompts for the file's passphrase if needed.
function filePlace(ledger: Ledger, store: KeyStore, text: Text): HTMLElement {
  const problem = h('p', {class: 'fault', role: 'alert'});
  const open = async (pair: KeyPair) => store.open(await holderOf(ledger, pair.publicKey), pair);
  const askPassphrase = (name: string, locked: Locked) => {
    const passphrase = passphraseInput('file-passphrase');
    const unlock = async () => {
      const pair = await unlockKeyFile(locked, passphrase.value);
      if (!pair) throw new Error(say('file_passphrase_wrong'));
      await open(pair);
    };
    const label = h('label', {}, say('file_passphrase', {name}), ' ', passphrase);
    if (place.parentElement)
      replace(
          place.parentElement, passphraseForm(say('key_unlock'), [label], unlock),
          filePlace(ledger, store, 'key_file'));
    passphrase.focus();
  };
  const read = async (file: File) => {
    const found = await readKeyFile(await file.text());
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
  const attributes = { for: input.id, class: 'button quiet', title: say('key_help') };
  const place = h('div', {}, input, h('label', attributes, say(text)), problem);
  return place;
}

/// Renders the form that signs in with a key that is saved in this browser under a passphrase.
function unlockForm(ledger: Ledger, store: KeyStore, kept: Kept[]): Child {
  const choice = h('select', {}, kept.map((one, at) => h('option', {value: at}, nameOf(one))));
  const passphrase = passphraseInput('passphrase');
  const chosen = () => kept[Number(choice.value)] as Kept;
  const unlock = async () => {
    const pair = await store.unlock(chosen(), passphrase.value);
    if (!pair) throw new Error(say('passphrase_wrong'));
    await store.open(await holderOf(ledger, pair.publicKey), pair);
  };
  const forget = () => void store.forget(chosen()).then(redraw);
  const inputs = [labelled('key_whose', choice), labelled('passphrase', passphrase)];
  return [
    passphraseForm(say('key_unlock'), inputs, unlock),
    h('button', {type: 'button', class: 'quiet', click: forget}, say('key_forget'))
  ];
}

/// The key that this page displays as signed in.
let shown: {chainId: string, publicKey: string}|undefined;

/// Redraws the page as signed out, which removes any data that needed the key.
function drop(): void {
  if (!shown) return;
  shown = undefined;
  redraw();
}

/// Checks that the displayed key is still signed in. Another tab may have signed out while this one was suspended.
async function look(): Promise<void> {
  if (!shown) return;
  const {chainId, publicKey} = shown;
  const current = await askKey('current', chainId).catch(() => undefined);
  if (shown?.publicKey === publicKey && (typeof current !== 'object' || current.publicKey !== publicKey)) drop();
}

onKeyClosed(drop);
// Contact the key worker at once. It holds the key only briefly between pages, and the node may be slow to respond.
if (isKeyMarked()) void askKey('current', '').catch(() => undefined);
const use = () => shown && void askKey('use').catch(() => undefined);
for (const work of ['pointerdown', 'keydown']) addEventListener(work, use);
// Do not contact the worker from a hidden page: the browser would evict that page from its back/forward cache.
const wake = () => document.visibilityState === 'visible' && void look();
for (const waking of ['pageshow', 'focus', 'visibilitychange']) addEventListener(waking, wake, true);
setInterval(() => void look(), lookEveryMs);

function openPlace(ledger: Ledger, store: KeyStore, key: Key, kept: boolean, old: boolean): HTMLElement {
  return h(
      'div', {class: 'key'}, say('key_yours', {who: nameOf(key)}), ' ',
      h('button', {type: 'button', class: 'quiet', click: () => void store.close()}, say('key_close')),
      h('small', {}, say('key_shared')),
      old ? [h('p', {class: 'doubt', role: 'status'}, say('key_old')), filePlace(ledger, store, 'key_file')] : null,
      old || kept ? null : keepForm(store, key));
}

function closedPlace(ledger: Ledger, store: KeyStore, kept: Kept[], ended: boolean): HTMLElement {
  const told = h('p', {class: 'doubt', role: 'status'}, say('key_ended', {minutes: idleMinutesMax}));
  return h(
      'div', {class: 'key'}, ended ? told : null, kept.length > 0 ? unlockForm(ledger, store, kept) : null,
      filePlace(ledger, store, kept.length > 0 ? 'key_file' : 'key_open'));
}

/// Renders the key selector of the local console, whose keys are already unlocked, and returns the selected key.
async function localConsoleControls(ledger: Ledger): Promise<{key: Key | undefined, place: HTMLElement}> {
  const problem = h('p', {class: 'fault', role: 'alert'});
  const said = (error: unknown) => replace(problem, error instanceof Error ? error.message : String(error));
  const keys = await localConsoleKeys().catch((error: unknown): LocalConsoleKey[] => (said(error), []));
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
                  }, say('desk_key')), choice, problem);
  if (!chosen) return {key: undefined, place};
  const {public_key: publicKey} = chosen;
  const holder = await holderOf(ledger, publicKey).catch((error: unknown) => (said(error), undefined));
  const sign: Key['sign'] = (message) => signWithLocalConsole(publicKey, message);
  return {key: holder && {...holder, publicKey, sign, draftSecret: () => draftSecret(publicKey)}, place};
}

/// Returns the signed-in key, if any, and the matching controls for the page header.
export async function keyPlace(ledger: Ledger): Promise<{key: Key | undefined, place: HTMLElement}> {
  if (isLocalConsole()) return localConsoleControls(ledger);
  if (!canSign()) return {key: undefined, place: h('div', {class: 'key'}, h('small', {}, say('key_insecure')))};
  if (!await knowsSignatures())
    return {key: undefined, place: h('div', {class: 'key'}, h('small', {}, say('key_browser')))};
  const {chain_id: chainId} = ledger.status;
  const store = new KeyStore(chainId);
  // Ignore storage errors: some browsers, for example in private windows, store nothing.
  await dropOldSessions().catch(() => undefined);
  const current = await store.current().catch(() => undefined);
  const kept = await store.kept().catch(() => []);
  if (typeof current !== 'object') {
    shown = undefined;
    return {key: undefined, place: closedPlace(ledger, store, kept, current === 'ended')};
  }
  shown = {chainId, publicKey: current.publicKey};
  const isKept = kept.some(({publicKey}) => publicKey === current.publicKey);
  return {key: current, place: openPlace(ledger, store, current, isKept, await store.unprotected() !== undefined)};
}
