// The quarterly trade report on a network with confidential values. The participant's own node drafts the report and
// the proofs of its totals (/v1/trade-draft), and the officer signs them in one envelope.
import type * as api from 'generated/api';

import {Ledger, Refusal} from '../api/ledger';
import {localizedNames} from '../api/participant_names';
import {eventForm} from '../forms/event_form';
import {isUnset, withoutPrices} from '../proof/prices';
import {EventKind, Fields, hundredths} from '../proof/wire';
import {eventTable} from '../records/event_table';
import {reviewExactEvents} from '../signing/event_review';
import {startEvent} from '../signing/event_workflow';
import {statusBadge, statusLegend} from '../tables/table_cells';
import {append, Child, h, replace} from '../ui/dom';
import {card, padded, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {dataTable} from '../ui/table';
import {actionLabel, capitalized, dollars, periodName, translate} from '../words/words';

type Flow = api.FlowDraft;
interface TradeDraft {
  events: Fields[];
  flows: Flow[];
}

const flowFields = ['exports', 'imports'];

const standingOf = ({status, unchecked_entries: unchecked = 0, omitted_entries: omitted = 0}: Flow) =>
    ({status: status === 'proven' && omitted > 0 ? 'partial' as const: status, unchecked});

function flowTable(flows: Flow[]): HTMLElement {
  const periods = ({from_period: first, period}:
                       Flow) => [...new Set([first, period])].flatMap((one) => one ? periodName(one) : []).join(' … ');
  const value = ({usd, status}: Flow) => usd && status !== 'held_back' ? dollars(String(hundredths(usd))) : '–';
  const state =
      (flow: Flow) => [statusBadge(standingOf(flow)), flow.reason ? h('small', {}, h('bdi', {}, flow.reason)) : null];
  return dataTable(
      [
        {label: capitalized(translate('name_flow')), cell: ({flow}) => translate(`record_${flow}ed_carats`)},
        {label: translate('record_period'), cell: periods},
        {label: translate('record_usd'), cell: value, isNumber: true},
        {label: capitalized(translate('trade_status')), cell: state},
      ],
      flows);
}

/// Returns the report without the zeros that stand for dollars that it does not state.
function withoutZeros(report: Fields): Fields {
  const shown = {...report};
  for (const name of flowFields) {
    const {usd, ...rest} = (shown[name] ?? {}) as Fields;
    if (isUnset(usd)) shown[name] = {certs: 0, ...rest};
  }
  return shown;
}

/// Renders the control that overrules the holding back. The callback `disclose` drafts the report again.
function overrule(disclose: () => Promise<void>): HTMLElement {
  const problem = h('p', {class: 'error', role: 'alert'});
  const click = () => void disclose().catch((error: Error) => replace(problem, error.message));
  const button = h('button', {type: 'button', disabled: true, click}, translate('trade_disclose'));
  const box: HTMLInputElement = h('input', {type: 'checkbox', change: () => button.disabled = !box.checked});
  const agreement = h('label', {class: 'choice'}, box, translate('trade_disclose_agree'));
  return h(
      'details', {class: 'noprint disclose'}, h('summary', {}, translate('trade_overrule')),
      h('div', {class: 'stack'}, alertBox('attention', translate('trade_disclose_warning')), agreement, button,
        problem));
}

async function fetchDraft(ledger: Ledger, period: string, discloses: boolean): Promise<TradeDraft> {
  const query = new URLSearchParams({period, ...discloses ? {disclose: 'true'} : {}});
  const draft = await ledger.request(`/v1/trade-draft?${query}`).catch((error: unknown) => {
    const isForbidden = error instanceof Refusal && error.reason === 'NOT_A_PARTICIPANT';
    throw isForbidden ? new Refusal(error.reason, '', translate('trade_own_node')) : error;
  }) as unknown as TradeDraft;
  if (draft.events.length === 0) throw new Refusal('ALREADY_REPORTED', 'period', translate('trade_nothing'));
  return draft;
}

/// Asks for the quarter, and shows the drafted report for signing. Calls `done` once it is on the ledger.
export async function startTradeReport(
    ledger: Ledger, place: HTMLElement, kind: EventKind, values: Fields, done: () => void): Promise<void> {
  const schema = await ledger.schema();
  const action = actionLabel(kind.name);
  const title = pageHead(action);
  const preview = async({period, cause}: Fields, discloses: boolean): Promise<void> => {
    const draft = await fetchDraft(ledger, String(period), discloses);
    const events =
        draft.events.map((one) => withoutPrices(schema, one['action'] === kind.name && cause ? {...one, cause} : one));
    const known = await localizedNames(ledger);
    const report = events.find(({action}) => action === kind.name);
    const isHeldBack = draft.flows.some(({status}) => status === 'held_back');
    const explanations = padded(
        statusLegend(draft.flows.map(standingOf)),
        isHeldBack && !discloses ? overrule(() => preview(form.read(), true)) : null);
    const content: Child = [
      card(translate('trade_totals'), [flowTable(draft.flows), explanations]),
      report && card(action, eventTable(schema, kind, withoutZeros(report), known))
    ];
    const warnings = discloses ? [translate('trade_disclose_warning')] : [];
    const {saved} = form;
    await reviewExactEvents(
        ledger, events, {content, warnings, hidesFields: true, hasNoDraft: true, isWide: true, action, saved, done});
  };
  const hidden = [...flowFields, 'exports_to', 'imports_from'];
  const presets = {values, hidden, about: `drafted ${values['period'] ?? ''}`, info: translate('trade_drafted')};
  const form = eventForm(ledger, schema, kind, presets, (filled) => preview(filled.read(), false));
  const byHand = () => {
    const begun = {...values, ...form.typed()};
    const subject = {about: String(begun['period'] ?? ''), earlierAbout: '', follows: form.saved};
    void startEvent(ledger, place, kind.name, {values: begun, ...subject, info: translate('trade_typed')}, done);
  };
  append(
      form.element, h('p', {}, h('button', {type: 'button', class: 'link', click: byHand}, translate('trade_type'))));
  replace(place, h('div', {class: 'narrow stack'}, title, form.element));
  place.querySelector<HTMLElement>('input')?.focus();
}
