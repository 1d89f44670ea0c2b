// Predicts the ledger's verdicts without sending anything. It applies the rules locally to records fetched from a node.
// Each accepted event's changes are visible to later events. Not thread-safe.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/nodes/client.h"
#include "cli/nodes/record_batch.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/submitter.h"
#include "cli/signing/record_read_ahead.h"
#include "kimberlite/v1/service.pb.h"
#include "node/ledger/rules.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

class DryRunLedger : public LedgerBackend {
 public:
  /// `status` is the node's current status. REQUIRES: `node` outlives this object.
  DryRunLedger(NodeClient& node, const GenesisDocument& genesis, const v1::GetStatusResponse& status);

  void send(SignedBytes envelope, std::string_view party) override;
  /// Returns the predicted verdicts. A result is an error if the node does not respond, or MALFORMED if the node
  /// returns an invalid record. If the node is not ready, its state may be stale, so a refusal is reported as
  /// UNAVAILABLE.
  std::vector<SubmitResult> wait_for_results() override;
  Result<std::optional<std::string>> record(const std::string& key, std::string_view party) override;
  std::optional<StateChanges> records(const std::string& prefix, std::string_view party) override;
  StateChanges take_predicted_changes() override;
  bool set_upcoming(const UpcomingIds& upcoming) override {
    read_ahead_.set_upcoming(upcoming);
    return true;
  }
  [[nodiscard]] Result<void> check_records_current() const override { return records_current_; }

 private:
  Result<Verdict> apply_rules(const SignedBytes& envelope);

  RecordReadAhead read_ahead_;
  RemoteState state_;
  Digest chain_id_;
  TimeMs genesis_time_;
  std::string node_name_;
  Result<void> records_current_;
  ledger::BlockInfo next_block_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::vector<SubmitResult> results_;
  std::vector<std::string> changed_sources_;  ///< keys; `state_` has their values
};

}  // namespace kimberlite::cli
