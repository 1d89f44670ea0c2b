// Tests that forms parse typed input, and show each error beside its field.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {keyFile, nodes} from './office.mjs';

let browser;

before(async () => {
  browser = await Browser.open();
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await browser.go(`http://${nodes.IN}/new`);
});
after(async () => browser?.close());

const faultOf = (name) =>
    browser.run('return document.querySelector(`.event .error[data-field="${arguments[0]}"]`)?.textContent', name);

/// Types `typed` into a field, submits the form, and expects `fault` beside that field.
async function refused(name, typed, fault) {
  await browser.type(`[name="${name}"]`, typed);
  await browser.press('Continue');
  await browser.see(fault);
  assert.match(await faultOf(name), new RegExp(fault.replace(/[?.]/g, '\\$&')));
}

test('each parse error is shown beside its field', async () => {
  await refused('number', 'in-501', 'Did you mean IN-0000501?');
  await browser.type('[name=number]', 'in 0000501');
  await refused('importer', 'Atlantis', 'Atlantis is not a known country');
  await browser.type('[name=importer]', 'Belgium');
  await browser.run('document.activeElement.blur()');
  await browser.see('Another participant signs for this country (Belgium): European Community.');
  await browser.type('[name=origin]', 'India');
  await refused('weight_centicarats', '100.005', '100.005 may mean 100005 or 100.005');
  await browser.type('[name=weight_centicarats]', '1 250,50 ct');
  await browser.type('[name=value_cents]', 'US$ 85.272,31');
  await refused('parcels', 'one', 'one is not a whole number');
  await browser.type('[name=parcels]', '1');
  await browser.press('Continue');
  await browser.see('Fill in “HS code”');
  assert.match(await faultOf('hs_lines[0].code'), /Fill in “/);
});

test('valid input is normalised before it is signed', async () => {
  await browser.type('[name=exporter_trader]', 'in-trader-01');
  await browser.type('[name=importer_trader]', 'ec-trader-01');
  await browser.choose('basis', 'production');
  await browser.choose('hs_lines[0].code', '710231');
  await browser.press('Continue');
  await browser.see('Review before signing');
  await browser.press('Sign');
  await browser.see('ship the goods');
  const {record} = await (await fetch(`http://${nodes.IN}/v1/record/certificate/IN-0000501`)).json();
  assert.deepEqual(
      [record.importer, record.origin, record.carats, record.usd, record.hs[0].carats],
      ['EC', 'IN', '1250.50', '85272.31', '1250.50']);
});

test('seals are split at semicolons', async () => {
  await browser.go(`http://${nodes.IN}/certificate/IN-0000501`);
  await browser.press('Ship the goods');
  await browser.type('[name=seals]', 'IN 10234; IN 10235');
  await browser.press('Continue');
  await browser.see('Review before signing');
  await browser.press('Sign');
  await browser.until('it is shipped', async () => {
    const {record} = await (await fetch(`http://${nodes.IN}/v1/record/certificate/IN-0000501`)).json();
    return record.seals?.join('|') === 'IN 10234|IN 10235';
  });
});

test('a refusal shows localised advice above the node’s message', async () => {
  await browser.run('localStorage.setItem("kimberlite-language", "fr")');
  await browser.go(`http://${nodes.IN}/new`);
  await browser.find('[name=number]');
  const typed = {number: 'IN-0000501', importer: 'EC', origin: 'IN', weight_centicarats: '1', value_cents: '80'};
  for (const [name, text] of Object.entries({...typed, parcels: '1'})) await browser.type(`[name=${name}]`, text);
  await browser.choose('basis', 'production');
  await browser.choose('hs_lines[0].code', '710231');
  await browser.press('Continuer');
  await browser.see('Ce numéro a déjà servi.');
  assert.match(
      await faultOf('number'), /^Ce numéro a déjà servi\. .+\nthe number IN-0000501 has already been used$/);
});
