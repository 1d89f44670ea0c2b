// Checks on seeded random histories that no sequence of mixing, splitting, correcting, replacing or returning removes
// an origin or creates carats. The oracle follows the accepted events, and reads only the results from the records.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <random>
#include <set>

#include "proto/messages/event.h"
#include "tests/unit/rules_4/partial_world.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

constexpr int kOriginHistories = 12;
constexpr int kOriginHistorySteps = 400;
constexpr std::array<const char*, 4> kConnectedCodes{"BW", "ZA", "IN", "AE"};
constexpr std::array<const char*, 3> kListedCodes{"AO", "NA", "RU"};

/// The origins of some goods, with "?" for an unknown part.
using Tags = std::set<std::string>;

template <typename Record>
Tags tags_on(const Record& record) {
  Tags tags(record.origins().begin(), record.origins().end());
  if (!record.origin().empty()) tags.insert(record.origin());
  if (record.unknown_origin() || tags.empty()) tags.insert("?");
  return tags;
}

class OriginHistory {
 public:
  OriginHistory(std::uint32_t rules, unsigned seed)
      : world(rules == 3 ? world_under(3) : partial_world()), random_(seed), has_unconnected_(rules != 3) {
    for (const v1::LotRecord& lot : world.state().lots()) {
      tags_[lot.lot()] = tags_on(lot);
      entered_[lot.lot()] = lot.weight_centicarats();
    }
  }

  /// Plays the history, and returns its first violation or "".
  std::string play() {
    for (int step = 0; step < kOriginHistorySteps; ++step) {
      if (has_unconnected_ && step == kOriginHistorySteps / 2) connect(world, "AO");
      if (!act()) continue;
      if (std::string found = violation(); !found.empty()) return found;
    }
    return {};
  }

  /// Returns how the state differs from the oracle, or "".
  [[nodiscard]] std::string violation() const {
    std::int64_t present = 0;
    for (const v1::LotRecord& lot : world.state().lots()) {
      if (tags_on(lot) != tags_.at(lot.lot())) return "origins of " + lot.lot();
      present += lot.weight_centicarats() - lot.drawn_centicarats();
    }
    for (const v1::CertificateRecord& record : world.state().certificates()) {
      if (tags_on(record) != tags_.at(record.number())) return "origins of " + record.number();
      if (record.drawn_centicarats() > record.received_centicarats()) return "carats of " + record.number();
      present += carats_under(record);
    }
    std::int64_t entered = 0;
    for (const auto& [name, weight] : entered_) entered += weight;
    return present == entered ? "" : "carats: " + std::to_string(present - entered) + " too many";
  }

  World world;
  std::set<std::string> accepted_events;

 private:
  /// Returns the carats that are under way, or received and not yet re-exported. Receipts in these histories are exact.
  static std::int64_t carats_under(const v1::CertificateRecord& record) {
    switch (record.state()) {
      case v1::CERTIFICATE_STATE_VOIDED:
      case v1::CERTIFICATE_STATE_REPLACED:
      case v1::CERTIFICATE_STATE_RETURNED:
        return 0;
      case v1::CERTIFICATE_STATE_CONFIRMED:
        return record.received_centicarats() - record.drawn_centicarats();
      default:
        return record.weight_centicarats();
    }
  }

  std::int64_t below(std::int64_t end) {
    return static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(end));
  }
  template <typename List>
  auto one_of(const List& list) {
    return list[random_() % list.size()];
  }
  std::string any_importer() {
    return has_unconnected_ && below(5) == 0 ? one_of(kListedCodes) : one_of(kConnectedCodes);
  }
  std::string new_number(const std::string& exporter) { return certificate_number(exporter, ++numbers_); }

  bool submit(const std::string& party, const AnyEvent& event) {
    if (!world.submit(office_key(party), event).accepted()) return false;
    accepted_events.emplace(event_name(event.event));
    return true;
  }

  bool act() {
    const std::int64_t choice = below(10);
    if (choice == 0) return mine();
    if (choice == 1 && has_unconnected_) return record_one();
    return choice <= 3 ? mix() : advance();
  }

  bool mine() {
    const std::string exporter = below(2) == 0 ? "BW" : "ZA";
    const std::string importer = any_importer();
    const v1::CertificateIssue issue = production(world, new_number(exporter), importer, 1000 + below(9000));
    if (!submit(exporter, issue)) return false;
    tags_[issue.number()] = {exporter};
    entered_[issue.number()] = issue.weight_centicarats();
    return true;
  }

  bool record_one() {
    // The numbers repeat, so that some are presented twice.
    const std::string exporter = one_of(kListedCodes);
    const std::string number = certificate_number(exporter, 9'000'000 + random_() % 6);
    const std::string importer = one_of(kConnectedCodes);
    const std::string first = one_of(kListedCodes);
    const std::string second = one_of(kListedCodes);
    const bool has_unknown = below(4) == 0;
    const std::int64_t weight = 1000 + below(9000);
    if (!submit(importer,
                with(record_printed(world, number, importer, weight), {{"origins", boost::json::array{first, second}},
                                                                       {"unknown_origin", has_unknown},
                                                                       {"duplicate_cause", "second document"}})))
      return false;
    const std::string id = record_in<v1::RecordingsRecord>(world, number).entries().rbegin()->id();
    tags_[id] = {first, second};
    if (has_unknown) tags_[id].insert("?");
    entered_[id] = weight;
    return true;
  }

  bool mix() {
    const std::string exporter = one_of(kConnectedCodes);
    std::vector<Draw> held;
    for (const v1::LotRecord& lot : world.state().lots())
      if (lot.holder() == exporter) held.push_back({lot.lot(), 2000});
    for (const v1::CertificateRecord& record : world.state().certificates())
      if (record.importer() == exporter && record.received_centicarats() > 0)
        held.push_back({record.number(), record.received_centicarats()});
    if (held.empty()) return false;
    std::vector<Draw> draws;
    Tags tags;
    for (std::int64_t count = 1 + below(3); count > 0; --count) {
      const Draw source = one_of(held);
      draws.push_back({source.number, below(3) == 0 ? 1 : 1 + below(source.weight_centicarats)});
      tags.insert(tags_.at(source.number).begin(), tags_.at(source.number).end());
    }
    const bool is_single = tags.size() == 1 && !tags.contains("?");
    v1::CertificateIssue issue =
        reexport(world, new_number(exporter), any_importer(), draws, is_single ? *tags.begin() : "");
    // Some exporters try to leave out the first origin.
    if (tags.size() > 1 && below(4) == 0)
      for (const std::string& tag : tags)
        if (tag != *tags.begin()) issue.add_origins(tag);
    if (!submit(exporter, issue)) return false;
    tags_[issue.number()] = tags;
    return true;
  }

  /// Tries a random event on a certificate that still has goods, signed by either side.
  bool advance() {
    std::vector<v1::CertificateRecord> open = world.state().certificates();
    std::erase_if(open, [](const v1::CertificateRecord& record) { return carats_under(record) == 0; });
    if (open.empty()) return false;
    const v1::CertificateRecord record = one_of(open);
    const std::string& number = record.number();
    const std::int64_t weight = record.weight_centicarats();
    const auto by_either = [&](const v1::Event& event) {
      return submit(record.importer(), event) || submit(record.exporter(), event);
    };
    const auto ends = [&](const v1::Event& event) { return by_either(event) && (entered_.erase(number), true); };
    const auto changes_weight = [&](const v1::Event& event, std::int64_t changed) {
      return by_either(event) && (entered_.at(number) = changed, true);
    };
    switch (below(16)) {
      case 0:
        return ends(void_certificate(number)) || ends(void_record(number));
      case 1:
        return by_either(hold(number)) || by_either(contest(number));
      case 2:
        by_either(hold(number));
        return changes_weight(correct(number, weight + 20), weight + 20);
      case 3:
        return amend(record);
      case 4:
        return by_either(lost(number)) && replace_lost(record);
      case 5:
        return by_either(refuse(number));
      case 6:
        return by_either(with(R"({"action":"receipt.withdraw","cause":"mistake"})", {{"number", number}}));
      default:
        return by_either(ship(number)) || by_either(confirm_alone(number, record.importer(), weight)) ||
               by_either(record_receipt(world, number, weight)) || ends(technical_close(number, record.technical())) ||
               by_either(technical_issue(number, record.importer() + "-T" + std::to_string(100'000 + ++numbers_)));
    }
  }

  bool amend(const v1::CertificateRecord& record) {
    const std::int64_t weight = 1000 + below(9000);
    const Tags stated{one_of(kListedCodes), one_of(kListedCodes), one_of(kListedCodes)};
    const boost::json::array origins(stated.begin(), stated.end());
    if (!submit(record.importer(), with(amend_record(world, record.number(), weight), {{"origins", origins}})))
      return false;
    tags_.at(record.number()).insert(stated.begin(), stated.end());
    entered_.at(record.number()) = weight;
    return true;
  }

  bool replace_lost(const v1::CertificateRecord& record) {
    const std::string number = new_number(record.exporter());
    if (!submit(record.exporter(),
                replace(world, number, record.number(), record.importer(), record.weight_centicarats())))
      return true;
    tags_[number] = tags_.at(record.number());
    if (auto entry = entered_.extract(record.number())) entered_[number] = entry.mapped();
    return true;
  }

  std::mt19937_64 random_;
  bool has_unconnected_;
  std::uint64_t numbers_{};
  std::map<std::string, Tags> tags_;
  /// The weight of each lot, production and recorded certificate whose goods have not left the ledger again.
  std::map<std::string, std::int64_t> entered_;
};

TEST(OriginHistories, NeverLoseAnOriginOrCreateCarats) {
  std::set<std::string> accepted;
  for (unsigned seed = 1; seed <= kOriginHistories; ++seed) {
    OriginHistory history(4, seed);
    EXPECT_EQ(history.play(), "") << "seed " << seed;
    accepted.merge(history.accepted_events);
  }
  for (const char* event : {"cert.record", "cert.amend_record", "cert.void_record", "cert.contest", "receipt.record",
                            "cert.correct", "cert.replace", "cert.void", "tech.close", "receipt.withdraw"})
    EXPECT_TRUE(accepted.contains(event)) << event;
}

TEST(OriginHistories, TheCheckFailsUnderVersion3) {
  EXPECT_TRUE(OriginHistory(3, 1).play().starts_with("origins of "));
}

TEST(OriginHistories, TheCheckFailsIfADrawIsForgotten) {
  OriginHistory history(4, 1);
  ASSERT_EQ(history.play(), "");
  std::vector<v1::CertificateRecord> records = history.world.state().certificates();
  v1::CertificateRecord& most_drawn = *std::ranges::max_element(records, {}, &v1::CertificateRecord::drawn_centicarats);
  most_drawn.set_drawn_centicarats(most_drawn.drawn_centicarats() - 1);
  history.world.state().put(most_drawn);
  EXPECT_EQ(history.violation(), "carats: 1 too many");
}

}  // namespace
}  // namespace kimberlite::ledger
