// The short view of an assessment, for a row of a table. The styles mark a row that has a stop.
import {h} from '../ui/dom';
import {Column} from '../ui/table';
import {translate} from '../words/words';

import {Assessment, concernTitle} from './concern';
import {levelName, levelTag} from './panel';

/// Renders one tag for each distinct title. It reads "None" only if the node checked everything and found nothing.
export function concernChips({concerns, unchecked, failed}: Assessment): HTMLElement {
  if (failed) return levelTag('check', translate('concerns_failed'));
  if (concerns.length === 0)
    return h('span', {class: 'soft'}, translate(unchecked.length > 0 ? 'concerns_none_found' : 'concerns_none'));
  const distinct = new Map(concerns.map((concern) => [concern.level + concernTitle(concern), concern]));
  return h('ul', {class: 'chips'}, [...distinct.values()].map((concern) => {
    const {code, level} = concern;
    const text = translate('concern_chip', {level: levelName(level), title: concernTitle(concern)});
    return h('li', {class: level, 'data-concern': code}, levelTag(level, text));
  }));
}

/// Like concernChips(), but returns null if the node found nothing. It suits a cell that has other content.
export function chipsIfAny(assessment: Assessment): HTMLElement|null {
  return assessment.failed || assessment.concerns.length > 0 ? concernChips(assessment) : null;
}

/// Returns the column "Concerns". The callback `assessmentOf` returns undefined for a row that is not about goods.
export function concernsColumn<Row>(assessmentOf: (row: Row) => Assessment | undefined): Column<Row> {
  const cell = (row: Row) => {
    const assessment = assessmentOf(row);
    return assessment && concernChips(assessment);
  };
  return {label: translate('concerns'), cell};
}

/// Returns the words of concernChips() as plain text, for a CSV file or a search.
export function concernSummary(assessment: Assessment): string {
  const chips = concernChips(assessment);
  return [...chips.matches('ul') ? chips.children : [chips]].map(({textContent}) => textContent).join('; ');
}
