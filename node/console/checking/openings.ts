// Reveals a certificate's confidential values with seeds from the node. The browser recomputes each value against its
// commitment, so it never trusts the node's own figures.
import {localConsoleHeaders} from '../account/local_console';
import {Ledger, Row, unlessRefused} from '../api/ledger';
import {amountOf} from '../proof/decode';
import {OpenedValue, openValue, revealPrices} from '../proof/value';
import {Fields, fromHex, hundredths, Json, Schema} from '../proof/wire';

import {decodeQrPayload, toBase64Url} from './qr_payload';

/// Seeds by commitment, both in hexadecimal.
export type Seeds = Map<string, string>;

/// Returns the seeds of a certificate's values. The result is empty if the node does not open them for this user.
/// Throws Refusal if the request fails.
export async function fetchSeeds(ledger: Ledger, number: string): Promise<Seeds> {
  const headers = localConsoleHeaders();
  const response = await unlessRefused(ledger.request(`/v1/opening/${number}`, undefined, {headers}), {}) as
      {values?: {commitment: string, seed: string}[]};
  return new Map(response.values?.map(({commitment, seed}) => [commitment, seed]));
}

/// Opens a value with its seed. Returns undefined if there is no value or no seed, or if it does not open.
export function openWith(seeds: Seeds, chainId: string, value: Fields|undefined): OpenedValue|undefined {
  return value && openValue(value, chainId, seeds.get(String(value['commitment'])) ?? '');
}

/// Returns a copy of a certificate record with `usd`, the dollars of its goods lines and `received_usd`. A field stays
/// absent unless all of its values open. The result is for display only.
export function revealRecord(record: Fields, chainId: string, seeds: Seeds): Fields {
  const declared = openWith(seeds, chainId, record['declared_value'] as Fields | undefined);
  const revealed = (declared && revealPrices(record, declared)) ?? {...record};
  const received = ((record['received_values'] ?? []) as Fields[]).map((value) => openWith(seeds, chainId, value));
  if (received.length > 0 && !received.includes(undefined))
    revealed['received_usd'] = amountOf(received.reduce((sum, opened) => sum + (opened?.cents ?? 0n), 0n));
  return revealed;
}

/// A certificate's rows in the tables `certificates` and `certificates_hs`.
export interface CertificateRows {
  certificate: Row<'certificates'>;
  kinds: Row<'certificates_hs'>[];
}

/// Returns the rows with the dollars of a record from revealRecord(). Dollars that the record lacks become undefined.
export function withDollarsOf(record: Fields, {certificate, kinds}: CertificateRows): CertificateRows {
  const cents = (usd: Json|undefined) => usd === undefined ? undefined : String(hundredths(String(usd)));
  // The rules allow only one line for each HS code.
  const lineOf = (row: Row<'certificates_hs'>) =>
      ((record['hs'] ?? []) as Fields[]).find(({hs}) => hs === String(row['hs']));
  return {
    certificate:
        {...certificate, value_cents: cents(record['usd']), received_value_cents: cents(record['received_usd'])},
    kinds: kinds.map((row) => ({...row, value_cents: cents(lineOf(row)?.['usd'])}))
  };
}

/// Returns the seed, in base64url, that opens the envelope's confidential value to a total of `cents`. Returns
/// undefined if `seeds` has none.
export function seedFor(schema: Schema, encodedEnvelope: string, seeds: Seeds, cents: bigint): string|undefined {
  const {event, chainId} = decodeQrPayload(schema, encodedEnvelope);
  const value = event['encrypted_value'] as Fields | undefined;
  if (openWith(seeds, chainId, value)?.cents !== cents) return undefined;
  return toBase64Url(fromHex(seeds.get(String(value?.['commitment'])) ?? ''));
}
