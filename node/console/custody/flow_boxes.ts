// Renders the contents of the flow diagram's boxes.
import {Step} from '../proof/chain';
import {Child, h} from '../ui/dom';
import {icon} from '../ui/icons';
import {capitalized, carats, count, translate, translateName} from '../words/words';

import {worstFirst} from './chain_concerns';
import {Box} from './grouping';
import {ChainOptions, concernMark, detailTexts, Mark, markLine, marksOf, stepLink, stepName, summaryTexts, voucherMark} from './step_texts';
import {IndexedChain, Voucher, voucherOf, vouchers} from './steps';

/// A box names a certificate's state only if it is none of these.
const usualStates = ['issued', 'shipped', 'arrived', 'confirmed'];

export function boxName({steps}: Box): string {
  const [step] = steps;
  return step && steps.length === 1 ? stepName(step) : translate('flow_group', {count: count(steps.length)});
}

const worstIn = ({steps}: Box, indexed: IndexedChain) =>
    steps.flatMap((step) => indexed.warningsOf(step)).sort(worstFirst)[0];

const weightOf = (box: Box) => h('span', {class: 'weight'}, carats(box.centicarats));

function stepContents(box: Box, step: Step, indexed: IndexedChain, options: ChainOptions): Child {
  const {state} = step;
  const isUnusual = state && !usualStates.includes(state);
  return [
    h('p', {class: 'name'}, h('b', {}, stepLink(step, options)), ' ', weightOf(box)),
    summaryTexts(step, options.names).map((line) => h('p', {class: 'detail'}, line)),
    marksOf(step, indexed).map(markLine),
    isUnusual ? markLine({text: capitalized(translateName(state)), icon: 'warn', style: 'warn'}) : null,
  ];
}

/// Counts a group's steps by voucher and by concern, and names the worst concern, so that collapsing hides neither.
function groupMarks(box: Box, indexed: IndexedChain): Mark[] {
  const {steps} = box;
  const worst = worstIn(box, indexed);
  const counted = (applies: (step: Step) => boolean, markFor: (count: string) => Mark) => {
    const {length} = steps.filter(applies);
    return length > 0 ? [markFor(count(length))] : [];
  };
  const has = (step: Step, voucher: Voucher) =>
      voucher === 'allocated' ? indexed.isBeyondAllocation(step) : voucherOf(step) === voucher;
  const byVoucher =
      vouchers.flatMap((voucher) => counted((step) => has(step, voucher), (count) => {
                         const mark = voucherMark(voucher);
                         return {...mark, text: translate('flow_group_voucher', {voucher: mark.text, count})};
                       }));
  return [
    ...byVoucher,
    ...counted(
        (step) => indexed.lacksMineRecord(step),
        (count) => ({text: translate('flow_group_no_mine', {count}), icon: 'info', style: 'soft'})),
    ...counted(
        (step) => indexed.warningsOf(step).length > 0,
        (count) => ({text: translate('flow_group_flagged', {count}), icon: 'warn', style: 'warn'})),
    ...worst ? [concernMark(worst)] : [],
  ];
}

/// Renders a box. `expand` is called when the reader expands a group.
export function boxElement(box: Box, indexed: IndexedChain, options: ChainOptions, expand: () => void): HTMLElement {
  const {group, steps, id} = box;
  const [step = indexed.subject] = steps;
  const worst = worstIn(box, indexed);
  const flagged = worst ? ` flagged flagged-${worst.level}` : '';
  if (!group) {
    const style = `flow-box${step === indexed.subject ? ' subject' : ''}${flagged}`;
    const title = [stepName(step), ...detailTexts(step, options.names)].join('\n');
    return h('div', {class: style, 'data-id': id, title}, h('div', {}, stepContents(box, step, indexed, options)));
  }
  const label = `${translate('flow_expand')}: ${boxName(box)}`;
  const control = group.canExpand ?
      h('button', {type: 'button', class: 'link noprint', 'data-expand': id, 'aria-label': label}, icon('plus'),
        translate('flow_expand')) :
      h('p', {class: 'detail'}, translate('flow_group_full'));
  // A click on the button reaches the box, so one listener serves the pointer and the keyboard.
  return h(
      'div', {class: `flow-box group${flagged}`, 'data-id': id, click: group.canExpand && expand},
      h('div', {}, h('p', {class: 'name'}, h('b', {}, boxName(box)), ' ', weightOf(box)),
        h('p', {class: 'detail'}, translate(`flow_group_${group.reason}`)), groupMarks(box, indexed).map(markLine),
        control));
}
