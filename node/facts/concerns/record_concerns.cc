#include "node/facts/concerns/record_concerns.h"

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <string>
#include <utility>

#include "node/facts/concerns/certificate_steps.h"
#include "node/facts/importer_report.h"
#include "node/facts/parameters.h"
#include "node/facts/phase.h"
#include "node/facts/verdicts/import_receipt.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/lookups/leavers.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"

namespace kimberlite::facts {
namespace {

using enum ConcernLevel;

/// The days for which a trader's report proves an arrival that no office has recorded.
constexpr std::int64_t kUncheckedArrivalDays = 30;

void find_in_state(const v1::CertificateRecord& certificate, Findings& findings) {
  const auto add_stop = [&](std::string_view code, std::string_view event) {
    const auto newest_first = std::views::reverse(certificate.history());
    const auto step = std::ranges::find(newest_first, event, &v1::HistoryLine::event);
    findings.push_back({concern_of_step(code, kStop, step == newest_first.end() ? nullptr : &*step)});
    if (step == newest_first.end() || step->on_behalf_of().empty()) return;
    boost::json::object& values = findings.back().concern.values;
    values["office"] = step->on_behalf_of();
    values["recorded_by"] = step->by();
  };
  switch (certificate.state()) {
    case v1::CERTIFICATE_STATE_SEIZED:
    case v1::CERTIFICATE_STATE_FORFEITED:
      add_stop("seized", "cert.seize");
      break;
    case v1::CERTIFICATE_STATE_LOST:
      add_stop("lost", "cert.lost");
      break;
    case v1::CERTIFICATE_STATE_REFUSED:
    case v1::CERTIFICATE_STATE_RETURNING:
      add_stop("refused", "receipt.refuse");
      break;
    case v1::CERTIFICATE_STATE_HELD:
      findings.push_back({concern_of_step("held", kCheck, step_into_state(certificate))});
      break;
    case v1::CERTIFICATE_STATE_CONFIRMED_SHORT:
      findings.push_back({make_concern("short_delivery", kNote, certificate.importer(), certificate.received_ms(),
                                       {{"received", format_hundredths(certificate.received_centicarats())},
                                        {"declared", format_hundredths(certificate.weight_centicarats())},
                                        {"received_parcels", certificate.received_parcels()},
                                        {"declared_parcels", certificate.parcels()}})});
      break;
    default:
      break;
  }
}

/// The goods are on hold anyway, so no tolerance applies. A figure that the receipt contradicts stays as a note.
void find_in_measurement(const v1::CertificateRecord& certificate, Findings& findings) {
  const auto newest_first = std::views::reverse(certificate.history());
  const auto hold = std::ranges::find_if(newest_first, ledger::has_measurement);
  if (hold == newest_first.end()) return;
  const bool is_open = is_in_phase(certificate, {kUnderWay});
  const auto add = [&](std::string_view code, boost::json::object values) {
    findings.push_back({make_concern(code, is_open ? kCheck : kNote, hold->by(), hold->at_ms(), std::move(values))});
  };
  if (hold->seal_condition() == v1::SEAL_CONDITION_BROKEN) add("office_seals", {});
  const auto is_unexplained = [&](std::int64_t found, std::int64_t declared, std::int64_t received) {
    return found != 0 && found != declared && (is_open || (ledger::is_confirmed(certificate) && found != received));
  };
  if (is_unexplained(hold->counted_parcels(), certificate.parcels(), certificate.received_parcels()))
    add("office_parcels", {{"counted", hold->counted_parcels()}, {"declared", certificate.parcels()}});
  if (is_unexplained(hold->measured_centicarats(), certificate.weight_centicarats(),
                     certificate.received_centicarats()))
    add("office_weight", {{"measured", format_hundredths(hold->measured_centicarats())},
                          {"declared", format_hundredths(certificate.weight_centicarats())}});
}

/// Returns when the importing side first reported the goods, or `now` if it has not. The trader's word no longer counts
/// once an office has undone the receipt.
TimeMs first_seen_on_arrival(const v1::CertificateRecord& certificate, TimeMs now) {
  const auto first = std::ranges::find_if(certificate.history(), [&](const v1::HistoryLine& line) {
    if (line.event() == "receipt.acknowledge")
      return certificate.receipt_corrections() == 0 && (certificate.state() != v1::CERTIFICATE_STATE_SHIPPED ||
                                                        now.value <= line.at_ms() + kUncheckedArrivalDays * kDayMs);
    return line.correction().empty() && !line.event().ends_with("dispute") &&
           (line.event() == "cert.arrive" || line.event().starts_with("receipt."));
  });
  return first == certificate.history().end() ? now : TimeMs{first->at_ms()};
}

void find_in_dates(const v1::CertificateRecord& certificate, TimeMs now, Findings& findings) {
  const auto add = [&](std::string_view code, ConcernLevel level) {
    findings.push_back({make_concern(code, level, "", (certificate.expiry_day() + 1) * kDayMs,
                                     {{"expiry_date", format_date(certificate.expiry_day())}})});
  };
  if (may_follow("cert.expire", certificate.state()) && day_of(now) > certificate.expiry_day()) add("expired", kStop);
  // An office that records an expired certificate from paper must give a reason, which is the note below.
  if (is_in_phase(certificate, {kUnderWay}) && certificate.printed_number().empty() &&
      day_of(first_seen_on_arrival(certificate, now)) > certificate.expiry_day())
    add("expired_in_transit", kCheck);
  if (ledger::is_confirmed(certificate) && precedes_shipment(certificate.receipt_day(), certificate.ship_day()))
    findings.push_back({make_concern("received_before_shipment", kNote, "", 0)});
  const bool is_recorded = !certificate.printed_number().empty();
  const bool had_expired = is_recorded && day_of(TimeMs{certificate.issued_ms()}) > certificate.expiry_day();
  if (certificate.late_cause().empty() && !had_expired) return;
  findings.push_back({make_concern("entered_late", kNote, is_recorded ? certificate.importer() : certificate.exporter(),
                                   certificate.issued_ms(), {{"cause", certificate.late_cause()}})});
  if (had_expired) findings.back().concern.values["expired_date"] = format_date(certificate.expiry_day());
}

void find_in_earlier_reports(const v1::CertificateRecord& certificate, Findings& findings) {
  const auto& earlier = certificate.earlier_acknowledgements();
  if (earlier.empty()) return;
  const v1::Acknowledgement& report = certificate.acknowledgement();
  const auto other_figures = std::ranges::find_if(earlier, [&](const v1::Acknowledgement& one) {
    return one.weight_centicarats() != report.weight_centicarats() || one.parcels() != report.parcels();
  });
  if (other_figures != earlier.end())
    findings.push_back({make_concern("report_corrected", kNote, certificate.importer(), report.at_ms(),
                                     {{"importer", format_hundredths(other_figures->weight_centicarats())},
                                      {"parcels", other_figures->parcels()}})});
  if (!doubts_seals(report) && std::ranges::any_of(earlier, doubts_seals<v1::Acknowledgement>))
    findings.push_back({make_concern("seals_corrected", kNote, certificate.importer(), report.at_ms())});
}

}  // namespace

bool precedes_shipment(std::int32_t receipt_day, std::int32_t ship_day) {
  return receipt_day != 0 && ship_day != 0 && std::int64_t{receipt_day} + 1 < ship_day;
}

ConcernLevel check_until_confirmed(const v1::CertificateRecord& certificate) {
  return is_in_phase(certificate, {kUnderWay}) || certificate.unchecked() ? kCheck : kNote;
}

void find_in_record(const v1::CertificateRecord& certificate, TimeMs now, Findings& findings) {
  // A contest outlasts the voiding of the record, so that the importer cannot hide it.
  if (certificate.has_contest())
    findings.push_back(
        {make_concern("contested", kStop, certificate.exporter(), certificate.contest().at_ms(),
                      {{"exporter", certificate.exporter()}, {"cause", certificate.contest().cause()}})});
  if (!ledger::is_in_use(certificate)) return;
  if (certificate.presented_twice()) findings.push_back({make_concern("presented_twice", kStop, "", 0)});
  find_in_state(certificate, findings);
  find_in_measurement(certificate, findings);
  find_in_dates(certificate, now, findings);
  if (dispute_status(certificate) == "open")
    findings.push_back({make_concern("disputed", kCheck, certificate.importer(), certificate.dispute().at_ms(),
                                     {{"cause", certificate.dispute().cause()}})});
}

void find_in_exporters_absence(const ledger::Context& context, const v1::CertificateRecord& certificate,
                               Findings& findings) {
  const std::string& code = certificate.exporter();
  const auto add = [&](std::string_view concern, ConcernLevel level, const char* date, std::int32_t day) {
    findings.push_back({make_concern(concern, level, "", 0, {{"exporter", code}, {date, format_date(day)}})});
  };
  if (is_in_phase(certificate, {kUnshipped}) && ledger::is_leaver(context, code))
    add("exporter_on_paper", kCheck, "left_date",
        day_of(TimeMs{context.transaction.find<v1::ParticipantRecord>(code).value().disconnected_ms()}));
  if (certificate.vouched_by() == v1::VOUCHER_IMPORTER_ONLY &&
      ledger::was_connected_before_leaving(context, code, certificate.issue_day()))
    add("paper_while_connected", check_until_confirmed(certificate), "issue_date", certificate.issue_day());
}

void find_in_acknowledgement(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings) {
  if (!has_standing_report(certificate)) return;
  const v1::Acknowledgement& report = certificate.acknowledgement();
  const auto add = [&](std::string_view code, ConcernLevel level, boost::json::object values) {
    findings.push_back({make_concern(code, level, certificate.importer(), report.at_ms(), std::move(values))});
  };
  const auto weight_beside = [&](const char* name, std::int64_t other) -> boost::json::object {
    return {{"importer", format_hundredths(report.weight_centicarats())}, {name, format_hundredths(other)}};
  };
  find_in_earlier_reports(certificate, findings);
  const ConcernLevel level = has_checked_receipt(certificate) ? kNote : kCheck;
  const ReportFindings found =
      judge_report(certificate, [&] { return tolerance_in_force(state, TimeMs{report.at_ms()}); });
  if (found.seals) add("seals", level, {});
  if (found.parcels)
    add("importer_parcels", level, {{"importer", report.parcels()}, {"declared", certificate.parcels()}});
  // A note stays, so that an office cannot erase a reported shortfall with a delivery that never came.
  if (found.later_centicarats > 0) add("report_partial", kNote, weight_beside("later", found.later_centicarats));
  if (found.declared) add("importer_declared", level, weight_beside("declared", certificate.weight_centicarats()));
  if (found.confirmed) add("importer_confirmed", level, weight_beside("confirmed", certificate.received_centicarats()));
}

}  // namespace kimberlite::facts
