#include "proto/log/checkpoint.h"

#include <charconv>
#include <optional>
#include <utility>

#include <absl/strings/str_join.h>

#include "proto/base/encoding.h"

namespace kimberlite {
namespace {

std::unexpected<Error> malformed(const std::string& message) {
  return fail(Reason::NOTE_MALFORMED, "", message);
}

// Removes the first line from `text` and returns it. Returns nullopt if there is no newline.
std::optional<std::string_view> take_line(std::string_view& text) {
  const std::size_t end = text.find('\n');
  if (end == std::string_view::npos) return std::nullopt;
  const std::string_view line = text.substr(0, end);
  text.remove_prefix(end + 1);
  return line;
}

std::optional<std::uint64_t> parse_size(std::string_view line) {
  if (line.empty() || (line.size() > 1 && line.front() == '0')) return std::nullopt;
  std::uint64_t size = 0;
  const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), size);
  if (error != std::errc{} || end != line.data() + line.size()) return std::nullopt;
  return size;
}

std::string names_of_missing(const ValidatorSet& validators, const std::vector<std::size_t>& signers) {
  std::vector<std::string> names;
  for (std::size_t index = 0, next = 0; index < validators.size(); ++index) {
    if (next < signers.size() && signers[next] == index) {
      ++next;
      continue;
    }
    names.emplace_back(validators[index].participant);
  }
  return absl::StrJoin(names, ", ");
}

}  // namespace

std::string Checkpoint::text() const {
  return origin + "\n" + std::to_string(size.value) + "\n" + to_base64(root.view()) + "\n";
}

Result<Checkpoint> Checkpoint::from_text(std::string_view text) {
  const std::optional<std::string_view> origin = take_line(text);
  const std::optional<std::string_view> size_line = origin ? take_line(text) : std::nullopt;
  const std::optional<std::string_view> root_line = size_line ? take_line(text) : std::nullopt;
  if (!root_line) return malformed("the checkpoint must have three lines: origin, size and root hash");
  if (!text.empty()) return malformed("the checkpoint has extra lines after the root hash");
  if (origin->empty()) return malformed("the checkpoint's origin line is empty");
  const std::optional<std::uint64_t> size = parse_size(*size_line);
  if (!size) return malformed("the checkpoint's size must be a 64-bit decimal number without leading zeros");
  const std::optional<std::string> root_bytes = from_base64(*root_line);
  const std::optional<Digest> root = root_bytes ? Digest::from_bytes(*root_bytes) : std::nullopt;
  if (!root) return malformed("the checkpoint's root hash must be 32 bytes in base64");
  return Checkpoint{std::string(*origin), LogSize{*size}, *root};
}

Signature sign_checkpoint(const Checkpoint& checkpoint, const SecretKey& key) {
  return key.sign(checkpoint.text());
}

bool verify_checkpoint_signature(const Checkpoint& checkpoint, const PublicKey& key, const Signature& signature) {
  return verify_signature(key, checkpoint.text(), signature);
}

std::string format_checkpoint(const Checkpoint& checkpoint, const std::vector<KeyAndSignature>& signatures) {
  SignedNote note{checkpoint.text(), {}};
  for (const KeyAndSignature& each : signatures) {
    const NoteVerifier verifier{checkpoint.origin, each.key};
    note.signatures.push_back({checkpoint.origin, verifier.key_hash(), std::string(each.signature.view())});
  }
  return format_note(note);
}

std::vector<NoteVerifier> log_keys(const ValidatorSet& validators, std::string_view origin) {
  std::vector<NoteVerifier> keys;
  keys.reserve(validators.size());
  for (const Validator& validator : validators.all()) keys.push_back({std::string(origin), validator.key});
  return keys;
}

NoteVerifier cosigner_key(const Validator& validator, std::string_view origin) {
  return {std::string(origin) + "/" + validator.participant, validator.key, NoteAlgorithm::kCosignature};
}

std::string log_policy(const ValidatorSet& validators, std::string_view origin) {
  const std::string needed = std::to_string(validators.weak_quorum_size());
  std::string policy = "# A checkpoint of " + std::string(origin) + " is trusted when " + needed + " of its " +
                       std::to_string(validators.size()) +
                       " validators have cosigned it, because at least one of them is honest.\n";
  for (const NoteVerifier& key : log_keys(validators, origin)) policy += "log " + key.to_string() + "\n";
  std::string group = "group validators " + needed;
  for (const Validator& validator : validators.all()) {
    policy += "witness " + validator.participant + " " + cosigner_key(validator, origin).to_string() + "\n";
    group += " " + validator.participant;
  }
  return policy + group + "\nquorum validators\n";
}

LogSize claimed_log_size(std::string_view note) {
  const auto parsed = parse_note(note);
  const auto checkpoint = parsed ? Checkpoint::from_text(parsed->text) : std::unexpected(parsed.error());
  return checkpoint ? checkpoint->size : LogSize{};
}

Result<VerifiedCheckpoint> verify_checkpoint(std::string_view note, std::string_view origin,
                                             const ValidatorSet& validators, std::size_t needed) {
  TRY_ASSIGN(const SignedNote parsed, parse_note(note));
  TRY_ASSIGN(Checkpoint checkpoint, Checkpoint::from_text(parsed.text));
  if (checkpoint.origin != origin) {
    return fail(Reason::PROOF_INVALID, "origin",
                "the checkpoint is for the network '" + checkpoint.origin + "', not for '" + std::string(origin) + "'");
  }
  TRY_ASSIGN(std::vector<std::size_t> signers, verify_note(parsed, log_keys(validators, origin)));
  if (signers.size() < needed) {
    return fail(Reason::NOT_ENOUGH_SIGNATURES, "",
                "the checkpoint has only " + std::to_string(signers.size()) + " of the " + std::to_string(needed) +
                    " required signatures. It is not signed by " + names_of_missing(validators, signers));
  }
  return VerifiedCheckpoint{std::move(checkpoint), std::move(signers)};
}

}  // namespace kimberlite
