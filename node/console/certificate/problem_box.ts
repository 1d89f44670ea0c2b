// The one box that a certificate with an open stop or check has: the matter, who must act, and the buttons.
import {Ledger} from '../api/ledger';
import {recordList} from '../checking/border_check';
import {Concern, concernText, concernTitle, Names, withCompanies} from '../concerns/concern';
import {concernLine, levelTone, uncheckedLine} from '../concerns/panel';
import {isCertificateId} from '../formats/codes';
import {proposalDetails} from '../records/correction_status';
import {Child, h, link, withWholeIds} from '../ui/dom';
import {alertBox} from '../ui/status';
import {moment, translate} from '../words/words';

import {Contents} from './contents';
import {remarkOf, responseButton} from './disagreements';
import {openConcerns, stepsFooter} from './next_steps';

/// Renders the facts that belong to a concern, but are not part of it.
function detailOf(ledger: Ledger, contents: Contents, concern: Concern, done: () => void): Child {
  const {code, source, values} = concern;
  const {certificate, checked, actions: {corrections}} = contents;
  if (source)
    return isCertificateId(source) ? h('p', {}, link(`/certificate/${source}`, translate('concerns_view_source'))) :
                                     null;
  if (code === 'presented_twice') return recordList(checked ?? {});
  const proposal = code === 'correction_pending' && corrections?.pending.find(({id}) => id === values['correction']);
  if (proposal) return proposalDetails(proposal, contents);
  // The response to the worst concern is the main button.
  const remark = concern !== openConcerns(contents)[0] && remarkOf(contents, concern);
  if (remark) return h('p', {}, responseButton(ledger, remark, 'link', done));
  const {contest_responded: time, contest_response: response} = certificate;
  if (code !== 'contested' || !time) return null;
  return h('p', {}, translate('contest_responded', {time: moment(time)}), ' ', h('q', {dir: 'auto'}, response));
}

function headline(concern: Concern, names: Names): HTMLElement {
  const {code, level} = concern;
  const title = withWholeIds(concernTitle(concern));
  return h(
      'div', {class: level, 'data-concern': code},
      h('h2', {}, level === 'stop' ? [translate('concerns_heading_stop'), ': '] : null, title),
      h('p', {}, withWholeIds(concernText(concern, names))));
}

/// Returns null if no stop or check is open. Calls `done` after the officer has responded to a trader.
export function problemBox(ledger: Ledger, contents: Contents, buttons: Child, done: () => void): HTMLElement|null {
  const [worst, ...others] = openConcerns(contents);
  if (!worst) return null;
  const names = withCompanies(contents.participants, contents.companies);
  const detail = (concern: Concern) => detailOf(ledger, contents, concern, done);
  const tone = levelTone(worst.level);
  return h(
      'section', {class: `card problem ${tone}`},
      alertBox(
          tone, headline(worst, names), detail(worst), others.map((one) => [concernLine(one, names), detail(one)]),
          uncheckedLine(contents.assessment)),
      stepsFooter(ledger, contents, buttons));
}
