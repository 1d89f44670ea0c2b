// Tests the monitor on hand-built logs in folders. The cluster tests cover HTTP, signals and changes of validators.
#include <absl/cleanup/cleanup.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>
#include <sstream>

#include "cli/monitor/log_watch.h"
#include "cli/run.h"
#include "cli/witness/fork_file.h"
#include "proto/base/files.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;
using testing::HasSubstr;

/// Runs before each request to a folder, and can delay it or make it fail.
using RequestHook = std::function<Result<void>(const std::string& path)>;

struct HookedTiles final : TileSource {
  HookedTiles(fs::path from, RequestHook before) : folder(std::move(from)), hook(std::move(before)) {}
  Result<std::string> get(const std::string& path) override {
    if (hook) TRY(hook(path));
    return read_file(folder / path);
  }
  [[nodiscard]] std::string name() const override { return folder.string(); }

  fs::path folder;
  RequestHook hook;
};

class Monitor : public testing::Test {
 protected:
  Monitor() {
    log.add_block({log.advance_clock(1'167'700'000'000)});
    grow(1);
  }
  [[nodiscard]] fs::path at(const std::string& name) const { return folder.path() / name; }
  void grow(int blocks) {
    for (int block = 0; block < blocks; ++block) log.add_block({});
    log.write(at("a"));
    log.write(at("b"));
  }
  ExitCode once() {
    std::ostringstream out;
    const ExitCode code =
        run({"--json", "--home", folder.path(), "monitor", "--once", "--grace", "0", "--state", at("state"),
             "--fingerprint", log.genesis().chain_id.hex(), "--tiles", at("a"), "--tiles", at("b")},
            out, out);
    output = out.str();
    return code;
  }
  [[nodiscard]] MonitoredSource source(const std::string& name, const RequestHook& hook = {}) const {
    return {name, [path = at(name), hook](bool) -> Result<std::unique_ptr<TileSource>> {
              return std::make_unique<HookedTiles>(path, hook);
            }};
  }
  LogWatch watch_of(const std::vector<MonitoredSource>& sources) {
    return {*test::must(LogMemory::open({at("state/log"), at("state")}, log.genesis())), log.genesis(), at("state"),
            sources, 1h};
  }
  static RoundObservations round_of(LogWatch& watch, LogWatch::Clock::duration wait_max = 1min) {
    watch.start_checks();
    return watch.collect(wait_max);
  }

  TemporaryFolder folder;
  TestLog log{test_genesis()};
  std::string output;
};

TEST_F(Monitor, ForkHasOneFileAndLastsWhileThatIsThere) {
  ASSERT_EQ(once(), ExitCode::kOk) << output;
  TestLog forked(test_genesis());
  for (const int blocks : {5, 300, 300}) {
    for (int block = 0; block < blocks; ++block) forked.add_block({});
    forked.write(at("b"));
    EXPECT_EQ(once(), ExitCode::kVerificationFailed);
    ASSERT_EQ(fork_files(at("state")).size(), 1U) << output;
  }
  grow(1);
  EXPECT_EQ(once(), ExitCode::kVerificationFailed);
  EXPECT_THAT(output, HasSubstr(R"("event":"alert","alert":"fork")"));
  fs::remove(fork_files(at("state")).front());
  EXPECT_EQ(once(), ExitCode::kOk);
  EXPECT_THAT(output, HasSubstr(R"("event":"resolved","alert":"fork")"));
}

TEST_F(Monitor, ReportsBrokenRuleInLaterRun) {
  log.add_block({log.issue("BW-0000001")});
  grow(300);
  ASSERT_EQ(once(), ExitCode::kOk) << output;
  log.add_block({log.issue("BW-0000001")}, true);
  grow(1);
  fs::remove(at("a/tile/entries/000"));  // The audit must continue after this bundle.
  fs::remove(at("b/tile/entries/000"));
  EXPECT_EQ(once(), ExitCode::kVerificationFailed);
  EXPECT_THAT(output, testing::AllOf(HasSubstr("audit_failed"), HasSubstr("DUPLICATE_NUMBER")));
}

TEST_F(Monitor, BlamesAlteredEntriesOnSourceAndAuditsFromAnother) {
  std::string bundle = *test::must(read_file(at("a/tile/entries/000.p/3")));
  bundle[20] ^= 1;
  ASSERT_TRUE(replace_file(at("a/tile/entries/000.p/3"), bundle));
  EXPECT_EQ(once(), ExitCode::kVerificationFailed);
  EXPECT_THAT(output, testing::AllOf(HasSubstr(R"("alerts":["invalid"])"), HasSubstr(R"("audited_size":3)")));
}

TEST_F(Monitor, ReportsLostAccessOnlyAfterAnAudit) {
  ASSERT_EQ(once(), ExitCode::kOk) << output;
  fs::remove_all(at("a/tile/entries"));
  fs::remove_all(at("b/tile/entries"));
  EXPECT_EQ(once(), ExitCode::kPartlyDone);
  EXPECT_THAT(output, HasSubstr(R"("alerts":["audit_stopped"])"));
  fs::remove_all(at("state/audit"));
  EXPECT_EQ(once(), ExitCode::kOk);
  EXPECT_THAT(output, HasSubstr(R"("mode":"hashes_only")"));
}

TEST_F(Monitor, RestartsWithoutSourcesButNotWithoutItsMemory) {
  ASSERT_EQ(once(), ExitCode::kOk) << output;
  fs::remove_all(at("a"));
  fs::remove_all(at("b"));
  EXPECT_EQ(once(), ExitCode::kUnreachable);
  EXPECT_THAT(output, HasSubstr(R"("log_size":3)"));
  grow(1);
  fs::remove_all(at("state/log"));
  EXPECT_EQ(once(), ExitCode::kUsage);
  ASSERT_TRUE(replace_file(at("state/monitor.json"), "{}"));
  EXPECT_EQ(once(), ExitCode::kUsage);
  EXPECT_THAT(output, HasSubstr("monitor.json"));
}

TEST_F(Monitor, ReadsOnlyNewTilesAndContinuesInterruptedAudit) {
  std::set<std::string> requested;
  std::string refused = "tile/entries/001";
  LogWatch watch = watch_of({source("a", [&](const std::string& path) -> Result<void> {
    requested.insert(path);
    if (path == refused) return fail(Reason::UNAVAILABLE, path, "refused");
    return {};
  })});
  EXPECT_EQ(round_of(watch).audit.size.value, 3U);
  grow(252);
  log.add_block({log.issue("BW-0000001"), log.issue("BW-0000002")});  // spans two bundles
  grow(300);
  EXPECT_EQ(round_of(watch).audit.mode, AuditObservation::Mode::kHashesOnly);
  refused = "tile/entries/000";
  EXPECT_EQ(round_of(watch).audit.size.value, 558U);
  requested.clear();
  grow(1);
  EXPECT_EQ(round_of(watch).audit.size.value, 559U);
  EXPECT_THAT(requested, testing::ElementsAre("checkpoint", "epochs", "tile/0/002.p/47", "tile/1/000.p/2",
                                              "tile/entries/002.p/47"));
}

TEST_F(Monitor, SourceThatHangsOnTileDoesNotDelayOthers) {
  std::promise<void> hanging;
  std::promise<void> release;
  const auto hang = [&, released = release.get_future().share()](const std::string& path) -> Result<void> {
    if (path != "tile/0/000.p/3") return {};
    hanging.set_value();
    released.wait();
    return {};
  };
  const auto follow = [is_hanging = hanging.get_future().share()](const std::string&) -> Result<void> {
    is_hanging.wait();
    return {};
  };
  LogWatch watch = watch_of({source("a", hang), source("b", follow)});
  const absl::Cleanup end_hang = [&] { release.set_value(); };
  RoundObservations seen;
  for (int round = 0; round < 3000 && seen.audit.size.value == 0; ++round) seen = round_of(watch, 10ms);
  EXPECT_EQ(seen.audit.size.value, 3U);
  EXPECT_EQ(seen.sources["a"].outcome, SourceObservation::Outcome::kPending);
}

TEST_F(Monitor, ErrorResponseIsNeitherForkNorFaultOfDisk) {
  const auto failing = [](Reason reason) {
    return [reason](const std::string& path) -> Result<void> {
      if (path.starts_with("tile/")) return fail(reason, "", "one\ntwo");
      return {};
    };
  };
  LogWatch watch = watch_of({source("a", failing(Reason::LOG_INCONSISTENT)), source("b", failing(Reason::STORE_IO))});
  const RoundObservations seen = round_of(watch);
  for (const auto& [name, observation] : seen.sources) {
    EXPECT_EQ(observation.outcome, SourceObservation::Outcome::kSilent);
    EXPECT_FALSE(observation.problem.text().contains('\n'));
  }
  EXPECT_FALSE(watch.disk_error());
}

}  // namespace
}  // namespace kimberlite::cli
