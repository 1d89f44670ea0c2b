#include "node/office/applications.h"

#include <boost/json.hpp>
#include <map>
#include <set>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/office/activity/activity.h"
#include "node/office/applications/logged_fields.h"
#include "node/office/invitations.h"
#include "node/office/parties/name_changes.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/crypto/digest.h"
#include "proto/text/message_json.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kApplicationTag = "kimberlite/v1/application";
/// The number of hex digits that the digests of all revisions of one application have in common. They identify the
/// application even if a restore has lost the revision that was approved.
constexpr std::size_t kMarkDigits = 16;
constexpr std::string_view kLaterRevisionApproved =
    "The office approved a later version of this application, which was lost when its records were restored from a "
    "backup. Check the details on the certificate, and the consignee.";

constexpr std::string_view kSelectApplications =
    "SELECT id, revision, state, trader, submitted_ms, reason, number, private_digest, event, consignee_name, "
    "consignee_address, remark FROM applications ";

Application application_of_row(const tables::Statement& row) {
  return {row.number(0), row.number(1),         row.text(2),
          row.text(3),   TimeMs{row.number(4)}, row.text(5),
          row.text(6),   row.text(7),           {row.text(8), {row.text(9), row.text(10)}, row.text(11)}};
}

struct Reservation {
  std::int64_t row_id{};
  std::int64_t application{};
  std::string number;
  std::string private_digest;
  ForeignParty consignee;
  TimeMs reserved;
};

Reservation reservation_of_row(const tables::Statement& row) {
  return {row.number(0), row.number(1), row.text(2), row.text(3), {row.text(4), row.text(5)}, TimeMs{row.number(6)}};
}

/// The salt keeps the price and the consignee from being guessed from the digest, which is on the ledger.
/// `earlier_digest` is that of any earlier revision, or empty.
std::string content_digest(const std::string& salt, const ApplicationContent& content, const Enclosures& enclosures,
                           std::string_view earlier_digest) {
  boost::json::array parts{salt, content.event, content.consignee.name, content.consignee.address, content.remark};
  append_to_digest(parts, enclosures);
  const std::string_view mark = earlier_digest.substr(0, kMarkDigits);
  return tagged_digest(kApplicationTag, boost::json::serialize(parts)).hex().replace(0, mark.size(), mark);
}

/// Returns the fields that the activity log compares, for any user, and sets the entry's subject and trader.
Result<boost::json::object> describe_for_log(Store& store, std::int64_t id, Activity& entry) {
  TRY_ASSIGN(const auto found,
             store.first_row(application_of_row, std::string(kSelectApplications) + "WHERE id = ?", {id}));
  if (!found) return boost::json::object{};
  entry.subject = std::to_string(id);
  entry.trader = found->trader;
  TRY_ASSIGN(const auto enclosures, load_enclosures(store, *found));
  return logged_application(*found, enclosures);
}

/// Runs a statement that may change the application, and logs the difference.
Result<void> update_and_log(Session& session, std::int64_t id, Activity entry, std::string_view sql,
                            Parameters values) {
  TRY_ASSIGN(entry.before, describe_for_log(session.store, id, entry));
  TRY(session.store.execute(sql, values));
  TRY_ASSIGN(entry.after, describe_for_log(session.store, id, entry));
  return log_application_change(session, std::move(entry));
}

Result<Application> load_application(Session& session, std::int64_t id) {
  TRY_ASSIGN(auto found, list_applications(session, {.id = id}));
  if (found.empty())
    return fail(Reason::NOT_FOUND, "id", "you have no application with this id", "Reload the list of applications.");
  return std::move(found.front());
}

Result<Application> load_open_application(Session& session, Revision seen) {
  TRY_ASSIGN(auto application, load_application(session, seen.id));
  if (application.state == state::kApproved)
    return fail(Reason::WRONG_STATE, "id",
                "this application has already been approved, as certificate " + application.number,
                "Open that certificate instead.");
  if (application.state != state::kSubmitted && application.state != state::kChangesNeeded)
    return fail(Reason::WRONG_STATE, "id", "this application has been " + application.state,
                "The trader can submit a new application.");
  if (!session.is_ledger_current)
    return fail(Reason::UNAVAILABLE, "node",
                "this node may be behind the network, so it cannot tell whether the application has already become a "
                "certificate",
                "Try again when the node is ready.");
  if (application.revision != seen.revision)
    return fail(Reason::WRONG_STATE, "revision", "this application has changed since you opened it",
                "Reload the page, and check it again.");
  return application;
}

/// Returns the free number that was reserved for any revision of the application less than `period_ms` ago.
Result<std::optional<std::string>> number_reserved_within(Session& session, const Application& application,
                                                          std::int64_t period_ms) {
  return session.store.first_row(+[](const tables::Statement& row) { return row.text(0); },
                                 "SELECT number FROM reservations WHERE application = ? AND reserved_ms > ? LIMIT 1",
                                 {application.id, session.now.value - period_ms});
}

/// Like load_open_application(), but also fails while an officer may be signing the certificate.
Result<Application> load_changeable_application(Session& session, Revision seen) {
  TRY_ASSIGN(auto application, load_open_application(session, seen));
  TRY_ASSIGN(const auto being_signed, number_reserved_within(session, application, kSigningTimeMs));
  if (!being_signed) return application;
  return fail(Reason::WRONG_STATE, "id", "an officer is issuing certificate " + *being_signed + " for this application",
              "If it has not been issued in " + std::to_string(kSigningTimeMs / 60'000) + " minutes, try again.");
}

Result<Application> set_application_state(Session& session, std::int64_t id, std::string_view new_state,
                                          const Activity& entry) {
  TRY(update_and_log(session, id, entry,
                     "UPDATE applications SET revision = revision + 1, state = ?, reason = ?, number = '' WHERE id = ?",
                     {new_state, entry.reason, id}));
  return load_application(session, id);
}

Result<void> check_room_for_application(Session& session) {
  const std::string count_open = "SELECT count(*) FROM applications WHERE state IN ('submitted', 'changes_needed')";
  TRY_ASSIGN(const auto own, session.store.number(count_open + " AND trader = ?", {session.user.code}));
  if (own >= kOpenApplicationsPerTraderMax)
    return fail(Reason::RECORD_FULL, "applications",
                "you can have at most " + std::to_string(kOpenApplicationsPerTraderMax) + " open applications",
                "Withdraw one, or wait until the office has decided one.");
  TRY_ASSIGN(const auto all, session.store.number(count_open));
  if (all < kOpenApplicationsMax) return {};
  return fail(Reason::RECORD_FULL, "applications",
              "the office already has the maximum of " + std::to_string(kOpenApplicationsMax) + " open applications",
              "Try again after it has decided some.");
}

/// Returns the application that an earlier attempt of this request created or changed, if there is one.
Result<std::optional<Application>> find_earlier_attempt(Session& session, const ApplicationContent& content,
                                                        const EnclosureChange& enclosed,
                                                        const std::string& request_id) {
  TRY_ASSIGN(
      const auto found,
      session.store.first_row(+[](const tables::Statement& row) { return std::pair(row.number(0), row.text(1)); },
                              "SELECT id, salt FROM applications WHERE trader = ?1 AND request_id = ?2 AND ?2 != ''",
                              {session.user.code, request_id}));
  if (!found) return std::nullopt;
  TRY_ASSIGN(auto application, load_application(session, found->first));
  TRY_ASSIGN(const auto enclosures, load_enclosures(session.store, application, enclosed));
  if (application.private_digest == content_digest(found->second, content, enclosures, application.private_digest))
    return application;
  return fail(
      Reason::WRONG_STATE, "request_id",
      "you have already submitted this form, with different answers, as application " + std::to_string(application.id),
      "Open that application to change it, or start a new form.");
}

Result<void> check_reservation(Session& session, const Application& application, const std::string& number) {
  if (application.state != state::kSubmitted)
    return fail(Reason::WRONG_STATE, "id", "the office has asked for changes to this application",
                "Wait until the trader submits it again.");
  if (find_certificate(session, number))
    return fail(Reason::DUPLICATE_NUMBER, "number", "another certificate already has the number " + number,
                "Use the next free number.");
  if (number == application.number) return {};
  TRY_ASSIGN(const auto held, number_reserved_within(session, application, kNumberHoldMs));
  if (held && *held != number)
    return fail(Reason::WRONG_STATE, "number",
                "an officer may already have signed this application as " + *held +
                    ", and one application must not become two certificates",
                "Use that number, or wait 24 hours.");
  TRY_ASSIGN(const auto count,
             session.store.number("SELECT count(*) FROM reservations WHERE application = ?", {application.id}));
  if (count < kReservationsMax) return {};
  return fail(Reason::RECORD_FULL, "number",
              "at most " + std::to_string(kReservationsMax) + " numbers can be reserved for one application",
              "Reject it, and ask the trader to apply again.");
}

/// Restores the revision that the officer signed, which the trader may have changed since.
Result<void> approve_reserved(Session& session, const Reservation& reservation) {
  TRY(update_and_log(
      session, reservation.application, {.action = "application.approve"},
      "UPDATE applications SET revision = revision + 1, state = 'approved', reason = '', "
      "(number, private_digest, salt, event, consignee_name, consignee_address, remark) = "
      "(SELECT number, private_digest, salt, event, consignee_name, consignee_address, remark FROM reservations "
      "WHERE rowid = ?) WHERE id = ? AND state != 'approved'",
      {reservation.row_id, reservation.application}));
  return fix_consignee(session, reservation.number, reservation.consignee);
}

Result<void> release_reserved(Session& session, const Reservation& reservation) {
  return update_and_log(session, reservation.application, {.action = "application.release"},
                        "UPDATE applications SET number = '' WHERE id = ? AND number = ? AND state != 'approved'",
                        {reservation.application, reservation.number});
}

Result<std::vector<Reservation>> all_reservations(Store& store) {
  return store.rows(reservation_of_row,
                    "SELECT rowid, application, number, private_digest, consignee_name, consignee_address, "
                    "reserved_ms FROM reservations ORDER BY rowid");
}

Result<void> settle_reservations(Session& session) {
  Store& store = session.store;
  TRY_ASSIGN(const auto reservations, all_reservations(store));
  for (const Reservation& reservation : reservations) {
    const auto certificate = find_certificate(session, reservation.number);
    if (!certificate && reservation.reserved.value > session.deletion_time.value - kLateSignatureMs) continue;
    const bool is_issued = certificate && certificate->exporter() == session.participant &&
                           to_hex(certificate->private_digest()) == reservation.private_digest;
    TRY(is_issued ? approve_reserved(session, reservation) : release_reserved(session, reservation));
    TRY(store.execute("DELETE FROM reservations WHERE rowid = ?", {reservation.row_id}));
  }
  return {};
}

/// Approves an application as a certificate for which the store has no reservation.
Result<void> approve_unreserved(Session& session, std::int64_t id, const v1::CertificateRecord& certificate) {
  TRY_ASSIGN(const auto open,
             session.store.first_row(application_of_row,
                                     std::string(kSelectApplications) + "WHERE id = ? AND state != 'approved'", {id}));
  if (!open) return {};
  TRY(update_and_log(session, id, {.action = "application.approve"},
                     "UPDATE applications SET revision = revision + 1, state = 'approved', number = ?, "
                     "reason = iif(private_digest = ?, '', ?) WHERE id = ?",
                     {certificate.number(), to_hex(certificate.private_digest()), kLaterRevisionApproved, id}));
  return fix_consignee(session, certificate.number(), open->content.consignee);
}

/// Finds the certificates of open applications whose reservations were lost in a restore, or were never made.
Result<void> match_certificates(Session& session) {
  std::map<std::string, std::int64_t> ids_by_mark;
  TRY(session.store.for_each_row(
      "SELECT private_digest, id FROM applications WHERE state IN ('submitted', 'changes_needed')", {},
      [&](const tables::Statement& row) { ids_by_mark.emplace(row.text(0).substr(0, kMarkDigits), row.number(1)); }));
  if (ids_by_mark.empty()) return {};
  v1::CertificateRecord certificate;
  return session.visit_new_records(ledger::key_of<v1::CertificateRecord>(), [&](const std::string& value) {
    const bool may_match = certificate.ParseFromString(value) && certificate.exporter() == session.participant &&
                           !certificate.private_digest().empty();
    const auto found =
        may_match ? ids_by_mark.find(to_hex(certificate.private_digest()).substr(0, kMarkDigits)) : ids_by_mark.end();
    return found == ids_by_mark.end() ? Result<void>() : approve_unreserved(session, found->second, certificate);
  });
}

/// The error names no area, and a stated zone is left to the officer, because a trader may not read the closed areas.
Result<void> check_zone_is_stated(const Session& session, const ApplicationContent& content) {
  TRY_ASSIGN(const auto event, parse_object(content.event, "event"));
  const bool has_sources = event.contains("sources") || event.contains("allocated");
  const bool is_reexport = text_at(event, "basis") == "reexport" || (has_sources && !event.contains("imported_carats"));
  if (is_reexport || event.contains("zone")) return {};
  facts::RulesView rules(session.ledger, ledger::ledger_time(session.ledger, session.now));
  if (ledger::require_open_zone(rules.context(), session.participant, "")) return {};
  return fail(Reason::ZONE_NOT_ALLOWED, "zone",
              ledger::concat({"a certificate for diamonds mined in ", session.participant,
                              " must currently name their mining zone"}),
              "Add the zone to the application.");
}

}  // namespace

Result<std::vector<Application>> list_applications(Session& session, const ApplicationFilter& filter) {
  // A condition on the id alone lets SQLite use the primary key.
  const std::string matches =
      std::string(filter.id == 0 ? "?1 = 0" : "id = ?1") + " AND (?2 = '' OR state = ?2) AND (?3 OR trader = ?4)";
  return session.store.rows(
      application_of_row,
      std::string(kSelectApplications) +
          "WHERE id IN ("
          "SELECT id FROM applications WHERE state IN ('submitted', 'changes_needed') AND " +
          matches +
          " UNION ALL SELECT id FROM (SELECT id FROM applications WHERE state NOT IN ('submitted', 'changes_needed') "
          "AND " +
          matches + " ORDER BY id DESC LIMIT ?5)) ORDER BY id DESC",
      {filter.id, filter.state, std::int64_t{session.user.is_officer()}, session.user.code, kClosedRowsMax});
}

Result<std::optional<Application>> find_approved_application(Session& session, std::string number) {
  for (std::set<std::string> seen; !number.empty() && seen.insert(number).second;) {
    TRY_ASSIGN(
        auto found,
        session.store.first_row(
            application_of_row,
            ledger::concat({kSelectApplications, "WHERE number = ? AND state = 'approved' AND (? OR trader = ?)"}),
            {number, std::int64_t{session.user.is_officer()}, session.user.code}));
    if (found) return found;
    const auto certificate = find_certificate(session, number);
    number = certificate ? certificate->replaces() : "";
  }
  return std::nullopt;
}

Result<Application> submit_application(Session& session, const ApplicationContent& content,
                                       const EnclosureChange& enclosed, const std::optional<Revision>& earlier,
                                       const std::string& request_id) {
  TRY(require_trader(session, "apply for a certificate"));
  TRY_ASSIGN(auto repeated, find_earlier_attempt(session, content, enclosed, request_id));
  if (repeated) return std::move(*repeated);
  if (!earlier) TRY(check_room_for_application(session));
  TRY_ASSIGN(const auto replaced, earlier ? load_changeable_application(session, *earlier) : Application{});
  TRY(check_zone_is_stated(session, content));
  TRY(count_daily_use(session, "applications", kSubmissionsPerDayMax));
  TRY_ASSIGN(const auto enclosures, load_enclosures(session.store, replaced, enclosed));
  TRY(check_attached_files(session, enclosures.attachments));
  Activity entry = earlier ? Activity{.action = "application.revise"} : Activity{.action = "application.submit"};
  TRY_ASSIGN(entry.before, describe_for_log(session.store, replaced.id, entry));
  const std::string salt = random_hex(kSaltBytes);
  TRY_ASSIGN(const auto id,
             session.store.number(
                 "REPLACE INTO applications VALUES (nullif(?, 0), ?, 'submitted', ?, ?, '', '', ?, ?, ?, ?, ?, ?, ?) "
                 "RETURNING id",
                 {replaced.id, replaced.revision + 1, session.user.code, session.now.value,
                  content_digest(salt, content, enclosures, replaced.private_digest), salt, content.event,
                  content.consignee.name, content.consignee.address, content.remark, request_id}));
  TRY(add_notice(session, Notice::Kind::kApplicationSubmitted, session.user.code, id));
  TRY_ASSIGN(auto application, load_application(session, id));
  TRY(store_enclosures(session.store, application, enclosures));
  TRY_ASSIGN(entry.after, describe_for_log(session.store, id, entry));
  TRY(log_application_change(session, std::move(entry)));
  return application;
}

Result<Application> withdraw_application(Session& session, Revision seen) {
  TRY(require_trader(session, "withdraw an application"));
  TRY(load_changeable_application(session, seen));
  return set_application_state(session, seen.id, state::kWithdrawn, {.action = "application.withdraw"});
}

Result<Application> decline_application(Session& session, Revision seen, std::string_view new_state,
                                        const std::string& reason) {
  TRY(require_officer(session, "reject an application or ask for changes"));
  TRY_ASSIGN(const auto application, load_changeable_application(session, seen));
  const bool is_rejected = new_state == state::kRejected;
  const auto kind = is_rejected ? Notice::Kind::kApplicationRejected : Notice::Kind::kChangesRequested;
  TRY(add_notice(session, kind, application.trader, application.id));
  return set_application_state(session, seen.id, new_state,
                               is_rejected ? Activity{.action = "application.reject", .reason = reason}
                                           : Activity{.action = "application.request_changes", .reason = reason});
}

Result<Application> reserve_number(Session& session, Revision seen, const std::string& number,
                                   const ForeignParty& consignee) {
  TRY(require_officer(session, "reserve a certificate number"));
  TRY_ASSIGN(const auto application, load_open_application(session, seen));
  TRY(check_reservation(session, application, number));
  TRY(session.store.execute(
      "REPLACE INTO reservations SELECT id, ?, ?, private_digest, salt, event, ?, ?, remark FROM applications "
      "WHERE id = ?",
      {number, session.now.value, consignee.name, consignee.address, seen.id}));
  TRY(update_and_log(session, seen.id, {.action = "application.reserve"},
                     "UPDATE applications SET number = ? WHERE id = ?", {number, seen.id}));
  return load_application(session, seen.id);
}

Result<void> update_applications(Session& session) {
  TRY(settle_reservations(session));
  return match_certificates(session);
}

}  // namespace kimberlite::office
