// Loads invented trade into a test network whose home folder has all keys. The data is in this folder:
//
//   events.ndjson   the ledger's events, for `kimberlite import`
//   office.json     the requests that fill the offices' private records, in order
//   report.txt      a published document
//   tour.txt        where to sign in, and what to open
//   tour_pilot.txt  the rest of the tour on a network with a pilot's settings
//
// An office has a foreign company's name only for its own exports and for the paper certificates that it recorded,
// because names never pass between nodes.
//
// Placeholders such as $TODAY fit these files to the network and to its ledger's date. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "cli/terminal/context.h"
#include "cli/terminal/exit_code.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// The contents of the files, embedded by the build.
struct SampleFiles {
  std::string_view events;
  std::string_view office;
  std::string_view report;
  std::string_view tour;
  std::string_view pilot_tour;
};
extern const SampleFiles kSampleFiles;

/// Runs a command of this program, as run() does.
using RunCommand = std::function<ExitCode(const std::vector<std::string>&, std::ostream& out, std::ostream& err)>;

/// The pilot's tour adds what visitors, administrators and observers can do on a members-only network.
enum class SampleTour : std::uint8_t { kBasic, kPilot };

/// Returns the folder that holds the progress of loading. Only a network that was created for the sample has it.
std::filesystem::path sample_folder(const std::filesystem::path& home);

/// Loads whatever the network in `home` still lacks of the sample, and returns the tour. Fails with BAD_REQUEST unless
/// it is a test network with a sample_folder(), with UNAVAILABLE if a command fails, or with the error of a file or
/// request. REQUIRES: the nodes of BW, EC, IN and AE are ready, and CM and MZ are participants that are not connected.
Result<std::string> load_sample(const Context& context, const std::filesystem::path& home, SampleTour tour,
                                const RunCommand& run);

}  // namespace kimberlite::cli
