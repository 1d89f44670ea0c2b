// The scheme's membership at a glance: the participants, the countries that they represent, and the Chair.
import {ColumnName, Row, unlessForbidden} from '../api/ledger';
import {isUnconnected} from '../api/unconnected';
import {Child, h, link} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {count, language, regionName, translate} from '../words/words';

import {headlineFigures, labelOf, partyLink} from './cells';
import {Context} from './context';
import {countriesOf} from './participant_lists';

/// Returns the rows of the table `territories_holders` that apply now, apart from the participants' own codes.
export async function currentTerritories({ledger}: Context): Promise<Row<'territories_holders'>[]> {
  const applies = ({from, to}: Row<'territories_holders'>) =>
      (from === undefined || ledger.hasPassed(from)) && !ledger.hasPassed(to);
  return (await ledger.query('territories_holders')).filter((row) => applies(row) && row['key'] !== row['participant']);
}

/// Renders the countries and territories that a participant represents, or null if it represents only itself. The
/// ledger always has their number, but need not name them.
export function representedCountries(
    participant: Row<'participants'>, territories: Row<'territories_holders'>[]): Child {
  const countries = countriesOf(participant);
  const names = territories.filter((territory) => territory['participant'] === participant['code'])
                    .map(({key}) => regionName(String(key)))
                    .sort((one, other) => one.localeCompare(other, language));
  const values = {count: count(countries), list: names.join(translate('countries_separator'))};
  if (names.length === 0) return countries > 1 ? translate('countries_unnamed', values) : null;
  if (countries === 1) return translate('countries_further', values);
  return translate(names.length < countries ? 'countries_some' : 'countries_all', values);
}

function totals(
    {ledger, observers}: Context, members: Row<'participants'>[], visits: Row<'visits'>[]|undefined): HTMLElement {
  const countries = members.reduce((sum, participant) => sum + countriesOf(participant), 0);
  const visited = visits && {count: count(visits.filter((row) => row['visited']).length), all: count(visits.length)};
  return headlineFigures([
    [translate('list_participants'), count(members.length)],
    [translate('countries_represented'), count(countries)],
    [translate('participants_connected'), count(members.filter((row) => !isUnconnected(row)).length)],
    [
      translate('list_observers'),
      link('/participants?list=observers', count(observers.filter(({left}) => !ledger.hasPassed(left)).length))
    ],
    [translate('visits_made'), visited && link('/reviews', translate('visits_share', visited))],
  ]);
}

function chairCard(context: Context, chair: Row<'chair'>): HTMLElement {
  const holder = (office: ColumnName<'chair'>):
      [string, Child] => [labelOf(office), chair[office] && partyLink(context, String(chair[office]))];
  return card(
      translate('list_chair'),
      facts(
          [holder('chair'), holder('vice_chair'), holder('next_vice_chair'), [labelOf('term'), chair['term'] || null]]),
      link('/scheme?list=groups', translate('list_groups')));
}

export async function membershipOverview(context: Context): Promise<Child> {
  const {ledger, participants} = context;
  const [[chair], territories, visits] =
      await Promise.all([ledger.query('chair'), currentTerritories(context), unlessForbidden(ledger.query('visits'))]);
  const members = participants.filter(
      ({admitted, withdrawn}) =>
          (admitted === undefined || ledger.hasPassed(admitted)) && !ledger.hasPassed(withdrawn));
  const unions = members.flatMap((participant) => {
    const countries = representedCountries(participant, territories);
    return countries ? h('p', {}, partyLink(context, String(participant['code'])), h('br'), countries) : [];
  });
  return [
    totals(context, members, visits),
    h('div', {class: 'cols'}, chair && chairCard(context, chair),
      unions.length > 0 ? card(translate('countries_several'), h('div', {class: 'pad stack'}, unions)) : null)
  ];
}
