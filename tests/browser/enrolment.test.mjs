// Tests how traders get their keys: invitations, enrolment on a phone, approvals, lost keys and company details.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {approve, enrol, invite, samplePassphrase, saveBackup, seeSoon, shownLink, sign} from './support/enrolment.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {startNetwork} from './support/network.mjs';
import {keyFile, kimberlite, rowsAt} from './support/office.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['AE', 'IN']});
const {nodes} = network;
const {home} = network;
const node = nodes.AE;
const company = {
  name: 'Sample <img src=x> & "Gems" FZE',
  address: '1 Example Road\nDubai',
  email: 'office@gems.example.org',
  phone: '+971 4 000 0000'
};
let officer, phone, proxy, proxied;
/// The first company's link, pseudonym and confirmation code, and its key's proof of ownership.
let link, trader, code, proof;

before(async () => {
  [officer, phone, proxy] = await Promise.all([Browser.open(), Browser.open(), FaultProxy.open(node)]);
  proxied = proxy.address.slice('http://'.length);
  await phone.setWidth(360);
  await phone.downloadTo(home);
});
after(async () => {
  await Promise.all([officer?.close(), phone?.close(), proxy?.stop()]);
});

const signInAs = (office, at = node) => officer.signIn(at, keyFile('AE', `body-AE-${office}`));
const keysOf = (holder) => rowsAt(node, `keys?party=AE&holder=${holder}`);
const has = (browser, selector) => browser.run('return document.querySelector(arguments[0]) !== null', selector);
const fitsPhone = async () => assert.ok(await phone.run('return document.documentElement.scrollWidth <= innerWidth'));
/// Makes the proxy change the JSON responses to `path`.
function changeResponses(context, path, change) {
  proxy.change = (requested, content) => {
    if (requested !== path) return undefined;
    const response = JSON.parse(content);
    change(response);
    return JSON.stringify(response);
  };
  context.after(() => proxy.change = () => undefined);
}

test('the invitation form lists all errors, and the link uses the public address', async () => {
  await signInAs('AUTHORITY');
  await officer.press('Traders');
  await officer.press('Invite a trader');
  await officer.see('works only on the server itself');
  await officer.type('[name=email]', 'no address');
  await officer.type('[name=trader]', 'ae-trader-01');
  await officer.press('Create link');
  for (const error of ['Enter the company name', 'Enter an e-mail address', 'Another trader has this ID'])
    await officer.see(error);
  await officer.press('Back');
  await officer.press('Invite a trader');
  await officer.press('Start again');

  ({link, trader} = await invite(officer, node, company));
  assert.equal(trader, 'AE-TRADER-03');
  const {public_address: address} = await (await fetch(`http://${node}/v1/status`)).json();
  await officer.see(`${address}/enrol${new URL(link).hash}`);
  await officer.see('The link can be used only once. It expires on');
  await officer.see(company.name);
  assert.ok(!await has(officer, 'main img'));
});

test('a trader enrols with a backup in five taps, and the officer sees the same code', async () => {
  phone.clicks = 0;
  code = await enrol(phone, link);
  assert.equal(phone.clicks, 5);
  assert.match(code, /^\d{4} \d{4}$/);
  await phone.see(company.name);
  assert.ok(!await has(phone, 'main img'));
  assert.equal(await phone.run('return location.href'), `http://${node}/enrol`);
  await fitsPhone();
  await seeSoon(officer, code);
});

test('a used, unknown or truncated link says so', async () => {
  await officer.go(link);
  await officer.see('This link has already been used');
  assert.equal(await officer.run('return location.hash'), '');
  await officer.go(`http://${node}/enrol#${'0'.repeat(64)}`);
  await officer.see('This link is not valid');
  await officer.go(link.slice(0, -9));
  await officer.see('This link is incomplete');
});

test('the page refuses to sign for a name that the digest does not commit to', async (context) => {
  changeResponses(context, '/v1/office/invitations', ({invitations: [newest]}) => {
    proof = newest.proof;
    newest.private_digest = 'ab'.repeat(32);
  });
  await signInAs('AUTHORITY', proxied);
  await officer.go(`${proxy.address}/traders/${trader}`);
  await officer.press('Approve key');
  await officer.see('your browser could not verify the company’s name');
  assert.ok(!await has(officer, '.review'));
});

test('after the approval, the waiting page signs in by itself', async (context) => {
  let registered;
  changeResponses(
      context, '/v1/office/companies',
      ({companies}) => registered = companies.find((one) => one.trader === trader).registered_names[0]);
  assert.equal(await approve(officer, proxied, trader), code);
  await officer.see('The key is approved. The company can now sign in.');
  await officer.see('Replace a lost key');
  await seeSoon(phone, 'Your office approved your key');
  await phone.seeHolder(`Person A, ${company.name}`);
  assert.equal(await phone.run('return location.pathname'), '/my');
  assert.equal(phone.clicks, 5);

  const [key, ...others] = await keysOf(trader);
  const digest =
      createHash('sha256').update('kimberlite/trader-name/v1\0').update(registered.salt, 'hex').update(company.name);
  assert.deepEqual([key.private_digest, key.proven, key.awaits_approval, others], [digest.digest('hex'), 1, 0, []]);
});

test('the name is in no envelope, and at no other node', async () => {
  const filesWith = (code, text) =>
      readdirSync(join(home, 'nodes', code), {recursive: true, withFileTypes: true})
          .filter((file) => file.isFile() && contentOf(join(file.parentPath, file.name)).includes(text))
          .map(({name}) => name);
  // A running node deletes some of its files.
  const contentOf = (file) => {
    try {
      return readFileSync(file);
    } catch (error) {
      if (error.code === 'ENOENT') return '';
      throw error;
    }
  };
  await until('another node has the key', async () => (await rowsAt(nodes.IN, `keys?holder=${trader}`)).length > 0);
  assert.notDeepEqual(filesWith('IN', trader), []);
  for (const text of [company.name, company.email, 'Person A']) {
    assert.deepEqual(filesWith('IN', text), []);
    const files = filesWith('AE', text);
    assert.ok(files.length > 0 && files.every((name) => name.startsWith('office.sqlite')), files.join(' '));
  }
  await signInAs('AUTHORITY', nodes.IN);
  await officer.go(`http://${nodes.IN}/traders`);
  await officer.see('This website shows only trader IDs and keys');
  await officer.see(trader);
  assert.ok(!(await officer.text()).includes('Gems'));
});

test('a trader edits its contacts, and its backup opens in a browser and on the command line', async () => {
  await phone.press('Back up your key');
  await phone.see('1 Example Road\nDubai');
  await phone.see(trader);
  await fitsPhone();
  await phone.type('[name=phone]', '+971 4 111 1111');
  await phone.press('Save contact details');
  await phone.see('Your contact details are saved');
  await phone.press('Download backup file');
  const backup = await phone.downloaded(`${trader}.key`);

  writeFileSync(`${backup}.passphrase`, samplePassphrase, {mode: 0o600});
  const signed = kimberlite(
      'keys', 'prove', backup, '--party', 'AE', '--for', trader, '--passphrase-file', `${backup}.passphrase`);
  assert.equal(signed.trim(), proof);

  await officer.signOut();
  await officer.go(`http://${nodes.IN}/company`);
  await officer.chooseFile('#key-file', backup);
  await officer.type('#file-passphrase', samplePassphrase);
  await officer.press('Sign in');
  await officer.see('To see your company’s details, sign in on the website of the office that registered your company');
  await officer.seeHolder(trader);
});

test('an officer adds details to a trader that has only a key, and filters the list', async () => {
  await signInAs('AUTHORITY');
  await officer.go(`http://${node}/traders/AE-TRADER-02`);
  await officer.press('Add details');
  await officer.type('[name=name]', 'Spécimen Stones LLC');
  await officer.press('Save details');
  await officer.see('The company’s details are saved');
  await officer.press('Traders');
  await officer.see('+971 4 111 1111');
  await officer.type('[name=filter]', 'SPECIMEN');
  await officer.see('Traders shown: 1 of 3');
  await officer.see('Spécimen Stones LLC');
  await officer.type('[name=filter]', 'nobody');
  await officer.see('No traders match');
});

test('replacing a lost key revokes it, and needs two officers', async () => {
  const [lost] = await keysOf(trader);
  await phone.signOut();
  await officer.go(`http://${node}/traders/${trader}`);
  await officer.press('Replace a lost key');
  await officer.press('Create link');
  const newLink = await shownLink(officer, node);
  const newCode = await enrol(phone, newLink, 'another four unrelated words');
  await phone.go(`http://${node}/signin`);
  await phone.type('#passphrase', 'another four unrelated words');
  await phone.press('Sign in');
  await phone.see('Your office has not approved your key yet');
  await phone.press('Check enrolment status');
  await phone.see(newCode);

  assert.equal(await approve(officer, node, trader), newCode);
  await officer.see('A second officer must approve it before the company can sign in');
  await officer.see('You gave the first approval, so someone else must give the second');
  assert.ok(!(await officer.text()).includes('Approve key'));
  const fresh = (await keysOf(trader)).find((key) => !key.revoked);
  assert.ok(fresh.public_key !== lost.public_key && fresh.awaits_approval === 1);
  assert.throws(
      () => kimberlite('key', 'approve', fresh.public_key, '--as', 'AE', '--office', 'AE-AUTHORITY', '--yes'),
      /cannot also approve/);
  await seeSoon(phone, 'the first of two approvals');

  await signInAs('PORT');
  await officer.press('Traders');
  await officer.see('Needs second approval');
  assert.equal(await approve(officer, node, trader), newCode);
  // The page was reloaded since it created the key, so it needs the passphrase.
  await phone.go(newLink);
  await phone.see('Your key is approved');
  await phone.type('#passphrase', 'another four unrelated words');
  await phone.press('Sign in');
  await phone.seeHolder(`Person A, ${company.name}`);
  assert.deepEqual(
      (await keysOf(trader)).filter((key) => !key.revoked).map((key) => [key.public_key, key.awaits_approval]),
      [[fresh.public_key, 0]]);
});

test('a second person leaves the company’s address alone, and the company sees its people', async () => {
  await officer.press('Invite a person');
  await officer.type('[name=person_name]', 'Person B');
  await officer.enter('[name=person_email]', 'person.b@gems.example.org');
  await officer.see('Send this link to Person B');
  await officer.see(company.email);
  await phone.visit(`http://${node}/company`);
  await phone.find('#people');
  assert.match(await phone.text(), /Person A \(you\)[^]*Active\s+Person B\s+person.b@gems.example.org\s+Invited/);
  await fitsPhone();
});

test('an officer removes a person, who is signed out and told why', async () => {
  await officer.press('Remove');
  await officer.see('Remove Person A');
  await officer.see('This is the company’s only valid key');
  await sign(officer);
  assert.deepEqual((await keysOf(trader)).filter((key) => !key.revoked), []);
  await seeSoon(phone, 'You were signed out, because your key was revoked');
});

test('a lost response does not use up the link, and a rejected key is deleted', async (context) => {
  const invited = await invite(officer, node, {name: 'Placeholder Trading LLC'});
  const address = invited.link.replace(node, proxied);
  // The first submission never reaches the node, and the response to the second one is lost.
  await phone.go(address);
  for (const id of ['#new-passphrase', '#new-passphrase-again']) await phone.type(id, samplePassphrase);
  await phone.press('Create key');
  await phone.find('#backup-file');
  proxy.gatewayStatus = 502;
  await saveBackup(phone);
  await phone.find('main > .error');
  const submitted = new Set();
  proxy.intercept = (path, sent, _, response) =>
      sent.includes('public_key') && (submitted.add(JSON.parse(sent).public_key), response.writeHead(504).end(), true);
  context.after(() => proxy.intercept = () => false);
  proxy.gatewayStatus = 0;
  await seeSoon(phone, 'Waiting for approval');
  assert.equal(submitted.size, 1);

  await seeSoon(officer, await phone.run('return document.querySelector(".confirmation-code").textContent'));
  await officer.press('Reject key');
  await officer.press('Reject key');
  await officer.see('The key is rejected');
  await seeSoon(phone, 'This enrolment was cancelled');
  await phone.press('Sign in');
  await phone.find('#key-file');
  assert.ok(!await has(phone, '#passphrase'));
  assert.deepEqual(await keysOf(invited.trader), []);
});

test('an expired or cancelled link says so, and a browser without storage leaves the link unused', async (context) => {
  await officer.press('Invite a person');
  await officer.type('[name=person_name]', 'Person A');
  await officer.press('Create link');
  const address = await shownLink(officer, node);
  changeResponses(context, '/v1/office/enrolment', ({invitation}) => invitation.state = 'expired');
  await phone.go(address.replace(node, proxied));
  await phone.see('This link has expired');

  await phone.go(address);
  for (const id of ['#new-passphrase', '#new-passphrase-again']) await phone.type(id, samplePassphrase);
  await phone.run('IDBFactory.prototype.open = () => { throw new DOMException("forbidden"); }');
  await phone.press('Create key');
  await phone.see('Your link is still valid');

  await officer.reload();
  await officer.see('The link has not been used yet');
  await officer.press('Cancel invitation');
  await officer.press('Cancel invitation');
  await officer.see('The invitation is cancelled');
  await phone.reload();
  await phone.see('This enrolment was cancelled');
});

test('a key is submitted only with a backup, unless the browser promises to keep it', async () => {
  const createKey = async (name) => {
    await phone.go((await invite(officer, node, {name})).link);
    phone.clicks = 0;
    for (const id of ['#new-passphrase', '#new-passphrase-again']) await phone.type(id, samplePassphrase);
    await phone.press('Create key');
  };
  await signInAs('AUTHORITY');
  await createKey('Forgetful Phones LLC');
  await phone.see('This browser has not promised to keep your key');
  await fitsPhone();
  await phone.savedBy('Download backup file');
  await phone.chooseFile('#backup-file', keyFile('AE', 'body-AE-AUTHORITY'));
  await phone.see('This file is not the backup of your new key');
  await phone.reload();
  await phone.see('Save a backup of your key');
  await officer.reload();
  await officer.see('The link has not been used yet');
  await saveBackup(phone);
  await phone.see('Waiting for approval');

  await phone.go('about:blank');
  const promise = await phone.beforeEachPage('StorageManager.prototype.persisted = async () => true');
  await createKey('Lasting Laptops LLC');
  await phone.see('Waiting for approval');
  assert.equal(phone.clicks, 3);
  await phone.command('Page.removeScriptToEvaluateOnNewDocument', promise);
  await phone.go(`http://${node}/signin`);
  await phone.find('#key-file:not([accept])');
});

test('the invitation form warns if there is no public address, or none with HTTPS', async (context) => {
  const warnings = {
    '': 'this server has no public web address',
    'http://kp.example.org': 'it is not a secure (HTTPS) address'
  };
  await signInAs('AUTHORITY', proxied);
  for (const [address, warning] of Object.entries(warnings)) {
    changeResponses(context, '/v1/status', (status) => status.public_address = address);
    await officer.go(`${proxy.address}/traders`);
    await officer.press('Invite a trader');
    await officer.see(warning);
  }
});
