// The table that shows a record before and after a correction.
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {Change, Correction} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {optional} from '../api/optional_data';
import {localizedNames, namesByCode} from '../api/participant_names';
import {hundredths} from '../proof/wire';
import {Child, h} from '../ui/dom';
import {card} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {capitalized, carats, day, dollars, optionalText, percent, translate, translateCount} from '../words/words';

import {stateTag} from './certificate_link';
import {changeLabel, choiceLabel} from './labels';
import {territoryName} from './origins';

export interface Names {
  participants: Map<string, string>;
  companies: CompanyNames;
}

/// Also loads the foreign parties of the certificates `numbers`. Throws Refusal.
export async function loadNames(ledger: Ledger, ...numbers: string[]): Promise<Names> {
  const [countries, observers, companies] = await Promise.all([
    localizedNames(ledger), optional(ledger.query('observers'), []),
    loadCompanyNames(ledger, numbers.map((number) => ({number})))
  ]);
  return {participants: new Map([...namesByCode(observers), ...countries]), companies};
}

/// Returns the name of a kind of step, such as "Shipment".
export const stepName = (step: string) => capitalized(optionalText(`concern_step_${step}`) ?? choiceLabel(step));

const isAmount = (text: string) => /^\d+\.\d\d$/.test(text);

function amountFormat(field: string): ((hundredths: number) => string)|undefined {
  if (field.endsWith('usd')) return dollars;
  return /(carats|^source|^note)$/.test(field) ? carats : undefined;
}

function valueOf({participants, companies}: Names, field: string, text: string): Child {
  if (['cancelled', 'allocated'].includes(field)) return choiceLabel(text ? 'yes' : 'no');
  if (text === '') return h('span', {class: 'soft'}, translate('correct_none'));
  const format = amountFormat(field);
  if (format) return isAmount(text) ? format(Number(hundredths(text))) : translate('correct_confidential');
  if (field === 'state') return stateTag(text);
  if (['kind', 'vouched_by', 'receipt_vouched_by'].includes(field)) return choiceLabel(text);
  if (/(_date|^revoked|^signed)$/.test(field)) return text === 'true' ? choiceLabel('yes') : day(text);
  const country = (code: string) =>
      code === 'unknown' ? translate('origin_unknown') : territoryName(code, participants);
  if (['importer', 'origins'].includes(field)) return text.split(', ').map(country).join(', ');
  return h('bdi', {}, field.endsWith('_trader') ? companies.ofTrader(text) : text);
}

/// Says by how much an amount changes. Returns an empty text for any other change.
export function differenceText({field, before, after}: Change): string {
  const format = amountFormat(field);
  if (!format || [before, after].some((text) => text !== '' && !isAmount(text))) return '';
  const [from = 0, to = 0] = [before, after].map((text) => Number(hundredths(text || '0')));
  const amount = format(Math.abs(to - from));
  if (field === 'source' && to < from) return translate('correct_back_in_stock', {amount});
  if (from === 0 || to === 0) return '';
  const share = percent(Math.abs(to - from) * 10_000 / from);
  return `${translate(to < from ? 'compare_less' : 'compare_more', {amount})} (${share})`;
}

/// Renders the changes as short lines, for a history or a notice.
export function changeLines(changes: Change[], names: Names): Child {
  const line = (change: Change) =>
      h('p', {}, h('bdi', {}, changeLabel(change)), ': ', h('del', {}, valueOf(names, change.field, change.before)),
        ` ${translate('correct_arrow')} `, valueOf(names, change.field, change.after));
  return changes.filter(({field}) => field !== 'state').map(line);
}

export function changeButton(click: () => void): HTMLElement {
  return h('button', {type: 'button', class: 'link noprint', click}, translate('correct_change'));
}

interface ChangeRow {
  label: Child;
  before: Child;
  after: Child;
  action?: Child;
}

/// `actionFor` renders a button at the end of a change's row.
export function changesCard(correction: Correction, names: Names, actionFor?: (change: Change) => Child): HTMLElement {
  const {step, changes, revision_before: from, revision_after: to} = correction;
  const rows = changes.map(
      (change): ChangeRow => ({
        label: changeLabel(change),
        before: valueOf(names, change.field, change.before),
        after: [h('b', {}, valueOf(names, change.field, change.after)), h('small', {}, differenceText(change))],
        action: actionFor?.(change)
      }));
  if (step)
    rows.unshift(
        {label: stepName(step), before: translate('correct_recorded'), after: h('b', {}, translate('correct_undone'))});
  const side = (name: 'before'|'after', number = 0): Column<ChangeRow> => {
    const label = translate(`correct_${name}`);
    const revision = from && from !== to ? h('small', {}, translate('correct_revision', {number})) : null;
    return {label, header: [label, revision], cell: (row) => row[name]};
  };
  const unlabelled = (label: string, cell: Column<ChangeRow>['cell']) =>
      ({label, header: h('span', {class: 'sr'}, label), cell, isUnlabelled: true});
  const columns = [
    unlabelled(translate('record_details'), ({label}) => h('b', {}, label)), side('before', from), side('after', to),
    ...rows.some(({action}) => action) ? [unlabelled(translate('list_action'), ({action}) => action)] : []
  ];
  // The node omits the prices that the reader may not see.
  const element = rows.length === 0 ?
      h('p', {class: 'card pad'}, translate('correct_hidden')) :
      card(
          translateCount('correct_changes', rows.length),
          [dataTable(columns, rows), actionFor ? h('footer', {class: 'soft'}, translate('correct_rest_stays')) : null]);
  element.classList.add('changes');
  return element;
}
