// Tests that the web console reports the disaster recovery on which a proof depends, and its signers, and that the
// explorer shows it.
import {execFileSync} from 'node:child_process';
import {copyFileSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {startNetwork} from './support/network.mjs';
import {issue} from './support/office.mjs';
import {until} from './support/wait.mjs';

let browser;

/// Replaces the lost node of AE by a recovery from the statements of BW and EC.
async function recover() {
  const {home} = network;
  const file = (name) => join(home, name);
  const kimberlite = (...words) => execFileSync(process.env.KIMBERLITE, ['--home', home, ...words], {stdio: 'pipe'});
  const recovery = (code, ...words) => execFileSync(
      process.env.KIMBERLITED, ['recovery', ...words, '--config', file(`nodes/${code}/kimberlited.toml`)],
      {stdio: 'pipe'});
  kimberlite('keys', 'new', file('AE.key'));
  kimberlite('node', 'register', file('AE.key'), '--as', 'AE', '--save', file('AE.registration'));
  await network.stop('SIGTERM');
  for (const code of ['BW', 'EC']) recovery(code, 'statement', '--out', file(code));
  recovery('BW', 'propose', '--out', file('proposal'), file('BW'), file('EC'), file('AE.registration'));
  for (const code of ['AE', 'BW', 'IN']) kimberlite('network', 'recovery', file('proposal'), '--as', code);
  recovery('BW', 'carry-out', file('proposal'));
  rmSync(file('nodes/AE/data'), {recursive: true});
  copyFileSync(file('AE.key'), file('nodes/AE/node.key'));
  await network.start();
}

const network = await startNetwork();

before(async () => {
  // A node makes a statement only if it has voted. Without AE, the block needs the votes of all the others.
  await network.stop('SIGKILL', ['AE']);
  issue('BW-0000001', 'IN');
  await network.catchUp();
  await recover();
  browser = await Browser.open();
});
after(() => browser?.close());

for (const path of ['certificate/BW-0000001', 'record/participant/BW']) {
  test(`/${path} names the root keys that signed the recovery`, async () => {
    await browser.go(`http://${network.nodes.BW}/${path}`);
    await browser.see('After a major failure, the ledger was restored on');
    await browser.see('These participants approved the restoration: AE, BW, IN');
  });
}

test('the explorer shows the recovery, its block, and the validator that it replaced', async () => {
  await browser.go(`http://${network.nodes.BW}/explorer`);
  await browser.see('Approved by: United Arab Emirates · Botswana · India');
  await browser.see('There has been 1 recovery');
  await browser.press('A disaster recovery ended epoch 1');
  await browser.see('Next epoch');
  await browser.click('.facts > :nth-child(2) a');
  await browser.see('The participants created this block in a disaster recovery');
  await browser.go(`http://${network.nodes.BW}/epoch/2`);
  await until('the new key', async () => /United Arab Emirates\s+New key/.test(await browser.text()));
});

test('/verify names the recovery on which an evidence file depends', async () => {
  const file = join(network.home, 'BW-0000001.kimberlite-evidence');
  const response = await fetch(`http://${network.nodes.BW}/v1/custody/BW-0000001`);
  writeFileSync(file, Buffer.from(await response.arrayBuffer()));
  await browser.go(`http://${network.nodes.BW}/verify`);
  await browser.chooseFile('#evidence-file', file);
  await browser.see('These participants approved the restoration: United Arab Emirates, Botswana, India');
});
