// Relates the keys of a register's columns to event fields. A key is usually the JSON name of a field of the register's
// event. A register of imports (receipt.confirm) also has printed keys, which hold what the printed certificate states.
// They supply a cert.record if the exporter does not use the ledger. Thread-safe: pure.
#pragma once

#include <google/protobuf/descriptor.h>

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "proto/messages/schema.h"

namespace kimberlite::registers {

inline constexpr std::string_view kReceiptEvent = "receipt.confirm";
inline constexpr std::string_view kRecordEvent = "cert.record";
inline constexpr std::string_view kPaperReceiptEvent = "receipt.record";

/// The key of the column of origins, whether the event takes one origin or a list.
inline constexpr std::string_view kOriginKey = "origin";
inline constexpr std::string_view kIssueDateKey = "issue_date";
inline constexpr std::string_view kReceiptDateKey = "receipt_date";
/// Precedes the key of a received figure to form the key of the printed figure.
inline constexpr std::string_view kDeclaredPrefix = "declared_";
inline constexpr std::array<std::string_view, 9> kPrintedKeys{kIssueDateKey,     "expiry_date",  "hs",
                                                              kOriginKey,        "seals",        "importer_trader",
                                                              "declared_carats", "declared_usd", "declared_parcels"};

/// Returns true if a register of this event can record printed certificates under this rules version.
bool records_printed_certificates(std::string_view event, std::uint32_t rules_version);
/// Returns true if `key` is a printed key in a register of this event.
bool is_printed_key(std::string_view event, std::string_view key);
/// Returns the field that a column with this key supplies in a register of `event`, or null if there is none.
const google::protobuf::FieldDescriptor* column_field(const EventKind& event, std::string_view key);
/// Returns the key of the column that supplies `field` in a register of `event`. It is the inverse of column_field().
std::string key_of_field(const EventKind& event, const google::protobuf::FieldDescriptor& field);

}  // namespace kimberlite::registers
