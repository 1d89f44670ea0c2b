// The page of a participant: its membership dates, the measures against it, and its printable annual reports.
import {h, link, replace} from '../parts/dom';
import {Ledger, tablePage} from '../parts/ledger';
import {amount, count, day, participantName, translate, translateName} from '../words/words';

export async function showParticipant(ledger: Ledger, page: HTMLElement, code: string): Promise<void> {
  const [[row], measures, years] = await Promise.all([
    ledger.query('participants', {code}), ledger.query('measures', {target: code}),
    ledger.query('summary', {participant: code}).catch(() => ledger.query('published', {participant: code}))
  ]);
  if (!row) return replace(page, h('h1', {}, code), h('p', {}, translate('nothing')));
  const book = (year: string) => tablePage('yearbook', {participant: code, year, limit: 1000});
  replace(
      page, h('h1', {}, participantName(code, String(row['name']))),
      h('p', {class: 'lead'}, row['admitted'] ? translate('participant_since', {day: day(row['admitted'])}) : '',
        row['withdrawn'] ? ` ${translate('participant_until', {day: day(row['withdrawn'])})}` : ''),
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
      h('table', {class: 'wide'},
        h('tr', {},
          [translate('year'), translate('mined'), translate('exported'), translate('imported')].map(
              (name, index) => h('th', {class: index > 0 ? 'number' : ''}, name))),
        years.map(
            (year) =>
                h('tr', {}, h('td', {}, link(book(String(year['year'])), String(year['year']))),
                  h('td', {class: 'number'}, amount(year['mined_centicarats'])),
                  h('td', {class: 'number'}, `${amount(year['exported_centicarats'])} (${count(year['exports'])})`),
                  h('td', {class: 'number'}, `${amount(year['imported_centicarats'])} (${count(year['imports'])})`)))),
      h('p', {}, translate('participant_book')));
}
