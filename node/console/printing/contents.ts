// Loads the dollars and the QR code of a printed certificate or receipt, which depend on whether values are
// confidential.
import {isLocalConsole} from '../account/local_console';
import {Side} from '../api/company_names';
import {isConfidential} from '../api/confidentiality';
import {Cell, Ledger, Row} from '../api/ledger';
import {CertificateRows, fetchSeeds, revealRecord, seedFor, Seeds, withDollarsOf} from '../checking/openings';
import {ownEnvelope, toBase64Url} from '../checking/qr_payload';
import {territoryName} from '../records/origins';
import {confidentialText, withFormerImporters} from '../records/vouching';
import {TextKey} from '../words/words';

import {fitsQrCode, isAmended, Sheet} from './sheet';

export interface Contents extends Pick<Sheet, 'certificate'|'kinds'|'qrFragment'|'confidential'> {
  notices: TextKey[];  ///< shown on the screen only
}
type Rows = Pick<Sheet, 'ledger'|'certificate'|'kinds'|'names'|'revision'>;
type DocumentEvent = 'cert.issue'|'receipt.confirm';

/// The largest envelope with plaintext values, in bytes, whose code is legible in a form's smallest box (QR version
/// 25).
const plaintextEnvelopeBytesMax = 690;

/// Returns the envelope whose figures the document shows, or undefined if there is none. `cert.correct` and
/// `cert.replace` do not state a whole certificate. After a supplement or a correction, the confirmation lacks the
/// received totals, and a receipt that only the trader has confirmed has no office's envelope.
async function printedEnvelope({ledger, certificate}: Rows, action: DocumentEvent): Promise<Uint8Array|undefined> {
  const number = String(certificate['number']);
  const amendment = certificate['revision_envelope_id'];
  if (action === 'cert.issue')
    return ownEnvelope(ledger, number, amendment ? 'correct.certificate' : action, amendment);
  const history = await ledger.query('certificates_history', {key: number, order: '-entry'});
  const latest = history.find(
      ({event, correction}) =>
          event === action || event === 'receipt.supplement' || (correction && certificate['receipt_corrections']));
  if (certificate['unchecked'] || latest?.['event'] !== action) return undefined;
  return ownEnvelope(ledger, number, action, latest['envelope_id']);
}

/// Returns the fragment of a code without an envelope. With the revision, a scan can still tell that it is outdated.
function unsignedFragment({certificate, revision}: Rows, action: DocumentEvent): string {
  return `${certificate['number']}${revision && action === 'cert.issue' ? `.${revision}` : ''}`;
}

/// Returns the rows with exact dollars. JSON numbers round the largest amounts, which a record has as text.
async function withExactDollars(rows: Rows): Promise<CertificateRows> {
  const {number, value_cents: declared, received_value_cents: received = 0} = rows.certificate;
  if ([declared, received].every(Number.isSafeInteger)) return rows;
  return withDollarsOf(await rows.ledger.record(`certificate/${number}`) ?? {}, rows);
}

async function plaintextContents(rows: Rows, action: DocumentEvent): Promise<Contents> {
  const {certificate, kinds} = await withExactDollars(rows);
  const number = String(certificate['number']);
  const signed = rows.ledger.status.public_address ? await printedEnvelope(rows, action) : undefined;
  // An amendment is longer than the issue that it replaces, so it may have a larger code.
  const isAmendment = action === 'cert.issue' && isAmended(rows);
  const qrFragment = `${number}.${toBase64Url(signed ?? new Uint8Array())}`;
  if (signed && (isAmendment ? fitsQrCode({...rows, qrFragment}) : signed.length <= plaintextEnvelopeBytesMax))
    return {certificate, kinds, qrFragment, notices: []};
  const notices: TextKey[] = isAmendment && rows.ledger.status.public_address ? ['paper_code_number_only'] : [];
  return {certificate, kinds, qrFragment: unsignedFragment(rows, action), notices};
}

/// Returns true unless the code's URL could lead to a third government's node. That node would serve the page which
/// reads the seed. This can happen if the local console opens values with its own keys while it uses another node.
function isAddressOfParty({status, key}: Ledger, {exporter, importer}: Row<'certificates'>): boolean {
  return !isLocalConsole() || [exporter, importer, key?.party].includes(status.participant);
}

/// Returns the code's fragment, and a notice about what it reveals. The code has a seed only if the signed value equals
/// `printedCents`, so that it never reveals another total, such as the one before a correction.
async function confidentialCode(
    rows: Rows, action: DocumentEvent, seeds: Seeds, printedCents: Cell): Promise<[string, TextKey?]> {
  const {ledger, certificate} = rows;
  const withoutEnvelope = action === 'cert.issue' ? 'paper_code_number_only' : 'paper_code_no_value';
  const number = String(certificate['number']);
  if (!ledger.status.public_address) return [number];
  const signed = await printedEnvelope(rows, action);
  if (!signed) return [unsignedFragment(rows, action), withoutEnvelope];
  const envelope = toBase64Url(signed);
  const mayReveal = printedCents !== undefined && isAddressOfParty(ledger, certificate);
  const seed = mayReveal ? seedFor(await ledger.schema(), envelope, seeds, BigInt(printedCents)) : undefined;
  const fragment = [number, envelope, seed].filter(Boolean).join('.');
  if (!fitsQrCode({ledger, qrFragment: fragment})) return [unsignedFragment(rows, action), withoutEnvelope];
  if (printedCents === undefined) return [fragment];
  return [fragment, seed ? 'paper_code_reveals' : 'paper_code_no_value'];
}

/// Takes the dollars from the values that open in the browser, and never from the node's tables.
async function confidentialContents(rows: Rows, action: DocumentEvent): Promise<Contents> {
  const {ledger, names} = rows;
  const number = String(rows.certificate['number']);
  // The document can still be printed without its value while the user's own node is offline.
  const [stored = {}, seeds] = await Promise.all(
      [ledger.record(`certificate/${number}`), fetchSeeds(ledger, number).catch((): Seeds => new Map())]);
  const record = revealRecord(stored, ledger.status.chain_id, seeds);
  const {certificate, kinds} = withDollarsOf(record, rows);
  const printedCents = certificate[action === 'cert.issue' ? 'value_cents' : 'received_value_cents'];
  const [qrFragment, notice] = await confidentialCode(rows, action, seeds, printedCents);
  const nameOf = (side: Side) => territoryName(String(certificate[side]), names);
  const former = (record['former_importers'] ?? []) as string[];
  const knownTo = () => withFormerImporters(
      confidentialText(record['declared_value'], nameOf('exporter'), nameOf('importer')),
      former.map((code) => territoryName(code, names)), nameOf('importer'));
  return {
    certificate,
    kinds,
    qrFragment,
    confidential: printedCents === undefined ? knownTo : undefined,
    notices: [...printedCents === undefined ? ['paper_value_missing' as const] : [], ...notice ? [notice] : []]
  };
}

/// Returns what to print for the document that the event named `action` created.
export function loadContents(rows: Rows, action: DocumentEvent): Promise<Contents> {
  return (isConfidential(rows.ledger) ? confidentialContents : plaintextContents)(rows, action);
}
