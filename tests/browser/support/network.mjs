// Starts a network of real nodes. Each test file has its own, so that no file depends on another's data.
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {appendFileSync, closeSync, mkdtempSync, openSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {get} from 'node:http';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {text} from 'node:stream/consumers';
import {after} from 'node:test';

import {until} from './wait.mjs';

const {KIMBERLITE, KIMBERLITED, RESERVE_PORTS} = process.env;
/// The ports of a reserved range that the nodes leave free, counted from its first port.
const [sparePortFirst, sparePortLast] = [10, 99];

/// The network that was started last. The other helpers work on it.
export let network;

/// Requests `path` from the node at `address`. Each request has its own connection, because the node may close an idle
/// one while a command blocks this process.
export async function request(address, path) {
  const [response] = await once(get(`http://${address}${path}`, {agent: false}), 'response');
  return {status: response.statusCode, body: await text(response)};
}

class Network {
  /// The nodes' HTTP and gRPC addresses, by participant.
  nodes = {};
  grpc = {};
  /// True if a command may have changed the ledger since the last catchUp().
  isChanged = false;
  #daemons = new Map();
  #firstPort;
  #nextPort = sparePortFirst;

  constructor(home, firstPort) {
    this.home = home;
    this.#firstPort = firstPort;
    for (const code of readdirSync(join(home, 'nodes')).sort()) {
      const settings = readFileSync(this.fileOf(code, 'kimberlited.toml'), 'utf8');
      this.nodes[code] = /^http = "(.*)"$/m.exec(settings)[1];
      this.grpc[code] = /^grpc = "(.*)"$/m.exec(settings)[1];
    }
    process.on('exit', () => this.#daemons.forEach((daemon) => daemon.kill('SIGKILL')));
  }

  fileOf(code, name) {
    return join(this.home, 'nodes', code, name);
  }

  /// Returns a port that no other program takes, even while nothing listens on it.
  sparePort() {
    if (this.#nextPort > sparePortLast) throw new Error('the network has no spare port left');
    return this.#firstPort + this.#nextPort++;
  }

  /// Starts the nodes `codes`, and waits until they are ready.
  async start(codes = Object.keys(this.nodes)) {
    for (const code of codes) {
      const log = openSync(this.fileOf(code, 'kimberlited.log'), 'a');
      const args = ['run', '--config', this.fileOf(code, 'kimberlited.toml')];
      this.#daemons.set(code, spawn(KIMBERLITED, args, {stdio: ['ignore', log, log]}));
      closeSync(log);
    }
    for (const code of codes) {
      const isReady = async () => (await request(this.nodes[code], '/readyz')).status === 200;
      await until(`node ${code} is ready`, isReady).catch((error) => {
        throw new Error(`${error.message}\n${readFileSync(this.fileOf(code, 'kimberlited.log'), 'utf8')}`);
      });
    }
  }

  /// Sends `signal` to the nodes `codes`, and waits until they have exited.
  async stop(signal, codes = [...this.#daemons.keys()]) {
    await Promise.all(codes.map(async (code) => {
      const daemon = this.#daemons.get(code);
      this.#daemons.delete(code);
      if (daemon.kill(signal)) await once(daemon, 'exit');
    }));
  }

  /// Waits until the tables of every running node have every block that is final at any of them.
  async catchUp() {
    this.isChanged = false;
    const running = [...this.#daemons.keys()].map((code) => this.nodes[code]);
    const heightAt = async (node) => JSON.parse((await request(node, '/v1/status')).body).final_height;
    const height = Math.max(...await Promise.all(running.map(heightAt)));
    const isThere = async (node) => (await request(node, `/v1/participants?limit=1&wait_for=${height}`)).status === 200;
    for (const node of running) await until(`the tables at ${node} have block ${height}`, () => isThere(node));
  }
}

/// Returns the template as a development network in which only the participants `codes` have a node.
function withValidators(toml, codes) {
  const tables = toml.split(/(?=^\[\[participants\]\])/m);
  const hasNode = (table) => codes.includes(/^code = "(.*)"/m.exec(table)?.[1]);
  const edited = tables.map((table) => hasNode(table) ? table : table.replace('validator = true', 'validator = false'));
  return `development = true\n${edited.join('').replace(/^development = .*/m, '')}`;
}

/// Gives the template the settings of a real pilot: members only, confidential values and the default receipt policy.
export function asPilot(toml) {
  return toml.replace('log_readers = "public"', 'log_readers = "members"\nparameters.confidential_values = true')
      .replace(/^receipt_policy = .*\n/gm, '');
}

/// Returns the table of a participant that trades on paper, for the end of a template.
export function onPaper(code, name) {
  return `\n[[participants]]\ncode = "${code}"\nname = "${name}"\nrole = "producer"\nconnected = false\n`;
}

/// Starts a network, which stops at the end of the calling test, or else of the file. Every node costs CPU time for
/// each event, so `validators` should name only the participants whose nodes the tests use; the default is all that the
/// template has. `change` edits the text of the template, and `settings` is appended to each node's configuration.
export async function startNetwork(
    {validators, template = 'tests/browser/support/network.toml', change = (toml) => toml, settings = ''} = {}) {
  let started;
  const ports = spawn(RESERVE_PORTS, {stdio: ['ignore', 'pipe', 'inherit']});
  // The ports stay reserved until this process exits, because an open page remembers the network at its address.
  ports.unref();
  after(() => started?.stop('SIGKILL'));
  const firstPort = Number(await text(ports.stdout.take(1)));
  const home = join(mkdtempSync(join(tmpdir(), 'network-')), 'home');
  const toml = readFileSync(template, 'utf8');
  writeFileSync(`${home}.toml`, change(validators ? withValidators(toml, validators) : toml));
  const create = ['network', 'create', '--template', `${home}.toml`, '--out', home, '--base-port', String(firstPort)];
  execFileSync(KIMBERLITE, create, {stdio: 'pipe', encoding: 'utf8'});
  network = started = new Network(home, firstPort);
  for (const code of Object.keys(started.nodes)) appendFileSync(started.fileOf(code, 'kimberlited.toml'), settings);
  await started.start();
  return started;
}
