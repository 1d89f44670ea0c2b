// The page of a participant: its membership dates, the measures against it, and its printable annual reports.
import {Ledger, Row, tablePage} from '../api/ledger';
import {isConfidential} from '../parts/confidentiality';
import {hasPartialTotals, isUnconnected} from '../parts/connection';
import {h, link, replace} from '../ui/dom';
import {amount, count, day, participantName, translate, translateName} from '../words/words';

/// Renders a year's weight from the column `weight`, and the number of certificates from the column `certificates`. A
/// missing weight is unknown and not zero. The figure is marked if the year's statistics of this `kind` are incomplete,
/// or if the ledger has only a part of the participant's trade.
function figure(year: Row, kind: 'production'|'trade', weight: string, certificates = ''): HTMLElement {
  const isPartial = kind === 'trade' && year['coverage'] === 'partial';
  if (year[weight] === undefined || (isPartial && year[weight] === 0))
    return h('td', {class: 'n'}, translate('name_not_known'));
  const isIncomplete = String(year['incomplete'] ?? '').includes(kind);
  return h(
      'td', {class: 'n'}, amount(year[weight]),
      year[certificates] === undefined ? '' : ` (${count(year[certificates])})`,
      isPartial || isIncomplete ? h('small', {}, ` ${translate(isPartial ? 'name_partial' : 'name_incomplete')}`) :
                                  null);
}

export async function showParticipant(ledger: Ledger, page: HTMLElement, code: string): Promise<void> {
  const [[row], measures, years] = await Promise.all([
    ledger.query('participants', {code}), ledger.query('measures', {target: code}),
    ledger.query('summary', {participant: code}).catch(() => ledger.query('published', {participant: code}))
  ]);
  if (!row) return replace(page, h('h1', {}, code), h('p', {}, translate('nothing')));
  const leaving = ledger.hasPassed(row['withdrawn']) ? 'participant_until' : 'participant_leaving';
  const book = (year: string) => tablePage('yearbook', {participant: code, year, limit: 1000});
  replace(
      page, h('h1', {}, participantName(code, String(row['name']))),
      h('p', {class: 'lead'}, row['admitted'] ? translate('participant_since', {day: day(row['admitted'])}) : '',
        row['withdrawn'] ? ` ${translate(leaving, {day: day(row['withdrawn'])})}` : '',
        row['connected'] ? ` ${translate('participant_connected', {day: day(row['connected'])})}` : ''),
      isUnconnected(row) ? h('p', {class: 'warning'}, translate('participant_unconnected')) : null,
      measures.length === 0 ?
          null :
          [
            h('h2', {}, translate('measures')),
            h('ul', {},
              measures.map(
                  (measure) =>
                      h('li', {},
                        `${translateName(String(measure['kind']))}, ${day(measure['from'])} – ${day(measure['to'])}`)))
          ],
      h('h2', {}, translate('nav_figures')),
      hasPartialTotals(row) ? h('p', {class: 'soft'}, translate('partial_totals')) : null,
      h('table', {},
        h('tr', {},
          [translate('year'), translate('mined'), translate('exported'), translate('imported')].map(
              (name, index) => h('th', {class: index > 0 ? 'number' : ''}, name))),
        years.map(
            (year) =>
                h('tr', {}, h('td', {}, link(book(String(year['year'])), String(year['year']))),
                  figure(year, 'production', 'mined_centicarats'),
                  figure(year, 'trade', 'exported_centicarats', 'exports'),
                  figure(year, 'trade', 'imported_centicarats', 'imports')))),
      h('p', {}, translate('participant_book')),
      isConfidential(ledger) ? h('p', {}, link(tablePage('totals', {participant: code}), translate('table_totals'))) :
                               null);
}
