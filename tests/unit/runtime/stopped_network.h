// The store and the snapshots from which a test serves a joining node. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "node/ledger/genesis_state.h"
#include "node/runtime/daemon/node.h"
#include "proto/base/assert.h"
#include "storage/state_snapshot.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {

inline constexpr std::size_t kSmallChunk = 512;

/// A network that has run through an epoch change and then stopped. One node's store supplies all peers' responses.
class StoppedNetwork {
 public:
  StoppedNetwork() : network_(kFour) {
    for (const auto& code : kFour) network_.configuration(code).snapshot_every_blocks = 0;
    network_.start_all();
    for (std::uint64_t number = 1; number <= 6; ++number) issue(number);
    KIMBERLITE_ASSERT(network_.wait_equal(network_.node("AE").snapshot()->tip().height.value),
                      "all nodes reach the same height");
    network_.stop("IN");
    take(*store_of("IN"), "older");
    const auto key = SecretKey::generate();
    KIMBERLITE_ASSERT(network_.submit("AE", network_.register_node("IN", key.public_key())).outcome == Outcome::kFinal,
                      "the key is replaced");
    network_.set_node_key("IN", key);
    network_.start("IN");
    KIMBERLITE_ASSERT(network_.wait_epoch(2), "an epoch begins");
    network_.stop("IN");
    take(*store_of("IN"), "closing");
    network_.start("IN");
    for (std::uint64_t number = 7; number <= 12; ++number) issue(number);
    KIMBERLITE_ASSERT(network_.wait_equal(network_.node("AE").snapshot()->tip().height.value),
                      "all nodes reach the same height");
    for (const auto& code : kFour) network_.stop(code);
    store_ = store_of("BW");
    take(*store_, "offered");
  }

  void take(const storage::Store& store, const std::string& folder, std::size_t aim = kSmallChunk) const {
    KIMBERLITE_ASSERT(
        storage::StateSnapshot::take(network_.folder() / folder, *store.snapshot(), store.finalization(), aim)
            .has_value(),
        "a snapshot is taken");
  }
  [[nodiscard]] const storage::Store& store() const { return *store_; }
  [[nodiscard]] const GenesisDocument& genesis() const { return network_.genesis(); }
  [[nodiscard]] const std::filesystem::path& folder() const { return network_.folder(); }

 private:
  // Opens a node's store. REQUIRES: the node is stopped.
  std::unique_ptr<storage::Store> store_of(const std::string& code) {
    return *storage::Store::open({network_.configuration(code).data_dir / "store", network_.genesis().chain_id,
                                  ledger::genesis_state(network_.genesis())});
  }
  void issue(std::uint64_t number) {
    KIMBERLITE_ASSERT(network_.submit("AE", network_.issue("BW", "EC", number)).outcome == Outcome::kFinal,
                      "an event is final");
  }

  TestNetwork network_;
  std::unique_ptr<storage::Store> store_;
};

}  // namespace kimberlite::runtime
