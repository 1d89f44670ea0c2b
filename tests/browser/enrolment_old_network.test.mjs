// Tests enrolment on a network that was founded under rules version 1, and therefore has no trader registry. Its
// nodes send e-mail.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from './support/browser.mjs';
import {approve, approveOfficer, enrol, invite, inviteOfficer, seeSoon, shownLink} from './support/enrolment.mjs';
import {startNetwork} from './support/network.mjs';
import * as office from './support/office.mjs';
import {until} from './support/wait.mjs';

let node, officer, phone;

const sendmail = join(tmpdir(), 'discard-mail');
// The mail server refuses one address.
writeFileSync(sendmail, '#!/bin/sh\ncat >/dev/null\n[ "$5" != typo@example.org ] || exit 67\n', {mode: 0o755});
const network = await startNetwork({
  validators: ['AE'],
  change: (template) => template.replace('rules = 5', 'rules = 1'),
  settings: `\n[mail]\nsendmail = "${sendmail}"\nfrom = "kp@example.org"\n`
});

before(async () => {
  node = network.nodes.AE;
  [officer, phone] = await Promise.all([Browser.open(), Browser.open()]);
});
after(async () => {
  await Promise.all([officer?.close(), phone?.close()]);
});

const signIn = (key) => officer.signIn(node, office.keyFile('AE', key));

test('under old rules, an office invites and the root key approves', async () => {
  await signIn('body-AE-AUTHORITY');
  const {link, trader} = await invite(
      officer, node, {name: 'Sample Gems FZE', email: 'office@gems.example.org', person_email: 'a@gems.example.org'});
  await officer.see('This link is being e-mailed to a@gems.example.org');
  await enrol(phone, link);
  await officer.reload();
  await officer.see('approved only with your authority’s root key (its main key)');
  assert.ok(!(await officer.text()).includes('Approve key'));
  await signIn('root');
  await approve(officer, node, trader);
  await phone.seeHolder('Person A, Sample Gems FZE');
});

test('a trader turns its e-mail notifications off', async () => {
  await officer.see('E-mail notifications\nOn');
  await phone.press('Company details');
  await phone.click('[name=wants_mail]');
  await phone.press('Save contact details');
  await phone.see('Your contact details are saved');
  await officer.reload();
  await officer.see('E-mail notifications\nOff');
});

test('under old rules, the root key alone approves an officer', async () => {
  const link =
      await inviteOfficer(officer, node, {person_name: 'Officer A', person_email: 'a@example.org', office: 'ae-port'});
  await officer.see('This link is being e-mailed to a@example.org');
  await officer.see('once the network uses rules version 5');
  await approveOfficer(officer, node, await enrol(phone, link));
  await seeSoon(phone, 'Your office approved your key');
  await phone.seeHolder('Officer A, AE-PORT');
});

test('without a trader registry, even a first key needs two officers', async () => {
  office.kimberlite('rules', 'begin', '4', '--yes');
  await until(
      'the node has the new rules', async () => (await (await fetch(`http://${node}/v1/status`)).json()).rules === 4);
  await signIn('body-AE-AUTHORITY');
  const {link, trader} = await invite(officer, node, {name: 'Placeholder Trading LLC'});
  await officer.see('Send this link to Person A');
  await enrol(phone, link);
  await approve(officer, node, trader);
  await officer.see('A second officer must approve it');
  await signIn('body-AE-PORT');
  await approve(officer, node, trader);
  await phone.seeHolder('Person A, Placeholder Trading LLC');
});

test('correcting an address ends the failing e-mail, the old link and its key, and offers a new link', async () => {
  // A link goes to the company's address if its invitation names no person, like those that release 0.4.0 stored.
  await officer.run(() => {
    const fetchReally = fetch;
    const withoutPerson = (options) =>
        ({...options, body: JSON.stringify({...JSON.parse(options.body), person: undefined})});
    window.fetch = (path, options) =>
        fetchReally(path, path === '/v1/office/invitations' && options.body ? withoutPerson(options) : options);
  });
  const {link, trader} = await invite(officer, node, {name: 'Mistyped Stones LLC', email: 'typo@example.org'});
  await until('the page reports the failure', async () => (await officer.text()).includes('is not getting through'));
  await officer.see('Send this link to Mistyped Stones LLC');
  const correctTo = async (email) => {
    await officer.press('Edit details');
    await officer.see('If you change the e-mail address, the company’s link stops working');
    await officer.type('.step [name=email]', email);
    await officer.press('Save details');
    await officer.see('the earlier link no longer works');
  };
  await correctTo('stranger@example.net');
  assert.doesNotMatch(await officer.text(), /is not getting through|Enrolment link/);
  await officer.click('#notice button');
  await officer.type('.step [name=person_name]', 'Person A');
  await officer.press('Create link');
  await officer.see('This link is being e-mailed to Mistyped Stones LLC');
  const second = await shownLink(officer, node);
  assert.notEqual(second, link);

  const stranger = await Browser.open();
  await enrol(stranger, second).finally(() => stranger.close());
  await officer.visit(`http://${node}/traders/${trader}`);
  await officer.see('Approve key');
  await correctTo('owner@example.org');
  assert.doesNotMatch(await officer.text(), /Approve key/);
});

test('the stock is an upper bound, and neither write-offs nor allocation are offered', async () => {
  await officer.signIn(node, office.keyFile('IN', 'body-IN-AUTHORITY'));
  await officer.visit(`http://${node}/stock`);
  assert.match(await officer.text(), /an upper bound[^]*Remaining, at most\s+20,000\.00 ct/);
  assert.doesNotMatch(await officer.text(), /Record polishing|Polishing and losses|written off/);
  await officer.press('New re-export');
  await officer.find('#stock-picker tbody');
  assert.doesNotMatch(await officer.text(), /Allocate/);
  await officer.visit(`http://${node}/stock/write-off`);
  await officer.see('cannot record polishing or losses');
});
