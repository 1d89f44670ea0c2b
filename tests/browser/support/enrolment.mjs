// The steps of an enrolment, for tests that need an enrolled company or officer.
import {writeFileSync} from 'node:fs';
import {join} from 'node:path';

import {network} from './network.mjs';
import {until} from './wait.mjs';

export const samplePassphrase = 'four unrelated words here';

const textOf = async (browser, selector) =>
    (await browser.find(selector), browser.run('return document.querySelector(arguments[0]).textContent', selector));

/// Waits for `text` on a page that polls, without waiting for its timer.
export const seeSoon = (browser, text) => until(
    `"${text}" on the page`,
    () =>
        browser.run('dispatchEvent(new Event("online")); return document.body.innerText.includes(arguments[0])', text));

/// Returns the link that the officer's page shows, changed to the address `node`.
export async function shownLink(officer, node) {
  const {pathname, hash} = new URL(await textOf(officer, '#enrolment-link'));
  return `http://${node}${pathname}${hash}`;
}

/// Invites a company in the browser of a signed-in officer. `details` has `name`, and optionally `address`, `email`,
/// `phone`, `trader` and `person_email`. Returns the link and the trader's pseudonym.
export async function invite(officer, node, details, person = {
  person_name: 'Person A'
}) {
  await officer.visit(`http://${node}/traders`);
  await officer.press('Invite a trader');
  for (const [name, value] of Object.entries({...details, ...person}))
    await officer.type(`.step [name=${name}]`, value);
  await officer.press('Create link');
  const link = await shownLink(officer, node);
  return {link, trader: await officer.run('return location.pathname.split("/").pop()')};
}

/// Invites an officer for exports, in the browser of an administrator or the root key. Returns the link.
export async function inviteOfficer(administrator, node, fields) {
  await administrator.visit(`http://${node}/people`);
  await administrator.press('Invite an officer');
  for (const [name, value] of Object.entries(fields)) await administrator.type(`.step [name=${name}]`, value);
  await administrator.click('[name=exporting]');
  await administrator.press('Create link');
  return shownLink(administrator, node);
}

export async function approveOfficer(administrator, node, code) {
  await administrator.visit(`http://${node}/people`);
  await administrator.press('Review the request');
  await administrator.enter('[name=code]', code);
  await sign(administrator);
}

/// Downloads the backup of a new key, and selects it. Returns the file's path.
export async function saveBackup(trader) {
  const file = join(network.home, 'enrolment-backup.key');
  await trader.find('#backup-file');
  writeFileSync(file, await trader.savedBy('Download backup file'));
  await trader.chooseFile('#backup-file', file);
  return file;
}

/// Opens a link in the trader's browser, creates the key and saves its backup. Returns the confirmation code.
export async function enrol(trader, link, passphrase = samplePassphrase) {
  await trader.go(link);
  await trader.type('#new-passphrase', passphrase);
  await trader.type('#new-passphrase-again', passphrase);
  await trader.press('Create key');
  await saveBackup(trader);
  return textOf(trader, '.confirmation-code');
}

/// Signs the approval of a trader's key in the browser of a signed-in officer. Returns the confirmation code that the
/// review showed. A trader's page that is waiting continues to /my within five seconds.
export async function approve(officer, node, trader) {
  await officer.visit(`http://${node}/traders/${trader}`);
  await officer.press('Approve key');
  const code = await textOf(officer, '.review .confirmation-code');
  await sign(officer);
  return code;
}

/// Signs the open review, and waits for the result.
export async function sign(officer) {
  await officer.find('.review');
  if (await officer.run('return document.querySelector(".review .final") !== null'))
    await officer.click('.review .final input');
  await officer.click('.review button.primary');
  await officer.find('#notice');
}
