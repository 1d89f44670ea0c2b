// The parts of the standard certificate. English comes first, and the user's language gets its own lines.
import {Child, h} from '../ui/dom';
import {inEnglish, language, TextKey, translate} from '../words/words';

import {Sheet} from './sheet';

/// Renders a text in English, and below it in the user's language if that differs.
export function stacked(words: () => string, attributes: Record<string, string> = {}): Child {
  const [own, english] = [words(), inEnglish(words)];
  return [
    h('span', attributes, english),
    own === english ? null : h('span', {class: 'own', lang: language, dir: document.dir}, own)
  ];
}

export const phrase = (text: TextKey, values: Record<string, string|number> = {}) =>
    stacked(() => translate(text, values));

/// A box spans that many of the twelve main columns, the side column with the QR code, or all of them.
export type Width = 3|6|9|12|'side'|'all';

export const caption = (number: string|number, label: Child) => [number ? h('b', {}, number, ' ') : null, label];

export function box(width: Width, number: string|number, label: Child, ...content: Child[]): HTMLElement {
  return h('div', {class: `box span-${width}`, 'data-box': number}, h('h3', {}, caption(number, label)), content);
}

/// Renders boxes that stay on one page.
export const boxes = (kind: string, ...content: Child[]) => h('div', {class: `boxes ${kind}`}, content);

/// Returns a text such as "Print 2 · Revision 1".
export function editionText({print, revision}: Sheet): string {
  const counted = print && translate(print === 'unlogged' ? 'paper_unlogged' : 'paper_print_number', {print});
  const parts = [counted, revision && translate('copy_revision', {revision})];
  return parts.filter(Boolean).join(' · ');
}

export const kindText = ({print}: Sheet) => translate(print ? 'paper_original' : 'paper_copy');
