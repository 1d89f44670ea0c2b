// Runs the axe-core accessibility rules (screen reader names, contrast, heading order, labels) on every page in every
// language. At a small phone's width, checks that nothing overflows, and runs the rules in one language. AXE is the
// path of the axe-core script. Only CI installs it (package.json); without it these tests are skipped.
import assert from 'node:assert/strict';
import {existsSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {after, before, test} from 'node:test';

import {Browser} from './browser.mjs';
import {issue, keyFile, nodes, send} from './office.mjs';

const {AXE: file, KIMBERLITE_REQUIRE_AXE: required} = process.env;
const leftOut = existsSync(file) || required ? false : `axe-core is not in ${file}: CI installs it`;
const languages = ['en', 'fr', 'pt', 'ru', 'ar', 'zh'];
const widths = [1100, 320];
const number = 'IN-0000011';
const shipped = 'IN-0000012';
const ofAnybody = ['', 'figures', 'node', 'participant/IN', `#${number}`, 'record/participant/IN'];
const ofOffices = [
  'today', 'new', 'import', 'events', 'scheme', `certificate/${shipped}`, `paper/${number}`, 'form',
  'several/cert.ship', 'table/parcels', 'table/certificates', 'table/yearbook'
];
const ofTraders = ['my'];
let browser;

before(async () => {
  if (leftOut) return;
  for (const one of [number, shipped]) issue(one, 'EC');
  send('IN', {action: 'cert.ship', number: shipped, seals: ['S-1']});
  browser = await Browser.open();
  // Inject axe-core into every page that loads from now on.
  await browser.command('Page.addScriptToEvaluateOnNewDocument', {source: readFileSync(file, 'utf8')});
});
after(async () => browser?.close());

const faults = () => browser.runAsync(`
  const done = arguments[0];
  axe.run().then(({violations}) => done(violations.map(({id, nodes}) => id + ': ' + nodes.map((one) => one.html.slice(0, 120)).join(' | '))));`);

async function findings(address, language) {
  await browser.go(address);
  await browser.until(
      'the page is drawn',
      () => browser.run(
          `return document.documentElement.lang === arguments[0] &&
           document.querySelector('header nav') !== null && document.querySelector('main h1') !== null;`,
          language));
  const all = [];
  for (const width of widths) {
    await browser.setWidth(width);
    const found = width === widths[0] || language === languages[0] ? await faults() : [];
    if (await browser.run('return document.documentElement.scrollWidth > innerWidth'))
      found.push('wider than the window');
    all.push(...found.map((finding) => `${address} in ${language}, ${width} wide: ${finding}`));
  }
  return all;
}

async function check(node, pages) {
  const all = [];
  for (const language of languages) {
    await browser.run('localStorage.setItem("kimberlite-language", arguments[0])', language);
    for (const page of pages) all.push(...await findings(`http://${node}/${page}`, language));
  }
  await browser.run('localStorage.removeItem("kimberlite-language")');
  assert.deepEqual(all, []);
}

test('the list of checked pages is complete', () => {
  const looked = [...ofAnybody, ...ofOffices, ...ofTraders].map((page) => page.split('/')[0]);
  const folder = new URL('../../node/console/pages/', import.meta.url);
  assert.deepEqual(readdirSync(folder).filter((file) => !looked.includes(file.replace('.ts', ''))), []);
});

test('axe-core detects a planted violation', {skip: leftOut}, async () => {
  await browser.go(`http://${nodes.AE}/`);
  await browser.find('#number');
  assert.deepEqual(await faults(), []);
  await browser.run('document.querySelector("main h1").style.color = "#ddd"; document.documentElement.lang = "";');
  assert.deepEqual((await faults()).map((fault) => fault.split(':')[0]).sort(), ['color-contrast', 'html-has-lang']);
});

test('public pages have no violations', {skip: leftOut}, async () => {
  await browser.go(`http://${nodes.AE}/`);
  await check(nodes.AE, ofAnybody);
});

test('office pages have no violations', {skip: leftOut}, async () => {
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
  await check(nodes.IN, ofOffices);
});

test('forms that open within a page have no violations', {skip: leftOut}, async () => {
  const register = `${process.env.HOME_FOLDER}/axe.csv`;
  writeFileSync(register, 'Certificate number;Destination;Carats;Visa\nIN-0000013;EC;1,5;A. D.');
  await browser.go(`http://${nodes.IN}/new`);
  await browser.type('#register', register);
  await browser.see('Column mapping');
  await browser.click('.key summary');
  for (const id of ['passphrase', 'passphrase-again']) await browser.type(`#${id}`, 'seven green parrots');
  assert.deepEqual(await faults(), []);
  await browser.click('.key form button');
  await browser.until(
      'it is kept', () => browser.run('return document.querySelector(".key") && !document.querySelector(".key form")'));
  await browser.press('Sign out');
  await browser.see('Passphrase');
  assert.deepEqual(await faults(), []);
});

test('trader pages have no violations', {skip: leftOut}, async () => {
  await browser.signIn(nodes.EC, keyFile('EC', 'trader-EC-TRADER-01'));
  await check(nodes.EC, ofTraders);
});
