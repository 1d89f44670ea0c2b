// Relates the keys of a register's columns to event fields. Thread-safe: pure.
//
// A key is usually the JSON name of a field of the register's event. There are four other kinds:
// - Printed keys hold what an existing certificate states, and are compared with the ledger. In a register of imports
//   (receipt.confirm), they also supply a cert.record if the exporter does not use the ledger.
// - Shipment keys hold the date and the seals of the cert.ship that follows a cert.issue.
// - Part keys hold one amount of a list's entry: the carats drawn from a source, or the figures of one HS code.
// - Company keys hold names and addresses, which stay at the office.
#pragma once

#include <google/protobuf/message.h>

#include <array>
#include <cstdint>
#include <ranges>
#include <string>
#include <string_view>
#include <vector>

#include "proto/messages/schema.h"

namespace kimberlite::registers {

inline constexpr std::string_view kReceiptEvent = "receipt.confirm";
inline constexpr std::string_view kRecordEvent = "cert.record";
inline constexpr std::string_view kPaperReceiptEvent = "receipt.record";
inline constexpr std::string_view kIssueEvent = "cert.issue";
inline constexpr std::string_view kShipEvent = "cert.ship";

/// The key of the column of origins, whether the event takes one origin or a list.
inline constexpr std::string_view kOriginKey = "origin";
inline constexpr std::string_view kIssueDateKey = "issue_date";
inline constexpr std::string_view kReceiptDateKey = "receipt_date";
inline constexpr std::string_view kShipDateKey = "ship_date";
inline constexpr std::string_view kSealsKey = "seals";
inline constexpr std::string_view kSourcesKey = "sources";
inline constexpr std::string_view kDrawnKey = "source_carats";
/// Precedes the key of a received figure to form the key of the printed figure.
inline constexpr std::string_view kDeclaredPrefix = "declared_";
/// The HS subheadings of rough diamonds.
inline constexpr std::array<std::string_view, 3> kRoughCodes{"710210", "710221", "710231"};

/// Returns the fields of a message type, in the order of the schema.
inline auto fields_in(const google::protobuf::Descriptor& type) {
  return std::views::iota(0, type.field_count()) | std::views::transform([&type](int at) { return type.field(at); });
}
/// Returns the value of a field that holds an amount or a count, and 0 for any other field.
std::int64_t figure_in(const google::protobuf::Message& message, const google::protobuf::FieldDescriptor& field);

/// Returns true if a register of this event can record printed certificates under this rules version.
bool records_printed_certificates(std::string_view event, std::uint32_t rules_version);
/// Returns the printed keys of a register of this event.
const std::vector<std::string>& printed_keys(std::string_view event);
/// Returns true for a printed key, and for the part keys of printed goods.
bool is_printed_key(std::string_view event, std::string_view key);

bool is_shipment_key(std::string_view event, std::string_view key);
/// Returns true if `key` is a date of the event that becomes today's if it is left out.
bool defaults_to_today(const EventKind& event, std::string_view key);

/// Returns the part keys and the company keys of a register of this event.
std::vector<std::string> extra_keys(const EventKind& event);
/// Returns "carats_710231" for "carats" and "710231".
std::string goods_key(std::string_view figure, std::string_view code);
bool is_goods_key(std::string_view key);
bool is_part_key(std::string_view key);
bool is_company_key(std::string_view key);
/// Returns true if a column with this key names a trader.
bool is_trader_key(std::string_view key);
/// Returns true if several columns can have this key. Their cells are read as one.
bool is_repeatable_key(std::string_view key);

/// Returns the field that a column with this key supplies in a register of `event`, or null if there is none.
const google::protobuf::FieldDescriptor* column_field(const EventKind& event, std::string_view key);
/// Returns the key of the column that supplies `field` in a register of `event`. It is the inverse of column_field(),
/// except for part keys.
std::string key_of_field(const EventKind& event, const google::protobuf::FieldDescriptor& field);

}  // namespace kimberlite::registers
