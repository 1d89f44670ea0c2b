// Tests corrections on a members-only network with confidential values, at a node and through the local console.
import assert from 'node:assert/strict';
import {after, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {LocalConsole, selectKey} from '../support/local_console.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, send} from '../support/office.mjs';

import {goods, Officer, value, weight} from './officer.mjs';

const {nodes: {BW: node}} = await startNetwork({
  validators: ['BW'],
  change: (template) => template.replace('"public"', '"members"\nparameters.confidential_values = true')
});
const browser = await Browser.open();
after(() => browser.close());
const officer = new Officer(browser, node);
const number = 'BW-0000001';

test('the exporter redirects a shipment, and proposes another price that no observer sees', async () => {
  issue(number, 'EC', goods('900.00'));
  send('BW', {action: 'cert.ship', number});
  await officer.signIn('BW');
  await officer.openForm(number, 'details');
  assert.doesNotMatch(await officer.review({importer: 'India', importer_trader: 'IN-TRADER-01'}), /Value/);
  await officer.sign();
  send('IN', {action: 'cert.arrive', number});
  await officer.openForm(number, 'details');
  assert.match(await officer.review({[value]: '9123'}), /US\$8,000\.00\s+US\$9,123\.00/);
  await officer.sign('Waiting for signatures');
  await officer.signIn('WDC', 'observer');
  assert.match(await officer.open(`correct?id=${number}-C2`), /Value\s+Confidential\s+Confidential/);
  for (const page of ['certificate', 'paper'])
    assert.match(
        await officer.open(`${page}/${number}`), /Botswana and India\. .* may know it too: European Community/);
});

test('an importer without a node signs and corrects through the local console', async (context) => {
  const localConsole = await LocalConsole.start();
  context.after(() => localConsole.end());
  await localConsole.enter(browser);
  await selectKey(browser, 'IN · IN-AUTHORITY');
  const local = new Officer(browser, new URL(localConsole.origin).host);
  assert.match(await local.countersign(`${number}-C2`), /US\$8,000\.00\s+US\$9,123\.00/);
  send('IN', {action: 'receipt.confirm', number, carats: '800.00', usd: '8123.00', parcels: 1});
  send('IN', {action: 'receipt.supplement', number, id: 'REST', carats: '100.00', usd: '1000.00', parcels: 1});
  await local.openForm(number, 'receipt');
  assert.match(await local.review({parcels: '1'}), /Number of parcels received\s+2\s+1/);
  await local.sign();
  await local.openForm(number, 'receipt');
  assert.deepEqual(await local.valuesOf('value_cents'), ['9123.00']);
  await local.review({value_cents: '9200'});
  assert.match(await local.sign(), /US\$9,123\.00\s+US\$9,200\.00/);
  await local.openForm(number, 'supplement:REST');
  assert.deepEqual(await local.valuesOf('value_cents'), ['1000.00']);
  await local.review({value_cents: '1100'});
  assert.match(await local.sign(), /US\$9,200\.00\s+US\$9,300\.00/);
  await local.openForm(number, 'cancel_supplement:REST');
  await local.review({});
  assert.match(await local.sign(), /900\.00.*\s+800\.00/);
  await local.openForm(number, 'split:PART-7');
  const part = {weight_centicarats: '50', value_cents: '500', parcels: '1'};
  await browser.choose('receipt_day', new Date().toJSON().slice(0, 10));
  assert.doesNotMatch(await local.review(part), /8,700/);
  assert.match(await local.sign(), /additional delivery PART-7\s+\S+\s+50\.00/);
  await local.openForm(number, 'receipt');
  assert.deepEqual(await local.valuesOf('value_cents'), ['8200.00']);
  await local.openForm(number, 'merge:PART-7');
  assert.match(await local.review({}), /first delivery\s+750\.00\sct\s+800\.00/);
  assert.match(await local.sign(), /additional delivery PART-7\s+50\.00/);
  await local.openForm(number, 'receipt');
  assert.deepEqual(await local.valuesOf('weight_centicarats', 'value_cents'), ['800.00', '8200.00']);
});

test('at a node that cannot read the price, a weight is corrected without it', async () => {
  issue('IN-0000001', 'EC', goods('900.00'));
  await officer.signIn('IN');
  await officer.openForm('IN-0000001', 'details');
  await browser.click('.price-warning button');
  assert.deepEqual(await officer.valuesOf(value), ['']);
  assert.match(await officer.review({[weight]: '890'}), /1 change/);
  await officer.sign();
});

test('two deliveries add up to the declared value', async () => {
  const [short, whole] = ['IN-0000071', 'IN-0000072'];
  for (const number of [short, whole]) {
    issue(number, 'BW', goods('900.00'));
    send('IN', {action: 'cert.ship', number});
  }
  const start = async (number, event, fields) => {
    await officer.open(`certificate/${number}`);
    await browser.act(event);
    await officer.fill({parcels: '1', ...fields});
    await browser.press('Continue');
  };
  const sign = async () => {
    await browser.click('.review button.primary');
    await browser.waitFor('the review is gone', 'return !document.querySelector(".review")');
  };
  await officer.signIn('BW');
  await start(short, 'receipt.confirm', {weight_centicarats: '600'});
  await browser.see('Enter the value of the goods that arrived');
  await officer.fill({value_cents: '5000'});
  await browser.press('Continue');
  await sign();
  await start(short, 'receipt.supplement', {weight_centicarats: '300', id: 'REST'});
  await browser.see('3,000.00');
  await sign();

  send('BW', {action: 'receipt.confirm', number: whole, carats: '600.00', parcels: 1});
  await start(whole, 'receipt.supplement', {weight_centicarats: '300', value_cents: '3000', id: 'REST'});
  await browser.see('would add up to 11,000.00 US dollars');
  await browser.click('form.event a[href*="kind=receipt"]');
  await browser.find('main [name=cause]');
  await officer.review({value_cents: '5000'});
  await officer.sign();
  await officer.open(`certificate/${whole}`);
  await browser.act('receipt.supplement');
  await browser.press('Resume');
  await browser.press('Continue');
  await browser.see('3,000.00');
  await sign();
});
