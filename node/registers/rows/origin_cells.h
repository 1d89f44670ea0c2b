// Reads a cell that names the origins of diamonds: one country, a list of countries, or a word for mixed or unknown
// origin. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "node/registers/reading.h"
#include "node/registers/value_marks.h"
#include "proto/messages/schema.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

struct OriginCell {
  std::set<std::string> codes;
  bool has_unknown{};      ///< the cell says that some or all origins are unknown
  bool is_mixed{};         ///< the cell has a word for "mixed"
  bool is_translated{};    ///< a part is one of the office's own names
  std::string unreadable;  ///< the first part that names no country; if set, the other members are incomplete
};

/// Parses a cell such as "BW, NA", "Botswana / Namibia", "Mixed (BW and unknown)" or "mixed". The longest name wins, so
/// "Congo, Democratic Republic of the" is one country. An EU member state keeps its own code. `own_codes` translates
/// the office's own names. Beside countries, "mixed" means an unknown part, unless it labels a list of several.
OriginCell parse_origin_cell(std::string_view cell, const ParticipantNames& participants,
                             const RegisterMap::Answers& own_codes = {});

/// Returns true if the column `key` of this event may list several origins under this rules version.
bool takes_origin_list(const EventKind& event, std::string_view key, std::uint32_t rules_version);

/// Writes the origins in the cell to the JSON `fields` of `event`. A cell that only says "mixed" states nothing on a
/// re-export, whose origins follow from the sources that `fields` already has or asks for. Otherwise it means that the
/// origin is unknown. If a part of the cell names no country, adds a question about it to `reading`, and returns the
/// error.
std::optional<Error> read_origin_cell(const std::string& cell, const EventKind& event,
                                      const ParticipantNames& participants, SheetReading& reading,
                                      boost::json::object& fields, ValueMarks& marks);

}  // namespace kimberlite::registers
