// Predicts a node's verdict on a client's envelope. Thread-safe: pure function.
#pragma once

#include <expected>
#include <memory>
#include <string>
#include <utility>

#include <functional>
#include "kimberlite/v1/envelope.pb.h"
#include "node/ledger/rules.h"
#include "proto/base/types.h"
#include "proto/messages/envelope.h"

namespace kimberlite::prepare {

/// Returns the ledger's verdict on the envelope in `block`. Before `genesis_time` it refuses every envelope, as a node
/// does, even if the rules version would accept it.
inline std::expected<ledger::Applied, ledger::Refusal> dry_run(const StateReader& state, const ledger::BlockInfo& block,
                                                               TimeMs genesis_time, const OpenedEnvelope& envelope) {
  if (block.time_ms >= genesis_time) return ledger::apply_envelope(state, block, envelope);
  Error error = ledger::not_begun_error(genesis_time);
  return std::unexpected(ledger::Refusal{error.reason, 0, std::move(error.field), std::move(error.message)});
}

/// The signer and the block that a dry run assumes for an event that nobody has signed.
struct DryRun {
  std::string party;
  PublicKey key;
  ledger::BlockInfo block;
  std::string chain_id = std::string(Digest::kSize, '\0');  ///< Matters for events that contain a signature or proof.
  TimeMs genesis_time = {};
  bool checks_shape = true;  ///< False for an event with placeholders.
  /// Removes the details of a refusal that the signer may not read. It may be empty.
  std::function<ledger::Refusal(const StateReader&, const OpenedEnvelope&, ledger::Refusal)> redact = {};
};

/// Returns the changes that the event would make in an envelope of its own, whose id is Digest{}. Fails with its
/// refusal, in which the field has its whole path in the envelope.
inline Result<StateChanges> dry_run_unsigned(const StateReader& state, const DryRun& run, const v1::Event& event) {
  auto payload = std::make_unique<v1::Envelope>();
  payload->set_chain_id(run.chain_id);
  payload->set_participant(run.party);
  payload->set_nonce(std::string(kNonceBytes, '\0'));
  payload->set_not_after_ms(ledger::ledger_time(state, run.block.time_ms).value);
  *payload->add_events() = event;
  if (run.checks_shape) TRY(check_envelope_shape(*payload));
  const OpenedEnvelope envelope(std::string(), Digest{}, run.key, std::move(payload));
  auto applied = dry_run(state, run.block, run.genesis_time, envelope);
  if (applied) return std::move(applied->changes);
  const ledger::Refusal refusal = run.redact ? run.redact(state, envelope, applied.error()) : applied.error();
  return fail(refusal.reason, refusal.field, refusal.message);
}

}  // namespace kimberlite::prepare
