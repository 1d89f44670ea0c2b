// Selects the user's earlier answers that apply to a sheet. Each set of column headings, called a layout, has its own
// saved map. A new layout inherits answers from the others, so that no question is asked twice. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/mapping/register_map.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The maximum number of other layouts that are searched for answers. Offices accumulate layouts over the years.
inline constexpr std::size_t kLayoutsMax = 100;

struct SavedMaps {
  std::optional<RegisterMap> own;   ///< the map of the sheet's own layout
  std::vector<RegisterMap> others;  ///< the maps of other layouts, newest first; not used if `own` is set
};

/// A callback that loads the saved maps for the layout with this id.
using LoadSavedMaps = std::function<Result<SavedMaps>(const std::string& layout)>;

/// Returns 16 hexadecimal digits that identify these column labels. `event` is the event that the user chose, or empty.
std::string layout_id(const std::vector<std::string>& labels, const std::string& event);

/// Returns the answers that apply before the sheet's event is known: those about notes and other sheets. If the sheet
/// has the columns of a saved layout, with some added or removed, the result also has that layout's event and prefix.
RegisterMap sheet_answers(const SavedMaps& saved, const std::vector<std::string>& labels);
/// Returns all answers that apply to a sheet with these labels, when it is read as `event`. Newer layouts take
/// precedence.
RegisterMap saved_answers(const SavedMaps& saved, const std::vector<std::string>& labels, std::string_view event);

}  // namespace kimberlite::registers
