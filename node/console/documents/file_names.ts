// The names under which the attachments of applications are uploaded and saved.
import {safeExtension} from './files';

const stemLettersMax = 60;
/// Formats of cameras and scanners that safeExtension() does not recognize. No system runs such a file.
const pictureExtensions = ['heic', 'heif', 'avif', 'webp', 'tif', 'tiff', 'gif', 'bmp'];

function partsOf(name: string): {stem: string, extension: string} {
  const plain = name.replace(/[\p{C}\p{DI}]/gu, '').replace(/\s+/g, ' ').replace(/[\\/:*?"<>|]/g, '_').trim();
  const [, stem = plain, extension = ''] = /^(.*)\.(\w{1,8})$/.exec(plain) ?? [];
  return {stem: [...stem.replace(/^[. ]+/, '')].slice(0, stemLettersMax).join('').trim() || 'file', extension};
}

/// Returns a name that the node accepts. Phones and file managers put invisible characters into ordinary names.
export function uploadName(name: string): string {
  const {stem, extension} = partsOf(name);
  return extension ? `${stem}.${extension}` : stem;
}

/// Returns a name that ends in an extension that no system runs: "page.html" becomes "page.html.txt".
export function downloadName(name: string, bytes: Uint8Array): string {
  const claimed = partsOf(name).extension.toLowerCase().replace(/^jpeg$/, 'jpg');
  const safe = safeExtension(bytes, 'other');
  const isKept = claimed === safe || (safe === 'bin' && pictureExtensions.includes(claimed));
  return isKept ? uploadName(name) : `${uploadName(name)}.${safe}`;
}
