// Status tags and alerts. Each has an icon and words, so that its meaning never depends on colour.
import {capitalized} from '../words/words';

import {Child, h, withWholeIds} from './dom';
import {icon, IconName} from './icons';

/// The meaning of a status. The colours are green, blue, grey, amber and red, in this order.
export type Tone = 'done'|'progress'|'waiting'|'attention'|'blocked';

const icons: Record<Tone, IconName> = {
  done: 'check',
  progress: 'forward',
  waiting: 'clock',
  attention: 'warn',
  blocked: 'stop'
};

export function tag(tone: Tone, text: Child, iconName = icons[tone]): HTMLElement {
  return h('span', {class: `tag ${tone}`}, icon(iconName), typeof text === 'string' ? capitalized(text) : text);
}

/// Renders a message in a coloured box. The tone "progress" suits neutral information.
export function alertBox(tone: Tone, ...content: Child[]): HTMLElement {
  const parts = content.map((part) => typeof part === 'string' ? withWholeIds(part) : part);
  return h('div', {class: `alert ${tone}`}, icon(tone === 'progress' ? 'info' : icons[tone]), h('div', {}, parts));
}
