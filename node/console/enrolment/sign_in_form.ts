// The sign-in form: a key that is saved in this browser, a key file, or a key of the local console.
import {codeForm, hasLocalConsoleSession, isLocalConsole, keySelector} from '../account/local_console';
import {hasLostAccess, holderName, holderOf, keyPage, localConsoleAccount, whyBrowserCannotSign, withPerson} from '../account/sign_in';
import {signOutCause} from '../account/sign_out_cause';
import {noteSignIn} from '../api/activity';
import {isRevoked} from '../api/key_status';
import {Ledger} from '../api/ledger';
import {optional} from '../api/optional_data';
import {readTextFile} from '../formats/text_file';
import {Locked} from '../keys/encrypted';
import {readKeyFile, unlockKeyFile} from '../keys/key_file';
import {KeyPair} from '../keys/key_pair';
import {KeyStore, SavedKey} from '../keys/key_store';
import {Holder} from '../keys/keys';
import {clearSignInMarker} from '../keys/sign_in_marker';
import {Child, h, link, replace} from '../ui/dom';
import {field, formCard, messageOf, showErrors, unsaved} from '../ui/fields';
import {card, facts, pageHead} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {closeStep, openStep, showNotice} from '../ui/step';
import {translate} from '../words/words';

import {passphraseInput} from './passphrase';

/// Runs after a successful sign-in, and draws the next page.
type Continuation = (holder: Holder) => void;

/// Signs in with a key that is saved in this browser. Throws if the key cannot sign.
export async function signInWithSavedKey(ledger: Ledger, saved: SavedKey, pair: KeyPair): Promise<Holder> {
  const store = new KeyStore(ledger.status.chain_id);
  const {enrolment, ...enrolled} = saved;
  const holder = await holderOf(ledger, pair.publicKey, enrolment && translate('approval_pending'));
  if (enrolment) await store.put(enrolled).catch(() => undefined);
  await store.signIn(holder, pair);
  noteSignIn();
  return holder;
}

export const savedKeyName = (key: SavedKey) => withPerson(key.person, key.company ?? holderName(key));

/// Returns the public keys of those `saved` keys that are revoked. A single key need not be told from another.
async function revokedAmong(ledger: Ledger, saved: SavedKey[]): Promise<string[]> {
  const check = async ({publicKey}: SavedKey) => await optional(isRevoked(ledger, publicKey), false) ? [publicKey] : [];
  return saved.length > 1 ? (await Promise.all(saved.map(check))).flat() : [];
}

/// Renders the form that unlocks one of the `saved` keys, which must not be empty.
export function savedKeyForm(
    ledger: Ledger, saved: SavedKey[], done: Continuation, revoked: string[] = []): HTMLElement {
  const store = new KeyStore(ledger.status.chain_id);
  // The key's state comes before the name, because a phone cuts off the end of the label.
  const labelOf = (key: SavedKey) => {
    const name = savedKeyName(key);
    if (revoked.includes(key.publicKey)) return translate('saved_key_revoked', {name});
    return key.enrolment && saved.length > 1 ? translate('saved_key_new', {name}) : name;
  };
  const nameOf = (key: SavedKey) => {
    const hasNamesake = saved.some((other) => other !== key && labelOf(other) === labelOf(key));
    return hasNamesake ? `${key.publicKey.slice(0, 8)} · ${labelOf(key)}` : labelOf(key);
  };
  // A key that is being enrolled comes first, because it may replace one whose passphrase is forgotten.
  const rank = (key: SavedKey) => revoked.includes(key.publicKey) ? 1 : key.enrolment ? -1 : 0;
  const keys = [...saved].sort((one, other) => rank(one) - rank(other));
  const choice = h('select', {id: 'saved-key'}, keys.map((key, at) => h('option', {value: at}, nameOf(key))));
  const passphrase = passphraseInput('passphrase');
  const chosen = () => keys[Number(choice.value)] as SavedKey;
  const submit = async () => {
    const key = chosen();
    const pair = await store.unlock(key, passphrase.value);
    if (!pair) return [{control: passphrase, message: translate('passphrase_incorrect')}];
    return done(await signInWithSavedKey(ledger, key, pair));
  };
  const askToRemove = () => confirmRemoval(store, chosen(), nameOf(chosen()));
  return formCard(
      unsaved, [field(translate('sign_in_as'), choice), field(translate('passphrase_label'), passphrase)],
      translate('sign_in'), submit,
      h('button', {type: 'button', class: 'link', click: askToRemove}, translate('remove_key')));
}

/// Asks before it deletes a saved key, because an enrolled trader may have no other copy.
function confirmRemoval(store: KeyStore, key: SavedKey, name: string): void {
  const remove = () => store.forget(key).then(clearSignInMarker).then(redraw);
  const form =
      formCard(unsaved, alertBox('attention', translate('remove_key_warning')), translate('remove_key_button'), remove);
  replace(openStep(), h('div', {class: 'narrow stack'}, pageHead(translate('remove_key'), {lead: name}), form));
}

function askForFilePassphrase(name: string, locked: Locked, open: (pair: KeyPair) => Promise<void>): void {
  const passphrase = passphraseInput('file-passphrase');
  const place = openStep();
  const submit = async () => {
    const pair = await unlockKeyFile(locked, passphrase.value);
    if (!pair) return [{control: passphrase, message: translate('passphrase_incorrect')}];
    await open(pair);
    return closeStep(place);
  };
  const form =
      formCard(unsaved, field(translate('key_file_passphrase', {name}), passphrase), translate('sign_in'), submit);
  replace(place, h('div', {class: 'narrow stack sign-in'}, pageHead(translate('sign_in')), form));
  passphrase.focus();
}

/// Renders the card that signs in with a key file, and asks for the file's passphrase if it has one.
export function keyFileCard(ledger: Ledger, done: Continuation, isPrimary: boolean): HTMLElement {
  const store = new KeyStore(ledger.status.chain_id);
  const open = async (pair: KeyPair) => {
    const holder = await holderOf(ledger, pair.publicKey);
    const saved = await store.savedKeys().catch(() => []);
    await store.signIn(holder, pair);
    noteSignIn();
    done(holder);
    if (!saved.some(({publicKey}) => publicKey === pair.publicKey))
      showNotice(translate('signed_in_with_file'), ' ', link(keyPage, translate('save_key')));
  };
  const read = async () => {
    const file = input.files?.[0];
    if (!file) return;
    const found = await readKeyFile(await readTextFile(file).finally(() => input.value = ''));
    return 'salt' in found ? askForFilePassphrase(file.name, found, open) : open(found);
  };
  const change = () => {
    showErrors(element, []);
    read().catch((error: unknown) => showErrors(element, [{message: messageOf(error)}]));
  };
  // With `accept`, iOS can refuse the file, because it takes ".key" for a presentation.
  const input: HTMLInputElement = h('input', {type: 'file', id: 'key-file', change});
  const button =
      h('label', {'for': input.id, class: `btn big${isPrimary ? ' primary' : ''}`}, translate('select_key_file'));
  const element: HTMLElement =
      h('section', {class: 'card pad stack'},
        h('div', {}, h('h2', {}, translate('key_file_title')), h('p', {class: 'soft'}, translate('key_file_hint'))),
        h('div', {}, input, button));
  return element;
}

function howToGetAKey(): HTMLElement {
  return card(translate('no_key_title'), facts([
                [translate('no_key_traders'), translate('no_key_traders_text')],
                [translate('no_key_officers'), translate('no_key_officers_text')]
              ]));
}

async function browserForms(ledger: Ledger, done: Continuation): Promise<Child> {
  const obstacle = await whyBrowserCannotSign();
  if (obstacle) return alertBox('blocked', obstacle);
  const store = new KeyStore(ledger.status.chain_id);
  // Ignore storage errors: some browsers, for example in private windows, store nothing.
  const hasEnded = await store.current().catch(() => undefined) === 'ended';
  const saved = await store.savedKeys().catch(() => []);
  const isEnrolling = saved.some(({enrolment}) => enrolment);
  return [
    hasLostAccess() ? alertBox('blocked', translate('signed_out_revoked')) : null,
    hasEnded && !hasLostAccess() ? alertBox('attention', signOutCause()) : null,
    isEnrolling ?
        alertBox('progress', translate('enrolment_started'), ' ', link('/enrol', translate('view_enrolment'))) :
        null,
    saved.length > 0 ? savedKeyForm(ledger, saved, done, await revokedAmong(ledger, saved)) : null,
    keyFileCard(ledger, done, saved.length === 0), howToGetAKey(), h('small', {}, translate('shared_computer'))
  ];
}

async function localConsoleForm(ledger: Ledger): Promise<Child> {
  const {keys, problem} = await localConsoleAccount(ledger);
  if (!hasLocalConsoleSession()) return codeForm();
  const selector = field(translate('sign_in_as'), keySelector(keys), {hint: translate('local_console_key_hint')});
  return [problem ? alertBox('blocked', problem) : null, h('div', {class: 'card pad'}, selector)];
}

/// Replaces the page with the sign-in form. On the local console, a sign-in redraws the page and does not call `done`.
export async function showSignInForm(ledger: Ledger, page: HTMLElement, done: Continuation): Promise<void> {
  const forms = isLocalConsole() ? await localConsoleForm(ledger) : await browserForms(ledger, done);
  const head = pageHead(translate('sign_in'), {lead: translate('sign_in_lead')});
  replace(page, h('div', {class: 'narrow stack sign-in'}, head, forms));
}
