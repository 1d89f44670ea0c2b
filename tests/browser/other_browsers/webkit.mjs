// Runs Debian's WebKitGTK on a virtual screen, and sends WebDriver commands to its driver. This browser has no
// telemetry and no updater.
import {spawn} from 'node:child_process';
import {once} from 'node:events';

import {until} from '../support/wait.mjs';

/// The method and the path below the session, by command.
const endpoints = {
  NewSession: 'POST ',
  DeleteSession: 'DELETE ',
  Navigate: 'POST /url',
  Refresh: 'POST /refresh',
  ExecuteScript: 'POST /execute/sync',
  FindElement: 'POST /element',
  ElementClick: 'POST /element/ID/click',
  ElementSendKeys: 'POST /element/ID/value',
  SetWindowRect: 'POST /window/rect',
};

/// Starts the driver with the home `folder`, and returns it as driven_browser.mjs describes it.
export async function startWebKit(folder, port) {
  const programs = [];
  const kill = () => programs.forEach((program) => program.kill());
  process.on('exit', kill);
  const start = async (...command) => {
    const program = spawn(...command);
    await once(program, 'spawn');
    programs.unshift(program);
    return program;
  };
  const address = `http://127.0.0.1:${port}`;
  try {
    const screen = await start(
        'Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1280x1300x24'],
        {stdio: ['ignore', 'pipe', 'ignore']});
    const display = await until('the virtual screen', () => screen.stdout.read());
    // Compositing without a graphics card costs much CPU time.
    const env =
        {PATH: process.env.PATH, HOME: folder, DISPLAY: `:${Number(display)}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1'};
    await start('WebKitWebDriver', [`--port=${port}`], {stdio: 'ignore', env});
    await until('WebKitWebDriver to start', () => fetch(`${address}/status`));
  } catch (error) {
    kill();
    throw error;
  }
  let session = '';
  const send = async (command, {id, ...parameters} = {}) => {
    const [method, path] = endpoints[command].replace('ID', id).split(' ');
    const body = method === 'POST' ? JSON.stringify(parameters) : undefined;
    const response = await fetch(`${address}/session${session}${path}`, {method, body});
    const {value} = await response.json();
    if (!response.ok) throw new Error(`${command}: ${value.error}: ${value.message}`);
    session ||= `/${value.sessionId}`;
    return value;
  };
  return {send, stop: () => send('DeleteSession').catch(() => undefined).finally(kill)};
}
