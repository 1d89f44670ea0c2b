// The page that imports a spreadsheet of certificates, receipts or statistics. An importing office also records here a
// printed certificate from a participant that does not use this ledger: /import?record opens that form, and
// /import/AO-0000123 also fills in the number and its exporter.
import {correctionPage} from '../api/corrections';
import {Ledger} from '../api/ledger';
import {registerUpload} from '../bulk/register';
import {openRecord} from '../certificate/recording';
import {complete} from '../signing/completion';
import {startEvent} from '../signing/event_workflow';
import {h, replace} from '../ui/dom';
import {card, emptyState, padded, pageHead} from '../ui/layout';
import {navigate} from '../ui/router';
import {alertBox} from '../ui/status';
import {openStep} from '../ui/step';
import {TextKey, translate} from '../words/words';

async function openRecordForm(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const [completed] = number ? await complete(ledger, [{action: 'cert.record', number}]) : [];
  if (!page.isConnected) return;
  const values = {number, exporter: completed?.event['exporter'] ?? ''};
  await startEvent(
      ledger, openStep(), 'cert.record', {values, hidden: ['body'], about: number, notice: translate('import_text')},
      (event, correction) =>
          correction ? navigate(correctionPage(correction.id)) : void openRecord(ledger, String(event['number'])));
}

/// Returns why the user cannot record a printed certificate, or undefined if the user can.
async function obstacleToRecording(ledger: Ledger): Promise<TextKey|undefined> {
  const {events} = await ledger.schema();
  if (!events.some((kind) => kind.name === 'cert.record' && ledger.supports(kind))) return 'import_unsupported';
  return ledger.key?.importing ? undefined : 'import_key_wanted';
}

export async function showImport(ledger: Ledger, page: HTMLElement, number: string): Promise<void> {
  const wantsForm = number !== '' || new URLSearchParams(location.search).has('record');
  const obstacle = await obstacleToRecording(ledger);
  const {kind} = ledger.key ?? {};
  const record = () => void openRecordForm(ledger, page, number);
  const button = h('button', {type: 'button', click: record}, translate('queue_record_printed'));
  replace(
      page, pageHead(translate('register_title'), {
        lead: translate(kind === 'root' ? 'register_lead_statistics' : 'register_lead')
      }),
      wantsForm && obstacle ? alertBox('attention', translate(obstacle)) : null,
      kind === 'body' || kind === 'root' ? registerUpload(ledger) :
                                           h('div', {class: 'card'}, emptyState(translate('register_key_wanted'))),
      obstacle ? null :
                 card(translate('import_title'), padded(h('p', {}, translate('import_text')), h('p', {}, button))));
  if (wantsForm && !obstacle) await openRecordForm(ledger, page, number);
}
