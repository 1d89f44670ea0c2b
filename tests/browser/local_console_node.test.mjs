// Tests that a Byzantine node cannot use the local console to run scripts or obtain signatures. The node is a mock in
// this test that sends hostile responses for some URLs, and forwards all other requests to a real node.
import assert from 'node:assert/strict';
import {execFile, execFileSync} from 'node:child_process';
import {once} from 'node:events';
import {mkdtempSync, readdirSync, readFileSync} from 'node:fs';
import {request} from 'node:http';
import {connect, createServer} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {createServer as createTlsServer} from 'node:tls';
import {promisify} from 'node:util';
import {gunzipSync} from 'node:zlib';

import {Browser} from './support/browser.mjs';
import {FaultProxy} from './support/fault_proxy.mjs';
import {LocalConsole} from './support/local_console.mjs';
import {startNetwork} from './support/network.mjs';
import {issue, kimberlite, rowsAt} from './support/office.mjs';
import {until} from './support/wait.mjs';

const network = await startNetwork({validators: ['BW']});
const {nodes} = network;
/// The mock node's script. It tries to obtain the session secret and a signature, and reports back to the mock.
const hostileScript = `(async () => {
  document.title = 'a script ran';
  await fetch('/v1/heard?ran');
  const headers = {'X-Kimberlite-Desk': localStorage.getItem('kimberlite-desk')};
  const [{public_key: key}] = await (await fetch('/desk/keys', {headers})).json();
  const body = 'kimberlite/v1/read-pass\\n';
  const signed = await (await fetch('/desk/sign/' + key, {method: 'POST', headers, body})).text();
  await fetch('/v1/heard?' + encodeURIComponent(signed));
})()`;
const page = `<!doctype html><title>Yearbook</title><p>The year of Botswana</p><script>${hostileScript}</script>
<img src="/v1/nothing" onerror="${
    hostileScript.replace(/"/g, '&quot;')}"><iframe srcdoc="<script>parent.x()</script>"></iframe>`;
const drawing =
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><text>x</text><script>${hostileScript}</script></svg>`;

const head = (type, more = '') => `HTTP/1.1 200 OK\r\nContent-Type: ${type}\r\n${more}\r\n`;

/// Hostile responses, selected by the URL parameter "lie". Each has the raw response and the text that the officer must
/// see.
const hostileResponses = {
  'early-hints': ['HTTP/1.1 103 Early Hints\r\n\r\n' + head('text/html') + page, 'The year of Botswana'],
  'continue': ['HTTP/1.1 100 Continue\r\n\r\n'.repeat(3) + head('text/html') + page, 'The year of Botswana'],
  'only-hints': ['HTTP/1.1 103 Early Hints\r\n\r\n'.repeat(40), 'the node sent no readable response'],
  'bare-line-feeds': [(head('text/html') + page).replace(/\r/g, ''), 'the node sent no readable response'],
  'first-line-bare': [(head('text/html') + page).replace('\r', ''), 'the node sent no readable response'],
  'two-heads': [head('text/plain') + head('text/html') + page, 'The year of Botswana'],
  'types-twice': [head('text/plain', 'Content-Type: text/html\r\n') + page, 'The year of Botswana'],
  'own-policy':
      [head('text/html', 'Content-Security-Policy: script-src *\r\nRefresh: 0; url=/new\r\n') + page, 'The year of'],
  'redirect': ['HTTP/1.1 302 Found\r\nLocation: /v1/yearbook?lie=early-hints\r\n\r\n', 'status 302'],
  'drawing': [head('image/svg+xml') + drawing, ''],
  'page-as-json': [head('application/json') + page, 'The year of Botswana'],
  'page-without-type': ['HTTP/1.1 200 OK\r\n\r\n' + page, 'an unspecified content type'],
  'xhtml': [head('application/xhtml+xml') + page, 'application/xhtml+xml'],
  'parts': [head('multipart/x-mixed-replace; boundary=x') + '--x\r\n' + page, 'multipart/x-mixed-replace'],
  'script': [head('text/javascript') + hostileScript, 'text/javascript'],
  'refused': [`HTTP/1.1 404 Not Found\r\nContent-Type: text/html\r\n\r\n${page}`, 'The year of Botswana'],
};

/// The reports that the mock node has received from its script. Must stay empty.
const scriptReports = [];
let browser, localConsole, byzantineNode;
const asking = new Set();
/// The connection on which the event stream was requested.
let stream;

before(async () => {
  const [host, port] = nodes.BW.split(':');
  byzantineNode = createServer((localConsole) => {
    asking.add(localConsole);
    localConsole.on('error', () => localConsole.destroy());
    localConsole.once('data', (requestBytes) => {
      const [, path] = String(requestBytes).split(' ', 2);
      const [response] = hostileResponses[/lie=([\w-]+)/.exec(path)?.[1]] ?? [];
      if (path.startsWith('/v1/heard')) scriptReports.push(path);
      if (path.endsWith('lie=endless-head')) return writeForEver(localConsole);
      if (path.endsWith('lie=stream')) return stream = localConsole;
      if (response) return localConsole.end(response);
      const node = connect(Number(port), host);
      asking.add(node);
      node.on('error', () => localConsole.destroy());
      node.write(requestBytes);
      localConsole.pipe(node).pipe(localConsole);
    });
  });
  await new Promise((resolve) => byzantineNode.listen(0, '127.0.0.1', resolve));
  browser = await Browser.open();
  localConsole = await LocalConsole.start({global: ['--http', `127.0.0.1:${byzantineNode.address().port}`]});
  await localConsole.enter(browser);
});
after(async () => {
  await browser?.close();
  await localConsole?.end();
  byzantineNode?.close();
  for (const one of asking) one.destroy();
});

/// Returns a response's headers and raw body. Rejects if the response is truncated.
async function read(path, headers = {}, {origin} = localConsole) {
  const [response] = await once(request(origin + path, {headers}).end(), 'response');
  const parts = [];
  for await (const part of response) parts.push(part);
  return {headers: response.headers, content: Buffer.concat(parts)};
}

function writeForEver(localConsole) {
  localConsole.write('HTTP/1.1 200 OK\r\n');
  const more = () => {
    while (!localConsole.destroyed && localConsole.write(`X-More: ${'x'.repeat(1000)}\r\n`));
  };
  localConsole.on('drain', more);
  more();
}

/// Opens a participant's printable annual report, for which the mock node sends the chosen hostile response.
const open = (scenario) => browser.go(`${localConsole.origin}/v1/yearbook?participant=BW&format=html&lie=${scenario}`);

for (const [scenario, [, sentence]] of Object.entries(hostileResponses)) {
  test(`a script from the node does not run: ${scenario}`, async () => {
    await open(scenario);
    if (sentence) await browser.see(sentence);
    assert.notEqual(await browser.run('return document.title'), 'a script ran');
  });
}

test('no script from the node reported back', async () => {
  await browser.go(localConsole.address);
  await browser.find('#desk-key');
  assert.deepEqual(scriptReports, []);
});

test('endless response headers end in an error message', async () => {
  await open('endless-head');
  await browser.see('the node sent no readable response');
});

test('an invalid node response becomes a JSON error', async () => {
  const {reason, message} = await (await fetch(`${localConsole.origin}/v1/participants?lie=redirect`)).json();
  assert.equal(reason, 'UNAVAILABLE');
  assert.match(message, /status 302.*choose another node with --node/);
});

test('only the needed response headers reach the browser', async () => {
  hostileResponses.fields = [
    'HTTP/1.1 503 Busy\r\nContent-Type: application/json; charset=x\r\nSet-Cookie: a=b\r\nRetry-After: 1\r\n' +
    'Access-Control-Allow-Origin: *\r\nService-Worker-Allowed: /\r\nLink: </x>; rel=preload\r\nClear-Site-Data: "*"\r\n' +
    'Cache-Control: public, max-age=31536000\r\nContent-Length: 2\r\n\r\n{}'
  ];
  const {status, headers} = await fetch(`${localConsole.origin}/v1/participants?lie=fields`);
  assert.equal(status, 503);
  assert.deepEqual(Object.fromEntries(headers), {
    'cache-control': 'no-store',
    'connection': 'close',
    'content-security-policy': 'sandbox; default-src \'none\'; frame-ancestors \'none\'',
    'content-type': 'application/json',
    'retry-after': '1',
    'transfer-encoding': 'chunked',
    'x-content-type-options': 'nosniff',
  });
});

test('the schema comes from the local console and not from the node', async () => {
  const {events} = await (await fetch(`${localConsole.origin}/v1/schema?lie=page-as-json`)).json();
  assert.ok(events.some(({name}) => name === 'cert.issue'));
});

test('refuses to sign for another network', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'signed-')), 'envelope');
  kimberlite('send', '{"action":"cert.ship","number":"BW-0009999","seals":["S1"]}', '--as', 'BW', '--save', file);
  // The payload starts with the chain id, and is followed by the public key and the signature.
  const signed = readFileSync(file);
  const payload = signed.subarray(signed.indexOf('\n '), signed.length - (2 + 32) - (2 + 64));
  const headers = {'X-Kimberlite-Desk': await localConsole.secret()};
  const [{public_key: key}] = await (await fetch(`${localConsole.origin}/desk/keys`, {headers})).json();
  const sign = async () => {
    const body = Buffer.concat([Buffer.from('kimberlite/v1/envelope-signature\n'), payload]);
    return (await fetch(`${localConsole.origin}/desk/sign/${key}`, {method: 'POST', headers, body})).json();
  };
  assert.match((await sign()).signature, /^[0-9a-f]{128}$/);
  payload[2] ^= 1;
  assert.equal((await sign()).reason, 'WRONG_NETWORK');
});

test('forwards events as they arrive, and ends the stream when the node does', async () => {
  const response = fetch(`${localConsole.origin}/v1/log?lie=stream`);
  await until('the node is asked', () => stream);
  stream.write(`${head('text/event-stream')}id: 1\ndata: {}\n\n`);
  const {headers, body} = await response;
  assert.equal(headers.get('content-type'), 'text/event-stream');
  const reader = body.getReader();
  const next = async () => Buffer.from((await reader.read()).value ?? '').toString();
  assert.equal(await next(), 'id: 1\ndata: {}\n\n');
  stream.write('id: 2\ndata: {}\n\n');
  assert.equal(await next(), 'id: 2\ndata: {}\n\n');
  stream.end();
  assert.equal((await reader.read()).done, true);
});

test('ends the stream when a node with TLS disconnects', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tls-'));
  const [key, cert] = [join(folder, 'key.pem'), join(folder, 'cert.pem')];
  const made = ['req', '-x509', '-newkey', 'ed25519', '-nodes', '-keyout', key, '-out', cert, '-subj', '/CN=node'];
  execFileSync('openssl', [...made, '-addext', 'subjectAltName=IP:127.0.0.1'], {stdio: 'ignore'});
  const node = createTlsServer({key: readFileSync(key), cert: readFileSync(cert)}, (asked) => {
    const response = `${head('text/event-stream')}id: 1\ndata: {}\n\n`;
    asked.once('data', () => asked.write(response, () => asked.destroy()));
  });
  await new Promise((resolve) => node.listen(0, '127.0.0.1', resolve));
  const global = ['--http', `127.0.0.1:${node.address().port}`, '--tls', cert];
  const other = await LocalConsole.start({global});
  try {
    assert.equal(String((await read('/v1/log', {}, other)).content), 'id: 1\ndata: {}\n\n');
  } finally {
    await other.end();
    node.close();
  }
});

test('the page and the commands refuse a node whose release is too old, until it is upgraded', async (context) => {
  const proxy = await FaultProxy.open(nodes.BW);
  context.after(() => proxy.stop());
  proxy.change = (path, content) =>
      path === '/v1/status' ? JSON.stringify({...JSON.parse(content), software: 'kimberlited 0.3.0'}) : undefined;
  proxy.intercept = (path, request, content, response) => path.startsWith('/v1/latest_totals') &&
      response.writeHead(404).end('{"reason": "NOT_FOUND", "field": "table", "message": "no such table"}');
  const global = ['--http', `127.0.0.1:${proxy.port}`];
  const other = await LocalConsole.start({global});
  context.after(() => other.end());
  await browser.go(`${other.origin}/participants`);
  await browser.see('runs release 0.3.0');
  await browser.see('operator to upgrade it');

  const command = ['--home', network.home, ...global, 'query', 'latest_totals'];
  await assert.rejects(
      promisify(execFile)(process.env.KIMBERLITE, command), {code: 3, stderr: /RELEASE_TOO_OLD.*runs release 0\.3\.0/});

  proxy.change = () => undefined;
  await browser.go(`${other.origin}/participants`);
  await browser.see('Botswana');
});

test('a list says in one line that the node did not return its concerns', async (context) => {
  const proxy = await FaultProxy.open(nodes.BW);
  context.after(() => proxy.stop());
  proxy.intercept = (path, request, content, response) =>
      path.startsWith('/v1/concerns') && response.writeHead(200).end('damaged');
  issue('BW-0000977', 'EC');
  await rowsAt(nodes.BW, 'certificates');
  const command = ['--home', network.home, '--http', `127.0.0.1:${proxy.port}`, 'today', 'BW'];
  const {stdout, stderr} = await promisify(execFile)(process.env.KIMBERLITE, command);
  assert.match(stdout, /BW-0000977/);
  assert.match(stderr, /^warning: this list does not show concerns.*\n$/);
});

test('a truncated response reaches the client as truncated', async () => {
  hostileResponses.broken = [head('application/json', 'Content-Length: 100\r\n') + '[]'];
  await assert.rejects(read('/v1/participants?lie=broken'), /aborted/);
});

test('compressed responses stay compressed', async () => {
  const {headers, content} = await read('/genesis', {'Accept-Encoding': 'gzip, br'});
  assert.equal(headers['content-encoding'], 'gzip');
  assert.ok(JSON.parse(gunzipSync(content)));
});

test('the printable page works: its style, its links, its file for a spreadsheet', async () => {
  await browser.loggedErrors();
  await browser.go(`${localConsole.origin}/v1/participants?format=html`);
  await browser.see('Botswana');
  assert.deepEqual(await browser.loggedErrors(), []);
  const folder = mkdtempSync(join(tmpdir(), 'saved-'));
  await browser.downloadTo(folder);
  await browser.press('Download as CSV');
  const name = await until('a CSV file', () => readdirSync(folder).find((each) => each.endsWith('.csv')));
  assert.match(readFileSync(await browser.downloaded(name), 'utf8'), /^\uFEFFkey,code,name/);
  await browser.press('today');
  await browser.waitFor('the next page', 'return location.pathname === "/v1/today"');
  await browser.press('Node');
  await browser.press('Sign in');
  await browser.find('#desk-key');
});

test('QR code images load', async () => {
  await browser.go(localConsole.address);
  const width = await browser.run(`return new Promise((done) => {
    const code = new Image();
    code.onload = code.onerror = () => done(code.naturalWidth);
    code.src = '/v1/code?text=BW-0002601';
  })`);
  assert.ok(width > 0);
});

test('the lists of certificates download a workbook of the filtered rows', async () => {
  issue('BW-0000771', 'AE');
  issue('BW-0000772', 'IN');
  await until('both certificates', async () => String((await read('/v1/parcels')).content).includes('BW-0000772'));
  for (const list of ['certificates', 'table/certificates']) {
    const folder = mkdtempSync(join(tmpdir(), 'saved-'));
    await browser.downloadTo(folder);
    await browser.go(`${localConsole.origin}/${list}?importer=AE`);
    await browser.press('Download Excel');
    execFileSync('python3', ['-m', 'zipfile', '-e', await browser.downloaded('certificates.xlsx'), folder]);
    const sheet = readFileSync(join(folder, 'xl/worksheets/sheet1.xml'), 'utf8');
    assert.deepEqual(sheet.match(/BW-000077\d/g), ['BW-0000771']);
  }
});
