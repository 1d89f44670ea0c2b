// C2SP log checkpoints (c2sp.org/tlog-checkpoint), which consist of an origin (the network's name), a size and a root
// hash. Every validator signs a checkpoint twice with its node key:
// - As the log, with the origin as the key name.
// - As a witness, under the validator's own name (c2sp.org/tlog-cosignature). A log client can require several
//   witnesses.
//
// Thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/log/signed_note.h"
#include "proto/validators/validator_set.h"

namespace kimberlite {

/// Identifies a prefix of the log by its size and root hash. `origin` is the network's name.
struct Checkpoint {
  std::string origin;
  LogSize size;
  Digest root;

  /// Returns the text that is signed: three lines, each ending in a newline.
  [[nodiscard]] std::string text() const;
  /// Parses exactly three lines, or fails with NOTE_MALFORMED. Extension lines are rejected, because nodes publish
  /// none.
  static Result<Checkpoint> from_text(std::string_view text);
};

/// Signs the checkpoint's text.
Signature sign_checkpoint(const Checkpoint& checkpoint, const SecretKey& key);
/// Returns true if `signature` is a valid signature of the checkpoint's text by `key`.
bool verify_checkpoint_signature(const Checkpoint& checkpoint, const PublicKey& key, const Signature& signature);
/// One signature on a checkpoint, with the key that made it.
struct KeyAndSignature {
  PublicKey key;
  Signature signature;
};
/// Returns the checkpoint as a signed note with these signatures.
std::string format_checkpoint(const Checkpoint& checkpoint, const std::vector<KeyAndSignature>& signatures);

/// The maximum number of signature lines that common log clients accept (Go's package sumdb/note).
inline constexpr std::size_t kClientNoteLinesMax = 100;

/// Returns one verifier per validator, for the signature that the validator makes on behalf of the log. All of them
/// have the key name `origin`.
std::vector<NoteVerifier> log_keys(const ValidatorSet& validators, std::string_view origin);
/// Returns the verifier for the cosignatures that a validator makes as a witness of the log. The key name is
/// "<origin>/<participant>".
NoteVerifier cosigner_key(const Validator& validator, std::string_view origin);
/// Returns a trust policy (c2sp.org/tlog-policy) that lets log clients trust the network rather than a single node. It
/// requires a signature by any log key, and cosignatures by f + 1 validators, at least one of which is honest.
std::string log_policy(const ValidatorSet& validators, std::string_view origin);

/// A checkpoint whose signatures have been verified.
struct VerifiedCheckpoint {
  Checkpoint checkpoint;
  std::vector<std::size_t> signers;  ///< indices into the validator set
};

/// Returns the log size that a signed note claims, without verifying the note, or 0 if the note is malformed. Callers
/// use the size to choose the validator set to verify the note against.
LogSize claimed_log_size(std::string_view note);

/// Parses a signed note, and verifies that it has the expected origin and signatures of at least `needed` distinct
/// validators. Fails with NOTE_MALFORMED, PROOF_INVALID or NOT_ENOUGH_SIGNATURES. The message of NOT_ENOUGH_SIGNATURES
/// lists the validators that did not sign.
Result<VerifiedCheckpoint> verify_checkpoint(std::string_view note, std::string_view origin,
                                             const ValidatorSet& validators, std::size_t needed);

}  // namespace kimberlite
