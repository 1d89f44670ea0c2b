#include "cli/signing/cached_ledger.h"

#include <span>
#include <utility>

#include "cli/signing/records_concerned.h"
#include "kimberlite/v1/rules.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/formats.h"

namespace kimberlite::cli {

CachedLedger::CachedLedger(LedgerBackend& backend, SteadyClock now)
    : backend_(backend),
      now_(std::move(now)),
      read_ahead_(
          [this, &backend](std::span<const std::string> keys) {
            const auto started = now_();
            auto batch = backend.record_batch(keys, party_);
            note_fetched(started);
            return batch;
          },
          [this, &backend](const std::string& prefix) {
            const auto started = now_();
            auto records = backend.records(prefix, party_);
            note_fetched(started);
            return records;
          }),
      state_([this](const std::string& key) { return read_ahead_.fetch(key); },
             [this](const std::string& prefix) { return read_ahead_.list(prefix); }) {}

void CachedLedger::note_fetched(std::chrono::steady_clock::time_point started) {
  fetch_time_ += now_() - started;
  if (on_fetched_) on_fetched_();
}

bool CachedLedger::is_cache_expired() const {
  const auto age = now_() - invalidated_at_;
  return age - fetch_time_ > kRecordCacheLifetime || age > kRecordCacheAgeMax;
}

Result<std::uint32_t> CachedLedger::rules_version(const std::string& party) {
  return read_stored(party, [](const StateReader& state) { return ledger::newest_rules(state).number(); });
}

Result<v1::CertificateRecord> CachedLedger::certificate(const std::string& party, const std::string& number) {
  const auto resolve = [&](const StateReader& state) { return facts::resolve_number(state, number, party); };
  TRY_ASSIGN(const auto ids, read_stored(party, resolve));
  if (ids.size() > 1) return fail(Reason::UNKNOWN_CERTIFICATE, "number", facts::ambiguous_number_message(number, ids));
  const auto get = [&](const prepare::LedgerView& view) { return view.revealed.get("certificate/" + ids.front()); };
  TRY_ASSIGN(const auto value, read_view(party, {}, true, get));
  if (!value) TRY(backend_.check_records_current());
  v1::CertificateRecord certificate;
  if (!value || !certificate.ParseFromString(*value))
    return fail(Reason::UNKNOWN_CERTIFICATE, number, unknown_number_message(number));
  return certificate;
}

Result<std::optional<std::string>> CachedLedger::stored_record(const std::string& party, const std::string& key) {
  return read_stored(party, [&](const StateReader& state) { return state.get(key); });
}

void CachedLedger::invalidate_records_of(const v1::Event& event) {
  const auto records = records_concerned(event);
  if (records.empty()) invalidate_all();
  invalidate("correction/");
  // The printed number is a prefix of the ids of all its records, whose flags the event may have changed.
  for (const std::string& record : records)
    for (const std::string_view prefix : kNumberedKeyPrefixes)
      invalidate(std::string(prefix).append(printed_number_of(record)));
}

void CachedLedger::invalidate(std::string_view prefix) {
  state_.invalidate(prefix);
  read_ahead_.invalidate(prefix);
}

void CachedLedger::invalidate_all() {
  invalidated_at_ = now_();
  fetch_time_ = {};
  invalidate({});
}

}  // namespace kimberlite::cli
