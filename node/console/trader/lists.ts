// The lists on a trader's page "My shipments".
import {CompanyNames, Side} from '../api/company_names';
import {correctionPage} from '../api/corrections';
import {Cells, Ledger, Row} from '../api/ledger';
import {Application, Remark} from '../api/office';
import {chipsIfAny} from '../concerns/chips';
import {hasStop} from '../concerns/concern';
import {Assessments} from '../concerns/load';
import {applicationLink, applicationTag, applicationWeight, lostRevisionNote} from '../records/applications';
import {certificateLink, stateTag} from '../records/certificate_link';
import {importDate} from '../records/facts';
import {wholeWords} from '../records/whole_words';
import {startEvent} from '../signing/event_workflow';
import {choiceInAddress, numberInAddress} from '../ui/address';
import {Child, h, link} from '../ui/dom';
import {icon} from '../ui/icons';
import {card, countBadge, emptyState} from '../ui/layout';
import {redraw} from '../ui/router';
import {alertBox, tag} from '../ui/status';
import {openStep} from '../ui/step';
import {Column, dataTable} from '../ui/table';
import {carats, count, day, TextKey, translate, translateCount} from '../words/words';

import {awaitsConfirmation, currentState, Excerpt, needsChanges, Part, Shipment} from './shipments';

/// What the lists need besides their rows.
export interface ListContext {
  ledger: Ledger;
  companies: CompanyNames;
  countries: Map<string, string>;
  discrepancies: Remark[];
  assessments: Assessments;
}

/// A list of finished items shows this many rows. If the URL's parameter `all` names it, it shows pages of `pageRows`.
const recentRowsMax = 5;
const pageRows = 100;
const pagedLists = ['applications', 'received', 'sent', 'ended'];

/// Returns the part to show of the list with this id. Throws UnreadableAddress.
export function shownPart(id: string): Part {
  const offset = numberInAddress('offset') ?? 0;
  return choiceInAddress('all', pagedLists) === id ? {offset, limit: pageRows} : {offset: 0, limit: recentRowsMax};
}

/// Renders the links to the rest of a list of `total` rows, of which the page shows `shown`.
function furtherRows(id: string, shown: number, total: number): Child {
  const {offset, limit} = shownPart(id);
  if (shown === total) return null;
  if (limit === recentRowsMax) return link(`/my?all=${id}`, translate('my_view_all', {count: count(total)}));
  const turn = (text: TextKey, first: number) => link(`/my?all=${id}&offset=${Math.max(0, first)}`, translate(text));
  return [
    offset > 0 ? turn('table_earlier', offset - limit) : null,
    offset + shown < total ? turn('table_more', offset + limit) : null
  ];
}

/// Renders a card with the `shown` rows of a list of `total` rows, or with `empty` if there are none.
function listCard<Item>(
    id: string, title: TextKey, columns: Column<Item>[], shown: Item[], total: number, empty?: HTMLElement): Child {
  if (total === 0 && !empty) return null;
  const element = card(
      [translate(title), total > 0 ? [' ', countBadge(total)] : null], total > 0 ? dataTable(columns, shown) : empty,
      furtherRows(id, shown.length, total));
  element.id = id;
  element.classList.add('trader-list');
  return element;
}

/// Returns "From: Sample Gems NV, India". It omits the company if the node does not know its name.
export function partnerText(
    {companies, countries}: Pick<ListContext, 'companies'|'countries'>, shipment: Shipment, side: Side): string {
  const country = countries.get(String(shipment[side])) ?? String(shipment[side]);
  const company = companies.details(shipment, side)?.name;
  if (!company) return translate(side === 'exporter' ? 'queue_from' : 'queue_to', {country});
  return translate(side === 'exporter' ? 'my_from_company' : 'my_to_company', {company, country});
}

/// Without `partner`, each row names the side that is not the trader's.
function shipmentColumn(context: ListContext, partner?: Side): Column<Shipment> {
  const sideOf = (row: Shipment) =>
      partner ?? (row['importer'] === context.ledger.key?.party ? 'exporter' : 'importer');
  const cell =
      (row: Shipment) => [certificateLink(row['number']), h('small', {}, partnerText(context, row, sideOf(row)))];
  return {label: translate('my_shipment'), cell, isUnlabelled: true};
}

function weightColumn<Name extends string>(label: TextKey, column: Name): Column<Cells<Name>> {
  return {label: translate(label), cell: (row) => carats(row[column]), isNumber: true};
}

function sealsColumn(): Column<Row<'parcels'>> {
  const cell = (row: Row<'parcels'>) =>
      [wholeWords(row['seals']), h('small', {}, translateCount('my_parcels', Number(row['parcels'])))];
  return {label: translate('list_seals'), cell};
}

/// Renders a shipment's state, a link to its latest correction, and the discrepancy that the trader has reported.
export function statusTags({ledger, discrepancies}: Pick<ListContext, 'ledger'|'discrepancies'>, row: Shipment): Child {
  const state = currentState(ledger, row);
  const awaitsOffice = row['acknowledgement_at'] && (state === 'shipped' || state === 'arrived');
  const isReported = discrepancies.some(({number}) => number === row['number']);
  return h(
      'span', {class: 'shipment-tags'}, awaitsOffice ? tag('waiting', translate('my_awaits_office')) : stateTag(state),
      isReported ? tag('attention', translate('my_discrepancy_reported')) : null,
      row['last_correction'] ?
          link(correctionPage(String(row['last_correction'])), tag('progress', translate('step_cert_correct'), 'pen')) :
          null);
}

function statusColumn(context: ListContext): Column<Shipment> {
  return {
    label: translate('record_state'),
    cell: (row) => [statusTags(context, row), chipsIfAny(context.assessments(String(row['number'])))]
  };
}

function actionColumn<Item>(cell: (row: Item) => Child): Column<Item> {
  const label = translate('list_action');
  return {label, header: h('span', {class: 'sr'}, label), cell, isNumber: true, isUnlabelled: true};
}

const reportLink = ({number}: Shipment, text: TextKey) => link(`/my/${number}`, translate(text));

export function receiptLink({number}: Shipment, style?: string): HTMLElement {
  return h('a', {href: `/paper/${number}?receipt`, class: style}, icon('download'), translate('my_download_receipt'));
}

export function toConfirmList(context: ListContext, rows: Row<'parcels'>[]): Child {
  const first = rows.find((row) => !hasStop(context.assessments(String(row['number']))));
  const confirm = (row: Shipment) =>
      h('a', {href: `/my/${row['number']}`, class: row === first ? 'btn primary' : 'btn'}, translate('my_confirm'));
  const columns = [
    shipmentColumn(context, 'exporter'), weightColumn('my_declared', 'weight_centicarats'), sealsColumn(),
    statusColumn(context), actionColumn(confirm)
  ];
  return listCard('to-confirm', 'my_to_confirm', columns, rows, rows.length);
}

export function incomingList(context: ListContext, rows: Row<'parcels'>[]): Child {
  const action = (row: Shipment) => row['acknowledgement_at'] ?
      reportLink(row, 'my_view_report') :
      link(`/certificate/${row['number']}`, translate('my_track'));
  const columns = [
    shipmentColumn(context, 'exporter'), weightColumn('my_declared', 'weight_centicarats'), sealsColumn(),
    statusColumn(context), actionColumn(action)
  ];
  return listCard('incoming', 'my_incoming', columns, rows, rows.length, emptyState(translate('my_incoming_empty')));
}

export function receivedList(context: ListContext, {rows, total}: Excerpt): Child {
  const columns = [
    shipmentColumn(context, 'exporter'), weightColumn('field_measured_carats', 'received_centicarats'),
    {label: translate('field_receipt_date'), cell: (row: Shipment) => day(importDate(row))}, statusColumn(context),
    actionColumn((row: Shipment) => h('div', {class: 'links'}, receiptLink(row), reportLink(row, 'my_view_figures')))
  ];
  const empty = emptyState(translate('my_received_empty'));
  return listCard('received', 'my_received', columns, rows, total, empty);
}

function plainColumns(context: ListContext, partner?: Side): Column<Shipment>[] {
  return [
    shipmentColumn(context, partner), weightColumn('my_declared', 'weight_centicarats'),
    {label: translate('my_issued_on'), cell: (row) => day(row['issue_date'] ?? row['issued'])}, statusColumn(context),
    actionColumn(() => '')
  ];
}

/// Renders the results of a search, which can be imports and exports in any state.
export function matchesTable(
    context: ListContext, rows: Shipment[], referencesOf: (row: Shipment) => string[]): HTMLElement {
  const shipment = shipmentColumn(context);
  const cell = (row: Shipment) => [shipment.cell(row), referencesOf(row).map((text) => h('small', {}, text))];
  const action = (row: Shipment) => {
    if (row['importer'] !== context.ledger.key?.party) return '';
    return row['received'] ? receiptLink(row) : awaitsConfirmation(row) ? reportLink(row, 'my_confirm') : '';
  };
  return dataTable([{...shipment, cell}, ...plainColumns(context).slice(1, -1), actionColumn(action)], rows);
}

/// Lists those of `rows` for which the node reports a stop, and says so if the stock has more lots under embargo.
export function stoppedList(context: ListContext, rows: Shipment[], hasMoreEmbargoed: boolean): Child {
  const stopped = rows.filter((row) => hasStop(context.assessments(String(row['number']))));
  return [
    hasMoreEmbargoed ?
        alertBox(
            'attention', translate('my_more_embargoed'), ' ', link('/stock?list=lots', translate('nav_my_stock'))) :
        null,
    listCard('stopped', 'my_stopped', plainColumns(context), stopped, stopped.length)
  ];
}

export function sentList(context: ListContext, {rows, total}: Excerpt): Child {
  return listCard('sent', 'my_sent', plainColumns(context, 'importer'), rows, total);
}

export function endedList(context: ListContext, {rows, total}: Excerpt): Child {
  return listCard('ended', 'my_ended', plainColumns(context, 'exporter'), rows, total);
}

/// Returns the open applications first, followed by the latest others.
export function shownApplications(all: Application[]): Application[] {
  const isOpen = (one: Application) => one.state === 'submitted' || needsChanges(one);
  const {offset, limit} = shownPart('applications');
  return [...all.filter(isOpen), ...all.filter((one) => !isOpen(one)).slice(offset, offset + limit)];
}

/// `states` has the states of the shown applications' certificates.
export function applicationList({countries}: ListContext, all: Application[], states: Map<number, string>): Child {
  const shown = shownApplications(all);
  const destination = ({event, consignee}: Application) => {
    const country = countries.get(String(event['importer'])) ?? '';
    return translate(consignee.name ? 'my_to_company' : 'queue_to', {company: consignee.name, country});
  };
  const weight = (one: Application) => {
    const centicarats = applicationWeight(one);
    return centicarats === undefined ? translate('not_reported') : carats(centicarats);
  };
  const name = (one: Application) =>
      [applicationLink(one), h('small', {}, destination(one)),
       lostRevisionNote(one) ?? (one.reason ? h('small', {}, one.reason) : null)];
  const open = (one: Application) =>
      link(`/application/${one.id}`, translate(needsChanges(one) ? 'my_change_application' : 'my_view_application'));
  const columns: Column<Application>[] = [
    {label: translate('list_application'), cell: name, isUnlabelled: true},
    {label: translate('field_carats'), cell: weight, isNumber: true},
    {label: translate('list_submitted'), cell: ({submitted}) => day(submitted)},
    {label: translate('record_state'), cell: ({id, state}) => applicationTag(state, states.get(id))}, actionColumn(open)
  ];
  const empty = emptyState(translate('my_applications_empty'), link('/apply', translate('apply_title')));
  return listCard('applications', 'queue_applications', columns, shown, all.length, empty);
}

export function purchaseList({ledger}: ListContext, notes: Row<'trade_notes'>[]): Child {
  const sign = ({id}: Row<'trade_notes'>) => {
    const presets = {values: {id: String(id)}, hidden: ['id']};
    const click = () => void startEvent(ledger, openStep(), 'purchase.sign', presets, redraw);
    return h('button', {type: 'button', 'data-event': 'purchase.sign', click}, translate('do_purchase_sign'));
  };
  const columns: Column<Row<'trade_notes'>>[] = [
    {label: translate('my_purchase'), cell: ({id}) => h('b', {}, id), isUnlabelled: true},
    weightColumn('field_carats', 'weight_centicarats'),
    {label: translate('my_recorded_on'), cell: ({noted}) => day(noted)}, actionColumn(sign)
  ];
  return listCard('purchases', 'my_bought', columns, notes, notes.length);
}
