// Reads the corrections of the record that a line of an import file is about, and compares them with that line.
// Thread-safe if the state reader is.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The most corrections of one record that are read for a line.
inline constexpr std::uint32_t kComparedCorrectionsMax = 64;

/// The corrections that were proposed for a record. Their ids are `prefix` and a number from 1 to `count`.
struct CorrectionSeries {
  std::string prefix;
  std::uint32_t count{};
};

/// Returns true if the event is well-formed, and proposes a correction under the rules versions that have them.
bool is_proposing_line(const v1::Event& event);
/// Returns the certificate number or the id that a well-formed event states first.
std::string subject_of_line(const v1::Event& event);
/// Returns the reason for a correction. REQUIRES: is_proposing_line().
std::string cause_of_line(const v1::Event& event);

/// Returns the series of the record that the event names by its id. It is empty for a record that is unknown or hidden.
CorrectionSeries correction_series_of(const StateReader& state, const v1::Event& event);
/// Returns the corrections, oldest first. Returns nullopt if they are too many, or if one is hidden from the reader.
std::optional<std::vector<v1::CorrectionRecord>> read_correction_series(const StateReader& state,
                                                                        const CorrectionSeries& series);

/// Returns true if the correction leads to every value that the event states. Omitted fields and prices that are not
/// revealed are not compared. `typed` is the JSON from which the event was parsed. REQUIRES: is_proposing_line().
bool has_stated_result(const v1::CorrectionRecord& correction, const v1::Event& event,
                       const boost::json::object& typed);

}  // namespace kimberlite::prepare
