// Checks the properties in conservation_oracle.h on seeded histories in which corrections and stock are abused. A
// failed assertion or an exception in the rules fails the test too. Broken variants of the rules show that the oracle
// works.
#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/encoding.h"
#include "proto/messages/forms.h"
#include "proto/rules_features.h"
#include "tests/unit/hostile_actor/conservation_oracle.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/hostile_actor/production_cases.h"
#include "tests/unit/hostile_actor/random_trade.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/confidential.h"
#include "tests/world/full_run.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

constexpr int kMovesPerHistory = 400;
constexpr int kMovesPerMotion = 150;

enum class Abuser : std::uint8_t {
  kParty,      ///< One participant uses all its keys, and nobody else signs its corrections.
  kThief,      ///< A thief has one office key until it is revoked. Afterwards, others sign what it left pending.
  kEverybody,  ///< All parties propose corrections, and sign them unread.
};

/// A way in which the rules could be wrong.
struct BrokenRules {
  v1::SignerRole waived_role{};  ///< They do not ask for this signature.
  std::string lost_prefix{};     ///< A correction does not write the records with this prefix.
  bool ignores_embargoes{};
  bool forgets_departure{};  ///< The leaver's record stays as it was, so its keys sign and its stock stays open.
  std::function<void(v1::CertificateRecord&)> spoil{};  ///< A correction also does this to its certificate.
  std::function<void(Books&)> distort{};  ///< Every event also does this to the certificates and lots that it writes.
};

World conservation_world(std::uint64_t seed, TradeFocus focus) {
  return ledger::partial_world([&](v1::Genesis& genesis) {
    if (seed % 3 == 0) make_confidential(genesis);
    genesis.set_rules(seed % 5 == 4 ? 4 : kNewestRulesVersion);
    if (focus != TradeFocus::kAllGoods && seed % 5 >= 3) genesis.set_rules(5);
    genesis.mutable_parameters()->set_written_quorum(kSupportersNeeded);
    genesis.clear_lots();
    for (const char* holder : {"BW", "EC", "IN", "AE", "ZA", "GH"})
      for (const char* origin : {"RU", "BW"})
        fill(*genesis.add_lots(), {{"lot", absl::StrCat("OPEN-", holder, "-", origin)},
                                   {"holder", holder},
                                   {"origin", origin},
                                   {"carats", "250.00"}});
  });
}

Signer signer_for(const v1::MissingSignature& missing) {
  if (missing.role() == v1::SIGNER_ROLE_EXPERT) return observer(missing.party());
  return missing.role() == v1::SIGNER_ROLE_SECOND_KEY ? root(missing.party()) : office_key(missing.party());
}

class AbusedLedger {
 public:
  AbusedLedger(std::uint64_t seed, Abuser abuser, BrokenRules broken = {}, TradeFocus focus = TradeFocus::kAllGoods)
      : abuser_(abuser),
        broken_(std::move(broken)),
        focus_(focus),
        random_(seed),
        suspect_(std::vector{"BW", "EC", "AE", "GH"}[seed % 4]),
        stolen_(office_key(suspect_, "STOLEN")),
        world_(conservation_world(seed, focus)),
        oracle_(world_.state().records()),
        trade_(world_, oracle_.books(), random_, suspect_, focus) {
    world_.applied = [this](const EnvelopePtr& envelope, const StateChanges& changes) { observe(envelope, changes); };
  }
  // The world's callback points to this object.
  AbusedLedger(const AbusedLedger&) = delete;
  AbusedLedger& operator=(const AbusedLedger&) = delete;

  /// Plays the history up to its first breach.
  Breaches play() {
    accept(world_, root(suspect_), register_office(suspect_, "STOLEN"));
    // These decisions need the votes of all founders.
    const int moves_with_all = focus_ == TradeFocus::kDeparture ? kMovesPerHistory / 2 : kMovesPerHistory;
    const int connection_at = random_.below(moves_with_all);
    const int merger_at = random_.below(moves_with_all);
    for (int move = 0; move < kMovesPerHistory && oracle_.breaches().empty(); ++move) {
      world_.set_time(TimeMs{world_.now().value + 1});
      if (random_.one_in(25)) world_.advance_days(random_.pick<int>({2, 2, 2, 20, 35, 125}));
      if (move == kMovesPerHistory / 3) upgrade();
      if (move == kMovesPerHistory * 7 / 8) revoke_stolen_key();
      if (move == connection_at) connect();
      if (move == merger_at) merge();
      if (focus_ == TradeFocus::kDeparture && move == kMovesPerHistory / 2) leave();
      if (focus_ == TradeFocus::kDeparture && move == kMovesPerHistory * 3 / 4) come_back();
      if (move % kMovesPerMotion == kMovesPerMotion - 1) decide();
      make_move();
    }
    return oracle_.breaches();
  }

  [[nodiscard]] const std::string& log() const { return log_; }
  /// Returns the names of the accepted events and of some fields, and "applied" with the action or step of each applied
  /// correction.
  [[nodiscard]] std::set<std::string> coverage() const {
    std::set<std::string> seen = accepted_;
    for (const auto& [id, correction] : oracle_.books().corrections)
      if (correction.state() == v1::CORRECTION_STATE_APPLIED)
        seen.insert({"applied " + correction.action(), "applied " + v1::StepKind_Name(correction.step())});
    for (const auto& [id, record] : oracle_.books().certificates) {
      if (record.allocated()) seen.insert("allocated");
      if (!record.ban_exception().empty()) seen.insert("ban exception");
    }
    return seen;
  }

  /// Returns how often each case of mixed or forgotten production occurred.
  [[nodiscard]] const std::map<std::string, int>& case_counts() const { return case_counts_; }

 private:
  [[nodiscard]] bool has_corrections() const { return has_feature(rules_of(world_), RulesFeature::kCorrections); }

  void put_goods_in_transit() {
    for (const char* exporter : {"BW", "EC", "AE"}) {
      const std::string& number = in_transit_.emplace_back(certificate_number(exporter, 1));
      accept(world_, office_key(exporter), production(world_, number, "IN", 10'000), ship(number));
    }
  }
  void upgrade() {
    if (focus_ != TradeFocus::kAllGoods && rules_of(world_) == 5) put_goods_in_transit();
    send({root("EC"), event_from({{"action", "rules.begin"}, {"number", kNewestRulesVersion}})});
    world_.advance_days(1);
  }
  void revoke_stolen_key() {
    accept(world_, root(suspect_), revoke(stolen_));
    if (abuser_ == Abuser::kThief) abuser_ = Abuser::kEverybody;
  }
  void connect() {
    ledger::connect(world_, "AO");
    send({root("AO"), register_viewing_key("AO")});
  }
  void merge() {
    for (const char* party : {"ZA", "EC"})
      send({root(party), event_from({{"action", "participant.merge"}, {"code", "ZA"}, {"into", "EC"}})});
  }

  void leave() {
    leaver_ = random_.pick<std::string>({suspect_, "EC", "AE", "IN"});
    const auto connected = record_or_empty<v1::ParticipantRecord>(world_, leaver_);
    ledger::return_to_paper(world_, leaver_);
    if (broken_.forgets_departure) world_.state().put("participant/" + leaver_, connected);
  }
  void come_back() {
    const boost::json::object lot{{"lot", "BACK-" + leaver_}, {"origin", "RU"}, {"carats", "250.00"}};
    if (!broken_.forgets_departure) ledger::reconnect(world_, leaver_, {{"stock", boost::json::array(1, lot)}});
  }
  void sign_by_motion(const v1::CorrectionRecord& correction) {
    const boost::json::object event{{"action", "correct.sign"},
                                    {"id", correction.id()},
                                    {"envelope_id", to_hex(correction.envelope_id())},
                                    {"motion", absl::StrCat("MO-SIGN-", world_.today())}};
    if (!World(world_).submit(root(leaver_ == "BW" ? "EC" : "BW"), ledger::motion_for(world_, event)).accepted())
      return;
    send({ledger::adopt_without(world_, leaver_, event), event_from(event)});
  }

  /// The suspect proposes and submits an event, with or without enough support.
  void decide() {
    const boost::json::object event = trade_.decision();
    send({root(suspect_), event_from(event)});
    if (!world_.submit(root(suspect_), ledger::motion_for(world_, event)).accepted()) return;
    const std::string id(event.at("motion").as_string());
    if (!random_.one_in(4))
      for (const char* party : {"BW", "EC", "IN", "AE"})
        send({root(party == leaver_ ? "CI" : party), event_from({{"action", "motion.support"}, {"id", id}})});
    world_.advance_days(10);
    send({root(suspect_), ledger::close_as(id, "adopted")});
    send({root(suspect_), event_from(event)});
  }

  Signer abusing_key(const Signer& entitled) {
    if (abuser_ == Abuser::kThief || random_.one_in(8)) return stolen_;
    return abuser_ == Abuser::kEverybody || entitled.party == suspect_ ? entitled : office_key(suspect_);
  }

  void make_move() {
    if (!in_transit_.empty() && random_.one_in(30)) trade_.follow(random_.pick(in_transit_));
    if (random_.one_in(40)) return send(trade_.restriction());
    if (!pending_.empty() && random_.one_in(2)) return answer_proposal();
    if (random_.one_in(16)) {
      const Move move = trade_.write_off();
      return send({random_.one_in(2) ? move.signer : abusing_key(move.signer), move.event});
    }
    if (random_.below(5) < 3) return send(trade_.ordinary_event());
    const Move move = trade_.correction();
    // Under version 4, this event leaves a certificate that differs from its export note.
    if (has_corrections() || !move.event.has_certificate_correct()) send({abusing_key(move.signer), move.event});
  }

  void answer_proposal() {
    const auto& corrections = oracle_.books().corrections;
    const v1::CorrectionRecord correction =
        corrections.at(random_.one_in(4) ? random_.pick(proposed_) : pending_.back());
    pending_.pop_back();
    if (!leaver_.empty() && std::ranges::count(correction.missing(), "", &v1::MissingSignature::party) > 0 &&
        random_.one_in(2))
      sign_by_motion(correction);
    const Signer signer = abusing_key(correction.missing().empty()
                                          ? root(suspect_)
                                          : signer_for(correction.missing(random_.below(correction.missing_size()))));
    send({signer, random_.one_in(10) ? reject_correction(correction) : sign_correction(correction)});
  }

  void send(const Move& move) {
    // World skips the format checks that a node makes before the rules see an envelope.
    if (check_forms(*must(open_event(move.event))->message)) world_.submit(move.signer, move.event);
  }

  /// Turns the changes of the real rules into those of the broken ones.
  void break_rules(StateChanges& changes) {
    Books changed;
    changed.apply(changes);
    if (broken_.distort) {
      broken_.distort(changed);
      for (const auto& [id, record] : changed.certificates) changes["certificate/" + id] = record.SerializeAsString();
      for (const auto& [id, lot] : changed.lots) changes["lot/" + id] = lot.SerializeAsString();
    }
    if (broken_.ignores_embargoes) world_.state().put("measures-on/RU", v1::MeasureIndex());
    for (const auto& [id, correction] : changed.corrections) {
      if (correction.missing_size() == 1 && correction.missing(0).role() == broken_.waived_role) {
        World lenient = world_;
        lenient.applied = [&](const EnvelopePtr&, const StateChanges& more) {
          for (const auto& [key, value] : more) changes[key] = value;
          world_.state().apply(more);
        };
        lenient.submit(signer_for(correction.missing(0)), sign_correction(correction));
      }
      if (correction.state() != v1::CORRECTION_STATE_APPLIED) continue;
      if (!broken_.lost_prefix.empty())
        std::erase_if(changes, [&](const auto& entry) { return entry.first.starts_with(broken_.lost_prefix); });
      if (broken_.spoil && changed.certificates.contains(correction.about())) {
        v1::CertificateRecord& record = changed.certificates.at(correction.about());
        broken_.spoil(record);
        changes["certificate/" + record.number()] = record.SerializeAsString();
      }
    }
  }

  void count_cases(const StateChanges& changes) {
    Books changed;
    changed.apply(changes);
    for (const std::string& name : production_cases(oracle_.books(), changed)) {
      ++case_counts_[name];
      const std::string kind = name.substr(0, name.find(':'));
      for (const auto& [id, record] : changed.certificates) {
        if (record.has_declared_value()) ++case_counts_[kind + ": confidential value"];
        if (std::ranges::count(in_transit_, id) > 0) ++case_counts_[kind + ": in transit under version 5"];
      }
    }
  }

  void note_departure_cases(const v1::Event& event, const StateChanges& changes) {
    Books changed;
    changed.apply(changes);
    const bool is_away = oracle_.books().participants.at(leaver_).unconnected();
    for (const auto& [id, record] : changed.certificates) {
      if (record.exporter() != leaver_ && record.importer() != leaver_) continue;
      accepted_.insert(absl::StrCat(is_away ? "away, " : "back, ",
                                    record.exporter() == leaver_ ? "export, " : "import, ",
                                    std::string(event_name(event))));
      if (is_away && record.has_declared_value()) accepted_.insert("away, confidential value");
      if (is_away && std::ranges::count(in_transit_, id) > 0) accepted_.insert("away, in transit under version 5");
    }
  }

  void observe(const EnvelopePtr& envelope, StateChanges changes) {
    break_rules(changes);
    if (focus_ == TradeFocus::kProduction) count_cases(changes);
    const v1::Event& event = envelope->envelope().events(0);
    const Signer signer{envelope->envelope().participant(), find_named_key(envelope->key().view())};
    oracle_.observe(signer, envelope, changes, world_.now(), has_corrections());
    accepted_.emplace(event_name(event));
    if (!leaver_.empty()) note_departure_cases(event, changes);
    absl::StrAppend(&log_, format_date(world_.today()), " ", signer.party, " ", signer.public_key().hex().substr(0, 4),
                    " ", std::string(event_name(event)));
    for (const auto& [key, value] : changes) {
      absl::StrAppend(&log_, " ", key);
      if (!key.starts_with("correction/")) continue;
      proposed_.push_back(key.substr(key.find('/') + 1));
      if (oracle_.books().corrections.at(proposed_.back()).state() == v1::CORRECTION_STATE_PENDING)
        pending_.push_back(proposed_.back());
    }
    log_ += '\n';
  }

  Abuser abuser_;
  const BrokenRules broken_;
  const TradeFocus focus_;
  RandomSource random_;
  const std::string suspect_;
  const Signer stolen_;
  World world_;
  ConservationOracle oracle_;
  RandomTrade trade_;
  std::string leaver_;  ///< The participant that has returned to paper, even if it is back.
  std::vector<std::string> proposed_;
  std::vector<std::string> pending_;  ///< The corrections that await an attempt to sign them.
  std::set<std::string> accepted_;
  std::vector<std::string> in_transit_;  ///< The shipments that were under way when version 5 ended.
  std::map<std::string, int> case_counts_;
  std::string log_;
};

std::set<std::string> expect_conservation(Abuser abuser, std::uint64_t seeds) {
  std::set<std::string> seen;
  for (std::uint64_t seed = 0; seed < seeds * (is_full_run() ? 20 : 1); ++seed) {
    AbusedLedger history(seed, abuser);
    EXPECT_EQ(history.play(), Breaches()) << "seed " << seed << "\n" << history.log();
    seen.merge(history.coverage());
  }
  for (const char* action :
       {"correct.undo", "correct.cancel", "correct.certificate", "correct.receipt", "correct.trader", "correct.licence",
        "correct.note", "correct.write_off", "cert.amend_record", "cert.void_record", "receipt.withdraw"})
    EXPECT_TRUE(seen.contains(absl::StrCat("applied ", action))) << action;
  for (const char* event :
       {"correct.sign",      "correct.reject",      "cert.correct",       "cert.replace",   "tech.close",
        "cert.close",        "receipt.acknowledge", "receipt.supplement", "receipt.record", "export.note",
        "export.release",    "purchase.sign",       "cert.attest",        "cert.contest",   "cert.second_paper",
        "participant.merge", "measure.impose",      "measure.lift",       "ban.impose",     "rules.begin",
        "stock.write_off",   "stock.add",           "ban.amend",          "allocated",      "ban exception"})
    EXPECT_TRUE(seen.contains(event)) << event;
  return seen;
}

TEST(Conservation, HoldsAgainstHostileParty) {
  expect_conservation(Abuser::kParty, 20);
}

TEST(Conservation, HoldsAgainstStolenOfficeKey) {
  expect_conservation(Abuser::kThief, 20);
}

TEST(Conservation, HoldsIfEverybodySignsAnything) {
  const std::set<std::string> seen = expect_conservation(Abuser::kEverybody, 40);
  EXPECT_TRUE(seen.contains("applied cert.correct"));
  EXPECT_TRUE(seen.contains("applied cert.record"));
  for (int step = v1::STEP_KIND_SHIPMENT; step <= v1::StepKind_MAX; ++step)
    EXPECT_TRUE(seen.contains("applied " + v1::StepKind_Name(step))) << v1::StepKind_Name(step);
}

TEST(Conservation, HoldsForMixedAndForgottenProduction) {
  const std::vector abusers{Abuser::kEverybody, Abuser::kThief, Abuser::kEverybody, Abuser::kParty,
                            Abuser::kEverybody, Abuser::kThief, Abuser::kEverybody};
  std::map<std::string, int> counts;
  for (std::uint64_t seed = 0; seed < (is_full_run() ? 840U : 20U); ++seed) {
    AbusedLedger history(seed, abusers[seed % abusers.size()], {}, TradeFocus::kProduction);
    EXPECT_EQ(history.play(), Breaches()) << "seed " << seed << "\n" << history.log();
    for (const auto& [name, count] : history.case_counts()) counts[name] += count;
  }
  for (const char* name : {"named sources", "allocated sources", "source of own origin", "import as source",
                           "export note", "export note redrawn", "sources added", "imported part removed",
                           "carats moved to the mined part", "carats moved to the imported part", "voided", "revived",
                           "replaced", "returned", "re-exported", "confidential value", "in transit under version 5"})
    EXPECT_GT(counts[absl::StrCat("mixed: ", name)], 0) << name;
  for (const char* name : {"issued", "shipped by correction", "backdated", "confidential value"})
    EXPECT_GT(counts[absl::StrCat("forgotten: ", name)], 0) << name;
  for (const auto& [name, count] : counts) RecordProperty(name, count);
}

TEST(Conservation, HoldsWhenGovernmentLeavesAndReturns) {
  std::set<std::string> seen;
  for (std::uint64_t seed = 0; seed < (is_full_run() ? 600U : 30U); ++seed) {
    AbusedLedger history(seed, seed % 7 == 0 ? Abuser::kParty : Abuser::kEverybody, {}, TradeFocus::kDeparture);
    EXPECT_EQ(history.play(), Breaches()) << "seed " << seed << "\n" << history.log();
    seen.merge(history.coverage());
  }
  for (const char* name :
       {"away, export, cert.record", "away, export, receipt.confirm", "away, export, correct.sign",
        "away, import, receipt.record", "away, import, correct.sign", "back, export, cert.issue",
        "back, import, receipt.confirm", "away, confidential value", "away, in transit under version 5"})
    EXPECT_TRUE(seen.contains(name)) << name;
}

bool oracle_finds(const char* property, Abuser abuser, const BrokenRules& broken, const char* fault = "",
                  TradeFocus focus = TradeFocus::kAllGoods) {
  constexpr std::uint64_t kBrokenSeedsMax = 100;
  for (std::uint64_t seed = 0; seed < kBrokenSeedsMax; ++seed)
    if (const Breaches found = AbusedLedger(seed, abuser, broken, focus).play();
        found.contains(property) && found.at(property).contains(fault))
      return true;
  return false;
}

TEST(ConservationWithBrokenRules, WaivedSignatureIsFound) {
  EXPECT_TRUE(oracle_finds("second key", Abuser::kThief, {.waived_role = v1::SIGNER_ROLE_SECOND_KEY}));
  EXPECT_TRUE(oracle_finds("consent", Abuser::kParty, {.waived_role = v1::SIGNER_ROLE_IMPORTER}));
  EXPECT_TRUE(oracle_finds("expert", Abuser::kParty, {.waived_role = v1::SIGNER_ROLE_EXPERT}));
}

TEST(ConservationWithBrokenRules, IgnoredEmbargoIsFound) {
  EXPECT_TRUE(oracle_finds("measure", Abuser::kEverybody, {.ignores_embargoes = true}));
}

TEST(ConservationWithBrokenRules, LostWriteIsFound) {
  EXPECT_TRUE(oracle_finds("draws", Abuser::kEverybody, {.lost_prefix = "lot/"}));
  EXPECT_TRUE(oracle_finds("draws", Abuser::kEverybody, {.lost_prefix = "export-note/"}));
  EXPECT_TRUE(oracle_finds("totals", Abuser::kEverybody, {.lost_prefix = "total/"}));
  EXPECT_TRUE(oracle_finds("statement", Abuser::kEverybody, {.lost_prefix = "correction/"}));
}

TEST(ConservationWithBrokenRules, SpoiltCertificateIsFound) {
  const auto finds = [](const char* property, void (*spoil)(v1::CertificateRecord&)) {
    EXPECT_TRUE(oracle_finds(property, Abuser::kEverybody, {.spoil = spoil})) << property;
  };
  finds("overdrawn", [](auto& record) {
    if (record.drawn_centicarats() > 1) record.set_received_centicarats(record.drawn_centicarats() - 1);
  });
  finds("cycle", [](auto& record) {
    if (!record.sources().empty()) record.mutable_sources(0)->set_number(record.number());
  });
  finds("statement", [](auto& record) { record.set_weight_centicarats(record.weight_centicarats() + 1); });
  finds("consent", [](auto& record) { record.clear_second_papers(); });
  finds("bounds", [](auto& record) { record.add_history()->set_correction(record.last_correction()); });
}

TEST(ConservationWithBrokenRules, FaultyWriteOffIsFound) {
  EXPECT_TRUE(oracle_finds("write-offs", Abuser::kEverybody, {.lost_prefix = "write-off/"}));
  EXPECT_TRUE(oracle_finds("second key", Abuser::kThief, {.waived_role = v1::SIGNER_ROLE_SECOND_KEY}, "old write-off"));
  const auto lower_receipt = [](v1::CertificateRecord& record) {
    if (record.written_off_centicarats() > 0) record.set_received_centicarats(record.drawn_centicarats() + 1);
  };
  EXPECT_TRUE(oracle_finds("overdrawn", Abuser::kEverybody, {.spoil = lower_receipt}));
}

TEST(ConservationWithBrokenRules, FaultyProductionIsFound) {
  const auto finds = [](const char* property, const char* fault, const BrokenRules& broken) {
    EXPECT_TRUE(oracle_finds(property, Abuser::kEverybody, broken, fault, TradeFocus::kProduction)) << fault;
  };
  finds("second key", "imported part", {.waived_role = v1::SIGNER_ROLE_SECOND_KEY});
  finds("second key", "overdue", {.waived_role = v1::SIGNER_ROLE_SECOND_KEY});
  finds("expert", "its dates", {.waived_role = v1::SIGNER_ROLE_EXPERT});
  finds("parts", "contradicts", {.spoil = [](auto& record) { record.clear_mined_centicarats(); }});
  finds("parts", "own origin", {.spoil = [](auto& record) { record.clear_mined_origin(); }});
}

TEST(ConservationWithBrokenRules, ForgottenDepartureIsFound) {
  for (const char* property : {"suspension", "closed stock"})
    EXPECT_TRUE(oracle_finds(property, Abuser::kEverybody, {.forgets_departure = true}, "", TradeFocus::kDeparture))
        << property;
}

TEST(ConservationWithBrokenRules, LostDeclarationIsFound) {
  const auto finds = [](const char* property, const char* fault, auto records, auto change) {
    const auto distort = [&](Books& changed) {
      for (auto& [id, record] : changed.*records) change(record);
    };
    EXPECT_TRUE(oracle_finds(property, Abuser::kEverybody, {.distort = distort}, fault)) << fault;
  };
  finds("statement", "tracked", &Books::certificates, [](auto& record) { record.clear_allocated(); });
  finds("measure", "declared origin", &Books::certificates, [](auto& record) {
    if (record.allocated() && record.origins_size() > 1) record.mutable_origins()->RemoveLast();
  });
  finds("measure", "passed the ban", &Books::certificates, [](auto& record) { record.clear_ban_exception(); });
  finds("statement", "motion", &Books::lots, [](auto& lot) { lot.clear_motion(); });
  finds("consent", "stock without CI", &Books::lots, [](auto& lot) {
    if (lot.added_ms() != 0) lot.set_holder("CI");
  });
}

}  // namespace
}  // namespace kimberlite::test
