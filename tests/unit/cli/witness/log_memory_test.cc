// Tests an observer's memory of a log, and the evidence of forks, on logs whose leaves are arbitrary texts.
#include "cli/witness/log_memory.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <deque>
#include <random>
#include <tuple>

#include "cli/witness/fork_file.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/encoding.h"
#include "proto/base/files.h"
#include "proto/messages/strict.h"
#include "proto/validators/vote_payload.h"
#include "tests/unit/cli/test_log.h"
#include "tests/unit/proto/sample_proof.h"
#include "tests/unit/proto/samples.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

struct LogShape {
  std::uint64_t size{};
  std::uint64_t forked_at = UINT64_MAX;  ///< the first leaf that differs from the true log's
  std::uint64_t keys_replaced_at{};      ///< the size at which all node keys were replaced; 0 for never
};

class LogMemoryTest : public ::testing::Test {
 protected:
  /// Writes a log, and returns its folder.
  std::filesystem::path publish(const LogShape& shape) {
    TestLog log(genesis_);
    CompactRange range;
    for (std::uint64_t at = 0; at < shape.size; ++at) {
      log.add_leaf((at < shape.forked_at ? "true " : "false ") + std::to_string(at));
      range.append(leaf_hash(log.leaves().back()));
    }
    std::filesystem::path folder = sources_.emplace_back().path();
    log.write(folder);
    if (shape.keys_replaced_at == 0) return folder;
    test::must(replace_file(folder / "epochs", replacement_of_keys(shape.keys_replaced_at)));
    const Checkpoint checkpoint{genesis_.genesis->network_name(), range.size(), range.root()};
    std::vector<KeyAndSignature> signatures;
    for (unsigned char key = 1; key <= 2; ++key)
      signatures.push_back({test::sample_key(key).public_key(), sign_checkpoint(checkpoint, test::sample_key(key))});
    test::must(replace_file(folder / "checkpoint", format_checkpoint(checkpoint, signatures)));
    return folder;
  }

  [[nodiscard]] std::string replacement_of_keys(std::uint64_t size) const {
    v1::EpochChain chain;
    v1::EpochLink& link = *chain.add_links();
    std::vector<Validator> next;
    for (const Validator& old : genesis_.validators.all()) {
      next.push_back({old.participant, test::sample_key(static_cast<unsigned char>(next.size() + 1)).public_key()});
      auto& member = *link.add_validators();
      member.set_participant(old.participant);
      member.set_node_key(std::string(next.back().key.view()));
    }
    BlockHeader header = test::sample_header();
    header.chain_id = genesis_.chain_id;
    header.first_index = LogIndex{size - 1};
    header.count = 0;
    header.validators = genesis_.validators.digest();
    header.next_validators = ValidatorSet(next).digest();
    link.set_record_leaf(encode_block_leaf(header));
    const Digest block = block_digest(link.record_leaf());
    auto& votes = *link.mutable_finalization();
    votes.set_kind(v1::VOTE_KIND_FINALIZE);
    votes.set_epoch(1);
    votes.set_view(header.view.value);
    votes.set_block(std::string(block.view()));
    for (std::uint32_t signer = 0; signer < 3; ++signer) {
      votes.add_validators(signer);
      const Signature vote =
          test::node(genesis_.validators[signer].participant)
              .key->sign_tagged(kFinalizeTag, vote_payload(genesis_.chain_id, Epoch{1}, header.view, block));
      votes.add_signatures(std::string(vote.view()));
    }
    return serialize_canonical(chain);
  }

  Result<std::unique_ptr<LogMemory>> open() {
    return LogMemory::open({.folder = memory_, .evidence_beside = memory_}, genesis_);
  }
  Result<CopiedTiles> observe(LogMemory& memory, const std::filesystem::path& source) {
    TRY_ASSIGN(const auto tiles, open_tiles(source.string(), 0));
    return memory.observe(*test::must(read_signed_log(*tiles, genesis_)));
  }
  /// Shows a log to a newly opened memory, as a new process would, and returns "ok" or the reason's name.
  std::string show(const std::filesystem::path& source) {
    const auto seen = observe(**test::must(open()), source);
    return seen ? "ok" : std::string(reason_name(seen.error().reason));
  }
  std::uint64_t remembered() { return (*test::must(open()))->longest()->checkpoint.size.value; }
  std::string evidence() { return *test::must(read_file(fork_files(memory_).at(0))); }

  const GenesisDocument genesis_ = test_genesis();
  const TemporaryFolder folder_;
  const std::filesystem::path memory_ = folder_.path() / "memory";
  std::deque<TemporaryFolder> sources_;
};

TEST_F(LogMemoryTest, ReportsForkExactlyIfBothLogsHaveTheAlteredLeaf) {
  const std::vector<std::uint64_t> sizes{0, 1, 2, 7, 255, 256, 257, 512, 600};
  std::mt19937 random(1);
  for (int round = 0; round < 50; ++round) {
    const auto any_size = [&] { return sizes[random() % sizes.size()]; };
    const std::uint64_t first = any_size();
    const LogShape second{.size = any_size(), .forked_at = any_size()};
    SCOPED_TRACE(::testing::Message() << first << ", then " << second.size << " forked at " << second.forked_at);
    std::filesystem::remove_all(memory_);
    ASSERT_EQ(show(publish({first})), "ok");
    const bool is_fork = second.forked_at < first && second.forked_at < second.size;
    EXPECT_EQ(show(publish(second)), is_fork ? "LOG_INCONSISTENT" : "ok");
    EXPECT_EQ(remembered(), is_fork ? first : std::max(first, second.size));
    ASSERT_THAT(fork_files(memory_), SizeIs(is_fork ? 1 : 0));
    if (is_fork) std::ignore = test::must(verify_fork_file(evidence()));
  }
}

TEST_F(LogMemoryTest, KeepsItsOwnEpochsAgainstRetiredKeys) {
  const auto truth = publish({.size = 20, .keys_replaced_at = 10});
  ASSERT_EQ(show(truth), "ok");
  EXPECT_EQ(show(publish({8})), "ok") << "an honest mirror from before the replacement";
  for (const std::uint64_t size : {15U, 20U, 30U})
    EXPECT_EQ(show(publish({.size = size, .forked_at = 9})), "LOG_INCONSISTENT");
  ASSERT_THAT(fork_files(memory_), SizeIs(1)) << "one fork that grows";
  const Fork fork = test::must(verify_fork_file(evidence()))->fork;
  EXPECT_EQ(fork.shorter.epoch(), Epoch{1});
  EXPECT_EQ(fork.longer.epoch(), Epoch{2});
  EXPECT_EQ(show(publish({.size = 30, .forked_at = 3})), "LOG_INCONSISTENT");
  EXPECT_THAT(fork_files(memory_), SizeIs(2));
  EXPECT_EQ(show(truth), "ok");
}

TEST_F(LogMemoryTest, RetiredKeysCannotExtendTheTrueLog) {
  ASSERT_EQ(show(publish({.size = 20, .keys_replaced_at = 10})), "ok");
  EXPECT_EQ(show(publish({20})), "ok") << "the same log, which must not make the memory forget the replacement";
  EXPECT_EQ(show(publish({.size = 25, .forked_at = 20})), "PROOF_INVALID");
  EXPECT_EQ(show(publish({.size = 26, .forked_at = 20, .keys_replaced_at = 22})), "LOG_INCONSISTENT");
  const Fork fork = test::must(verify_fork_file(evidence()))->fork;
  EXPECT_EQ(disputed_epoch(fork.shorter, fork.longer), Epoch{1});
  EXPECT_EQ(remembered(), 20U);
}

TEST_F(LogMemoryTest, RemembersCheckpointWhoseHashesWereWithheld) {
  ASSERT_EQ(show(publish({10})), "ok");
  const auto forged = publish({.size = 20, .forked_at = 5});
  std::filesystem::remove_all(forged / "tile");
  EXPECT_EQ(show(forged), "NOT_FOUND");
  EXPECT_EQ(show(publish({15})), "ok");
  EXPECT_THAT(fork_files(memory_), IsEmpty());
  EXPECT_EQ(show(publish({25})), "LOG_INCONSISTENT");
  EXPECT_EQ(test::must(verify_fork_file(evidence()))->fork.shorter.checkpoint.size, LogSize{20});
  EXPECT_EQ(show(publish({26})), "ok");
}

TEST_F(LogMemoryTest, CopiesOnlyNewHashesAndNoEntries) {
  const auto memory = test::must(open());
  EXPECT_EQ(test::must(observe(**memory, publish({1000})))->fetched, 5U);
  const auto next = test::must(observe(**memory, publish({1030})));
  EXPECT_EQ(next->fetched + next->kept, 3U);
  EXPECT_FALSE(std::filesystem::exists(memory_ / "tile/entries"));
  EXPECT_EQ(test::error_of(observe(**memory, publish({.size = 1010, .forked_at = 1009}))).reason,
            Reason::LOG_INCONSISTENT);
}

TEST_F(LogMemoryTest, DamageIsNeitherForkNorReasonToForget) {
  const auto truth = publish({600});
  const auto behind = publish({100});
  ASSERT_EQ(show(truth), "ok");
  test::must(replace_file(memory_ / "tile/0/000", std::string(256UL * 32, 'x')));
  EXPECT_EQ(show(behind), "STORE_CORRUPT");
  EXPECT_EQ(show(truth), "ok");
  EXPECT_EQ(show(behind), "ok");
  EXPECT_THAT(fork_files(memory_), IsEmpty());
  test::must(replace_file(memory_ / "checkpoint", "damaged"));
  EXPECT_THAT(open().error().message.text(), HasSubstr("Restore"));
}

TEST_F(LogMemoryTest, ForkFileCannotAccuseHonestValidators) {
  ASSERT_EQ(show(publish({20})), "ok");
  ASSERT_EQ(show(publish({.size = 11, .forked_at = 9})), "LOG_INCONSISTENT");
  const boost::json::object genuine = boost::json::parse(evidence()).as_object();
  const auto failed_step = [](const boost::json::object& file) {
    const auto proven = verify_fork_file(boost::json::serialize(file));
    return proven ? "none" : proven.error().field;
  };
  EXPECT_EQ(failed_step(genuine), "none");
  for (const auto& field : genuine) {
    boost::json::object file = genuine;
    file.erase(field.key());
    EXPECT_EQ(failed_step(file), std::string(field.key()));
  }
  boost::json::object file = genuine;
  std::string note = *test::must(read_file(publish({11}) / "checkpoint"));
  file["shorter"].at("checkpoint") = to_base64(note);
  EXPECT_EQ(failed_step(file), "prefix_root");
  file["prefix_root"] = to_base64(sha256("another root").view());
  EXPECT_EQ(failed_step(file), "consistency");
  file["shorter"].at("checkpoint") = to_base64(note.replace(note.find("\n11\n"), 4, "\n20\n"));
  EXPECT_THAT(failed_step(file), HasSubstr("shorter."));
}

}  // namespace
}  // namespace kimberlite::cli
