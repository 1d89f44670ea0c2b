// C2SP tlog checkpoints (c2sp.org/tlog-checkpoint): origin, size, base64 root. Every validator signs the same text with
// its node key, under the origin as key name: it speaks as the log. Under a name of its own it also cosigns the text
// (c2sp.org/tlog-cosignature): it speaks as a witness, of which a log client may ask for several. Thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/digest.h"
#include "proto/ed25519.h"
#include "proto/signed_note.h"
#include "proto/validator_set.h"

namespace kimberlite {

/// A log prefix that a node vouches for.
struct Checkpoint {
  std::string origin;
  LogSize size;
  Digest root;

  /// The three lines, each with its newline.
  [[nodiscard]] std::string text() const;
  /// Parses exactly three lines; NOTE_MALFORMED otherwise. Extension lines are refused, since nodes publish none.
  static Result<Checkpoint> from_text(std::string_view text);
};

/// Signs the checkpoint's text.
Signature sign_checkpoint(const Checkpoint& checkpoint, const SecretKey& key);
/// Whether a node's signature over a checkpoint holds.
bool verify_checkpoint_signature(const Checkpoint& checkpoint, const PublicKey& key, const Signature& signature);
/// The signed note of a checkpoint with the given signatures.
struct CheckpointSigned {
  PublicKey key;
  Signature signature;
};
std::string format_checkpoint(const Checkpoint& checkpoint, const std::vector<CheckpointSigned>& signatures);

/// Most signature lines of a note that log clients in use read (Go's package sumdb/note).
inline constexpr std::size_t kClientNoteLinesMax = 100;

/// The validators as the log's own keys: their name is the origin.
std::vector<NoteVerifier> log_keys(const ValidatorSet& validators, std::string_view origin);
/// The validator as a cosigner: "<origin>/<participant>".
NoteVerifier cosigner_key(const Validator& validator, std::string_view origin);
/// The trust policy (c2sp.org/tlog-policy) by which log clients follow the network and no single node: signed by any of
/// its log keys, and cosigned by f + 1 of the validators, among whom one is honest.
std::string log_policy(const ValidatorSet& validators, std::string_view origin);

/// A checkpoint whose signatures were counted.
struct VerifiedCheckpoint {
  Checkpoint checkpoint;
  std::vector<std::size_t> signers;  ///< indices into the validator set
};

/// Returns the log size that a signed note claims, unverified, or 0 if the note is malformed. The size decides which
/// validator set must have signed it.
LogSize claimed_log_size(std::string_view note);

/// Parses and verifies: the origin is the expected one, and at least `needed` distinct validators signed. Errors:
/// NOTE_MALFORMED, PROOF_INVALID, NOT_ENOUGH_SIGNATURES (says how many of how many, and whose are missing).
Result<VerifiedCheckpoint> verify_checkpoint(std::string_view note, std::string_view origin,
                                             const ValidatorSet& validators, std::size_t needed);

}  // namespace kimberlite
