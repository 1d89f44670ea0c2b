// Uses the web console in Chromium as a person does. Elements are identified by CSS selectors.
//
// No test depends on speed: before the browser acts or reads, it waits until the page is idle (in_page.mjs), and until
// the nodes have the events that the test has sent.
import {mkdirSync, mkdtempSync, statSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';

import {Chromium} from './chromium.mjs';
import * as inPage from './in_page.mjs';
import {network} from './network.mjs';
import {inTime, until} from './wait.mjs';

/// The protocol's errors for a script whose document was replaced while the script waited.
const documentLeft =
    /Inspected target navigated|Execution context was destroyed|Cannot find (default execution )?context/;
const keys = {
  Enter: {windowsVirtualKeyCode: 13, text: '\r'},
  ' ': {windowsVirtualKeyCode: 32, text: ' '},
  Tab: {windowsVirtualKeyCode: 9},
  ArrowRight: {windowsVirtualKeyCode: 39},
  ArrowDown: {windowsVirtualKeyCode: 40},
};
const shiftModifier = 8;
const cmPerInch = 2.54;

/// Returns the source of a call. `script` is a function, or the body of one that reads `arguments`.
const callOf = (script, args) =>
    `(${typeof script === 'function' ? script : `function() {${script}\n}`})(...${JSON.stringify(args)})`;

export class Browser {
  /// The number of clicks or taps so far. Moving into a field to type counts as one, unless it has the focus.
  clicks = 0;
  /// The tab that all methods work on.
  tab;
  #chromium;
  #paints;
  #downloads;
  #errors = [];

  /// Starts a browser. `folder` is a persistent profile folder. `isFull` selects the full Chromium instead of the
  /// headless shell, which has no back/forward cache and never hides a tab. `preferences` need the full Chromium.
  /// Pages are laid out and can be printed, but only with `paints` are they painted, which costs much CPU time.
  /// Screenshots, the real mouse and a page's ResizeObserver need that.
  static async open({isFull = false, paints = isFull, folder, preferences} = {}) {
    if (isFull) folder ??= mkdtempSync(join(tmpdir(), 'profile-'));
    if (preferences) {
      mkdirSync(join(folder, 'Default'), {recursive: true});
      writeFileSync(join(folder, 'Default/Preferences'), JSON.stringify(preferences));
    }
    const browser = new Browser(new Chromium({isFull, paints, folder}), paints);
    await browser.openWindow().catch(async (error) => {
      await browser.close();
      throw error;
    });
    return browser;
  }

  constructor(chromium, paints) {
    this.#chromium = chromium;
    this.#paints = paints;
    chromium.on(
        'Log.entryAdded', ({entry}) => entry.level === 'error' && this.#errors.push(`${entry.url} ${entry.text}`));
    chromium.on(
        'Runtime.consoleAPICalled', ({type, args}) => type === 'error' && this.#errors.push(JSON.stringify(args)));
    chromium.on('Runtime.exceptionThrown', ({exceptionDetails}) => this.#errors.push(JSON.stringify(exceptionDetails)));
  }

  close() {
    return this.#chromium.close();
  }

  /// Sends a Chrome DevTools Protocol command to the tab.
  command(method, params) {
    return this.#chromium.send(method, params, this.tab.sessionId);
  }

  /// Switches to a new "tab" or "window", and returns the previous tab. In the full Chromium, a new tab hides the
  /// previous one.
  async openWindow(type = 'tab') {
    const before = this.tab;
    const place = type === 'window' ? {newWindow: true} : {};
    const target = await this.#chromium.send(
        'Target.createTarget', {url: 'about:blank', ...place, enableBeginFrameControl: !this.#paints});
    this.tab = {...target, ...await this.#chromium.send('Target.attachToTarget', {...target, flatten: true})};
    await Promise.all(['Page', 'Log', 'Runtime'].map((domain) => this.command(`${domain}.enable`)));
    await this.beforeEachPage(callOf(inPage.trackWork, [this.#paints]));
    return before;
  }
  async toWindow(tab) {
    this.tab = tab;
    await this.command('Page.bringToFront');
  }
  /// Closes the tab, and switches to the tab `next`.
  async closeWindow(next) {
    await this.#chromium.send('Target.closeTarget', {targetId: this.tab.targetId});
    await this.toWindow(next);
  }
  /// Runs `source` in every page that the tab loads from now on, before the page's own scripts. Returns {identifier}.
  beforeEachPage(source) {
    return this.command('Page.addScriptToEvaluateOnNewDocument', {source});
  }
  /// Sets the viewport's size in pixels. It can be as narrow as a phone's.
  async setWidth(width, height = 1300) {
    await this.command('Emulation.setDeviceMetricsOverride', {width, height, deviceScaleFactor: 1, mobile: false});
    await this.waitFor(`a width of ${width}`, 'return innerWidth === arguments[0]', width);
  }

  /// Returns the value of an expression as JSON would carry it. If the page navigates while the expression waits, it is
  /// evaluated in the new document.
  async #evaluate(expression) {
    if (network?.isChanged) await network.catchUp();
    const params = {
      expression: `(async () => JSON.stringify(await (${expression})))()`,
      awaitPromise: true,
      userGesture: true
    };
    for (;;) {
      const response = await this.command('Runtime.evaluate', params).catch((error) => {
        if (!documentLeft.test(error.message)) throw error;
      });
      if (response?.exceptionDetails) throw new Error(response.result.description);
      if (response) return JSON.parse(response.result.value ?? 'null');
    }
  }
  async #waitInPage(what, call, needsIdle) {
    const wait = () => this.#evaluate(`(${inPage.waitFor})(() => ${call}, ${needsIdle})`);
    // A sandboxed page cannot wait by itself.
    return wait().then((found) => found === false ? until(what, wait) : found).catch(async (error) => {
      const shown = await this.#evaluate('`${location}\n${document.body?.innerText}`').catch(() => '');
      throw new Error(`waiting for ${what}: ${error.message}\n${shown}`);
    });
  }
  async #act(what, action, ...args) {
    const {clicks} = await this.#waitInPage(what, callOf(action, args), true);
    this.clicks += clicks;
  }

  /// Runs a script once the page is idle, and returns its result, which can be a promise. `script` is a function, or
  /// the body of one that reads `arguments`.
  run(script, ...args) {
    return this.#evaluate(`await window.untilIdle?.(), ${callOf(script, args)}`);
  }
  /// Runs a script whenever the page has changed and is idle, until it returns a true value. Returns that value. An
  /// exception counts as false.
  waitFor(what, script, ...args) {
    return this.#waitInPage(what, `{ try { return ${callOf(script, args)}; } catch {} }`, true);
  }
  /// Waits until the page has the element. Like see(), this also works while a test holds back a response.
  async find(selector) {
    await this.#waitInPage(selector, `document.querySelector(${JSON.stringify(selector)}) !== null`, false);
  }
  /// Waits until the page contains `text`.
  async see(text) {
    await this.#waitInPage(
        `"${text}" on the page`, `document.body?.innerText.includes(${JSON.stringify(text)})`, false);
  }
  /// Waits until the header shows `name` as signed in.
  async seeHolder(name) {
    const shows = 'return document.querySelector(".account .holder")?.textContent === arguments[0]';
    await this.waitFor(`the holder ${name}`, shows, name);
  }
  text() {
    return this.run('return document.body.innerText');
  }

  /// Sends a command that navigates, and waits until the document has loaded.
  async #load(method, params) {
    await network?.catchUp();
    let [isCommitted, onLoaded] = [false];
    const loaded = new Promise((resolve) => onLoaded = resolve);
    const listeners = Object.entries({
      'Page.frameNavigated': ({frame}) => isCommitted ||= frame.id === this.tab.targetId,
      'Page.frameStoppedLoading': ({frameId}) => isCommitted && frameId === this.tab.targetId && onLoaded(),
    });
    for (const [event, listener] of listeners) this.#chromium.on(event, listener);
    try {
      const {errorText, frameId, loaderId} = await this.command(method, params);
      if (errorText) throw new Error(`${params.url}: ${errorText}`);
      const isOnlyFragment = frameId && !loaderId;
      if (!isOnlyFragment) await inTime('the page to load', loaded);
    } finally {
      for (const [event, listener] of listeners) this.#chromium.off(event, listener);
    }
  }
  /// Loads `address`, as if it were typed into the address bar.
  go(address) {
    return this.#load('Page.navigate', {url: address});
  }
  reload() {
    return this.#load('Page.reload');
  }
  /// Opens `address` as a link of the console does, which needs less CPU time than go(). Loads it only if the console
  /// is not running there.
  async visit(address) {
    await network?.catchUp();
    if (!await this.run(inPage.route, address, true)) await this.go(address);
  }
  /// Goes back to the previous address of the same document.
  async back() {
    await this.run(`history.back(); return new Promise((resolve) => addEventListener('popstate', () => resolve()))`);
  }

  click(selector) {
    return this.#act(`a click on ${selector}`, inPage.click, selector);
  }
  /// Starts a record's action, such as "cert.void", and opens the menu first if the action is in it.
  act(event) {
    return this.#act(`the action ${event}`, inPage.act, event);
  }
  /// Clicks the button or link whose text starts with `text`. It ignores the page below a step, and prefers the page's
  /// content to its header. An item in a closed menu costs two clicks.
  press(text) {
    return this.#act(`"${text}" to press`, inPage.press, text);
  }
  choose(name, value) {
    return this.#act(`${value} to choose in ${name}`, inPage.choose, name, value);
  }
  /// Replaces the text of a field.
  type(selector, text) {
    return this.#act(`a field ${selector}`, inPage.type, selector, text);
  }
  /// Replaces the text of a field, and presses the Enter key.
  async enter(selector, text) {
    await this.type(selector, text);
    await this.#pressKey('Enter');
  }
  /// Chooses the file at `path` in a file field.
  async chooseFile(selector, path) {
    await this.find(selector);
    const expression = `window.chosenFiles = Object.assign(document.createElement('input'), {type: 'file'})`;
    const {result: {objectId}} = await this.command('Runtime.evaluate', {expression});
    await this.command('DOM.setFileInputFiles', {objectId, files: [path]});
    await this.#act(`a file field ${selector}`, inPage.chooseFile, selector);
  }
  /// Focuses an element and presses keys, such as "Enter" or "Shift+ArrowRight".
  async pressKeys(selector, ...names) {
    await this.find(selector);
    await this.run('document.querySelector(arguments[0]).focus()', selector);
    for (const name of names) await this.#pressKey(name);
  }
  async #pressKey(name) {
    const key = name.replace('Shift+', '');
    for (const type of ['keyDown', 'keyUp'])
      await this.command(
          'Input.dispatchKeyEvent', {type, key, ...keys[key], modifiers: key === name ? 0 : shiftModifier});
  }
  /// Drags an element with the mouse, by a distance in pixels.
  async drag(selector, right, down) {
    const {x, y} = await this.run(
        `const element = document.querySelector(arguments[0]);
         element.scrollIntoView({block: 'center'});
         const {x, y, width, height} = element.getBoundingClientRect();
         return {x: x + width / 2, y: y + height / 2};`,
        selector);
    const target = {x: x + right, y: y + down};
    for (const [type, at] of [['mousePressed', {x, y}], ['mouseMoved', target], ['mouseReleased', target]])
      await this.command('Input.dispatchMouseEvent', {type, ...at, button: 'left', clickCount: 1});
  }

  /// Signs in at `node` with a key file, signing out first if necessary. Ends on the first page of the key's role.
  async signIn(node, file) {
    const address = `http://${node}/signin/key`;
    const isSignedIn = () => this.run('return document.querySelector(".account .sign-out") !== null');
    await network.catchUp();
    // Signing out draws the page, so the address need not be drawn before.
    if (!await this.run(inPage.route, address, !await isSignedIn())) await this.go(address);
    if (await isSignedIn()) await this.signOut();
    await this.chooseFile('.sign-in #key-file', file);
    await this.find('.account .sign-out');
  }
  async signOut() {
    await this.find('.account .sign-out');
    await this.run('document.querySelector(".account .sign-out").click()');
    await this.find('.account a[href="/signin"]');
  }

  /// Lets pages download files into `folder`.
  downloadTo(folder) {
    this.#downloads = folder;
    return this.#chromium.send('Browser.setDownloadBehavior', {behavior: 'allow', downloadPath: folder});
  }
  /// Waits until the download `name` is complete, and returns its path. Chromium first creates an empty file with that
  /// name, and then renames the complete file over it.
  async downloaded(name) {
    const file = join(this.#downloads, name);
    await until(`${name} is saved`, () => statSync(file).size > 0);
    return file;
  }
  /// Presses the button `text`, and returns the text of the file that the page then offers to save.
  async savedBy(text) {
    await this.run(`const {createObjectURL} = URL;
      window.savedText = new Promise((resolve) => URL.createObjectURL = (file) => {
        Object.assign(URL, {createObjectURL});
        resolve(file.text());
        return 'blob:';
      });`);
    await this.press(text);
    return this.run('return savedText');
  }
  /// Waits until the page is idle and has loaded its images.
  #untilComplete() {
    return this.waitFor('the images', 'return [...document.images].every((image) => image.complete)');
  }
  /// Saves a PNG file of the whole page, including the part below the window.
  async screenshot(file) {
    if (!this.#paints) throw new Error('a screenshot needs Browser.open({paints: true})');
    await this.#untilComplete();
    const [width, height] = await this.run('return [innerWidth, Math.max(600, document.body.scrollHeight)]');
    const clip = {x: 0, y: 0, width, height, scale: 1};
    const {data} =
        await this.command('Page.captureScreenshot', {clip, captureBeyondViewport: true, optimizeForSpeed: true});
    writeFileSync(file, Buffer.from(data, 'base64'));
  }
  /// Prints the page to a PDF, on A4 with margins of 1 cm. With `usesPageSize`, the page's CSS can set the paper size.
  async print({usesPageSize = false} = {}) {
    await this.#untilComplete();
    const paper = {paperWidth: 21 / cmPerInch, paperHeight: 29.7 / cmPerInch, preferCSSPageSize: usesPageSize};
    return Buffer.from((await this.command('Page.printToPDF', paper)).data, 'base64');
  }
  async cookies() {
    return (await this.command('Network.getCookies')).cookies;
  }
  /// Returns the errors that the browser has logged since the last call.
  async loggedErrors() {
    await this.run('');
    return this.#errors.splice(0);
  }
}
