// Saves the names on a printed certificate in the office's records, once the certificate is recorded.
import {Ledger, Refusal} from '../api/ledger';
import {fixedNames, ForeignParty, saveCertificateCompany, saveForeignParty} from '../api/office';
import {Fields} from '../proof/wire';
import {translate} from '../words/words';

export interface RecordedExporter {
  number: string;  ///< the printed number, as the ledger writes it
  exporter: ForeignParty;
  importer?: string;  ///< the name of an importing company that is not enrolled
}

/// Returns the ids of the participant's records of a printed number, newest first. Throws Refusal.
export async function ownRecordIds(ledger: Ledger, number: string): Promise<string[]> {
  const entries = ((await ledger.record(`recordings/${number}`))?.['entries'] ?? []) as Fields[];
  return entries.filter(({importer}) => importer === ledger.key?.party).map(({id}) => String(id)).reverse();
}

/// Finds the record by its envelope, because a colleague may have recorded a second document with the same number
/// since. Keeps a name that the office already has, so it can be repeated. Throws Refusal.
export async function saveRecordedExporter(
    ledger: Ledger, {number, exporter, importer}: RecordedExporter, envelopeId: string,
    correction?: string): Promise<void> {
  const proposal = correction ? await ledger.record(`correction/${correction}`) : undefined;
  if (correction && proposal) return saveForeignParty(ledger, String(proposal['about']), exporter, {correction});
  for (const id of await ownRecordIds(ledger, number)) {
    const [first] = ((await ledger.record(`certificate/${id}`))?.['history'] ?? []) as Fields[];
    if (first?.['envelope_id'] !== envelopeId) continue;
    const {parties, companies} = await fixedNames(ledger, [id]);
    if (!parties[id]) await saveForeignParty(ledger, id, exporter);
    if (importer && !companies[id])
      await saveCertificateCompany(ledger, id, {name: importer, address: ''}, {reason: ''});
    return;
  }
  throw new Refusal('UNAVAILABLE', '', translate('no_answer'), true);
}
