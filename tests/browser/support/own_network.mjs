// Starts a separate network for tests that cannot use the shared one. It points HOME_FOLDER and NODES at the new
// network, so office.mjs must be imported afterwards.
import {execFileSync} from 'node:child_process';
import {appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmdirSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {fileURLToPath} from 'node:url';

/// The shared network leaves nine blocks of ten ports free above BASE_PORT. Creating a folder claims one of them, also
/// against test files that run at the same time. The claim ends with the test file, which must stop its network.
function claimBasePort() {
  for (let offset = 10; offset < 100; offset += 10) {
    const claim = join(process.env.HOME_FOLDER, `ports-${offset}`);
    if (!mkdirSync(claim, {recursive: true})) continue;
    process.on('exit', () => rmdirSync(claim));
    return Number(process.env.BASE_PORT) + offset;
  }
  throw new Error('no ports are left for another network');
}

/// Starts the network. `change` edits the text of network.toml, and `settings` is appended to each node's
/// configuration. The returned `bash` runs a script with the deploy/lib functions loaded and the network's folder in
/// $1.
export function startNetwork(change, settings = '') {
  const home = join(mkdtempSync(join(process.env.HOME_FOLDER, 'own-')), 'network');
  const kimberlited = join(realpathSync(process.env.KIMBERLITE), '../../node/kimberlited');
  const bash = (script) => execFileSync(
      'bash', ['-c', `source deploy/lib/common.sh; source deploy/lib/network.sh; ${script}`, 'bash', home], {
        cwd: fileURLToPath(new URL('../../..', import.meta.url)),
        env: {KIMBERLITED: kimberlited, ...process.env},
        encoding: 'utf8'
      });
  writeFileSync(`${home}.toml`, change(readFileSync(new URL('network.toml', import.meta.url), 'utf8')));
  execFileSync(
      process.env.KIMBERLITE,
      ['network', 'create', '--template', `${home}.toml`, '--out', home, '--base-port', String(claimBasePort())]);
  const codes = readdirSync(join(home, 'nodes')).sort();
  for (const code of codes) appendFileSync(join(home, 'nodes', code, 'kimberlited.toml'), settings);
  bash('start_network "$1"');
  const nodes = Object.fromEntries(codes.map((code) => [code, bash(`node_http "$1" ${code}`).trim()]));
  const grpc = Object.fromEntries(codes.map((code) => [code, bash(`node_grpc "$1" ${code}`).trim()]));
  Object.assign(process.env, {HOME_FOLDER: home, NODES: JSON.stringify(nodes)});
  return {home, nodes, grpc, bash};
}
