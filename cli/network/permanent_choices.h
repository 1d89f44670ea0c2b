// The choices in a genesis document that no event can change, in words for the founders. A test requires every other
// field of the document to name the event that changes it. Thread-safe: no state.
#pragma once

#include <string>
#include <vector>

#include "cli/network/network_template.h"

namespace kimberlite::cli {

struct PermanentChoice {
  std::string field;      ///< its key in a template, such as "parameters.confidential_values"
  std::string statement;  ///< whole sentences
  /// The template line that makes the same choice. Empty if the field has no default that a template could replace.
  std::string line = {};
};

/// Returns every permanent choice of a document from parse_genesis().
std::vector<PermanentChoice> permanent_choices(const v1::Genesis& genesis);

/// Returns true if the template leaves the choice to a default.
bool is_left_to_default(const PermanentChoice& choice, const NetworkTemplate& network_template);

}  // namespace kimberlite::cli
