// Uses the web console through WebDriver, with those methods of support/browser.mjs that the tests here need. It cannot
// tell when a page is idle, so each action is repeated until the page is ready for it.
import {mkdtempSync, readdirSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';

import * as inPage from '../support/in_page.mjs';
import {network} from '../support/network.mjs';
import {inTime, until} from '../support/wait.mjs';

export class DrivenBrowser {
  version;
  #driver;

  /// `start(folder, port)` returns a driver: `send(command, parameters)`, `stop()`, and the folder `downloads` if the
  /// browser can save files without a dialog. `folder` gets everything that the browser stores.
  static async open(start, folder = mkdtempSync(join(tmpdir(), 'profile-'))) {
    const browser = new DrivenBrowser(await start(folder, network.sparePort()), folder);
    try {
      browser.version = (await browser.#send('NewSession', {capabilities: {}})).capabilities.browserVersion;
      await browser.#send('SetWindowRect', {width: 1280, height: 1300});
    } catch (error) {
      await browser.close();
      throw error;
    }
    return browser;
  }

  constructor(driver, folder) {
    this.#driver = driver;
    this.folder = folder;
  }

  close() {
    return this.#driver.stop();
  }

  async #send(command, parameters) {
    if (network.isChanged) await network.catchUp();
    return inTime(command, this.#driver.send(command, parameters));
  }
  #until(what, condition) {
    return until(what, condition).catch(async (error) => {
      throw new Error(`${error.message}\n${await this.run('return `${location}\n${document.body.innerText}`')}`);
    });
  }
  async #sendTo(selector, command, parameters) {
    const [id] = Object.values(await this.#send('FindElement', {using: 'css selector', value: selector}));
    await this.#send(command, {id, ...parameters});
    return true;
  }

  run(script, ...args) {
    const body = typeof script === 'function' ? `return (${script})(...arguments)` : script;
    return this.#send('ExecuteScript', {script: body, args});
  }
  waitFor(what, script, ...args) {
    return this.#until(what, () => this.run(script, ...args));
  }
  find(selector) {
    return this.waitFor(selector, 'return document.querySelector(arguments[0]) !== null', selector);
  }
  see(text) {
    return this.waitFor(`"${text}" on the page`, 'return document.body.innerText.includes(arguments[0])', text);
  }

  go(url) {
    return this.#send('Navigate', {url});
  }
  reload() {
    return this.#send('Refresh');
  }
  async visit(address) {
    if (!await this.run(inPage.route, address, true)) await this.go(address);
  }

  click(selector) {
    return this.#until(`a click on ${selector}`, () => this.#sendTo(selector, 'ElementClick'));
  }
  press(text) {
    return this.waitFor(`"${text}" to press`, inPage.press, text);
  }
  choose(name, value) {
    return this.click(`select[name="${name}"] option[value="${value}"], input[name="${name}"][value="${value}"]`);
  }
  async type(selector, text) {
    await this.waitFor(`a field ${selector}`, inPage.type, selector, '');
    await this.#sendTo(selector, 'ElementSendKeys', {text});
  }
  async chooseFile(selector, path) {
    await this.find(selector);
    await this.#sendTo(selector, 'ElementSendKeys', {text: path});
  }

  async signIn(node, file) {
    await this.go(`http://${node}/signin/key`);
    await this.find('.account .sign-out, .sign-in');
    if (await this.run('return document.querySelector(".account .sign-out") !== null')) await this.signOut();
    await this.chooseFile('.sign-in #key-file', file);
    await this.find('.account .sign-out');
  }
  async signOut() {
    await this.click('.account .sign-out');
    await this.find('.account a[href="/signin"]');
  }

  /// Presses the button `text`, and returns the bytes of the file that the browser saves or offers to save.
  async savedBy(text) {
    const {downloads} = this.#driver;
    if (!downloads) return this.#offeredBy(text);
    await this.press(text);
    return this.#until(`the download of "${text}"`, () => {
      const [name, ...others] = readdirSync(downloads);
      const bytes = readFileSync(join(downloads, name));
      if (others.length > 0 || name.endsWith('.part') || bytes.length === 0) return false;
      rmSync(join(downloads, name));
      return bytes;
    });
  }
  async #offeredBy(text) {
    await this.run(`const {createObjectURL} = URL;
      window.offered = new Promise((resolve) => URL.createObjectURL = (file) => {
        Object.assign(URL, {createObjectURL});
        HTMLAnchorElement.prototype.click = () => delete HTMLAnchorElement.prototype.click;
        resolve(file.arrayBuffer());
        return 'blob:';
      });`);
    await this.press(text);
    return Buffer.from(await this.run('return offered.then((bytes) => [...new Uint8Array(bytes)])'));
  }
}
