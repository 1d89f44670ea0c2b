// The erasures, with how far the node has removed each from its files.
import {Ledger} from '../api/ledger';
import {pause} from '../api/log_stream';
import {Erasure, erasures} from '../api/privacy';
import {Child, h, replace} from '../ui/dom';
import {updatePage} from '../ui/failures';
import {card} from '../ui/layout';
import {navigationSignal} from '../ui/router';
import {tag} from '../ui/status';
import {dataTable} from '../ui/table';
import {day, moment, translate} from '../words/words';

const pollMs = 2_000;

function subjectOf({kind, subject}: Erasure): string {
  if (kind === 'key') return translate('erased_person', {subject: subject.slice(0, 8)});
  return translate(`erased_${kind}`, {subject: kind === 'retention' ? day(subject) : subject});
}

function stateOf({state, files}: Erasure): Child {
  if (state === 'complete') return tag('done', translate('erasure_complete'));
  return [
    tag('attention', translate('erasure_unfinished')),
    h('p', {}, translate(`erasure_${state}`), ' ', h('bdi', {}, files))
  ];
}

const table = (rows: Erasure[]) => dataTable<Erasure>(
    [
      {label: translate('activity_subject'), cell: subjectOf},
      {label: translate('activity_time'), cell: ({at}) => moment(at)},
      {label: translate('erasure_state'), cell: stateOf},
    ],
    rows);

/// Returns a card that updates itself until all erasures are complete, or null if there are none.
export async function erasureList(ledger: Ledger): Promise<Child> {
  const signal = navigationSignal();
  let shown = await erasures(ledger);
  const place = h('div', {id: 'erasures', 'aria-live': 'polite'}, table(shown));
  const update = async () => {
    const latest = await erasures(ledger);
    if (JSON.stringify(latest) !== JSON.stringify(shown)) replace(place, table(latest));
    shown = latest;
  };
  const follow = async () => {
    while (shown.some(({state}) => state !== 'complete')) {
      await pause(pollMs, signal);
      if (signal.aborted) return;
      await updatePage(update).catch(() => undefined);  // it reports the failure above the page
    }
  };
  void follow();
  return shown.length > 0 ? card(translate('erasures_title'), place) : null;
}
