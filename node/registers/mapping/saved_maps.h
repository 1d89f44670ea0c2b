// Selects the user's earlier answers that apply to a sheet. Each set of column headings, called a layout, has its own
// saved map. The answers about other layouts are only suggestions. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/registers/mapping/register_map.h"
#include "node/registers/reading.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The maximum number of other layouts that are searched for answers. Offices accumulate layouts over the years.
inline constexpr std::size_t kLayoutsMax = 100;

struct SavedMaps {
  std::optional<RegisterMap> own;   ///< the map of the sheet's own layout
  std::vector<RegisterMap> others;  ///< the maps of other layouts, newest first
};

/// A callback that loads the saved maps for the layout with this id.
using LoadSavedMaps = std::function<Result<SavedMaps>(const std::string& layout)>;

/// Returns 16 hexadecimal digits that identify these column labels. `event` is the event that the user chose, or empty.
std::string layout_id(const std::vector<std::string>& labels, const std::string& event);

/// Returns the maps of the other layouts that have the same headings in any order, newest first.
std::vector<RegisterMap> maps_of_same_headings(std::vector<RegisterMap> others, const std::vector<std::string>& labels);

/// Sets Question::suggested from the newest other layout that has a valid answer to the question.
void suggest_answers(const std::vector<RegisterMap>& others, SheetReading& reading);

}  // namespace kimberlite::registers
