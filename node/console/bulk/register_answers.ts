// Lists the answers that are remembered for a layout, so that the user can withdraw a wrong one.
import {territoryName} from '../records/origins';
import {Child, h} from '../ui/dom';
import {card, padded} from '../ui/layout';
import {dataTable} from '../ui/table';
import {optionalText, translate} from '../words/words';

import {shortened} from './register_lists';
import {nameOf} from './register_questions';
import {Answer, TableReading} from './register_reading';

/// Returns the answers in all sections of the map. It omits the columns that are read, which columnMapping() shows, and
/// what the parser assumes without asking.
export function rememberedAnswers({map}: TableReading): Answer[] {
  const {event: _, ignored = {}, ...sections} = map as Record<string, Record<string, string>>;
  const isAnswer = ({part, name, value}: Answer) => {
    if (part === 'columns') return value === '' && (ignored[name]?.startsWith('only ') ?? true);
    if (part === 'default') return name !== 'basis' || value !== 'production';
    return part === 'values' || name !== '*';
  };
  return Object.entries(sections)
      .flatMap(([part, section]) => Object.entries(section).map(([name, value]) => ({part, name, value})))
      .filter(isAnswer);
}

function subjectOf({part, name}: Answer): string {
  if (part === 'rows') {
    const [, period] = /^equal sums in (.*)/.exec(name) ?? [];
    return period ? translate('answered_sums', {period}) :
                    optionalText(`answered_rows_${name.replace(/ /g, '_')}`) ?? name;
  }
  // The name of an answer about swapped dates ends in a hash of the dates.
  const shown = part === 'default' ? nameOf(name) : part === 'swapped' ? name.replace(/ \(\w+\)$/, '') : name;
  return optionalText(`answered_${part}`, {name: shown}) ?? name;
}

function answerText({part, value}: Answer, participants: Map<string, string>): string {
  if (value === 'skip') return translate('choice_hidden_rows_skip');
  if (part !== 'prefix' && /^[A-Z]{2}$/.test(value)) return `${territoryName(value, participants)} (${value})`;
  return /^[a-z_]*$/.test(value) ? nameOf(value) : value;
}

/// Renders the answers, each with a button that passes it to `forget`. `participants` has names by code.
export function answersCard(
    table: TableReading, participants: Map<string, string>, forget: (answer: Answer) => void): Child {
  const answers = rememberedAnswers(table);
  if (answers.length === 0) return null;
  const label = translate('register_forget');
  const button = (one: Answer) =>
      h('button', {type: 'button', 'aria-label': `${label}: ${subjectOf(one)}`, click: () => forget(one)}, label);
  const list = (some: Answer[]) => dataTable(
      [
        {label: translate('register_question'), cell: (one) => h('b', {}, subjectOf(one)), isUnlabelled: true},
        {label: translate('register_your_answer'), cell: (one) => h('bdi', {}, answerText(one, participants))},
        {label: translate('list_action'), cell: button, isUnlabelled: true}
      ],
      some);
  return card(
      translate('register_answers'), [padded(h('p', {}, translate('register_answers_text'))), shortened(answers, list)],
      null, 'remembered-answers');
}
