#include "tests/cluster/chaos/calls.h"

#include <utility>

#include "cli/home/signing.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"

namespace kimberlite::chaos {
namespace {

CallOutcome outcome_of(v1::Outcome outcome) {
  switch (outcome) {
    case v1::OUTCOME_FINAL:
      return CallOutcome::kFinal;
    case v1::OUTCOME_REFUSED:
      return CallOutcome::kRefused;
    case v1::OUTCOME_PENDING:
      return CallOutcome::kPending;
    default:
      return CallOutcome::kUnknown;
  }
}

/// Copies the outcome from a Submit or GetEnvelope response into `call`.
template <typename Response>
void record_response(EnvelopeCall& call, const Result<Response>& response) {
  call.outcome = response ? outcome_of(response->outcome()) : CallOutcome::kFailed;
  if (!response) return;
  call.height = response->height();
  call.log_index = response->log_index();
  call.reason = response->refusal().reason();
  // OVERLOADED is not a verdict on the envelope; it asks the client to retry.
  if (call.outcome == CallOutcome::kRefused && call.reason == "OVERLOADED") call.outcome = CallOutcome::kFailed;
}

Call begin(Testbed& testbed, std::size_t node) {
  return {.node = node, .incarnation = testbed.incarnation(node), .invoked_us = now_us()};
}

void end(Testbed& testbed, Call& call) {
  call.completed_us = now_us();
  if (testbed.incarnation(call.node) != call.incarnation) call.incarnation = kNoIncarnation;
}

bool record_status_call(Testbed& testbed, const Call& begun, cli::NodeClient& client) {
  StatusCall call{.call = begun};
  const auto status = client.status();
  if (!status) return false;
  call.final_height = status->final_height();
  call.log_size = status->log_size();
  call.log_root = Digest::from_bytes(status->log_root()).value_or(Digest{});
  if (status->evidence() > 0) {
    const auto evidence = client.evidence();
    if (!evidence) return false;
    for (const auto& pair : evidence->pairs())
      call.accused.insert(PublicKey::from_bytes(pair.node_key()).value_or(PublicKey{}));
  }
  end(testbed, call.call);
  testbed.recorder().add(std::move(call));
  return true;
}

}  // namespace

EnvelopeCall submit(Testbed& testbed, std::size_t node, cli::NodeClient& client, const std::string& envelope,
                    std::int64_t timeout_ms) {
  EnvelopeCall call{
      .call = begin(testbed, node), .operation = Operation::kSubmit, .id = cli::id_of_signed_bytes(envelope)};
  record_response(call, client.submit(envelope, timeout_ms));
  end(testbed, call.call);
  testbed.recorder().add(call);
  return call;
}

void find(Testbed& testbed, std::size_t node, cli::NodeClient& client, const Digest& id) {
  EnvelopeCall call{.call = begin(testbed, node), .operation = Operation::kFind, .id = id};
  record_response(call, client.envelope(id));
  end(testbed, call.call);
  testbed.recorder().add(std::move(call));
}

void find_state(Testbed& testbed, std::size_t node, cli::NodeClient& client, const Digest& id,
                const std::string& number) {
  EnvelopeCall call{.call = begin(testbed, node), .operation = Operation::kState, .id = id};
  const auto state = client.state(ledger::key_of<v1::CertificateRecord>(number));
  end(testbed, call.call);
  call.outcome = !state ? CallOutcome::kFailed : state->found() ? CallOutcome::kFinal : CallOutcome::kUnknown;
  testbed.recorder().add(std::move(call));
}

bool record_status(Testbed& testbed, std::size_t node, cli::NodeClient& client) {
  return record_status_call(testbed, begin(testbed, node), client);
}

bool record_twin_status(Testbed& testbed, std::size_t node, cli::NodeClient& client) {
  return record_status_call(testbed, {.node = node, .incarnation = kNoIncarnation, .invoked_us = now_us()}, client);
}

}  // namespace kimberlite::chaos
