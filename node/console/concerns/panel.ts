// The full view of an assessment: one item for each concern, with its level, its text and who recorded it.
import {Child, h, withWholeIds} from '../ui/dom';
import {icon, IconName} from '../ui/icons';
import {tag, Tone} from '../ui/status';
import {moment, optionalText, translate, translateCount} from '../words/words';

import {Assessment, Concern, concernText, concernTitle, factsText, Level, Names} from './concern';

const looks: Record<Level, [Tone, IconName]> = {
  stop: ['blocked', 'stop'],
  check: ['attention', 'warn'],
  note: ['waiting', 'info']
};

export const levelName = (level: Level) => optionalText(`concern_${level}`) ?? level;

/// Renders a tag in the colour of `level`.
export function levelTag(level: Level, text = levelName(level)): HTMLElement {
  return tag(looks[level][0], text, looks[level][1]);
}

/// Callbacks with which a page adds to each concern.
export interface Additions {
  detail?: (concern: Concern) => Child;  ///< appears below the text
  action?: (concern: Concern) => Child;  ///< a button
}

/// Renders the concerns as a list, or returns null if there are none.
export function concernList(concerns: Concern[], names: Names, {detail, action}: Additions = {}): HTMLElement|null {
  const item = (concern: Concern) => {
    const {code, level, party, at} = concern;
    const time = moment(at);
    const byline = party && at ? translate('concern_origin_line', {who: names.get(party) ?? party, time}) : time;
    return h(
        'li', {class: `concern ${level}`, 'data-concern': code}, levelTag(level),
        h('div', {}, h('h3', {}, withWholeIds(concernTitle(concern))),
          h('p', {}, withWholeIds(concernText(concern, names))), detail?.(concern), h('small', {}, byline)),
        action?.(concern));
  };
  return concerns.length > 0 ? h('ul', {class: 'list'}, concerns.map(item)) : null;
}

/// Renders a line that names the facts that were not checked, or returns null if all were.
export function uncheckedLine({unchecked}: Assessment): HTMLElement|null {
  if (unchecked.length === 0) return null;
  return h('small', {class: 'unchecked'}, translate('concerns_unchecked', {facts: factsText(unchecked)}));
}

/// Renders an assessment as a card. Returns null if everything was checked and nothing was found. `heading` replaces
/// the heading that the worst level gives.
export function concernPanel(
    assessment: Assessment, names: Names, {heading, ...additions}: Additions&{heading?: string} = {}): HTMLElement|
    null {
  const {concerns, failed} = assessment;
  const level = failed ? 'check' : concerns[0]?.level;
  const unchecked = uncheckedLine(assessment);
  if (!level) return unchecked;
  const title = failed ? translate('concerns_failed') : heading ?? translate(`concerns_heading_${level}`);
  return h(
      'section', {class: `card concerns ${looks[level][0]}`},
      h('header', {class: 'row'}, h('h2', {}, icon(looks[level][1]), title),
        failed ? null : h('span', {class: 'end soft'}, translateCount('concerns_open', concerns.length))),
      failed ? h('p', {class: 'pad'}, translate('concerns_failed_text')) : concernList(concerns, names, additions),
      unchecked ? h('footer', {}, unchecked) : null);
}
