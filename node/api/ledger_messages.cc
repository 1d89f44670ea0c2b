#include "node/api/ledger_messages.h"

#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/api/epoch_links.h"
#include "node/api/grpc_status.h"
#include "node/facts/concerns/related_records.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/printable.h"
#include "proto/log/merkle_log.h"
#include "storage/state_overlay.h"

namespace kimberlite::api {
namespace {

void fill(const ledger::Refusal& refusal, v1::RefusalDetail& out) {
  out = to_refusal_detail({refusal.reason, refusal.field, refusal.message});
  out.set_event_index(refusal.event_index);
}

v1::Outcome to_outcome(runtime::Outcome outcome) {
  switch (outcome) {
    case runtime::Outcome::kFinal:
      return v1::OUTCOME_FINAL;
    case runtime::Outcome::kRefused:
      return v1::OUTCOME_REFUSED;
    case runtime::Outcome::kPending:
      return v1::OUTCOME_PENDING;
    case runtime::Outcome::kUnknown:
      return v1::OUTCOME_UNKNOWN;
  }
  return v1::OUTCOME_UNSPECIFIED;
}

template <typename Response>
void fill(const runtime::SubmitResult& result, Response& out) {
  out.set_outcome(to_outcome(result.outcome));
  if (result.outcome == runtime::Outcome::kFinal) {
    out.set_height(result.location.height.value);
    out.set_log_index(result.location.index.value);
  }
  if (result.outcome == runtime::Outcome::kRefused) fill(result.refusal, *out.mutable_refusal());
}

}  // namespace

std::optional<Error> service_error(const runtime::SubmitResult& result) {
  const auto& refusal = result.refusal;
  if (result.outcome != runtime::Outcome::kRefused) return std::nullopt;
  if (refusal.reason != Reason::OVERLOADED && refusal.reason != Reason::UNAVAILABLE) return std::nullopt;
  return Error{refusal.reason, refusal.field, refusal.message};
}

v1::SubmitResponse submit_response(const Digest& id, const runtime::SubmitResult& result) {
  v1::SubmitResponse response;
  response.set_envelope_id(std::string(id.view()));
  fill(result, response);
  return response;
}

v1::SubmitResponse service_error_response(const Digest& id, const Error& why) {
  v1::SubmitResponse response;
  response.set_envelope_id(std::string(id.view()));
  *response.mutable_refusal() = to_refusal_detail(why);
  return response;
}

v1::GetEnvelopeResponse envelope_response(const runtime::SubmitResult& result) {
  v1::GetEnvelopeResponse response;
  fill(result, response);
  return response;
}

v1::GetStatusResponse status_response(const runtime::Node& node, const runtime::NodeStatus& status) {
  v1::GetStatusResponse response;
  const auto& genesis = node.genesis();
  response.set_network_name(genesis.genesis->network_name());
  response.set_chain_id(std::string(genesis.chain_id.view()));
  response.set_clock(genesis.genesis->clock());
  response.set_participant(node.participant());
  response.set_software(node.software());
  response.set_public_address(node.public_address());
  response.set_validator(status.core.votes);
  response.set_epoch(status.core.epoch.value);
  response.set_view(status.core.replica.view.value);
  response.set_final_height(status.tip.height.value);
  response.set_log_size(status.tip.log_size.value);
  response.set_log_root(std::string(status.tip.log_root.view()));
  response.set_state_root(std::string(status.tip.state_root.view()));
  response.set_block_time_ms(status.tip.block_time_ms.value);
  response.set_ledger_time_ms(status.ledger_time_ms.value);
  response.set_pool_envelopes(status.core.pool_envelopes);
  response.set_checkpoint_size(status.checkpoint.size.value);
  response.set_checkpoint_signatures(static_cast<std::uint32_t>(status.checkpoint.signatures));
  response.set_progressing(status.core.progressing);
  // A node that cannot judge the validators yet cannot judge its own key either.
  const bool has_role = !status.core.role.empty() && !status.core.by_validator.empty();
  response.set_why(printable(has_role ? status.core.role : status.core.why));
  response.set_evidence(status.core.evidence);
  response.set_synced_writes(status.synced_writes);
  response.set_peer_bytes_sent(status.peer_totals.bytes_sent);
  for (const auto& participant : status.core.offline) response.add_away(participant);
  for (const auto& leader : status.core.skipped_leaders) response.add_skipped_leaders(leader);
  response.set_rules(status.core.rules);
  response.set_rules_known(ledger::newest_supported_rules_version());
  response.set_clock_ahead_seconds(status.core.clock_ahead_ms / 1'000);
  response.set_tables_old(status.tables_stale_reason);
  response.set_documents_stored(status.documents.stored);
  response.set_documents_missing(status.documents.missing);
  response.set_documents_damaged(status.documents.damaged);
  response.set_documents_refused(status.documents.refused);
  for (const auto& warning : status.warnings) response.add_warnings(printable(warning));
  for (const auto& validator : status.core.by_validator) {
    auto& rules = *response.add_validator_rules();
    rules.set_participant(validator.participant);
    rules.set_rules(validator.rules);
    auto& out = *response.add_validators();
    out.set_participant(validator.participant);
    out.set_away(validator.offline);
    out.set_why(printable(validator.why));
    out.set_final_height(validator.height.value);
    out.set_software(printable(validator.software));
    out.set_rules(validator.rules);
    out.set_clock_ahead_seconds(validator.clock_ahead_ms / 1'000);
  }
  for (const auto& peer : status.peers) {
    auto& out = *response.add_peers();
    out.set_participant(peer.participant);
    out.set_address(peer.address);
    out.set_connected(peer.connected);
  }
  return response;
}

v1::MapProof map_proof(const storage::Snapshot& at, const std::string& key) {
  v1::MapProof out;
  const auto map = storage::prove_state(at, key);
  for (const auto& sibling : map.siblings) out.add_siblings(std::string(sibling.view()));
  if (map.other_leaf) {
    out.set_other_leaf_path(std::string(map.other_leaf->path.view()));
    out.set_other_leaf_value_digest(std::string(map.other_leaf->value_digest.view()));
  }
  return out;
}

Result<v1::StateProof> state_proof(const storage::Snapshot& at, const storage::Snapshot& newest,
                                   const runtime::Checkpoints::Note& note, const std::string& key) {
  v1::StateProof out;
  const auto record = at.record_leaf(at.tip().height);
  if (!record)
    return fail(Reason::STORE_CORRUPT, "record", "the record of the newest block is missing from the node's store");
  out.set_format(1);
  out.set_key(key);
  if (auto value = at.get(key)) out.set_value(*std::move(value));
  *out.mutable_map() = map_proof(at, key);
  const LogIndex index{at.tip().log_size.value - 1};
  TRY_ASSIGN(auto inclusion, inclusion_proof(index, note.size, [&](unsigned level, std::uint64_t position) {
               return newest.log_node(level, position);
             }));
  out.set_record_leaf(*record);
  out.set_record_index(index.value);
  out.set_log_size(note.size.value);
  for (const auto& node : inclusion) out.add_inclusion(std::string(node.view()));
  out.set_checkpoint(note.bytes);
  add_epoch_links(newest, note.size, *out.mutable_epochs());
  return out;
}

void add_related(const storage::Snapshot& at, const std::set<std::string>& keys, v1::StateProof& proof) {
  for (const std::string& key : keys) {
    v1::ProvenRecord& record = *proof.add_related();
    record.set_key(key);
    record.set_value(at.get(key).value_or(""));
    *record.mutable_map() = map_proof(at, key);
  }
}

void add_related(const storage::Snapshot& at, const access::Reader& reader, v1::StateProof& proof) {
  const auto may_prove = [&](const std::string& key, const std::optional<std::string>& value) {
    return access::may_read_record(reader, key, value, &at).has_value();
  };
  add_related(at, facts::related_to_certificate(at, at.tip().block_time_ms, proof.key(), may_prove), proof);
}

}  // namespace kimberlite::api
