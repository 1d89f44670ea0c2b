#include "cli/signing/dry_run_ledger.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/next_block.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {
namespace {

/// A trader may not read its government's write quota, so its dry run assumes that the quota is unused.
Result<std::optional<std::string>> fetch_for_dry_run(RecordReadAhead& records, const std::string& key) {
  auto value = records.fetch(key);
  const bool is_quota = key.starts_with(ledger::key_of<v1::BalanceRecord>());
  if (is_quota && !value && value.error().reason == Reason::NOT_A_PARTICIPANT) return std::nullopt;
  return value;
}

}  // namespace

DryRunLedger::DryRunLedger(NodeClient& node, const GenesisDocument& genesis, const v1::GetStatusResponse& status)
    : read_ahead_(node),
      state_([this](const std::string& key) { return fetch_for_dry_run(read_ahead_, key); },
             [this](const std::string& prefix) { return read_ahead_.list(prefix); }),
      chain_id_(genesis.chain_id),
      genesis_time_(genesis.genesis->genesis_time_ms()),
      node_name_(node.address().name),
      records_current_(check_ready(status)),
      next_block_(prepare::next_block(TimeMs{status.ledger_time_ms()}, TimeMs{status.block_time_ms()},
                                      Epoch{status.epoch()})) {}

void DryRunLedger::send(SignedBytes envelope, std::string_view /*party*/) {
  results_.push_back({envelope.id, apply_rules(envelope)});
}

std::vector<SubmitResult> DryRunLedger::wait_for_results() {
  return std::exchange(results_, {});
}

Result<Verdict> DryRunLedger::apply_rules(const SignedBytes& envelope) {
  Verdict verdict{.id = envelope.id, .node = node_name_, .height = 0, .log_index = 0, .refusal = {}};
  const auto opened = open_envelope(envelope.bytes, chain_id_);
  if (!opened) {
    const Error& error = opened.error();
    verdict.refusal = RefusalText{std::string(reason_name(error.reason)), error.field, error.message};
    return verdict;
  }
  const auto elapsed = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start_);
  const auto applied = state_.read([&](const StateReader& records) {
    return prepare::dry_run(records, {TimeMs{next_block_.time_ms.value + elapsed.count()}, next_block_.epoch},
                            genesis_time_, **opened);
  });
  TRY(applied);
  if (*applied) {
    state_.apply((*applied)->changes);
    for (const auto& [key, value] : (*applied)->changes)
      if (key.starts_with(ledger::key_of<v1::CertificateRecord>()) || key.starts_with(ledger::key_of<v1::LotRecord>()))
        changed_sources_.push_back(key);
  } else {
    TRY(records_current_);
    const ledger::Refusal& refusal = applied->error();
    verdict.refusal = RefusalText{std::string(reason_name(refusal.reason)), refusal.field, refusal.message};
  }
  return verdict;
}

Result<std::optional<std::string>> DryRunLedger::record(const std::string& key, std::string_view /*party*/) {
  return state_.read([&](const StateReader& records) { return records.get(key); });
}

std::optional<StateChanges> DryRunLedger::records(const std::string& prefix, std::string_view /*party*/) {
  // The state lists whole kinds of records. A block of numbers is not needed, because record() reads ahead.
  if (!prefix.ends_with('/')) return std::nullopt;
  return state_.read([&](const StateReader& state) { return state.lister()->with_prefix(prefix); })
      .value_or(std::nullopt);
}

StateChanges DryRunLedger::take_predicted_changes() {
  StateChanges changes;
  for (const std::string& key : std::exchange(changed_sources_, {}))
    if (auto value = record(key, {}).value_or(std::nullopt)) changes.emplace(key, *std::move(value));
  return changes;
}

}  // namespace kimberlite::cli
