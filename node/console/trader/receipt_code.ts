// The QR code of a printed import receipt. It opens SITE/receipt/#NUMBER.ENVELOPE.SEED.IMPORTER.TOKEN, and browsers do
// not send that fragment. All parts after the number are in base64url, and only the token is never empty:
// - ENVELOPE and SEED are as on a certificate (checking/qr_payload.ts). They prove the value in dollars.
// - IMPORTER is a public key of the importing trader, the salt of its registered name, and that name in UTF-8.
// - TOKEN entitles the holder to this one certificate's importing trader and weights, even on a members-only network.
//   It comes last, so that a truncated code is recognized as such.
// Receipts of earlier releases end after the envelope or the seed.
import {loadCompanyNames} from '../api/company_names';
import {Ledger, Row, unlessRefused} from '../api/ledger';
import {companies, isOwnOfficer, isOwnTrader, RegisteredName} from '../api/office';
import {optional} from '../api/optional_data';
import {fromBase64Url, ScannedCode, toBase64Url} from '../checking/qr_payload';
import {certificateId} from '../formats/codes';
import {companyNameDigest} from '../keys/company_digest';
import {join, tagged} from '../proof/sha2';
import {Fields, fromHex, toHex} from '../proof/wire';


const keyBytes = 32;
const saltBytes = 16;
const tokenBytes = 16;
const partCount = 5;

const utf8 = (text: string) => new TextEncoder().encode(text);

export interface ReceiptCode extends ScannedCode {
  importer?: RegisteredName|undefined;
  token?: string;  ///< in hex
}

/// Returns the certificate's token in hex, as node/facts/verdicts/import_receipt.h defines it. Returns undefined if
/// the user may not read the certificate, or if it has no receipt event.
export async function receiptToken(ledger: Ledger, number: string): Promise<string|undefined> {
  const history = await unlessRefused(ledger.query('certificates_history', {key: number, order: 'entry'}), []);
  const firstReceipt = history.find(({event}) => String(event).startsWith('receipt.'));
  if (!firstReceipt) return undefined;
  const [{weight_centicarats: weight} = {} as Row<'certificates'>] = await ledger.query('certificates', {number});
  const latestCorrection = history.filter(({correction}) => correction).slice(-1);
  const ids = [history[0], firstReceipt, ...latestCorrection].map((line) => fromHex(String(line?.['envelope_id'])));
  return toHex(tagged('kimberlite/v1/receipt-token', ...ids, utf8(`${number} ${weight}`)).subarray(0, tokenBytes));
}

/// Returns true if `key`, a key record, was approved for the certificate's importing trader under this name. A key that
/// has been revoked since still counts, because it proves the name and signs nothing here.
export function isImportersName(
    {name, salt}: RegisteredName, key: Fields|undefined, certificate: Row<'certificates'|'check'>): boolean {
  const digest = companyNameDigest(fromHex(salt), name);
  return key?.['kind'] === 'trader' && !key['awaits_approval'] && key['party'] === certificate['importer'] &&
      key['holder'] === certificate['importer_trader'] && key['private_digest'] === digest;
}

/// Returns a name of the importing trader that a reader can verify, preferring the one on the certificate. Returns
/// undefined if this node knows none, or if an officer has amended the name to one that was never registered.
export async function registeredImporter(
    ledger: Ledger, certificate: Row<'certificates'>): Promise<RegisteredName|undefined> {
  if (!isOwnOfficer(ledger) && !isOwnTrader(ledger)) return undefined;
  const company = (await optional(companies(ledger), undefined))
                      ?.companies.find(({trader}) => trader === certificate['importer_trader']);
  const names = company?.registered_names ?? [];
  const fixed = await loadCompanyNames(ledger, [certificate]);
  const isFixed = ({name}: RegisteredName) => name === fixed.of(certificate, 'importer');
  const isAmended =
      fixed.changes(certificate).some(({side, before, after}) => side === 'importer' && before?.name !== after?.name);
  for (const one of [...names.filter(isFixed), ...names.filter((other) => !isAmended && !isFixed(other))])
    if (isImportersName(one, await ledger.record(`key/${one.public_key}`), certificate)) return one;
  return undefined;
}

/// Returns the code's fragment. `signed` is NUMBER, NUMBER.ENVELOPE or NUMBER.ENVELOPE.SEED.
export function receiptFragment(signed: string, importer: RegisteredName|undefined, token: string): string {
  const [number, envelope = '', seed = ''] = signed.split('.');
  const name = importer ? join(fromHex(importer.public_key), fromHex(importer.salt), utf8(importer.name)) : undefined;
  return [number, envelope, seed, name ? toBase64Url(name) : '', toBase64Url(fromHex(token))].join('.');
}

function importerIn(bytes: Uint8Array): RegisteredName {
  if (bytes.length <= keyBytes + saltBytes) throw new Error('the importer has no name');
  return {
    public_key: toHex(bytes.subarray(0, keyBytes)),
    salt: toHex(bytes.subarray(keyBytes, keyBytes + saltBytes)),
    name: new TextDecoder().decode(bytes.subarray(keyBytes + saltBytes))
  };
}

/// Parses a code's fragment, or a number alone. Returns undefined if it is truncated or damaged. Ignores the trailing
/// characters that some scanner apps add.
export function parseReceiptCode(fragment: string): ReceiptCode|undefined {
  const parts = (/^[\w.-]*/.exec(fragment)?.[0] ?? '').replace(/\.$/, '').split('.');
  const [typed = '', envelope = '', seed = '', importer = '', token = ''] = parts;
  const {number} = certificateId(typed);
  if (!number) return undefined;
  if (parts.length < partCount - 1) return {number, envelope, seed};
  try {
    const secret = fromBase64Url(token);
    if (secret.length !== tokenBytes) return undefined;
    return {
      number,
      envelope,
      seed,
      importer: importer ? importerIn(fromBase64Url(importer)) : undefined,
      token: toHex(secret)
    };
  } catch {
    return undefined;
  }
}
