// Client for the local console (`kimberlite console`), which serves these pages on the user's machine and signs with
// the keys in its home folder.
import {servedByLocalConsole} from '../keys/sign_in_marker';
import {fromHex} from '../proof/wire';
import {h} from '../ui/dom';
import {field, formCard, messageOf, unsaved} from '../ui/fields';
import {redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {translate} from '../words/words';

export interface LocalConsoleKey {
  public_key: string;  ///< absent for a root key that the local console has not unlocked
  party: string;
  holder: string;
}

// The browser exchanges a one-time code for a session secret, which the local console requires for signing. The secret
// is in localStorage, so that all tabs share it. It expires when the local console exits, so it is useless to a program
// that later takes over the port.
const secretStorageKey = 'kimberlite-desk';
const chosenKeyStorageKey = 'kimberlite-desk-key';

/// Returns true if the local console served this page.
export function isLocalConsole(): boolean {
  return servedByLocalConsole();
}
function secret(): string {
  return localStorage.getItem(secretStorageKey) ?? '';
}

async function redeemCode(code: string): Promise<void> {
  const response = await fetch('/desk/enter', {method: 'POST', body: code}).catch(() => undefined);
  if (!response?.ok) throw new Error(translate(response ? 'local_console_code_invalid' : 'local_console_stopped'));
  localStorage.setItem(secretStorageKey, (await response.json() as {secret: string}).secret);
}

/// Exchanges the one-time code in the URL for a session secret. The URL has a code if the local console opened this
/// page. If the code was already used, any existing session remains valid.
async function redeemCodeInUrl(): Promise<void> {
  const code = /^#desk=([\w-]+)$/.exec(location.hash)?.[1];
  if (!servedByLocalConsole() || !code) return;
  history.replaceState(null, '', location.pathname + location.search);
  await redeemCode(code).catch(() => codeWasUsed = true);
}
let codeWasUsed = false;
const codeRedeemed = redeemCodeInUrl();

/// Returns the header that authenticates this browser to the local console, or no headers if a node served the page.
export function localConsoleHeaders(): Record<string, string> {
  return servedByLocalConsole() ? {'X-Kimberlite-Desk': secret()} : {};
}

async function request(path: string, body?: Uint8Array): Promise<unknown> {
  await codeRedeemed;
  const sentSecret = secret();
  const headers = localConsoleHeaders();
  const response = await fetch(path, body ? {method: 'POST', headers, body} : {headers}).catch(() => undefined);
  if (response?.ok) return response.json();
  if (response && response.status !== 403) throw new Error((await response.json() as {message: string}).message);
  if (response && secret() === sentSecret) localStorage.removeItem(secretStorageKey);
  throw new Error(translate('local_console_stopped'));
}

/// Returns the keys that the local console can sign with. Throws if this browser has no session yet.
export async function localConsoleKeys(): Promise<LocalConsoleKey[]> {
  const keys = await request('/desk/keys') as LocalConsoleKey[];
  hasClosedKeys = keys.some((one) => !one.public_key);
  return keys.filter((one) => one.public_key);
}
let hasClosedKeys = false;

/// Returns true if this browser has exchanged a one-time code for a session.
export function hasLocalConsoleSession(): boolean {
  return secret() !== '';
}

/// Renders the form for the one-time code.
export function codeForm(): HTMLElement {
  const code = h('input', {id: 'desk-code', autocomplete: 'off', spellcheck: 'false', dir: 'ltr'});
  const submit = () =>
      redeemCode(code.value).then(() => location.reload(), (error) => [{control: code, message: messageOf(error)}]);
  // Reload when another tab obtains a session.
  addEventListener('storage', ({key}) => key === secretStorageKey && location.reload());
  return formCard(
      unsaved,
      [
        codeWasUsed ? alertBox('attention', translate('local_console_code_invalid')) : null,
        field(translate('local_console_code'), code, {hint: translate('local_console_code_hint')})
      ],
      translate('sign_in'), submit);
}

/// Renders the list of the local console's keys. A change redraws the page with the new key.
export function keySelector(keys: LocalConsoleKey[], selectedKey = ''): HTMLSelectElement {
  const change = () => {
    localStorage.setItem(chosenKeyStorageKey, selector.value);
    redraw();
  };
  const option = ({public_key: value, party, holder}: LocalConsoleKey) =>
      h('option', {value, selected: value === selectedKey}, [party, holder].filter(Boolean).join(' · '));
  const selector: HTMLSelectElement =
      h('select', {id: 'desk-key', name: 'desk-key', 'aria-label': translate('sign_in_as'), change},
        h('option', {value: ''}, translate('local_console_select_key')), keys.map(option),
        hasClosedKeys ? h('option', {disabled: true}, translate('local_console_root_keys')) : null);
  return selector;
}

/// Requests a signature over `message` from the local console.
export async function signWithLocalConsole(publicKey: string, message: Uint8Array): Promise<Uint8Array> {
  return fromHex((await request(`/desk/sign/${publicKey}`, message) as {signature: string}).signature);
}
/// Returns the 32-byte secret that encrypts this key's unsigned form input. Only the key's holder can derive it.
export async function draftSecret(publicKey: string): Promise<Uint8Array> {
  return fromHex((await request(`/desk/drafts/${publicKey}`) as {secret: string}).secret);
}

/// Returns the public key that the user selected, or an empty string.
export function chosenKey(): string {
  return localStorage.getItem(chosenKeyStorageKey) ?? '';
}
