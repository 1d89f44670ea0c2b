// Tests that the console reads key files that e-mail or Windows has changed.
import assert from 'node:assert/strict';
import {test} from 'node:test';

import {importConsole} from './support/console_modules.mjs';

// The parser localises its error messages, so it needs these browser globals.
globalThis.localStorage ??= {
  getItem: () => null
};
globalThis.navigator ??= {
  languages: ['en']
};
const {readKeyFile, readTextFile} = await importConsole(['keys/key_file', 'formats/text_file']);

const bytes = Buffer.from(Array.from({length: 76}, (_, index) => index * 3));
const key = `kimberlite-key-passphrase-v1 ${bytes.toString('base64')}\n`;
const text = `# Côte d’Ivoire\n${key}# public key ${'ab'.repeat(32)}\n`;
const copies = {
  'CR LF': text.replaceAll('\n', '\r\n'),
  'CR': text.replaceAll('\n', '\r'),
  'CR CR LF': text.replaceAll('\n', '\r\r\n'),
  'blank lines and spaces': `\ufeff \n${text.replaceAll('\n', ' \n')}\n`,
  'UTF-16 LE': Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16 BE': Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  'wrapping at column 72': text.replace(/(.{72})/g, '$1\n'),
  'wrapping at the space': key.replace(' ', '\n'),
};

for (const [name, copy] of Object.entries(copies)) {
  test(`a key file survives ${name}`, async () => {
    const {salt, box} = await readKeyFile(await readTextFile(new Blob([copy])));
    assert.deepEqual(Buffer.concat([salt, box.nonce, new Uint8Array(box.content)]), bytes);
  });
}
