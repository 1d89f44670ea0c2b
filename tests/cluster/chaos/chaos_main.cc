// chaos: injects one fault after another into a loaded network of real daemons, and checks the recorded history.
//
// Exit status: 0 if no violation was found, 1 if one was, 2 if the run could not be set up. Not covered: Byzantine
// validators (see tests/simulation) and multiple hosts.
#include <CLI/CLI.hpp>
#include <cstdio>
#include <exception>
#include <map>
#include <string>
#include <vector>

#include "tests/cluster/chaos/campaign.h"
#include "tests/cluster/harness/test_process.h"
#include "tests/world/full_run.h"

namespace kimberlite::chaos {
namespace {

constexpr std::uint64_t kCyclesDefault = 20;

struct Arguments {
  TestbedOptions testbed;
  CampaignOptions campaign;
  bool list = false;
};

int list_kinds() {
  for (const auto& kind : fault_kinds())
    std::printf("%-16s %s\n", std::string(kind.name).c_str(), std::string(kind.meaning).c_str());
  return 0;
}

const char* name_of(NetworkKind kind) {
  return kind == NetworkKind::kAuto ? "auto" : kind == NetworkKind::kRelay ? "relay" : "namespaces";
}

/// Returns the command line that reproduces this run's random choices.
std::string command(const Arguments& arguments) {
  std::string text = "chaos --nodes " + std::to_string(arguments.testbed.nodes) + " --seed " +
                     std::to_string(arguments.testbed.seed) + " --network " + name_of(arguments.testbed.network);
  if (arguments.campaign.cycles > 0) text += " --cycles " + std::to_string(arguments.campaign.cycles);
  if (arguments.campaign.seconds > 0) text += " --seconds " + std::to_string(arguments.campaign.seconds);
  if (arguments.campaign.hold_seconds_max != kHoldSecondsMaxDefault)
    text += " --hold-seconds-max " + std::to_string(arguments.campaign.hold_seconds_max);
  if (arguments.campaign.is_light) text += " --light";
  if (arguments.campaign.require) text += " --require";
  if (!arguments.testbed.previous.empty()) text += " --previous " + arguments.testbed.previous;
  for (const auto& kind : arguments.campaign.kinds)
    text += (&kind == arguments.campaign.kinds.data() ? " --kinds " : ",") + kind;
  return text;
}

int run(const Arguments& arguments) {
  Testbed testbed(arguments.testbed);
  std::printf("%s\n%s, disks: %s\n", command(arguments).c_str(),
              testbed.links().has_packets() ? "a network namespace for each node, connected by a simulated switch"
                                            : ("relay on loopback (" + testbed.why_no_namespaces() + ")").c_str(),
              testbed.why_no_disks().empty() ? "an ext4 file system for each node" : testbed.why_no_disks().c_str());
  std::fflush(stdout);
  const Report report = Campaign(testbed, arguments.campaign).run();
  std::printf("\n%s", format_report(report).c_str());
  if (report.violations() == 0) return 0;
  std::printf("to repeat this sequence of faults: %s\n", command(arguments).c_str());
  return 1;
}

int main_with(int argc, char** argv) {
  std::vector<std::string> names;
  for (const auto& kind : fault_kinds()) names.emplace_back(kind.name);
  const std::map<std::string, NetworkKind> networks{
      {"auto", NetworkKind::kAuto}, {"namespaces", NetworkKind::kNamespaces}, {"relay", NetworkKind::kRelay}};
  CLI::App app{
      "Injects faults into a network of real daemons, one at a time, and checks the responses to its clients."};
  Arguments arguments;
  app.add_option("--nodes", arguments.testbed.nodes, "Number of validators")->check(CLI::Range(4, 16));
  app.add_option("--cycles", arguments.campaign.cycles,
                 "Number of faults to inject (default: 20, unless --seconds is set)");
  app.add_option("--seconds", arguments.campaign.seconds, "Stop injecting faults after this many seconds");
  app.add_option("--seed", arguments.testbed.seed,
                 "Random seed that selects the faults, their targets and their timing");
  app.add_option("--kinds", arguments.campaign.kinds, "Inject only these kinds of fault (comma-separated)")
      ->delimiter(',')
      ->check(CLI::IsMember(names));
  app.add_option("--previous", arguments.testbed.previous,
                 "Earlier build of kimberlited, which every node runs until the fault `upgrade` replaces it")
      ->check(CLI::ExistingFile);
  app.add_option("--network", arguments.testbed.network,
                 "How nodes are connected; auto uses network namespaces if permitted, otherwise a relay")
      ->transform(CLI::CheckedTransformer(networks));
  app.add_option("--hold-seconds-max", arguments.campaign.hold_seconds_max,
                 "Maximum duration of a fault; long faults such as pause-long last exactly this long")
      ->check(CLI::Range(1, 300))
      ->capture_default_str();
  app.add_flag(
      "--light", arguments.campaign.is_light,
      "Run the clients at the full rate only around the start and the end of a fault, unless KIMBERLITE_FULL is set");
  app.add_flag("--require", arguments.campaign.require, "Exit with status 2 instead of skipping a kind of fault")
      ->envname("KIMBERLITE_REQUIRE_FAULTS");
  app.add_flag("--list", arguments.list, "List all kinds of fault and exit");
  CLI11_PARSE(app, argc, argv);
  if (arguments.list) return list_kinds();
  arguments.campaign.seed = arguments.testbed.seed;
  if (test::is_full_run()) arguments.campaign.is_light = false;
  if (arguments.campaign.cycles == 0 && arguments.campaign.seconds == 0) arguments.campaign.cycles = kCyclesDefault;
  try {
    return run(arguments);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "chaos: %s\n", error.what());
    return 2;
  }
}

}  // namespace
}  // namespace kimberlite::chaos

int main(int argc, char** argv) {
  kimberlite::cluster::prepare_test_process();
  return kimberlite::chaos::main_with(argc, argv);
}
