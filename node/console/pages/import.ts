// The page on which an importing office records a printed certificate from a participant that does not use this ledger.
// /import/AO-0000123 fills in the number and its exporter.
import {Ledger} from '../api/ledger';
import {registerUpload} from '../bulk/register';
import {complete} from '../parts/completion';
import {startEvent} from '../parts/event_workflow';
import {Fields} from '../proof/wire';
import {h, replace} from '../ui/dom';
import {navigate} from '../ui/router';
import {translate} from '../words/words';

/// Opens the participant's newest record of a printed number, with the form that confirms its receipt.
async function openRecord(ledger: Ledger, number: string): Promise<void> {
  const entries = ((await ledger.record(`recordings/${number}`))?.['entries'] ?? []) as Fields[];
  const own = entries.filter(({importer}) => importer === ledger.key?.party).pop();
  navigate(`/certificate/${own?.['id'] ?? number}?confirm`);
}

export async function showImport(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const title = h('h1', {}, translate('import_title'));
  const {events} = await ledger.schema();
  if (!events.some((kind) => kind.name === 'cert.record' && ledger.supports(kind)))
    return replace(page, title, h('p', {}, translate('import_unsupported')));
  if (!ledger.key?.importing) return replace(page, title, h('p', {}, translate('import_key_wanted')));
  const [completed] = number ? await complete(ledger, [{action: 'cert.record', number}]) : [];
  const values = {number, exporter: completed?.event['exporter'] ?? ''};
  const place = h('div', {class: 'work'});
  replace(page, title, h('p', {}, translate('import_text')), place, registerUpload(ledger, false));
  await startEvent(
      ledger, place, 'cert.record', {values, hidden: ['body'], about: number},
      (event) => void openRecord(ledger, String(event['number'])));
}
