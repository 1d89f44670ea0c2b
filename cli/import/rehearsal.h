// Says what the ledger would say to events, without sending them. It applies the rules to the records of a node, and
// each accepted event's changes to the records that the next one sees. Not thread-safe.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/nodes/client.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/submitter.h"
#include "kimberlite/v1/service.pb.h"
#include "node/ledger/rules.h"
#include "proto/base/error.h"
#include "proto/digest.h"

namespace kimberlite::cli {

class Rehearsal : public EventJudge {
 public:
  /// `node` must outlive this object. `status`: what it has just said of itself.
  Rehearsal(NodeClient& node, const Digest& chain_id, const v1::GetStatusResponse& status);

  void send(SignedBytes envelope, std::string_view party) override;
  /// The verdict that the ledger would give now. UNAVAILABLE and other errors of the node if it does not answer;
  /// MALFORMED if it answers with a record that is none. UNAVAILABLE instead of a rejection if the node is not ready.
  std::vector<Judged> next() override;
  Result<std::optional<std::string>> record(const std::string& key, std::string_view party) override;
  [[nodiscard]] Result<void> check_records_current() const override { return records_current_; }

 private:
  Result<Verdict> judge(const SignedBytes& envelope);

  RemoteState state_;
  Digest chain_id_;
  std::string node_name_;
  Result<void> records_current_;
  ledger::BlockPlace place_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::vector<Judged> judged_;
};

}  // namespace kimberlite::cli
