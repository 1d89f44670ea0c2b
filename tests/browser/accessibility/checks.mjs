// Runs the axe-core accessibility rules (screen reader names, contrast, heading order, labels) on a page. At a small
// phone's width, checks that nothing overflows, and runs the rules in English. Only CI installs axe-core
// (package.json); without it these tests are skipped.
import assert from 'node:assert/strict';
import {existsSync, readFileSync} from 'node:fs';

import {languages} from '../support/full_run.mjs';

const file = 'build/browser/node_modules/axe-core/axe.min.js';
export const skip =
    existsSync(file) || process.env.KIMBERLITE_REQUIRE_AXE ? false : `${file} is missing: CI installs it`;
const [desktopWidth, phoneWidth] = [1100, 320];

/// Returns the violations of the page. The options spare axe-core from describing passed elements and loading media.
export async function violations(browser) {
  if (!await browser.run('return "axe" in window'))
    await browser.command('Runtime.evaluate', {expression: `${readFileSync(file, 'utf8')};0`});
  return browser.run(
      `return axe.run({resultTypes: ['violations'], selectors: false, preload: false}).then(({violations}) =>
    violations.map(({id, nodes}) => id + ': ' + nodes.map((one) => one.html.slice(0, 120)).join(' | ')));`);
}

/// Checks the page as it is now. `where` names it in the findings.
export async function findingsHere(browser, where, language) {
  const all = [];
  for (const width of [desktopWidth, phoneWidth]) {
    await browser.setWidth(width);
    const found = width === desktopWidth || language === 'en' ? await violations(browser) : [];
    const [isTooWide, title, ...headings] = await browser.run(`return [
        document.documentElement.scrollWidth > innerWidth, document.title,
        ...[...document.querySelectorAll('main h1')].filter((one) => one.checkVisibility()).map((one) => one.textContent)]`);
    if (isTooWide) found.push('wider than the window');
    if (!headings.some((heading) => title.includes(heading))) found.push(`the title "${title}" is not a heading`);
    all.push(...found.map((finding) => `${where} in ${language}, ${width} wide: ${finding}`));
  }
  await browser.setWidth(desktopWidth);
  return all;
}

/// Opens `address`, waits for the element `awaited`, and checks the page.
export async function findingsAt(browser, address, language, awaited = 'main h1') {
  // Without a key, the front page has its own script.
  if (new URL(address).pathname === '/') await browser.go('about:blank');
  await browser.visit(address);
  for (const selector of [`html[lang=${language}] header nav`, 'main h1', awaited]) await browser.find(selector);
  return findingsHere(browser, address, language);
}

/// Sets the language of the next page that the browser opens at its current origin.
export const selectLanguage = (browser, language) =>
    browser.run('localStorage.setItem("kimberlite-language", arguments[0])', language);

/// Checks each page in every language. `awaited` maps a page to an element that must be present first.
export async function assertAccessible(browser, node, pages, awaited = new Map()) {
  const all = [];
  await browser.visit(`http://${node}/signin`);
  for (const language of languages) {
    await selectLanguage(browser, language);
    for (const page of pages)
      all.push(...await findingsAt(browser, `http://${node}/${page}`, language, awaited.get(page)));
  }
  await selectLanguage(browser, 'en');
  assert.deepEqual(all, []);
}
