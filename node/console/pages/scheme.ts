// The page of open matters between participants: motions, meetings, review visits, action plans and recommendations.
// Each links to its record, where the user can act on it.
import {Ledger, Row, tablePage} from '../api/ledger';
import {localizedNames} from '../parts/check';
import {Child, h, link, replace} from '../ui/dom';
import {day, TextKey, translate, translateName} from '../words/words';

/// The page's sections, in order. Each entry has the record type, the heading, and the table that lists all records of
/// that type.
const sections: [string, TextKey, string][] = [
  ['motion', 'scheme_motions', 'motions'],
  ['meeting', 'scheme_meetings', 'meetings'],
  ['review', 'scheme_reviews', 'reviews'],
  ['indication', 'scheme_indications', 'indications'],
  ['plan', 'scheme_plans', 'plans'],
  ['recommendation', 'scheme_recommendations', 'recommendations'],
  ['application', 'scheme_applications', 'applications'],
];

const openMax = 1000;

/// Formats a motion's subject. A motion that carries an event has a generated subject such as "monitored_export:AE".
function subjectOf(text: string): string {
  const [, kind = '', about = ''] = /^([a-z_]+):(.*)$/.exec(text) ?? [];
  return kind ? `${translateName(kind)} ${about}` : text;
}

function line(row: Row, known: Map<string, string>): HTMLElement {
  const {record, id, participant, state, text, due, given, needed} = row;
  const parts: Child[] = [
    participant ? known.get(String(participant)) ?? String(participant) : null,
    text ? h('bdi', {}, subjectOf(String(text))) : null,
    translateName(String(state)),
    needed ? translate('scheme_supports', {given: Number(given), needed: Number(needed)}) : null,
    due ? translate(state === 'adopted' ? 'scheme_lapses' : 'due', {day: day(String(due))}) : null,
  ];
  return h(
      'li', {}, link(`/record/${record}/${id}`, String(id)),
      h('small', {}, parts.filter(Boolean).map((part, at) => [at > 0 ? ' · ' : '', part])));
}

export async function showScheme(ledger: Ledger, page: HTMLElement): Promise<void> {
  const [rows, known] =
      await Promise.all([ledger.query('matters', {order: 'due', limit: openMax}), localizedNames(ledger)]);
  const part = ([record, heading]: [string, TextKey, string]) => {
    const open = rows.filter((row) => row['record'] === record);
    if (open.length === 0) return null;
    return h(
        'section', {}, h('h2', {}, translate(heading)),
        h('ul', {class: 'duties'}, open.map((row) => line(row, known))));
  };
  replace(
      page, h('h1', {}, translate('nav_scheme')),
      h('p', {class: 'soft'}, translate(rows.length > 0 ? 'scheme_text' : 'scheme_none')), sections.map(part),
      h('h2', {}, translate('scheme_all')),
      h('p', {},
        sections.map(([, heading, table], at) => [at > 0 ? ' · ' : '', link(tablePage(table), translate(heading))])));
}
