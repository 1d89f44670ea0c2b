#include "cli/nodes/proven_records.h"

#include <utility>

#include "cli/nodes/any_node.h"
#include "cli/nodes/parallel_calls.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/genesis_state.h"
#include "proto/base/wall_clock.h"
#include "proto/messages/strict.h"
#include "proto/state/outside_signatures.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {
namespace {

Result<ProvenRecord> prove_at_node(NodeClient& node, const GenesisDocument& genesis, const std::string& key) {
  TRY_ASSIGN(const auto proof, node.prove(key));
  return verify_fetched_proof(serialize_canonical(proof), genesis, key, node.address().grpc);
}

/// Returns true if some node responds, and all that do report that the network has no final block.
bool is_before_first_block(const ClientConfig& config, std::int64_t timeout_ms) {
  const auto has_block = [&](const NodeAddress& node) -> Result<bool> {
    TRY_ASSIGN(const auto status, NodeClient(node, timeout_ms).checked_status(config.chain_id));
    return status.final_height() > 0;
  };
  const auto rank = [](const Result<bool>& result) {
    if (!result) return 2;
    return *result ? kDefinite : 1;
  };
  return !try_nodes<bool>(config.nodes, {{NodePort::kGrpc, timeout_ms}, has_block, rank}).value_or(true);
}

}  // namespace

Result<ProvenRecord> verify_fetched_proof(std::string bytes, const GenesisDocument& genesis, const std::string& key,
                                          const std::string& address) {
  auto proven = verify_state_proof(bytes, genesis);
  // Outside signatures are rare, and looking for them in every proof would double the work of a large export.
  if (!proven) {
    bytes = proof_without_outside_signatures(std::move(bytes), genesis);
    proven = verify_state_proof(bytes, genesis);
  }
  if (!proven || proven->key != key)
    return fail(proven ? Reason::PROOF_INVALID : proven.error().reason, key,
                "the node " + address + " returned " +
                    (proven ? "a proof of another record" : "an invalid proof (" + proven.error().message.text() + ")"),
                "Do not trust this node. Choose another one with --node.");
  const std::int64_t oldest_ms = wall_clock_now().value - kFetchedProofAgeMaxMs;
  if (genesis.genesis->clock() != v1::CLOCK_REPLAY && proven->block_time_ms.value < oldest_ms)
    return fail(Reason::UNAVAILABLE, key,
                "the node " + address + " returned a proof from " + format_time(proven->block_time_ms) +
                    ", which may be out of date",
                "Run `kimberlite status`. If the network has stopped, work on paper, and enter this later with its "
                "true date. Otherwise check this machine's clock, or choose another node with --node.");
  return ProvenRecord{std::move(proven->value), std::move(bytes)};
}

Result<ProvenRecord> fetch_proven_record(const ClientConfig& config, const GenesisDocument& genesis,
                                         std::int64_t timeout_ms, const std::string& key) {
  return call_any_node(config, timeout_ms, [&](NodeClient& node) { return prove_at_node(node, genesis, key); });
}

Result<void> fetch_proven_records(const ClientConfig& config, const GenesisDocument& genesis, std::int64_t timeout_ms,
                                  std::span<const std::string> keys,
                                  const std::function<bool(const std::string& key, ProvenRecord record)>& visit) {
  const auto prove = [&](NodeClient& node, const std::string& key) { return prove_at_node(node, genesis, key); };
  return call_for_each_key<ProvenRecord>(config, timeout_ms, keys, prove, visit);
}

std::optional<std::string> founding_record(const GenesisDocument& genesis, const std::string& key) {
  const StateChanges records = ledger::genesis_state(genesis);
  return records.contains(key) ? std::optional(records.at(key)) : std::nullopt;
}

Result<ProvenRecord> fetch_proven_or_founding(const ClientConfig& config, const GenesisDocument& genesis,
                                              std::int64_t timeout_ms, const std::string& key) {
  auto record = fetch_proven_record(config, genesis, timeout_ms, key);
  if (record || record.error().field != "checkpoint") return record;
  if (is_before_first_block(config, timeout_ms)) return ProvenRecord{founding_record(genesis, key), ""};
  // The first block may have become final in the meantime.
  return fetch_proven_record(config, genesis, timeout_ms, key);
}

RemoteState::Fetch proven_records(const ClientConfig& config, const GenesisDocument& genesis, std::int64_t timeout_ms) {
  return [&config, &genesis, timeout_ms](const std::string& key) -> Result<std::optional<std::string>> {
    TRY_ASSIGN(auto record, fetch_proven_or_founding(config, genesis, timeout_ms, key));
    return std::move(record.value);
  };
}

}  // namespace kimberlite::cli
