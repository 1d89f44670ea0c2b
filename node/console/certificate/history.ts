// The card with a certificate's events, newest first.
import {Row} from '../api/ledger';
import {territoryName} from '../records/origins';
import {Child, h, link} from '../ui/dom';
import {card} from '../ui/layout';
import {capitalized, carats, historyLabel, moment, translate} from '../words/words';

import {Contents} from './contents';

function signer({participants, officers, companies, certificate}: Contents, step: Row): Child {
  const {by, holder, public_key: key} = step;
  const side = (['exporter', 'importer'] as const)
                   .find((one) => holder && by === certificate[one] && holder === certificate[`${one}_trader`]);
  const officer = officers.get(String(key));
  return [
    territoryName(String(by), participants),
    holder && holder !== by ? [' · ', h('bdi', {}, side ? companies.of(certificate, side) : holder)] : null,
    officer && !side ? [' · ', link(`/record/key/${key}`, officer)] : null
  ];
}

function entry(contents: Contents, step: Row, label: string): HTMLElement {
  const {centicarats, cause, on_behalf_of: other, holder = ''} = step;
  return h(
      'li', {}, h('b', {}, capitalized(label)), centicarats ? h('p', {}, carats(centicarats)) : null,
      cause ? h('p', {}, h('q', {dir: 'auto'}, cause)) : null, h('small', {}, signer(contents, step)),
      other ? h('small', {},
                translate(
                    'history_on_behalf', {who: territoryName(String(other), contents.participants), office: holder})) :
              null,
      h('small', {}, h('time', {}, moment(step['at']))));
}

export function historyCard(contents: Contents): HTMLElement {
  const {steps, duplicateReports, duplicateAnswers} = contents;
  // The reports of a duplicate and their answers are in the number's incident record, and not in the certificate's.
  const all = [
    ...steps.map((step) => ({step, label: historyLabel(String(step['event']))})),
    ...duplicateReports.map(
        ({reporter, goods, at}) => ({step: {by: reporter, cause: goods, at}, label: translate('history_duplicate')})),
    ...duplicateAnswers.map(
        ({by, text, at}) => ({step: {by, cause: text, at}, label: translate('history_duplicate_answer')}))
  ];
  const timeOf = ({step}: {step: Row}) => Date.parse(String(step['at']));
  all.sort((one, other) => timeOf(one) - timeOf(other)).reverse();
  return card(
      translate('history'), h('ol', {class: 'pad log'}, all.map(({step, label}) => entry(contents, step, label))));
}
