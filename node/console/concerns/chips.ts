// The short view of an assessment, for a row of a table. The styles mark a row that has a stop.
import {h} from '../ui/dom';
import {translate} from '../words/words';

import {Assessment, concernTitle} from './concern';
import {levelName, levelTag} from './panel';

/// Renders one tag for each concern. It reads "None" only if the node checked everything and found nothing.
export function concernChips({concerns, unchecked, failed}: Assessment): HTMLElement {
  if (failed) return levelTag('check', translate('concerns_failed'));
  if (concerns.length === 0)
    return h('span', {class: 'soft'}, translate(unchecked.length > 0 ? 'concerns_none_found' : 'concerns_none'));
  return h('ul', {class: 'chips'}, concerns.map((concern) => {
    const {code, level} = concern;
    const text = translate('concern_chip', {level: levelName(level), title: concernTitle(concern)});
    return h('li', {class: level, 'data-concern': code}, levelTag(level, text));
  }));
}
