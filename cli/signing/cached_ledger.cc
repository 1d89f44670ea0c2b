#include "cli/signing/cached_ledger.h"

#include <span>
#include <utility>

#include "cli/home/signing.h"
#include "cli/signing/records_concerned.h"
#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "node/facts/parameters.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/prepare/completion.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/corrections/filled_price.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/rows/usual_in_file.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kCertificates = "certificate/";

}  // namespace

bool can_have_prices(const v1::Event& event) {
  const EventKind* kind = event_kind_named(event_name(event));
  return kind != nullptr && (!kind->price_fields.empty() || kind->name == "correct.sign");
}

CachedLedger::CachedLedger(LedgerBackend& backend, UsualFiguresLookup usual_of, SteadyClock now)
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
             [this](const std::string& prefix) { return read_ahead_.list(prefix); }),
      usual_of_(std::move(usual_of)) {}

void CachedLedger::note_fetched(std::chrono::steady_clock::time_point started) {
  fetch_time_ += now_() - started;
  if (on_fetched_) on_fetched_();
}

bool CachedLedger::is_cache_expired() const {
  const auto age = now_() - invalidated_at_;
  return age - fetch_time_ > kRecordCacheLifetime || age > kRecordCacheAgeMax;
}

Result<v1::Event> CachedLedger::complete(const Signer& signer, TimeMs ledger_time, const v1::Event& event,
                                         const boost::json::object& typed, std::optional<std::int32_t> written) {
  const prepare::Office office{.holder = signer.holder,
                               .day = local_civil_day(),
                               .recorded_day = written,
                               .party = is_offline_ ? std::string() : signer.party};
  const auto fill_in = [&](const StateReader& state) {
    return prepare::complete(state, ledger_time, office, event, typed).event;
  };
  return read(signer.party, fill_in, can_have_prices(event));
}

Result<prepare::Advice> CachedLedger::advise(const prepare::SigningParty& signer, const v1::Event& event,
                                             bool is_weight_copied) {
  const auto usual = [&](const std::string& exporter) {
    const auto [known, is_new] = usual_.try_emplace(exporter.empty() ? signer.party : exporter);
    if (is_new) known->second = usual_of_(known->first);
    const auto on_ledger = known->second.transform([](const tables::UsualFigures& figures) {
      return prepare::Usual{figures.carat_cents, figures.weight_centicarats};
    });
    return prepare::usual_or_in_file(on_ledger, usual_in_file_[signer.party]);
  };
  const auto assess = [&](const StateReader& state) {
    return prepare::advise({.state = state,
                            .signer = signer,
                            .usual = usual,
                            .audience = audience_,
                            .is_weight_copied = is_weight_copied,
                            .repeats = &repeats_,
                            .traders = &traders_,
                            .lots = &lots_},
                           event);
  };
  return read(signer.party, assess, can_have_prices(event));
}

Result<v1::ReceiptPolicy> CachedLedger::receipt_policy(const std::string& party, TimeMs ledger_time) {
  return read(party,
              [&](const StateReader& state) { return facts::receipt_policy_in_force(state, party, ledger_time); });
}

Result<std::uint32_t> CachedLedger::rules_version(const std::string& party) {
  return read(party, [](const StateReader& state) { return ledger::newest_rules(state).number(); });
}

Result<v1::CertificateRecord> CachedLedger::certificate(const std::string& party, const std::string& number) {
  return find_certificate(party, number, true);
}

Result<v1::CertificateRecord> CachedLedger::find_certificate(const std::string& party, const std::string& number,
                                                             bool reveals) {
  const auto resolve = [&](const StateReader& state) { return facts::resolve_number(state, number, party); };
  TRY_ASSIGN(const auto ids, read(party, resolve, false));
  if (ids.size() > 1) return fail(Reason::UNKNOWN_CERTIFICATE, "number", facts::ambiguous_number_message(number, ids));
  const auto get = [&](const StateReader& state) { return state.get(std::string(kCertificates) + ids.front()); };
  TRY_ASSIGN(const auto value, read(party, get, reveals));
  if (!value) TRY(backend_.check_records_current());
  v1::CertificateRecord certificate;
  if (!value || !certificate.ParseFromString(*value))
    return fail(Reason::UNKNOWN_CERTIFICATE, number, unknown_number_message(number));
  return certificate;
}

Result<bool> CachedLedger::signs_for_other_side(const std::string& party, const v1::Event& event) {
  const v1::EventOption& option = *event_kind_named(event_name(event))->option;
  const bool is_importers = option.signed_by() == v1::EventOption::IMPORTING_BODY && !option.on().empty();
  const std::string number = event_certificate_number(event);
  if (!(is_importers || event_name(event) == "tech.close") || party.empty() || !is_certificate_id(number)) return false;
  TRY_ASSIGN(const auto version, rules_version(party));
  if (!has_feature(version, RulesFeature::kUnconnectedParticipants)) return false;
  const auto record = find_certificate(party, number, false);
  if (record) return (is_importers ? record->exporter() : record->importer()) == party;
  if (record.error().reason == Reason::UNKNOWN_CERTIFICATE) return false;
  return std::unexpected(record.error());
}

Result<v1::Event> CachedLedger::void_before_recording(const std::string& party, TimeMs ledger_time,
                                                      const std::string& replaced, const std::string& number) {
  if (!is_certificate_id(replaced))
    return fail(Reason::MALFORMED_NUMBER, "--replaces", invalid_number_message(replaced));
  TRY_ASSIGN(const auto version, rules_version(party));
  if (has_feature(version, RulesFeature::kCorrections))
    return fail(Reason::BAD_REQUEST, "--replaces", "this network corrects a record in place",
                "Run `kimberlite correct certificate`. If the number was mistyped, record the right one first, and "
                "then run `kimberlite correct cancel`.");
  TRY_ASSIGN(const auto record, find_certificate(party, replaced, false));
  v1::CertificateVoidRecord voiding;
  voiding.set_number(record.number());
  voiding.set_cause("replaced by a new record of " + number);
  // The ledger's refusal of the envelope explains why another certificate cannot be voided.
  if (!ledger::require_recorded(record)) return make_event(voiding);
  const auto void_locally = [&](const StateReader& state) {
    facts::RulesView rules(state, ledger_time);
    v1::CertificateRecord voided = record;
    ledger::void_recording(rules.context(), voided);
    rules.context().transaction.store(std::string(kCertificates) + voided.number(), voided);
    return std::move(rules.context().transaction).take_changes();
  };
  TRY_ASSIGN(const auto changes, read_stored(party, void_locally));
  state_.apply(changes);
  return make_event(voiding);
}

Result<prepare::EarlierEvent> CachedLedger::find_on_ledger(const std::string& party, const v1::Event& event,
                                                           const boost::json::object& typed) {
  const auto compare = [&](const StateReader& state) { return prepare::find_on_ledger(state, event, party, typed); };
  return read(party, compare, can_have_prices(event));
}

Result<std::optional<std::string>> CachedLedger::stored_record(const std::string& party, const std::string& key) {
  return read(party, [&](const StateReader& state) { return state.get(key); }, false);
}

void CachedLedger::note_accepted(const v1::Event& event) {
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

Result<void> check_filled_fields(RemoteState& stated, RemoteState& proven, const v1::Event& completed,
                                 const boost::json::object& typed, const ValueOpener& open) {
  const auto check = [&](const StateReader& proofs) -> Result<void> {
    TRY(prepare::check_filled_importer(proofs, completed, typed));
    TRY_ASSIGN(auto price, stated.read([&](const StateReader& claims) {
      return prepare::check_filled_price(claims, proofs, completed, typed, open);
    }));
    return price;
  };
  TRY_ASSIGN(auto checked, proven.read(check));
  return checked;
}

}  // namespace kimberlite::cli
