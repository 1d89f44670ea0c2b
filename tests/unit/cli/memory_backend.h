// A ledger in memory for tests of the importer. Not thread-safe.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/nodes/submitter.h"
#include "node/ledger/rules.h"
#include "proto/messages/envelope.h"
#include "tests/world/genesis.h"
#include "tests/world/must.h"

namespace kimberlite::cli {

/// Applies envelopes to a state in memory.
class MemoryBackend : public LedgerBackend, public StateReader {
 public:
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    const auto found = state.find(key);
    return found == state.end() ? std::nullopt : std::optional(found->second);
  }
  void send(SignedBytes envelope, std::string_view /*party*/) override {
    Verdict verdict{.id = envelope.id, .node = "BW", .height = 0, .log_index = 0, .refusal = {}};
    const auto applied =
        ledger::apply_envelope(*this, {now, Epoch{1}}, **test::must(open_envelope(envelope.bytes, chain_id)));
    if (applied)
      for (const auto& [key, value] : applied->changes) state[key] = value;
    else
      verdict.refusal =
          RefusalText{std::string(reason_name(applied.error().reason)), applied.error().field, applied.error().message};
    results_.push_back({envelope.id, verdict});
  }
  std::vector<SubmitResult> wait_for_results() override { return std::exchange(results_, {}); }
  Result<std::optional<std::string>> record(const std::string& key, std::string_view /*party*/) override {
    return get(key);
  }
  std::optional<StateChanges> records(const std::string& prefix, std::string_view /*party*/) override {
    StateChanges found = state;
    std::erase_if(found, [&](const auto& record) { return !record.first.starts_with(prefix); });
    return found;
  }
  [[nodiscard]] Result<void> check_records_current() const override { return {}; }

  StateChanges state;
  Digest chain_id;
  TimeMs now = test::kGenesisTime;

 private:
  std::vector<SubmitResult> results_;
};

}  // namespace kimberlite::cli
