// Replays the trading year on an in-memory ledger, as `kimberlite import` does on a network. It advances the clock
// before each line, inserts traders' acknowledgements where the receipt policy needs them, and gives keys to new
// participants.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "tests/unit/ledger/scenario_file.h"
#include "tests/unit/ledger/scenario_genesis.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// Returns the trading year, which is read on first use.
const Scenario& scenario();

class ScenarioRunner {
 public:
  explicit ScenarioRunner(std::uint32_t rules);
  /// Starts from another genesis document, which must use the keys of scenario_genesis().
  explicit ScenarioRunner(v1::Genesis genesis);

  /// Advances the clock to the line's time and, if the line needs it, submits the importing trader's acknowledgement.
  void prepare(const ScenarioLine& line);
  /// Submits the line's event and returns its verdict. REQUIRES: prepare(line) was called.
  std::string play(const ScenarioLine& line);

  [[nodiscard]] const v1::Genesis& genesis() const { return genesis_; }
  [[nodiscard]] World& world() { return world_; }
  /// Returns how many of the inserted acknowledgements got each verdict.
  [[nodiscard]] const std::map<std::string, int>& acknowledgements() const { return acknowledgements_; }

  /// Returns the total work of all accepted events, in bytes.
  [[nodiscard]] std::uint64_t work_bytes() const { return work_bytes_; }

  std::function<void(const v1::Event&)> accepted = [](const v1::Event&) {};  ///< Called for each accepted event.

 private:
  std::string submit(const Signer& signer, const v1::Event& event);
  void acknowledge_first(const ScenarioLine& line);

  v1::Genesis genesis_;
  World world_;
  std::map<std::string, int> acknowledgements_;
  std::uint64_t work_bytes_{};
};

}  // namespace kimberlite::test
