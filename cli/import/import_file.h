// Offline validation of the lines of an import file. Thread-safe: pure.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "node/registers/import_file.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

using registers::ImportFile;

/// Validates the line's event as a node would, without sending it: number formats, text lengths and required fields.
/// Returns the error, if any. `default_actor` is the party for a line without one. A number with one of the
/// `paper_prefixes` may lack leading zeros.
std::optional<Error> shape_fault(const registers::ImportLine& line, const std::string& default_actor,
                                 const std::set<std::string>& paper_prefixes = {});
/// Returns the error that a node reports if the completed event is malformed.
std::optional<Error> shape_fault(const v1::Event& event, const std::string& party);

}  // namespace kimberlite::cli
