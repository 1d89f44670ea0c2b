// Fixed-point arithmetic for dividing a weight into shares, as node/custody/README.md specifies it.

/// An amount in centicarats with 80 binary places.
export type FineWeight = bigint;

const finePlaces = 80n;
/// Amounts are rounded to this many binary places before they are rounded to whole units, so that the losses of
/// fractionOf() never decide a tie.
const comparedPlaces = 48n;

export function fineWeight(centicarats: bigint): FineWeight {
  return centicarats << finePlaces;
}

/// Returns weight * part / whole, rounded down to the last binary place. Returns 0 if `whole` is 0.
export function fractionOf(weight: FineWeight, part: bigint, whole: bigint): FineWeight {
  return whole === 0n ? 0n : weight * part / whole;
}

/// Drops `places` binary places. A half is rounded up.
function roundOff(value: bigint, places: bigint): bigint {
  return (value + (1n << (places - 1n))) >> places;
}

const compared = (weight: FineWeight) => roundOff(weight, finePlaces - comparedPlaces);

export function nearestCenticarats(weight: FineWeight): number {
  return Number(roundOff(compared(weight), comparedPlaces));
}

/// Rounds `shares` to whole numbers that add up to `total`, by the largest remainder method. The earlier share wins a
/// tie.
export function roundToTotal(shares: FineWeight[], total: bigint): bigint[] {
  const parts = shares.map(compared).map(
      (share) => ({whole: share >> comparedPlaces, remainder: BigInt.asUintN(Number(comparedPlaces), share)}));
  const missing = parts.reduce((rest, {whole}) => rest - whole, total);
  const largestFirst = [...parts].sort((one, other) => Number(other.remainder - one.remainder));
  for (const part of largestFirst.slice(0, Number(missing))) ++part.whole;
  return parts.map(({whole}) => whole);
}
