// The `twins` program: tries every way to partition the network in two, view by view, while one of four validators runs
// twice. Every schedule of partitions and leaders must preserve agreement (S1) and reach a common final log after the
// partitions end (L1).
#include <CLI/CLI.hpp>
#include <cstdio>
#include <optional>
#include <string>
#include <vector>

#include "tests/simulation/on_abort.h"
#include "tests/twins/network.h"

namespace kimberlite::twins {
namespace {

struct Arguments {
  std::uint64_t depth = 3;
  std::optional<std::size_t> place;
  bool proposals_pass = false;
  std::vector<unsigned> splits;
  std::string expect;
};

/// Returns the arguments that replay a schedule with a trace.
std::string replay(const Arguments& arguments, std::size_t place, const std::vector<Sides>& splits) {
  std::string list;
  for (const Sides sides : splits) list += (list.empty() ? " --replay " : ",") + std::to_string(sides);
  return "--twin-place " + std::to_string(place) + list + (arguments.proposals_pass ? " --proposals-pass" : "") +
         (arguments.expect.empty() ? "" : " --expect " + arguments.expect);
}

/// The schedule in progress, for reporting a failed assertion.
struct {
  const Arguments* arguments;
  std::size_t place;
  const Network* network;
} current;

simulation::CurrentRun current_run() {
  const auto splits = current.network == nullptr ? std::vector<Sides>{} : current.network->splits();
  return {replay(*current.arguments, current.place, splits), splits.empty() || !current.arguments->splits.empty()};
}

struct Search {
  const Setup& setup;
  std::uint64_t schedules = 0;
  std::uint64_t steps = 0;
};

/// Returns the same partition with the two twin instances swapped.
Sides mirrored(Sides sides) {
  const unsigned first = (sides >> 2) & 1;
  const unsigned second = (sides >> 3) & 1;
  return static_cast<Sides>((sides & 3U) | (first << 3) | (second << 2));
}

struct Found {
  std::string property;
  std::string what;
  std::vector<Sides> splits;
};

/// Explores all continuations of `network`. `symmetric` means that both twin instances have been treated alike so far,
/// so only one of each pair of mirrored partitions needs to be tried.
std::optional<Found> explore(Search& search, Network network, bool symmetric) {
  current.network = &network;
  try {
    const auto view = network.run();
    if (!view) {
      ++search.schedules;
      search.steps += network.steps();
      return std::nullopt;
    }
    for (Sides sides = 0; sides < kSidesCount; ++sides) {
      if (symmetric && mirrored(sides) < sides) continue;
      Network branch = network;
      branch.split(*view, sides);
      if (auto found = explore(search, std::move(branch), symmetric && mirrored(sides) == sides)) return found;
    }
    return std::nullopt;
  } catch (const simulation::Violation& violation) {
    return Found{violation.property, violation.what(), network.splits()};
  }
}

std::optional<Found> play(Search& search, const std::vector<unsigned>& splits) {
  Network network(search.setup);
  current.network = &network;
  try {
    while (const auto view = network.run()) network.split(*view, static_cast<Sides>(splits.at(view->value - 1)));
    ++search.schedules;
    search.steps += network.steps();
    return std::nullopt;
  } catch (const simulation::Violation& violation) {
    return Found{violation.property, violation.what(), network.splits()};
  }
}

void print(const Found& found, const Arguments& arguments, std::size_t place) {
  std::printf("%s\n", found.what.c_str());
  for (std::size_t view = 1; view <= found.splits.size(); ++view)
    std::printf("  view %zu: %s\n", view, describe(found.splits[view - 1]).c_str());
  std::printf("  with a trace: %s\n", replay(arguments, place, found.splits).c_str());
}

/// Returns the exit code: 0 if the expected violation was found, or if none was expected and none was found.
int run(const Arguments& arguments) {
  const bool replays = !arguments.splits.empty();
  const std::uint64_t depth = replays ? arguments.splits.size() : arguments.depth;
  std::uint64_t schedules = 0;
  std::uint64_t steps = 0;
  for (std::size_t place = 0; place < kValidators; ++place) {
    if (arguments.place && *arguments.place != place) continue;
    const Setup setup(place, depth, arguments.proposals_pass, replays, arguments.expect);
    Search search{setup};
    current = {&arguments, place, nullptr};
    const auto found = replays ? play(search, arguments.splits) : explore(search, Network(setup), true);
    schedules += search.schedules;
    steps += search.steps;
    if (found) {
      print(*found, arguments, place);
      return found->property == arguments.expect ? 0 : 1;
    }
    std::printf("twin leads views %zu mod 4: %llu schedules so far\n", place,
                static_cast<unsigned long long>(schedules));
    std::fflush(stdout);
  }
  std::printf("depth %llu: %llu schedules, %llu steps, no violation\n", static_cast<unsigned long long>(depth),
              static_cast<unsigned long long>(schedules), static_cast<unsigned long long>(steps));
  return arguments.expect.empty() ? 0 : 1;
}

}  // namespace
}  // namespace kimberlite::twins

int main(int argc, char** argv) {
  CLI::App app{"Explores all network partition schedules for four validators, one of which runs as two twins."};
  kimberlite::twins::Arguments arguments;
  app.add_option("--depth", arguments.depth, "Number of views with a partition")
      ->check(CLI::Range(1, 10))
      ->capture_default_str();
  app.add_option("--twin-place", arguments.place,
                 "Only explore schedules in which the twin leads the views with this remainder modulo 4")
      ->check(CLI::Range(0, 3));
  app.add_flag("--proposals-pass", arguments.proposals_pass,
               "Let proposals cross partitions, which then delay only votes and certificates");
  app.add_option("--replay", arguments.splits,
                 "Trace one schedule, given as one partition number per view (instead of --depth)")
      ->delimiter(',')
      ->check(CLI::Range(0, 15));
  app.add_option("--expect", arguments.expect,
                 "Check only this property, and succeed if it is violated (for deliberately broken rules)");
  CLI11_PARSE(app, argc, argv);
  kimberlite::simulation::explain_abort("twins", kimberlite::twins::current_run);
  return kimberlite::twins::run(arguments);
}
