// Encodes a printed certificate's URL as a QR code (byte mode, error correction level M). The node's /v1/code cannot
// draw a URL that contains a company's name or the seed of a confidential value, which must stay in the browser.
import qrcode from 'qrcode-generator';

/// The capacity of QR version 30. Larger versions would have finer modules in the same space on the paper.
export const qrBytesMax = 1_370;

/// Asks the library for the smallest QR version that holds the data.
const smallestVersion = 0;

/// Returns the rows of the smallest QR code that holds the text, without the quiet zone. A module is true if it is
/// dark. Throws if the text has more than `qrBytesMax` bytes.
export function encodeQr(text: string): boolean[][] {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length > qrBytesMax)
    throw new Error(`a QR code holds at most ${qrBytesMax} bytes, but the text has ${bytes.length}`);
  const code = qrcode(smallestVersion, 'M');
  // The library takes one byte from each character.
  code.addData(String.fromCharCode(...bytes), 'Byte');
  code.make();
  const positions = Array.from({length: code.getModuleCount()}, (_, index) => index);
  return positions.map((row) => positions.map((column) => code.isDark(row, column)));
}
