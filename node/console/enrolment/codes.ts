// Codes and links that an officer and a trader pass to each other.
import {Child, h, replace} from '../ui/dom';
import {translate} from '../words/words';

/// Renders eight digits that depend on a trader's new public key. The trader and the officer compare them by telephone.
export function confirmationCode(publicKey: string): HTMLElement {
  const digits = String(parseInt(publicKey.slice(0, 12), 16) % 1e8).padStart(8, '0');
  return h('b', {class: 'confirmation-code', dir: 'ltr'}, `${digits.slice(0, 4)} ${digits.slice(4)}`);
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
