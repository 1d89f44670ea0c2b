#!/usr/bin/env node
// A first program for the ledger: signs a certificate and sends it, reads its record, and follows the log up to it.
//
//     client.mjs NODE PARTY KEYFILE NUMBER      e.g. http://127.0.0.1:7300 BW keys/BW/body-BW-AUTHORITY.key BW-0000001
//
// NODE may name several nodes, separated by commas. It takes Node.js 18 alone. The numbers of fields are those of the
// schema.
import {createHash, createPrivateKey, createPublicKey, sign as signature} from 'node:crypto';
import {existsSync, readFileSync, writeFileSync} from 'node:fs';

const triesMax = 10;
const [addresses, party, keyFile, number] = process.argv.slice(2);
const nodes = addresses.split(',');
const seed = Buffer.from(/^kimberlite-key-v1 (\S+)/m.exec(readFileSync(keyFile, 'utf8'))[1], 'base64');
const pkcs8 = Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), seed]);
const key = createPrivateKey({key: pkcs8, format: 'der', type: 'pkcs8'});
const publicKey = Buffer.from(createPublicKey(key).export({format: 'jwk'}).x, 'base64url');
const headers = {};

async function ask(path, body, signal) {
  const answer = await fetch(nodes[0] + path, {method: body ? 'POST' : 'GET', body, headers, signal});
  if (!answer.ok) throw Object.assign(new Error(`${answer.status} ${await answer.text()}`), {status: answer.status});
  return answer;
}
const json = async (path, body) => (await ask(path, body, AbortSignal.timeout(60_000))).json();

const varint = (value) => value < 128 ? [value] : [value % 128 + 128, ...varint(Math.floor(value / 128))];
/// Protobuf: whole numbers, texts, bytes and other messages by the numbers of their fields; none is 0.
const message = (fields) => Buffer.concat(Object.entries(fields).flatMap(([number, value]) => {
  if (typeof value === 'number') return [Buffer.from([...varint(number * 8), ...varint(value)])];
  const bytes = Buffer.from(value);
  return [Buffer.from([...varint(number * 8 + 2), ...varint(bytes.length)]), bytes];
}));
const sign = (tag, payload) =>
    message({1: payload, 2: publicKey, 3: signature(null, Buffer.concat([Buffer.from(`${tag}\n`), payload]), key)});

/// Returns the node's status, and makes an access token for that node, valid for ten minutes (access.proto).
async function connect() {
  delete headers.Authorization;
  const status = await json('/v1/status');
  const token =
      message({1: Buffer.from(status.chain_id, 'hex'), 2: party, 3: status.participant, 4: Date.now() + 600_000});
  headers.Authorization = `Bearer ${sign('kimberlite/v1/read-pass', token).toString('base64')}`;
  return status;
}

/// Returns the result of request(). Goes on to the next node while there is no response, or the result is undefined.
async function retried(request) {
  for (let tries = 0; tries < triesMax; tries++) {
    try {
      const result = await request();
      if (result) return result;
    } catch (error) {
      if (![429, 502, 503, 504].includes(error.status ?? 503)) throw error;
      console.error(nodes[0], error.message);
    }
    nodes.push(nodes.shift());
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
  throw new Error('No node gave a final response. Run this again today: it sends the same bytes.');
}

async function submit(signed) {
  await connect();
  const answer = await json('/v1/envelope', signed);
  return ['final', 'refused'].includes(answer.outcome) ? answer : undefined;
}

const status = await retried(connect);
const chainId = Buffer.from(status.chain_id, 'hex');

// CertificateIssue (event.proto): 8.00 carats for 1,200.00 US$ from PARTY's mines to India. Days count from 1970-01-01.
const today = Math.floor(Date.now() / 86_400_000);
const goods = message({1: '710231', 2: 800, 3: 120_000});
const certificate = message({
  1: number,
  2: `${party}-AUTHORITY`,
  3: 'IN',
  4: 1,
  5: party,
  6: 800,
  7: 120_000,
  8: 1,
  9: goods,
  11: today,
  12: today + 60,
  13: `${party}-TRADER-01`,
  14: 'IN-TRADER-01'
});
// The nonce follows from the number. Who runs this again on the same day sends the same bytes, and they count once.
const nonce = createHash('sha256').update(number).digest().subarray(0, 16);
const envelope = message({1: chainId, 2: party, 3: (today + 2) * 86_400_000, 4: nonce, 5: message({20: certificate})});
// Sign once. After a lost response the ledger may hold the envelope, so only the same bytes are safe to send.
const signed = sign('kimberlite/v1/envelope-signature', envelope);
const answer = await retried(() => submit(signed));
console.log(JSON.stringify(answer));
if (answer.outcome !== 'final') process.exit(1);
console.log(JSON.stringify(await json(`/v1/record/certificate/${number}`)));

// A place in the log is the same at all nodes of a network, and means nothing in another network.
const [chain, from] = existsSync('log-place') ? readFileSync('log-place', 'utf8').split(/\s/) : [status.chain_id, 0];
if (chain !== status.chain_id) throw new Error('log-place is of another network');
if (from > (answer.log_index ?? 0)) process.exit();  // read already
const log = (await ask(`/v1/log?from=${from}`)).body.pipeThrough(new TextDecoderStream());
let rest = '';
for await (const piece of log) {
  const lines = (rest + piece).split('\n');
  rest = lines.pop();
  for (const leaf of lines.filter((line) => line.startsWith('data: ')).map((line) => JSON.parse(line.slice(6)))) {
    console.log(JSON.stringify(leaf));
    if (!leaf.block) continue;
    // It closes the events before it: a program commits them together with its place.
    writeFileSync('log-place', `${chain} ${leaf.index + 1}\n`);
    if (leaf.index > (answer.log_index ?? 0)) process.exit();
  }
}
