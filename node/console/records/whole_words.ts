// Keeps seal numbers and trader IDs whole in the narrow cells of a table.
import {Cell} from '../api/ledger';
import {Child, h} from '../ui/dom';

/// A longer word may break, so that it cannot widen a table.
const wholeCharactersMax = 16;

/// Renders a text that breaks between its words, and not at their hyphens.
export function wholeWords(words: Cell): Child {
  const word = (text: string) =>
      text.trim() && text.length <= wholeCharactersMax ? h('span', {class: 'whole'}, text) : text;
  return words ? h('bdi', {}, String(words).split(/( )/).map(word)) : null;
}
