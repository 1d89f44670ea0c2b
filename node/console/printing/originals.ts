// Prints originals. The page shows copies, and holds an original only from the node's record of the print until the
// print dialog closes, so that the browser's own print command yields none.
import {SavedInput} from '../account/saved_input';
import {forEachConcurrently} from '../api/batches';
import {Cell, Ledger, Row} from '../api/ledger';
import {optional} from '../api/optional_data';
import {finishPrint, PrintStatus, printStatus, recordPrint} from '../api/prints';
import {isInPhase} from '../records/facts';
import {Child, h} from '../ui/dom';
import {field, formCard, unsaved} from '../ui/fields';
import {navigationSignal, redraw} from '../ui/router';
import {alertBox} from '../ui/status';
import {showNotice} from '../ui/step';
import {moment, translate, translateCount} from '../words/words';

import {officerName, signsFor} from './officer';
import {Sheet} from './sheet';

export interface OriginalStatus extends Partial<PrintStatus> {
  isUnlogged?: true;  ///< set if the participant has no node that can log prints
}

/// Returns whether the user can print the original, or undefined if this node cannot tell. `verdict` is that of the
/// certificate's check. The browser decides only for a participant whose prints no node can log.
export async function originalStatus(
    ledger: Ledger, certificate: Row<'certificates'>, verdict: Cell): Promise<OriginalStatus|undefined> {
  const {key} = ledger;
  if (!key || key.party !== certificate['exporter']) return undefined;
  const status = await optional(printStatus(ledger, String(certificate['number'])), undefined);
  if (status !== 'unlogged') return status;
  if (key.kind !== 'body' || key.holder !== certificate['issuing_body']) return {isUnlogged: true, obstacle: 'office'};
  const mayTravel =
      (certificate['state'] === 'issued' || isInPhase(certificate['state'], 'underWay')) && verdict !== 'expired';
  return {isUnlogged: true, ...mayTravel ? {} : {obstacle: 'state'}};
}

/// A certificate of which the user may print an original.
export interface Printable {
  sheet: Sheet;
  status: OriginalStatus;
}

/// Draws a sheet into `place`, which is in the document. Throws if it cannot be printed.
type Draw = (sheet: Sheet, place: HTMLElement) => void;

const numberOf = ({certificate}: Sheet) => String(certificate['number']);

/// Tells an officer of the exporting participant why there is no original, or how many were printed.
export function originalNotice({ledger, certificate}: Sheet, status: OriginalStatus|undefined): Child {
  if (!signsFor(ledger, certificate['exporter'])) return null;
  const obstacle = status ? status.obstacle : 'server';
  const office = String(certificate['issuing_body']);
  return [
    obstacle ? alertBox('attention', translate(`original_obstacle_${obstacle}`, {office})) : null,
    status?.count ?
        h('p', {},
          translate('original_count', {count: status.count, time: moment(status.printed_at?.[status.count - 1])})) :
        null
  ];
}

async function recordOriginals(ledger: Ledger, copies: Printable[], reason: string): Promise<Sheet[]> {
  const [officer] = await Promise.all([officerName(ledger), ledger.refresh()]);
  const originals: Sheet[] = [];
  await forEachConcurrently([...copies.entries()], async ([at, {sheet: copy, status}]) => {
    if (status.isUnlogged) {
      originals[at] = {...copy, print: 'unlogged', officer};
      return;
    }
    const {print, exporter, importer, authority} =
        await recordPrint(ledger, numberOf(copy), copy.revision || 1, reason);
    originals[at] =
        {...copy, print, officer, companies: {exporter, importer}, authority: {...copy.authority, ...authority}};
  });
  return originals;
}

function openPrintDialog(page: HTMLElement, originals: Sheet[], draw: Draw): void {
  const holder = page.appendChild(h('div', {class: 'originals'}));
  try {
    for (const sheet of originals) draw(sheet, holder.appendChild(h('div', {class: 'paper'})));
  } catch (error) {
    holder.remove();
    throw error;
  }
  for (const sheet of originals) finishPrint(sheet.ledger, numberOf(sheet));
  const withdraw = () => {
    if (!holder.isConnected) return;
    holder.remove();
    redraw();
    if (originals[0]?.print !== 'unlogged') showNotice(translate('original_logged'));
  };
  addEventListener('afterprint', withdraw, {once: true});
  print();
}

/// Renders the form that prints the originals which were not printed yet, or else all of them again.
export function originalsForm(ledger: Ledger, page: HTMLElement, all: Printable[], draw: Draw): HTMLElement {
  const unprinted = all.filter(({status}) => !status.needs_reason);
  const isReprint = unprinted.length === 0;
  const sheets = isReprint ? all : unprinted;
  const reason = h('input', {name: 'reprint_reason', size: 60, autocomplete: 'off'});
  const saved = new SavedInput(ledger, {form: 'reprint', about: sheets.map(({sheet}) => numberOf(sheet))[0] ?? ''});
  const submit = async () => {
    if (isReprint && !reason.value.trim()) return [{control: reason, message: translate('original_reason_missing')}];
    const left = navigationSignal();
    const originals = await recordOriginals(ledger, sheets, reason.value);
    if (left.aborted) return undefined;
    if (isReprint) saved.discard();
    return openPrintDialog(page, originals, draw);
  };
  const content = [
    h('p', {}, translate('original_lead')),
    isReprint ? [alertBox('progress', translate('original_still_valid')), field(translate('original_reason'), reason)] :
                null
  ];
  const label = translateCount(isReprint ? 'original_reprint' : 'original_print', sheets.length);
  return formCard(
      isReprint ? saved : unsaved, content, label, submit,
      translate(all[0]?.status.isUnlogged ? 'original_unlogged' : 'original_footnote'));
}
