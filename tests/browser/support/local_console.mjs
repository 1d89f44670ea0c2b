// Starts and controls a local console (`kimberlite console`) for tests.
import {spawn} from 'node:child_process';
import {once} from 'node:events';

import {network} from './network.mjs';
import {until} from './wait.mjs';

export class LocalConsole {
  output = '';

  /// Starts the process. `global` arguments go before the subcommand and `options` after it. `env` adds environment
  /// variables.
  static async start({options = ['--port', '0'], global = [], env = {}, home = network.home} = {}) {
    const localConsole = new LocalConsole();
    localConsole.process = spawn(
        process.env.KIMBERLITE, ['--home', home, ...global, 'console', ...options], {env: {...process.env, ...env}});
    for (const stream of [localConsole.process.stdout, localConsole.process.stderr])
      stream.on('data', (text) => localConsole.output += text);
    localConsole.address = await until(`the local console prints its address: ${localConsole.output}`, () => {
      if (localConsole.process.exitCode !== null) return 'nowhere';
      return /To sign in, enter this code/.test(localConsole.output) && /http:\S+/.exec(localConsole.output)[0];
    });
    if (localConsole.address === 'nowhere') throw new Error(localConsole.output);
    localConsole.origin = new URL(localConsole.address).origin;
    return localConsole;
  }

  /// The most recently printed one-time code.
  get code() {
    return this.output.match(/\b\w{4}-\w{4}-\w{4}\b/g).at(-1);
  }
  /// Waits until the local console has printed a new code to replace the used `code`.
  async waitForNewCode(code) {
    while (this.code === code) await once(this.process.stdout, 'data');
  }
  /// Redeems the current code, and returns the session secret.
  async secret() {
    const {code} = this;
    const {secret} = await (await fetch(`${this.origin}/desk/enter`, {method: 'POST', body: code})).json();
    await this.waitForNewCode(code);
    return secret;
  }
  /// Opens the local console in the browser and types the code, as an officer would.
  async enter(browser) {
    const {code} = this;
    await browser.go(this.address);
    await browser.type('#desk-code', code);
    await browser.click('.sign-in button.primary');
    await browser.find('#desk-key');
    await this.waitForNewCode(code);
  }

  async end(signal = 'SIGTERM') {
    this.process.kill(signal);
    if (this.process.exitCode === null && this.process.signalCode === null) await once(this.process, 'exit');
  }
}

/// Selects one of the local console's keys by its name in the list, such as "BW · BW-AUTHORITY".
export async function selectKey(browser, name) {
  const find =
      'return [...document.querySelectorAll("#desk-key option")].find((one) => one.text === arguments[0])?.value';
  await browser.choose('desk-key', await browser.waitFor(`the key ${name}`, find, name));
}
