// Renders a chain of custody. The standalone verifier bundles this file, so neither it nor its imports may use a node.
import {downloadNote} from '../concerns/download_note';
import {Chain, Share} from '../proof/chain';
import {stonesPath} from '../records/flow_links';
import {Child, h, link, replace} from '../ui/dom';
import {card} from '../ui/layout';
import {translate} from '../words/words';

import {concernCards} from './concern_card';
import {correctionsCard} from './corrections_card';
import {flowDiagram} from './flow_diagram';
import {legendCard} from './legend';
import {chainTable, csvButton} from './link_table';
import {reachFigures, shareTable} from './shares';
import {ChainOptions, placeNames} from './step_texts';
import {IndexedChain, linkVoucherOf, voucherOf} from './steps';

/// Renders the card in which the reader switches between the diagram and the table. A printout has both.
function flowCard(indexed: IndexedChain, options: ChainOptions): HTMLElement {
  const switchView = () =>
      replace(button, translate(element.classList.toggle('as-table') ? 'flow_view_diagram' : 'flow_view_table'));
  const button = h('button', {type: 'button', class: 'link', click: switchView}, translate('flow_view_table'));
  const hasReexports = indexed.chain.steps.some(({side}) => side === 'reexport');
  const element: HTMLElement = card(
      translate(hasReexports ? 'flow_title_onward' : 'flow_title'),
      [flowDiagram(indexed, options), chainTable(indexed, options)],
      [button, csvButton(indexed, options), downloadNote()]);
  element.id = 'chain';
  return element;
}

/// Renders the links to the other records with stones of these origins or zones.
function onwardLinks(shares: Share[], source: 'origin'|'zone', {names}: ChainOptions): HTMLElement {
  const named = shares.filter(({kind}) => kind === source).map(({name}) => name);
  const ids =
      source === 'zone' ? named.filter((name) => name !== 'unknown') : named.flatMap((name) => name.split(' or '));
  const onward = (id: string) => link(stonesPath(source, id), source === 'zone' ? id : placeNames([id], names));
  return h('footer', {class: 'row noprint'}, h('small', {}, translate('stones_follow')), [...new Set(ids)].map(onward));
}

/// Renders the sections of a chain as children for a `.stack`. A page can show only one chain. Throws if the chain has
/// no steps.
export function chainSections(chain: Chain, options: ChainOptions): Child {
  const indexed = new IndexedChain(chain, options.concerns, options.hidesNotes);
  const {shares, steps} = chain;
  const sharesBy = (kind: 'origin'|'voucher'|'zone') => card(translate(`shares_by_${kind}`), [
    shareTable(shares, kind, options.names),
    kind !== 'voucher' && options.hasLinks ? onwardLinks(shares, kind, options) : null
  ]);
  const hasZones = shares.some(({kind, name}) => kind === 'zone' && name !== 'unknown');
  const warnings = steps.flatMap((step) => indexed.warningsOf(step));
  const legend = legendCard(new Set([...steps.map(voucherOf), ...indexed.connections.map(linkVoucherOf)]));
  return [
    concernCards(options),
    options.hidesNotes ? h('p', {class: 'soft'}, translate('reach_hidden')) : reachFigures(shares, warnings),
    flowCard(indexed, options),
    correctionsCard(chain, options),
    h('div', {id: 'shares', class: 'cols'},
      h('div', {class: 'stack'}, sharesBy('origin'), hasZones ? sharesBy('zone') : null),
      h('div', {class: 'stack'}, legend, sharesBy('voucher'))),
  ];
}
