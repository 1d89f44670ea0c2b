// Repeats the node's assessments with the browser's verifier. The argument is a folder with the files "cases" and
// "fault" (see oracle.h). If a result differs, the first one is written to the file "disagreement" there.
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';

import {importConsole} from '../../browser/support/console_modules.mjs';

const fileNamed = (name) => join(process.argv[2], name);
const {assessCertificate} = await importConsole(['proof/concerns'], readFileSync(fileNamed('fault'), 'utf8'));

/// The rules' own English message is the cause of "trade_barred". The browser's verifier has only its reason code.
function comparable({concerns, unchecked, not_examined}) {
  const lines = concerns.map(({code, level, party, at, source, values}) => {
    const stated = Object.entries(values).filter(([name]) => code !== 'trade_barred' || name !== 'cause');
    return JSON.stringify([code, level, party, at, source, stated.sort()]);
  });
  return [...lines, ...unchecked.map((facts) => `unchecked: ${facts}`), `not examined: ${not_examined}`].sort().join(
      '\n');
}

for (const line of readFileSync(fileNamed('cases'), 'utf8').trim().split('\n')) {
  const {moment, id, timeMs, records, ...assessment} = JSON.parse(line);
  const chain =
      new Map(Object.entries(records).map(([key, value]) => [key, new Uint8Array(Buffer.from(value, 'base64'))]));
  const found = comparable(assessCertificate({chain, related: new Map(), blockTimeMs: timeMs, isReplay: false}, id));
  const expected = comparable(assessment);
  if (found === expected) continue;
  writeFileSync(fileNamed('disagreement'), `${moment}: ${id}\nThe node:\n${expected}\nThe browser:\n${found}`);
  break;
}
