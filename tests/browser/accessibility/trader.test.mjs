// Checks the accessibility of a trader's pages, and of the office's steps for that trader's application and shipment.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {fillCertificate} from '../support/certificate_form.mjs';
import {startNetwork} from '../support/network.mjs';
import {keyFile} from '../support/office.mjs';

import {assertAccessible, findingsAt, findingsHere, selectLanguage, skip} from './checks.mjs';
import {issueCertificates, ofTraders, shipped} from './pages.mjs';

const {nodes} = await startNetwork({validators: ['EC']});
let browser;

before(async () => {
  issueCertificates();
  browser = await Browser.open();
});
after(() => browser?.close());

test('trader pages have no violations', {skip}, async () => {
  await browser.signIn(nodes.EC, keyFile('EC', 'trader-EC-TRADER-01'));
  await browser.visit(`http://${nodes.EC}/apply`);
  const consignee = {consignee_name: 'Example Polishing Pvt Ltd', consignee_address: '1 Sample Road, Surat'};
  await fillCertificate(browser, {importer: 'IN', origin: 'BW', carats: '10', usd: '700', parcels: '1', ...consignee});
  await browser.press('Continue');
  await browser.find('.check-answers');
  assert.deepEqual(await findingsHere(browser, 'the answers', 'en'), []);
  await browser.press('Submit application');
  await browser.find('#notice');
  await assertAccessible(browser, nodes.EC, ofTraders);
});

for (const language of ['en', 'ar']) {
  test(`errors, menus and reviews have no violations in ${language}`, {skip}, async (context) => {
    const all = [];
    const inspect = async (selector) => {
      await browser.find(selector);
      all.push(...await findingsHere(browser, selector, language));
    };
    const submit = () => browser.click('main form button[type=submit]');
    await browser.signIn(nodes.EC, keyFile('EC', 'body-EC-AUTHORITY'));
    await selectLanguage(browser, language);
    context.after(() => selectLanguage(browser, 'en'));
    for (const page of ['today?list=arrivals', 'today?list=applications', 'application/1', 'traders/EC-TRADER-01'])
      all.push(...await findingsAt(browser, `http://${nodes.EC}/${page}`, language));

    await browser.visit(`http://${nodes.EC}/several/receipt.confirm?numbers=${shipped}`);
    // The second language finds the input of the first.
    if (language !== 'en') {
      await inspect('.saved-input');
      await browser.click('.saved-input button.primary');
    }
    await browser.type(`input[name="${shipped}"]`, '150');
    await inspect('#all-seals');
    await browser.click('#all-seals');
    await submit();
    await inspect('.review .omitted');

    await browser.visit(`http://${nodes.EC}/certificate/${shipped}`);
    await browser.click('main .menu summary');
    await inspect('.menu[open]');
    await browser.act('receipt.hold');
    await submit();
    await inspect('.error-summary');
    await browser.reload();
    await browser.act('receipt.confirm');
    await browser.find('.step h1');
    if (language !== 'en') await browser.click('.step button.primary');
    await browser.type('[name=weight_centicarats]', '1499');
    await browser.type('[name=parcels]', '2');
    await submit();
    await inspect('.review .compare');
    assert.deepEqual(all, []);
  });
}
