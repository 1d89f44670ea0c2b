#include "node/prepare/advice.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/source_origins.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "node/prepare/warnings/event_check.h"
#include "node/prepare/warnings/stock_warnings.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {
namespace {

bool releases_goods(const v1::Event& event) {
  // An allocation has already left out the stopped goods.
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off))
    return write_off.kind() != v1::WRITE_OFF_KIND_SEIZED && !write_off.allocated();
  return event.has_certificate_issue() || event.has_certificate_coapprove() || event.has_certificate_ship() ||
         event.has_receipt_acknowledge() || event.has_receipt_confirm() || event.has_receipt_supplement();
}

/// The rules ask for a reason to pass such a ban. Giving one is the user's decision.
bool makes_exception_to(const facts::Concern& stop, const v1::Event& event) {
  return stop.code() == "banned" && stop.values.contains("exceptions") &&
         !(event.receipt_confirm().ban_exception().empty() && event.receipt_supplement().ban_exception().empty());
}

bool reports_received_weight(const v1::Event& event) {
  return event.has_receipt_acknowledge() || event.has_receipt_confirm() || event.other().Is<v1::ReceiptRecordPrinted>();
}

/// Returns the fields of the new certificate that the assessment reads.
v1::CertificateRecord draft_of(const AdviceContext& context, const v1::CertificateIssue& issue) {
  v1::CertificateRecord draft;
  draft.set_number(issue.number());
  draft.set_state(v1::CERTIFICATE_STATE_ISSUED);
  draft.set_exporter(context.signer.party);
  draft.set_importer(issue.importer());
  draft.set_origin(issue.origin());
  *draft.mutable_hs_lines() = issue.hs_lines();
  *draft.mutable_sources() = issue.sources();
  draft.set_allocated(issue.allocated());
  // Before rules version 4, mixed goods list no origins.
  if (issue.origin().empty() && facts::is_in_force(context.state, RulesFeature::kOriginSets)) {
    // A re-export can declare further origins.
    ledger::OriginSet origins = ledger::listed_origins(issue);
    origins.add(facts::origins_of_sources(context.state, issue.sources()).value_or(ledger::OriginSet()));
    ledger::set_origins(draft, origins);
  }
  return draft;
}

/// Removes a concern about the expiry date if the event, which is entered late, states that the goods moved in time.
void drop_if_in_time(const v1::Event& event, const v1::CertificateRecord& certificate, facts::Concerns& concerns) {
  const bool ships = event.has_certificate_ship();
  std::int32_t day = ships ? event.certificate_ship().ship_day() : event.receipt_confirm().receipt_day();
  if (v1::ReceiptRecordPrinted printed; event.other().UnpackTo(&printed)) day = printed.receipt_day();
  if (day == 0 || day > certificate.expiry_day()) return;
  std::erase_if(concerns.list, [&](const facts::Concern& concern) {
    return concern.code() == (ships ? "expired" : "expired_in_transit") && concern.source.empty();
  });
}

/// Removes the concerns about the step that a correction undoes, and about the pending correction that it replaces.
void drop_if_corrected(const v1::Event& event, const std::string& party, facts::Concerns& concerns) {
  if (concerns.list.empty() || !involves_correction(event)) return;
  constexpr std::pair<v1::StepKind, std::string_view> kConcernOfStep[] = {{v1::STEP_KIND_REFUSAL, "refused"},
                                                                          {v1::STEP_KIND_SEIZURE, "seized"},
                                                                          {v1::STEP_KIND_LOSS, "lost"},
                                                                          {v1::STEP_KIND_HOLD, "held"},
                                                                          {v1::STEP_KIND_RECEIPT, "short_delivery"}};
  v1::CorrectUndo undo;
  const bool undoes = event.other().UnpackTo(&undo);
  std::erase_if(concerns.list, [&](const facts::Concern& concern) {
    if (!concern.source.empty()) return false;
    if (concern.code() == "correction_pending") return concern.party == party;
    return undoes && std::ranges::count(kConcernOfStep, std::pair(undo.step(), concern.code())) > 0;
  });
}

/// Removes the stops that an amendment cures. The warnings compare an amendment with the notes.
void drop_if_amended(const StateReader& state, facts::Assessor& assessor, const v1::Event& event,
                     facts::Concerns& concerns) {
  if (!event.other().Is<v1::CorrectCertificate>()) return;
  std::erase_if(concerns.list, [](const facts::Concern& concern) {
    return concern.source.empty() && (concern.code() == "zone_differs" || concern.code() == "mined_after_export" ||
                                      concern.code() == "mined_in_closure" || concern.code() == "licence_revoked");
  });
  if (concerns.level() != facts::ConcernLevel::kStop) return;
  auto draft = amendment_draft(state, event);
  if (!draft || !is_participant_code(draft->after.importer())) return;
  // The rules let no certificate leave a closed area, so only a missing zone can be cured.
  if (!draft->before.zone().empty()) draft->after.set_zone(draft->before.zone());
  const facts::Concerns after = assessor.own(draft->after);
  if (!after.missing.empty()) return;
  std::erase_if(concerns.list, [&](const facts::Concern& concern) {
    return concern.level == facts::ConcernLevel::kStop && after.find(concern.code()) == nullptr;
  });
}

/// Returns the stops and checks of the sources. A seizure has none, because it is the proper end of stopped goods.
facts::Concerns concerns_of_write_off(const StateReader& state, facts::Assessor& assessor,
                                      const v1::StockWriteOff& event) {
  facts::Concerns result;
  if (event.kind() == v1::WRITE_OFF_KIND_SEIZED) return result;
  for (const v1::Source& source : event.sources()) {
    if (!is_holder_code(source.number())) continue;
    const auto certificate = is_certificate_id(source.number())
                                 ? ledger::Transaction(state).find<v1::CertificateRecord>(source.number())
                                 : std::nullopt;
    facts::Concerns found = certificate ? assessor.own(*certificate) : assessor.of_id(source.number());
    if (!found.missing.empty()) result.missing.insert(facts::Facts::kSources);
    if (!found.hidden.empty()) result.hidden.insert(facts::Facts::kSources);
    for (facts::Concern& concern : found.list) {
      if (concern.level == facts::ConcernLevel::kNote) continue;
      concern.source = source.number();
      const auto place = concern.level == facts::ConcernLevel::kStop
                             ? std::ranges::find(result.list, facts::ConcernLevel::kCheck, &facts::Concern::level)
                             : result.list.end();
      result.list.insert(place, std::move(concern));
    }
  }
  return result;
}

facts::Concerns concerns_before(const AdviceContext& context, const v1::Event& event) {
  const StateReader& state = context.whole_state != nullptr ? *context.whole_state : context.state;
  facts::Assessor assessor(state, context.signer.ledger_time, context.audience);
  if (event.has_certificate_issue()) return assessor.of_draft(draft_of(context, event.certificate_issue()));
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off))
    return concerns_of_write_off(state, assessor, write_off);
  if (v1::CertificateRecordPrinted record; event.other().UnpackTo(&record)) {
    v1::CertificateRecord draft;
    draft.set_number(record.number());
    draft.set_printed_number(record.number());
    draft.set_state(v1::CERTIFICATE_STATE_ARRIVED);
    draft.set_exporter(record.exporter());
    draft.set_importer(context.signer.party);
    *draft.mutable_hs_lines() = record.hs_lines();
    ledger::set_origins(draft, ledger::listed_origins(record));
    return assessor.of_draft(draft);
  }
  const auto content = open_event(event);
  const std::string key = content ? required_record_key(*content) : "";
  const std::string prefix = ledger::key_of<v1::CertificateRecord>();
  if (!key.starts_with(prefix) || !is_certificate_id(key.substr(prefix.size())) ||
      (context.audience.may_read && !context.audience.may_read(key)))
    return {};
  const auto certificate = ledger::Transaction(state).load<v1::CertificateRecord>(key);
  if (!certificate) return {};
  facts::Concerns concerns = assessor.of(*certificate);
  drop_if_in_time(event, *certificate, concerns);
  // The exporter needs no reminder of the loss that it makes good, or of its own late entry.
  std::erase_if(concerns.list, [&](const facts::Concern& one) {
    return one.source.empty() && ((event.has_certificate_replace() && one.code() == "lost") ||
                                  (event.has_certificate_ship() && one.code() == "entered_late"));
  });
  std::erase_if(concerns.list, [&](const facts::Concern& one) { return makes_exception_to(one, event); });
  drop_if_corrected(event, context.signer.party, concerns);
  drop_if_amended(state, assessor, event, concerns);
  return concerns;
}

}  // namespace

Advice advise(const AdviceContext& context, const v1::Event& event) {
  Advice advice{.warnings = warnings_about(context.state, event, context.usual, context.signer, context.traders),
                .concerns = concerns_before(context, event),
                .releases_goods = releases_goods(event)};
  const v1::Event& named = context.unallocated != nullptr ? *context.unallocated : event;
  add_named_source_warnings({context.state, named, context.signer, advice.warnings});
  DeclaredLots unlisted;
  const EventCheck check{context.state, event, context.signer, advice.warnings};
  add_connection_warnings(check, context.lots != nullptr ? *context.lots : unlisted);
  if (context.repeats != nullptr)
    if (auto repeat = context.repeats->check(context.state, context.signer, event))
      advice.warnings.insert(advice.warnings.begin(), *std::move(repeat));
  if (context.is_weight_copied && reports_received_weight(event))
    check.warn("weight_copied",
               "No weight was given, so the declared weight will be signed as the weight that arrived. "
               "Give the weight that was measured.");
  return advice;
}

void add_to_json(const Advice& advice, boost::json::object& object) {
  boost::json::array doubts = warnings_to_json(advice.warnings);
  for (const facts::Concern& concern : advice.concerns.list)
    if (advice.releases_goods && concern.level != facts::ConcernLevel::kNote)
      doubts.emplace_back(boost::json::object{{"doubt", concern.code()},
                                              {"values", concern.values},
                                              {"text", facts::describe(concern)},
                                              {"level", facts::level_name(concern.level)}});
  object["doubts"] = std::move(doubts);
  facts::add_to_json(advice.concerns, object);
  object["stops"] = boost::json::array(advice.stops.begin(), advice.stops.end());
}

}  // namespace kimberlite::prepare
