// Opens a confidential value with its seed. proto/confidential/value.h specifies the construction. Bytes are given in
// hexadecimal, as in the node's JSON.
import {amountOf} from './decode';
import {add, base, littleEndian, mod, order, point, Point, times} from './ed25519';
import {encodeElement} from './ristretto255';
import {sha512} from './sha2';
import {Fields, fromHex, toHex} from './wire';

export interface OpenedValue {
  cents: bigint;  ///< the sum of the lines
  lineCents: bigint[];
}

const valueMaxCents = 9_999_999_999_999_999n;
const amountBytes = 8;
/// The generator H of proto/confidential/commitment.h, as an Ed25519 point. A test derives it from its tag.
const blindingBase = '97a424f3131115d8587a66d4fcbb282047ee986a41ad9892c648771ee1aa6e73';

/// Returns the commitment cents * G + blind * H.
export function commitTo(cents: bigint, blind: bigint): string {
  const blinding = times(mod(blind, order), point(fromHex(blindingBase)) as Point);
  return toHex(encodeElement(add(times(mod(cents, order), base), blinding)));
}

/// Returns the content of a ConfidentialValue if each line and their sum are from 1 cent to the largest value, and the
/// commitment matches. Otherwise, and for malformed input, returns undefined.
export function openValue(value: Fields, chainId: string, seed: string): OpenedValue|undefined {
  const amounts = String(value['amounts']);
  if (!/^[0-9a-f]{64}$/.test(seed) || !/^([0-9a-f]{16}){1,8}$/.test(amounts)) return undefined;
  const text = new TextEncoder();
  const secret = (purpose: string) => sha512(
      text.encode(`kimberlite/v1/value-${purpose}\n`), fromHex(seed + chainId),
      text.encode(String(value['number'] ?? '')));
  const pad = secret('pad');
  const plain = fromHex(amounts).map((byte, index) => byte ^ (pad[index] ?? 0));
  const lineCents: bigint[] = [];
  // Read as unsigned, a negative line exceeds the largest value.
  for (let at = 0; at < plain.length; at += amountBytes)
    lineCents.push(littleEndian(plain.slice(at, at + amountBytes)));
  const cents = lineCents.reduce((sum, line) => sum + line);
  if (lineCents.includes(0n) || cents > valueMaxCents) return undefined;
  return commitTo(cents, littleEndian(secret('blind'))) === value['commitment'] ? {cents, lineCents} : undefined;
}

/// Returns a copy of an event or a certificate record with the dollars of its opened value. Returns undefined if its
/// goods lines differ in number from the value's. The result is for display only: never sign or send it.
export function revealPrices(fields: Fields, {cents, lineCents}: OpenedValue): Fields|undefined {
  const lines = fields['hs'] as Fields[] | undefined;
  if (lines && lines.length !== lineCents.length) return undefined;
  const revealed: Fields = {...fields, usd: amountOf(cents)};
  if (lines) revealed['hs'] = lines.map((line, index) => ({...line, usd: amountOf(lineCents[index] ?? 0n)}));
  return revealed;
}
