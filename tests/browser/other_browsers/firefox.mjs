// Runs Debian's Firefox, and sends it WebDriver commands over its own protocol, Marionette. Debian has no geckodriver.
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {writeFileSync} from 'node:fs';
import {connect} from 'node:net';
import {join} from 'node:path';

import {until} from '../support/wait.mjs';

/// Turns off telemetry, updates and all other traffic of Firefox itself. The tests use no host names.
const quietPreferences = {
  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  'browser.newtabpage.enabled': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.downloads.enabled': false,
  'browser.safebrowsing.update.enabled': false,
  'browser.search.update': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.getAddons.cache.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.telemetry.unified': false,
};
/// With the first variable, Firefox exits rather than connect to the internet.
const quietEnvironment = {
  MOZ_DISABLE_NONLOCAL_CONNECTIONS: '1',
  MOZ_CRASHREPORTER_DISABLE: '1'
};

/// Yields the messages of a connection. Each has the form LENGTH:JSON.
async function* messagesOf(socket) {
  let rest = Buffer.alloc(0);
  for await (const chunk of socket) {
    rest = Buffer.concat([rest, chunk]);
    for (let colon; (colon = rest.indexOf(':')) >= 0;) {
      const end = colon + 1 + Number(rest.subarray(0, colon));
      if (rest.length < end) break;
      yield JSON.parse(rest.subarray(colon + 1, end));
      rest = rest.subarray(end);
    }
  }
}

/// Starts Firefox with the profile `folder`, and returns a driver as driven_browser.mjs describes it.
export async function startFirefox(folder, port) {
  const downloads = join(folder, 'downloads');
  const preferences = {
    ...quietPreferences,
    'browser.download.folderList': 2,
    'browser.download.dir': downloads,
    'browser.download.alwaysOpenPanel': false,
    'marionette.port': port,
    'dom.ipc.processPrelaunch.enabled': false
  };
  const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});`);
  writeFileSync(join(folder, 'user.js'), lines.join('\n'));
  const firefox = spawn(
      'firefox-esr', ['--headless', '--marionette', '--no-remote', '--profile', folder],
      {stdio: 'ignore', env: {PATH: process.env.PATH, HOME: folder, ...quietEnvironment}});
  await once(firefox, 'spawn');
  process.on('exit', () => firefox.kill());
  const exited = once(firefox, 'exit');
  const stop = () => (firefox.kill(), exited);
  const tryToConnect = async () => {
    const attempt = connect(port, '127.0.0.1');
    await once(attempt, 'connect');
    return attempt;
  };
  const socket = await until('Firefox to start', tryToConnect).catch(async (error) => {
    await stop();
    throw error;
  });
  const messages = messagesOf(socket);
  await messages.next();  // the greeting
  let lastId = 0;
  const send = async (command, parameters = {}) => {
    const request = JSON.stringify([0, ++lastId, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(request)}:${request}`);
    const {value: [, , error, result] = [], done} = await messages.next();
    if (done || error) throw new Error(`${command}: ${done ? 'Firefox has exited' : error.message}`);
    return result && 'value' in result ? result.value : result;
  };
  return {send, downloads, stop: () => (socket.destroy(), stop())};
}
