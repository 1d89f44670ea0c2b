// Determines who is signed in, and renders the account controls in the header. The sign-in form is in enrolment/.
import {loadCompanyNames} from '../api/company_names';
import {awaitedApproval, endedWithRootKey, isRevoked} from '../api/key_status';
import {Ledger, Refusal, setKey} from '../api/ledger';
import {optional} from '../api/optional_data';
import {ownName} from '../api/person_names';
import {canSign, supportsEd25519} from '../keys/key_pair';
import {expiryCheckIntervalMs} from '../keys/key_session';
import {callKeySession, onKeyClosed} from '../keys/key_session_client';
import {dropOldSessions, KeyStore} from '../keys/key_store';
import {Holder, Key} from '../keys/keys';
import {Child, h, link, replace} from '../ui/dom';
import {messageOf} from '../ui/fields';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {clearNotice} from '../ui/step';
import {translate} from '../words/words';

import {chosenKey, draftSecret, isLocalConsole, keySelector, LocalConsoleKey, localConsoleKeys, signWithLocalConsole} from './local_console';
import {noteSignedIn} from './sign_out_cause';

/// The page that shows the signed-in key, and saves it in the browser.
export const keyPage = '/signin/key';

/// Returns the code of a key's office, trader or delegate, or else of its party.
export function holderName({party, holder, kind}: Holder): string {
  return holder || (kind === 'root' ? translate('root_key_holder', {code: party}) : party);
}

/// Puts a person's name, if it is known, before the name of the office or company.
export const withPerson = (person: string|undefined, holder: string) => person ? `${person}, ${holder}` : holder;

/// Returns the key's owner according to the ledger. Throws if the key is revoked or not yet approved, and throws
/// `unknownMessage` if the ledger does not have the key.
export async function holderOf(
    ledger: Ledger, publicKey: string, unknownMessage = translate('key_unknown')): Promise<Holder> {
  const record = await ledger.record(`key/${publicKey}`);
  if (!record) throw new Error(unknownMessage);
  if (record['revoked'] || await endedWithRootKey(ledger, record)) throw new Error(translate('key_revoked'));
  if (record['awaits_approval']) throw new Error(translate(awaitedApproval(record)));
  return {
    party: String(record['party']),
    holder: String(record['holder'] ?? ''),
    kind: String(record['kind']),
    exporting: record['exporting'] === true,
    importing: record['importing'] === true
  };
}

/// Returns the reason why this browser cannot sign, or undefined if it can.
export async function whyBrowserCannotSign(): Promise<string|undefined> {
  if (!canSign()) return translate('connection_insecure');
  return await supportsEd25519() ? undefined : translate('browser_unsupported');
}

/// The key that this page displays as signed in.
let displayedKey: {chainId: string, publicKey: string}|undefined;

/// Redraws the page as signed out, which removes any data that needed the key.
function redrawSignedOut(): void {
  if (!displayedKey) return;
  displayedKey = undefined;
  clearNotice();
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
const use = () => displayedKey && void callKeySession('use').catch(() => undefined);
for (const work of ['pointerdown', 'keydown']) addEventListener(work, use);
// Do not contact the worker from a hidden page: the browser would evict that page from its back/forward cache.
const wake = () => document.visibilityState === 'visible' && void checkStillSignedIn();
for (const waking of ['pageshow', 'focus', 'visibilitychange']) addEventListener(waking, wake, true);
setInterval(() => void checkStillSignedIn(), expiryCheckIntervalMs);

/// Returns the local console's keys, and the one that the user selected. `problem` explains why either is missing.
export async function localConsoleAccount(ledger: Ledger):
    Promise<{keys: LocalConsoleKey[], key?: Key, problem?: string}> {
  let keys: LocalConsoleKey[] = [];
  try {
    keys = await localConsoleKeys();
    const chosen = keys.find((one) => one.public_key === chosenKey()) ?? (keys.length === 1 ? keys[0] : undefined);
    if (!chosen) return {keys};
    const {public_key: publicKey} = chosen;
    const sign: Key['sign'] = (message) => signWithLocalConsole(publicKey, message);
    const holder = await holderOf(ledger, publicKey);
    return {keys, key: {...holder, publicKey, sign, draftSecret: () => draftSecret(publicKey)}};
  } catch (error) {
    return {keys, problem: messageOf(error)};
  }
}

/// The name in the header. It is kept, so that the header does not flicker between pages.
let headerName: {publicKey: string, name: string}|undefined;

/// Makes the next page load the signed-in user's name again.
export function forgetHeaderName(): void {
  headerName = undefined;
}

/// Renders the key's holder. The names of the person and the company appear once the node has responded.
function holderLink(ledger: Ledger, key: Key): HTMLElement {
  const known = headerName?.publicKey === key.publicKey ? headerName.name : undefined;
  const element = h('a', {href: keyPage, class: 'holder', dir: 'auto'}, known ?? holderName(key));
  const showName = async () => {
    const [person, companies] =
        await Promise.all([ownName(ledger), key.kind === 'trader' ? loadCompanyNames(ledger) : undefined]);
    const company = companies?.ofTrader(key.holder);
    const name = withPerson(person, company ?? holderName(key));
    if (company !== key.holder) headerName = {publicKey: key.publicKey, name};
    replace(element, name);
  };
  if (!known && key.kind !== 'root') void optional(showName(), undefined);
  return element;
}

let wasRevoked = false;
/// Returns true if this tab has signed its last user out, because the key was revoked.
export const hasLostAccess = () => wasRevoked;

/// Throws if the key is revoked, and signs out if the browser holds it. The node's own refusal does not tell a revoked
/// key from a wrong clock.
export async function leaveIfRevoked(ledger: Ledger): Promise<void> {
  const {key, status} = ledger;
  if (!key || !await isRevoked(ledger, key.publicKey).catch(() => false)) return;
  if (displayedKey?.publicKey === key.publicKey && !wasRevoked) {
    wasRevoked = true;
    // The user may be enrolling the key that has replaced this one.
    if (location.pathname !== '/enrol') history.replaceState(null, '', '/signin');
    await new KeyStore(status.chain_id).signOut();
  }
  throw new Refusal('KEY_REVOKED', '', translate('key_revoked'), true);
}

/// Adds or removes the warning above the page that an earlier release stored the signed-in key without a passphrase.
function warnOfUnprotectedKey(isUnprotected: boolean): void {
  const id = 'unprotected-key';
  document.getElementById(id)?.remove();
  if (!isUnprotected || location.pathname === keyPage) return;
  const title = translate('unprotected_key_title');
  document.querySelector('main')?.before(
      h('section', {id, class: 'wrap noprint', 'aria-label': title},
        alertBox('attention', h('b', {}, title), ' ', link(keyPage, translate('unprotected_key_link')))));
}

/// Set by the first page that is drawn, so that later pages do not wait for the database again.
let oldSessionsDropped: Promise<void>|undefined;

async function browserKey(store: KeyStore): Promise<Key|undefined> {
  if (await whyBrowserCannotSign()) return undefined;
  // Ignore storage errors: some browsers, for example in private windows, store nothing.
  await (oldSessionsDropped ??= dropOldSessions().catch(() => undefined));
  const current = await store.current().catch(() => undefined);
  return typeof current === 'object' ? current : undefined;
}

/// Gives `ledger` the signed-in key, if there is one, and returns the account controls for the header.
export async function openAccount(ledger: Ledger): Promise<Child> {
  const signInLink = link('/signin', translate('sign_in'));
  ledger.onRefused = () => leaveIfRevoked(ledger);
  if (isLocalConsole()) {
    const {keys, key} = await localConsoleAccount(ledger);
    setKey(ledger, key);
    return key ? keySelector(keys, key.publicKey) : signInLink;
  }
  const {chain_id: chainId} = ledger.status;
  const store = new KeyStore(chainId);
  const key = await browserKey(store);
  setKey(ledger, key);
  displayedKey = key && {chainId, publicKey: key.publicKey};
  noteSignedIn(key !== undefined);
  warnOfUnprotectedKey(key !== undefined && await store.unprotected() !== undefined);
  if (!key) return signInLink;
  wasRevoked = false;
  const signOut = () => void store.signOut();
  return [
    holderLink(ledger, key), h('button', {type: 'button', class: 'sign-out', click: signOut}, translate('sign_out'))
  ];
}
