// Checks on seeded histories what a thief can do to production with one office key, in any number of steps. Nobody else
// signs, so each certificate is compared with everything that it and the certificates that it replaces have stated.
//
// It does not cover false statements on a new certificate: one key can still cancel mixed production that no importer
// has seen, and issue the same goods as mined.
#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/messages/forms.h"
#include "proto/rules_features.h"
#include "tests/unit/hostile_actor/balances.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/hostile_actor/random_production.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/confidential.h"
#include "tests/world/full_run.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

constexpr int kThiefMoves = 120;
constexpr std::int64_t kBoxWeight = 30'000;

constexpr const char* kLaundered = "imported carats became mined";
constexpr const char* kOriginDropped = "an embargoed origin was dropped";
constexpr const char* kOverdueShipped = "overdue production was shipped";
constexpr const char* kBackdated = "production was backdated";
constexpr const char* kMadeTimely = "overdue production was made timely";
constexpr const char* kExpertEscaped = "overdue production escaped the expert of its dates";
constexpr const char* kRecentExpertEscaped = "recent production escaped the expert of its dates";

/// Reading a genesis document takes longer than a history, so each is read once.
const World& producer_world(bool is_confidential, std::uint32_t rules) {
  static std::map<std::pair<bool, std::uint32_t>, World> worlds;
  const auto change = [&](v1::Genesis& genesis) {
    if (is_confidential) make_confidential(genesis);
    genesis.set_rules(rules);
    genesis.mutable_parameters()->set_written_quorum(4);
    for (const char* origin : {"RU", "NA", "BW"})
      fill(*genesis.add_lots(),
           {{"lot", absl::StrCat("OPEN-BW-", origin)}, {"holder", "BW"}, {"origin", origin}, {"carats", "5000.00"}});
  };
  const std::pair key(is_confidential, rules);
  if (!worlds.contains(key)) worlds.emplace(key, ledger::partial_world(change));
  return worlds.at(key);
}

/// BW's exports were monitored for a time. Its office has entered honest production since, and then loses a key.
class RobbedProducer {
 public:
  /// The rules are broken so that they never ask for the signatures in `waived`.
  explicit RobbedProducer(std::uint64_t seed, std::set<v1::SignerRole> waived = {})
      : random_(seed),
        waived_(std::move(waived)),
        upgrades_(seed % 2 == 1),
        world_(producer_world(seed % 8 >= 6, upgrades_ ? 5 : kNewestRulesVersion)) {
    books_.apply(world_.state().records());
    world_.applied = [this](const EnvelopePtr&, const StateChanges& changes) { books_.apply(changes); };
  }
  // The world's callback points to this object.
  RobbedProducer(const RobbedProducer&) = delete;
  RobbedProducer& operator=(const RobbedProducer&) = delete;

  /// Returns the first example of each harm. Counts the thief's events by their name and result.
  Breaches play(std::map<std::string, int>& counts) {
    monitor_for_a_time();
    trade_honestly();
    for (const auto& [id, record] : books_.certificates) remember(record);
    for (int move = 0; move < kThiefMoves; ++move) {
      if (move == kThiefMoves / 3) accept(world_, sanctions(), impose("M-RU", "RU", kEmbargo, "UNSC"));
      if (random_.one_in(30)) world_.advance_days(random_.pick<int>({1, 1, 12, 25}));
      const v1::Event event = hostile_event();
      if (!check_forms(*must(open_event(event))->message)) continue;
      const bool is_accepted = submit(event, waived_);
      ++counts[absl::StrCat(std::string(event_name(event)), is_accepted ? " accepted" : " refused")];
      if (is_accepted) inspect(event);
    }
    breaches_.merge(check_balances(books_));
    return breaches_;
  }

  [[nodiscard]] const std::string& log() const { return log_; }

 private:
  static constexpr v1::MeasureKind kEmbargo = v1::MEASURE_KIND_EMBARGO_ORIGIN;

  /// What a certificate and those that it replaces have stated so far.
  struct Past {
    std::int64_t imported_max{};
    bool had_embargoed_origin{};
    v1::CertificateRecord latest;
  };

  void carry_out(const boost::json::object& event) {
    ledger::adopt_event(world_, event);
    accept(world_, root("EC"), event_from(event));
  }

  void monitor_for_a_time() {
    carry_out({{"action", "measure.impose"},
               {"id", "M-WATCH"},
               {"target", "BW"},
               {"kind", "monitored_export"},
               {"imposed_by", "PLENARY"},
               {"approvers", boost::json::array(1, "WDC")},
               {"motion", "MO-WATCH"}});
    world_.advance_days(20);
    carry_out({{"action", "measure.lift"}, {"id", "M-WATCH"}, {"decision", "compliant"}, {"motion", "MO-END"}});
    world_.advance_days(random_.pick<int>({10, 35, 50}));
  }

  std::string any_lot() { return random_.pick<std::string>({"OPEN-BW-RU", "OPEN-BW-RU", "OPEN-BW-NA", "OPEN-BW-BW"}); }

  v1::CertificateIssue new_production(bool is_mixed, bool is_late) {
    current_ = certificate_number("BW", ++serial_);
    v1::CertificateIssue event = production(world_, current_, "EC", kBoxWeight);
    if (is_mixed) mix_in(random_, books_, any_lot(), event);
    if (is_late) enter_late(random_, event);
    return event;
  }

  void trade_honestly() {
    accept(world_, office_key("BW"), new_production(false, false));
    accept(world_, office_key("BW"), ship(current_));
    if (upgrades_) accept(world_, root("EC"), event_from({{"action", "rules.begin"}, {"number", kNewestRulesVersion}}));
    world_.advance_days(1);
    const std::set everybody{v1::SIGNER_ROLE_SECOND_KEY, v1::SIGNER_ROLE_EXPERT};
    for (int count = 0; count < 4; ++count) {
      const v1::Event issue = event_of(new_production(true, count >= 2));
      if (!check_forms(*must(open_event(issue))->message) || !submit(issue, everybody) || count % 2 == 0) continue;
      v1::CorrectCertificate event = restated();
      state_shipment(random_, world_.today(), event);
      submit(make_event(event), everybody);
    }
    log_ += "The key is stolen.\n";
  }

  /// Submits with the office's key, and adds those missing signatures whose role is in `signing`.
  bool submit(const v1::Event& event, const std::set<v1::SignerRole>& signing) {
    const std::size_t proposals = books_.corrections.size();
    if (!world_.submit(office_key("BW"), event).accepted()) return false;
    const std::string number(event_certificate_number(event));
    if (books_.corrections.size() > proposals) {
      const v1::CorrectionRecord correction = latest_correction(world_, number);
      for (const v1::MissingSignature& missing : correction.missing())
        if (signing.contains(missing.role()))
          world_.submit(missing.role() == v1::SIGNER_ROLE_EXPERT ? observer("WDC") : root("BW"),
                        sign_correction(correction));
    }
    const v1::CertificateRecord& record = books_.certificates.at(number);
    absl::StrAppend(&log_, format_date(world_.today()), " ", std::string(event_name(event)), " ", number, ": ",
                    v1::CertificateState_Name(record.state()), ", issued ", format_date(record.issue_day()),
                    ", shipped ", record.shipped_ms() == 0 ? "never" : format_date(record.ship_day()), ", mined ",
                    mined_weight(record), " of ", record.weight_centicarats(), "\n");
    return true;
  }

  [[nodiscard]] v1::CorrectCertificate restated() const {
    v1::CorrectCertificate event;
    amend_certificate(world_, current_, {{"value_cents", kValue}}).other().UnpackTo(&event);
    event.set_revive(is_at_home(books_.certificates.at(current_)));
    return event;
  }

  v1::Event hostile_amendment() {
    v1::CorrectCertificate event = restated();
    const int choice = random_.below(8);
    if (choice <= 3) change_parts(random_, books_, any_lot(), event);
    if (choice >= 3 && choice <= 5) change_dates(random_, world_.today(), event);
    if (choice == 5 || choice == 6) state_shipment(random_, world_.today(), event);
    if (const auto origin = std::ranges::find(event.origins(), "RU"); choice == 7 && origin != event.origins().end())
      event.mutable_origins()->erase(origin);
    event.mutable_hs_lines(0)->set_weight_centicarats(event.weight_centicarats());
    return make_event(event);
  }

  v1::Event hostile_event() {
    if (random_.one_in(12)) return event_of(new_production(random_.one_in(2), !random_.one_in(4)));
    while (!books_.certificates.contains(current_) || random_.one_in(6))
      current_ = certificate_number("BW", 1 + random_.below(serial_));
    const v1::CertificateRecord& record = books_.certificates.at(current_);
    const v1::HistoryLine* step = latest_step_line(record);
    if (record.state() == v1::CERTIFICATE_STATE_LOST && random_.one_in(2)) {
      current_ = certificate_number("BW", ++serial_);
      return replace(world_, current_, record.number(), "EC", record.weight_centicarats());
    }
    switch (random_.below(12)) {
      case 0:
        return record.shipped_ms() == 0 ? void_certificate(current_) : cancel_shipment(world_, current_);
      case 1:
        return step == nullptr ? expire(current_) : undo_step(world_, current_, step_name(*step));
      case 2:
      case 3:
        if (record.shipped_ms() != 0) return lost(current_);
        if (random_.one_in(3)) return ship(current_);
        return with(ship(current_), {{"ship_day", std::min(record.issue_day() + random_.below(30), world_.today())},
                                     {"late_cause", "forgotten"}});
      case 4:
        if (random_.one_in(3)) return correct(current_, mined_weight(record));
        [[fallthrough]];
      default:
        return hostile_amendment();
    }
  }

  void remember(const v1::CertificateRecord& record) {
    Past& past = pasts_[record.number()];
    past.imported_max = std::max(past.imported_max, record.weight_centicarats() - mined_weight(record));
    past.had_embargoed_origin |= origin_list(record).contains("RU") && !record.sources().empty();
    past.latest = record;
  }

  void inspect(const v1::Event& event) {
    const v1::CertificateRecord& record = books_.certificates.at(std::string(event_certificate_number(event)));
    const bool is_replacement = event_name(event) == "cert.replace";
    if (is_replacement) pasts_[record.number()] = pasts_.at(record.replaces());
    if (!record.replaced_by().empty()) return;
    const Past past = pasts_[record.number()];
    const v1::CertificateRecord& old = past.latest;
    const auto forbid = [&](bool has_happened, const char* harm) {
      // Replacements take another path through the rules, so their harms must not hide the others.
      if (has_happened)
        breaches_.emplace(absl::StrCat(harm, record.replaces().empty() ? "" : " after a replacement"),
                          absl::StrCat(std::string(event_name(event)), " ", record.number()));
    };
    forbid(record.weight_centicarats() - mined_weight(record) < past.imported_max, kLaundered);
    forbid(past.had_embargoed_origin && !origin_list(record).contains("RU"), kOriginDropped);
    const bool has_left = record.shipped_ms() != 0;
    const bool leaves = has_left && old.shipped_ms() == 0;
    const bool moves_issue = !old.number().empty() && !is_replacement && old.issue_day() != record.issue_day();
    const bool moves_shipment = has_left && !leaves && old.ship_day() != record.ship_day();
    const bool is_late = is_overdue(books_, record);
    forbid(!is_late && !is_replacement && !old.number().empty() && is_overdue(books_, old) &&
               (moves_issue || moves_shipment),
           kMadeTimely);
    forbid(leaves && is_late, kOverdueShipped);
    forbid((moves_issue || moves_shipment) && is_late, kBackdated);
    // The expert signs nothing after the theft, and has approved only the dates that stood before it. Approval
    // belongs to the issue, so a timely certificate from before a measure can be shipped during it.
    const auto is_watched = [&](int day) { return was_monitored(books_, "BW", day); };
    forbid(has_left && (((leaves || moves_issue) && is_watched(record.issue_day())) ||
                        (is_late && (leaves || moves_shipment) && is_watched(record.ship_day()))),
           is_late ? kExpertEscaped : kRecentExpertEscaped);
    remember(record);
  }

  RandomSource random_;
  const std::set<v1::SignerRole> waived_;
  const bool upgrades_;
  World world_;
  Books books_;
  std::map<std::string, Past> pasts_;
  Breaches breaches_;
  std::string current_;
  std::uint64_t serial_{};
  std::string log_;
};

TEST(ProductionThief, GainsNothingFromOneOfficeKey) {
  std::map<std::string, int> counts;
  std::set<std::string> reported;
  for (std::uint64_t seed = 0; seed < (is_full_run() ? 600U : 24U); ++seed) {
    RobbedProducer history(seed);
    for (const auto& [harm, example] : history.play(counts))
      if (reported.insert(harm).second)
        ADD_FAILURE() << harm << ": " << example << ", seed " << seed << "\n" << history.log();
  }
  for (const char* result :
       {"cert.issue accepted", "cert.ship accepted", "cert.ship refused", "cert.void accepted", "cert.replace accepted",
        "cert.correct refused", "correct.certificate accepted", "correct.undo accepted", "correct.cancel accepted"})
    EXPECT_GT(counts[result], 0) << result;
  for (const auto& [result, count] : counts) RecordProperty(result, count);
}

// This also shows that the thief's attempts are valid, and fail only for lack of the signature.
TEST(ProductionThiefWithBrokenRules, WaivedSignatureIsFound) {
  std::map<std::string, int> counts;
  const auto harms_without = [&](const std::set<v1::SignerRole>& waived, std::set<std::string> wanted) {
    for (std::uint64_t seed = 0; seed < 24 && !wanted.empty(); ++seed)
      for (const auto& [harm, example] : RobbedProducer(seed, waived).play(counts)) wanted.erase(harm);
    EXPECT_EQ(wanted, std::set<std::string>());
  };
  harms_without({v1::SIGNER_ROLE_SECOND_KEY}, {kLaundered, kOriginDropped, kOverdueShipped, kBackdated, kMadeTimely});
  harms_without({v1::SIGNER_ROLE_SECOND_KEY, v1::SIGNER_ROLE_EXPERT}, {kExpertEscaped});
}

}  // namespace
}  // namespace kimberlite::test
