// The fields for the origins that a trader declares, from which the node allocates the sources.
import {suggest, Suggestion} from '../forms/suggestions';
import {Fields} from '../proof/wire';
import {originsIn, originsOf} from '../records/origins';
import {h} from '../ui/dom';
import {Answers, field} from '../ui/fields';
import {carats, translate} from '../words/words';

import {textInput} from './controls';
import {countryText, FormContext, parseOrigins} from './form_context';

const suggestionsMax = 50;

const listText = (context: FormContext, codes: string[]) =>
    codes.map((code) => countryText(context, 'origin', code)).join('; ');

/// Returns the initial values of these fields for an event with allocated sources.
export function declaredValues(context: FormContext, event: Fields): Fields {
  const {codes, hasUnknown} = originsOf(event);
  const imported = codes.filter((code) => code !== event['mined_origin']);
  return {
    declared_origins: listText(context, [...new Set(imported.length > 0 || hasUnknown ? imported : codes)]),
    declared_unknown: hasUnknown,
    declared_none: codes.length === 0 && !hasUnknown
  };
}

/// Returns the known origins of a trader's stock, or else of the participant's.
async function originsInStock(context: FormContext, owner: string|undefined): Promise<Suggestion[]> {
  const query =
      {...owner ? {owner} : {}, ...context.stock.own, 'lots.from': 1, sums: 'origins', limit: suggestionsMax} as const;
  const suggestions: Suggestion[] = [];
  for (const row of await context.ledger.query('stock_balances', query)) {
    const {codes, hasUnknown} = originsIn(row);
    const left = translate('source_left', {weight: carats(row['left_centicarats'])});
    if (!hasUnknown) suggestions.push([listText(context, codes), left]);
  }
  return suggestions;
}

export interface DeclaredOrigins {
  element: HTMLElement;
  /// Returns no fields if the trader declares no origin, and undefined after an error.
  read: (answers: Answers) => Fields | undefined;
  typed: () => Fields;
}

/// `trader` returns the pseudonym that the form has so far.
export function declaredOrigins(
    context: FormContext, values: Fields, trader: () => string | undefined): DeclaredOrigins {
  const origins = textInput('declared_origins', values['declared_origins']);
  const checkbox = (name: string) => h('input', {type: 'checkbox', name, checked: values[name] === true});
  const [unknown, none] = [checkbox('declared_unknown'), checkbox('declared_none')];
  const follow = () => origins.disabled = unknown.disabled = none.checked;
  none.addEventListener('input', follow);
  follow();
  const parse = (text: string) => parseOrigins(context, text);
  const read = (answers: Answers) => {
    if (none.checked) return {};
    const isOnlyUnknown = unknown.checked && origins.value.trim() === '';
    const codes = isOnlyUnknown ? [] : answers.required(origins, 'declared_missing', parse);
    return codes && {...codes.length > 0 ? {origins: codes} : {}, ...unknown.checked ? {unknown_origin: true} : {}};
  };
  return {
    element:
        h('div', {class: 'declared'},
          field(translate('declared_origins'), origins, {hint: translate('separate_with_semicolons')}),
          suggest(origins, () => originsInStock(context, trader())),
          h('label', {class: 'choice'}, unknown, translate('field_unknown_origin')),
          h('label', {class: 'choice'}, none, translate('declared_none'))),
    read,
    typed: () => ({declared_origins: origins.value, declared_unknown: unknown.checked, declared_none: none.checked})
  };
}
