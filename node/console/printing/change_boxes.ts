// The list of changes on the standard certificate.
import {Change, changedValues, changeLabel} from '../checking/changes';
import {Child, h} from '../ui/dom';
import {day, inEnglish, translate} from '../words/words';

import {box, boxes, phrase, stacked} from './boxes';
import {Sheet} from './sheet';

/// Renders the amendments, the importing authority's changes, and the dates on which a company's name was changed. It
/// omits former names, which could show one buyer to another.
export function changeBoxes({changes, names, amendment, renamed = []}: Sheet): Child {
  const line = (change: Change) => {
    const [english, own] = stacked(() => changeLabel(change)) as Child[];
    return h('p', {}, english, inEnglish(() => changedValues(change, names)), own);
  };
  const list = (title: Child, lines: Child[] = [], below?: Child) =>
      lines.length > 0 ? boxes('changed', box('all', '', title, h('div', {}, lines), below)) : null;
  const reason = amendment && [
    h('h3', {}, stacked(() => translate('paper_amended_because', {day: day(amendment['at'])}))),
    h('p', {}, h('bdi', {}, amendment['cause']))
  ];
  return [
    list(phrase('copy_changes', {revision: 1}), changes?.amended.map(line), reason),
    list(phrase('paper_later_changes'), changes?.later.map(line)),
    list(
        phrase('paper_renamed'),
        renamed.map(({side, at}) => h('p', {}, stacked(() => `${translate(`paper_${side}`)} · ${day(at)}`))))
  ];
}
