// Fetches the genesis document and state proofs, and verifies them in the browser.
import {proofWithoutCosignatures} from '../proof/cosignatures';
import {decodeRecord} from '../proof/decode';
import {checkProof, Genesis, ProofError, Proven, readGenesis} from '../proof/proof';
import {Fields} from '../proof/wire';

import {fetchBytes, Ledger} from './ledger';

let known: Promise<Genesis>|undefined;

/// Fetches and parses the genesis document. The result is cached unless the request fails.
export function genesisOf(ledger: Ledger): Promise<Genesis> {
  known ??= fetchBytes(ledger, '/genesis').then(readGenesis).catch((error: unknown) => {
    known = undefined;
    throw error;
  });
  return known;
}

/// Fetches the proof of a state key in the form that a file must have. It does not verify the proof.
export async function fetchProof(ledger: Ledger, key: string, withRelated = false): Promise<Uint8Array> {
  const genesis = await genesisOf(ledger);
  return proofWithoutCosignatures(
      await fetchBytes(ledger, `/v1/proof/${key}${withRelated ? '?related=1' : ''}`), genesis);
}

/// Fetches and verifies the proof of a state key. `record` is undefined if the proof shows that the key is absent.
export async function prove(ledger: Ledger, key: string): Promise<Proven&{record: Fields | undefined}> {
  const genesis = await genesisOf(ledger);
  const proven = checkProof(await fetchProof(ledger, key), genesis);
  // A node could otherwise respond with the valid proof of another record.
  if (proven.key !== key) throw new ProofError('map', `the proof is for ${proven.key}, not for ${key}`);
  return {...proven, record: proven.value && decodeRecord(await ledger.schema(), key, proven.value)};
}
