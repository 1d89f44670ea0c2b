#include "cli/import/event_completion.h"

#include <utility>

#include "cli/home/signing.h"
#include "cli/import/line_order.h"
#include "kimberlite/v1/rules.pb.h"
#include "node/guidance/completion.h"
#include "node/guidance/on_ledger.h"
#include "node/guidance/parameters.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/formats.h"
#include "proto/event.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kCertificates = "certificate/";

}  // namespace

EventCompletion::EventCompletion(LedgerBackend& backend, UsualFiguresLookup usual_of)
    : backend_(backend),
      state_([this, &backend](const std::string& key) { return backend.record(key, party_); },
             [this, &backend](const std::string& prefix) { return backend.records(prefix, party_); }),
      usual_of_(std::move(usual_of)) {}

Result<v1::Event> EventCompletion::complete(const Signer& signer, TimeMs ledger_time, const v1::Event& event,
                                            const boost::json::object& typed, std::optional<std::int32_t> written) {
  const guidance::Office office{.holder = signer.holder, .day = local_civil_day(), .recorded_day = written};
  return read(signer.party, [&](const StateReader& state) {
    return guidance::complete(state, ledger_time, office, event, typed).event;
  });
}

std::vector<guidance::EventWarning> EventCompletion::warnings_about(const Signer& signer, const v1::Event& event) {
  const auto usual = [&] {
    const auto [known, is_new] = usual_.try_emplace(signer.party);
    if (is_new) known->second = usual_of_(signer.party);
    return known->second.transform([](const tables::UsualFigures& figures) {
      return guidance::Usual{figures.carat_cents, figures.weight_centicarats};
    });
  };
  auto warnings =
      read(signer.party, [&](const StateReader& state) { return guidance::warnings_about(state, event, usual); });
  return warnings ? *std::move(warnings) : std::vector<guidance::EventWarning>();
}

Result<v1::ReceiptPolicy> EventCompletion::receipt_policy(const std::string& party, TimeMs ledger_time) {
  return read(party,
              [&](const StateReader& state) { return guidance::receipt_policy_in_force(state, party, ledger_time); });
}

Result<std::uint32_t> EventCompletion::rules_version(const std::string& party) {
  return read(party, [](const StateReader& state) { return ledger::newest_rules(state).number(); });
}

Result<v1::CertificateRecord> EventCompletion::certificate(const std::string& party, const std::string& number) {
  TRY_ASSIGN(const auto value,
             read(party, [&](const StateReader& state) { return state.get(std::string(kCertificates) + number); }));
  if (!value) TRY(backend_.check_records_current());
  v1::CertificateRecord certificate;
  if (!value || !certificate.ParseFromString(*value))
    return fail(Reason::UNKNOWN_CERTIFICATE, number, unknown_number_message(number));
  return certificate;
}

Result<bool> EventCompletion::is_on_ledger(const std::string& party, const v1::Event& event) {
  return read(party, [&](const StateReader& state) { return guidance::is_on_ledger(state, event); });
}

void EventCompletion::note_accepted(const v1::Event& event) {
  const auto records = records_concerned(event);
  if (records.empty()) state_.invalidate({});
  for (const std::string& record : records) state_.invalidate(std::string(kCertificates) + record);
}

void EventCompletion::invalidate_certificates() {
  invalidated_at_ = std::chrono::steady_clock::now();
  state_.invalidate(kCertificates);
}

}  // namespace kimberlite::cli
