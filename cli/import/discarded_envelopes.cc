#include "cli/import/discarded_envelopes.h"

#include <limits>
#include <string>

#include "cli/nodes/any_node.h"
#include "cli/nodes/parallel_calls.h"
#include "kimberlite/v1/proof.pb.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

Result<std::uint64_t> DiscardedEnvelopes::first_recovery() {
  if (first_recovery_) return *first_recovery_;
  TRY_ASSIGN(const auto chain, call_any_node(config_, timeout_ms_, [](NodeClient& node) { return node.epochs(); }));
  TRY_ASSIGN(const EpochSets epochs, verify_epoch_chain(genesis_, chain.SerializeAsString()));
  first_recovery_ =
      epochs.recoveries.empty() ? std::numeric_limits<std::uint64_t>::max() : epochs.recoveries.front().height.value;
  return *first_recovery_;
}

Result<std::set<Digest>> DiscardedEnvelopes::among(const std::vector<Verdict>& accepted) {
  std::set<Digest> discarded;
  if (accepted.empty()) return discarded;
  TRY_ASSIGN(const std::uint64_t first_doubtful, first_recovery());
  std::vector<std::string> ids;
  for (const Verdict& verdict : accepted)
    if (verdict.height >= first_doubtful) ids.emplace_back(verdict.id.view());
  const auto is_final = [this](NodeClient& node, const std::string& id) -> Result<bool> {
    TRY_ASSIGN(const auto found, node.envelope(Digest::from_bytes(id).value()));
    if (found.outcome() == v1::OUTCOME_FINAL) return true;
    // Sending an event again would repeat it, if the node were merely behind.
    TRY_ASSIGN(const auto status, node.recent_status(config_.chain_id));
    if (status.progressing()) return false;
    return fail(Reason::UNAVAILABLE, "node",
                "the node is not ready, so it cannot tell which imported events the disaster recovery has kept");
  };
  TRY(call_for_each_key<bool>(config_, timeout_ms_, ids, is_final, [&discarded](const std::string& id, bool is_kept) {
    if (!is_kept) discarded.insert(Digest::from_bytes(id).value());
    return true;
  }));
  return discarded;
}

}  // namespace kimberlite::cli
