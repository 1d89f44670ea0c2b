// Dry-runs, signs and submits envelopes. These functions are not part of Ledger, so that the public page's bundle can
// omit them.
import {signEnvelope} from '../keys/keys';
import {dayMs, encodeEnvelope, Fields} from '../proof/wire';
import {translate} from '../words/words';

import {isUnavailable, Ledger, Refusal, refusalFrom, RefusalJson, statusOf} from './ledger';

/// Sending stops after this long without a new final envelope.
const stallMsMax = 60_000;
/// Minimum time between two attempts. A node waits a few seconds for a pending envelope, but a busy one responds at
/// once.
const attemptMsMin = 1_000;

/// The outcome of a submitted envelope.
export interface Outcome {
  outcome: 'final'|'refused'|'pending';
  log_index?: number;
  refusal?: RefusalJson;
}

/// Returns the unsigned payload of one envelope per list of events.
async function payloadsOf(ledger: Ledger, all: Fields[][]): Promise<Uint8Array[]> {
  const {chain_id: chainId} = ledger.status;
  // Base the expiry on the ledger's time, because a network that replays historical data has its clock in the past.
  const notAfterMs = Date.parse((await statusOf()).ledger_time) + dayMs;
  const schema = await ledger.schema();
  const participant = ledger.key?.party ?? '';
  return all.map((events) => {
    const nonce = crypto.getRandomValues(new Uint8Array(16));
    return encodeEnvelope(schema, {chainId, participant, notAfterMs, nonce, events});
  });
}

/// Dry-runs the events, and returns the records as they would be afterwards. Signs and stores nothing. Throws Refusal.
export async function dryRunEnvelope(ledger: Ledger, events: Fields[]): Promise<{records: Record<string, Fields>}> {
  const [payload] = await payloadsOf(ledger, [events]);
  const response = await ledger.request(`/v1/dry-run?key=${ledger.key?.publicKey}`, payload) as Fields;
  if (response['accepted'] !== true) throw refusalFrom(response as unknown as RefusalJson);
  return response as unknown as {records: Record<string, Fields>};
}

/// Signs an envelope for each list of events.
export async function signEnvelopes(ledger: Ledger, all: Fields[][]): Promise<Uint8Array[]> {
  const {key} = ledger;
  if (!key) throw new Error(translate('key_wanted'));
  return Promise.all((await payloadsOf(ledger, all)).map((payload) => signEnvelope(key, payload)));
}

async function untilDecided(send: () => Promise<Outcome[]>, onWait?: () => void): Promise<Outcome[]> {
  const unknown = () => new Refusal('UNAVAILABLE', '', translate('outcome_unknown'));
  let [finalMax, isRepeated] = [0, false];
  for (let progressMs = performance.now(); performance.now() - progressMs < stallMsMax;) {
    const begunMs = performance.now();
    const outcomes = await send().catch((error: unknown) => {
      if (error instanceof Refusal && error.reason === 'OVERLOADED') return undefined;
      if (isUnavailable(error)) throw unknown();
      // A rejected request says nothing about the earlier ones. A bare 403 comes from a proxy, and may follow a 503
      // that request() has retried.
      const isInconclusive = error instanceof Refusal && (isRepeated || error.reason === '403');
      throw isInconclusive ? new Refusal(error.reason, error.field, error.message, true) : error;
    });
    isRepeated = true;
    // A refusal counts only when nothing is pending, because the envelope may depend on one that the node has put off.
    if (outcomes?.every(({outcome}) => outcome === 'final' || outcome === 'refused')) return outcomes;
    const final = outcomes?.filter(({outcome}) => outcome === 'final').length ?? 0;
    if (final > finalMax) [finalMax, progressMs] = [final, performance.now()];
    onWait?.();
    await new Promise((resolve) => setTimeout(resolve, begunMs + attemptMsMin - performance.now()));
  }
  throw unknown();
}

/// Sends signed envelopes until each is final or refused, and returns the outcomes in the same order. If this throws,
/// the ledger may hold any of them: send the same bytes again, and never sign the events a second time. Calls
/// `onWait` each time that the node is slow or busy.
export function sendEnvelopes(ledger: Ledger, envelopes: Uint8Array[], onWait?: () => void): Promise<Outcome[]> {
  const body = JSON.stringify({envelopes: envelopes.map((signed) => btoa(String.fromCharCode(...signed)))});
  return untilDecided(
      async () => (await ledger.request('/v1/envelopes', body) as unknown as {envelopes: Outcome[]}).envelopes, onWait);
}

/// Like sendEnvelopes(), for one envelope.
export async function sendEnvelope(ledger: Ledger, envelope: Uint8Array): Promise<Outcome> {
  const [outcome] =
      await untilDecided(async () => [await ledger.request('/v1/envelope', envelope) as unknown as Outcome]);
  return outcome as Outcome;
}
