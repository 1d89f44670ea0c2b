// Tests that both verifiers still give the stored files of each release the results that they had. The archive
// "proofs-0.5.0" has only a genesis document, and files that "kimberlite prove" of that release wrote.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, readFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {test} from 'node:test';

import {caveatOfState, readGenesis, verifyEvidence, verifySingleProof} from './evidence_files.mjs';

/// For each file: the command's headline, and the reservations from which the pages derive theirs.
const archives = {
  'rules-3': [['across-recovery.proof', 'used', 'unchecked', 'unusable']],
  'rules-4': [['BW-0000002.proof', 'used', 'unchecked', 'unusable']],
  'rules-5': [['BW-0000002.proof', 'used', 'unusable'], ['BW-0000002.evidence', 'clear']],
  'rules-6': [['BW-0000002.proof', 'used', 'unusable'], ['ZA-0000001.evidence', 'clear']],
  'proofs-0.5.0': [
    ['reexport.proof', 'valid'],
    ['reexport.evidence', 'clear'],
    // The ledger had the exporter's note "Do not release", but the files do not.
    ['noted.proof', 'valid'],
    ['noted.evidence', 'clear'],
    ['void.proof', 'void', 'unusable'],
    ['void.evidence', 'unusable', 'unusable'],
    ['bare.proof', 'partly_checked', 'unchecked'],
    ['bare.evidence', 'incomplete', 'unchecked'],
    ['revoked.evidence', 'check', 'licence_revoked'],
    ['cancelled.evidence', 'check', 'licence_cancelled'],
    // Release 0.5.0 called these two valid, although they contain the licences.
    ['revoked.proof', 'concerns', 'licence_revoked'],
    ['cancelled.proof', 'concerns', 'licence_cancelled'],
  ],
};

function reservationsOf({concerns, certificate, caveat = caveatOfState(certificate.state)}) {
  const all = [...concerns.values()];
  return [
    ...all.flatMap((one) => one.concerns).filter(({level}) => level !== 'note').map(({code}) => code),
    ...all.some(({unchecked}) => unchecked.length > 0) ? ['unchecked'] : [],
    ...caveat ? [caveat.kind] : [],
  ];
}

for (const [archive, files] of Object.entries(archives)) {
  test(`the files of ${archive} keep their results, and say what they have not examined`, async () => {
    const home = mkdtempSync(join(tmpdir(), 'release-'));
    execFileSync('tar', ['-xzf', `tests/data/networks/${archive}.tgz`, '-C', home, './genesis.json', './proofs']);
    const genesis = readGenesis(readFileSync(join(home, 'genesis.json')));
    for (const [name, headline, ...reservations] of files) {
      const path = join(home, 'proofs', name);
      // This throws unless the exit code is 0.
      const output = JSON.parse(execFileSync(process.env.KIMBERLITE, ['--home', home, '--json', 'verify', path]));
      const summary = output.paper ?? output;
      assert.equal(summary.headline, headline, name);
      const bytes = readFileSync(path);
      const file = await (output.paper ? verifySingleProof(bytes, genesis) : verifyEvidence(bytes));
      assert.deepEqual(reservationsOf(file), reservations, name);
      // An office's files contain the attached notes from release 0.6.0.
      assert.equal(summary.not_examined[0], archive === 'rules-6' ? 'comparisons' : 'notes', name);
      assert.deepEqual(file.concerns.get(file.certificate.name).not_examined, summary.not_examined, name);
    }
  });
}
