// C2SP signed notes (c2sp.org/signed-note). A note is a text, a blank line, and signature lines of the form "— name
// base64(key hash || signature)". Only the algorithms that validators use are supported: Ed25519 over the text, and
// timestamped cosignatures (c2sp.org/tlog-cosignature). Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite {

inline constexpr std::size_t kNoteBytesMax = 1'000'000;
inline constexpr std::size_t kNoteSignaturesMax = 256;

/// The signature types of a note. The values come from the specification.
enum class NoteAlgorithm : std::uint8_t {
  kEd25519 = 0x01,      ///< signs the text
  kCosignature = 0x04,  ///< signs the text and a timestamp, which precedes the signature
};

/// A named public key that verifies note signatures.
struct NoteVerifier {
  std::string name;
  PublicKey key;
  NoteAlgorithm algorithm = NoteAlgorithm::kEd25519;
  /// Returns the first 4 bytes of SHA-256(name || 0x0a || algorithm || key), big-endian.
  [[nodiscard]] std::uint32_t key_hash() const;
  /// Formats the key as in the specification: "name+hex(key hash)+base64(algorithm || key)".
  [[nodiscard]] std::string to_string() const;
  /// Parses the output of to_string, or fails with NOTE_MALFORMED.
  static Result<NoteVerifier> from_string(std::string_view text);
};

/// A validator's signed statement that, at this time, the checkpoint in the note was its newest.
struct Cosignature {
  std::uint64_t time_s{};  ///< POSIX seconds
  Signature signature;
  friend bool operator==(const Cosignature&, const Cosignature&) = default;
};

/// One signature line.
struct NoteSignature {
  std::string name;
  std::uint32_t key_hash{};
  std::string signature;  ///< raw bytes after the key hash
};

/// A parsed note whose signatures have not been verified.
struct SignedNote {
  std::string text;  ///< including its final newline
  std::vector<NoteSignature> signatures;
};

/// Parses a note, or fails with NOTE_MALFORMED.
Result<SignedNote> parse_note(std::string_view bytes);
/// Serialises a note.
std::string format_note(const SignedNote& note);
/// Formats the signature lines at the end of a note.
std::string format_signatures(const std::vector<NoteSignature>& signatures);
/// Signs the text together with a timestamp. REQUIRES: `text` ends in a newline.
Cosignature cosign_note(std::string_view text, std::uint64_t time_s, const SecretKey& key);
/// Returns true if the cosignature is valid for this text and key.
bool verify_cosignature(std::string_view text, const PublicKey& key, const Cosignature& cosignature);
/// Returns the signature line for a cosignature. REQUIRES: the verifier's algorithm is kCosignature.
NoteSignature cosignature_line(const NoteVerifier& verifier, const Cosignature& cosignature);
/// Signs `text`, and returns a signature line with the key name `name`. REQUIRES: `text` ends in a newline.
NoteSignature sign_note(std::string_view text, std::string_view name, const SecretKey& key);
/// Returns the ascending indices of the verifiers that signed the note. Signatures by unknown keys are ignored. If a
/// line has the name and hash of a known key but does not verify, the whole note fails with PROOF_INVALID, as the
/// specification requires.
Result<std::vector<std::size_t>> verify_note(const SignedNote& note, const std::vector<NoteVerifier>& verifiers);

}  // namespace kimberlite
