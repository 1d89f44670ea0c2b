// Reads QR codes with a program that is independent of this project.
import {execFileSync} from 'node:child_process';

/// Returns the text of the QR code in a picture file. Other kinds of barcode are turned off: zbarimg now and then finds
/// a one-dimensional barcode in the pattern of a QR code, and would print that too.
export function readQrCode(picture) {
  const options = ['--quiet', '--nodbus', '--raw', '-Sdisable', '-Sqrcode.enable'];
  return execFileSync('zbarimg', [...options, picture], {encoding: 'utf8'}).trim();
}
