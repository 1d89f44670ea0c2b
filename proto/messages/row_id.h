// The id that an import gives to the write-off of a row, such as IN-20270331-S5F3A9C1E-R1A2B3C. It has the party, the
// date, a digest of the row, and optionally a digest of the office's reference. The format must stay the same in later
// releases, which look for these ids on the ledger. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/civil_time.h"
#include "proto/base/text_normalization.h"
#include "proto/crypto/digest.h"

namespace kimberlite {

inline constexpr std::string_view kBareRowId = "IN-20270331-S5F3A9C1E";
inline constexpr std::size_t kRowDigestDigits = 8;
inline constexpr std::size_t kReferenceDigestDigits = 6;

/// Returns the digest of an office's reference, in which letter case does not matter.
inline std::string reference_digest(std::string_view reference) {
  return to_upper_ascii(sha256(to_upper_ascii(reference)).hex());
}

/// Returns the ending of a row's id that stands for this reference.
inline std::string reference_part(std::string_view reference) {
  return "-R" + reference_digest(reference).substr(0, kReferenceDigestDigits);
}

/// `day` counts from 1970-01-01. Both digests are hexadecimal, and `reference` may be empty.
inline std::string make_row_id(std::string_view party, std::int32_t day, std::string_view row,
                               std::string_view reference) {
  std::string date = format_date(day);
  std::erase(date, '-');
  std::string id = std::string(party) + "-" + date + "-S" + std::string(row.substr(0, kRowDigestDigits));
  if (!reference.empty()) id.append("-R").append(reference.substr(0, kReferenceDigestDigits));
  return id;
}

inline bool is_row_id(std::string_view id) {
  return id.size() >= kBareRowId.size() && id.find("-S") == kBareRowId.find("-S");
}

/// Returns the id's date in days since 1970-01-01, or nullopt if it is not the id of a row.
inline std::optional<std::int32_t> day_of_row_id(const std::string& id) {
  if (!is_row_id(id)) return std::nullopt;
  const std::size_t year = kBareRowId.find('-') + 1;
  const auto day = parse_date(id.substr(year, 4) + "-" + id.substr(year + 4, 2) + "-" + id.substr(year + 6, 2));
  return day ? std::optional(*day) : std::nullopt;
}

/// Returns the part that stands for the reference, or "" if there is none.
inline std::string_view reference_of_row_id(std::string_view id) {
  return is_row_id(id) ? id.substr(kBareRowId.size()) : std::string_view();
}

}  // namespace kimberlite
