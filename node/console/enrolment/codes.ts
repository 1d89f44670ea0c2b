// Codes and links that people pass to each other during an enrolment.
import {Child, h, replace} from '../ui/dom';
import {translate} from '../words/words';

/// Returns the digits that identify a new key of this `kind` on the telephone. An office key has more, because a
/// dishonest administrator knows the officer's key, and could search for another key with the same eight digits.
export function confirmationDigits(publicKey: string, kind: string): string {
  const [source, length] = kind === 'body' ? [publicKey, 20] : [publicKey.slice(0, 12), 8];
  return BigInt(`0x${source}`).toString().padStart(length, '0').slice(-length);
}

export function confirmationCode(publicKey: string, kind = 'trader'): HTMLElement {
  const groups = confirmationDigits(publicKey, kind).replace(/\d{4}\B/g, '$& ');
  return h('b', {class: 'confirmation-code', dir: 'ltr'}, groups);
}

/// Renders a button that copies the text of `source`. If the browser forbids that, the button selects the text.
export function copyButton(label: string, source: HTMLElement, isPrimary = false): Child {
  const status = h('span', {role: 'status', class: 'soft'});
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(source.textContent ?? '');
      replace(status, translate('clipboard_copied'));
    } catch {
      getSelection()?.selectAllChildren(source);
      replace(status, translate('clipboard_forbidden'));
    }
  };
  return [h('button', {type: 'button', class: isPrimary && 'primary', click: () => void copy()}, label), status];
}
