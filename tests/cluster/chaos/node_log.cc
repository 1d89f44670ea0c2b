#include "tests/cluster/chaos/node_log.h"

#include "cli/home/signing.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "proto/messages/event.h"

namespace kimberlite::chaos {
namespace {

/// Returns whether the envelope is a `node.ready` event, which a node submits itself to take its validator slot.
bool is_node_ready_event(const std::string& signed_bytes) {
  v1::SignedEnvelope outer;
  v1::Envelope envelope;
  return outer.ParseFromString(signed_bytes) && envelope.ParseFromString(outer.payload()) &&
         envelope.events_size() == 1 && event_name(envelope.events(0)) == "node.ready";
}

/// Appends one leaf. A block record also sets the height of the envelopes since the previous record.
Result<void> add_leaf(NodeLog& log, const std::string& bytes) {
  LogLeaf leaf{.hash = leaf_hash(bytes)};
  TRY_ASSIGN(const auto envelope, decode_accepted_leaf(bytes));
  if (!envelope.empty()) {
    leaf.envelope = cli::id_of_signed_bytes(envelope);
    leaf.by_node = is_node_ready_event(envelope);
    log.leaves.push_back(leaf);
    return {};
  }
  TRY_ASSIGN(const auto record, decode_block_leaf(bytes));
  leaf.height = record.height.value;
  for (auto before = log.leaves.rbegin(); before != log.leaves.rend() && before->envelope; ++before)
    before->height = leaf.height;
  log.leaves.push_back(leaf);
  return {};
}

}  // namespace

Result<void> read_new_leaves(cli::NodeClient& client, NodeLog& log) {
  TRY_ASSIGN(const auto status, client.status());
  if (status.log_size() <= log.leaves.size()) return {};
  Result<void> added;
  const auto read = client.watch(log.leaves.size(), [&](const v1::WatchResponse& response) {
    added = add_leaf(log, response.leaf());
    return added && log.leaves.size() < status.log_size();
  });
  if (!added) return added;
  if (!read) return read;
  if (log.leaves.size() < status.log_size()) return fail(Reason::UNAVAILABLE, log.node, "its log ended early");
  return {};
}

}  // namespace kimberlite::chaos
