// The meanings that a column can have in a table of statistics. Thread-safe: constants.
#pragma once

#include <google/protobuf/descriptor.h>

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::registers {

inline constexpr std::string_view kProductionEvent = "stats.production";
inline constexpr std::string_view kTradeEvent = "stats.trade";

/// The flows, as they are written in a map. A column that holds only one flow has a key such as "exports_carats".
inline constexpr std::string_view kProductionFlow = "production";
inline constexpr std::string_view kExportFlow = "exports";
inline constexpr std::string_view kImportFlow = "imports";
inline constexpr std::array kFlows{kProductionFlow, kExportFlow, kImportFlow};
/// The figures of one flow: the number of certificates, the weight and the value. Production has no certificates.
inline constexpr std::array<std::string_view, 3> kFigures{"certs", "carats", "usd"};

bool is_statistics_event(std::string_view event);
/// Returns the event that reports this flow.
std::string_view event_of_flow(std::string_view flow);
/// Returns the flow that a cell names, such as kExportFlow for "Export" or "X", or "".
std::string_view flow_named(std::string_view text);
/// Returns the flows that a text mentions anywhere.
std::vector<std::string_view> flows_in(std::string_view text);
/// Returns "exports_carats" for kExportFlow and "carats".
std::string figure_key(std::string_view flow, std::string_view figure);

/// Returns all keys that a column can have.
std::vector<std::string> statistics_keys();
/// Returns an event field that has the format of the column with this key, or null if the column holds plain text.
const google::protobuf::FieldDescriptor* statistics_field(std::string_view key);

}  // namespace kimberlite::registers
