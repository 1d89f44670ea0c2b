#include "node/office/parties/name_changes.h"

#include <boost/json.hpp>
#include <string_view>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/office/activity/activity.h"
#include "node/office/parties/certificate_names.h"
#include "proto/base/json_object.h"

namespace kimberlite::office {
namespace {

struct NameStep {
  std::string_view action;  ///< in the activity log
  std::string_view kind;    ///< in the certificate's history
  NamedCompany which{};
};
constexpr NameStep kForeignEntered{.action = "party.enter", .kind = "entered", .which = NamedCompany::kForeign};
constexpr NameStep kForeignChanged{.action = "party.change", .kind = "changed", .which = NamedCompany::kForeign};
constexpr NameStep kForeignCorrected{.action = "party.correct", .kind = "corrected", .which = NamedCompany::kForeign};
constexpr NameStep kOwnEntered{.action = "party.enter_own", .kind = "entered", .which = NamedCompany::kOwn};
constexpr NameStep kOwnChanged{.action = "party.change_own", .kind = "changed", .which = NamedCompany::kOwn};
constexpr NameStep kNameSteps[] = {kForeignEntered, kForeignChanged, kForeignCorrected, kOwnEntered, kOwnChanged};

boost::json::object logged_party(const ForeignParty& party) {
  return is_blank(party) ? boost::json::object()
                         : boost::json::object{{"name", party.name}, {"address", party.address}};
}

Result<ForeignParty> name_on(const Session& session, const v1::CertificateRecord& certificate, NamedCompany which) {
  return which == NamedCompany::kOwn ? own_company_on(session, certificate) : foreign_party_on(session, certificate);
}

Result<void> put_name(Session& session, const v1::CertificateRecord& certificate, NamedCompany which,
                      const ForeignParty& party) {
  Store& store = session.store;
  const std::string& number = certificate.number();
  if (which == NamedCompany::kOwn)
    return store.execute("REPLACE INTO certificate_companies VALUES (?, ?, ?, ?)",
                         {number, own_trader(session, certificate), party.name, party.address});
  if (!certificate.replaces().empty()) TRY(store.execute("INSERT OR IGNORE INTO settled_parties VALUES (?)", {number}));
  if (is_blank(party)) return store.execute("DELETE FROM foreign_parties WHERE number = ?", {number});
  return store.execute("REPLACE INTO foreign_parties VALUES (?, ?, ?)", {number, party.name, party.address});
}

Result<void> put_and_log_name(Session& session, const v1::CertificateRecord& certificate, const NameStep& step,
                              const ForeignParty& party, const std::string& reason) {
  TRY_ASSIGN(const auto before, name_on(session, certificate, step.which));
  // A correction that keeps an inherited party must store it, because it may end the inheritance.
  TRY(put_name(session, certificate, step.which, party));
  if (logged_party(before) == logged_party(party)) return {};
  TRY(log_activity(session, {.action = std::string(step.action),
                             .subject = certificate.number(),
                             .trader = own_trader(session, certificate),
                             .before = logged_party(before),
                             .after = logged_party(party),
                             .reason = reason}));
  return {};
}

/// Gives the replacement its own copy of a name, which would otherwise change with no trace in its history.
Result<void> detach_replacement(Session& session, const v1::CertificateRecord& lost, NamedCompany which) {
  const auto replacement = lost.replaced_by().empty() ? std::nullopt : find_certificate(session, lost.replaced_by());
  if (!replacement) return {};
  TRY_ASSIGN(const auto inherited, name_on(session, *replacement, which));
  return is_blank(inherited) ? Result<void>() : put_name(session, *replacement, which, inherited);
}

Result<void> check_name_change(Store& store, const std::string& number, const std::optional<std::string>& reason) {
  if (reason && reason->empty())
    return fail(Reason::MISSING_FIELD, "reason",
                number + " already has a name or address, which can change only with a reason", "Enter the reason.");
  TRY_ASSIGN(const auto count, store.number("SELECT count(*) FROM activity WHERE subject = ? AND action IN (?, ?)",
                                            {number, kForeignChanged.action, kOwnChanged.action}));
  if (count < kNameChangesMax) return {};
  return fail(Reason::RECORD_FULL, "number",
              "the names on one certificate can be changed at most " + std::to_string(kNameChangesMax) + " times",
              "Add a note to the certificate instead.");
}

}  // namespace

Result<v1::CertificateRecord> certificate_to_name(const Session& session, const std::string& number) {
  TRY(require_officer(session, "store the names on a certificate"));
  auto certificate = find_certificate(session, number);
  if (!certificate || !is_own_certificate(session, number))
    return fail(Reason::UNKNOWN_CERTIFICATE, "number",
                number + " is not on the ledger as an export or import of your participant", "Check the number.");
  return *std::move(certificate);
}

Result<void> save_name(Session& session, const std::string& number, NamedCompany which, const ForeignParty& party,
                       const std::optional<std::string>& reason) {
  TRY_ASSIGN(const auto certificate, certificate_to_name(session, number));
  const bool is_own = which == NamedCompany::kOwn;
  TRY_ASSIGN(const auto before, name_on(session, certificate, which));
  if (logged_party(before) == logged_party(party)) return {};
  const auto keeps = [](const std::string& fixed, const std::string& next) { return fixed.empty() || fixed == next; };
  if (keeps(before.name, party.name) && keeps(before.address, party.address))
    return put_and_log_name(session, certificate, is_own ? kOwnEntered : kForeignEntered, party, reason.value_or(""));
  TRY(check_name_change(session.store, number, reason));
  TRY(detach_replacement(session, certificate, which));
  return put_and_log_name(session, certificate, is_own ? kOwnChanged : kForeignChanged, party, reason.value_or(""));
}

Result<void> fix_consignee(Session& session, const std::string& number, const ForeignParty& consignee) {
  const auto certificate = find_certificate(session, number);
  if (!certificate) return {};
  TRY_ASSIGN(const auto known, foreign_party_on(session, *certificate));
  TRY_ASSIGN(const bool is_withdrawn, is_foreign_party_withdrawn(session, *certificate));
  if (!is_blank(known) || is_withdrawn) return {};
  return put_and_log_name(session, *certificate, kForeignEntered, consignee, "");
}

Result<void> correct_foreign_party(Session& session, const v1::CertificateRecord& certificate,
                                   const ForeignParty& party, const std::string& cause) {
  return put_and_log_name(session, certificate, kForeignCorrected, party, cause);
}

Result<boost::json::array> name_changes(Session& session, const v1::CertificateRecord& certificate) {
  const bool is_export = certificate.exporter() == session.participant;
  boost::json::array changes;
  const auto add = [&](const tables::Statement& row) {
    for (const NameStep& step : kNameSteps) {
      if (step.action != row.text(0)) continue;
      boost::json::object change{{"at", format_time(TimeMs{row.number(1)})},
                                 {"side", is_export == (step.which == NamedCompany::kOwn) ? "exporter" : "importer"},
                                 {"kind", step.kind},
                                 {"office", row.text(2)},
                                 {"by", row.text(3)},
                                 {"key", row.text(4)},
                                 {"reason", row.text(5)}};
      if (auto before = parse_object(row.text(6), "before")) change["before"] = *std::move(before);
      if (auto after = parse_object(row.text(7), "after")) change["after"] = *std::move(after);
      changes.emplace_back(std::move(change));
    }
  };
  TRY(session.store.for_each_row(
      "SELECT action, at_ms, actor_code, iif(?2, actor_name, ''), iif(?2, actor_key, ''), reason, old_values, "
      "new_values FROM activity WHERE subject = ?1 AND (?2 OR trader = ?3) ORDER BY id",
      {certificate.number(), std::int64_t{session.user.is_officer()}, session.user.code}, add));
  return changes;
}

}  // namespace kimberlite::office
