// Tests printing on preprinted forms, by measuring positions in the PDF with an independent program (poppler). Also
// tests the printed import confirmation.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {mkdtempSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';

import {Browser} from '../support/browser.mjs';
import {languages} from '../support/full_run.mjs';
import {startNetwork} from '../support/network.mjs';
import {issue, keyFile, rowsAt, send} from '../support/office.mjs';
import {inkOf, readPages, readTexts} from '../support/pdf.mjs';
import {enterConsignees, enterOwnNames, openOriginals, printPages} from '../support/printing.mjs';
import {readQrCode} from '../support/qr_code.mjs';
import {until} from '../support/wait.mjs';

const network = await startNetwork({validators: ['EC', 'IN']});
const {nodes} = network;
const folder = mkdtempSync(join(network.home, 'forms-'));
const number = 'IN-0000801';
const voided = 'IN-0000802';
const received = 'IN-0000803';
const long = 'IN-0000804';
const largest = 'IN-0000805';
const unnamed = 'IN-0000806';
const savedForm = join(folder, 'IN.form.json');
const sheetFile = join(folder, 'sheet.pdf');
/// The later tests need English.
const englishLast = languages.toReversed();
let browser;

before(async () => {
  enterOwnNames();
  for (const one of [number, voided, received, unnamed]) issue(one, 'EC');
  await enterConsignees(number);
  send('IN', {action: 'cert.void', number: voided, cause: 'SALE_CANCELLED'});
  send('IN', {action: 'cert.ship', number: received, seals: ['S-803']});
  send('EC', {action: 'receipt.confirm', number: received, carats: '1400.00', cause: 'AT THE COUNTER'});
  browser = await Browser.open({paints: true});
  await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
});
after(async () => browser?.close());

/// Prints the page, which must fit one sheet. Returns the sheet's size and each word's position, in millimetres.
async function printed() {
  writeFileSync(sheetFile, await browser.print({usesPageSize: true}));
  const pages = readPages(sheetFile);
  assert.equal(pages.length, 1);
  return pages[0];
}

function assertNear(found, wanted, what) {
  assert.ok(Math.abs(found - wanted) < 1, `${what}: ${found.toFixed(2)} mm and not ${wanted}`);
}
function assertAt({words}, text, left, top) {
  const one = words.find(({word}) => word === text);
  assert.ok(one, `${text} is printed: ${words.map(({word}) => word).join(' ')}`);
  assertNear(one.left, left, `${text} from the left`);
  assertNear(inkOf(sheetFile, one).top, top, `${text} from the top`);
}

const put = (what, value) => browser.enter(`[aria-label="${what}"]`, String(value));
const place = (name) => browser.run(
    `return [...document.querySelectorAll('[data-row="' + arguments[0] + '"] td input')].map((one) => Number(one.value))`,
    name);
async function openSetting() {
  await browser.visit(`http://${nodes.IN}/form`);
  await browser.find('[data-field=number]');
}
async function openOnForm(which) {
  await browser.visit(`http://${nodes.IN}/paper/${which}?form`);
  await browser.find('.own-form');
}

test('without a layout, the standard certificate is shown with a notice', async () => {
  await browser.visit(`http://${nodes.IN}/paper/${number}?form`);
  await browser.see('The pre-printed form has not been set up in this browser');
  await browser.find('.sheet');
  assert.ok(!(await browser.text()).includes('Print on a pre-printed form'));
});

test('fields are printed where they were put by typing, by keys and by the pointer', async () => {
  await openSetting();
  await put('number: distance from left', '101,5');
  await put('number: distance from top', 33);

  const box = '[data-field=authority]';
  const [left, top] = await place('authority');
  await browser.pressKeys(box, 'ArrowRight', 'ArrowRight', 'ArrowDown', 'Shift+ArrowRight');
  assert.deepEqual((await place('authority')).slice(0, 2), [left + 2.1, top + 1]);

  await browser.drag(box, -100, 200);
  const [draggedLeft, draggedTop] = await place('authority');
  assertNear(draggedLeft, left + 2.1 - 100 * 25.4 / 96, 'dragged to the left');
  assertNear(draggedTop, top + 1 + 200 * 25.4 / 96, 'dragged down');

  for (const name of ['parcels', 'exporter_company', 'importer_company', 'authority_name', 'print'])
    await browser.click(`[data-row=${name}] input[type=checkbox]`);
  await browser.visit(`http://${nodes.IN}/paper/${number}`);
  await browser.press('Print on a pre-printed form');
  await browser.find('.own-form[data-mark=COPY]:not(:has(.code))');
  await openOriginals(browser);
  const sheet = await printed();
  assertNear(sheet.width, 210, 'width of the sheet');
  assertNear(sheet.height, 297, 'height of the sheet');
  assertAt(sheet, number, 101.5, 33);
  assertAt(sheet, 'IN-AUTHORITY', draggedLeft, draggedTop);
  assertAt(sheet, '999.50', 60, 145);
  // Only the enabled fields are printed, and nothing else from the page.
  assert.deepEqual(sheet.words.map(({word}) => word).sort(), [
    '1,500.00',     '10,000.00',
    '250.00',       '250.50',
    '70,000.00',    '7102.10',
    '7102.21',      '7102.31',
    '8,000.00',     '88,000.00',
    '999.50',       'Community',
    'EC-TRADER-01', 'European',
    number,         'IN-AUTHORITY',
    'IN-TRADER-01', 'India',
    'India',        ...sheet.words.map(({word}) => word).filter((word) => /^\d{4}-\d\d-\d\d$/.test(word))
  ].sort());
});

test('a layout file works in another browser and omits the printer offset', async () => {
  await openSetting();
  await put('Shift printing to the right (mm)', 4);
  await put('Page width (mm)', 180);
  await browser.downloadTo(folder);
  await browser.press('Download layout');
  assert.equal(await browser.downloaded('IN.form.json'), savedForm);
  await openOnForm(number);
  assertAt(await printed(), number, 105.5, 33);

  const other = await Browser.open();
  try {
    const mine = browser;
    browser = other;
    await browser.signIn(nodes.IN, keyFile('IN', 'body-IN-AUTHORITY'));
    await openSetting();
    await browser.chooseFile('#form-file', savedForm);
    await until('the positions are there', async () => (await place('number'))[0] === 101.5);
    await openOnForm(number);
    const sheet = await printed();
    assertNear(sheet.width, 180, 'width of the sheet');
    assertAt(sheet, number, 101.5, 33);
    browser = mine;
  } finally {
    await other.close();
  }
});

test('a wrong file and a wrong number are refused with their cause, and change nothing', async () => {
  await openSetting();
  const before = await place('number');
  const saved = JSON.parse(readFileSync(savedForm));
  const {number: its} = saved.places;
  const wrong = [
    ['no JSON', 'This is not a layout file'],
    ['{"action": "cert.issue"}', 'This is not a layout file'],
    [{...saved, height: 'A4'}, 'height: A4 is not allowed. Enter a number from 50 to 600'],
    [
      {...saved, places: {number: {...its, left: 900}}}, 'number.left: 900 is not allowed. Enter a number from 0 to 175'
    ],
    [{...saved, places: {number: its, visa: its}}, '(unknown field: visa)'],
  ];
  for (const [content, cause] of wrong) {
    const file = join(folder, 'wrong.json');
    writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
    await browser.chooseFile('#form-file', file);
    await browser.see(cause);
  }
  await put('number: distance from left', 'far');
  await browser.see('number: distance from left: far is not allowed. Enter a number from 0 to 175');
  await put('officer’s name: width', 1);
  await browser.see('officer’s name: width: 1 is not allowed. Enter a number from 5 to 180');
  const {top, bottom} = await browser.run('return document.querySelector(".error").getBoundingClientRect().toJSON()');
  assert.ok(top >= 0 && bottom <= 1300, 'the error is visible from the last row');
  await openSetting();
  assert.deepEqual(await place('number'), before);
});

test('a scan is shown behind the fields and is not printed', async () => {
  await openSetting();
  const scan = join(folder, 'scan.png');
  await browser.screenshot(scan);
  await browser.chooseFile('#form-scan', scan);
  await browser.find('.own-form canvas');
  await browser.command('Emulation.setEmulatedMedia', {media: 'print'});
  assert.equal(
      await browser.run('return getComputedStyle(document.querySelector(".own-form canvas")).display'), 'none');
  await browser.command('Emulation.setEmulatedMedia', {media: ''});
  await browser.chooseFile('#form-scan', savedForm);
  await browser.see('IN.form.json is not an image that this browser can show');
  assert.deepEqual((await browser.loggedErrors()).filter((one) => one.includes('Content Security Policy')), []);
});

test('a phone reads the longest code at the smallest size that the page allows', async () => {
  const sources =
      Array.from({length: 20}, (_, i) => ({number: `OPEN-IN-${String(i + 1).padStart(2, '0')}`, carats: '75.00'}));
  issue(long, 'EC', {basis: 'reexport', origin: '', sources});
  await openSetting();
  await put('QR code: width', 30);
  await enterConsignees(long);
  await openOnForm(long);
  await openOriginals(browser);
  await printed();
  const picture = join(folder, 'sheet');
  execFileSync('pdftoppm', ['-r', '300', '-png', '-singlefile', sheetFile, picture]);
  const code = readQrCode(`${picture}.png`);
  assert.match(code, new RegExp(`/#${long}\\.[\\w-]{800,}$`, 'm'));
});

test('a void certificate is watermarked', async () => {
  await openOnForm(voided);
  assert.equal(await browser.run('return document.querySelector(".own-form").dataset.mark'), 'COPY\nVOID');
});

test('the officer’s name is printed on the office’s documents', async () => {
  await browser.visit(`http://${nodes.IN}/paper/${number}`);
  await browser.type('[name=officer]', 'Asha');
  await openOriginals(browser);
  assert.match((await printPages(browser)).pages[0], /Asha\s+Name of officer/);
  for (const [participant, name] of [['IN', 'Asha'], ['EC', '']]) {
    await browser.visit(
        `http://${nodes.IN}/table/yearbook?participant=${participant}&year=${new Date().getUTCFullYear()}`);
    await browser.see('For the authority');
    assert.equal(await browser.run('return document.querySelector(".officer").textContent'), name, participant);
  }
});

const consignee = {
  name: 'Example Polishing & Trading <Company> NV',
  address: '12 Sample Street\n2018 Antwerp'
};
const useLayout = (layout) => browser.run(
    'localStorage.removeItem("kimberlite-printer"); localStorage.setItem("kimberlite-form IN", arguments[0])',
    JSON.stringify(layout));
/// Returns a layout file that prints only the fields in `boxes`, each given as [left, top, width].
function layoutOf(boxes, size = {}) {
  const places = Object.entries(boxes).map(([name, [left, top, width]]) => [name, {left, top, width, printed: true}]);
  return {
    format: 'kimberlite-form-v1',
    width: 210,
    height: 297,
    points: 11,
    ...size,
    places: Object.fromEntries(places)
  };
}

test('an officer enters the consignee, whom both kinds of form then name', async () => {
  await browser.visit(`http://${nodes.IN}/paper/${unnamed}`);
  await browser.see('The importing company’s name is missing');
  await browser.press('Edit the importer');
  await browser.type('[name=party_name]', consignee.name);
  await browser.type('[name=party_address]', consignee.address);
  await browser.press('Save');
  await browser.see('EC-TRADER-01 belongs to Sample Buyer');
  await browser.press('Save');
  await browser.see(`${consignee.name}\n12 Sample Street, 2018 Antwerp`);

  await useLayout(layoutOf({importer_company: [20, 40, 50], number: [20, 50, 50]}));
  await openOnForm(unnamed);
  const sheet = await printed();
  assertAt(sheet, 'Example', 20, 40);
  const lastWord = sheet.words.find(({word}) => word === 'Antwerp');
  assert.ok(inkOf(sheetFile, lastWord).bottom < 50.5, 'the address ends above the next field');
});

test('the computer’s font moves a field by less than half a millimetre', async () => {
  await useLayout(layoutOf({number: [20, 40, 50], importer: [20, 60, 80]}));
  await openOnForm(number);
  // Every machine has DejaVu Sans, so it also stands in for fonts with other metrics. A missing font falls back to it.
  await browser.run(async () => {
    for (const [name, ascentOverride, descentOverride] of [['Tall', '107%', '29%'], ['Short', '85%', '15%']])
      document.fonts.add(await new FontFace(name, 'local("DejaVu Sans")', {ascentOverride, descentOverride}).load());
  });
  const baselines = {};
  for (const font of ['DejaVu Sans', 'DejaVu Serif', 'Tall', 'Short', 'Inter', 'Noto Sans', 'Liberation Sans']) {
    await browser.run('document.querySelector(".own-form").style.fontFamily = arguments[0]', `${font}, DejaVu Sans`);
    const sheet = await printed();
    assertAt(sheet, number, 20, 40);
    assert.match(readTexts(sheetFile)[0], /European Community/, font);
    baselines[font] = inkOf(sheetFile, sheet.words.find(({word}) => word === number)).bottom;
  }
  const found = Object.values(baselines);
  assert.ok(Math.max(...found) - Math.min(...found) < 0.5, JSON.stringify(baselines));
});

test('a small layout without the company fields opens unchanged, also after an edit', async () => {
  await useLayout(layoutOf({number: [10, 12, 40]}, {width: 100, height: 60}));
  await openSetting();
  await put('number: distance from top', 14);
  await openOnForm(number);
  await browser.see('Your layout does not print company names');
  await openOriginals(browser);
  const sheet = await printed();
  assert.equal(sheet.words.length, 1);
  assertAt(sheet, number, 10, 14);
});

test('the largest figures stay whole and inside their boxes, in every language', async () => {
  const figures = {carats: '999999999999.99', usd: '99999999999999.99'};
  const [weight, value] = ['999,999,999,999.99', '99,999,999,999,999.99'];
  issue(largest, 'EC', {...figures, parcels: 65_535, hs: [{hs: '710231', ...figures}]});
  send('IN', {action: 'cert.ship', number: largest});
  send('EC', {action: 'receipt.confirm', number: largest, cause: 'AT THE COUNTER'});
  await until('the receipt', async () => (await rowsAt(nodes.IN, `certificates?number=${largest}`))[0]?.received);
  await useLayout(layoutOf({carats: [20, 40, 25], usd: [180, 40, 60], parcels: [20, 60, 8]}));
  for (const tag of englishLast) {
    await browser.run('localStorage.setItem("kimberlite-language", arguments[0])', tag);
    for (const kind of ['', '?receipt']) {
      await browser.visit(`http://${nodes.IN}/paper/${largest}${kind}`);
      await browser.find('.sheet');
      const {words, width} = await printed();
      for (const figure of [weight, value]) {
        const whole = words.filter(({word, left, right}) => word === figure && left > 10 && right < width - 10);
        assert.equal(whole.length, 2, `${figure} in ${tag}${kind}`);
      }
    }
    await openOnForm(largest);
    const {words} = await printed();
    for (const [figure, limit] of [[weight, 45], [value, 210], ['65,535', 28]])
      assert.ok(words.find(({word}) => word === figure)?.right < limit + 0.1, `${figure} on the form in ${tag}`);
  }
});

test('a form on which a figure cannot fit is not printed', async () => {
  await useLayout(layoutOf({number: [20, 20, 50], usd: [20, 40, 10]}));
  await openOnForm(largest);
  await browser.see('The text in these fields is too long, even at font size 5: Total: US dollars.');
  assert.ok(await browser.run('return document.querySelector("main button.primary").disabled'));
  assert.ok(!(await printed()).words.some(({word}) => word.startsWith('99,')));
});

test('the importing authority prints its confirmation with the officer’s name', async () => {
  await browser.signIn(nodes.EC, keyFile('EC', 'body-EC-AUTHORITY'));
  await browser.visit(`http://${nodes.EC}/paper/${received}`);
  assert.equal(await browser.run('return document.querySelector("[name=officer]")'), null, 'India signs this one');
  await browser.press('Print import receipt');
  await browser.see('Receipt of rough diamonds');
  await browser.type('[name=officer]', 'Ana Duarte');
  for (const again of [false, true]) {
    if (again) await browser.reload();
    await browser.see('Stamp');
    const {words} = await printed();
    const at = (text) => words.find(({word}) => word === text);
    for (const text of [received, '1,400.00', '1,500.00', 'EC-AUTHORITY', 'Stamp'])
      assert.ok(at(text), `${text} is printed`);
    assert.ok(at('Duarte').top > words.find(({word}) => word.startsWith('____')).top);
  }
  await browser.signIn(nodes.EC, keyFile('EC', 'trader-EC-TRADER-01'));
  await browser.visit(`http://${nodes.EC}/paper/${received}?receipt`);
  await browser.see('Stamp');
  assert.ok(!(await browser.text()).includes('Your name'), 'a trader must not be asked for an officer’s name');
});
