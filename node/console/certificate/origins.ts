// Summarizes where a certificate's goods come from.
import {licenceReservation, shareTable, wholeOf} from '../custody/shares';
import {h} from '../ui/dom';
import {card} from '../ui/layout';
import {percentOf, translate} from '../words/words';

import {Contents} from './contents';

/// Renders the share of the goods that is traced to a mine, or returns null if there is none.
export function tracedShare({shares, assessment}: Contents): HTMLElement|null {
  const mined = shares.find(({kind, name}) => kind === 'reach' && name === 'mine');
  if (!mined) return null;
  const share = percentOf(mined.centicarats, wholeOf(shares, 'reach'));
  return h(
      'div', {id: 'traced'}, h('small', {}, translate('origins_traced', {share})),
      licenceReservation(assessment.concerns));
}

/// Returns null unless the goods have several origins.
export function originsCard({shares, participants}: Contents): HTMLElement|null {
  if (shares.filter(({kind}) => kind === 'origin').length < 2) return null;
  const element = card(
      translate('origins_title'),
      [shareTable(shares, 'origin', participants), h('footer', {}, h('small', {}, translate('shares_method')))]);
  element.id = 'origins';
  return element;
}
