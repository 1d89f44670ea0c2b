// The page of a participant: its membership dates, the measures against it, and its printable annual reports.
import {h, link, replace} from '../parts/dom';
import {Ledger, tablePage} from '../parts/ledger';
import {amount, count, day, say, sayName, sayParticipant} from '../words/words';

export async function showParticipant(ledger: Ledger, page: HTMLElement, code: string): Promise<void> {
  const [[row], measures, years] = await Promise.all([
    ledger.ask('participants', {code}), ledger.ask('measures', {target: code}),
    ledger.ask('summary', {participant: code}).catch(() => ledger.ask('published', {participant: code}))
  ]);
  if (!row) return replace(page, h('h1', {}, code), h('p', {}, say('nothing')));
  const book = (year: string) => tablePage('yearbook', {participant: code, year, limit: 1000});
  replace(
      page, h('h1', {}, sayParticipant(code, String(row['name']))),
      h('p', {class: 'lead'}, row['admitted'] ? say('participant_since', {day: day(row['admitted'])}) : '',
        row['withdrawn'] ? ` ${say('participant_until', {day: day(row['withdrawn'])})}` : ''),
      measures.length === 0 ?
          null :
          [
            h('h2', {}, say('measures')),
            h('ul', {},
              measures.map(
                  (measure) =>
                      h('li', {},
                        `${sayName(String(measure['kind']))}, ${day(measure['from'])} – ${day(measure['to'])}`)))
          ],
      h('h2', {}, say('nav_figures')),
      h('table', {class: 'wide'},
        h('tr', {},
          [say('year'), say('mined'), say('exported'), say('imported')].map(
              (name, index) => h('th', {class: index > 0 ? 'number' : ''}, name))),
        years.map(
            (year) =>
                h('tr', {}, h('td', {}, link(book(String(year['year'])), String(year['year']))),
                  h('td', {class: 'number'}, amount(year['mined_centicarats'])),
                  h('td', {class: 'number'}, `${amount(year['exported_centicarats'])} (${count(year['exports'])})`),
                  h('td', {class: 'number'}, `${amount(year['imported_centicarats'])} (${count(year['imports'])})`)))),
      h('p', {}, say('participant_book')));
}
