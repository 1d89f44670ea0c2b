// Describes the changes of an amended certificate, for its check and its print.
import type * as api from 'generated/api';

import {hundredths} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {amount, capitalized, TextKey, translate, translateName} from '../words/words';

/// A changed detail. `of` is an HS code. Both values are empty if they are withheld.
export type Change = api.PrintedChange;

export interface Changes {
  amended: Change[];  ///< between the checked revision, or else the first, and the current one
  later: Change[];    ///< since the current revision, without a new one
}

export const changeLabel = ({field, of}: Change) =>
    capitalized(translateName(field.replace('hs_', ''))) + (of ? ` (${of})` : '');

/// Renders both values, to follow the label. `known` maps participant codes to names.
export function changedValues({field, before, after}: Change, known: Map<string, string>): Child {
  const shown = (value: string) => {
    if (field === 'allocated') return translate(value ? 'yes' : 'no');
    if (!value) return '—';
    if (/(carats|usd)$/.test(field)) return amount(Number(hundredths(value)));
    return field === 'importer' ? known.get(value) ?? value : value;
  };
  if (before === after) return null;
  return [': ', h('span', {dir: 'ltr'}, h('bdi', {}, shown(before)), ' → ', h('bdi', {}, shown(after)))];
}

/// Renders the changes since `revision`.
export function changeLists({amended, later}: Changes, revision: string|number, known: Map<string, string>): Child {
  const list = (title: TextKey, changes: Change[]) => changes.length === 0 ?
      null :
      h('section', {class: 'warning'}, h('b', {}, translate(title, {revision})),
        changes.map((change) => h('p', {}, changeLabel(change), changedValues(change, known))));
  return [list('copy_changes', amended), list('copy_later_changes', later)];
}
