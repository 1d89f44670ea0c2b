// Shows the references, attachments and inspections of an application on the page of its certificate.
import {approvedApplication} from '../api/attachments';
import {Cell, Ledger, Row} from '../api/ledger';
import {isOwnOfficer, isOwnTrader} from '../api/office';
import {amountOf} from '../proof/decode';
import {lostRevisionNote} from '../records/applications';
import {Tolerance} from '../records/facts';
import {Child, link} from '../ui/dom';
import {translate} from '../words/words';

import {enclosuresCard} from './enclosures_card';
import {recordedInspections} from './inspection_card';

/// Returns null if the certificate has no application that the user can see. Throws Refusal.
export async function applicationCards(
    ledger: Ledger, certificate: Row<'certificates'>, tolerance: Tolerance): Promise<Child> {
  const {number, exporter, weight_centicarats: weight, value_cents: value, parcels = ''} = certificate;
  if (exporter !== ledger.status.participant || !(isOwnOfficer(ledger) || isOwnTrader(ledger))) return null;
  const application = await approvedApplication(ledger, String(number));
  if (!application) return null;
  const {id} = application;
  const decimal = (hundredths: Cell) => hundredths ? amountOf(BigInt(hundredths)) : '';
  return [
    lostRevisionNote(application),
    enclosuresCard(application, ledger, link(`/application/${id}`, translate('application_title', {id}))),
    recordedInspections(
        application, {figures: {carats: decimal(weight), usd: decimal(value), parcels}, tolerance},
        'inspection_certified')
  ];
}
