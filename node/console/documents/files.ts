// Checks a file before it becomes a document, and recognizes its format. The checks mirror proto/messages/document.h.
import {readTextFile} from '../formats/text_file';
import {fileSize, translate} from '../words/words';

import {digestOf, hashedBytesMax} from './file_digest';

export const documentBytesMax = 32 * 1024 * 1024;
/// The checks read this much of a file's beginning.
const headBytes = 16 * 1024;
/// The list of the entries of an office file is within this many bytes of its end.
const tailBytes = 256 * 1024;

export type DocumentType = 'pdf'|'jpeg'|'png'|'text'|'other';

export interface ChosenFile {
  name: string;
  digest: string;
  bytes: number;
  type: DocumentType;
  content: Blob|undefined;  ///< the bytes that were hashed; undefined if the file is too large to be a document
}

/// Matches a signing key, a viewing key or a private key in PEM format, also after an e-mail program has wrapped it.
const secretKey = /(kimberlite-(key|key-passphrase|viewing-key)-v1| PRIVATE KEY-----)[ \t\n>]*[A-Za-z0-9+/]{20}/;

/// Returns one character for each byte, so that patterns can match binary content.
const asCharacters = (bytes: Uint8Array) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

/// Returns the format that the first bytes of a file indicate.
export function typeOf(bytes: Uint8Array): DocumentType {
  const head = asCharacters(bytes.subarray(0, headBytes));
  if (head.startsWith('%PDF-')) return 'pdf';
  if (head.startsWith('\xff\xd8\xff')) return 'jpeg';
  if (head.startsWith('\x89PNG\r\n\x1a\n')) return 'png';
  return /^(\xff\xfe|\xfe\xff)/.test(head) || !/[\x00-\x08\x0e-\x1f]/.test(head) ? 'text' : 'other';
}

const extensions = {
  pdf: 'pdf',
  jpeg: 'jpg',
  png: 'png',
  text: 'txt'
};
/// The extension of a ZIP archive, by an entry in it. Office programs run no macros in files with these extensions.
const officeExtensions = [['word/document.xml', 'docx'], ['xl/workbook.xml', 'xlsx'], ['ppt/presentation.xml', 'pptx']];

/// Returns an extension that fits the file's content and that no system runs. A file whose content contradicts its
/// `declared` type gets "bin".
export function safeExtension(bytes: Uint8Array, declared: string): string {
  const type = typeOf(bytes);
  if (declared !== type && declared !== 'other') return 'bin';
  if (type !== 'other') return extensions[type];
  if (asCharacters(bytes.subarray(0, 4)) !== 'PK\x03\x04') return 'bin';
  const tail = asCharacters(bytes.subarray(-tailBytes));
  return officeExtensions.find(([entry = '']) => tail.includes(entry))?.[1] ?? 'zip';
}

/// Reads and hashes a file. Throws an error with advice if the file is empty, unreadable, too large to hash, or
/// contains a secret key. It makes no request.
export async function inspectFile(file: File): Promise<ChosenFile> {
  const {name, size} = file;
  if (size === 0) throw new Error(translate('file_empty'));
  if (size > hashedBytesMax) throw new Error(translate('file_too_large_to_hash', {size: fileSize(hashedBytesMax)}));
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => {
    throw new Error(translate('file_unreadable'));
  }));
  if (secretKey.test(await readTextFile(new Blob([bytes.subarray(0, headBytes)]))))
    throw new Error(translate('file_is_key'));
  const content = bytes.length <= documentBytesMax ? new Blob([bytes]) : undefined;
  return {name, digest: await digestOf(bytes), bytes: bytes.length, type: typeOf(bytes), content};
}

/// Returns the explanation for a file that is too large to be a document.
export function tooLargeText(): string {
  return translate('file_too_large', {size: fileSize(documentBytesMax)});
}
