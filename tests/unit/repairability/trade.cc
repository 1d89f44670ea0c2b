#include "tests/unit/repairability/trade.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <iterator>

namespace kimberlite::repairability {
namespace {

using Route = std::deque<Act>;

/// Stands for the holder of BW's production and purchase notes, which have no importer.
constexpr const char* kNoteHolder = "";

const std::vector<Route>& all_routes() {
  using enum Act;
  static const std::vector<Route> kRoutes{{kShipment, kReceipt},
                                          {kShipment, kArrival, kReceipt},
                                          {kShipment, kArrival, kAcknowledgement, kReceipt},
                                          {kShipment, kAcknowledgement},
                                          {kShipment, kReceipt, kSupplement},
                                          {kShipment, kArrival, kHold, kReceipt},
                                          {kShipment, kSeizure, kRelease, kReceipt},
                                          {kShipment, kHold, kSeizure, kForfeiture},
                                          {kShipment, kRefusal, kReturn, kReturnReceipt},
                                          {kShipment, kRefusal, kImporterCloses, kExporterCloses},
                                          {kShipment, kLoss, kExporterCloses, kImporterCloses},
                                          {kShipment, kLoss, kArrival, kReceipt},
                                          {kVoiding}};
  return kRoutes;
}

bool passes(const Route& route, Act act) {
  return std::ranges::count(route, act) > 0;
}

bool is_hub(const std::string& party) {
  return party == "EC" || party == "IN" || party == "AE";
}

}  // namespace

Trade::Trade(std::uint64_t seed, Act focus, bool is_simple, bool keeps_stock, Mixing mixing)
    : random_(seed), focus_(focus), is_simple_(is_simple), keeps_stock_(keeps_stock), mixing_(mixing) {
  for (const char* kind : {"mine", "buyer"}) at_once_.push_back(licence(kind));
}

std::string Trade::new_id(const std::string& prefix) {
  return absl::StrCat(prefix, "-", ++serial_);
}

Fact Trade::licence(const std::string& kind) {
  Fact fact{.act = Act::kLicence,
            .id = new_id("BW-L"),
            .day = today_,
            .until_day = today_ + 1000,
            .exporter = "BW",
            .buyer = "BW-TRADER-01",
            .kind = kind,
            .area = "BW-NORTH"};
  licences_[kind].push_back(fact.id);
  return fact;
}

// Takes goods from up to two of the holder's items.
void Trade::take_goods(Fact& fact, const std::string& holder) {
  constexpr std::int64_t kSmallestSource = 1000;
  std::vector<std::string> held;
  for (const std::string& id : parcels_.ids()) {
    const Item& item = parcels_.items().at(id);
    if (item.first.importer == holder && item.left() >= kSmallestSource) held.push_back(id);
  }
  if (held.empty()) return;
  fact.weight = 0;
  fact.origins.clear();
  for (int count = 1 + random_.below(2); count > 0; --count) {
    const bool follows = fact.draws.empty() && std::ranges::count(held, followed_) > 0;
    const Item& source = parcels_.items().at(follows ? followed_ : random_.pick_recent(held));
    const bool mixes = !fact.draws.empty() && fact.origins != source.first.origins;
    if (fact.draws.contains(source.first.id) || (mixes && is_simple_)) continue;
    const std::int64_t weight = source.left() / (1 + random_.below(4));
    fact.draws[source.first.id] = weight;
    fact.weight += weight;
    fact.origins.insert(source.first.origins.begin(), source.first.origins.end());
    if (follows && fact.act != Act::kWriteOff && random_.one_in(2)) followed_ = fact.id;
  }
}

void Trade::mix_in_imports(Fact& fact) {
  const std::int64_t mined = fact.weight;
  take_goods(fact, fact.exporter);
  if (fact.draws.empty()) return;
  fact.mined = mined;
  fact.mined_in = fact.exporter;
  fact.weight += mined;
  fact.origins.insert(fact.exporter);
  fact.is_allocated = random_.one_in(2);
}

Fact Trade::mine_record() {
  const std::string kind = random_.one_in(2) ? "mine" : "buyer";
  std::vector<std::string>& licences = licences_[kind];
  if (random_.one_in(4)) return licence(kind);
  if (licences.size() > 1 && random_.one_in(4)) {
    Fact fact = parcels_.items().at(licences.front()).first;
    fact.act = Act::kRevocation;
    licences.erase(licences.begin());
    return fact;
  }
  Fact fact{.id = new_id("BW-N"),
            .day = today_,
            .exporter = "BW",
            .buyer = "BW-TRADER-01",
            .weight = 50'000 + random_.below(50'000),
            .origins = {"BW"}};
  if (kind == "buyer") take_goods(fact, kNoteHolder);
  fact.act = fact.draws.empty() ? Act::kProduction : Act::kPurchase;
  fact.licence = random_.pick(licences_[fact.draws.empty() ? "mine" : "buyer"]);
  return fact;
}

Fact Trade::lot_of(const Fact& goods) {
  Fact fact{.act = Act::kLot,
            .id = new_id("ADDED"),
            .day = today_,
            .importer = goods.importer,
            .weight = goods.weight,
            .origins = goods.origins};
  today_ += kMotionDays;
  return fact;
}

Fact Trade::write_off() {
  Fact fact{.act = Act::kWriteOff,
            .day = today_,
            .exporter = random_.pick<std::string>({"EC", "IN", "AE"}),
            .kind = random_.pick<std::string>({"POLISHED", "POLISHED", "LOST_IN_PROCESSING", "LOST_OR_STOLEN"})};
  if (const auto followed = parcels_.items().find(followed_);
      followed != parcels_.items().end() && is_hub(followed->second.first.importer))
    fact.exporter = followed->second.first.importer;
  fact.id = new_id(fact.exporter + "-W");
  fact.seller = fact.exporter + "-TRADER-01";
  take_goods(fact, fact.exporter);
  return fact.draws.empty() ? certificate() : fact;
}

void Trade::choose_parties(Fact& fact) {
  std::vector<std::string> exporters{"BW", "BW", "GH", "EC", "EC", "IN", "AE"};
  std::vector<std::string> importers{"EC", "IN", "AE"};
  if (!is_simple_) exporters.insert(exporters.end(), {kJoiner, kJoiner, "NA"});
  fact.exporter = random_.pick(exporters);
  if (const auto followed = parcels_.items().find(followed_);
      followed != parcels_.items().end() && followed->second.left() > 0 && !random_.one_in(3))
    fact.exporter = is_hub(followed->second.first.importer) || followed->second.first.act == Act::kLot
                        ? followed->second.first.importer
                        : "BW";
  if (!is_simple_ && parcels_.is_connected(fact.exporter)) importers.emplace_back(random_.one_in(3) ? "NA" : kJoiner);
  std::erase(importers, fact.exporter);
  fact.importer = random_.pick(importers);
  // An office can confuse two shipments between the same parties.
  if (followed_.empty() && !previous_.id.empty() && random_.one_in(2)) {
    fact.exporter = previous_.exporter;
    fact.importer = previous_.importer;
  }
}

void Trade::choose_route(const Fact& fact) {
  const bool has_both_sides = fact.act == Act::kIssue && is_hub(fact.importer);
  std::vector<Route> possible;
  std::vector<Route> focused;
  for (Route route : all_routes()) {
    if (!has_both_sides && passes(route, Act::kExporterCloses)) continue;
    if (fact.buyer.empty() && passes(route, Act::kAcknowledgement)) continue;
    if (fact.act == Act::kRecord) {
      if (passes(route, Act::kLoss) || passes(route, Act::kVoiding)) continue;
      std::erase_if(route, [](Act act) { return act == Act::kShipment || act == Act::kArrival; });
    }
    if (fact.exporter == "GH") route.push_front(Act::kApproval);
    possible.push_back(route);
    if (passes(route, followed_.empty() ? focus_ : Act::kReceipt)) focused.push_back(route);
  }
  routes_[fact.id] = random_.pick(focused.empty() || random_.one_in(3) ? possible : focused);
}

Fact Trade::certificate() {
  Fact fact{.act = Act::kIssue,
            .day = today_,
            .until_day = today_ + 50,
            .weight = 20'000 + random_.below(60'000),
            .value = 1'000'000 + random_.below(9'000'000),
            .parcels = 2 + random_.below(3U),
            .kind = "710231"};
  choose_parties(fact);
  fact.id = new_id(fact.exporter);
  fact.seal = absl::StrCat("S", serial_);
  fact.technical = absl::StrCat(fact.importer, "-T", fact.id.substr(4));
  fact.origins = {fact.exporter};
  if (is_hub(fact.importer)) fact.buyer = fact.importer + "-TRADER-01";
  if (!parcels_.is_connected(fact.exporter)) {
    fact.act = Act::kRecord;
    fact.id += "-" + fact.importer;
    fact.day -= 3;
    if (random_.one_in(2)) fact.origins.insert(random_.one_in(2) ? "RU" : "unknown");
  } else {
    fact.seller = fact.exporter + "-TRADER-01";
    if (fact.exporter != "GH" && (fact.exporter != "EC" || random_.one_in(2)))
      take_goods(fact, fact.exporter == "BW" ? kNoteHolder : fact.exporter);
    if (fact.exporter == "BW") {
      if (fact.draws.empty()) return mine_record();
      at_once_.push_back(fact);
      at_once_.back().act = Act::kExportNote;
      fact.draws.clear();
    }
    if (fact.draws.empty()) {
      fact.area = fact.exporter + "-NORTH";
      if (mixing_ != Mixing::kNever && random_.below(4) < (mixing_ == Mixing::kOften ? 3 : 1)) mix_in_imports(fact);
    }
  }
  choose_route(fact);
  previous_ = fact;
  return fact;
}

Fact Trade::step_of(const std::string& id) {
  const Item& item = parcels_.items().at(id);
  Route& route = routes_.at(id);
  if (passes(route, Act::kShipment) && today_ > item.first.until_day) route = {Act::kExpiry};
  Fact fact = item.first;
  fact.act = route.front();
  fact.day = today_;
  fact.on_paper = !parcels_.is_connected(fact.importer);
  route.pop_front();
  if (fact.act == Act::kHold && keeps_stock_) fact.measured = fact.weight;
  if (fact.act == Act::kReceipt && passes(route, Act::kSupplement)) {
    fact.weight /= 2;
    fact.value /= 2;
    fact.parcels = 1;
  } else if (fact.act == Act::kSupplement) {
    fact.weight -= item.receipt.weight;
    fact.value -= item.receipt.value;
    fact.parcels -= item.receipt.parcels;
  } else if (fact.act == Act::kReceipt && random_.one_in(4)) {
    fact.value += 500;  // The importer values the goods differently.
  }
  if (route.empty()) routes_.erase(id);
  return fact;
}

Fact Trade::choose() {
  if (!at_once_.empty()) {
    Fact fact = at_once_.front();
    at_once_.pop_front();
    return fact;
  }
  if (random_.one_in(2)) ++today_;
  if (focus_ == Act::kWriteOff ? random_.one_in(4) : keeps_stock_ && random_.one_in(followed_.empty() ? 20 : 6))
    return write_off();
  if (focus_ == Act::kLot && followed_.empty() && random_.one_in(4))
    return lot_of({.importer = random_.pick<std::string>({"EC", "IN", "AE"}), .weight = 100'000, .origins = {"NA"}});
  const bool is_about_mines =
      (focus_ >= Act::kLicence && focus_ < Act::kIssue) || focus_ == Act::kRevocation || focus_ == Act::kExportNote;
  if (random_.one_in(is_about_mines ? 3 : 12)) return mine_record();
  if (routes_.contains(followed_) && random_.one_in(2)) return step_of(followed_);
  if (routes_.empty() || random_.one_in(routes_.size() < 3 ? 2 : 5)) return certificate();
  return step_of(std::string(std::next(routes_.begin(), random_.below(std::ssize(routes_)))->first));
}

Fact Trade::next() {
  Fact fact = choose();
  parcels_.apply(fact);
  return fact;
}

Fact Trade::declare(const Fact& goods) {
  Fact fact = lot_of(goods);
  parcels_.apply(fact);
  return fact;
}

Fact Trade::connect() {
  Fact fact{.act = Act::kConnection, .id = kJoiner, .day = today_};
  today_ += kMotionDays;
  parcels_.apply(fact);
  return fact;
}

}  // namespace kimberlite::repairability
