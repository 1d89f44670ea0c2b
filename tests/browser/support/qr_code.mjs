// Reads QR codes with a program that is independent of this project, and forges their envelopes.
import {execFileSync} from 'node:child_process';
import {createPublicKey, sign} from 'node:crypto';

/// Returns the text of the QR code in a picture file. Other kinds of barcode are turned off: zbarimg now and then finds
/// a one-dimensional barcode in the pattern of a QR code, and would print that too.
export function readQrCode(picture) {
  const options = ['--quiet', '--nodbus', '--raw', '-Sdisable', '-Sqrcode.enable'];
  return execFileSync('zbarimg', [...options, picture], {encoding: 'utf8'}).trim();
}

export const rawPublicKey = (key) => createPublicKey(key).export({format: 'der', type: 'spki'}).subarray(-32);

/// Re-signs a QR code's envelope with `key`, after applying `change` to its payload. The key and signature follow the
/// payload.
export function signedBy(key, seal, change = (payload) => payload) {
  const envelope = Buffer.from(seal, 'base64url');
  const tail = 2 + 32 + 2 + 64;
  const payload = change(Buffer.from(envelope.subarray(3, -tail)));
  const signature = sign(null, Buffer.concat([Buffer.from('kimberlite/v1/envelope-signature\n'), payload]), key);
  return Buffer
      .concat([
        envelope.subarray(0, 3), payload, Buffer.from([0x12, 32]), rawPublicKey(key), Buffer.from([0x1a, 64]), signature
      ])
      .toString('base64url');
}

/// Returns the text of the QR code on the page that the browser shows. It saves a picture as `file`.
export async function scanPage(browser, file) {
  await browser.find('.code');
  await browser.screenshot(file);
  return readQrCode(file);
}
