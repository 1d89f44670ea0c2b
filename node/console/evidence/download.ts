// Downloads a certificate's evidence file from the node.
import {fetchBytes, Ledger} from '../api/ledger';
import {genesisOf} from '../api/proofs';
import {evidenceWithoutCosignatures} from '../proof/cosignatures';
import {VerifiedEvidence, verifyEvidence} from '../proof/evidence';
import {saveFile} from '../ui/save_file';
import {translate} from '../words/words';

/// Fetches and verifies the evidence file of the certificate `id`. Throws Refusal if the node refuses the request, and
/// Error if the file does not verify, or is of another network or certificate.
export async function fetchEvidence(
    ledger: Ledger, id: string): Promise<{file: Uint8Array, verified: VerifiedEvidence}> {
  const [sent, genesis] =
      await Promise.all([fetchBytes(ledger, `/v1/custody/${encodeURIComponent(id)}?related=1`), genesisOf(ledger)]);
  const verify = async () => {
    const file = evidenceWithoutCosignatures(sent, genesis);
    return {file, verified: await verifyEvidence(file)};
  };
  const {file, verified} = await verify().catch((error: unknown) => {
    throw new Error(translate('evidence_server_invalid', {why: (error as Error).message}));
  });
  if (verified.fingerprint !== ledger.status.chain_id || verified.chain.steps[0]?.name !== id)
    throw new Error(translate('evidence_server_other'));
  return {file, verified};
}

export function saveEvidence(file: Uint8Array, id: string): void {
  saveFile(`${id}.kimberlite-evidence`, [file], 'application/octet-stream');
}
