// The full view of an assessment: one item for each event that raised concerns, with their texts and who recorded it.
import {Child, h, withWholeIds} from '../ui/dom';
import {icon, IconName} from '../ui/icons';
import {tag, Tone} from '../ui/status';
import {moment, optionalText, translate} from '../words/words';

import {Assessment, Concern, concernText, concernTitle, factsText, Level, Names} from './concern';

const looks: Record<Level, [Tone, IconName]> = {
  stop: ['blocked', 'stop'],
  check: ['attention', 'warn'],
  note: ['waiting', 'info']
};

export const levelTone = (level: Level) => looks[level][0];
export const levelName = (level: Level) => optionalText(`concern_${level}`) ?? level;

/// Renders a tag in the colour of `level`.
export function levelTag(level: Level, text = levelName(level)): HTMLElement {
  return tag(looks[level][0], text, looks[level][1]);
}

/// What a page adds to an assessment.
export interface Additions {
  detail?: (concern: Concern) => Child;  ///< appears below a concern's text
  heading?: string|undefined;            ///< replaces the heading that the worst level gives
  warnings?: Child[]|undefined;          ///< further checks, about an event that the user is about to sign
  notes?: Child[]|undefined;             ///< normal conditions of that event
}

/// Renders a concern as one line below another one.
export function concernLine(concern: Concern, names: Names): HTMLElement {
  return h(
      'p', {class: `also ${concern.level}`, 'data-concern': concern.code},
      h('b', {}, withWholeIds(concernTitle(concern))), ': ', withWholeIds(concernText(concern, names)));
}

/// Groups the concerns that one event raised, such as a hold with its findings. The worst of each group comes first.
function byEvent(concerns: Concern[]): [Concern, ...Concern[]][] {
  const groups = new Map<unknown, [Concern, ...Concern[]]>();
  for (const concern of concerns) {
    const {party, at, source, level} = concern;
    const key = party && at ? JSON.stringify([party, at, source, level]) : concern;
    groups.set(key, [...groups.get(key) ?? [], concern] as [Concern, ...Concern[]]);
  }
  return [...groups.values()];
}

function concernItems(concerns: Concern[], names: Names, {detail}: Additions): HTMLElement[] {
  return byEvent(concerns).map(([concern, ...others]) => {
    const {code, level, party, at} = concern;
    const time = moment(at);
    const byline = party && at ? translate('concern_origin_line', {who: names.get(party) ?? party, time}) : time;
    return h(
        'li', {class: `concern ${level}`, 'data-concern': code}, levelTag(level),
        h('div', {}, h('h3', {}, withWholeIds(concernTitle(concern))),
          h('p', {}, withWholeIds(concernText(concern, names))), detail?.(concern),
          others.map((one) => [concernLine(one, names), detail?.(one)]), h('small', {}, byline)));
  });
}

/// Renders the concerns as a list, or returns null if there are none.
export function concernList(concerns: Concern[], names: Names): HTMLElement|null {
  return concerns.length > 0 ? h('ul', {class: 'list'}, concernItems(concerns, names, {})) : null;
}

/// Renders a line that names the facts that were not checked, or returns null if all were.
export function uncheckedLine({unchecked}: Assessment): HTMLElement|null {
  if (unchecked.length === 0) return null;
  return h('small', {class: 'unchecked'}, translate('concerns_unchecked', {facts: factsText(unchecked)}));
}

/// Renders an assessment and its additions as one list in a card. Without any concern or warning, there is no card.
export function concernPanel(assessment: Assessment, names: Names, additions: Additions = {}): Child {
  const {concerns, failed} = assessment;
  const {heading, warnings = [], notes = []} = additions;
  const worst = concerns[0]?.level;
  const level = worst !== 'stop' && (failed || warnings.length > 0) ? 'check' : worst;
  const remarks = [notes.map((note) => h('p', {class: 'soft routine'}, note)), uncheckedLine(assessment)].flat();
  if (!level) return remarks;
  const items = (isNote: boolean) =>
      concernItems(concerns.filter((one) => (one.level === 'note') === isNote), names, additions);
  const usual = translate(failed && !worst ? 'concerns_failed' : `concerns_heading_${level}`);
  return h(
      'section', {class: `card concerns ${levelTone(level)}`},
      h('header', {}, h('h2', {}, icon(looks[level][1]), heading ?? usual)),
      h('ul', {class: 'list'}, failed ? h('li', {}, translate('concerns_failed_text')) : null, items(false),
        warnings.map((warning) => h('li', {class: 'warned'}, warning)), items(true)),
      remarks.some(Boolean) ? h('footer', {}, remarks) : null);
}
