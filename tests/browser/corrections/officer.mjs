// Works through the pages for corrections as an officer does.
import assert from 'node:assert/strict';

import {findingsHere, skip as lacksAxe} from '../accessibility/checks.mjs';
import {keyFile} from '../support/office.mjs';

export const [weight, value] = ['hs_lines[0].weight_centicarats', 'hs_lines[0].value_cents'];
export const goods = (carats, usd = '8000.00') => ({carats, usd, parcels: 2, hs: [{hs: '710231', carats, usd}]});

export class Officer {
  /// `node` is the address of a node or of a local console.
  constructor(browser, node) {
    Object.assign(this, {browser, node});
  }

  signIn(code, key = `body-${code}-AUTHORITY`) {
    return this.browser.signIn(this.node, keyFile(code, key));
  }
  async open(path) {
    await this.browser.visit(`http://${this.node}/${path}`);
    return this.browser.text();
  }
  async fill(fields) {
    for (const [name, text] of Object.entries(fields)) await this.browser.type(`main [name="${name}"]`, text);
  }
  valuesOf(...names) {
    return this.browser.run((all) => all.map((name) => document.getElementsByName(name)[0].value), names);
  }
  openForm(number, kind) {
    return this.open(`correct?record=certificate/${number}&kind=${kind}`);
  }
  /// Goes from a record's page to the form of one correction.
  async choose(kind) {
    await this.browser.press('Correct a mistake');
    await this.browser.choose('kind', kind);
    await this.browser.press('Continue');
  }
  /// Fills in the open form, and returns the text of its review.
  async review(fields = {}) {
    await this.fill({cause: 'a typing error', ...fields});
    await this.browser.press('Continue');
    await this.browser.find('.review');
    return this.browser.text();
  }
  /// Signs the open review, and returns the text of the correction's page.
  async sign(status = 'In effect') {
    await this.browser.click('.review button.primary');
    await this.browser.waitFor(
        status, 'return document.querySelector(".head .tag").textContent === arguments[0]', status);
    return this.browser.text();
  }
  async countersign(id) {
    await this.open(`correct?id=${id}`);
    await this.browser.press('Review and sign');
    return this.sign();
  }
  async assertAccessible(where) {
    if (!lacksAxe) assert.deepEqual(await findingsHere(this.browser, where, 'en'), []);
  }
}
