#include "cli/terminal/state_key.h"

#include <absl/strings/ascii.h>

#include <algorithm>

#include "proto/base/formats.h"
#include "proto/messages/schema.h"

namespace kimberlite::cli {

namespace {

/// Returns the record kind whose keys start with `word`, or null if there is none.
const RecordKind* kind_called(std::string_view word) {
  const auto found = std::ranges::find_if(
      record_kinds(), [word](const RecordKind& kind) { return kind.prefix.substr(0, kind.prefix.find('/')) == word; });
  return found == record_kinds().end() ? nullptr : &*found;
}

/// Returns true for the id of a record followed by a letter and a serial number, as in BW-0002601-C1.
bool has_correction_suffix(std::string_view id) {
  const std::size_t letter = id.find_last_not_of("0123456789");
  return std::ranges::count(id, '-') >= 2 && letter == id.rfind('-') + 1 && letter + 1 < id.size() &&
         std::string_view("CLNRW").contains(id[letter]);
}

/// Returns true for an id that a client derived for a write-off, such as IN-20270131-5F3A9C1E, but not for its undoing.
bool is_derived_write_off_id(std::string_view id) {
  constexpr std::string_view kExample = "IN-20270131-5F3A9C1E";
  constexpr std::size_t kDateStart = kExample.find('-') + 1;
  constexpr std::size_t kDateEnd = kExample.rfind('-');
  return id.size() >= kExample.size() && id[kDateStart - 1] == '-' && id[kDateEnd] == '-' &&
         id.find_first_not_of("0123456789", kDateStart) == kDateEnd && id.find('-', kDateEnd + 1) >= kExample.size() &&
         !id.contains("-W");
}

}  // namespace

Result<std::string> state_key_of(std::string_view typed) {
  constexpr std::string_view kOfCertificate = "certificate/";
  constexpr std::string_view kOfTechnical = "technical/";
  const bool is_key = typed.find('/') != std::string_view::npos ||
                      typed.find_first_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") == std::string_view::npos;
  const bool of_certificate = typed.starts_with(kOfCertificate);
  const std::string_view own = of_certificate ? typed.substr(kOfCertificate.size()) : typed;
  const auto [known_number, meant] = parse_typed_id(own);
  if (!known_number.empty()) return std::string(kOfCertificate).append(known_number);
  if (const std::string id = absl::AsciiStrToUpper(std::string(typed)); !is_key && is_derived_write_off_id(id))
    return "write-off/" + id;
  if (const std::string id = absl::AsciiStrToUpper(std::string(typed)); !is_key && has_correction_suffix(id))
    return "correction/" + id;
  if (!meant.empty()) return fail(Reason::MALFORMED_NUMBER, std::string(typed), invalid_number_message(own));
  const std::string number = absl::AsciiStrToUpper(std::string(own));
  if (!of_certificate && is_technical_number(number)) return std::string(kOfTechnical).append(number);
  const std::string_view kind = typed.substr(0, typed.find('/'));
  const RecordKind* known = kind_called(kind);
  // Reject lower-case codes. A proof that "participant/bw" is absent could be mistaken for a proof about BW.
  const bool of_party = known != nullptr && known->key_suffix == "code";
  if (of_party && typed.find_first_of("abcdefghijklmnopqrstuvwxyz", kind.size()) != std::string_view::npos)
    return fail(Reason::BAD_REQUEST, std::string(typed), "the code contains lower-case letters",
                "Write it in capital letters, as in participant/BW.");
  if (is_key && !of_certificate && known != nullptr) return std::string(typed);
  if (is_key && !of_certificate && !typed.empty())
    return fail(Reason::BAD_REQUEST, std::string(typed),
                "the ledger has no records of the kind \"" + std::string(kind) + "\"",
                "Start the key with a known kind, such as certificate/, participant/ or measure/.");
  return fail(Reason::MALFORMED_NUMBER, std::string(typed),
              "this is not a certificate number or the key of a ledger record",
              "Give a number such as BW-0002601 or IN-T000017, or a key such as participant/BW, write-off/IN-2027-014 "
              "or review/RV-BW-2007.");
}

}  // namespace kimberlite::cli
