// The card with a certificate's events, newest first.
import {Row} from '../api/ledger';
import {territoryName} from '../parts/origins';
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

function entry(contents: Contents, step: Row): HTMLElement {
  const {centicarats, cause, on_behalf_of: other, holder = ''} = step;
  return h(
      'li', {}, h('b', {}, capitalized(historyLabel(String(step['event'])))),
      centicarats ? h('p', {}, carats(centicarats)) : null, cause ? h('p', {}, h('q', {dir: 'auto'}, cause)) : null,
      h('small', {}, signer(contents, step)),
      other ? h('small', {},
                translate(
                    'history_on_behalf', {who: territoryName(String(other), contents.participants), office: holder})) :
              null,
      h('small', {}, h('time', {}, moment(step['at']))));
}

export function historyCard(contents: Contents): HTMLElement {
  return card(
      translate('history'), h('ol', {class: 'pad log'}, contents.steps.map((step) => entry(contents, step)).reverse()));
}
