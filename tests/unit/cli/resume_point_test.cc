// Tests resumed audits (`audit --keep`): they report the same as a full audit, detect forks, and ignore a damaged
// resume file. HTTP is not covered.
#include "cli/audit/resume_point.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <tuple>

#include "cli/audit/audit.h"
#include "cli/home/files.h"
#include "cli/witness/fork_file.h"
#include "kimberlite/v1/genesis.pb.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class ResumePointTest : public ::testing::Test {
 protected:
  static Result<AuditReport> try_audit(const TestLog& log, const std::filesystem::path& resume_file) {
    const TemporaryFolder copy;
    log.write(copy.path());
    const auto tiles = test::must(open_tiles(copy.path().string(), 0));
    return audit_log(**tiles, log.genesis(), [](std::uint64_t, std::uint64_t) {}, nullptr, resume_file);
  }
  AuditReport audit(const TestLog& log) { return *test::must(try_audit(log, resume_file_)); }
  static AuditReport audit_all(const TestLog& log) { return *test::must(try_audit(log, {})); }
  std::string resume_file_bytes() { return *test::must(read_file(resume_file_)); }

  const TemporaryFolder folder_;
  const std::filesystem::path resume_file_ = folder_.path() / "audit.keep";
};

TestLog two_block_log() {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'700'000'000)});
  log.add_block({log.issue("BW-0000001")});
  return log;
}

void expect_same(const AuditReport& report, const AuditReport& full) {
  EXPECT_EQ(report.size, full.size);
  EXPECT_EQ(report.log_root, full.log_root);
  EXPECT_EQ(report.state_root, full.state_root);
  EXPECT_EQ(report.signers, full.signers);
  EXPECT_EQ(report.signers_needed, full.signers_needed);
  EXPECT_EQ(report.epoch, full.epoch);
  EXPECT_EQ(report.envelopes, full.envelopes);
  EXPECT_EQ(report.blocks, full.blocks);
  EXPECT_EQ(report.last_block_time_ms, full.last_block_time_ms);
  EXPECT_EQ(report.tiles, full.tiles);
  EXPECT_EQ(report.certificates, full.certificates);
  EXPECT_EQ(report.finding_count, full.finding_count);
}

TEST_F(ResumePointTest, ResumedAuditMatchesFullAudit) {
  TestLog log = two_block_log();
  EXPECT_EQ(audit(log).continued_from, LogSize{});
  std::size_t verified = log.leaves().size();
  // Grow the log within a bundle, not at all, to the end of a bundle, and by several bundles.
  for (const std::size_t leaves : {10U, 10U, 256U, 700U}) {
    if (leaves == 10U && verified < leaves) log.add_block({log.sign(test::office_key("BW"), test::ship("BW-0000001"))});
    while (log.leaves().size() < leaves) log.add_block({});
    const AuditReport report = audit(log);
    EXPECT_EQ(report.continued_from.value, verified);
    EXPECT_THAT(report.resume_file_error, IsEmpty());
    expect_same(report, audit_all(log));
    verified = log.leaves().size();
  }
}

TEST_F(ResumePointTest, DetectsReplayOfPreviouslyAuditedEnvelope) {
  TestLog log(test_genesis());
  const std::string envelope = log.advance_clock(1'167'700'000'000);
  log.add_block({envelope});
  audit(log);
  const std::string before = resume_file_bytes();
  log.add_block({envelope}, true);
  const AuditReport report = audit(log);
  ASSERT_EQ(report.finding_count, 1U);
  EXPECT_EQ(report.findings.front().reason, Reason::ENVELOPE_REPLAYED);
  EXPECT_EQ(report.findings.front().place, "leaf 2");
  EXPECT_EQ(resume_file_bytes(), before) << "an audit with findings saves no resume point";
}

TEST_F(ResumePointTest, DetectsForkBeforeResumePoint) {
  audit(two_block_log());
  const std::string before = resume_file_bytes();
  for (const int more_blocks : {0, 2, 3, 300}) {
    TestLog other(test_genesis());
    other.add_block({other.advance_clock(1'167'800'000'000)});
    for (int block = 0; block < more_blocks; ++block) other.add_block({});
    const AuditReport report = audit(other);
    ASSERT_EQ(report.finding_count, 1U);
    EXPECT_EQ(report.findings.front().reason, Reason::LOG_INCONSISTENT);
    EXPECT_THAT(report.findings.front().found, HasSubstr(std::string(kSplitViewFolder)));
    EXPECT_EQ(resume_file_bytes(), before);
  }
}

TestLog forked_log(int empty_blocks) {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'800'000'000)});
  for (int block = 0; block < empty_blocks; ++block) log.add_block({});
  return log;
}

TEST_F(ResumePointTest, RemembersLogAfterFileIsDamagedOrReplaced) {
  audit(two_block_log());
  ASSERT_TRUE(replace_file(resume_file_, resume_file_bytes().substr(0, 100)));
  EXPECT_TRUE(audit(forked_log(5)).findings.at(0).is_fork);
  v1::Genesis other = *test_genesis().genesis;
  other.set_network_name("kimberlite.example/other");
  TestLog foreign(test::document_of(other));
  foreign.add_block({});
  EXPECT_EQ(audit(foreign).finding_count, 0U);
  EXPECT_TRUE(audit(forked_log(0)).findings.at(0).is_fork);
}

// Release 0.4.0 wrote the same file, but no folder.
TEST_F(ResumePointTest, FileWithoutItsHashesStillCounts) {
  audit(two_block_log());
  ASSERT_GT(std::filesystem::remove_all(resume_file_.string() + ".seen"), 0U);
  EXPECT_THAT(test::error_of(try_audit(forked_log(0), resume_file_)).message.text(), HasSubstr("cannot be compared"));
  EXPECT_TRUE(audit(forked_log(5)).findings.at(0).is_fork);
  std::ignore = test::must(verify_fork_file(*read_file(fork_files(folder_.path()).at(0))));
  EXPECT_EQ(audit(two_block_log()).continued_from, LogSize{4});
  EXPECT_TRUE(audit(forked_log(0)).findings.at(0).is_fork);
}

TEST_F(ResumePointTest, IgnoresDamagedFile) {
  const TestLog log = two_block_log();
  audit(log);
  const std::string good = resume_file_bytes();
  const std::size_t first_line = good.find('\n');
  for (std::size_t at = first_line; at < good.size(); at += 97) {
    for (const bool cut : {true, false}) {
      SCOPED_TRACE(std::to_string(at) + (cut ? " cut" : " altered"));
      std::string bad = good.substr(0, cut ? at + 1 : good.size());
      if (!cut) bad[at] = static_cast<char>(bad[at] ^ 1);
      ASSERT_TRUE(replace_file(resume_file_, bad));
      const AuditReport report = audit(log);
      EXPECT_EQ(report.continued_from, LogSize{});
      EXPECT_THAT(report.resume_file_error, HasSubstr(std::string(kDamagedFileMessage)));
      EXPECT_EQ(report.finding_count, 0U);
      EXPECT_EQ(resume_file_bytes(), good) << "the full audit saves a new resume point";
    }
  }
}

TEST_F(ResumePointTest, IgnoresFileOfAnotherNetworkOrLongerLog) {
  TestLog log = two_block_log();
  const TestLog shorter = two_block_log();
  log.add_block({});
  audit(log);
  const std::string before = resume_file_bytes();
  EXPECT_THAT(audit(shorter).resume_file_error, HasSubstr("only"));
  EXPECT_EQ(resume_file_bytes(), before) << "the resume point never moves backwards";
  v1::Genesis other = *test_genesis().genesis;
  other.set_network_name("kimberlite.example/other");
  TestLog foreign(test::document_of(other));
  foreign.add_block({});
  EXPECT_THAT(audit(foreign).resume_file_error, HasSubstr("chain id"));
}

TEST_F(ResumePointTest, DoesNotOverwriteUnrelatedFile) {
  ASSERT_TRUE(replace_file(resume_file_, "Dear diary"));
  EXPECT_EQ(test::error_of(try_audit(two_block_log(), resume_file_)).reason, Reason::BAD_REQUEST);
  EXPECT_EQ(resume_file_bytes(), "Dear diary");
}

}  // namespace
}  // namespace kimberlite::cli
