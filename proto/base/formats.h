// Checks the formats of participant codes, certificate numbers and other identifiers. Thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "proto/base/explanation.h"

namespace kimberlite {

/// The longest code of an office or trader, and the longest id of a record.
inline constexpr std::size_t kHolderCodeBytesMax = 32;

/// Matches ^[A-Z]{2}$: the code of a participant, a territory or a number prefix.
bool is_participant_code(std::string_view text);
/// Matches ^[A-Z]{2,8}$: the code of a participant, an observer or another party such as UNSC.
bool is_party_code(std::string_view text);
/// A certificate number has 7 digits, or 8 if its prefix is registered with 8.
inline constexpr std::size_t kNumberDigits = 7;
inline constexpr std::size_t kNumberDigitsMax = 8;
inline constexpr std::size_t kUsualNumberBytes = 3 + kNumberDigits;
/// Matches ^[A-Z]{2}-[0-9]{7,8}$, such as BW-0002601.
bool is_certificate_number(std::string_view text);
/// Matches the id of a recorded certificate: a number, a hyphen, its importer's code and optionally a digit from 2 to
/// 9, such as AO-0000123-IN.
bool is_recorded_id(std::string_view text);
/// Returns true for anything that can name a certificate record: a number, or the id of a recorded certificate.
bool is_certificate_id(std::string_view text);
/// Returns the number within the id of a recorded certificate. Returns any other text unchanged.
std::string_view printed_number_of(std::string_view id);
/// Matches ^[A-Z]{2}-T[0-9]{6}$: the number of a technical certificate, under which refused goods are returned.
bool is_technical_number(std::string_view text);
/// Matches ^[A-Z0-9-]{1,32}$: the code of an office, a trader, an opening lot or a certificate.
bool is_holder_code(std::string_view text);
/// Matches ^[A-Za-z0-9-]{1,32}$: the id of a record such as a measure or a motion.
bool is_record_id(std::string_view text);
/// Matches ^[0-9]{6}$: a Harmonised System (HS) subheading.
bool is_hs_code(std::string_view text);
/// Returns true for "host:port" or "[IPv6 address]:port" in the canonical form that events require, with a port from 1
/// to 65535. Use parse_host_port for user input.
bool is_host_port(std::string_view text);

/// The result of parsing a typed or scanned certificate number. node/console/formats/codes.ts has the same parser.
struct TypedNumber {
  std::string number;  ///< such as "BW-0000004"; empty if the text is invalid or ambiguous
  /// The number that the user may have meant after typing too few digits or too many zeros. Offer it, but never use it
  /// without confirmation. If the text was a valid 8-digit number, `number` is set too. In that case, offer the
  /// suggestion only if no certificate has `number`.
  std::string suggestion;
};
/// Parses a certificate number leniently. Accepts "BW-0000004", "bw 0000004", "BW0000004", the letters O and l for 0
/// and 1, and the URL in the QR code of a printed certificate.
TypedNumber parse_typed_number(std::string_view text);
/// Like parse_typed_number(), but also accepts the id of a recorded certificate, such as "ao-0000123-in" or
/// "AO 0000123 IN2". A separator must precede the importer's code.
TypedNumber parse_typed_id(std::string_view text);
/// Returns the error message for text that is not a certificate number, with a suggestion if there is one.
Explanation invalid_number_message(std::string_view text);
/// Returns the error message for a certificate that is not on the ledger, with a suggestion if there is one.
Explanation unknown_number_message(std::string_view number);

/// Quotes untrusted text for an error message. Escapes control characters and truncates after 40 bytes.
std::string quoted_excerpt(std::string_view text);

}  // namespace kimberlite
