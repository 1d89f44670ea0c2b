// An office's to-do page: its pending duties, most urgent first, each linked to the page that completes it.
import {Ledger, Query, Refusal, Row, tablePage} from '../api/ledger';
import {registerUpload} from '../bulk/register';
import {certificateLink} from '../parts/certificate_link';
import {localizedNames} from '../parts/check';
import {wasUnconnected} from '../parts/connection';
import {Draft, dropDraft, sharedDrafts} from '../parts/drafts';
import {openDraft} from '../parts/event_workflow';
import {csvButton} from '../parts/table_view';
import {h, link, replace} from '../ui/dom';
import {actionLabel, amount, count, day, dutyHeading, moment, TextKey, translate} from '../words/words';

/// Renders a link to the subject of a duty (a pending task): a record, a certificate, or the form for filing a report.
function aboutLink(duty: Row): HTMLElement {
  const about = String(duty['about']);
  if (duty['duty'] === 'handover' || duty['event'] === 'key.viewing') return link(`/events/${duty['event']}`, about);
  if (duty['event'] === 'stats.prove') {
    const quarter = about.split('-').pop() ?? '';  // the subject is a total, such as BW-export-2007Q2
    return link(`/events/stats.trade/${quarter}`, quarter);
  }
  if (duty['record']) return link(`/record/${duty['record']}/${about}`, about);
  const isReport = String(duty['duty']).startsWith('report of ');
  return isReport ? link(`/events/${duty['event']}/${about}`, about) : certificateLink(about);
}

/// The explanation below the heading of a duty whose name does not tell the user what to do.
const advice: Partial<Record<string, TextKey>> = {
  'confirmation to request': 'advice_confirmation_to_request',
  'contest to answer': 'advice_contest_to_answer',
  'discrepancy': 'advice_discrepancy',
  'exports to prove': 'advice_to_prove',
  'imports to prove': 'advice_to_prove',
  'key assigned': 'advice_key_assigned',
  'presented twice': 'advice_presented_twice',
  'recovery key change': 'advice_recovery_key_change',
  'to attest': 'advice_to_attest',
  'value does not open': 'advice_value_does_not_open',
  'viewing key to register': 'advice_viewing_key_to_register',
  'viewing key to renew': 'advice_viewing_key_to_renew',
  'withdrawal': 'advice_withdrawal',
  'write quota': 'advice_write_quota',
};
/// The duties whose remarks quote a party. The node writes all other remarks in English, so they are not shown.
const quotingDuties =
    ['contest to answer', 'dispute', 'key to approve', 'motion about you', 'decision about you', 'withdrawal'];

function adviceOn(duty: string): HTMLElement|null {
  const text = advice[duty];
  return text ? h('p', {class: 'soft'}, translate(text)) : null;
}

/// Returns the conditions that select the signed-in key's duties, and the number of duties of each kind. An office gets
/// only its own work.
export async function dutyCounts(ledger: Ledger): Promise<{conditions: Query, sums: Row[]}> {
  const {key} = ledger;
  const counted = async (conditions: Query) =>
      ({conditions, sums: await ledger.query('today', {...conditions, sums: 'duty'})});
  if (key?.kind !== 'body') return counted(key ? {participant: key.party} : {});
  // The local console may relay to a node of an older release, which rejects the condition `office`.
  return counted({participant: key.party, office: key.holder}).catch((error: unknown) => {
    if (error instanceof Refusal && error.reason === 'BAD_REQUEST') return counted({participant: key.party});
    throw error;
  });
}

/// Maximum number of duties listed, by due date. The rest are available in the table view.
const listedMax = 500;
/// A group with this many duties or more starts collapsed.
const openMax = 30;

/// Renders the duties (pending tasks), grouped by kind. `sums` has the number of duties of each kind. The parameter
/// `beside` names the column shown next to each duty: the other party, or the responsible participant if the user is
/// not signed in.
function duties(rows: Row[], sums: Row[], query: Query, beside: 'partner'|'participant'): HTMLElement {
  const counts = new Map(sums.map((row) => [String(row['duty']), Number(row['rows'])]));
  const named = new Set([...rows.map((row) => String(row['duty'])), ...counts.keys()]);
  const groups = [...named].map((duty): [string, Row[]] => [duty, rows.filter((row) => row['duty'] === duty)]);
  return h(
      'div', {},
      groups.map(
          ([duty, group]) =>
              h('details', {open: group.length < openMax},
                h('summary', {}, dutyHeading(duty), ' ',
                  h('span', {class: 'count'}, count(counts.get(duty) ?? group.length))),
                adviceOn(duty), h('ul', {class: 'duties'}, group.map((row) => {
                  const due = String(row['due'] ?? '');
                  const late = Number(row['days_late'] ?? 0) > 0;
                  return h(
                      'li', {}, aboutLink(row), row[beside] ? h('small', {}, ` ${row[beside]}`) : '',
                      quotingDuties.includes(duty) && row['remarks'] ? h('small', {}, h('bdi', {}, row['remarks'])) :
                                                                       null,
                      due ? h('span', {class: late ? 'late' : 'due'},
                              translate(late ? 'overdue' : 'due', {day: day(due)})) :
                            null);
                })),
                group.length < (counts.get(duty) ?? 0) ?
                    link(tablePage('today', {...query, duty}), translate('table_more')) :
                    null)));
}

/// Renders links to the pages that confirm or ship several certificates at once. A link appears only if at least two
/// certificates are waiting for that step.
function batchLinks(sums: Row[]): HTMLElement {
  const waiting = (duties: string[]) =>
      sums.filter((row) => duties.includes(String(row['duty']))).reduce((all, row) => all + Number(row['rows']), 0);
  const begin = (event: string, duties: string[]) => waiting(duties) < 2 ?
      null :
      h('a', {href: `/several/${event}`, class: 'btn primary'},
        translate('several_begin', {what: actionLabel(event, '')}));
  return h('p', {class: 'row'}, begin('receipt.confirm', ['to arrive', 'to confirm']), begin('cert.ship', ['to ship']));
}

/// For an importing office, renders the link to the page that records a printed certificate. Returns null if all
/// participants have always used the ledger.
async function importLink(ledger: Ledger): Promise<HTMLElement|null> {
  if (!ledger.key?.importing || !(await ledger.query('participants')).some(wasUnconnected)) return null;
  return h('p', {}, h('a', {href: '/import', class: 'btn primary'}, translate('do_cert_record')));
}

/// Renders the totals that the participant has issued and received since yesterday, linked to printable lists.
async function done(ledger: Ledger, party: string): Promise<HTMLElement> {
  const yesterday = new Date(Date.parse(ledger.status.ledger_time) - 86_400_000).toISOString().slice(0, 10);
  const line = async (text: TextKey, query: Record<string, string>, weight: string) => {
    const sums = await ledger.sums('certificates', query);
    return link(
        tablePage('parcels', {...query, order: '-issued'}),
        translate(text, {count: count(sums['rows']), carats: amount(sums[weight])}));
  };
  const [issued, received] = await Promise.all([
    line('yesterday_issued', {exporter: party, 'issued.from': yesterday}, 'weight_centicarats'),
    line('yesterday_received', {importer: party, 'received.from': yesterday}, 'received_centicarats'),
  ]);
  return h('p', {}, issued, ' · ', received);
}

/// Reports recent signatures by the participant's root key, which should normally stay locked away. Returns null if
/// there are none.
async function rootKeyUses(ledger: Ledger, party: string): Promise<HTMLElement|null> {
  const uses = Number((await ledger.sums('root_key_uses', {participant: party}))['rows'] ?? 0);
  if (uses === 0) return null;
  return h(
      'p', {},
      link(tablePage('root_key_uses', {participant: party}), translate('root_key_uses', {count: count(uses)})));
}

/// Renders the drafts that colleagues have prepared for review and signature.
async function drafts(ledger: Ledger, again: () => void): Promise<HTMLElement|null> {
  const all = await sharedDrafts(ledger).catch(() => []);
  if (all.length === 0) return null;
  const {events} = await ledger.schema();
  const place = h('div', {class: 'work'});
  const drop = (id: number) => void dropDraft(ledger, id).finally(again);
  const line = ({id, at, by, event}: Draft) => {
    const name = String(event['action']);
    const what = actionLabel(name, events.find((kind) => kind.name === name)?.help ?? name);
    return h(
        'li', {}, `${what} ${event['number'] ?? ''}`, h('small', {}, `${by} · ${moment(at)}`),
        h('button', {type: 'button', click: () => void openDraft(ledger, place, event, () => drop(id))},
          translate('draft_look')),
        h('button', {type: 'button', click: () => drop(id)}, translate('remove')));
  };
  return h('section', {}, h('h2', {}, translate('drafts_title')), h('ul', {class: 'duties'}, all.map(line)), place);
}

/// Turns a NOT_A_PARTICIPANT error into null, so that the section is omitted, and rethrows other errors. An applicant
/// for membership may read its duties, but not the other sections of this page.
function omitIfForbidden(error: unknown): null {
  if (error instanceof Refusal && error.reason === 'NOT_A_PARTICIPANT') return null;
  throw error;
}

export async function showToday(ledger: Ledger, page: HTMLElement): Promise<void> {
  const party = ledger.key?.party;
  const {conditions, sums} = await dutyCounts(ledger);
  const query = {...conditions, order: 'due'};
  const [rows, known, before, uses, prepared, recording] = await Promise.all([
    ledger.query('today', {...query, limit: listedMax}), localizedNames(ledger),
    party ? done(ledger, party).catch(omitIfForbidden) : null,
    party ? rootKeyUses(ledger, party).catch(omitIfForbidden) : null,
    drafts(ledger, () => void showToday(ledger, page)), importLink(ledger)
  ]);
  replace(
      page, h('h1', {}, translate('today_title', {who: known.get(party ?? '') ?? ledger.status.network_name})),
      'office' in conditions ?
          h('p', {class: 'soft'}, translate('today_office', {office: conditions['office'] ?? ''}), ' ',
            link(tablePage('today', {participant: party ?? '', order: 'due'}), translate('today_all'))) :
          null,
      prepared, recording, ledger.key?.kind === 'body' ? batchLinks(sums) : null,
      rows.length === 0 ? h('p', {}, translate('today_done')) :
                          duties(rows, sums, query, party ? 'partner' : 'participant'),
      h('p', {}, csvButton(ledger, 'today', query)), before, uses,
      // Exporting offices find the spreadsheet upload on the page /new. A root key uses it for statistics.
      ledger.key?.kind === 'root' || (ledger.key?.importing && !ledger.key.exporting) ? registerUpload(ledger) : null);
}
