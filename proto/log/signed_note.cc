#include "proto/log/signed_note.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <utility>

#include "proto/base/assert.h"
#include "proto/base/encoding.h"
#include "proto/base/utf8.h"
#include "proto/crypto/digest.h"

namespace kimberlite {
namespace {

constexpr std::string_view kSignatureStart = "\xe2\x80\x94 ";  // em dash, space
constexpr std::size_t kKeyHashBytes = 4;
constexpr std::size_t kTimeBytes = 8;

std::unexpected<Error> malformed_note(const std::string& message) {
  return fail(Reason::NOTE_MALFORMED, "", message);
}

template <typename Number>
std::string big_endian(Number value) {
  std::string bytes;
  for (int shift = 8 * (sizeof value - 1); shift >= 0; shift -= 8)
    bytes.push_back(static_cast<char>((value >> shift) & 0xff));
  return bytes;
}

// REQUIRES: `bytes` has at least sizeof(Number) bytes.
template <typename Number>
Number from_big_endian(std::string_view bytes) {
  Number value = 0;
  for (const char byte : bytes.substr(0, sizeof value)) value = value << 8 | static_cast<std::uint8_t>(byte);
  return value;
}

bool is_key_name(std::string_view name) {
  if (name.empty() || name.find('+') != std::string_view::npos) return false;
  while (!name.empty()) {
    const CodePoint next = first_code_point(name);
    if (next.bytes == 0 || next.value < 0x20 || is_unicode_space(next.value)) return false;
    name.remove_prefix(next.bytes);
  }
  return true;
}

std::string algorithm_and_key(const NoteVerifier& verifier) {
  return static_cast<char>(verifier.algorithm) + std::string(verifier.key.view());
}

std::string cosigned_text(std::string_view text, std::uint64_t time_s) {
  return "cosignature/v1\ntime " + std::to_string(time_s) + "\n" + std::string(text);
}

std::optional<Cosignature> parse_cosignature(std::string_view bytes) {
  if (bytes.size() != kTimeBytes + Signature::kSize) return std::nullopt;
  return Cosignature{from_big_endian<std::uint64_t>(bytes), *Signature::from_bytes(bytes.substr(kTimeBytes))};
}

bool verifies_with(const NoteVerifier& verifier, std::string_view text, std::string_view signature_bytes) {
  if (verifier.algorithm == NoteAlgorithm::kCosignature) {
    const std::optional<Cosignature> cosignature = parse_cosignature(signature_bytes);
    return cosignature && verify_cosignature(text, verifier.key, *cosignature);
  }
  const std::optional<Signature> signature = Signature::from_bytes(signature_bytes);
  return signature && verify_signature(verifier.key, text, *signature);
}

Result<NoteSignature> parse_signature_line(std::string_view line, std::size_t number) {
  const std::string where = "signature line " + std::to_string(number);
  if (!line.starts_with(kSignatureStart)) return malformed_note(where + " does not start with an em dash and a space");
  line.remove_prefix(kSignatureStart.size());
  const std::size_t space = line.find(' ');
  if (space == std::string_view::npos || !is_key_name(line.substr(0, space)))
    return malformed_note(where + " has no key name followed by a space");
  const std::optional<std::string> bytes = from_base64(line.substr(space + 1));
  if (!bytes || bytes->size() <= kKeyHashBytes)
    return malformed_note(where + " does not end with a key hash and a signature in base64");
  return NoteSignature{std::string(line.substr(0, space)), from_big_endian<std::uint32_t>(*bytes),
                       bytes->substr(kKeyHashBytes)};
}

bool has_control_character(std::string_view bytes) {
  return std::ranges::any_of(bytes, [](char c) { return static_cast<std::uint8_t>(c) < 0x20 && c != '\n'; });
}

}  // namespace

std::uint32_t NoteVerifier::key_hash() const {
  return from_big_endian<std::uint32_t>(sha256(name, "\n", algorithm_and_key(*this)).view());
}

std::string NoteVerifier::to_string() const {
  return name + "+" + to_hex(big_endian(key_hash())) + "+" + to_base64(algorithm_and_key(*this));
}

Result<NoteVerifier> NoteVerifier::from_string(std::string_view text) {
  const std::size_t first = text.find('+');
  const std::size_t second = first == std::string_view::npos ? first : text.find('+', first + 1);
  if (second == std::string_view::npos) return malformed_note("a verifier key must have the form NAME+HASH+KEY");
  const std::string_view name = text.substr(0, first);
  const std::optional<std::string> hash = from_hex(text.substr(first + 1, second - first - 1));
  const std::optional<std::string> key = from_base64(text.substr(second + 1));
  if (!is_utf8(name) || !is_key_name(name)) return malformed_note("the verifier key's name is empty or has spaces");
  if (!hash || hash->size() != kKeyHashBytes) return malformed_note("the verifier key's hash is not 8 hex characters");
  const bool sized = key && key->size() == 1 + PublicKey::kSize;
  const NoteAlgorithm algorithm{sized ? static_cast<std::uint8_t>(key->front()) : std::uint8_t{}};
  if (algorithm != NoteAlgorithm::kEd25519 && algorithm != NoteAlgorithm::kCosignature)
    return malformed_note("the verifier key is neither an Ed25519 key nor an Ed25519 cosigner key");
  NoteVerifier verifier{std::string(name), *PublicKey::from_bytes(std::string_view(*key).substr(1)), algorithm};
  if (verifier.key_hash() != from_big_endian<std::uint32_t>(*hash)) {
    return malformed_note("the verifier key hashes to " + to_hex(big_endian(verifier.key_hash())) +
                          ", but its hash field is " + to_hex(*hash));
  }
  return verifier;
}

Result<SignedNote> parse_note(std::string_view bytes) {
  if (bytes.size() > kNoteBytesMax) {
    return malformed_note("the signed note has " + std::to_string(bytes.size()) + " bytes, but at most " +
                          std::to_string(kNoteBytesMax) + " are allowed");
  }
  if (!is_utf8(bytes)) return malformed_note("the signed note is not UTF-8");
  if (has_control_character(bytes)) return malformed_note("the signed note has a control character other than newline");
  const std::size_t blank = bytes.rfind("\n\n");
  if (blank == std::string_view::npos)
    return malformed_note("the signed note has no blank line between its text and its signatures");
  SignedNote note;
  note.text = bytes.substr(0, blank + 1);
  std::string_view lines = bytes.substr(blank + 2);
  if (lines.empty()) return malformed_note("the signed note has no signature");
  while (!lines.empty()) {
    const std::size_t end = lines.find('\n');
    if (end == std::string_view::npos) return malformed_note("the last signature line does not end in a newline");
    if (note.signatures.size() == kNoteSignaturesMax)
      return malformed_note("the signed note has more than " + std::to_string(kNoteSignaturesMax) + " signatures");
    TRY_ASSIGN(NoteSignature signature, parse_signature_line(lines.substr(0, end), note.signatures.size() + 1));
    note.signatures.push_back(std::move(signature));
    lines.remove_prefix(end + 1);
  }
  return note;
}

std::string format_note(const SignedNote& note) {
  return note.text + "\n" + format_signatures(note.signatures);
}

std::string format_signatures(const std::vector<NoteSignature>& signatures) {
  std::string lines;
  for (const NoteSignature& signature : signatures) {
    lines.append(kSignatureStart).append(signature.name).append(" ");
    lines.append(to_base64(big_endian(signature.key_hash) + signature.signature)).append("\n");
  }
  return lines;
}

NoteSignature sign_note(std::string_view text, std::string_view name, const SecretKey& key) {
  KIMBERLITE_ASSERT(text.ends_with('\n'), "a note's text ends in a newline");
  const NoteVerifier verifier{std::string(name), key.public_key()};
  return {verifier.name, verifier.key_hash(), std::string(key.sign(text).view())};
}

Cosignature cosign_note(std::string_view text, std::uint64_t time_s, const SecretKey& key) {
  KIMBERLITE_ASSERT(text.ends_with('\n'), "a note's text ends in a newline");
  return {time_s, key.sign(cosigned_text(text, time_s))};
}

bool verify_cosignature(std::string_view text, const PublicKey& key, const Cosignature& cosignature) {
  constexpr std::uint64_t kTimeMax = std::numeric_limits<std::int64_t>::max();  // limit from the specification
  return cosignature.time_s <= kTimeMax &&
         verify_signature(key, cosigned_text(text, cosignature.time_s), cosignature.signature);
}

NoteSignature cosignature_line(const NoteVerifier& verifier, const Cosignature& cosignature) {
  KIMBERLITE_ASSERT(verifier.algorithm == NoteAlgorithm::kCosignature, "the verifier is a cosigner key");
  return {verifier.name, verifier.key_hash(),
          big_endian(cosignature.time_s) + std::string(cosignature.signature.view())};
}

Result<std::vector<std::size_t>> verify_note(const SignedNote& note, const std::vector<NoteVerifier>& verifiers) {
  std::vector<std::uint32_t> hashes;
  hashes.reserve(verifiers.size());
  for (const NoteVerifier& verifier : verifiers) hashes.push_back(verifier.key_hash());
  std::vector<bool> signed_by(verifiers.size());
  for (const NoteSignature& line : note.signatures) {
    bool known = false;
    bool valid = false;
    // An attacker can easily find a key with the same 32-bit hash as another, so try every key with this name and hash.
    for (std::size_t index = 0; index < verifiers.size() && !valid; ++index) {
      if (hashes[index] != line.key_hash || verifiers[index].name != line.name) continue;
      known = true;
      valid = verifies_with(verifiers[index], note.text, line.signature);
      if (valid) signed_by[index] = true;
    }
    if (known && !valid) {
      return fail(Reason::PROOF_INVALID, "",
                  "the signature by " + line.name + " with key hash " + to_hex(big_endian(line.key_hash)) +
                      " is not valid for the signed text");
    }
  }
  std::vector<std::size_t> signers;
  for (std::size_t index = 0; index < verifiers.size(); ++index)
    if (signed_by[index]) signers.push_back(index);
  return signers;
}

}  // namespace kimberlite
