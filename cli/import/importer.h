// Submits the lines of an import file concurrently, in the order that line_order.h allows. On a replay network, whose
// time is simulated, it first advances the clock to each line's time. The classes in lines/ decide each line's steps,
// send them and collect the results. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>

#include "cli/import/import_file.h"
#include "cli/import/import_report.h"
#include "cli/import/lines/import_context.h"

namespace kimberlite::cli {

/// Imports the file, and calls `progress` with the number of finished lines, after each line and each request for
/// records. Frees the events of finished lines in `file`, because a file may have a million lines.
ImportReport import_lines(
    ImportContext context, ImportFile& file, const std::function<void(std::uint64_t)>& progress = [](std::uint64_t) {});

}  // namespace kimberlite::cli
