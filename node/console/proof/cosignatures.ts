// Removes the signatures of witnesses and other outside parties from a proof that a node sent. A file may have only
// the validators' signatures, so that no byte of it can change unnoticed. The caller must still verify the result.
import {CustodyEvidenceField, StateProofField} from 'generated/enums';
import * as v1 from 'generated/shapes';

import {Genesis, validatorsNote} from './proof';
import {read, withField} from './reader';

/// Throws if the proof is malformed.
export function proofWithoutCosignatures(file: Uint8Array, genesis: Genesis): Uint8Array {
  const {checkpoint, epochs} = read(file, v1.StateProof);
  const note = validatorsNote(checkpoint, genesis, epochs[epochs.length - 1]?.validators ?? genesis.validators);
  return withField(file, StateProofField.checkpoint, () => new TextEncoder().encode(note));
}

/// Throws if the evidence file is malformed.
export function evidenceWithoutCosignatures(file: Uint8Array, genesis: Genesis): Uint8Array {
  return withField(file, CustodyEvidenceField.certificate, (proof) => proofWithoutCosignatures(proof, genesis));
}
