// Leads from a stopped row of a register to the form for its one event, where the officer decides.
import {Ledger} from '../api/ledger';
import {isOwnOfficer} from '../api/office';
import {openRecordingDraft} from '../signing/drafts';
import {startEvent} from '../signing/event_workflow';
import {Child, h} from '../ui/dom';
import {openStep} from '../ui/step';
import {translate} from '../words/words';

import {isStopped, namesOf, Row} from './register_rows';

function openForm(ledger: Ledger, row: Row, signed: () => void): void {
  const {event, plan, source} = row;
  const {name = '', address = ''} = source.foreign_party ?? {};
  if (plan?.step === 'reject')
    return openRecordingDraft({...source.record, exporter_name: name, exporter_address: address});
  // The node's other defaults stay out, because a copied weight would pass as measured, and allocated lots as tracked.
  const resolved = Object.entries(event).filter(([field]) => field === 'number' || field.endsWith('_date'));
  const isShipment = source.shipment?.event['action'] === event['action'];
  const values = {...(isShipment ? source.shipment : source)?.event, ...Object.fromEntries(resolved)};
  if (plan?.step === 'hold') values['number'] = String(plan.values?.['id']);
  const presets = {values, hidden: values['number'] ? ['number', 'exporter'] : [], draft: true};
  const done = () => {
    const unshipped = {fault: translate('register_receipt_changed_export'), stops: [], wasRecorded: true};
    Object.assign(row, source.shipment && !isShipment ? unshipped : {fault: '', onLedger: true});
    signed();
  };
  const names = isOwnOfficer(ledger) ? [namesOf(row)] : undefined;
  void startEvent(ledger, openStep(), String(event['action']), presets, done, {names});
}

/// Returns null unless only a decision keeps the faulty row out. Calls `signed` once the row is on the ledger.
export function decisionButton(ledger: Ledger, row: Row, signed: () => void): Child {
  const isHeld = row.plan?.step === 'hold' && row.wasRecorded;
  const click = () => openForm(ledger, row, signed);
  return isStopped(row) || isHeld ? h('button', {type: 'button', click}, translate('batch_single')) : null;
}
