// Tests resumed audits (`audit --keep`): they report the same as a full audit, detect forks, and ignore a damaged
// resume file. HTTP is not covered.
#include "cli/audit/kept_place.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/audit/audit.h"
#include "cli/home/files.h"
#include "kimberlite/v1/genesis.pb.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class KeptPlaces : public ::testing::Test {
 protected:
  static Result<AuditReport> try_audit(const TestLog& log, const std::filesystem::path& keep) {
    const TemporaryFolder copy;
    log.write(copy.path());
    const auto tiles = test::must(open_tiles(copy.path().string(), 0));
    return audit_log(**tiles, log.genesis(), [](std::uint64_t, std::uint64_t) {}, nullptr, keep);
  }
  AuditReport audit(const TestLog& log) { return *test::must(try_audit(log, keep_)); }
  static AuditReport audit_all(const TestLog& log) { return *test::must(try_audit(log, {})); }
  std::string kept() { return *test::must(read_file(keep_)); }

  const TemporaryFolder folder_;
  const std::filesystem::path keep_ = folder_.path() / "audit.keep";
};

TestLog begun() {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'700'000'000)});
  log.add_block({log.issue("BW-0000001")});
  return log;
}

void expect_same(const AuditReport& report, const AuditReport& whole) {
  EXPECT_EQ(report.size, whole.size);
  EXPECT_EQ(report.log_root, whole.log_root);
  EXPECT_EQ(report.state_root, whole.state_root);
  EXPECT_EQ(report.signers, whole.signers);
  EXPECT_EQ(report.signers_needed, whole.signers_needed);
  EXPECT_EQ(report.epoch, whole.epoch);
  EXPECT_EQ(report.envelopes, whole.envelopes);
  EXPECT_EQ(report.blocks, whole.blocks);
  EXPECT_EQ(report.last_block_time_ms, whole.last_block_time_ms);
  EXPECT_EQ(report.tiles, whole.tiles);
  EXPECT_EQ(report.certificates, whole.certificates);
  EXPECT_EQ(report.finding_count, whole.finding_count);
}

TEST_F(KeptPlaces, ResumedAuditMatchesFullAudit) {
  TestLog log = begun();
  EXPECT_EQ(audit(log).continued_from, LogSize{});
  std::size_t verified = log.leaves().size();
  // Grow the log within a bundle, not at all, to the end of a bundle, and by several bundles.
  for (const std::size_t leaves : {10U, 10U, 256U, 700U}) {
    if (leaves == 10U && verified < leaves) log.add_block({log.sign(test::office_key("BW"), test::ship("BW-0000001"))});
    while (log.leaves().size() < leaves) log.add_block({});
    const AuditReport report = audit(log);
    EXPECT_EQ(report.continued_from.value, verified);
    EXPECT_THAT(report.keep_refused, IsEmpty());
    expect_same(report, audit_all(log));
    verified = log.leaves().size();
  }
}

TEST_F(KeptPlaces, DetectsReplayOfPreviouslyAuditedEnvelope) {
  TestLog log(test_genesis());
  const std::string envelope = log.advance_clock(1'167'700'000'000);
  log.add_block({envelope});
  audit(log);
  const std::string before = kept();
  log.add_block({envelope}, true);
  const AuditReport report = audit(log);
  ASSERT_EQ(report.finding_count, 1U);
  EXPECT_EQ(report.findings.front().reason, Reason::ENVELOPE_REPLAYED);
  EXPECT_EQ(report.findings.front().place, "leaf 2");
  EXPECT_EQ(kept(), before) << "an audit that finds something leaves no place";
}

TEST_F(KeptPlaces, DetectsForkBeforeResumePoint) {
  audit(begun());
  const std::string before = kept();
  for (const int more_blocks : {3, 300}) {
    TestLog other(test_genesis());
    other.add_block({other.advance_clock(1'167'800'000'000)});
    for (int block = 0; block < more_blocks; ++block) other.add_block({});
    const AuditReport report = audit(other);
    ASSERT_EQ(report.finding_count, 1U);
    EXPECT_EQ(report.findings.front().reason, Reason::LOG_INCONSISTENT);
    EXPECT_THAT(report.findings.front().found, HasSubstr(std::string(kSplitViewFolder)));
    EXPECT_EQ(kept(), before);
  }
}

TEST_F(KeptPlaces, IgnoresDamagedFile) {
  const TestLog log = begun();
  audit(log);
  const std::string good = kept();
  const std::size_t first_line = good.find('\n');
  for (std::size_t at = first_line; at < good.size(); at += 97) {
    for (const bool cut : {true, false}) {
      SCOPED_TRACE(std::to_string(at) + (cut ? " cut" : " altered"));
      std::string bad = good.substr(0, cut ? at + 1 : good.size());
      if (!cut) bad[at] = static_cast<char>(bad[at] ^ 1);
      ASSERT_TRUE(replace_file(keep_, bad));
      const AuditReport report = audit(log);
      EXPECT_EQ(report.continued_from, LogSize{});
      EXPECT_THAT(report.keep_refused, HasSubstr(std::string(kDamaged)));
      EXPECT_EQ(report.finding_count, 0U);
      EXPECT_EQ(kept(), good) << "the whole audit leaves its own";
    }
  }
}

TEST_F(KeptPlaces, IgnoresFileOfAnotherNetworkOrLongerLog) {
  TestLog log = begun();
  const TestLog shorter = begun();
  log.add_block({});
  audit(log);
  const std::string before = kept();
  EXPECT_THAT(audit(shorter).keep_refused, HasSubstr("only"));
  EXPECT_EQ(kept(), before) << "it is never set back";
  v1::Genesis other = *test_genesis().genesis;
  other.set_network_name("kimberlite.example/other");
  TestLog foreign(test::document_of(other));
  foreign.add_block({});
  EXPECT_THAT(audit(foreign).keep_refused, HasSubstr("chain id"));
}

TEST_F(KeptPlaces, DoesNotOverwriteUnrelatedFile) {
  ASSERT_TRUE(replace_file(keep_, "Dear diary"));
  EXPECT_EQ(test::error_of(try_audit(begun(), keep_)).reason, Reason::BAD_REQUEST);
  EXPECT_EQ(kept(), "Dear diary");
}

}  // namespace
}  // namespace kimberlite::cli
