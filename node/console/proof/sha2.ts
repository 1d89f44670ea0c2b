// SHA-256 and SHA-512 (FIPS 180-4). WebCrypto is unavailable over plain HTTP, where proofs must still be verified.

const word = 0xffffffffffffffffn;

function primes(count: number): bigint[] {
  const found: bigint[] = [];
  for (let next = 2n; found.length < count; ++next) {
    if (found.every((prime) => next % prime !== 0n)) found.push(next);
  }
  return found;
}

/// Returns the integer part of the `degree`-th root of `value`, by Newton's method from a guess that is too high.
function root(value: bigint, degree: bigint): bigint {
  for (let guess = 2n << BigInt(value.toString(2).length) / degree;;) {
    const next = ((degree - 1n) * guess + value / guess ** (degree - 1n)) / degree;
    if (next >= guess) return guess;
    guess = next;
  }
}

// The SHA-512 constants are the first 64 fractional bits of the primes' cube and square roots. SHA-256 uses the upper
// halves.
const first80 = primes(80);
const rounds512 = first80.map((prime) => root(prime << 192n, 3n) & word);
const start512 = first80.slice(0, 8).map((prime) => root(prime << 128n, 2n) & word);
const rounds256 = Int32Array.from(rounds512.slice(0, 64), (value) => Number(value >> 32n));
const start256 = Int32Array.from(start512, (value) => Number(value >> 32n));

/// Returns the message padded to whole SHA-512 blocks, with the end marker and the bit length.
function padded(message: Uint8Array): DataView {
  const [block, lengthBytes] = [128, 16];
  const size = Math.ceil((message.length + 1 + lengthBytes) / block) * block;
  const bytes = new Uint8Array(size);
  bytes.set(message);
  bytes[message.length] = 0x80;
  const view = new DataView(bytes.buffer);
  view.setBigUint64(size - 8, BigInt(message.length) * 8n);
  return view;
}

export function join(...parts: Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

const turn32 = (x: number, by: number) => (x >>> by) | (x << (32 - by));
// An evidence file needs up to half a million digests, so sha256() reuses these buffers and allocates only its result.
const block256 = new Uint8Array(64);
const blockWords256 = new DataView(block256.buffer);
const schedule256 = new Int32Array(64);
const state256 = new Int32Array(8);

/// Mixes `block256` into `state256`.
function compress256(): void {
  const w = schedule256;
  for (let i = 0; i < 16; ++i) w[i] = blockWords256.getInt32(4 * i);
  for (let i = 16; i < 64; ++i) {
    const x = w[i - 15] ?? 0;
    const y = w[i - 2] ?? 0;
    w[i] = (w[i - 16] ?? 0) + (turn32(x, 7) ^ turn32(x, 18) ^ (x >>> 3)) + (w[i - 7] ?? 0) +
        (turn32(y, 17) ^ turn32(y, 19) ^ (y >>> 10));
  }
  let {0: a = 0, 1: b = 0, 2: c = 0, 3: d = 0, 4: e = 0, 5: f = 0, 6: g = 0, 7: h = 0} = state256;
  for (let i = 0; i < 64; ++i) {
    const one = (h + (turn32(e, 6) ^ turn32(e, 11) ^ turn32(e, 25)) + ((e & f) ^ (~e & g)) + (rounds256[i] ?? 0) +
                 (w[i] ?? 0)) |
        0;
    const two = (turn32(a, 2) ^ turn32(a, 13) ^ turn32(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    h = g;
    g = f;
    f = e;
    e = (d + one) | 0;
    d = c;
    c = b;
    b = a;
    a = (one + two) | 0;
  }
  [a, b, c, d, e, f, g, h].forEach((value, i) => state256[i] = (state256[i] ?? 0) + value);
}

export function sha256(...parts: Uint8Array[]): Uint8Array {
  state256.set(start256);
  let length = 0;
  for (const part of parts) {
    for (let i = 0; i < part.length; ++i) {
      block256[length++ % 64] = part[i] ?? 0;
      if (length % 64 === 0) compress256();
    }
  }
  block256.fill(0, length % 64)[length % 64] = 0x80;
  if (length % 64 >= 56) {
    compress256();
    block256.fill(0);
  }
  blockWords256.setUint32(56, length / 2 ** 29);
  blockWords256.setUint32(60, length * 8);
  compress256();
  const digest = new Uint8Array(32);
  for (let i = 0; i < 32; ++i) digest[i] = (state256[i >> 2] ?? 0) >>> (24 - 8 * (i & 3));
  return digest;
}

export function sha512(...parts: Uint8Array[]): Uint8Array {
  const blocks = padded(join(...parts));
  const state = [...start512];
  const turn = (x: bigint, by: bigint) => ((x >> by) | (x << (64n - by))) & word;
  for (let block = 0; block < blocks.byteLength; block += 128) {
    const w: bigint[] = [];
    for (let i = 0; i < 80; ++i) {
      const [x, y] = [w[i - 15] ?? 0n, w[i - 2] ?? 0n];
      w.push(
          i < 16 ? blocks.getBigUint64(block + 8 * i) :
                   ((w[i - 16] ?? 0n) + (turn(x, 1n) ^ turn(x, 8n) ^ (x >> 7n)) + (w[i - 7] ?? 0n) +
                    (turn(y, 19n) ^ turn(y, 61n) ^ (y >> 6n))) &
                  word);
    }
    let [a = 0n, b = 0n, c = 0n, d = 0n, e = 0n, f = 0n, g = 0n, h = 0n] = state;
    for (let i = 0; i < 80; ++i) {
      const one = h + (turn(e, 14n) ^ turn(e, 18n) ^ turn(e, 41n)) + ((e & f) ^ (~e & word & g)) +
          (rounds512[i] ?? 0n) + (w[i] ?? 0n);
      const two = (turn(a, 28n) ^ turn(a, 34n) ^ turn(a, 39n)) + ((a & b) ^ (a & c) ^ (b & c));
      [h, g, f, e, d, c, b, a] = [g, f, e, (d + one) & word, c, b, a, (one + two) & word];
    }
    [a, b, c, d, e, f, g, h].forEach((value, i) => state[i] = ((state[i] ?? 0n) + value) & word);
  }
  const digest = new DataView(new ArrayBuffer(64));
  state.forEach((value, i) => digest.setBigUint64(8 * i, value));
  return new Uint8Array(digest.buffer);
}

const text = new TextEncoder();

/// Returns SHA-256(tag || 0x0a || bytes).
export function tagged(tag: string, ...bytes: Uint8Array[]): Uint8Array {
  return sha256(text.encode(`${tag}\n`), ...bytes);
}

export function equal(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, i) => byte === other[i]);
}
