// Lists the concerns of all records in a chain of custody, each with the records that have it.
import {Concern, notChecked} from '../concerns/concern';
import {concernPanel} from '../concerns/panel';
import {Child, h} from '../ui/dom';
import {count, translate} from '../words/words';

import {ChainAssessment, wholeAssessment} from './chain_concerns';
import {ChainOptions} from './step_texts';

/// One concern names at most this many records. The diagram and the table mark all of them.
const namedRecordsMax = 12;

function recordsLine(concern: Concern): HTMLElement {
  const {ids} = concern as ChainAssessment['concerns'][number];
  const nameOf = (id: string) =>
      id.replace('trade-note/', '').replace(/^licence\/(.*)/, (_, licence) => translate('chain_licence', {licence}));
  const more = ids.length - namedRecordsMax;
  return h(
      'p', {class: 'chain-concern-records'}, translate('chain_concern_records'), ' ',
      ids.slice(0, namedRecordsMax).map((id, at) => [at > 0 ? ', ' : '', h('b', {}, h('bdi', {}, nameOf(id)))]),
      more > 0 ? [' ', translate('chain_concern_more', {count: count(more)})] : null);
}

/// Renders nothing if every record was checked, and none has a concern.
export function concernCards({concerns, names}: ChainOptions): Child {
  const whole = wholeAssessment(concerns);
  const heading = translate('chain_concerns');
  return [
    concernPanel({...whole, failed: false}, names, {heading, detail: recordsLine}),
    whole.failed ? concernPanel(notChecked, names) : null,
  ];
}
