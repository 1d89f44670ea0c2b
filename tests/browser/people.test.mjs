// Tests an officer's way from the invitation to the removal. The network is members-only, so that administrators can
// read nothing but keys.
import assert from 'node:assert/strict';
import {after, before, test} from 'node:test';

import {applyWithInvoice, approveWithInspection} from './support/application.mjs';
import {Browser} from './support/browser.mjs';
import {approve, approveOfficer, enrol, invite, inviteOfficer, samplePassphrase, seeSoon, shownLink, sign} from './support/enrolment.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile, kimberlite} from './support/office.mjs';

const network = await startNetwork({
  validators: ['BW'],
  change: (template) =>
      template.replace('log_readers = "public"', 'log_readers = "members"\nparameters.confidential_values = false'),
  settings: '\n[access]\nreaders = []\n'
});
const node = network.nodes.BW;
const name = 'Officer <i>D</i>';
let administrator, officer, code, number;

/// Creates and registers a key on the command line, and returns its public key.
function register(kind, holder, ...options) {
  const file = keyFile('BW', `${kind}-${holder}`);
  const [publicKey] = /[0-9a-f]{64}/.exec(kimberlite('keys', 'new', file));
  const proof = kimberlite('keys', 'prove', file, '--party', 'BW', '--for', holder).trim();
  kimberlite(
      'key', 'register', publicKey, '--proof', proof, '--as', 'BW', '--kind', kind, '--holder', holder, '--yes',
      ...options);
  return publicKey;
}

const signInAs = (letter) => administrator.signIn(node, keyFile('BW', `administrator-BW-ADMIN-${letter}`));
const pressInRow = (action, person) => administrator.click(`#people [aria-label^="${action}: ${person}"]`);

before(async () => {
  [administrator, officer] = await Promise.all([Browser.open(), Browser.open()]);
});
after(() => Promise.all([administrator?.close(), officer?.close()]));

test('administrators start on the list of people, and name their keys', async () => {
  for (const [letter, rule] of [['A', 'fewer than two administrators'], ['B', 'Two administrators must approve']]) {
    register('administrator', `BW-ADMIN-${letter}`);
    await signInAs(letter);
    await administrator.see(rule);
    await pressInRow('Add name', `BW-ADMIN-${letter}`);
    if (letter === 'B') {
      await administrator.enter('[name=person_name]', 'administrator a');
      await administrator.see('This name is already listed');
    }
    await administrator.enter('[name=person_name]', `Administrator ${letter}`);
    await administrator.seeHolder(`Administrator ${letter}, BW-ADMIN-${letter}`);
  }
  assert.match(await administrator.text(), /People\s+Activity log\s+Data protection/);
});

test('an officer enrols from a link, and a corrected address ends the earlier link', async () => {
  await signInAs('A');
  await administrator.press('Invite an officer');
  await administrator.press('Create link');
  assert.match(await administrator.text(), /Enter the person’s full name[^]*Select exports, imports or both/);
  const misdirected = await inviteOfficer(administrator, node, {person_name: name, person_email: 'typo@example.org'});
  await administrator.press('Create a new link');
  await administrator.enter('[name=person_email]', 'officer.d@example.org');
  await administrator.see('officer.d@example.org');
  await officer.go(misdirected);
  await officer.see('This enrolment was cancelled');
  code = await enrol(officer, await shownLink(administrator, node));
  assert.match(code, /^\d{4}( \d{4}){4}$/);
  await seeSoon(administrator, `${name} needs your approval`);
});

test('two different administrators approve, each with the code from the officer’s screen', async () => {
  await administrator.press('Review the request');
  assert.ok(!(await administrator.text()).includes(code));
  await administrator.enter('[name=code]', code.slice(0, -1));
  await administrator.see('This does not match the key');
  await approveOfficer(administrator, node, code);
  await administrator.see('A second administrator must now approve');
  await pressInRow('Review', name);
  await administrator.see('You gave the first approval');
  assert.doesNotMatch(await administrator.text(), /Approve key/);

  await signInAs('B');
  await administrator.see('Administrator A gave the first approval');
  assert.match(await administrator.text(), /BW-ADMIN-B\s+None\s+Active/, 'the last signature');
  await approveOfficer(administrator, node, code);
  await seeSoon(officer, 'Your office approved your key');
  await officer.seeHolder(`${name}, BW-AUTHORITY`);
});

test('the officer issues a certificate from an application with an invoice', async () => {
  await administrator.signIn(node, keyFile('BW', 'trader-BW-TRADER-01'));
  const application = await applyWithInvoice(administrator, node, network.home);
  number = await approveWithInspection(officer, node, application);
  await officer.visit(`http://${node}/certificate/${number}`);
  await officer.see(`BW-AUTHORITY · ${name}`);
});

test('a replacement revokes the old key, and the sign-in form tells the two apart', async () => {
  await signInAs('A');
  await pressInRow('Replace key', name);
  await administrator.press('Create link');
  const newCode = await enrol(officer, await shownLink(administrator, node));
  for (const letter of ['A', 'B']) {
    await signInAs(letter);
    await approveOfficer(administrator, node, newCode);
  }
  await seeSoon(officer, 'Your office approved your key');
  await officer.signOut();
  await officer.find('#saved-key');
  assert.deepEqual(
      await officer.run('return [...document.querySelector("#saved-key").options].map(({text}) => text)'),
      [`${name}, BW-AUTHORITY`, `Revoked key: ${name}, BW-AUTHORITY`]);
  await officer.enter('#passphrase', samplePassphrase);
  await officer.seeHolder(`${name}, BW-AUTHORITY`);
  await officer.press('Traders');
});

test('a removed officer is signed out and told why, and stays named in the history', async () => {
  await pressInRow('Remove', name);
  await sign(administrator);
  await administrator.press('Removed');
  await administrator.see('officer.d@example.org');
  // The next request reveals the removal. If the page has made one by itself, the link is already gone.
  await officer.run(() => document.querySelector('header a[href^="/certificates"]')?.click());
  await officer.see('You were signed out, because your key was revoked');
  await officer.enter('#passphrase', samplePassphrase);
  await officer.see('This key was revoked');

  await officer.signIn(node, keyFile('BW', 'body-BW-AUTHORITY'));
  await officer.visit(`http://${node}/certificate/${number}`);
  await officer.see(`BW-AUTHORITY · ${name}`);
});

test('the activity log names each step and who took it', async () => {
  await administrator.press('View the full activity log');
  await administrator.see(`Invited ${name}`);
  const rows = await administrator.run(
      'return [...document.querySelectorAll("main tbody tr")].map((row) => row.innerText).reverse()');
  const steps = [
    ['Administrator A', `Invited ${name}`], ['Administrator A', `Approved ${name}`],
    ['Administrator B', `Gave the second approval for ${name}`], [name, 'Signed in'], ['BW-TRADER-01', 'invoice.pdf'],
    [name, `Issued certificate ${number}`], ['Administrator B', `Revoked the key of ${name}`]
  ];
  let previous = -1;
  for (const step of steps) {
    previous = rows.findIndex((row, at) => at > previous && step.every((text) => row.includes(text)));
    assert.ok(previous >= 0, `${step.join(': ')}\n${rows.join('\n')}`);
  }
});

test('an administrator searches and downloads the log, which logs the download', async () => {
  await administrator.enter('[name=text]', number);
  await administrator.see('Name, address or number');
  const csv = String(await administrator.savedBy('Download CSV'));
  assert.ok(csv.includes(`Issued certificate ${number}`) && !csv.includes('Invited'), csv);
  await administrator.visit(`http://${node}/activity?kind=downloads`);
  await administrator.see('Downloaded activity.csv');
  await administrator.visit(`http://${node}/activity?from=11/2026`);
  await administrator.see('is not valid: from=11/2026');
  assert.ok(!(await administrator.text()).includes('Signed in'));
});

test('a key from the command line can be rejected, and a third revocation explains the daily limit', async () => {
  const publicKey = register('body', 'BW-AIRPORT', '--importing', '--office', 'BW-ADMIN-A');
  await administrator.press('People');
  await administrator.press('Review the request');
  await administrator.enter('[name=code]', publicKey);
  await administrator.see('Sign approval');
  await administrator.back();
  await administrator.press('Reject key');
  await sign(administrator);
  await pressInRow('Remove', 'BW-AUTHORITY');
  await administrator.find('.error-summary');
  await administrator.see('An administrator can revoke at most two keys in 24 hours, so that');
});

test('a company’s start page warns if its address is that of a removed person', async () => {
  const email = 'employee.a@example.org';
  await administrator.signIn(node, keyFile('BW', 'root'));
  const {link, trader} = await invite(
      administrator, node, {name: 'Sample Gems NV', email}, {person_name: 'Employee A', person_email: email});
  await enrol(officer, link);
  await approve(administrator, node, trader);
  await administrator.press('Remove');
  await sign(administrator);
  register('trader', trader);
  await administrator.signIn(node, keyFile('BW', `trader-${trader}`));
  await administrator.see('No e-mail is sent to the company’s address');
  await administrator.click('main a[href="/company"]');
  await administrator.find('[name=email]');
});

test('the administrator who removed a recent signer needs the other one to erase the name', async () => {
  const reviewAs = async (letter) => {
    await signInAs(letter);
    await administrator.visit(`http://${node}/privacy`);
    await administrator.press('Erase a company or person');
    const choices = await administrator.run(
        'return [...document.querySelectorAll("[name=party] option")].map(({text, value}) => ({text, value}))');
    // The invitation to the wrong address has left an earlier person of this name.
    await administrator.choose('party', choices.findLast(({text}) => text.startsWith(name)).value);
    await administrator.press('Review the erasure');
    await administrator.see('Signatures by this person in the last three years: 1.');
  };
  await reviewAs('B');
  await administrator.see('One administrator alone cannot erase');
  assert.doesNotMatch(await administrator.text(), /Erase permanently/);
  await reviewAs('A');
  await administrator.click('[name=confirmed]');
  await administrator.press('Erase permanently');
  await administrator.find('#erasures .tag.done');
});
