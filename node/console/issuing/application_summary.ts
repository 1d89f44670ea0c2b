// Shows what a trader has applied for, and what an officer has changed in it.
import {ApplicationContent} from '../api/office';
import {Fields, Json} from '../proof/wire';
import {basisLabel, isMixedProduction, statedOrigins, territoryName} from '../records/origins';
import {Child, h} from '../ui/dom';
import {card, facts, padded} from '../ui/layout';
import {Column, dataTable} from '../ui/table';
import {amount, carats, dollars, translate, translateName} from '../words/words';

import {amountIn, entriesOf, textOf} from './controls';
import {FormContext} from './form_context';
import {caratsLeft} from './stock';

function formatted(value: Json|undefined, format: (hundredths: number) => string): string {
  const parsed = amountIn(value);
  return parsed === undefined ? translate('not_reported') : format(Number(parsed));
}

/// Like facts(), for texts that users typed. Each keeps its own direction, so that a Latin address reads correctly on
/// an Arabic page.
export function typedFacts(pairs: [string, string][]): HTMLElement {
  return facts(pairs.map(([label, text]) => [label, text && h('bdi', {}, text)]));
}

function partyFacts({countries, names}: FormContext, {event, consignee}: ApplicationContent): [string, string][] {
  const destination = textOf(event['importer']);
  return [
    [translate('list_exporter'), names.ofTrader(textOf(event['exporter_trader']))],
    [translate('destination'), countries.get(destination) ?? destination],
    [translate('consignee_name'), consignee.name],
    [translate('consignee_address'), consignee.address],
    [translate('consignee_trader_id'), textOf(event['importer_trader'])],
  ];
}

function originFacts({countries}: FormContext, event: Fields): [string, string][] {
  const unstated = event['allocated'] ? translate('declared_none') : '';
  const isMixed = isMixedProduction(event);
  const minedIn = textOf(event['mined_origin']);
  return [
    [translate('details_type'), basisLabel(event)],
    [translate('field_mined_origin'), minedIn && territoryName(minedIn, countries)],
    [translate('field_imported_carats'), isMixed ? formatted(event['imported_carats'], carats) : ''],
    [translate('paper_origin'), statedOrigins(event, countries) || unstated],
    [translate('field_zone'), textOf(event['zone'])],
    [translate('field_sources'), event['allocated'] ? translate('allocated_mark') : ''],
  ];
}

function goodsTable(event: Fields): HTMLElement {
  const lines = entriesOf(event['hs']);
  const figure = (label: string, name: string): Column<Fields> => ({
    label,
    cell: (line) => formatted(line[name], amount),
    isNumber: true,
    total: lines.length === 1 ? undefined : formatted(event[name], amount)
  });
  const code: Column<Fields> = {
    label: translate('goods_hs_code'),
    cell: ({hs}) => translateName(textOf(hs)),
    total: lines.length === 1 ? undefined : translate('paper_total'),
    isUnlabelled: true
  };
  return dataTable([code, figure(translate('list_weight'), 'carats'), figure(translate('list_value'), 'usd')], lines);
}

function sourcesTable({stock, isTrader}: FormContext, sources: Fields[], showsBalance: boolean): HTMLElement {
  const lotOf = ({number}: Fields) => stock.lot(textOf(number));
  const owner = (source: Fields) => isTrader ? null : h('small', {}, lotOf(source)?.ownerName);
  const left = (source: Fields) => {
    const lot = lotOf(source);
    return lot && caratsLeft(lot);
  };
  return dataTable(
      [
        {label: translate('stock_lot'), cell: (one) => [textOf(one['number']), owner(one)], isUnlabelled: true},
        ...showsBalance ? [{label: translate('stock_left'), cell: left, isNumber: true}] : [],
        {label: translate('source_weight'), cell: (one) => formatted(one['carats'], amount), isNumber: true},
      ],
      sources);
}

/// Renders the cards of an application. `isOpen` adds what is left of each source, which matters until it is decided.
/// Throws Refusal.
export async function applicationSummary(
    context: FormContext, content: ApplicationContent, isOpen: boolean): Promise<Child> {
  const {event, remark} = content;
  const sources = entriesOf(event['sources']);
  await context.stock.load(sources.map(({number}) => textOf(number)));
  const parcels = h('span', {class: 'soft'}, translate('goods_parcels_count', {parcels: textOf(event['parcels'])}));
  return [
    card(translate('section_parties'), typedFacts(partyFacts(context, content))),
    card(translate('goods'), goodsTable(event), parcels),
    card(
        translate('section_origin'),
        [facts(originFacts(context, event)), sources.length > 0 ? sourcesTable(context, sources, isOpen) : null]),
    remark ? card(translate('application_remark'), padded(h('p', {class: 'remark', dir: 'auto'}, remark))) : null
  ];
}

/// Returns every answer as a label and a text. The origin is left out if named sources decide it.
function answersOf(context: FormContext, content: ApplicationContent): [string, string][] {
  const {event} = content;
  const goods = entriesOf(event['hs'])
                    .map(
                        (line) =>
                            [translateName(textOf(line['hs'])), formatted(line['carats'], carats),
                             formatted(line['usd'], dollars)]);
  const sources = entriesOf(event['sources']).map((one) => [textOf(one['number']), formatted(one['carats'], carats)]);
  const listed = (lines: string[][]) => lines.map((parts) => parts.join(' · ')).join('\n');
  return [
    ...partyFacts(context, content), [translate('goods'), listed(goods)],
    [translate('field_parcels'), textOf(event['parcels'])],
    ...originFacts(
        context,
        sources.length > 0 && !isMixedProduction(event) ? {basis: 'reexport', zone: event['zone'] ?? ''} : event),
    [translate('sources_title'), listed(sources)]
  ];
}

/// Renders the answers that differ between an application and the officer's version, or null if none does.
export function changesCard(context: FormContext, applied: ApplicationContent, edited: ApplicationContent): HTMLElement|
    null {
  const before = new Map(answersOf(context, applied));
  const changed = answersOf(context, edited).filter(([label, text]) => before.get(label) !== text);
  if (changed.length === 0) return null;
  const shown = (text = '') => h('span', {class: 'remark'}, text || translate('application_left_empty'));
  const table = dataTable<[string, string]>(
      [
        {label: translate('application_answer'), cell: ([label]) => h('b', {}, label), isUnlabelled: true},
        {label: translate('application_as_applied'), cell: ([label]) => shown(before.get(label))},
        {label: translate('application_as_edited'), cell: ([, text]) => shown(text)},
      ],
      changed);
  return card(translate('application_changes'), h('div', {id: 'application-changes'}, table));
}
