// Loads everything that a certificate's page shows.
import {actionsOn} from '../api/actions';
import {CompanyNames, loadCompanyNames} from '../api/company_names';
import {formerImporters} from '../api/confidentiality';
import {Ledger, Refusal, Row} from '../api/ledger';
import {isOwnOfficer, isOwnTrader, Remark, remarks} from '../api/office';
import {optional} from '../api/optional_data';
import {namesByCode} from '../api/participant_names';
import {isUnconnected} from '../api/unconnected';
import {Assessment} from '../concerns/concern';
import {loadConcernsOf} from '../concerns/load';
import {CertificateValues, withLocalValues} from '../confidential/certificate_values';
import {loadShares} from '../custody/load_chain';
import {Share} from '../proof/chain';
import {acknowledgementIn, Measured} from '../records/comparison';
import {Tolerance} from '../records/facts';
import {incidentDuties} from '../records/incidents';
import {namesOf} from '../records/notes';
import {Certificate, loadCertificate} from '../records/origins';
import {Actions} from '../signing/actions';
import {translate} from '../words/words';

import {withRecording} from './recording';

export interface Contents {
  stored: Certificate;  ///< the row as the node sent it, which is compared with the proof
  certificate:
      Certificate;  ///< the row with its `seals` as text, and with the dollars that the local console can decrypt
  goods: Row<'certificates_hs'>[];  ///< one row per HS code
  steps: Row<'history'>[];          ///< the history, oldest first
  duties: Row<'today'>[];           ///< the user's own participant's pending tasks for this certificate
  incidentDuties: Row<'today'>[];   ///< all participants' tasks that end a report of a duplicate
  checked: Row<'check'>|undefined;  ///< the public check, if the number was presented twice
  assessment: Assessment;
  tolerance: Tolerance;
  duplicateReports: Row<'incidents_reports'>[];  ///< rows of `incidents_reports`
  duplicateAnswers: Row<'incidents_answers'>[];  ///< rows of `incidents_answers`
  attachedNotes: Row<'notes_notes'>[];           ///< oldest first; empty if the user may not read them
  actions: Actions;
  values: CertificateValues;
  shares: Share[];
  earlierReports: Measured[];  ///< the acknowledgements that the importer has corrected, oldest first
  remarks: Remark[];
  participants: Map<string, string>;  ///< names by code
  officers: Map<string, string>;      ///< the names of the user's colleagues, by public key
  companies: CompanyNames;
}

async function earlierReports(ledger: Ledger, number: string, steps: Row<'history'>[]): Promise<Measured[]> {
  if (steps.filter(({event}) => event === 'receipt.acknowledge').length < 2) return [];
  const rows = await ledger.query('certificates_earlier_acknowledgements', {key: number, order: 'entry'});
  return rows.flatMap((row) => acknowledgementIn(row, '') ?? []);
}

async function ownDuties(ledger: Ledger, number: string): Promise<Row<'today'>[]> {
  const {key} = ledger;
  return key && key.kind !== 'trader' ? optional(ledger.query('today', {participant: key.party, about: number}), []) :
                                        [];
}

/// Throws Refusal: NOT_FOUND if the tables have no such certificate, and NOT_A_PARTICIPANT if the user may not read it.
export async function loadContents(ledger: Ledger, number: string): Promise<Contents> {
  const [stored, goods, seals, steps, participantRows, possible, valueRows, assessment, notes, tolerance] =
      await Promise.all([
        loadCertificate(ledger, number),
        ledger.query('certificates_hs', {key: number}),
        ledger.query('certificates_seals', {key: number}),
        ledger.query('history', {number, order: 'step'}),
        ledger.query('participants'),
        actionsOn(ledger, `certificate/${number}`),
        CertificateValues.load(ledger, number),
        loadConcernsOf(ledger, number),
        optional(ledger.query('notes_notes', {key: number, order: 'entry'}), []),
        Tolerance.load(ledger),
      ]);
  if (!stored) throw new Refusal('NOT_FOUND', 'number', translate('certificate_not_found'));
  const proposers =
      possible.corrections?.applied.map(({participant: by, signatures: [first]}) => ({by, ...first})) ?? [];
  const ownKeys = [...steps, ...proposers]
                      .filter(({by, public_key: key}) => key && by === ledger.key?.party)
                      .map(({public_key: key}) => String(key));
  const incidentRows = <R>(load: () => Promise<R[]>) => stored['second_papers'] ? optional(load(), []) : [];
  const [shares, [checked], revealed, officers, earlier, duties, companies, sentRemarks, reports, answers, former, reportDuties] =
      await Promise.all([
        optional(loadShares(ledger, number), []),
        stored['presented_twice'] ? ledger.query('check', {number}) : [],
        withLocalValues(ledger, stored),
        optional(namesOf(ledger, ownKeys), new Map<string, string>()),
        earlierReports(ledger, number, steps),
        ownDuties(ledger, number),
        loadCompanyNames(ledger, [stored]),
        isOwnOfficer(ledger) || isOwnTrader(ledger) ? optional(remarks(ledger, number), []) : [],
        incidentRows(() => ledger.query('incidents_reports', {key: number})),
        incidentRows(() => ledger.query('incidents_answers', {key: number})),
        formerImporters(ledger, stored),
        incidentRows(() => incidentDuties(ledger, number)),
      ]);
  const participants = namesByCode(participantRows);
  const values = new CertificateValues(revealed, valueRows, participants, former);
  return {
    stored,
    certificate: {...revealed, seals: seals.map(({value}) => value).join(', ')},
    goods,
    steps,
    duties,
    incidentDuties: reportDuties,
    checked,
    assessment,
    tolerance,
    duplicateReports: reports.filter(({kind}) => kind === 'SECOND_PAPER'),
    duplicateAnswers: answers,
    attachedNotes: notes,
    actions: withRecording(possible, stored, namesByCode(participantRows.filter(isUnconnected))),
    values,
    shares,
    earlierReports: earlier,
    remarks: sentRemarks,
    participants,
    officers,
    companies: companies.asOn(number)
  };
}
