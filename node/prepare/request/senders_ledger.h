// The ledger after the events that a request has dry-run so far, as the request's sender may read it. Not thread-safe.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/state_view.h"
#include "node/ledger/state_key.h"
#include "node/prepare/encryption.h"
#include "node/prepare/request/completion_request.h"

namespace kimberlite::prepare {

class SendersLedger {
 public:
  /// REQUIRES: `context` outlives this object.
  explicit SendersLedger(const CompletionContext& context) : context_(context) {}
  SendersLedger(const SendersLedger&) = delete;
  SendersLedger& operator=(const SendersLedger&) = delete;

  /// Returns a view that follows later changes.
  [[nodiscard]] LedgerView view() const {
    facts::Audience audience{.messages = context_.messages};
    if (context_.redact_record)
      audience.may_read = [this](const std::string& key) { return visible_.get(key).has_value(); };
    return {pending_, visible_, revealed_, context_.status.ledger_time, std::move(audience)};
  }
  [[nodiscard]] const StateChanges& changes() const { return changes_; }
  void apply(const StateChanges& changes) {
    for (const auto& [key, value] : changes) changes_.insert_or_assign(key, value);
  }
  /// Adds seeds that the response contains, by commitment. A later event of the request may need their values.
  void add_seeds(std::map<std::string, std::string> seeds) { seeds_.merge(seeds); }

  /// Returns a record as the sender may see it, with the prices that the sender may open.
  [[nodiscard]] std::optional<std::string> shown(const StateReader& state, std::string_view key) const {
    const facts::StateView visible([&](std::string_view name) { return redacted(name, state.get(name)); });
    return is_confidential_ ? RevealedState(visible, opener_for(std::string(key))).get(key) : visible.get(key);
  }

  /// Returns an opener for the values of the record at the state key `key`.
  [[nodiscard]] ValueOpener opener_for(std::string key) const {
    return [this, certificate_key = std::move(key)](const v1::ConfidentialValue& value) -> std::optional<OpenedValue> {
      if (const auto seed = seeds_.find(value.commitment()); seed != seeds_.end())
        return open_value(value, context_.status.chain_id, seed->second);
      return may_open(certificate_key, value) ? context_.open(value) : std::nullopt;
    };
  }

 private:
  [[nodiscard]] std::optional<std::string> redacted(std::string_view key, std::optional<std::string> value) const {
    if (!context_.redact_record) return value;
    return context_.redact_record(key, std::move(value));
  }

  /// Returns true if the sender may open a value of the certificate at the state key `key`. The filter sees the
  /// certificate as it is on the ledger, because a dry run can change its traders, or copy a value into a new one.
  [[nodiscard]] bool may_open(const std::string& key, const v1::ConfidentialValue& value) const {
    if (!context_.open) return false;
    if (!context_.may_open) return true;
    v1::CertificateRecord certificate;
    const auto stored =
        key.starts_with(ledger::key_of<v1::CertificateRecord>()) ? context_.state.get(key) : std::nullopt;
    return stored && certificate.ParseFromString(*stored) && context_.may_open(certificate) &&
           std::ranges::any_of(values_of(certificate), [&](const auto* own) { return is_same_value(*own, value); });
  }

  const CompletionContext& context_;
  const bool is_confidential_ = has_confidential_values(context_.state);
  StateChanges changes_;
  std::map<std::string, std::string> seeds_;
  const facts::StateView pending_ = facts::state_with(context_.state, changes_, context_.state.lister());
  const facts::StateView visible_{[this](std::string_view key) { return redacted(key, pending_.get(key)); }};
  const facts::StateView revealed_{[this](std::string_view key) { return shown(pending_, key); }};
};

}  // namespace kimberlite::prepare
