// Starts and controls a local console (`kimberlite desk`) for tests.
import {spawn} from 'node:child_process';
import {once} from 'node:events';

export class Desk {
  told = '';

  /// Starts the process. `global` arguments go before the subcommand and `options` after it. `env` adds environment
  /// variables.
  static async start(browser, {options = ['--port', '0'], global = [], env = {}, home = process.env.HOME_FOLDER} = {}) {
    const desk = new Desk();
    desk.process =
        spawn(process.env.KIMBERLITE, ['--home', home, ...global, 'desk', ...options], {env: {...process.env, ...env}});
    for (const stream of [desk.process.stdout, desk.process.stderr]) stream.on('data', (text) => desk.told += text);
    desk.address = await browser.until(`the desk says where it is: ${desk.told}`, () => {
      if (desk.process.exitCode !== null) return 'nowhere';
      return /It asks/.test(desk.told) && /http:\S+/.exec(desk.told)[0];
    });
    if (desk.address === 'nowhere') throw new Error(desk.told);
    desk.origin = new URL(desk.address).origin;
    return desk;
  }

  /// The most recently printed one-time code.
  get code() {
    return this.told.match(/\b\w{4}-\w{4}-\w{4}\b/g).at(-1);
  }
  /// Waits until the local console has printed a new code to replace the used `code`.
  async renewed(code) {
    while (this.code === code) await once(this.process.stdout, 'data');
  }
  /// Redeems the current code, and returns the session secret.
  async secret() {
    const {code} = this;
    const {secret} = await (await fetch(`${this.origin}/desk/enter`, {method: 'POST', body: code})).json();
    await this.renewed(code);
    return secret;
  }
  /// Opens the local console in the browser and types the code, as an officer would.
  async enter(browser) {
    const {code} = this;
    await browser.go(this.address);
    await browser.type('#desk-code', code);
    await browser.press('Go on');
    await browser.find('#desk-key');
    await this.renewed(code);
  }

  async end(signal = 'SIGTERM') {
    this.process.kill(signal);
    if (this.process.exitCode === null && this.process.signalCode === null) await once(this.process, 'exit');
  }
}
