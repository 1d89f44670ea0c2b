// The offline cache of the public page. It stores the page's files, the keys of all issuing offices and part of the
// schema, so that the browser can verify the signature in a certificate's QR code without a connection.
import {Ledger, Refusal} from '../api/ledger';
import {genesisOf, prove} from '../api/proofs';
import {Schema, toHex} from '../proof/wire';
import {wordsPath} from '../words/language';
import {language} from '../words/words';

import {qrEventKinds} from './qr_payload';

export interface IssuingKey {
  participant: string;
  publicKey: string;
  until: string;  ///< the date on which the key expired or was revoked; empty if it has no end
  revoked: boolean;
}

export interface OfflineCache {
  network: string;
  chainId: string;
  time: string;              ///< the ledger's time when the cache was written
  replays: boolean;          ///< true for a network that replays historical data, so that its clock is in the past
  software: string;          ///< the node's software version
  roll: [string, string][];  ///< participants' codes and names
  keys: IssuingKey[];
  schema: Schema;  ///< only the part of the schema that QR codes need
}

const storageKey = 'kimberlite-memory';
const files = 'kimberlite-pages';
/// Maximum number of key proofs to fetch per visit, because proofs are large. Further keys are added on later visits.
const proofsMax = 10;

export function loadOfflineCache(): OfflineCache|undefined {
  try {
    return JSON.parse(localStorage.getItem(storageKey) ?? '') as OfflineCache;
  } catch {
    return undefined;
  }
}

/// Returns the part of the schema that offline checks need: the events in QR codes, their messages, and the verdicts.
function offlineSchema(schema: Schema): Schema {
  const events = qrEventKinds(schema);
  const messages: Schema['messages'] = {};
  const add = (name: string) => {
    messages[name] = (schema.messages[name] ?? []).map(({help, ...field}) => field);
    for (const {message} of messages[name] ?? [])
      if (message && !messages[message]) add(message);
  };
  for (const {message} of events) add(message);
  return {events, records: [], verdicts: schema.verdicts, messages};
}

/// Verifies an office's key against the genesis document or a state proof, so that the node need not be trusted.
class KeyVerifier {
  private proofs = 0;
  constructor(private readonly ledger: Ledger) {}

  async verify({participant, publicKey}: IssuingKey): Promise<boolean> {
    const {chainId, exporters} = await genesisOf(this.ledger);
    if (toHex(chainId) !== this.ledger.status.chain_id) return false;
    if (exporters.some((one) => one.participant === participant && toHex(one.key) === publicKey)) return true;
    if (++this.proofs > proofsMax) return false;
    const {record} = await prove(this.ledger, `key/${publicKey}`);
    return record?.['party'] === participant && record['exporting'] === true && !record['awaits_approval'];
  }
}

/// Returns the issuing offices' keys that the node lists, omitting those that cannot be verified. Keys in the list
/// `before` were verified earlier and are not checked again.
async function issuingKeys(ledger: Ledger, before: IssuingKey[]): Promise<IssuingKey[]> {
  const verifier = new KeyVerifier(ledger);
  const keys: IssuingKey[] = [];
  for (const row of await ledger.query('issuing_keys')) {
    const key = {
      participant: String(row['participant']),
      publicKey: String(row['public_key']),
      until: String(row['revoked'] ?? row['to'] ?? '').slice(0, 10),
      revoked: row['revoked'] !== undefined
    };
    const known =
        before.some(({participant, publicKey}) => participant === key.participant && publicKey === key.publicKey);
    const rejected = (error: unknown) => {
      // A cache without the key would reject genuine certificates, so keep the old cache.
      if (error instanceof Refusal && error.isFailure) throw error;
      return false;
    };
    if (known || await verifier.verify(key).catch(rejected)) keys.push(key);
  }
  return keys;
}

/// Stores the public page's files in the browser's cache, and deletes those of earlier releases.
async function cacheFiles(): Promise<void> {
  const store = await caches.open(files);
  const frame = await fetch('/');
  if (!frame.ok) return;
  const [head = ''] = (await frame.clone().text()).split('</head>');
  const named = [...head.matchAll(/(?:src|href)="(\/[^"]+)"/g)].map((found) => found[1] ?? '');
  const words =
      language === 'en' ? [] : (['public', 'schema', 'checks'] as const).map((file) => wordsPath(file, language));
  const wanted = [...named, wordsPath('checks', 'en'), ...words];
  await store.addAll(wanted);
  await store.put('/', frame);
  for (const {url} of await store.keys())
    if (!['/', ...wanted].includes(url.slice(location.origin.length))) await store.delete(url);
}

/// Updates the offline cache. Does nothing without service workers, which browsers offer only over TLS and on
/// localhost.
export async function updateOfflineCache(ledger: Ledger): Promise<void> {
  if (!navigator.serviceWorker) return;
  const {network_name: network, chain_id: chainId, ledger_time: time, software, clock} = ledger.status;
  const last = loadOfflineCache();
  const before = last?.chainId === chainId ? last : undefined;
  const schema = before?.software === software ? before.schema : offlineSchema(await ledger.schema());
  const keys = await issuingKeys(ledger, before?.keys ?? []);
  const rows = await ledger.query('participants');
  const participants = rows.map((row): [string, string] => [String(row['code']), String(row['name'])]);
  const cache:
      OfflineCache = {network, chainId, time, replays: clock === 'replay', software, roll: participants, keys, schema};
  localStorage.setItem(storageKey, JSON.stringify(cache));
  await cacheFiles();
  await navigator.serviceWorker.register('/worker.js');
}
