// The notice above a page that relies on the office's records, after those were restored or lost.
import {Gap} from '../api/office';
import {h} from '../ui/dom';
import {alertBox} from '../ui/status';
import {moment, translate} from '../words/words';

const noticeId = 'record-gaps';

/// Replaces the notice. An empty list removes it.
export function showGaps(gaps: Gap[]): void {
  document.getElementById(noticeId)?.remove();
  if (gaps.length === 0) return;
  const line = ({from, to}: Gap) =>
      h('p', {},
        h('b', {},
          from ? translate('records_restored', {from: moment(from), to: moment(to)}) :
                 translate('records_lost', {time: moment(to)})));
  const box = alertBox('attention', gaps.map(line), h('p', {}, translate('records_gap_advice')));
  document.querySelector('main')?.before(h('div', {id: noticeId, class: 'wrap noprint'}, box));
}
