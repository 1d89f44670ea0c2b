// Tests that the command-line client detects tampering with data from real nodes. An audit must locate a flipped bit in
// a mirror, and `verify` must reject an altered proof. A mirror must reject a forked log and keep the evidence.
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <sstream>

#include "cli/nodes/http_get.h"
#include "cli/witness/fork_file.h"
#include "cli/witness/signed_log.h"
#include "proto/log/signed_note.h"
#include "proto/state/state_proof.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

constexpr int kVerificationFailed = 4;
constexpr std::size_t kPositions = 6;  // Bytes to alter per file, including the first and the last.

/// Returns the note with only its first f + 1 signatures, so that altering any byte invalidates it.
std::string barely_signed(const std::string& note, const GenesisDocument& genesis) {
  SignedNote all = *parse_note(note);
  all.signatures.resize(genesis.validators.faulty() + 1);
  return format_note(all);
}

std::string flipped(std::string bytes, std::size_t position) {
  bytes[position] = static_cast<char>(bytes[position] ^ 0x01);
  return bytes;
}

/// A four-node network with twelve certificates.
class Tampering : public testing::Test {
 protected:
  void SetUp() override {
    for (std::uint64_t number = 1; number <= 12; ++number) commit(network_, "BW", number);
    ASSERT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
  }

  DaemonNetwork::CommandResult audit(const std::filesystem::path& copy) const {
    return network_.run_cli(
        {"audit", "--tiles", copy.string(), "--genesis", (network_.folder() / "genesis.json").string()});
  }

  /// Returns the node's newest checkpoint once every validator has signed it. It then changes only if the log grows.
  std::string complete_checkpoint(const std::string& code) const {
    const std::string line = "\n\u2014 " + network_.genesis().genesis->network_name() + " ";
    std::string note;
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
      note = cli::HttpGet(network_.address(code).http, kHttpMs).get("/checkpoint").value_or("");
      std::size_t signatures = 0;
      for (std::size_t at = 0; (at = note.find(line, at)) != std::string::npos; at += line.size()) ++signatures;
      return signatures == network_.codes().size();
    })) << note;
    return note;
  }

  ReadyNetwork network_;
};

TEST_F(Tampering, AuditDetectsAFlippedBitInAMirror) {
  const auto copy = network_.folder() / "copy";
  run_cli_checked(network_, {"mirror", "--tiles", "http://" + network_.address("EC").http, "--out", copy.string()});
  network_.kill_all();
  write(copy / "checkpoint", barely_signed(read(copy / "checkpoint"), network_.genesis()));
  const auto untouched = audit(copy);
  ASSERT_EQ(untouched.exit_code, 0) << untouched.output;

  std::size_t entries = 0;
  std::size_t tiles = 0;
  std::size_t checkpoints = 0;
  for (const auto& item : std::filesystem::recursive_directory_iterator(copy)) {
    if (!item.is_regular_file() || item.path().filename() == "genesis.json") continue;
    const std::string name = item.path().lexically_relative(copy).string();
    const bool entry = name.starts_with("tile/entries");
    ++(name == "checkpoint" ? checkpoints : entry ? entries : tiles);
    const std::string bytes = read(item.path());
    for (std::size_t i = 0; i < kPositions; ++i) {
      const std::size_t position = i * (bytes.size() - 1) / (kPositions - 1);
      SCOPED_TRACE(name + " byte " + std::to_string(position) + " of " + std::to_string(bytes.size()));
      write(item.path(), flipped(bytes, position));
      const auto printed = audit(copy);
      EXPECT_EQ(printed.exit_code, kVerificationFailed) << printed.output;
      const std::string named = name == "checkpoint" ? "checkpoint" : entry ? "entries" : "hash tile";
      EXPECT_NE(printed.output.find(named), std::string::npos) << printed.output;
    }
    write(item.path(), bytes);
  }
  EXPECT_GE(entries, 1U);
  EXPECT_GE(tiles, 1U);
  EXPECT_EQ(checkpoints, 1U);
  EXPECT_EQ(audit(copy).exit_code, 0);
}

// The validators are wiped and restarted from genesis, so they sign a second log that conflicts with the mirrored one.
TEST_F(Tampering, MirrorKeepsBothCheckpointsOfAFork) {
  const auto copy = network_.folder() / "copy";
  const auto mirror = [&] {
    return network_.run_cli({"mirror", "--tiles", "http://" + network_.address("EC").http, "--out", copy.string()});
  };
  const auto mirrored = mirror();
  ASSERT_EQ(mirrored.exit_code, 0) << mirrored.output;
  const std::string held = read(copy / "checkpoint");
  network_.kill_all();
  for (const auto& code : network_.codes()) network_.wipe(code);
  start_ready(network_);
  // Present a shorter log than the mirrored one first, then a longer one.
  std::uint64_t number = 100;
  for (const int envelopes : {3, 20}) {
    SCOPED_TRACE(std::to_string(envelopes) + " more");
    for (int i = 0; i < envelopes; ++i) commit(network_, "BW", ++number);
    ASSERT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
    const std::string shown = complete_checkpoint("EC");
    const auto refused = mirror();
    EXPECT_EQ(refused.exit_code, kVerificationFailed) << refused.output;
    EXPECT_NE(refused.output.find("LOG_INCONSISTENT"), std::string::npos) << refused.output;
    std::set<std::string> kept;
    for (const auto& item : std::filesystem::directory_iterator(copy / cli::kSplitViewFolder)) {
      EXPECT_NE(refused.output.find(item.path().filename().string()), std::string::npos) << refused.output;
      const std::string bytes = read(item.path());
      if (cli::verify_fork_file(bytes)) continue;
      kept.insert(bytes);
      EXPECT_TRUE(cli::verify_in_epoch(bytes, network_.genesis().genesis->network_name(),
                                       *verify_epoch_chain(network_.genesis(), "")));
    }
    EXPECT_EQ(cli::fork_files(copy).size(), 1U);
    EXPECT_EQ(kept, (std::set{held, shown}));
    std::filesystem::remove_all(copy / cli::kSplitViewFolder);
    EXPECT_EQ(read(copy / "checkpoint"), held);
    EXPECT_EQ(audit(copy).exit_code, 0);
  }
}

TEST_F(Tampering, AlteredOrTruncatedProofIsRejected) {
  const auto file = network_.folder() / "certificate.proof";
  run_cli_checked(network_, {"prove", "BW-0000005", "--out", file.string()});
  const std::string with_related = read(file);
  run_cli_checked(network_, {"prove", "BW-0000005", "--no-related", "--out", file.string()});
  network_.kill_all();
  // Related records can be cut off, and one proof of absence fits many keys. Either only makes the file prove less.
  const ProvenValues related = verify_state_proof(with_related, network_.genesis()).value().related;
  ASSERT_FALSE(related.empty());
  for (std::size_t position = 0; position < with_related.size(); position += 7) {
    const auto proven = verify_state_proof(flipped(with_related, position), network_.genesis());
    if (!proven) continue;
    EXPECT_NE(proven->related, related) << "byte " << position;
    for (const auto& [key, value] : proven->related)
      EXPECT_EQ(value, related.contains(key) ? related.at(key) : std::nullopt) << "byte " << position;
  }
  run_cli_checked(network_, {"verify", file.string()});

  const std::string bytes = read(file);
  ASSERT_TRUE(verify_state_proof(bytes, network_.genesis()));
  for (std::size_t position = 0; position < bytes.size(); ++position)
    EXPECT_FALSE(verify_state_proof(flipped(bytes, position), network_.genesis())) << "byte " << position;
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_FALSE(verify_state_proof(bytes.substr(0, size), network_.genesis())) << size << " bytes";
  for (const std::size_t position : {std::size_t{0}, bytes.size() / 3, bytes.size() / 2, bytes.size() - 1}) {
    write(file, flipped(bytes, position));
    run_cli_checked(network_, {"verify", file.string()}, kVerificationFailed);
    write(file, bytes.substr(0, position));
    const auto truncated = run_cli_checked(network_, {"verify", file.string()}, kVerificationFailed);
    EXPECT_NE(truncated.output.find("PROOF_TRUNCATED"), std::string::npos) << truncated.output;
  }
}

}  // namespace
}  // namespace kimberlite::cluster
