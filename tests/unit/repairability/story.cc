#include "tests/unit/repairability/story.h"

#include <algorithm>
#include <ranges>
#include <stdexcept>
#include <utility>

#include "tests/unit/repairability/comparison.h"
#include "tests/unit/repairability/trade.h"
#include "tests/unit/rules_4/partial_world.h"

namespace kimberlite::repairability {
namespace {

constexpr int kFactsBeforeMistakeMax = 80;
constexpr int kFactsAfterMistakeMax = 30;
/// A quarter, and the period for late entries after it.
constexpr int kQuarterClosingDays = 125;
constexpr int kLateEntryDays = 30;

Mixing mixing_for(const Setting& setting, const Mistake& mistake) {
  if (mistake.is_about_mixing) return Mixing::kOften;
  if (!setting.states_mixed_production()) return Mixing::kNever;
  return mistake.forgets_export() ? Mixing::kOften : Mixing::kSometimes;
}

void enter_truth(Offices& offices, const Fact& fact) {
  if (!offices.enter(fact)) throw std::runtime_error("the rules refuse a true entry:\n" + offices.log());
}

class Narrator {
 public:
  Narrator(const Setting& setting, const Mistake& mistake, std::uint64_t seed)
      : setting_(setting),
        mistake_(mistake),
        closes_quarter_(seed % 3 == 0),
        random_(~seed),
        trade_(seed, mistake.act, setting.is_simple(), setting.keeps_stock(), mixing_for(setting, mistake)),
        story_{Offices(setting)} {}

  std::optional<Story> play() && {
    if (mistake_.slip == Slip::kOpeningStock) declare_wrong_lot();
    // An older rules version cannot state even the first write-off.
    const int first_chance = mistake_.act == Act::kWriteOff && !setting_.keeps_stock() ? 0 : random_.below(12);
    for (int count = 0; story_.wrong_id.empty(); ++count) {
      if (count == kFactsBeforeMistakeMax) return std::nullopt;
      const Fact fact = next_fact();
      if (count < first_chance || !enter_instead(fact)) {
        if (fact.is_mixed() && !setting_.states_mixed_production()) return std::nullopt;
        enter_truth(story_.offices, fact);
        if (count >= first_chance) enter_after(fact);
      }
    }
    go_on();
    if (mistake_.forgets_export() && !notice_forgotten_export()) return std::nullopt;
    story_.truth = trade_.parcels();
    if (differences(story_.offices.world(), story_.truth).empty()) return std::nullopt;
    react_to_ledger();
    if (setting_.upgrades) story_.offices.upgrade();
    return std::move(story_);
  }

 private:
  Fact next_fact() {
    Fact fact = trade_.next();
    const int day = fact.act == Act::kLot ? fact.day : trade_.today();
    story_.offices.begin_day(day);
    story_.facts.push_back({day, fact});
    return fact;
  }

  void declare_wrong_lot() {
    std::vector<std::string> ids = trade_.parcels().ids();
    // A producer's lot is seldom drawn on, so a mistake in it would have no consequences.
    std::erase_if(ids, [](const std::string& id) { return id.starts_with("OPEN-BW") || id.starts_with("OPEN-GH"); });
    Fact lot = trade_.parcels().items().at(random_.pick(ids)).first;
    mistake_.falsify(lot, {});
    story_.offices = Offices(setting_, lot);
    story_.wrong_id = lot.id;
    trade_.follow(lot.id);
  }

  /// Lets the period for late entries pass. Returns false if the goods never left, or if the false entry is refused.
  bool notice_forgotten_export() {
    const Item& item = trade_.parcels().items().at(story_.wrong_id);
    if (item.step(Act::kShipment) == nullptr) return false;
    trade_.wait(kLateEntryDays + random_.pick<int>({1, 15, 60}));
    story_.offices.begin_day(trade_.today());
    if (mistake_.slip != Slip::kFalseDates) return true;
    Fact paper = item.first;
    paper.until_day += trade_.today() - std::exchange(paper.day, trade_.today());
    if (!enter_with_defaults(paper)) return false;
    for (Fact step : item.steps) {
      step.day = trade_.today();
      story_.offices.enter(step);
    }
    return true;
  }

  void connect() {
    story_.facts.push_back({trade_.today(), trade_.connect()});
    enter_truth(story_.offices, story_.facts.back().fact);
    story_.aftermath.insert("connection");
  }

  void connect_without(const Fact& receipt) {
    connect();
    story_.facts.push_back({trade_.today(), trade_.declare(receipt)});
    story_.wrong_id = story_.facts.back().fact.id;
    trade_.follow(story_.wrong_id);
  }

  /// Enters a fact as a client does, which fills in the origins of a re-export or a write-off from the ledger.
  bool enter_with_defaults(Fact fact) {
    if ((fact.act == Act::kIssue || fact.act == Act::kWriteOff) && !fact.draws.empty()) {
      fact.origins.clear();
      if (fact.is_mixed()) fact.origins.insert(fact.mined_in);
      for (const auto& [source, weight] : fact.draws)
        fact.origins.merge(read_item(story_.offices.world(), source).first.origins);
    }
    return story_.offices.enter(fact);
  }

  bool enter_wrong(const Fact& wrong, const Fact& meant) {
    if (!enter_with_defaults(wrong)) return false;
    wrong_ = wrong;
    meant_ = meant;
    story_.wrong_id = wrong.id;
    const bool follows_wrong = trade_.parcels().items().contains(wrong.id) && random_.one_in(2);
    const Fact& followed = follows_wrong ? wrong : meant;
    trade_.follow(followed.act == Act::kWriteOff ? followed.draws.begin()->first : followed.id);
    return true;
  }

  /// Enters the mistake's step on a record, with the figures that the record suggests.
  bool enter_wrong_step(const Item& item, const Fact& meant) {
    if (mistake_.act == Act::kRevocation ? item.first.act != Act::kLicence : !item.is_certificate()) return false;
    Fact wrong = item.first;
    wrong.act = mistake_.act;
    wrong.day = trade_.today();
    wrong.on_paper = !trade_.parcels().is_connected(wrong.importer);
    wrong.seal = "S0";
    if (wrong.act == Act::kSupplement) wrong.weight /= 4;
    if (wrong.act == Act::kReturn && meant.importer == wrong.importer) wrong.technical = meant.technical;
    return enter_wrong(wrong, meant);
  }

  bool enter_instead(const Fact& fact) {
    const Parcels& parcels = trade_.parcels();
    if (mistake_.slip == Slip::kWrongEvent)
      return fact.act > Act::kApproval && fact.act != mistake_.act &&
             enter_wrong_step(parcels.items().at(fact.id), fact);
    if (fact.act != mistake_.act) return false;
    if (mistake_.forgets_export() && fact.own_weight() == 0) return false;
    if (mistake_.slip == Slip::kOmission || mistake_.forgets_export()) {
      story_.wrong_id = fact.id;
      trade_.follow(fact.id);
      return true;
    }
    for (const std::string& id : std::views::reverse(parcels.ids())) {
      const Item& other = parcels.items().at(id);
      if (id == fact.id) continue;
      if (mistake_.slip == Slip::kWrongRecord && other.first.exporter == fact.exporter &&
          other.first.importer == fact.importer && enter_wrong_step(other, fact))
        return true;
      if (Fact wrong = fact; mistake_.slip == Slip::kWrongField && mistake_.falsify(wrong, other.first))
        return enter_wrong(wrong, fact);
    }
    return false;
  }

  void enter_after(const Fact& fact) {
    if (mistake_.slip == Slip::kUndeclaredImport && fact.act == Act::kReceipt && fact.importer == kJoiner)
      return connect_without(fact);
    if (mistake_.slip == Slip::kWrongEvent && random_.one_in(2))
      enter_wrong_step(trade_.parcels().items().at(fact.id), fact);
    if (mistake_.slip != Slip::kDuplicate || fact.act != mistake_.act) return;
    Fact duplicate = fact;
    duplicate.id = mistyped(fact.id);
    if (!enter_wrong(duplicate, fact) || fact.act < Act::kIssue) return;
    duplicate.act = fact.act == Act::kIssue ? Act::kShipment : Act::kReceipt;
    story_.offices.enter(duplicate);
  }

  /// Returns the fact as an office enters it that trusts the wrong certificate: with its id and its default figures.
  [[nodiscard]] Fact misled(Fact fact) const {
    if (mistake_.slip != Slip::kWrongField || (wrong_.act != Act::kIssue && wrong_.act != Act::kRecord)) return fact;
    if (auto draw = fact.draws.extract(meant_.id)) fact.draws[wrong_.id] = draw.mapped();
    if (fact.id != meant_.id) return fact;
    fact.id = wrong_.id;
    if (fact.act == Act::kExportNote && mistake_.is_about_mixing) {
      std::int64_t& noted = fact.draws.begin()->second;
      noted = std::max<std::int64_t>(noted + wrong_.own_weight() - meant_.own_weight(), 1);
    }
    if (fact.weight == meant_.weight && fact.value == meant_.value) {
      fact.weight = wrong_.weight;
      fact.value = wrong_.value;
      fact.parcels = wrong_.parcels;
    }
    return fact;
  }

  void go_on() {
    const int facts = random_.below(random_.one_in(4) ? 3 : kFactsAfterMistakeMax);
    const int closing_at = random_.below(facts + 1);
    const int connection_at = random_.below(3 * (facts + 1));
    const bool trusts_ledger = random_.one_in(2);
    for (int count = 0; count <= facts; ++count) {
      const Fact fact = next_fact();
      if (!enter_with_defaults(trusts_ledger ? misled(fact) : fact))
        story_.aftermath.insert(fact.act == Act::kIssue ? "blocked re-export" : "blocked step");
      else if (fact.act == Act::kIssue && fact.draws.contains(story_.wrong_id))
        story_.aftermath.insert("re-export");
      else if (fact.act == Act::kWriteOff && fact.draws.contains(story_.wrong_id) && wrong_.act == Act::kReceipt)
        story_.aftermath.insert("write-off from a wrong receipt");
      if (count == connection_at && !setting_.is_simple() && !trade_.parcels().is_connected(kJoiner)) connect();
      if (count == closing_at && closes_quarter_) {
        trade_.wait(kQuarterClosingDays);
        story_.aftermath.insert("closed quarter");
      }
    }
    story_.offices.begin_day(trade_.today());
  }

  /// Lets the offices do what the wrong ledger asks of them: expire a certificate that seems unused, and contest a
  /// record that differs from the paper.
  void react_to_ledger() {
    Offices& offices = story_.offices;
    Item stated = read_item(offices.world(), story_.wrong_id);
    const auto real = story_.truth.items().find(story_.wrong_id);
    if (real == story_.truth.items().end()) return;
    if (stated.state == "ISSUED" && real->second.step(Act::kShipment) != nullptr) {
      stated.first.act = Act::kExpiry;
      if (offices.enter(stated.first)) story_.aftermath.insert("mistaken expiry");
    }
    if (stated.first.act == Act::kRecord && offices.is_connected(stated.first.exporter) && wrong_.act == Act::kRecord &&
        offices.submit(test::office_key(stated.first.exporter), ledger::contest(story_.wrong_id)))
      story_.aftermath.insert("contest");
  }

  const Setting setting_;
  const Mistake& mistake_;
  const bool closes_quarter_;
  test::RandomSource random_;
  Trade trade_;
  Story story_;
  Fact wrong_;
  Fact meant_;
};

}  // namespace

bool can_happen(const Setting& setting, const Mistake& mistake) {
  return !(mistake.needs_version_4 && setting.is_simple()) && !(mistake.needs_version_5 && !setting.keeps_stock()) &&
         !(mistake.needs_version_6 && !setting.states_mixed_production());
}

std::optional<Story> play_story(const Setting& setting, const Mistake& mistake, std::uint64_t seed) {
  return Narrator(setting, mistake, seed).play();
}

Offices play_without_mistake(const Setting& setting, const Story& story) {
  Offices offices(setting);
  for (const auto& [day, fact] : story.facts) {
    offices.begin_day(day);
    enter_truth(offices, fact);
  }
  return offices;
}

}  // namespace kimberlite::repairability
