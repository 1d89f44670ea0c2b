// The record that an officer is correcting, and the frame of the pages that do so.
import {actionsOn} from '../api/actions';
import {Side} from '../api/company_names';
import {Corrections, isOfCertificate} from '../api/corrections';
import {Ledger, Row} from '../api/ledger';
import {Fields} from '../proof/wire';
import {stateTag} from '../records/certificate_link';
import {loadNames, Names} from '../records/correction_changes';
import {partyName, signerText} from '../records/correction_status';
import {loadWriteOff, writeOffCard} from '../records/write_offs';
import {Child, h} from '../ui/dom';
import {card, facts} from '../ui/layout';
import {capitalized, carats, historyLabel, moment, translate, translateCount} from '../words/words';

export interface Subject {
  ledger: Ledger;
  record: string;  ///< its state key
  id: string;
  corrections: Corrections;
  names: Names;
  certificate: Row<'certificates'>|undefined;  ///< undefined for any other record
  writeOff: Row<'written_off'>|undefined;
  lastEntry: Row<'history'>|undefined;
}

/// Returns the certificate as it was before a correction removed its shipment, or undefined if it is shipped or never
/// was. Throws Refusal.
export async function earlierShipment({ledger, certificate, corrections: {applied}}: Subject):
    Promise<Fields|undefined> {
  const removal = applied.find(({changes}) => changes.some(({field, after}) => field === 'ship_date' && !after));
  if (!removal || certificate?.['shipped']) return undefined;
  const before = (await ledger.record(`correction/${removal.id}`))?.['before'] as Fields | undefined;
  return before?.['certificate'] as Fields | undefined;
}

/// Returns undefined if there is no such record, or if the network's rules have no corrections. Throws Refusal.
export async function loadSubject(ledger: Ledger, record: string): Promise<Subject|undefined> {
  const id = record.slice(record.indexOf('/') + 1);
  const {corrections} = await actionsOn(ledger, record);
  if (!corrections) return undefined;
  const isCertificate = isOfCertificate(record);
  const [names, [certificate], [lastEntry], writeOff] = await Promise.all([
    loadNames(ledger, ...isCertificate ? [id] : []), isCertificate ? ledger.query('certificates', {number: id}) : [],
    isCertificate ? ledger.query('history', {number: id, order: '-step', limit: 1}) : [], loadWriteOff(ledger, record)
  ]);
  return {ledger, record, id, corrections, names, certificate, writeOff, lastEntry};
}

/// Renders the certificate or write-off as it is now, or null for any other record.
export function summaryCard({certificate, writeOff, names, lastEntry}: Subject): Child {
  if (writeOff) return writeOffCard(writeOff, names);
  if (!certificate) return null;
  const party = (side: Side) => h(
      'bdi', {},
      [names.companies.of(certificate, side), partyName(names, String(certificate[side]))].filter(Boolean).join(', '));
  const parcels = translateCount('my_parcels', Number(certificate['parcels']));
  const {event, at, by, holder = ''} = lastEntry ?? {};
  const last = event && [
    capitalized(historyLabel(String(event))), h('small', {}, signerText(names, String(by), String(holder))),
    h('small', {}, moment(at))
  ];
  return card(translate('correct_this_certificate'), facts([
                [translate('changed_state'), stateTag(certificate['state'])],
                [translate('goods'), `${carats(certificate['weight_centicarats'])} · ${parcels}`],
                [translate('paper_exporter'), party('exporter')],
                [translate('paper_importer'), party('importer')],
                [translate('field_sources'), certificate['allocated'] ? translate('allocated_mark') : null],
                [translate('correct_last_entry'), last],
              ]));
}

/// Renders `content` beside the summary of the record.
export function besideSummary(subject: Subject, ...content: Child[]): HTMLElement {
  return h(
      'div', {class: 'cols side'}, h('div', {class: 'stack'}, content),
      h('div', {id: 'summary'}, summaryCard(subject)));
}
