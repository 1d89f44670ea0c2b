// Runs Chromium, and speaks the Chrome DevTools Protocol to it through a pipe.
import {spawn} from 'node:child_process';
import {EventEmitter, once} from 'node:events';

import {inTime} from './wait.mjs';

const commonArguments = [
  '--remote-debugging-pipe', '--force-prefers-reduced-motion', '--disable-gpu', '--disable-background-networking',
  '--disable-component-update', '--disable-sync', '--no-first-run', '--no-proxy-server', '--hide-scrollbars',
  '--window-size=1100,1300', '--lang=en', '--password-store=basic', '--allow-pre-commit-input',
  '--disable-ipc-flooding-protection', ...process.getuid() === 0 ? ['--no-sandbox'] : []
];
/// Debian's programs. The headless shell is the engine without the browser's user interface. The arguments save CPU
/// time by starting fewer processes.
const fullBrowser = [
  '/usr/lib/chromium/chromium', '--headless=new', '--disable-extensions', '--disable-default-apps',
  '--disable-features=InitialWebUI,WebUIReloadButton,WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess',
  'about:blank'
];
const headlessShell = [
  '/usr/lib/chromium/chromium-headless-shell',
  '--in-process-gpu',
  '--disable-software-rasterizer',
  '--disable-site-isolation-trials',
  '--enable-features=NetworkServiceInProcess2',
  '--disable-features=SpareRendererForSitePerProcess,RenderDocument,ProactivelySwapBrowsingInstance',

];
/// The end of Chromium's error output that is kept, to explain an unexpected exit.
const outputCharactersMax = 4_000;

/// Emits each event of the protocol under its name, with its parameters and its session's ID.
export class Chromium extends EventEmitter {
  #process;
  #closed;
  #lastId = 0;
  /// The callbacks of the commands that await a response, by ID.
  #waiting = new Map();
  /// The error for all commands once Chromium has exited.
  #exit;

  /// Starts the full browser or the headless shell. Without the profile `folder`, the shell stores nothing on disk.
  constructor({isFull, paints, folder}) {
    super();
    const [program, ...args] = isFull ? fullBrowser : headlessShell;
    // With this, the shell paints a frame only on request.
    if (!paints) args.push('--enable-begin-frame-control');
    this.#process = spawn(
        program, [...args, ...commonArguments, ...folder ? [`--user-data-dir=${folder}`] : []],
        {stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'pipe']});
    const [, , errors, commands, responses] = this.#process.stdio;
    let [output, rest] = ['', ''];
    errors.on('data', (text) => output = (output + text).slice(-outputCharactersMax));
    for (const pipe of [commands, responses]) pipe.on('error', () => undefined);  // the exit below is the error
    responses.setEncoding('utf8').on('data', (text) => {
      const messages = text.split('\0');
      messages[0] = rest + messages[0];
      rest = messages.pop();
      for (const message of messages) this.#receive(JSON.parse(message));
    });
    this.#closed = once(this.#process, 'close').then(([code, signal]) => {
      this.#exit = {message: `Chromium ended with ${signal ?? code}: ${output}`};
      for (const settle of this.#waiting.values()) settle({error: this.#exit});
    });
  }

  #receive(message) {
    if (message.id)
      this.#waiting.get(message.id)?.(message);
    else
      this.emit(message.method, message.params, message.sessionId);
  }

  /// Sends a command to a tab's session, or else to the browser, and returns its result.
  async send(method, params = {}, sessionId = undefined) {
    const id = ++this.#lastId;
    const responded = this.#exit ? {error: this.#exit} : new Promise((resolve) => {
      this.#waiting.set(id, resolve);
      this.#process.stdio[3].write(`${JSON.stringify({id, method, params, sessionId})}\0`);
    });
    const {result, error} = await inTime(method, responded).finally(() => this.#waiting.delete(id));
    if (error) throw new Error(`${method}: ${error.message}`);
    return result;
  }

  /// Closes the browser, and waits until all its processes have exited.
  async close() {
    // Chromium may exit before it responds.
    await this.send('Browser.close').catch(() => this.#process.kill('SIGKILL'));
    await this.#closed;
  }
}
