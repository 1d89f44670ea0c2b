#include "tests/unit/oracle/comparisons.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <cstdint>
#include <map>

#include "kimberlite/v1/certificate_state.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/reason.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/oracle/typed_events.h"
#include "tests/world/must.h"

namespace kimberlite::oracle {
namespace {

/// An indicator, a quantity or a task, with the concerns that state the same fact.
struct Counterpart {
  std::string name;
  std::vector<std::string> concerns;
  /// For a task of the importer that ends before its concern does, returns true while the task is open.
  bool (*is_open)(const v1::CertificateRecord&, std::int32_t today){};
  bool passes_to_exporter{};  ///< True if the exporter has that task in place of an importer that is not connected.
};

bool awaits_receipt(const v1::CertificateRecord& goods, std::int32_t /*today*/) {
  return goods.state() == v1::CERTIFICATE_STATE_SHIPPED || goods.state() == v1::CERTIFICATE_STATE_ARRIVED ||
         goods.state() == v1::CERTIFICATE_STATE_HELD;
}

bool awaits_office(const v1::CertificateRecord& goods, std::int32_t today) {
  return awaits_receipt(goods, today) || goods.unchecked();
}

bool awaits_parcel(const v1::CertificateRecord& goods, std::int32_t today) {
  constexpr int kDaysToWait = 30;
  return goods.received_parcels() < goods.parcels() &&
         today - day_of(TimeMs{goods.history().rbegin()->at_ms()}) <= kDaysToWait;
}

const std::vector<Counterpart>& counterparts() {
  static const std::vector<Counterpart> kCounterparts{
      {"A32", {"seals"}},
      {"A33", {"importer_declared", "importer_confirmed"}},
      {"importer_vs_declared_pct", {"importer_declared"}},
      {"A34", {"contested"}},
      {"A35", {"presented_twice"}},
      {"A41", {"origin_missing"}},
      {"discrepancy", {"seals", "importer_declared", "importer_parcels"}, awaits_office},
      {"duplicate_reported", {"duplicate_reported", "duplicate_answered"}, awaits_receipt},
      {"dispute", {"disputed"}},
      {"rest_to_come", {"short_delivery"}, awaits_parcel, true},
      {"to_expire", {"expired"}}};
  return kCounterparts;
}

/// The event with which a party tries to do a task.
struct Attempt {
  std::string action;
  std::string fields;
  bool is_optional{};  ///< True if the rules also accept it from a party that has no such task.
};

const std::vector<Attempt>& attempts() {
  static const std::vector<Attempt> kAttempts{
      {"cert.coapprove", R"("number":"$ID","finding":"CONSISTENT")", true},
      {"cert.ship", R"("number":"$ID","seals":["S1"])"},
      {"cert.expire", R"("number":"$ID")"},
      {"cert.replace", R"("number":"$PARTY-9999999","replaces":"$ID")", true},
      {"cert.arrive", R"("number":"$ID")", true},
      {"receipt.confirm", R"("number":"$ID","carats":"$CARATS","usd":"1.00","cause":"checked")", true},
      {"receipt.record", R"("number":"$ID","usd":"1.00","receipt_date":"$TODAY")", true},
      {"receipt.supplement", R"("number":"$ID","id":"REST","carats":"0.01","usd":"1.00","parcels":1)", true},
      {"receipt.close_dispute", R"("number":"$ID","cause":"checked")"},
      {"seizure.release", R"("number":"$ID","cause":"checked")"},
      {"tech.issue", R"("number":"$ID","tech":"$IMPORTER-T999999")"},
      {"tech.close", R"("number":"$ID")"},
      {"cert.close", R"("number":"$ID","cause":"checked")", true},
      {"cert.attest", R"("number":"$ID")", true},
      {"cert.answer_contest", R"("number":"$ID","text":"checked")"}};
  return kAttempts;
}

/// Tries events on a copy of the ledger.
class DryRuns {
 public:
  explicit DryRuns(const test::World& world) : original_(world), copy_(world) {}

  /// Returns why the rules refuse the event, or "" if they accept it.
  std::string refusal(const std::string& party, const Attempt& attempt, const v1::CertificateRecord& goods) {
    const std::int64_t weight = goods.unchecked() ? goods.received_centicarats() : goods.weight_centicarats();
    const std::string json =
        absl::StrReplaceAll(absl::StrCat(R"({"actor":"$PARTY","action":")", attempt.action, "\",", attempt.fields, "}"),
                            {{"$ID", goods.number()},
                             {"$PARTY", party},
                             {"$IMPORTER", goods.importer()},
                             {"$CARATS", format_hundredths(weight)},
                             {"$TODAY", format_date(copy_.today())}});
    const TypedEvent typed = read_typed(copy_, json);
    const test::Outcome outcome = copy_.submit(typed.signer, typed.event);
    // The weight is made up, and the rules check it after the signer and the state.
    if (outcome.refusal && outcome.refusal->reason != Reason::EXCESS_OVER_TOLERANCE)
      return outcome.refusal->message.text();
    copy_ = original_;
    return "";
  }

 private:
  const test::World& original_;
  test::World copy_;
};

std::string name_of(const Counterpart& counterpart) {
  return counterpart.name + " against the concerns";
}

std::string name_of(const Attempt& attempt) {
  return "tasks of " + attempt.action + " against the rules";
}

/// Returns the indicators' rows as "A32 ID" and "broken_seals ID", and the tasks as "to_ship ID" and "cert.ship ID ZA".
std::set<std::string> read_listed(tables::Database& database) {
  std::set<std::string> listed;
  for (const char* query : {"SELECT indicator || ' ' || subject, quantity || ' ' || subject FROM anomalies "
                            "WHERE indicator IN ('A32', 'A33', 'A34', 'A35', 'A41')",
                            "SELECT duty_id || ' ' || about, event || ' ' || about || ' ' || participant FROM today "
                            "WHERE record IS NULL AND duty_id <> 'waits_for_an_expert'"}) {
    auto statement = test::must(database.prepare_cached(query));
    while (*test::must(statement->step())) listed.insert({statement->text(0), statement->text(1)});
  }
  return listed;
}

void compare_concerns(const std::set<std::string>& listed, const Counterpart& counterpart, const test::World& world,
                      const std::vector<AssessedCertificate>& certificates, Report& report) {
  const std::string prefix = counterpart.name + " ";
  std::set<std::string> expected;
  for (const AssessedCertificate& certificate : certificates) {
    const v1::CertificateRecord& goods = certificate.record;
    const auto is_raised = [&](const std::string& code) { return certificate.concerns.find(code) != nullptr; };
    if (std::ranges::none_of(counterpart.concerns, is_raised)) continue;
    // The goods of overdue production left in the past, so its task is the correction that ships it.
    if (counterpart.name == "to_expire" && goods.overdue_entry()) continue;
    if (counterpart.is_open != nullptr &&
        (!counterpart.is_open(goods, world.today()) ||
         (!counterpart.passes_to_exporter &&
          test::record_or_empty<v1::ParticipantRecord>(world, goods.importer()).unconnected())))
      continue;
    // A35 has one row for all uses of a printed number.
    const bool by_number = counterpart.name == "A35" && !goods.printed_number().empty();
    expected.insert(prefix + (by_number ? goods.printed_number() : goods.number()));
  }
  Rows found;
  for (const std::string& row : listed)
    if (row.starts_with(prefix)) found.push_back(row);
  report.compare(name_of(counterpart), found, {expected.begin(), expected.end()});
}

void compare_tasks(const std::set<std::string>& listed, const v1::CertificateRecord& goods, DryRuns& rules,
                   Report& report) {
  std::vector<std::string> parties{goods.exporter(), goods.importer()};
  parties.insert(parties.end(), goods.approvers().begin(), goods.approvers().end());
  for (const Attempt& attempt : attempts())
    for (const std::string& party : parties) {
      const bool has_task = listed.contains(absl::StrCat(attempt.action, " ", goods.number(), " ", party));
      if (has_task) report.reached.insert(name_of(attempt));
      // An office may still comment on a voided record, but need not.
      if (!has_task && (attempt.is_optional || goods.state() == v1::CERTIFICATE_STATE_VOIDED)) continue;
      // Likewise, it may let overdue production expire, but its task is to record the shipment.
      if (!has_task && attempt.action == "cert.expire" && goods.overdue_entry()) continue;
      if (const std::string refusal = rules.refusal(party, attempt, goods); has_task != refusal.empty())
        report.disagree(name_of(attempt), absl::StrCat(party, has_task ? " has a" : " has no", " task about ",
                                                       goods.number(), " (", v1::CertificateState_Name(goods.state()),
                                                       "), but ", has_task ? refusal : "the rules accept the event"));
    }
}

}  // namespace

std::vector<std::string> rows_of(tables::Database& database, const std::string& query) {
  auto statement = test::must(database.prepare_cached(query));
  std::vector<std::string> rows;
  while (*test::must(statement->step())) {
    std::string& row = rows.emplace_back();
    for (int column = 0; column < statement->columns(); ++column)
      row.append(column == 0 ? "" : " ").append(statement->is_null(column) ? "NULL" : statement->text_view(column));
  }
  return rows;
}

void compare_carats(tables::Database& database, const CaratModel& model, Report& report) {
  const auto compare = [&](const std::string& name, const char* query, const Rows& expected) {
    report.compare(name + " against the model", rows_of(database, query), expected);
  };
  Rows lots;
  std::map<std::string, Pile> holders;
  for (const auto& [id, pile] : model.stock()) {
    lots.push_back(absl::StrCat(pile.holder, " ", id, " ", pile.free + pile.frozen, " ", pile.frozen,
                                pile.free == 0 ? " 1" : " 0"));
    holders[pile.holder].free += pile.free;
    holders[pile.holder].frozen += pile.frozen;
  }
  compare("stock", "SELECT participant, source, left_centicarats, frozen_centicarats, frozen FROM stock", lots);
  Rows totals;
  for (const auto& [holder, pile] : holders)
    totals.push_back(absl::StrCat(holder, " ", pile.free + pile.frozen, " ", pile.frozen));
  compare("stock_totals",
          "SELECT participant, sum(left_centicarats), sum(frozen_centicarats) FROM stock_totals "
          "WHERE origin = 'all' GROUP BY 1",
          totals);
  compare("stock_balances",
          "SELECT participant, sum(left_centicarats), sum(frozen_centicarats) FROM stock_balances "
          "WHERE left_centicarats <> 0 GROUP BY 1",
          totals);
  Rows flows;
  for (const auto& [flow, weight] : model.flows()) flows.push_back(absl::StrCat(flow, " ", weight));
  compare("flows", "SELECT participant, flow, quarter, partner, centicarats FROM flows", flows);
  compare(
      "exports and imports",
      "SELECT exporter, 'export', quarter, importer, sum(weight_centicarats) FROM exports GROUP BY 1, 3, 4 UNION ALL "
      "SELECT importer, 'import', quarter, exporter, sum(weight_centicarats) FROM imports GROUP BY 1, 3, 4",
      flows);
  Rows mined;
  for (const auto& [route, weight] : model.mined_exports()) mined.push_back(absl::StrCat(route, " ", weight));
  compare("mined carats",
          "SELECT exporter, importer, month, sum(mined) FROM odd_departures WHERE mined GROUP BY 1, 2, 3", mined);
  model.note_situations(report.reached);
}

void compare_certificates(tables::Database& database, const test::World& world,
                          const std::vector<AssessedCertificate>& certificates, Report& report) {
  const std::set<std::string> listed = read_listed(database);
  for (const Counterpart& counterpart : counterparts())
    compare_concerns(listed, counterpart, world, certificates, report);
  DryRuns rules(world);
  for (const AssessedCertificate& certificate : certificates)
    if (certificate.is_changed) compare_tasks(listed, certificate.record, rules, report);
}

std::set<std::string> certificate_comparisons() {
  std::set<std::string> names;
  for (const Counterpart& counterpart : counterparts()) names.insert(name_of(counterpart));
  for (const Attempt& attempt : attempts()) names.insert(name_of(attempt));
  return names;
}

}  // namespace kimberlite::oracle
