// Submits an application with an invoice as a trader, and approves it as an officer.
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';

import {fillCertificate} from './certificate_form.mjs';

const figures = {
  carats: '120',
  usd: '7200',
  parcels: '1'
};
const parties = {
  importer: 'Belgium',
  consignee_name: 'Sample Gems NV',
  consignee_address: '7 Example Quay, Antwerp'
};

/// Writes a file, chooses it as an attachment of this kind, and waits until its upload has succeeded or failed.
export async function attach(browser, kind, path, content) {
  writeFileSync(path, content);
  await browser.chooseFile(`[name=attach_${kind}]`, path);
  await browser.find('.attachment-field:not(:has(progress)) li');
}

/// Returns the application's id. `folder` receives the file invoice.pdf, and `fields` are as for fillCertificate().
export async function applyWithInvoice(browser, node, folder, fields = {}) {
  await browser.visit(`http://${node}/apply`);
  await fillCertificate(browser, {...figures, ...parties, reference_invoice: '2027/14', ...fields});
  await attach(browser, 'invoice', join(folder, 'invoice.pdf'), '%PDF-1.4\nSample invoice');
  await browser.press('Continue');
  await browser.press('Submit application');
  await browser.see('Waiting for review');
  return Number(await browser.run('return location.pathname.split("/").pop()'));
}

/// Types `carats`, `parcels`, `usd` or `finding` into the application's page, or into the step that covers it.
export async function fillInspection(browser, found) {
  for (const [name, text] of Object.entries(found))
    await browser.type(`:is(.step, main:not(:has(.step))) [name=inspected_${name}]`, text);
}

/// Approves an application from applyWithInvoice(), and returns the certificate's number.
export async function approveWithInspection(browser, node, id) {
  await browser.visit(`http://${node}/application/${id}`);
  await fillInspection(browser, figures);
  await browser.press('Approve');
  await browser.click('.review button.primary');
  await browser.see('is signed and recorded.');
  return /Certificate (\S+) is signed/.exec(await browser.text())[1];
}
