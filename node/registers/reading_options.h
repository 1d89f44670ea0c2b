// The options for reading an import file. Thread-safe: plain values.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "node/registers/mapping/saved_maps.h"
#include "node/registers/sheet/table.h"
#include "proto/rules_features.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

enum class ImportFormat { kNdjson, kSheet };

/// The names of an office's companies, by pseudonym.
using CompanyNames = std::map<std::string, std::string>;

/// The values of ReadingOptions::despite. With the first, an empty date is asked about only in a register that has
/// other dates in that column, and no answer yet. With the second, a word such as "detained" in ignored content is not
/// asked about.
inline constexpr std::string_view kEmptyDate = "empty_date";
inline constexpr std::string_view kAlarmingRemark = "alarming_remark";

struct ReadingOptions {
  ImportFormat format = ImportFormat::kSheet;
  TableSource source;             ///< the file name and encoding in it also apply to NDJSON
  std::string event;              ///< the event that each row becomes; empty: inferred from the columns
  std::string party;              ///< code of the participant whose office keeps the register; empty if unknown
  std::set<std::string> signers;  ///< codes of all participants that the user can sign for; empty if unknown
  ParticipantNames participants;  ///< empty if unknown
  LoadSavedMaps saved;            ///< may be empty
  /// the network's rules version, which decides whether columns can hold the dates of shipment and receipt
  std::uint32_t rules_version = kFirstRulesVersion;
  /// Returns the companies that a sheet may name instead of their pseudonyms. It is called at most once, when a cell
  /// needs them, and may be empty.
  std::function<CompanyNames()> companies = {};
  /// Returns true if some participant has registered this pseudonym. It is called once for each cell text that could be
  /// either a pseudonym or a name. If it is empty, such a text is asked about.
  std::function<bool(const std::string& pseudonym)> is_registered = {};
  /// Returns true if the participant does not use the ledger, and so has no traders. It is called at most once for each
  /// participant, and may be empty.
  std::function<bool(const std::string& participant)> is_unconnected = {};
  /// The questions that an unattended import does without. Other values are ignored, and none is saved as an answer.
  std::set<std::string> despite = {};
};

}  // namespace kimberlite::registers
