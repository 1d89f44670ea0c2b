// The encoding of ristretto255 elements (RFC 9496, section 4.3.2). The verifier only recomputes commitments and
// compares their bytes, so it needs no decoder.
import {d, inverse, mod, Point, rootOfMinusOne, squareRoot} from './ed25519';

const isNegative = (value: bigint) => (mod(value) & 1n) === 1n;
/// Returns 1 / sqrt(square), or 0 for 0. The sign is arbitrary, because it cancels out in the encoding.
const inverseRoot = (square: bigint) => inverse(squareRoot(square) ?? 0n);

/// Returns the 32 bytes of the element that a curve point represents. The point must be twice another point, which
/// holds for every sum of valid representatives.
export function encodeElement({x, y, z, t}: Point): Uint8Array {
  const u1 = (z + y) * (z - y);
  const u2 = x * y;
  const root = inverseRoot(u1 * u2 * u2);
  const zInverse = root * u1 * root * u2 * t;
  let denominator = root * u2;
  if (isNegative(t * zInverse)) {
    [x, y] = [y * rootOfMinusOne, x * rootOfMinusOne];
    denominator = root * u1 * inverseRoot(-1n - d);
  }
  const signed = denominator * (isNegative(x * zInverse) ? z + y : z - y);
  const s = mod(isNegative(signed) ? -signed : signed);
  return Uint8Array.from({length: 32}, (_, index) => Number(s >> BigInt(8 * index) & 255n));
}
