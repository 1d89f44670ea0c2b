// Lists the corrections of all records in a chain of custody, with their signers and their main changes.
import {Chain, CorrectedFacts, Correction} from '../proof/chain';
import {h} from '../ui/dom';
import {card} from '../ui/layout';
import {Column} from '../ui/table';
import {carats, day, moment, optionalText, TextKey, translate, translateName} from '../words/words';

import {pagedTable} from './link_table';
import {ChainOptions, placeNames} from './step_texts';

function changeTexts({step, before, after, removedOrigins, widens}: Correction, names: Map<string, string>): string[] {
  const change = <Fact extends keyof CorrectedFacts>(
      fact: Fact, label: TextKey, format: (value: CorrectedFacts[Fact]) => string) => {
    if (before[fact] === after[fact]) return '';
    const shown = (facts: CorrectedFacts) => facts[fact] ? format(facts[fact]) : '–';
    return translate('chain_change', {fact: translate(label), before: shown(before), after: shown(after)});
  };
  const texts = [
    step && translate('chain_change_undone', {step: optionalText(`concern_step_${step}`) ?? step}),
    before.cancelled === after.cancelled ?
        '' :
        translate(after.cancelled ? 'chain_change_cancelled' : 'chain_change_revived'),
    before.allocated === after.allocated ?
        '' :
        translate(after.allocated ? 'chain_sources_allocated' : 'chain_change_tracked'),
    change('state', 'chain_change_state', translateName),
    change('importer', 'chain_change_importer', (code) => placeNames([code], names)),
    change('weightCenticarats', 'chain_change_weight', carats),
    change('receivedCenticarats', 'chain_change_received', carats),
    change('zone', 'shares_zone', String),
    change('licence', 'chain_change_licence', String),
    change('licenceKind', 'chain_change_licence_kind', translateName),
    change('holder', 'chain_change_holder', String),
    change('untilDate', 'chain_change_until', day),
    change('minedDate', 'chain_change_mined', day),
    before.shipDate && after.shipDate && change('shipDate', 'chain_change_shipped', day),
    before.revoked === after.revoked ? '' : translate('chain_change_reinstated'),
    change('origins', 'chain_change_origin_list', (list) => placeNames(list.split('; '), names)),
    removedOrigins.length > 0 ? translate('chain_change_origins', {list: placeNames(removedOrigins, names)}) : '',
  ].filter(Boolean);
  return texts.length > 0 ? texts : [translate(widens ? 'chain_change_sources' : 'chain_change_other')];
}

/// Returns null if there are no corrections.
export function correctionsCard({corrections, steps}: Chain, {names, hasLinks}: ChainOptions): HTMLElement|null {
  if (corrections.length === 0) return null;
  const lines = (texts: string[]) => texts.map((text) => h('div', {}, h('bdi', {}, text)));
  const stepIds = new Set(steps.map(({id}) => id));
  const heading = ({id, kind, record, appliedMs}: Correction) => {
    const name = h('bdi', {}, id);
    const time = h('small', {}, moment(new Date(appliedMs).toISOString()));
    const isOfLost = kind === 'certificate' && !stepIds.has(`certificate/${record}`);
    const note = isOfLost ? h('small', {}, translate('chain_correction_of_lost')) : null;
    return [hasLinks ? h('a', {href: `/correct?id=${encodeURIComponent(id)}`}, name) : name, note, time];
  };
  const columns: Column<Correction>[] = [
    {label: translate('chain_correction'), cell: heading, isUnlabelled: true},
    {label: translate('chain_changes'), cell: (correction) => lines(changeTexts(correction, names))},
    {label: translate('chain_correction_cause'), cell: ({cause}) => lines([cause])},
    {label: translate('chain_correction_signers'), cell: ({signedBy}) => lines(signedBy)},
  ];
  const element = card(translate('chain_corrections'), pagedTable(columns, corrections));
  element.id = 'chain-corrections';
  return element;
}
