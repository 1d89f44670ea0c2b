// Summarizes the origins of a certificate's goods, and links to the chain of custody.
import {licenceReservation, shareTable, wholeOf} from '../custody/shares';
import {h} from '../ui/dom';
import {icon} from '../ui/icons';
import {card} from '../ui/layout';
import {percentOf, translate} from '../words/words';

import {Contents} from './contents';

export function originsCard({certificate, shares, participants, assessment}: Contents): HTMLElement {
  const mined = shares.find(({kind, name}) => kind === 'reach' && name === 'mine');
  const notes = [
    mined ? translate('origins_traced', {share: percentOf(mined.centicarats, wholeOf(shares, 'reach'))}) : '',
    shares.length > 0 ? translate('shares_method') : '',
    translate('origins_chain_text'),
  ];
  const view = h(
      'a', {class: 'btn', href: `/custody/${certificate['number']}`}, translate('origins_view_chain'), icon('forward'));
  const element = card(
      translate('origins_title'),
      [
        shares.length > 0 ? shareTable(shares, 'origin', participants) : null,
        h('footer', {}, mined && licenceReservation(assessment.concerns), h('small', {}, notes.join(' ')))
      ],
      view);
  element.id = 'origins';
  return element;
}
