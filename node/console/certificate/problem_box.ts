// The panel with a certificate's open concerns, and the buttons that deal with them.
import {Ledger} from '../api/ledger';
import {recordList} from '../checking/border_check';
import {Concern, concernTitle, withCompanies} from '../concerns/concern';
import {concernPanel} from '../concerns/panel';
import {isCertificateId} from '../formats/codes';
import {startEvent} from '../signing/event_workflow';
import {Child, h} from '../ui/dom';
import {openStep} from '../ui/step';
import {moment, translate} from '../words/words';

import {Contents} from './contents';

/// Returns the worst concern and the action that holds the goods, if that concern is a stop and the user can hold them.
export function holdOffer({certificate, assessment: {concerns: [worst]}, actions: {actions}}: Contents) {
  if (certificate['state'] === 'held') return undefined;
  const hold = actions.find(({event}) => event === 'receipt.hold');
  return worst?.level === 'stop' && hold ? {stop: worst, hold} : undefined;
}

/// Renders the facts that belong to a concern, but are not part of it.
function detailOf({certificate, checked}: Contents, {code, source}: Concern): Child {
  if (source) return null;
  if (code === 'presented_twice') return recordList(checked ?? {});
  if (code === 'disputed') return h('p', {}, translate('dispute_waiting'));
  const {contest_responded: time, contest_response: response} = certificate;
  if (code !== 'contested' || !time) return null;
  return h('p', {}, translate('contest_responded', {time: moment(time)}), ' ', h('q', {dir: 'auto'}, response));
}

/// Returns true for an attached note that needs no check, and that the history shows. The history lacks the notes of a
/// lost predecessor, and those that the tables do not have yet.
function isOnlyHistory({attachedNotes}: Contents, {code, level, party, values}: Concern): boolean {
  return code === 'note_attached' && level === 'note' &&
      attachedNotes.some(({by, text}) => by === party && text === values['message']);
}

/// Calls `done` once the goods are on hold.
export function concernsCard(ledger: Ledger, contents: Contents, done: () => void): HTMLElement|null {
  const {assessment, participants, companies} = contents;
  const offer = holdOffer(contents);
  const action = (concern: Concern): Child => {
    const {source} = concern;
    if (source && isCertificateId(source))
      return h('a', {href: `/certificate/${source}`, class: 'btn noprint'}, translate('concerns_view_source'));
    if (concern !== offer?.stop) return null;
    const {hold} = offer;
    const presets = {...hold, values: {...hold.values, cause: concernTitle(concern)}, hidden: ['number']};
    const click = () => void startEvent(ledger, openStep(), hold.event, presets, done);
    return h('button', {type: 'button', class: 'primary noprint', click}, translate('batch_hold'));
  };
  const concerns = assessment.concerns.filter((concern) => !isOnlyHistory(contents, concern));
  return concernPanel(
      {...assessment, concerns}, withCompanies(participants, companies),
      {detail: (concern) => detailOf(contents, concern), action});
}
