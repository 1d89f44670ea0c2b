// The part of the front page below the certificate check: totals, the network's health, measures, links and the
// operator's contact.
import {Cell, ColumnName, Ledger, Row, Status, unlessForbidden} from '../api/ledger';
import {healthOf, validatorsOf} from '../api/network_health';
import {namesByCode} from '../api/participant_names';
import {isUnconnected} from '../api/unconnected';
import {contactLink} from '../checking/verdict';
import {healthSentence, healthTag} from '../records/health_summary';
import {Child, h, link} from '../ui/dom';
import {card, emptyState, figure} from '../ui/layout';
import {tag} from '../ui/status';
import {count, day, moment, optionalText, regionName, TextKey, translate, translateName} from '../words/words';

type NameOf = (code: Cell) => string;

/// Maximum number of measures on the front page. The page /measures lists all.
const measuresMax = 5;
/// The kinds of measure under which some trade continues.
const partialMeasures = ['monitored_export', 'partial_export'];

function participantsFigure(ledger: Ledger, participants: Row<'participants'>[]): HTMLElement {
  const members = participants.filter((row) => !ledger.hasPassed(row['withdrawn']));
  const unconnected = members.filter(isUnconnected).length;
  return figure(
      'nav_participants', link('/participants', count(members.length)),
      unconnected > 0 ? translate('front_unconnected', {count: count(unconnected)}) : translate('front_connected'));
}

/// Renders the totals of the latest year. A visitor who may not read them gets an explanation, and never a zero.
function totals(rows: Row<'latest_totals'>[]|undefined, participants: HTMLElement): Child {
  const row = rows?.[0];
  if (!row) {
    const published = link('/figures?list=published', translate('front_published'));
    return h(
        'section', {id: 'totals', class: 'card cols'}, h('dl', {class: 'stats'}, participants),
        h('p', {class: 'pad'}, rows ? null : [translate('front_totals_restricted'), ' '], published));
  }
  const year = String(row['year']);
  const linked = (value: Cell) => link(`/figures?list=ledger&year=${year}`, count(value));
  const wholeCarats = (column: ColumnName<'latest_totals'>) => Math.round(Number(row[column]) / 100);
  return h(
      'section', {id: 'totals', class: 'stack'}, h('h2', {}, translate('front_totals', {year})),
      h('dl', {class: 'card stats'},
        figure('front_issued', linked(row['issued']), translate('front_in_transit', {count: count(row['in_transit'])})),
        figure('front_carats', linked(wholeCarats('issued_centicarats')), translate('front_carats_note')),
        figure(
            'front_imports', linked(row['imports']),
            translate('carats_amount', {amount: count(wholeCarats('imported_centicarats'))})),
        participants),
      h('p', {class: 'row'}, link('/flows', translate('flows_title')), '·',
        link('/certificates', translate('nav_certificates'))));
}

function networkCard(status: Status, nameOf: NameOf): HTMLElement {
  const health = healthOf(status);
  const validators = validatorsOf(status);
  if (validators.length === 0)
    return card(translate('front_network'), emptyState(translate('behind', {why: status.why})), healthTag(health));
  const names = (text: TextKey, some: typeof validators) =>
      translate(text, {names: some.map(({participant}) => nameOf(participant)).join(' · ')});
  const offline = validators.filter(({isOnline}) => !isOnline);
  const content = [
    h('dl', {class: 'stats'},
      figure(
          'health_online', translate('health_count', {online: count(health.online), all: count(health.all)}),
          translate('health_needed', {count: count(health.needed)})),
      status.final_height > 0 ? figure('front_last_block', count(status.final_height), moment(status.block_time)) :
                                null),
    h('ul', {class: 'list'},
      h('li', {}, h('p', {}, healthSentence(health)),
        offline.length > 0 ? h('p', {}, h('b', {}, names('front_offline', offline))) : null),
      h('li', {}, h('small', {}, names('front_validators', validators)))),
    h('footer', {}, link('/explorer', translate('front_network_more')))
  ];
  return card(translate('front_network'), content, healthTag(health));
}

function measuresCard(inForce: Row<'measures'>[], nameOf: NameOf): HTMLElement {
  const line = ({id, target, kind, imposed_by: imposer, from, resolution}: Row<'measures'>) => {
    const who = optionalText(`party_${imposer}`) ?? nameOf(imposer);
    return h(
        'li', {},
        h('div', {class: 'row'}, h('b', {}, link(`/record/measure/${id}`, nameOf(target))),
          h('span', {class: 'end'},
            tag(partialMeasures.includes(String(kind)) ? 'attention' : 'blocked', translateName(String(kind))))),
        h('p', {}, optionalText(`effect_${kind}`)),
        h('small', {}, translate('front_basis', {who, day: day(from)}),
          resolution ? [' · ', h('bdi', {}, resolution)] : null));
  };
  return card(
      translate('measures'),
      inForce.length > 0 ? h('ul', {class: 'list'}, inForce.slice(0, measuresMax).map(line)) :
                           emptyState(translate('no_measures')),
      link('/measures', translate('front_measures_all', {count: count(inForce.length)})));
}

function nextSteps({key, hasDocuments}: Ledger): HTMLElement {
  const step = (address: string, title: TextKey, text: TextKey) =>
      h('section', {class: 'card pad'}, h('h2', {}, link(address, translate(title))),
        h('p', {class: 'soft'}, translate(text)));
  return h(
      'div', {class: 'cols onward'}, hasDocuments ? step('/library', 'nav_library', 'front_library_text') : null,
      step('/explorer', 'front_explore', 'front_explore_text'), step('/audit', 'front_audit', 'front_audit_text'),
      step('/verify', 'front_verify', 'front_verify_text'),
      key ? null : step('/signin', 'front_sign_in', 'front_sign_in_text'));
}

/// Renders the contact in the node's settings, or else the one that its participant has published on the ledger.
function operatorCard(status: Status, offices: Row<'contacts_offices'>[], nameOf: NameOf): HTMLElement {
  const published = offices.find(({office}) => office === undefined) ?? offices[0];
  const links = (row: Row<'contacts_offices'>) =>
      (['phone', 'email', 'website'] as const).map((kind) => contactLink(kind, row[kind]));
  const details = status.operator_contact ? h('bdi', {}, status.operator_contact) :
      published                           ? [h('bdi', {}, published['name']), links(published)] :
                                            translate('front_no_contact');
  const content =
      h('div', {id: 'operator', class: 'pad'}, h('p', {}, translate('operated_by', {who: nameOf(status.participant)})),
        h('p', {class: 'contact'}, details));
  return card(translate('front_contact'), content, link('/contacts', translate('nav_contacts')));
}

/// Loads the overview's tables in parallel, and renders it. Throws Refusal.
export async function overview(ledger: Ledger): Promise<Child> {
  const {status} = ledger;
  const [participants, measures, latest, offices] = await Promise.all([
    ledger.query('participants'), ledger.query('measures', {order: '-from'}),
    unlessForbidden(ledger.query('latest_totals')),
    status.operator_contact ? [] : unlessForbidden(ledger.query('contacts_offices', {participant: status.participant}))
  ]);
  const known = namesByCode(participants);
  const nameOf: NameOf = (code) => known.get(String(code)) ?? regionName(String(code));
  const inForce = measures.filter((row) => !ledger.hasPassed(row['to']));
  return [
    totals(latest, participantsFigure(ledger, participants)),
    h('div', {class: 'cols'}, networkCard(status, nameOf), measuresCard(inForce, nameOf)), nextSteps(ledger),
    operatorCard(status, offices ?? [], nameOf)
  ];
}
