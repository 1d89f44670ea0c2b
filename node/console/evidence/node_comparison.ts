// Compares a verified file with the log of the node that serves the page. The node never gets the file, but it learns
// which records the page asks for.
import {fetchBytes, Ledger, Refusal, Row, statusOf, Table} from '../api/ledger';
import {fetchProof, genesisOf} from '../api/proofs';
import {Assessment, notChecked} from '../concerns/concern';
import {isCertificateId, ProvenConcern} from '../proof/assessed_records';
import {ProvenAssessment, unexaminedFacts} from '../proof/concerns';
import {LogRelation, relationTo, TileReader} from '../proof/log_comparison';
import {readSignedLog, SignedLog} from '../proof/proof';
import {equal} from '../proof/sha2';
import {verifySingleProof} from '../proof/single_proof';
import {Values} from '../proof/verified_file';
import {messageOf} from '../ui/fields';
import {translate} from '../words/words';

import {Change, Comparison, NodeCheck, Verified} from './comparison';
import {fetchEvidence} from './download';

/// A node's checkpoint lags up to 5 seconds behind its log, and so behind a fresh proof.
const logTriesMax = 15;
const logPauseMs = 500;
/// The most records that are fetched one by one, because the current evidence file lacks them or is refused.
const singleProofsMax = 20;
/// Even an idle network adds a block every day. The further hour allows for a wrong clock.
const logAgeMsMax = 25 * 3_600_000;

const tilesOf = (ledger: Ledger): TileReader => (path) => fetchBytes(ledger, `/${path}`);
const isRefused = (error: unknown) => error instanceof Refusal && !error.isFailure;

function causeOf(error: unknown): string {
  return error instanceof Refusal ? messageOf(error) : translate('evidence_detail', {detail: messageOf(error)});
}

async function compareLogs(ledger: Ledger, file: SignedLog): Promise<[LogRelation, SignedLog]> {
  for (let tries = 1;; ++tries) {
    // The links are fetched second, so that they cover the checkpoint's epoch.
    const note = new TextDecoder().decode(await fetchBytes(ledger, '/checkpoint'));
    const log = readSignedLog(note, await fetchBytes(ledger, '/epochs'), await genesisOf(ledger));
    const relation = await relationTo(log, file, tilesOf(ledger));
    const mayFollow = relation === 'log_behind' && tries < logTriesMax && (await statusOf()).log_size >= file.size;
    if (!mayFollow) return [relation, log];
    await new Promise((resolve) => setTimeout(resolve, logPauseMs));
  }
}

/// Reads the records at the end of a log. A proof from earlier in that log, or from another log, never counts.
class CurrentRecords {
  readonly values: Values = new Map();

  constructor(private readonly ledger: Ledger, private readonly log: SignedLog) {}

  async readProof(key: string, withRelated: boolean): Promise<Verified> {
    // Anybody can prove the absence of a key such as "../status", which must not become the address of a request.
    if (/[?#%\\\s]|\.\./.test(key)) throw new Error('no record can have this key');
    const file = await fetchProof(this.ledger, key, withRelated);
    return this.accept(key, await verifySingleProof(file, await genesisOf(this.ledger)));
  }

  /// Returns the current version of a file. A trader gets no evidence file, but may get the certificate's proof.
  async readSubject(file: Verified): Promise<Verified> {
    if (!('chain' in file)) return this.readProof(file.key, true);
    try {
      return await this.accept(file.key, (await fetchEvidence(this.ledger, file.certificate?.name ?? '')).verified);
    } catch (error) {
      if (!isRefused(error)) throw error;
      return this.readProof(file.key, true);
    }
  }

  /// Reads those of `keys` that are still unknown. Returns why some remain unknown, or ''.
  async readRest(keys: string[]): Promise<string> {
    const missing = keys.filter((key) => !this.values.has(key));
    let cause = missing.length > singleProofsMax ? translate('evidence_partly_read') : '';
    for (const key of missing.slice(0, singleProofsMax)) {
      try {
        await this.readProof(key, false);
      } catch (error) {
        if (!isRefused(error)) return causeOf(error);
        cause = translate('evidence_partly_read');
      }
    }
    return cause;
  }

  private async accept(key: string, now: Verified): Promise<Verified> {
    const isCurrent = now.key === key && now.blockEnd >= this.log.size &&
        await relationTo(now.log, this.log, tilesOf(this.ledger)) === 'in_log';
    if (!isCurrent) throw new Error(`the server did not prove the current state of ${key}`);
    for (const record of [...now.values, ...now.related]) this.values.set(...record);
    return now;
  }
}

function changesIn(before: Values, current: Values, isRelated: boolean): Change[] {
  return [...before].flatMap(([key, old]): Change[] => {
    const value = current.get(key);
    if (!value || equal(old, value) || (isRelated && key === 'clock')) return [];
    return [{key, change: old.length === 0 ? 'added' : value.length === 0 ? 'removed' : 'changed', isRelated}];
  });
}

/// Returns true if a concern has arisen or ended. That needs no change of the file's records, as with an expiry.
function concernsDiffer(file: Verified, now: Verified): boolean {
  // An evidence file lists a source's concerns only under that source.
  const listed = ({concerns}: ProvenAssessment) =>
      concerns.filter(({code, source}) => code !== 'duplicate_unverified' && !(source && 'chain' in file));
  const missingFrom = (one: ProvenAssessment, other: ProvenAssessment) => {
    const known = new Set(listed(one).map((concern) => JSON.stringify(concern)));
    return listed(other).filter((concern) => !known.has(JSON.stringify(concern)));
  };
  // The files and nodes of earlier releases have no attached notes.
  const couldShow = ({related}: Verified, {code, values}: ProvenConcern) =>
      code !== 'note_attached' || related.has(`notes/${values['record']}`);
  return [...file.concerns].some(([id, old]) => {
    const current = now.concerns.get(id);
    if (!current) return false;
    const hasArisen = missingFrom(old, current)
                          .some((one) => one.level !== 'note' || (old.unchecked.length === 0 && couldShow(file, one)));
    return hasArisen ||
        (current.unchecked.length === 0 && missingFrom(current, old).some((one) => couldShow(now, one)));
  });
}

function isFullyAssessed(file: Verified, now: Verified): boolean {
  return [...file.concerns.keys()].every((id) => now.concerns.get(id)?.unchecked.length === 0);
}

async function compareRecords(ledger: Ledger, file: Verified, log: SignedLog): Promise<Comparison> {
  const {progressing} = await statusOf();
  const current = new CurrentRecords(ledger, log);
  const now = await current.readSubject(file);
  // The age is measured with this computer's clock, because the node's own could stand still too.
  const isOld = !now.isReplay && Date.now() - now.time > logAgeMsMax;
  const lag = progressing && !isOld ? '' : translate('evidence_server_behind');
  const unread = await current.readRest([...file.values.keys()]);
  const cause = lag || unread || (isFullyAssessed(file, now) ? '' : translate('evidence_partly_read'));
  const own = changesIn(file.values, current.values, false);
  const changes = [...own, ...changesIn(file.related, current.values, true)];
  if (own.length > 0 || concernsDiffer(file, now)) return {outcome: 'outdated', cause: lag || unread, changes, now};
  return {outcome: cause ? 'unknown' : 'current', cause, changes, now};
}

/// Never throws. Returns undefined unless the file is about a certificate.
async function requestCheck(ledger: Ledger, {key, certificate}: Verified): Promise<NodeCheck|undefined> {
  const [, number = ''] = /^certificate\/(.*)$/.exec(key) ?? [];
  if (!isCertificateId(number)) return undefined;
  try {
    const response: Table<Row<'check'>>&Partial<Assessment> = await ledger.table('check', {number});
    // A node of release 0.5.0 examines none of these facts, and has no such list.
    const {rows: [row], concerns, unchecked = [], not_examined = unexaminedFacts} = response;
    if (!row || !concerns) return notChecked;
    const {id, state, headline, title, order_words: order, office} = row;
    return {
      concerns,
      unchecked,
      not_examined,
      verdict: {headline: String(headline), title: String(title), order: String(order), office: String(office ?? '')},
      // A number can have several records, and the node may have checked another one.
      hasOtherState: id === number && state !== certificate?.state,
    };
  } catch {
    return notChecked;
  }
}

/// Never throws. The file must be of the node's network.
export async function compareWithNode(ledger: Ledger, file: Verified): Promise<Comparison> {
  try {
    const [relation, log] = await compareLogs(ledger, file.log);
    if (relation !== 'in_log') return {outcome: relation};
    const records = await compareRecords(ledger, file, log)
                        .catch((error: unknown): Comparison => ({outcome: 'unknown', cause: causeOf(error)}));
    const check = await requestCheck(ledger, file);
    return check ? {...records, check, outcome: check.hasOtherState ? 'outdated' : records.outcome} : records;
  } catch (error) {
    return {outcome: 'failed', cause: causeOf(error)};
  }
}
