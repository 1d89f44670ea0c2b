// Tests the audit and the mirror on hand-built logs. A valid log passes, any flipped byte is located, and each replay
// check fails on a log that violates only that rule. The cluster tests cover HTTP.
#include "cli/audit/audit.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "cli/audit/mirror.h"
#include "cli/home/files.h"
#include "cli/witness/fork_file.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/log/tile_path.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;
using ::testing::UnorderedElementsAre;

/// A tile source that holds a log's files in memory, so that tests can quickly alter them.
class MemoryTiles : public TileSource {
 public:
  explicit MemoryTiles(const std::filesystem::path& folder) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder))
      if (entry.is_regular_file())
        files[std::filesystem::relative(entry.path(), folder).string()] = *read_file(entry.path());
  }
  Result<std::string> get(const std::string& path) override {
    (announced.erase(path) > 0 ? prefetched : unannounced).push_back(path);
    const auto found = files.find(path);
    return found == files.end() ? fail(Reason::NOT_FOUND, path, "no such file") : Result<std::string>(found->second);
  }
  void prefetch(const std::string& path) override { announced.insert(path); }
  [[nodiscard]] std::string name() const override { return "memory"; }

  std::map<std::string, std::string> files;
  std::set<std::string> announced;
  std::vector<std::string> prefetched;
  std::vector<std::string> unannounced;  ///< each costs a round trip
};

MemoryTiles tiles_of(const TestLog& log) {
  const TemporaryFolder folder;
  log.write(folder.path());
  return MemoryTiles(folder.path());
}

AuditReport audit(TileSource& tiles, const GenesisDocument& genesis) {
  auto report = audit_log(tiles, genesis, [](std::uint64_t, std::uint64_t) {});
  EXPECT_TRUE(report.has_value()) << report.error().to_string();
  return std::move(*report);
}

/// Returns a log of four blocks: a clock advance, an issue, a shipment and an empty block.
TestLog small_log() {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'700'000'000)});
  log.add_block({log.issue("BW-0000001")});
  log.add_block({log.sign(test::office_key("BW"), test::ship("BW-0000001"))});
  log.add_block({});
  return log;
}

/// Returns a log of 330 leaves, which needs two level-0 tiles.
TestLog long_log() {
  TestLog log(test_genesis());
  std::int64_t time_ms = 1'167'620'000'000;
  for (int block = 0; block < 30; ++block) {
    std::vector<std::string> envelopes;
    for (int envelope = 0; envelope < 10; ++envelope) envelopes.push_back(log.advance_clock(time_ms += 1000));
    log.add_block(envelopes);
  }
  return log;
}

TEST(Audit, AcceptsValidLog) {
  const TestLog log = small_log();
  MemoryTiles tiles = tiles_of(log);
  const AuditReport report = audit(tiles, log.genesis());
  EXPECT_EQ(report.finding_count, 0U) << report.findings.front().found;
  EXPECT_EQ(report.size.value, log.leaves().size());
  EXPECT_EQ(report.blocks, 4U);
  EXPECT_EQ(report.envelopes, 3U);
  EXPECT_EQ(report.state_root, log.state().root());
  EXPECT_EQ(report.signers_needed, 2U);
  EXPECT_EQ(report.signers, (std::vector<std::string>{"AE", "BW", "EC", "IN"}));
  EXPECT_EQ(report.certificates, (std::map<std::string, std::uint64_t>{{"shipped", 1}}));
}

/// Returns the index of the leaf that contains byte `offset` of the first bundle, counting its length prefix.
std::size_t leaf_at(const TestLog& log, std::size_t offset) {
  std::size_t leaf = 0;
  for (std::size_t begin = 0; leaf < log.leaves().size(); ++leaf) {
    begin += 2 + log.leaves()[leaf].size();
    if (offset < begin) break;
  }
  return leaf;
}

TEST(Audit, LocatesEveryFlippedByte) {
  const TestLog log = small_log();
  MemoryTiles tiles = tiles_of(log);
  // Use the minimum number of signatures. An altered signature line is ignored as unknown, so it must leave too few.
  tiles.files["checkpoint"] = log.checkpoint({"BW", "EC"});
  std::size_t flipped = 0;
  for (auto& [path, bytes] : tiles.files) {
    // The genesis document is compared as a whole, so a sample of its bytes is enough.
    const std::size_t step = path == "genesis.json" ? 97 : 1;
    for (std::size_t offset = 0; offset < bytes.size(); offset += step) {
      const char kept = bytes[offset];
      bytes[offset] = static_cast<char>(kept ^ (1 << (offset % 8)));
      const AuditReport report = audit(tiles, log.genesis());
      bytes[offset] = kept;
      ++flipped;
      ASSERT_GT(report.finding_count, 0U) << path << " byte " << offset;
      const Finding& finding = report.findings.front();
      const std::string where = path + " byte " + std::to_string(offset) + ": " + finding.link + ", " + finding.place;
      if (path == "checkpoint") {
        ASSERT_EQ(finding.link, "checkpoint") << where;
      } else if (path == "genesis.json") {
        ASSERT_EQ(finding.link, "genesis") << where;
      } else if (path.starts_with("tile/entries/")) {
        ASSERT_EQ(finding.link, "entry bundle") << where;
        ASSERT_THAT(finding.place, HasSubstr("leaf " + std::to_string(leaf_at(log, offset)))) << where;
        ASSERT_THAT(finding.place, HasSubstr(path)) << where;
      } else {
        ASSERT_EQ(finding.link, "hash tile") << where;
        ASSERT_EQ(finding.place, path + " hash " + std::to_string(offset / Digest::kSize)) << where;
      }
      ASSERT_FALSE(finding.cause.empty());
    }
  }
  EXPECT_GT(flipped, 1500U);
}

TEST(Audit, LocatesAlterationsOnEveryTileLevel) {
  const TestLog log = long_log();
  ASSERT_EQ(tile_levels(LogSize{log.leaves().size()}), 2U);
  MemoryTiles tiles = tiles_of(log);
  EXPECT_EQ(audit(tiles, log.genesis()).finding_count, 0U);
  for (const std::string path : {"tile/0/000", "tile/0/001.p/74", "tile/1/000.p/1"}) {
    ASSERT_TRUE(tiles.files.contains(path)) << path;
    std::string& bytes = tiles.files[path];
    const std::size_t offset = bytes.size() - 5;
    bytes[offset] ^= 0x10;
    const AuditReport report = audit(tiles, log.genesis());
    bytes[offset] ^= 0x10;
    ASSERT_EQ(report.finding_count, 1U) << path;
    EXPECT_EQ(report.findings.front().place, path + " hash " + std::to_string(offset / Digest::kSize));
  }
  std::string& bundle = tiles.files["tile/entries/001.p/74"];
  bundle[bundle.size() / 2] ^= 0x01;
  const AuditReport report = audit(tiles, log.genesis());
  ASSERT_EQ(report.finding_count, 1U);
  EXPECT_THAT(report.findings.front().place, HasSubstr("in tile/entries/001.p/74"));
}

TEST(Audit, PrefetchesEverythingButTheCheckpoint) {
  const TestLog log = long_log();
  MemoryTiles tiles = tiles_of(log);
  EXPECT_EQ(audit(tiles, log.genesis()).finding_count, 0U);
  EXPECT_THAT(tiles.unannounced, UnorderedElementsAre("checkpoint"));
  EXPECT_THAT(tiles.announced, ::testing::IsEmpty());
}

TEST(Mirror, PrefetchesItsTilesAndComputesThoseOfLevelZero) {
  TestLog log = small_log();
  const TemporaryFolder folder;
  for (int growth = 0; growth < 2; ++growth) {
    for (int block = 0; block < 300; ++block) log.add_block({});
    MemoryTiles tiles = tiles_of(log);
    std::ignore = test::must(mirror_log(tiles, log.genesis(), folder.path(), [](std::uint64_t, std::uint64_t) {}));
    EXPECT_TRUE(std::ranges::includes(MemoryTiles(folder.path()).files, tiles.files));
    EXPECT_THAT(tiles.unannounced, UnorderedElementsAre("checkpoint", "epochs"));
    EXPECT_THAT(tiles.prefetched, ::testing::Not(::testing::Contains("tile/0/000")));
  }
}

TEST(Mirror, NamesTheAlteredLeafOfAFullBundle) {
  const TestLog log = long_log();
  MemoryTiles tiles = tiles_of(log);
  constexpr std::size_t kOffset = 5'000;
  tiles.files.at("tile/entries/000")[kOffset] ^= 1;
  const TemporaryFolder folder;
  EXPECT_THAT(test::error_of(mirror_log(tiles, log.genesis(), folder.path(), [](std::uint64_t, std::uint64_t) {}))
                  .message.text(),
              HasSubstr("leaf " + std::to_string(leaf_at(log, kOffset)) + " was altered"));
}

TEST(Audit, ReportsMissingAndTruncatedFiles) {
  const TestLog log = small_log();
  const std::string bundle = bundle_at(LogSize{log.leaves().size()}, 0).path();
  const std::string tile = tile_at(LogSize{log.leaves().size()}, 0, 0).path();
  for (const auto& path : {bundle, tile}) {
    MemoryTiles tiles = tiles_of(log);
    tiles.files[path].resize(tiles.files[path].size() - 1);
    EXPECT_THAT(audit(tiles, log.genesis()).findings.at(0).place, HasSubstr(path));
    tiles.files.erase(path);
    const AuditReport report = audit(tiles, log.genesis());
    ASSERT_GT(report.finding_count, 0U);
    EXPECT_EQ(report.findings.front().place, path);
    EXPECT_EQ(report.findings.front().reason, Reason::PROOF_TRUNCATED);
  }
  MemoryTiles longer = tiles_of(log);
  longer.files[bundle] += "x";
  EXPECT_THAT(audit(longer, log.genesis()).findings.at(0).found, HasSubstr("follow the last leaf"));
}

TEST(Audit, RejectsCheckpointWithTooFewSigners) {
  const TestLog log = small_log();
  MemoryTiles tiles = tiles_of(log);
  tiles.files["checkpoint"] = log.checkpoint({"IN"});
  EXPECT_EQ(audit(tiles, log.genesis()).findings.at(0).reason, Reason::NOT_ENOUGH_SIGNATURES);
  tiles.files["checkpoint"] = log.checkpoint({"IN", "AE"});
  EXPECT_EQ(audit(tiles, log.genesis()).finding_count, 0U);
}

/// Adds signatures from unknown keys to a checkpoint: a witness's, one with the validators' key name, and a very long
/// one of an unknown algorithm.
std::string with_unknown_signatures(const std::string& note, const std::string& origin) {
  const SecretKey unknown_key = SecretKey::generate();
  SignedNote all = *parse_note(note);
  std::vector<NoteSignature> lines{
      sign_note(all.text, "witness.example/w1", unknown_key),
      sign_note(all.text, origin, unknown_key),
      {origin, 0x01020304, std::string(8 + 2420, 's')},
  };
  lines.insert(lines.begin() + 1, all.signatures.begin(), all.signatures.end());
  all.signatures = lines;
  return format_note(all);
}

TEST(Audit, IgnoresSignaturesOfUnknownKeys) {
  const TestLog log = small_log();
  const std::string& origin = log.genesis().genesis->network_name();
  MemoryTiles tiles = tiles_of(log);
  tiles.files["checkpoint"] = with_unknown_signatures(log.checkpoint({"IN", "AE"}), origin);
  const AuditReport report = audit(tiles, log.genesis());
  EXPECT_EQ(report.finding_count, 0U) << report.findings.front().found;
  EXPECT_EQ(report.signers, (std::vector<std::string>{"AE", "IN"}));
  const TemporaryFolder folder;
  std::ignore = test::must(mirror_log(tiles, log.genesis(), folder.path(), [](std::uint64_t, std::uint64_t) {}));
  EXPECT_EQ(MemoryTiles(folder.path()).files, tiles.files)
      << "the mirror keeps the signatures for readers that know those keys";

  tiles.files["checkpoint"] = with_unknown_signatures(log.checkpoint({"IN"}), origin);
  EXPECT_EQ(audit(tiles, log.genesis()).findings.at(0).reason, Reason::NOT_ENOUGH_SIGNATURES)
      << "signatures of unknown keys do not count";
}

TEST(Audit, LeavesAndTilesReplacedTogetherContradictTheCheckpoint) {
  const TestLog log = small_log();
  TestLog shorter(test_genesis());
  for (int block = 0; block < 7; ++block) shorter.add_block({});
  ASSERT_EQ(shorter.leaves().size(), log.leaves().size());
  MemoryTiles forged = tiles_of(shorter);
  forged.files["checkpoint"] = log.checkpoint();
  const Finding finding = audit(forged, log.genesis()).findings.at(0);
  EXPECT_EQ(finding.reason, Reason::LOG_INCONSISTENT);
  EXPECT_EQ(finding.link, "checkpoint");
}

/// Returns the finding for a validly signed log whose second block record was modified by `alter`.
Finding finding_of_header(const std::function<void(BlockHeader&)>& alter) {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'700'000'000)});
  log.alter_header = alter;
  log.add_block({log.issue("BW-0000001")});
  log.alter_header = nullptr;
  MemoryTiles tiles = tiles_of(log);
  const AuditReport report = audit(tiles, log.genesis());
  EXPECT_EQ(report.finding_count, 1U);
  return report.findings.empty() ? Finding{} : report.findings.front();
}

TEST(Audit, EveryFieldOfABlockRecordIsChecked) {
  const Digest other = sha256("other");
  const std::vector<std::pair<std::string, std::function<void(BlockHeader&)>>> cases{
      {"chain_id", [&](BlockHeader& header) { header.chain_id = other; }},
      {"epoch", [](BlockHeader& header) { header.epoch = Epoch{2}; }},
      {"view", [](BlockHeader& header) { header.view = View{1}; }},
      {"height", [](BlockHeader& header) { header.height = Height{3}; }},
      {"parent", [&](BlockHeader& header) { header.parent = other; }},
      {"time_ms", [](BlockHeader& header) { header.time_ms.value -= 1000; }},
      {"proposer", [](BlockHeader& header) { header.proposer = "ZZ"; }},
      {"first_index", [](BlockHeader& header) { header.first_index.value -= 1; }},
      {"count", [](BlockHeader& header) { header.count += 1; }},
      {"events_root", [&](BlockHeader& header) { header.events_root = other; }},
      {"validators", [&](BlockHeader& header) { header.validators = other; }},
      {"next_validators", [&](BlockHeader& header) { header.next_validators = other; }},
      {"state_root", [&](BlockHeader& header) { header.state_root = other; }},
  };
  for (const auto& [field, alter] : cases) {
    const Finding finding = finding_of_header(alter);
    EXPECT_EQ(finding.link, "block record") << field;
    EXPECT_EQ(finding.place, "leaf 3, block " + std::string(field == "height" ? "3" : "2") + " " + field);
    EXPECT_NE(finding.expected, finding.found) << field;
    EXPECT_EQ(finding.reason, field == "state_root" ? Reason::STATE_ROOT_DIFFERS : Reason::LOG_INCONSISTENT);
  }
}

TEST(Audit, DetectsLoggedEnvelopeThatBreaksTheRules) {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'700'000'000)});
  log.add_block({log.sign(test::office_key("BW"), test::ship("BW-0000009"))}, true);
  MemoryTiles tiles = tiles_of(log);
  const Finding finding = audit(tiles, log.genesis()).findings.at(0);
  EXPECT_EQ(finding.link, "rule");
  EXPECT_EQ(finding.reason, Reason::UNKNOWN_CERTIFICATE);
  EXPECT_THAT(finding.place, StartsWith("leaf 2,"));
}

TEST(Audit, ReplayedEnvelopesAndWrongSignaturesAreFound) {
  TestLog twice(test_genesis());
  const std::string envelope = twice.advance_clock(1'167'700'000'000);
  twice.add_block({envelope});
  twice.add_block({envelope}, true);
  MemoryTiles repeated = tiles_of(twice);
  EXPECT_EQ(audit(repeated, twice.genesis()).findings.at(0).reason, Reason::ENVELOPE_REPLAYED);

  TestLog unsigned_log(test_genesis());
  std::string altered = unsigned_log.advance_clock(1'167'700'000'000);
  altered.back() = static_cast<char>(altered.back() ^ 1);
  unsigned_log.add_block({altered});
  MemoryTiles wrong = tiles_of(unsigned_log);
  const Finding finding = audit(wrong, unsigned_log.genesis()).findings.at(0);
  EXPECT_EQ(finding.reason, Reason::BAD_SIGNATURE);
  EXPECT_EQ(finding.place, "leaf 0");
}

/// A damaged copy is no evidence against the signers.
TEST(Audit, DoesNotBlameSignersForDamagedCopy) {
  TestLog log = small_log();
  MemoryTiles tiles = tiles_of(log);
  for (auto& [path, bytes] : tiles.files) {
    if (path.starts_with("tile/0/")) bytes.resize(bytes.size() - 7);
    if (path.starts_with("tile/entries/")) bytes[bytes.size() - 10] = static_cast<char>(bytes[bytes.size() - 10] ^ 1);
  }
  const AuditReport report = audit(tiles, log.genesis());
  ASSERT_FALSE(report.findings.empty());
  for (const Finding& finding : report.findings) {
    EXPECT_THAT(finding.reason, ::testing::AnyOf(Reason::LEAF_ALTERED, Reason::PROOF_TRUNCATED));
    EXPECT_THAT(finding.cause, ::testing::Not(HasSubstr("sign")));
  }
}

TEST(Audit, ALogMustEndWithItsBlockRecord) {
  TestLog log(test_genesis());
  log.add_block({});
  log.add_leaf(encode_accepted_leaf(log.advance_clock(1'167'700'000'000)));
  MemoryTiles tiles = tiles_of(log);
  EXPECT_EQ(audit(tiles, log.genesis()).findings.at(0).place, "end of the log");
}

TEST(Mirror, GrowsButNeverShrinks) {
  const TemporaryFolder folder;
  TestLog log = small_log();
  MemoryTiles small = tiles_of(log);
  const auto silent = [](std::uint64_t, std::uint64_t) {};
  ASSERT_TRUE(mirror_log(small, log.genesis(), folder.path() / "copy", silent).has_value());
  EXPECT_EQ(MemoryTiles(folder.path() / "copy").files, small.files);

  for (int block = 0; block < 300; ++block) log.add_block({});
  MemoryTiles large = tiles_of(log);
  const auto grown = test::must(mirror_log(large, log.genesis(), folder.path() / "copy", silent));
  EXPECT_EQ(grown->removed, 2U);
  EXPECT_EQ(MemoryTiles(folder.path() / "copy").files, large.files);
  const auto again = mirror_log(large, log.genesis(), folder.path() / "copy", silent);
  EXPECT_EQ(again->kept, 2U);

  EXPECT_EQ(test::error_of(mirror_log(small, log.genesis(), folder.path() / "copy", silent)).reason,
            Reason::UNAVAILABLE)
      << "the smaller log is a prefix of the larger one";
  EXPECT_EQ(MemoryTiles(folder.path() / "copy").files, large.files);
}

TEST(Mirror, BeginsWithAnEmptyLogAndGrows) {
  const TemporaryFolder folder;
  const auto silent = [](std::uint64_t, std::uint64_t) {};
  TestLog log(test_genesis());
  for (int growth = 0; growth < 2; ++growth) {
    MemoryTiles tiles = tiles_of(log);
    const AuditReport report = audit(tiles, log.genesis());
    EXPECT_EQ(report.finding_count, 0U);
    EXPECT_EQ(report.size.value, log.leaves().size());
    std::ignore = test::must(mirror_log(tiles, log.genesis(), folder.path(), silent));
    EXPECT_EQ(MemoryTiles(folder.path()).files, tiles.files);
    log.add_block({});
  }
}

/// A client that read an earlier checkpoint from the mirror must still find that checkpoint's tiles.
TEST(Mirror, KeepsPartialTilesUntilFullTileExists) {
  const TemporaryFolder folder;
  const auto silent = [](std::uint64_t, std::uint64_t) {};
  TestLog log = small_log();
  std::vector<MemoryTiles> earlier;
  for (int growth = 0; growth < 3; ++growth) {
    earlier.push_back(tiles_of(log));
    const auto mirrored = test::must(mirror_log(earlier.back(), log.genesis(), folder.path(), silent));
    EXPECT_EQ(mirrored->removed, 0U);
    const auto files = MemoryTiles(folder.path()).files;
    for (const MemoryTiles& tiles : earlier) {
      for (const auto& [path, bytes] : tiles.files) {
        if (!path.starts_with("tile/")) continue;
        EXPECT_EQ(files.at(path), bytes) << path;
      }
    }
    log.add_block({});
  }
  while (log.leaves().size() < kTileWidth) log.add_block({});
  MemoryTiles full = tiles_of(log);
  const auto mirrored = test::must(mirror_log(full, log.genesis(), folder.path(), silent));
  EXPECT_EQ(mirrored->removed, 6U) << "three widths of a hash tile and of a bundle";
  EXPECT_EQ(MemoryTiles(folder.path()).files, full.files);
}

/// A source whose log has grown past the checkpoint may have only the full tiles and bundles left.
TEST(Mirror, DerivesPartialTileFromFullTile) {
  TestLog log = small_log();
  const MemoryTiles initial = tiles_of(log);
  while (log.leaves().size() < kTileWidth) log.add_block({});
  MemoryTiles outgrown = tiles_of(log);
  outgrown.files["checkpoint"] = initial.files.at("checkpoint");
  const TemporaryFolder folder;
  std::ignore = test::must(mirror_log(outgrown, log.genesis(), folder.path(), [](std::uint64_t, std::uint64_t) {}));
  EXPECT_EQ(MemoryTiles(folder.path()).files, initial.files);
  EXPECT_EQ(audit(outgrown, log.genesis()).finding_count, 0U);
}

// Expects that mirroring fails if the genesis document does not match the log or the folder. Such a mirror would look
// complete but fail every audit.
void expect_genesis_checked(TestLog& log) {
  const TemporaryFolder served;
  log.write(served.path());
  const auto source = open_tiles(served.path().string(), 0);
  std::string other_bytes = log.genesis().bytes;
  other_bytes.replace(other_bytes.find("Participant BW"), 1, "p");
  const auto other = test::must(parse_genesis(other_bytes));
  const auto silent = [](std::uint64_t, std::uint64_t) {};
  const TemporaryFolder folder;
  const Error wrong = test::error_of(mirror_log(**source, *other, folder.path() / "new", silent));
  EXPECT_EQ(wrong.reason, Reason::WRONG_NETWORK) << wrong.to_string();
  EXPECT_FALSE(std::filesystem::exists(folder.path() / "new"));
  std::filesystem::create_directory(folder.path() / "mine");
  ASSERT_TRUE(replace_file(folder.path() / "mine" / "genesis.json", other_bytes));
  const Error kept = test::error_of(mirror_log(**source, log.genesis(), folder.path() / "mine", silent));
  EXPECT_EQ(kept.reason, Reason::BAD_REQUEST) << kept.to_string();
  EXPECT_EQ(*read_file(folder.path() / "mine" / "genesis.json"), other_bytes);
}

TEST(Mirror, RejectsMismatchedGenesisDocument) {
  TestLog with_event_first(test_genesis());
  with_event_first.add_block({with_event_first.issue("BW-0000001")});
  expect_genesis_checked(with_event_first);
  TestLog with_heartbeat_first(test_genesis());
  with_heartbeat_first.add_block({});
  expect_genesis_checked(with_heartbeat_first);
}

TEST(Mirror, DiscardsAlteredTiles) {
  TestLog log = small_log();
  const MemoryTiles initial = tiles_of(log);
  for (int block = 0; block < 300; ++block) log.add_block({});
  const MemoryTiles honest = tiles_of(log);
  const auto silent = [](std::uint64_t, std::uint64_t) {};
  for (const bool from_nothing : {true, false}) {
    for (const auto& [path, bytes] : honest.files) {
      if (!path.starts_with("tile/")) continue;
      for (const bool cut : {true, false}) {
        SCOPED_TRACE(path + (cut ? " cut" : " altered") + (from_nothing ? "" : " as the mirror grows"));
        const TemporaryFolder folder;
        MemoryTiles source = initial;
        if (!from_nothing) ASSERT_TRUE(mirror_log(source, log.genesis(), folder.path(), silent));
        const auto before = MemoryTiles(folder.path()).files;
        source = honest;
        std::string& file = source.files.at(path);
        if (cut)
          file.resize(file.size() - 7);
        else
          file[file.size() / 2] = static_cast<char>(file[file.size() / 2] ^ 1);
        const auto mirrored = mirror_log(source, log.genesis(), folder.path(), silent);
        if (from_nothing && path == "tile/0/000") {  // The mirror computes this tile instead of reading it.
          EXPECT_EQ(MemoryTiles(folder.path()).files, honest.files);
          continue;
        }
        const Error error = test::error_of(mirrored);
        EXPECT_EQ(error.reason, Reason::PROOF_INVALID) << error.to_string();
        const auto after = MemoryTiles(folder.path()).files;
        EXPECT_EQ(after.contains("checkpoint"), !from_nothing);
        if (!from_nothing) EXPECT_EQ(after.at("checkpoint"), before.at("checkpoint"));
        source = honest;
        std::ignore = test::must(mirror_log(source, log.genesis(), folder.path(), silent));
        EXPECT_EQ(MemoryTiles(folder.path()).files, honest.files);
      }
    }
  }
}

/// Returns a fork of small_log(): the same network and signers, but no leaf in common.
TestLog other_log(int more_blocks) {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'800'000'000)});
  for (int block = 0; block < more_blocks; ++block) log.add_block({});
  return log;
}

TEST(Mirror, RejectsForkAndSavesBothCheckpoints) {
  const TestLog stored = small_log();
  MemoryTiles honest = tiles_of(stored);
  const auto silent = [](std::uint64_t, std::uint64_t) {};
  for (const int more_blocks : {1, 5, 300}) {
    const TestLog other = other_log(more_blocks);
    SCOPED_TRACE(std::to_string(stored.leaves().size()) + " and " + std::to_string(other.leaves().size()) + " leaves");
    const TemporaryFolder folder;
    ASSERT_TRUE(mirror_log(honest, stored.genesis(), folder.path(), silent));
    MemoryTiles presented = tiles_of(other);
    const Error error = test::error_of(mirror_log(presented, stored.genesis(), folder.path(), silent));
    EXPECT_EQ(error.reason, Reason::LOG_INCONSISTENT) << error.to_string();
    std::vector<std::string> kept;
    auto files = MemoryTiles(folder.path()).files;
    for (const auto& [path, bytes] : std::map(files)) {
      if (!path.starts_with(kSplitViewFolder)) continue;
      if (!path.ends_with(kForkExtension)) kept.push_back(bytes);
      files.erase(path);
    }
    std::ignore = test::must(verify_fork_file(*read_file(fork_files(folder.path()).at(0))));
    EXPECT_THAT(kept, UnorderedElementsAre(stored.checkpoint(), other.checkpoint()));
    EXPECT_EQ(files, honest.files);
  }
}

TEST(Mirror, DoesNotReportInvalidTilesAsFork) {
  const TestLog stored = small_log();
  MemoryTiles honest = tiles_of(stored);
  const auto silent = [](std::uint64_t, std::uint64_t) {};
  const TemporaryFolder folder;
  ASSERT_TRUE(mirror_log(honest, stored.genesis(), folder.path(), silent));
  TestLog grown = small_log();
  grown.add_block({});
  MemoryTiles altered = tiles_of(grown);
  altered.files.at("tile/0/000.p/8").front() ^= 1;
  const Error error = test::error_of(mirror_log(altered, stored.genesis(), folder.path(), silent));
  EXPECT_EQ(error.reason, Reason::PROOF_INVALID) << error.to_string();
  auto files = MemoryTiles(folder.path()).files;
  EXPECT_EQ(std::erase_if(files, [](const auto& file) { return file.first.starts_with("uncompared/8-"); }), 1U);
  EXPECT_EQ(files, honest.files);
}

}  // namespace
}  // namespace kimberlite::cli
