// Reads text files that may have passed through e-mail or Windows, as proto/base/text_file.h does.

/// Returns the file's text without a byte order mark, and with LF line ends. Accepts UTF-8, and UTF-16 with a mark.
export async function readTextFile(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const marked = (first: number, second: number) => bytes[0] === first && bytes[1] === second;
  const encoding = marked(0xff, 0xfe) ? 'utf-16le' : marked(0xfe, 0xff) ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(bytes).replace(/\r{0,2}\n|\r/g, '\n');
}
