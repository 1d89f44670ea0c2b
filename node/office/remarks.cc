#include "node/office/remarks.h"
#include "node/office/activity/activity.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kIsOpenDiscrepancy = "kind = 'discrepancy' AND response = ''";

std::string select_remarks(std::string_view conditions) {
  return "SELECT id, number, trader, kind, text, at_ms, response FROM remarks WHERE " + std::string(conditions);
}

Remark remark_of_row(const tables::Statement& row) {
  return {row.number(0), row.text(1), row.text(2), row.text(3), row.text(4), TimeMs{row.number(5)}, row.text(6)};
}

Result<void> check_room_for_discrepancy(Session& session) {
  const std::string count_open = "SELECT count(*) FROM remarks WHERE " + std::string(kIsOpenDiscrepancy);
  TRY_ASSIGN(const auto own, session.store.number(count_open + " AND trader = ?", {session.user.code}));
  if (own >= kOpenDiscrepanciesPerTraderMax)
    return fail(Reason::RECORD_FULL, "remarks",
                "you can have at most " + std::to_string(kOpenDiscrepanciesPerTraderMax) + " open discrepancies",
                "Ask your office to respond to the earlier ones.");
  TRY_ASSIGN(const auto all, session.store.number(count_open));
  if (all < kOpenDiscrepanciesMax) return {};
  return fail(Reason::RECORD_FULL, "remarks",
              "the office already has the maximum of " + std::to_string(kOpenDiscrepanciesMax) + " open discrepancies",
              "Contact your office directly.");
}

}  // namespace

Result<std::vector<Remark>> list_remarks(Session& session, const std::string& number) {
  const std::string subject = number.empty() ? "?1 = '' AND " + std::string(kIsOpenDiscrepancy) : "number = ?1";
  return session.store.rows(remark_of_row, select_remarks(subject + " AND (?2 OR trader = ?3) ORDER BY id"),
                            {number, std::int64_t{session.user.is_officer()}, session.user.code});
}

Result<std::vector<Remark>> open_discrepancies(Store& store) {
  return store.rows(remark_of_row, select_remarks(std::string(kIsOpenDiscrepancy) + " ORDER BY +id"));
}

Result<void> add_remark(Session& session, const std::string& number, const std::string& kind, const std::string& text) {
  TRY(require_trader(session, "send a remark"));
  if (!is_own_certificate(session, number))
    return fail(Reason::UNKNOWN_CERTIFICATE, "number", "none of your shipments has this number", "Check the number.");
  TRY_ASSIGN(const auto earlier, list_remarks(session, number));
  const bool is_retry =
      !earlier.empty() && earlier.back().kind == kind && earlier.back().text == text && earlier.back().response.empty();
  if (is_retry) return {};
  if (std::ssize(earlier) >= kRemarksPerCertificateMax)
    return fail(Reason::RECORD_FULL, "remarks",
                "you can send at most " + std::to_string(kRemarksPerCertificateMax) + " remarks about one shipment",
                "Contact your office directly.");
  if (kind == kDiscrepancy) TRY(check_room_for_discrepancy(session));
  TRY(count_daily_use(session, "remarks", kRemarksPerDayMax));
  TRY_ASSIGN(const auto id,
             session.store.number(
                 "INSERT INTO remarks (number, trader, kind, text, at_ms) VALUES (?, ?, ?, ?, ?) RETURNING id",
                 {number, session.user.code, kind, text, session.now.value}));
  // A remark never changes and may name a price, so the log does not repeat it.
  TRY(log_activity(session, {.action = kind == kDiscrepancy ? "remark.report" : "remark.add",
                             .subject = number,
                             .trader = session.user.code}));
  if (kind != kDiscrepancy) return {};
  return add_notice(session, Notice::Kind::kDiscrepancyReported, session.user.code, id, number);
}

Result<void> close_remark(Session& session, std::int64_t id, const std::string& response) {
  TRY(require_officer(session, "close a discrepancy"));
  TRY_ASSIGN(const auto remark, session.store.first_row(remark_of_row, select_remarks("id = ?"), {id}));
  if (!remark) return fail(Reason::NOT_FOUND, "close", "no remark has this id", "Reload the page.");
  if (remark->kind != kDiscrepancy || !remark->response.empty())
    return fail(Reason::WRONG_STATE, "close", "this remark is a comment, or another officer has already closed it",
                "Reload the page.");
  TRY(session.store.execute("UPDATE remarks SET response = ? WHERE id = ?", {response, id}));
  TRY(log_activity(session, {.action = "remark.close", .subject = remark->number, .trader = remark->trader}));
  return add_notice(session, Notice::Kind::kDiscrepancyClosed, remark->trader, id, remark->number);
}

}  // namespace kimberlite::office
