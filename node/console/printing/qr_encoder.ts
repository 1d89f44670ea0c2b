// Encodes a printed certificate's URL as a QR code (ISO/IEC 18004, byte mode, error correction level M). The node's
// /v1/code cannot draw a URL that contains a company's name or the seed of a confidential value, which must stay in the
// browser.

/// The supported versions. Each entry has the version, the number of blocks, the error correction bytes per block, and
/// the distance between alignment patterns. Smaller versions would need a shorter length field.
const versions = [
  [10, 5, 26, 22],  [11, 5, 30, 24],  [12, 8, 22, 26],  [13, 9, 22, 28],  [14, 9, 24, 20],  [15, 10, 24, 22],
  [16, 10, 28, 24], [17, 11, 28, 24], [18, 13, 26, 26], [19, 14, 26, 28], [20, 16, 26, 28], [21, 17, 26, 22],
  [22, 17, 28, 24], [23, 18, 28, 24], [24, 20, 28, 26], [25, 21, 28, 26], [26, 23, 28, 28], [27, 25, 28, 28],
  [28, 26, 28, 24], [29, 28, 28, 24], [30, 29, 28, 26]
] as const;

/// Rows of modules. A module is true if it is dark, and undefined while it is free for data.
type Modules = (boolean|undefined)[][];

const range = (length: number) => Array.from({length}, (_, index) => index);
const bitsOf = (value: number, count: number) => range(count).map((index) => (value >> (count - 1 - index) & 1) === 1);

/// Appends `count` BCH check bits to `value`. The generator polynomial has that degree.
function withCheckBits(value: number, generator: number, count: number): number {
  let rest = value << count;
  for (let shift = 5; shift >= 0; --shift)
    if (rest >> (shift + count) & 1) rest ^= generator << shift;
  return value << count | rest;
}

/// Multiplies in GF(256), modulo x^8 + x^4 + x^3 + x^2 + 1.
function multiply(a: number, b: number): number {
  let product = 0;
  for (; b > 0; b >>= 1, a = a << 1 ^ (a & 128 ? 0x11d : 0))
    if (b & 1) product ^= a;
  return product;
}

/// Returns the `count` Reed-Solomon error correction bytes of a block.
function correctionBytes(block: number[], count: number): number[] {
  let generator = [1];
  for (let root = 1; generator.length <= count; root = multiply(root, 2))
    generator = [...generator, 0].map((term, index, terms) => term ^ multiply(terms[index - 1] ?? 0, root));
  let rest = range(count).fill(0);
  for (const byte of block)
    rest =
        rest.map((_, index, old) => (old[index + 1] ?? 0) ^ multiply(generator[index + 1] ?? 0, byte ^ (old[0] ?? 0)));
  return rest;
}

/// The format information for level M and mask pattern 4. The standard scores all eight masks for each symbol. For
/// random base64 text they differ little, and this one wins most often.
const formatBits = 0x45f9;
const isMasked = (row: number, column: number) => (Math.floor(row / 2) + Math.floor(column / 3)) % 2 === 0;

/// Returns a symbol that has only its function patterns, and its format and version information.
function emptySymbol(version: number, spacing: number): Modules {
  const size = 17 + 4 * version;
  const modules: Modules = range(size).map(() => Array<undefined>(size).fill(undefined));
  const set = (row: number, column: number, isDark: boolean) => {
    const line = modules[row];
    if (line && column >= 0 && column < size) line[column] = isDark;
  };
  // `rings` lists the colours of concentric squares, from the centre outwards.
  const drawRings = (row: number, column: number, rings: number[]) => {
    const offsets = range(2 * rings.length - 1).map((index) => index - rings.length + 1);
    for (const down of offsets)
      for (const right of offsets)
        set(row + down, column + right, rings[Math.max(Math.abs(down), Math.abs(right))] === 1);
  };
  for (const [row, column] of [[3, 3], [3, size - 4], [size - 4, 3]] as const) drawRings(row, column, [1, 1, 0, 1, 0]);
  const centres = [6, ...range(Math.floor(version / 7) + 1).map((index) => size - 7 - index * spacing)];
  for (const row of centres)
    for (const column of centres)
      if (modules[row]?.[column] === undefined) drawRings(row, column, [1, 0, 1]);
  for (let along = 8; along < size - 8; ++along) {
    set(6, along, along % 2 === 0);
    set(along, 6, along % 2 === 0);
  }
  const format = bitsOf(formatBits, 15);
  const nearCorner = [0, 1, 2, 3, 4, 5, 7];
  const columns = [...nearCorner, ...range(8).map((index) => size - 8 + index)];
  const rows = [...range(7).map((index) => size - 1 - index), 8, ...[...nearCorner].reverse()];
  format.forEach((bit, index) => {
    set(8, columns[index] ?? 0, bit);
    set(rows[index] ?? 0, 8, bit);
  });
  set(size - 8, 8, true);
  bitsOf(withCheckBits(version, 0x1f25, 12), 18).reverse().forEach((bit, index) => {
    const [across, along] = [Math.floor(index / 3), size - 11 + index % 3];
    set(across, along, bit);
    set(along, across, bit);
  });
  return modules;
}

/// Returns the free modules as [row, column], in the order in which data fills them: in columns that are two modules
/// wide, starting upwards from the bottom right corner.
function dataPath(modules: Modules): [number, number][] {
  const size = modules.length;
  const columns = range(size).filter((column) => column !== 6).reverse();
  const path: [number, number][] = [];
  for (let first = 0; first < columns.length; first += 2)
    for (const row of first % 4 === 0 ? range(size).reverse() : range(size))
      for (const column of columns.slice(first, first + 2))
        if (modules[row]?.[column] === undefined) path.push([row, column]);
  return path;
}

/// The mode, the length and the terminator together take three bytes.
const framingBytes = 3;

/// Returns the framed text, padded to `capacity` bytes.
function dataBytes(text: Uint8Array, capacity: number): number[] {
  // The mode (4, for bytes) has four bits, so everything after it is shifted by half a byte.
  const shifted = [4, text.length >> 8, text.length & 255, ...text];
  const framed = shifted.map((byte, index) => (byte & 15) << 4 | (shifted[index + 1] ?? 0) >> 4);
  return [...framed, ...range(capacity - framed.length).map((index) => index % 2 === 0 ? 0xec : 0x11)];
}

/// Splits the data into blocks, and returns their interleaved data bytes and then their error correction bytes.
function codewords(data: number[], blockCount: number, correctionCount: number): number[] {
  // If the data does not divide evenly, the last blocks have one more byte.
  const rest = [...data];
  const blocks = range(blockCount).map((index) => rest.splice(0, Math.floor((data.length + index) / blockCount)));
  const interleave = (all: number[][]) =>
      range(all[blockCount - 1]?.length ?? 0).flatMap((index) => all.flatMap((block) => block.slice(index, index + 1)));
  return [...interleave(blocks), ...interleave(blocks.map((block) => correctionBytes(block, correctionCount)))];
}

/// The capacity of the largest supported version.
export const qrBytesMax = 1_370;

/// Returns the rows of the smallest QR code that holds the text, without the quiet zone. A module is true if it is
/// dark. Throws if the text has more than `qrBytesMax` bytes.
export function encodeQr(text: string): boolean[][] {
  const bytes = new TextEncoder().encode(text);
  for (const [version, blockCount, correctionCount, spacing] of versions) {
    const modules = emptySymbol(version, spacing);
    const path = dataPath(modules);
    const capacity = Math.floor(path.length / 8) - blockCount * correctionCount;
    if (bytes.length + framingBytes > capacity) continue;
    const bits = codewords(dataBytes(bytes, capacity), blockCount, correctionCount).flatMap((byte) => bitsOf(byte, 8));
    path.forEach(
        ([row, column], index) => (modules[row] ?? [])[column] = (bits[index] ?? false) !== isMasked(row, column));
    return modules as boolean[][];
  }
  throw new Error(`a QR code holds at most ${qrBytesMax} bytes, but the text has ${bytes.length}`);
}
