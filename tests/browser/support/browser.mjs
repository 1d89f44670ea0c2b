// A minimal W3C WebDriver client for Chromium that uses only Node.js built-ins. Elements are identified by CSS
// selectors.
import {spawn} from 'node:child_process';
import {existsSync, statSync, writeFileSync} from 'node:fs';
import {Agent, request} from 'node:http';
import {join} from 'node:path';
import {json} from 'node:stream/consumers';

const elementKey = 'element-6066-11e4-a52e-4f735466cecf';
/// Timeout for every wait. Only failing tests reach it, so it is generous enough for a loaded machine.
/// Lower it while you develop a test.
const timeoutMs = Number(process.env.BROWSER_TIMEOUT_MS ?? 60_000);
/// The pause between two checks of a wait starts short and grows, so that a long wait leaves the CPU to the page.
const pauseMs = {
  first: 30,
  max: 200,
  growth: 1.5
};

/// Chromium's engine without the browser's user interface, which needs less CPU time. This is Debian's path.
const headlessShell = '/usr/lib/chromium/chromium-headless-shell';
const commonArguments = [
  '--force-prefers-reduced-motion', '--disable-gpu', '--disable-background-networking', '--disable-component-update',
  '--disable-sync', '--no-first-run', '--hide-scrollbars', '--window-size=1100,1300', '--lang=en'
];
/// These arguments save CPU time by starting fewer processes.
const shellArguments = [
  '--in-process-gpu', '--disable-software-rasterizer', '--disable-site-isolation-trials',
  '--enable-features=NetworkServiceInProcess2',
  '--disable-features=SpareRendererForSitePerProcess,RenderDocument,ProactivelySwapBrowsingInstance'
];

const driverConnections = new Agent({keepAlive: true});

/// Resolves to the port on which chromedriver listens.
function portOf(driver) {
  return new Promise((resolve, reject) => {
    let printed = '';
    driver.stdout.on('data', (text) => {
      const port = /started successfully on port (\d+)\./.exec(printed += text)?.[1];
      if (port) resolve(port);
    });
    driver.on('error', reject).on('close', () => reject(new Error(`chromedriver ended: ${printed}`)));
  });
}

const driverStartsMax = 10;
const typingAttemptsMax = 5;

/// Starts chromedriver, and resolves to its process and address. The driver picks a free IPv6 port and exits if the
/// same IPv4 port is in use, so it is started again in that case.
async function startDriver() {
  for (let starts = 1;; ++starts) {
    const driver = spawn('chromedriver', ['--port=0', '--log-level=SEVERE'], {stdio: ['ignore', 'pipe', 'ignore']});
    try {
      return {driver, address: `http://127.0.0.1:${await portOf(driver)}`};
    } catch (error) {
      if (starts === driverStartsMax || !error.message.includes('port not available')) throw error;
    }
  }
}

export class Browser {
  /// Starts a browser. `folder` is a persistent profile directory; the default is temporary. `settings` are Chromium
  /// preferences. Either of them, or `isFull`, selects the full Chromium instead of the headless shell. The shell has
  /// no back/forward cache, and its tabs are never hidden.
  static async open({folder, settings: prefs, isFull = Boolean(folder || prefs)} = {}) {
    const {driver, address} = await startDriver();
    const browser = new Browser(driver, address);
    driver.stdout.unref();  // the browser inherits the pipe, and must not keep this process alive
    await browser.until('the driver answers', async () => (await browser.call('GET', '/status')).ready);
    const binary = !isFull && existsSync(headlessShell) ? headlessShell : undefined;
    const args = [...commonArguments, ...binary ? shellArguments : ['--headless=new']];
    if (folder) args.push(`--user-data-dir=${folder}`);
    if (process.getuid?.() === 0) args.push('--no-sandbox');
    const options = {
      browserName: 'chrome',
      'goog:chromeOptions': {binary, args, prefs},
      'goog:loggingPrefs': {browser: 'ALL'}
    };
    const {sessionId} = await browser.call('POST', '/session', {capabilities: {alwaysMatch: options}});
    browser.session = `/session/${sessionId}`;
    return browser;
  }

  constructor(driver, address) {
    this.driver = driver;
    this.address = address;
    /// The number of clicks or taps so far. Moving into a field to type counts as one, unless it has the focus.
    this.clicks = 0;
  }

  async call(method, path, body) {
    // node:http needs less CPU time than fetch().
    const response = await new Promise((resolve, reject) => {
      request(this.address + path, {method, agent: driverConnections}, resolve)
          .on('error', reject)
          .end(body && JSON.stringify(body));
    });
    const {value} = await json(response);
    if (response.statusCode !== 200) throw new Error(`${value.error}: ${value.message.split('\n')[0]}`);
    return value;
  }

  async until(what, condition) {
    let last;
    let pause = pauseMs.first;
    for (const end = Date.now() + timeoutMs; Date.now() < end;) {
      try {
        const found = await condition();
        if (found) return found;
      } catch (error) {
        last = error;
      }
      await new Promise((resolve) => setTimeout(resolve, pause));
      pause = Math.min(pause * pauseMs.growth, pauseMs.max);
    }
    throw new Error(`timed out waiting for: ${what}${last ? ` (${last.message})` : ''}`);
  }

  go(address) {
    return this.call('POST', `${this.session}/url`, {url: address});
  }
  reload() {
    return this.call('POST', `${this.session}/refresh`, {});
  }
  back() {
    return this.call('POST', `${this.session}/back`, {});
  }
  run(script, ...args) {
    return this.call('POST', `${this.session}/execute/sync`, {script, args});
  }
  /// Runs a script in the page. The script returns its result by calling its last argument.
  runAsync(script, ...args) {
    return this.call('POST', `${this.session}/execute/async`, {script, args});
  }
  /// Switches to a new "tab" or "window", and returns the previous handle. In the full Chromium, a new tab
  /// hides the previous one.
  async openWindow(type = 'tab') {
    const before = await this.call('GET', `${this.session}/window`);
    await this.toWindow((await this.call('POST', `${this.session}/window/new`, {type})).handle);
    return before;
  }
  toWindow(handle) {
    return this.call('POST', `${this.session}/window`, {handle});
  }
  /// Sends a Chrome DevTools Protocol command.
  command(cmd, params = {}) {
    return this.call('POST', `${this.session}/goog/cdp/execute`, {cmd, params});
  }
  /// Lets pages download files into `folder`.
  downloadTo(folder) {
    this.downloads = folder;
    return this.command('Browser.setDownloadBehavior', {behavior: 'allow', downloadPath: folder});
  }
  /// Waits until the download `name` is complete, and returns its path. Chromium first creates an empty file with that
  /// name, and then renames the complete file over it.
  async downloaded(name) {
    const file = join(this.downloads, name);
    await this.until(`${name} is saved`, () => statSync(file).size > 0);
    return file;
  }
  /// Sets the viewport's width in pixels, which can be as narrow as a phone's.
  setWidth(width) {
    return this.command(
        'Emulation.setDeviceMetricsOverride', {width, height: 1300, deviceScaleFactor: 1, mobile: false});
  }
  find(selector) {
    return this.until(
        selector,
        async () =>
            (await this.call('POST', `${this.session}/element`, {using: 'css selector', value: selector}))[elementKey]);
  }
  async click(selector) {
    await this.until(`a click on ${selector}`, async () => {
      await this.call('POST', `${this.session}/element/${await this.find(selector)}/click`, {});
      return true;
    });
    ++this.clicks;
  }
  /// Starts a record's action, such as "cert.void", and opens the menu first if the action is in it.
  async act(event) {
    const selector = `[data-event="${event}"]`;
    const start = `const action = document.querySelector(arguments[0]);
      const menu = action?.closest('details');
      if (menu) menu.open = true;
      action?.click();
      return action ? (menu ? 2 : 1) : 0;`;
    this.clicks += await this.until(`the action ${event}`, () => this.run(start, selector));
  }
  /// Signs in at `node` with a key file, signing out first if necessary. Ends on the first page of the key's role.
  async signIn(node, file) {
    await this.go(`http://${node}/signin/key`);
    await this.find('.account .sign-out, .sign-in');
    if (await this.run('return document.querySelector(".account .sign-out") !== null')) await this.signOut();
    await this.type('.sign-in #key-file', file);
    await this.find('.account .sign-out');
  }
  async signOut() {
    await this.find('.account .sign-out');
    await this.run('document.querySelector(".account .sign-out").click()');
    await this.find('.account a[href="/signin"]');
  }
  /// Waits until the header shows `name` as signed in.
  seeHolder(name) {
    return this.until(
        `${name} is signed in`,
        async () => await this.run('return document.querySelector(".account .holder")?.textContent') === name);
  }
  /// Clicks the button or link whose text starts with `text`. It ignores the page below a step, and prefers the page's
  /// content to its header. An item in a closed menu costs two clicks.
  async press(text) {
    const press = `const controls = 'button,a,summary';
      const top = [...document.querySelectorAll('main > .step')].pop() ?? document.querySelector('main');
      const others = [...document.querySelectorAll(controls)].filter((each) => !each.closest('main'));
      const one = [...top?.querySelectorAll(controls) ?? [], ...others]
          .find((each) => each.textContent.trim().startsWith(arguments[0]) && !each.disabled);
      const isFolded = one?.matches('details:not([open]) > :not(summary) *') ||
          (one?.closest('.frame') && !one.checkVisibility());
      one?.click();
      return one ? (isFolded ? 2 : 1) : 0;`;
    this.clicks += await this.until(`"${text}" to press`, () => this.run(press, text));
  }
  async choose(name, value) {
    // A radio button takes one click. A list takes one to open it, and one to select.
    const choose = `const all = [...document.querySelectorAll('[name="' + arguments[0] + '"]')];
      const radio = all.findLast((one) => one.type === 'radio' && one.value === arguments[1]);
      if (radio) return radio.click(), 1;
      const select = all.findLast((one) => one.type !== 'radio');
      if (!select) return 0;
      select.value = arguments[1];
      for (const event of ['input', 'change']) select.dispatchEvent(new Event(event, {bubbles: true}));
      return 2;`;
    this.clicks += await this.until(`${value} to choose in ${name}`, () => this.run(choose, name, value));
  }
  /// Replaces the field's text. If the page redraws the field meanwhile, types into the new one.
  async type(selector, text) {
    for (let attempts = 1;; ++attempts) {
      try {
        return await this.typeOnce(selector, text);
      } catch (error) {
        if (attempts === typingAttemptsMax || !error.message.startsWith('stale element reference')) throw error;
      }
    }
  }
  async typeOnce(selector, text) {
    const element = await this.find(selector);
    const [needsClearing, hasFocus] = await this.run(
        `const [field] = arguments;
         return [field.type !== 'file' && (field.value !== '' || field.validity.badInput), field === document.activeElement];`,
        {[elementKey]: element});
    if (!hasFocus) ++this.clicks;
    if (needsClearing) await this.call('POST', `${this.session}/element/${element}/clear`, {});
    await this.call('POST', `${this.session}/element/${element}/value`, {text});
  }
  text() {
    return this.run('return document.body.innerText');
  }
  /// Waits until the page contains `text`.
  async see(text) {
    await this.until(`"${text}" on the page`, async () => (await this.text()).includes(text)).catch(async (error) => {
      throw new Error(`${error.message}\n${await this.text()}`);
    });
  }
  /// Saves a PNG file of the whole page, including the part below the window.
  async screenshot(file) {
    const [width, height] = await this.run('return [innerWidth, Math.max(600, document.body.scrollHeight)]');
    const clip = {x: 0, y: 0, width, height, scale: 1};
    const {data} = await this.command('Page.captureScreenshot', {clip, captureBeyondViewport: true});
    writeFileSync(file, Buffer.from(data, 'base64'));
  }
  /// Prints the page to a PDF, in A4 by default. With `shrinkToFit: false`, the page's CSS sets the paper size.
  async print(options = {page: {width: 21, height: 29.7}}) {
    return Buffer.from(await this.call('POST', `${this.session}/print`, options), 'base64');
  }
  cookies() {
    return this.call('GET', `${this.session}/cookie`);
  }
  /// Returns the errors that the browser has logged since the last call.
  async loggedErrors() {
    const entries = await this.call('POST', `${this.session}/se/log`, {type: 'browser'});
    return entries.filter((entry) => entry.level === 'SEVERE').map((entry) => entry.message);
  }
  async close() {
    await this.call('DELETE', this.session).catch(() => undefined);
    this.driver.kill();
  }
}
