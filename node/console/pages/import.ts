// The page that imports a spreadsheet of certificates, receipts or statistics. An importing office also records here a
// printed certificate from a participant that does not use this ledger: /import?record opens that form, and
// /import/AO-0000123 also fills in the number. `draft=ID` opens a colleague's draft, and `replace=ID` a record.
import {Ledger} from '../api/ledger';
import {registerUpload} from '../bulk/register';
import {showRecordForm} from '../recording/record_form';
import {h, replace} from '../ui/dom';
import {card, emptyState, padded, pageHead} from '../ui/layout';
import {alertBox} from '../ui/status';
import {TextKey, translate} from '../words/words';

/// Returns why the user cannot record a printed certificate, or undefined if the user can.
async function obstacleToRecording(ledger: Ledger): Promise<TextKey|undefined> {
  const {events} = await ledger.schema();
  if (!events.some((kind) => kind.name === 'cert.record' && ledger.supports(kind))) return 'import_unsupported';
  return ledger.key?.importing ? undefined : 'import_key_wanted';
}

export async function showImport(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const query = new URLSearchParams(location.search);
  const wantsForm = number !== '' || query.has('record');
  const obstacle = await obstacleToRecording(ledger);
  if (wantsForm && !obstacle) return showRecordForm(ledger, page, number, query);
  const {kind} = ledger.key ?? {};
  const button = h('a', {href: '/import?record', class: 'btn'}, translate('queue_record_printed'));
  replace(
      page, pageHead(translate('register_title'), {
        lead: translate(kind === 'root' ? 'register_lead_statistics' : 'register_lead')
      }),
      wantsForm && obstacle ? alertBox('attention', translate(obstacle)) : null,
      kind === 'body' || kind === 'root' ? registerUpload(ledger) :
                                           h('div', {class: 'card'}, emptyState(translate('register_key_wanted'))),
      obstacle ? null :
                 card(translate('import_title'), padded(h('p', {}, translate('import_text')), h('p', {}, button))));
}
