// Summarizes the origins of mixed goods.
import {licenceReservation, shareTable, wholeOf} from '../custody/shares';
import {h} from '../ui/dom';
import {card} from '../ui/layout';
import {percentOf, translate} from '../words/words';

import {Contents} from './contents';

/// Returns null unless the goods have several origins.
export function originsCard({shares, participants, assessment}: Contents): HTMLElement|null {
  if (shares.filter(({kind}) => kind === 'origin').length < 2) return null;
  const mined = shares.find(({kind, name}) => kind === 'reach' && name === 'mine');
  const traced = mined && translate('origins_traced', {share: percentOf(mined.centicarats, wholeOf(shares, 'reach'))});
  const element = card(translate('origins_title'), [
    shareTable(shares, 'origin', participants),
    h('footer', {}, mined && licenceReservation(assessment.concerns),
      h('small', {}, traced, ' ', translate('shares_method')))
  ]);
  element.id = 'origins';
  return element;
}
