#include "tests/unit/cli/test_log.h"

#include <gtest/gtest.h>

#include <fstream>

#include "cli/home/signing.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/rules.h"
#include "proto/base/civil_time.h"
#include "proto/log/checkpoint.h"
#include "proto/log/tile_path.h"
#include "proto/messages/envelope.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"
#include "tests/world/proof.h"

namespace kimberlite::cli {

namespace {

constexpr std::int64_t kBlockTimeMs = 1'700'000'000'000;

void write_file(const std::filesystem::path& path, const std::string& bytes) {
  std::filesystem::create_directories(path.parent_path());
  std::ofstream(path, std::ios::binary) << bytes;
}

}  // namespace

GenesisDocument test_genesis() {
  v1::Genesis genesis = test::network_of({"AE", "BW", "EC", "IN"});
  genesis.set_clock(v1::CLOCK_REPLAY);
  genesis.set_clock_key(test::clock_signer().public_bytes());
  test::add_observer(genesis, "WDC", test::observer("WDC").public_key());
  return test::document_of(genesis);
}

TestLog::TestLog(GenesisDocument genesis)
    : genesis_(std::move(genesis)), parent_(genesis_.chain_id), time_ms_(kBlockTimeMs) {
  state_->apply(ledger::genesis_state(genesis_));
}

std::string TestLog::sign(const test::Signer& signer, const v1::Event& event) {
  const TimeMs not_after{ledger::ledger_time(*state_, TimeMs{time_ms_}).value + kNotAfterMs};
  return test::sign(genesis_.chain_id, signer, event, not_after, ++envelopes_);
}

std::string TestLog::advance_clock(std::int64_t to_ms) {
  return sign(test::clock_signer(), test::advance_clock(TimeMs{to_ms}));
}

std::string TestLog::issue(const std::string& number) {
  const std::int32_t today = day_of(ledger::ledger_time(*state_, TimeMs{time_ms_}));
  return sign(test::office_key("BW"), test::event_of(test::production(today, number, "EC")));
}

void TestLog::add_leaf(const std::string& leaf) {
  leaves_.push_back(leaf);
  range_.append(leaf_hash(leaf));
}

void TestLog::add_block(const std::vector<std::string>& signed_envelopes, bool force) {
  time_ms_ += 1000;
  BlockHeader header{.chain_id = genesis_.chain_id,
                     .epoch = Epoch{1},
                     .view = View{height_ + 1},
                     .height = Height{height_ + 1},
                     .parent = parent_,
                     .time_ms = TimeMs{time_ms_},
                     .proposer = "BW",
                     .first_index = LogIndex{leaves_.size()},
                     .count = signed_envelopes.size(),
                     .events_root = {},
                     .state_root = {},
                     .validators = genesis_.validators.digest(),
                     .next_validators = {}};
  for (const auto& bytes : signed_envelopes) {
    const auto opened = open_envelope_unverified(bytes, genesis_.chain_id);
    ASSERT_TRUE(opened.has_value()) << opened.error().to_string();
    const auto applied = ledger::apply_envelope(*state_, {header.time_ms, header.epoch}, **opened);
    ASSERT_TRUE(applied.has_value() || force) << applied.error().message.text();
    if (applied) state_->apply(applied->changes);
    add_leaf(encode_accepted_leaf(bytes));
  }
  header.events_root = range_.root();
  ASSERT_TRUE(state_->commit());
  header.state_root = state_->root();
  if (alter_header) alter_header(header);
  const std::string leaf = encode_block_leaf(header);
  parent_ = leaf_hash(leaf);
  add_leaf(leaf);
  ++height_;
}

std::string TestLog::checkpoint(const std::vector<std::string>& signers) const {
  const Checkpoint checkpoint{
      .origin = genesis_.genesis->network_name(), .size = LogSize{leaves_.size()}, .root = range_.root()};
  std::vector<KeyAndSignature> signatures;
  for (const auto& signer : signers) {
    const SecretKey& key = *test::node(signer).key;
    signatures.push_back({key.public_key(), sign_checkpoint(checkpoint, key)});
  }
  return format_checkpoint(checkpoint, signatures);
}

void TestLog::write(const std::filesystem::path& folder) const {
  write_file(folder / "genesis.json", genesis_.bytes);
  write_file(folder / "checkpoint", checkpoint());
  for (const auto& tile : all_tiles(LogSize{leaves_.size()})) {
    std::string bytes;
    const std::size_t first = tile.index * kTileWidth;
    for (std::size_t at = first; at < first + tile.width; ++at) {
      if (tile.entries) {
        bytes += static_cast<char>(leaves_[at].size() / 256);
        bytes += static_cast<char>(leaves_[at].size() % 256);
        bytes += leaves_[at];
      } else {
        const std::size_t span = std::size_t{1} << (tile.level * kTileHeight);
        bytes += test::naive_root(leaves_, at * span, (at + 1) * span).view();
      }
    }
    write_file(folder / tile.path(), bytes);
  }
}

v1::StateProof TestLog::prove(const std::string& key) const {
  std::map<std::string, std::string> records;
  state_->committed().for_each([&](std::string_view name, std::string_view value) { records.emplace(name, value); });
  return test::prove(records, key, leaves_, leaves_.size() - 1, checkpoint());
}

}  // namespace kimberlite::cli
