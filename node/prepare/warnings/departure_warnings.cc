#include "node/prepare/warnings/departure_warnings.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/membership/admission.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/totals.h"
#include "node/ledger/voting_set.h"
#include "node/prepare/warnings/event_check.h"
#include "node/prepare/warnings/quorum_warning.h"
#include "proto/base/decimal.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "proto/text/message_json.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::prepare {
namespace {

/// One page of the tables. There are fewer states and origins than that.
constexpr int kDepartureRowsMax = 1'000;

/// Returns the event that a motion would authorize, or else the event itself.
v1::Event decided_event(const EventCheck& check) {
  v1::Event decided;
  if (v1::MotionOpen motion; check.unpack(motion) && decided.ParseFromString(motion.event())) return decided;
  if (v1::MotionSupport support; check.unpack(support) && check_forms(support))
    if (const auto proposal = check.records.find<v1::ProposalRecord>(support.id());
        proposal && decided.ParseFromString(proposal->event()))
      return decided;
  return check.event;
}

class DepartureCheck {
 public:
  DepartureCheck(const EventCheck& check, const Lookups& lookups, std::string participant)
      : check_(check), lookups_(lookups), participant_(std::move(participant)) {}

  void before_leaving() {
    warn("leaving",
         "This returns {participant} to paper. Its keys are suspended, and only its own root key can connect it again. "
         "It keeps its copy of the ledger, with every price that it can read now.");
    warn_of_margin();
    warn_of_shipments();
    warn_of_closing_stock();
    warn_of_unproven_totals();
    warn_if_incomplete();
  }

  void before_readmission(const v1::ParticipantAdmit& admission) {
    std::map<std::string, std::pair<std::int64_t, std::int64_t>> closed_and_declared;
    for (const boost::json::object& row : rows("closed_stock?participant=" + participant_))
      if (text_at(row, "reconnected").empty() && text_at(row, "origin") != "all")
        closed_and_declared[text_at(row, "origin")].first = figure_in(row, "closed_centicarats");
    for (const v1::OpeningStock& lot : admission.stock()) {
      ledger::OriginSet origins = ledger::declared_origins(admission, lot);
      if (origins.has_unknown) origins.known.emplace("unknown");
      const std::int64_t weight = std::clamp<std::int64_t>(lot.weight_centicarats(), 0, ledger::kWeightMaxCenticarats);
      for (const std::string& origin : origins.known) closed_and_declared[origin].second += weight;
    }
    std::vector<std::string> lines;
    for (const auto& [origin, weights] : closed_and_declared)
      lines.push_back(
          absl::StrCat(origin, " ", format_hundredths(weights.first), " / ", format_hundredths(weights.second)));
    if (is_complete_ && !lines.empty())
      warn(
          "returning_stock",
          "Compare the carats that closed when {participant} left with those that it declares now. By origin, closed / "
          "declared: {list}. Ask what became of any restricted origin that has gone.",
          {{"list", absl::StrJoin(lines, "; ")}});
    warn_if_incomplete();
  }

 private:
  void warn(std::string_view name, std::string_view text, boost::json::object values = {}) const {
    values["participant"] = participant_;
    check_.warn(name, text, std::move(values));
  }

  std::vector<boost::json::object> rows(const std::string& query) {
    auto page = read_table_page(lookups_.stock, absl::StrCat(query, "&limit=", kDepartureRowsMax), lookups_.height);
    is_complete_ = is_complete_ && page;
    return page ? std::move(page->rows) : std::vector<boost::json::object>();
  }

  void warn_of_margin() const {
    const std::size_t seats = ledger::voting_set(check_.state).validators.size();
    if (!ledger::has_validator(check_.rules(), participant_)) return;
    if (seats <= ledger::fewest_validators(check_.rules()))
      warn("leaving_seat",
           "The validator of {participant} must stay until another one has joined, and receives every new block until "
           "then. If it is switched off, one more failure stops the network.");
    else
      warn(
          "leaving_margin",
          "The validator of {participant} leaves. Validators that remain: {validators}. Failures that the network then "
          "survives: {faulty}.",
          {{"validators", seats - 1}, {"faulty", max_faulty(seats - 1)}});
  }

  struct OpenCertificates {
    std::int64_t unshipped{};
    std::int64_t in_transit{};  ///< Shipped, and neither received nor ended.
  };

  /// `side` is "exporter" or "importer".
  OpenCertificates open_certificates(const char* side) {
    OpenCertificates open;
    for (const boost::json::object& row : rows(absl::StrCat("certificates?", side, "=", participant_, "&sums=state")))
      for (const auto& [state, phase] : facts::kPhases) {
        if (ledger::state_label(state) != text_at(row, "state")) continue;
        const bool has_ended =
            state == v1::CERTIFICATE_STATE_FORFEITED || state == v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW;
        if (phase == facts::kUnshipped) open.unshipped += figure_in(row, "rows");
        if (phase == facts::kUnderWay || (phase == facts::kStopped && !has_ended))
          open.in_transit += figure_in(row, "rows");
      }
    return open;
  }

  void warn_of_shipments() {
    const OpenCertificates exports = open_certificates("exporter");
    const OpenCertificates imports = open_certificates("importer");
    if (exports.in_transit + imports.in_transit > 0)
      warn("leaving_shipments",
           "Its partners must finish the open shipments. From {participant}: {exports}. To {participant}: {imports}.",
           {{"exports", exports.in_transit}, {"imports", imports.in_transit}});
    if (exports.unshipped > 0)
      warn("leaving_unshipped",
           "Certificates that {participant} has issued but not shipped: {certificates}. Unless it ships or voids them "
           "first, their importers must record them again from paper.",
           {{"certificates", exports.unshipped}});
  }

  void warn_of_closing_stock() {
    std::int64_t total = 0;
    std::vector<std::string> lines;
    for (const boost::json::object& row :
         rows(absl::StrCat("stock_totals?participant=", participant_, "&sums=origin"))) {
      const std::int64_t weight = figure_in(row, "left_centicarats");
      if (text_at(row, "origin") == "all")
        total = weight;
      else if (weight > 0)
        lines.push_back(absl::StrCat(text_at(row, "origin"), " ", format_hundredths(weight)));
    }
    if (total > 0)
      warn("leaving_stock",
           "The stock of {participant} closes permanently: {carats} ct. By origin: {list}. If it connects again, it "
           "declares its stock afresh.",
           {{"carats", format_hundredths(total)}, {"list", absl::StrJoin(lines, "; ")}});
  }

  void warn_of_unproven_totals() {
    if (!ledger::has_confidential_values(check_.rules())) return;
    const std::string first = ledger::first_provable_quarter(check_.rules(), participant_);
    std::set<std::string> quarters;
    const auto note = [&](const std::string& value) {
      if (v1::TotalRecord total; total.ParseFromString(value) && total.participant() == participant_ &&
                                 !total.proven() && total.entries() > 0 && total.period() >= first)
        quarters.insert(total.period());
      return true;
    };
    if (!lookups_.records || !lookups_.records(ledger::key_of<v1::TotalRecord>(), note)) is_complete_ = false;
    if (!quarters.empty())
      warn("leaving_totals",
           "{participant} has not proven its dollar totals of {list}. It cannot prove them after it has left.",
           {{"list", absl::StrJoin(quarters, ", ")}});
  }

  void warn_if_incomplete() const {
    if (!is_complete_)
      warn("departure_unchecked",
           "The shipments, stock and totals of {participant} were not all checked, because the node's tables are "
           "unavailable to you.");
  }

  const EventCheck& check_;
  const Lookups& lookups_;
  const std::string participant_;
  bool is_complete_ = true;
};

}  // namespace

std::vector<EventWarning> departure_warnings(const StateReader& state, const Lookups& lookups,
                                             const SigningParty& signer, const v1::Event& event) {
  std::vector<EventWarning> warnings;
  if (is_routine_event(event) || !facts::is_in_force(state, RulesFeature::kReturnToPaper)) return warnings;
  const EventCheck check{state, event, signer, warnings};
  const v1::Event decided = decided_event(check);
  if (const auto content = open_event(decided); !content || !check_forms(*content->message)) return warnings;
  if (const auto leaver = ledger::leaver_named_in(check.rules(), decided))
    DepartureCheck(check, lookups, *leaver).before_leaving();
  // The leaver itself may not read the tables, and has declared that stock.
  const std::string& admitted = decided.participant_admit().code();
  if (decided.has_participant_admit() && admitted != signer.party && ledger::is_leaver(check.rules(), admitted))
    DepartureCheck(check, lookups, admitted).before_readmission(decided.participant_admit());
  return warnings;
}

}  // namespace kimberlite::prepare
