// A test oracle that tracks carats independently of the rules. It sees only the accepted events and shares no code with
// the handlers. Its totals must match the state for every lot and every confirmed import.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

class CaratsOracle {
 public:
  /// Starts with the genesis lots and each participant's receipt policy.
  explicit CaratsOracle(const v1::Genesis& genesis);

  /// Updates the accounts with an accepted event.
  void accepted(const v1::Event& event);

  /// Returns one message for each lot or certificate on which the oracle and the state differ.
  [[nodiscard]] std::vector<std::string> differences(const MemoryState& state) const;
  /// Returns the undrawn weight of all lots and imports, in hundredths of a carat.
  [[nodiscard]] std::int64_t undrawn() const;

 private:
  struct Account {
    std::string importer;
    std::int64_t declared = 0;
    std::int64_t received = 0;
    std::int64_t drawn = 0;
    bool held = false;
    bool importer_alone = false;
    std::vector<v1::Source> sources;
  };

  void issue(const v1::CertificateIssue& event);
  void return_draws(const std::string& number);
  void acknowledge(const v1::ReceiptAcknowledge& event);
  void confirm(const v1::ReceiptConfirm& event);

  std::map<std::string, Account> accounts_;
  std::map<std::string, v1::ReceiptPolicy> policies_;
};

}  // namespace kimberlite::test
