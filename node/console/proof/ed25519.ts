// Ed25519 verification with the protocol's strict rules (proto/README.md): no cofactor, S below L, and A and R
// canonically encoded and not of small order. The curve arithmetic, which ristretto255.ts shares, is not constant-time.
import {sha512} from './sha2';

const p = 2n ** 255n - 19n;
export const order = 2n ** 252n + 27742317777372353535851937790883648493n;

export function mod(value: bigint, by = p): bigint {
  const rest = value % by;
  return rest < 0n ? rest + by : rest;
}
function power(base: bigint, exponent: bigint): bigint {
  let result = 1n;
  for (let square = mod(base); exponent > 0n; exponent >>= 1n, square = square * square % p)
    if (exponent & 1n) result = result * square % p;
  return result;
}
export const inverse = (value: bigint) => power(value, p - 2n);
export const d = mod(-121665n * inverse(121666n));
export const rootOfMinusOne = power(2n, (p - 1n) / 4n);

/// Returns one of the square roots of `square` in the field, or undefined if it has none.
export function squareRoot(square: bigint): bigint|undefined {
  const guess = power(square, (p + 3n) / 8n);
  return [guess, guess * rootOfMinusOne % p].find((root) => mod(root * root - square) === 0n);
}

/// A curve point in extended coordinates: the affine point is (x/z, y/z), and t = xy/z.
export interface Point {
  x: bigint;
  y: bigint;
  z: bigint;
  t: bigint;
}
const zero: Point = {
  x: 0n,
  y: 1n,
  z: 1n,
  t: 0n
};

export function add(one: Point, other: Point): Point {
  const a = (one.y - one.x) * (other.y - other.x) % p;
  const b = (one.y + one.x) * (other.y + other.x) % p;
  const c = 2n * one.t * other.t % p * d % p;
  const e = 2n * one.z * other.z % p;
  return {x: mod((b - a) * (e - c)), y: mod((e + c) * (b + a)), z: mod((e - c) * (e + c)), t: mod((b - a) * (b + a))};
}
export function times(scalar: bigint, point: Point): Point {
  let sum = zero;
  for (let twice = point; scalar > 0n; scalar >>= 1n, twice = add(twice, twice))
    if (scalar & 1n) sum = add(sum, twice);
  return sum;
}
function same(one: Point, other: Point): boolean {
  return mod(one.x * other.z - other.x * one.z) === 0n && mod(one.y * other.z - other.y * one.z) === 0n;
}

export function littleEndian(bytes: Uint8Array): bigint {
  return bytes.reduceRight((value, byte) => (value << 8n) | BigInt(byte), 0n);
}

/// Decodes a 32-byte point. Returns undefined if it is not on the curve or not canonically encoded.
export function point(bytes: Uint8Array): Point|undefined {
  const number = littleEndian(bytes);
  const odd = number >> 255n;
  const y = number & (2n ** 255n - 1n);
  if (y >= p) return undefined;
  let x = squareRoot(mod(y * y - 1n) * inverse(d * y % p * y + 1n));
  if (x === undefined || (x === 0n && odd === 1n)) return undefined;
  if ((x & 1n) !== odd) x = p - x;
  return {x, y, z: 1n, t: x * y % p};
}
export const base = point(Uint8Array.from([0x58, ...Array<number>(31).fill(0x66)])) ?? zero;

export function verifySignature(key: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  if (key.length !== 32 || signature.length !== 64) return false;
  const a = point(key);
  const r = point(signature.slice(0, 32));
  const s = littleEndian(signature.slice(32));
  if (!a || !r || s >= order || same(times(8n, a), zero) || same(times(8n, r), zero)) return false;
  const k = littleEndian(sha512(signature.slice(0, 32), key, message)) % order;
  return same(times(s, base), add(r, times(k, a)));
}
