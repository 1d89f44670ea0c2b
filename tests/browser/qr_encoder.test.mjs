// Tests the console's QR encoder against two independent programs: the node's encoder (libqrencode) and zbarimg.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';
import {startNetwork} from './support/network.mjs';
import {readQrCode} from './support/qr_code.mjs';

const network = await startNetwork({validators: ['IN']});
const {nodes} = network;
const {encodeQr, qrBytesMax} = await importConsole(['printing/qr_encoder']);
/// The bytes that versions 10 to 30 hold at level M.
const capacities =
    [213, 251, 287, 331, 362, 412, 450, 504, 560, 624, 666, 711, 779, 857, 911, 997, 1_059, 1_125, 1_190, 1_264, 1_370];
const quietZone = 4;
const textsMax = 100;

const randomText = (length, round) =>
    createHash('shake256', {outputLength: length}).update(`${round}`).digest('base64url').slice(0, length);
const darkModules = (rows) =>
    rows.flatMap((row, y) => row.flatMap((isDark, x) => isDark ? [`${x + quietZone} ${y + quietZone}`] : []));

test('codes equal the node’s in every module, if it chooses the same mask', async () => {
  const formatOf = (modules) => modules.filter((module) => /^[4-9] 12$/.test(module)).join();
  for (const length of [625, ...capacities.filter((capacity) => capacity < 1_000), 998])
    for (let round = 0;; ++round) {
      assert.ok(round < textsMax, 'the two encoders never chose the same mask');
      const text = randomText(length, round);
      const drawing = await (await fetch(`http://${nodes.IN}/v1/code?text=${text}`)).text();
      const [expected, actual] = [drawing.match(/(?<=M)\d+ \d+/g), darkModules(encodeQr(text))];
      if (formatOf(expected) !== formatOf(actual)) continue;
      assert.deepEqual(actual, expected, `${length} bytes`);
      break;
    }
});

/// Draws the rows of a code as a picture, and returns the text that zbarimg reads from it.
function scan(rows) {
  const [file, scale] = [join(network.home, 'qr.pgm'), 3];
  const width = scale * (rows.length + 2 * quietZone);
  const moduleAt = (pixel) => Math.floor(pixel / scale) - quietZone;
  const pixels =
      Buffer.alloc(width * width).map((_, at) => rows[moduleAt(at / width)]?.[moduleAt(at % width)] ? 0 : 255);
  writeFileSync(file, Buffer.concat([Buffer.from(`P5 ${width} ${width} 255\n`), pixels]));
  return readQrCode(file);
}

test('a short address with letters beyond ASCII gets a small code, in UTF-8', () => {
  const text = 'https://кимберли.example/receipt/#IN-0000001';
  const rows = encodeQr(text);
  assert.equal(rows.length, 17 + 4 * 4);
  assert.equal(scan(rows), text);
});

test('each version holds its capacity, and can be scanned', () => {
  for (const [index, capacity] of capacities.entries()) {
    const text = randomText(capacity, 0);
    const rows = encodeQr(text);
    assert.equal(rows.length, 17 + 4 * (10 + index));
    assert.equal(scan(rows), text);
  }
  assert.equal(qrBytesMax, capacities.at(-1));
  assert.throws(() => encodeQr(randomText(qrBytesMax + 1, 0)), /at most 1370 bytes/);
});
