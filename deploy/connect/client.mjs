#!/usr/bin/env node
// Example Kimberlite client: signs and submits an event, reads its certificate, and follows the log up to that event.
//
//     client.mjs NODE PARTY KEYFILE NUMBER [issue|ship|confirm]
//
// Example arguments: http://127.0.0.1:7300 BW keys/BW/body-BW-AUTHORITY.key BW-0000001
//
// NODE must be your own government's node, because it sees the price and encodes what you sign. Other nodes may follow
// it, separated by commas, and get only the signed event. Requires only Node.js 26 or later.
import {createHash, createPrivateKey, createPublicKey, sign as signature} from 'node:crypto';
import {existsSync, readFileSync, writeFileSync} from 'node:fs';

const triesMax = 10;
const [addresses, party, keyFile, number, step = 'issue'] = process.argv.slice(2);
const nodes = addresses.split(',');
const seed = Buffer.from(/^kimberlite-key-v1 (\S+)/m.exec(readFileSync(keyFile, 'utf8'))[1], 'base64');
const pkcs8 = Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), seed]);
const key = createPrivateKey({key: pkcs8, format: 'der', type: 'pkcs8'});
const publicKey = Buffer.from(createPublicKey(key).export({format: 'jwk'}).x, 'base64url');
const headers = {};

async function send(path, body, signal) {
  const response = await fetch(nodes[0] + path, {method: body ? 'POST' : 'GET', body, headers, signal});
  if (!response.ok)
    throw Object.assign(new Error(`${response.status} ${await response.text()}`), {status: response.status});
  return response;
}
const json = async (path, body) => (await send(path, body, AbortSignal.timeout(60_000))).json();

const varint = (value) => value < 128 ? [value] : [value % 128 + 128, ...varint(Math.floor(value / 128))];
/// Encodes a protobuf message from an object that maps field numbers to values: positive integers, strings, bytes or
/// encoded messages.
const message = (fields) => Buffer.concat(Object.entries(fields).flatMap(([number, value]) => {
  if (typeof value === 'number') return [Buffer.from([...varint(number * 8), ...varint(value)])];
  const bytes = Buffer.from(value);
  return [Buffer.from([...varint(number * 8 + 2), ...varint(bytes.length)]), bytes];
}));
const sign = (tag, payload) =>
    message({1: payload, 2: publicKey, 3: signature(null, Buffer.concat([Buffer.from(`${tag}\n`), payload]), key)});

/// Returns the node's status, and creates an access token for that node that is valid for ten minutes (access.proto).
async function connect() {
  delete headers.Authorization;
  const status = await json('/v1/status');
  const token =
      message({1: Buffer.from(status.chain_id, 'hex'), 2: party, 3: status.participant, 4: Date.now() + 600_000});
  headers.Authorization = `Bearer ${sign('kimberlite/v1/read-pass', token).toString('base64')}`;
  return status;
}

/// Returns the result of request(). Retries on the next node if there is no response or the result is undefined.
async function retry(request) {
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
  throw new Error('No node returned an outcome. You can safely run this command again.');
}

async function submit(signed) {
  await connect();
  const response = await json('/v1/envelope', signed);
  return ['final', 'refused'].includes(response.outcome) ? response : undefined;
}

/// Has the node fill in the defaults, encrypt the price if necessary, check the event, and encode it.
async function encode(event) {
  const day = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  const request = {'key': publicKey.toString('hex'), day, 'try': true, 'events': [event]};
  const [entry] = (await json('/v1/complete', JSON.stringify(request))).events;
  if (entry.on_ledger) {
    console.log('The ledger already has this event.');
    process.exit();
  }
  if (!entry.bytes || entry.stops.length > 0) throw new Error(`Nothing was signed: ${JSON.stringify(entry)}`);
  for (const warning of entry.doubts) console.error('warning:', warning.text);
  return Buffer.from(entry.bytes, 'hex');
}

/// Returns a SignedEnvelope (envelope.proto). It uses only the first node, and never fails over.
async function signEvent(event) {
  const status = await connect();
  if (status.participant !== party)
    throw new Error(`The first node belongs to ${status.participant}. Name your own government's node first.`);
  const notAfterMs = (Math.floor(Date.now() / 86_400_000) + 2) * 86_400_000;
  const nonce = createHash('sha256').update(`${number}.${step}`).digest().subarray(0, 16);
  const envelope =
      message({1: Buffer.from(status.chain_id, 'hex'), 2: party, 3: notAfterMs, 4: nonce, 5: await encode(event)});
  return sign('kimberlite/v1/envelope-signature', envelope);
}

// The exporter issues and ships, and India confirms. Without its trader's acknowledgement, an office must give a cause.
const events = {
  issue: {
    action: 'cert.issue',
    importer: 'IN',
    basis: 'production',
    origin: party,
    carats: '8.00',
    usd: '1200.00',
    parcels: 1,
    hs: [{hs: '710231', carats: '8.00', usd: '1200.00'}],
    exporter_trader: `${party}-TRADER-01`,
    importer_trader: 'IN-TRADER-01',
  },
  ship: {action: 'cert.ship', seals: [`SEAL-${number}`]},
  confirm: {action: 'receipt.confirm', carats: '8.00', cause: 'The importer signed on paper'},
};
if (!Object.hasOwn(events, step)) throw new Error('The last argument must be issue, ship or confirm.');
// Sign only once, and store the result before sending it. If a response is lost, the ledger may already have the
// envelope, so only the same bytes are safe to resend.
const stored = `${number}.${step}.signed`;
if (!existsSync(stored)) writeFileSync(stored, await signEvent({...events[step], number}));
const signed = readFileSync(stored);
const status = await retry(connect);
const response = await retry(() => submit(signed));
console.log(JSON.stringify(response));
if (response.outcome !== 'final') throw new Error(`The ledger refused the event. To sign a new one, delete ${stored}.`);
console.log(JSON.stringify(await json(`/v1/record/certificate/${number}`)));

// Resume from the index saved in log-place. An index is valid on every node, but only within one network.
const [chain, from] = existsSync('log-place') ? readFileSync('log-place', 'utf8').split(/\s/) : [status.chain_id, 0];
if (chain !== status.chain_id) throw new Error('The file log-place is from another network. Delete it to start again.');
if (from > response.log_index) process.exit();  // An earlier run has already read past this event.
const log = (await send(`/v1/log?from=${from}`)).body.pipeThrough(new TextDecoderStream());
let rest = '';
for await (const chunk of log) {
  const lines = (rest + chunk).split('\n');
  rest = lines.pop();
  for (const leaf of lines.filter((line) => line.startsWith('data: ')).map((line) => JSON.parse(line.slice(6)))) {
    console.log(JSON.stringify(leaf));
    if (!leaf.block) continue;
    // A block record follows its events. A real client commits those events and the next index in one transaction.
    writeFileSync('log-place', `${chain} ${leaf.index + 1}\n`);
    if (leaf.index > response.log_index) process.exit();
  }
}
