// Tests that the console's verifier agrees with the C++ verifier on a thousand valid and corrupted proofs.
// PROOF_ORACLE is the program that prints proofs with the C++ verifier's results.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {createHash} from 'node:crypto';
import {test} from 'node:test';

import {importConsole, rememberSignatures} from './support/console_modules.mjs';

const {checkMap, checkProof, readGenesis, readSignedLog} = await importConsole(['proof/proof'], rememberSignatures);
const fromHex = (text) => Uint8Array.from(Buffer.from(text, 'hex'));

test('both verifiers agree on each proof', () => {
  const proofs = 1_000;
  const lines =
      execFileSync(process.env.PROOF_ORACLE, [String(proofs)], {maxBuffer: 1 << 28}).toString().trim().split('\n');
  const genesis = readGenesis(fromHex(lines[0]));
  const counts = {sound: 0, refused: 0};
  for (const line of lines.slice(1)) {
    const file = fromHex(line.slice(2));
    let holds = true;
    try {
      checkProof(file, genesis);
    } catch {
      holds = false;
    }
    assert.equal(holds, line[0] === '1', line);
    ++counts[holds ? 'sound' : 'refused'];
  }
  assert.ok(counts.sound >= proofs / 10 && counts.refused > proofs / 2, JSON.stringify(counts));
});

test('a checkpoint that only outside parties signed lacks signatures, and is not malformed', () => {
  const genesis = readGenesis(fromHex(execFileSync(process.env.PROOF_ORACLE, ['1']).toString().split('\n')[0]));
  const base64 = (bytes) => Buffer.alloc(bytes).toString('base64');
  const note = `${genesis.networkName}\n1\n${base64(32)}\n\n— ${genesis.networkName} ${base64(68)}\n`;
  assert.throws(() => readSignedLog(note, new Uint8Array(), genesis), /too few validators signed/);
});

test('a record of no bytes is proven, but no other record passes as one', () => {
  const hash = (...parts) => parts.reduce((state, part) => state.update(part), createHash('sha256')).digest();
  const rootWith = (value) => hash('kimberlite/v1/map-leaf\n', hash('candidates'), hash(value));
  const empty = {key: 'candidates', value: new Uint8Array()};
  checkMap(empty, rootWith(''));
  assert.throws(() => checkMap(empty, rootWith('a node')));
});
