#include "proto/log/cosignatures.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

#include "proto/log/checkpoint.h"

namespace kimberlite {
namespace {

/// The end of the year 9999. A later time cannot be displayed.
constexpr std::uint64_t kCosignedSecondsMax = 253'402'300'799;

std::vector<NoteSignature> first_valid_lines(const SignedNote& note, std::vector<NoteVerifier> keys) {
  std::vector<NoteSignature> lines;
  for (const NoteSignature& line : note.signatures) {
    const auto signers = verify_note({note.text, {line}}, keys);
    if (!signers || signers->empty()) continue;
    keys.erase(keys.begin() + static_cast<std::ptrdiff_t>(signers->front()));
    lines.push_back(line);
  }
  return lines;
}

}  // namespace

ValidatorLines validator_lines(const SignedNote& checkpoint, const ValidatorSet& validators) {
  const std::string origin = checkpoint.text.substr(0, checkpoint.text.find('\n'));
  std::vector<NoteVerifier> cosigners;
  for (const Validator& validator : validators.all()) cosigners.push_back(cosigner_key(validator, origin));
  return {first_valid_lines(checkpoint, log_keys(validators, origin)), first_valid_lines(checkpoint, cosigners)};
}

std::optional<TimeMs> cosigned_time(std::string_view note, const ValidatorSet& validators) {
  const auto parsed = parse_note(note);
  if (!parsed) return std::nullopt;
  const ValidatorLines lines = validator_lines(*parsed, validators);
  std::vector<std::uint64_t> times_s;
  for (const NoteSignature& line : lines.as_witness) {
    std::uint64_t time_s = 0;
    for (const char byte : line.signature.substr(0, sizeof time_s))
      time_s = time_s << 8 | static_cast<std::uint8_t>(byte);
    if (time_s <= kCosignedSecondsMax) times_s.push_back(time_s);
  }
  if (times_s.size() < validators.weak_quorum_size()) return std::nullopt;
  std::ranges::sort(times_s, std::greater());
  return TimeMs{static_cast<std::int64_t>(times_s[validators.weak_quorum_size() - 1]) * 1000};
}

}  // namespace kimberlite
