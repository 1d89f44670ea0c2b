#include "tests/unit/oracle/carat_model.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <ranges>
#include <string_view>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/hostile_actor/event_tools.h"

namespace kimberlite::oracle {
namespace {

using boost::json::object;
using enum v1::CertificateState;

std::int64_t stated_weight(const object& event, const char* field = "carats") {
  std::string digits = "0" + text_at(event, field);
  std::erase(digits, '.');
  return std::stoll(digits);
}

std::string stated_or(const object& event, const char* field, const std::string& otherwise) {
  const std::string stated = text_at(event, field);
  return stated.empty() ? otherwise : stated;
}

bool has_flag(const object& event, const char* field) {
  return event.contains(field) && event.at(field).as_bool();
}

repairability::Draws stated_draws(const object& event, const char* list = "sources", const char* name = "number") {
  repairability::Draws draws;
  if (event.contains(list))
    for (const auto& source : event.at(list).as_array())
      draws[text_at(source.as_object(), name)] += stated_weight(source.as_object());
  return draws;
}

std::set<std::string> stated_origins(const object& event) {
  std::set<std::string> origins;
  if (event.contains("origins"))
    for (const auto& origin : event.at("origins").as_array()) origins.emplace(origin.as_string());
  if (const std::string origin = text_at(event, "origin"); !origin.empty()) origins.insert(origin);
  if (has_flag(event, "unknown_origin")) origins.insert("unknown");
  return origins;
}

std::string group_name(const std::set<std::string>& origins) {
  return origins.empty() ? "unknown" : absl::StrJoin(origins, " or ");
}

std::string calendar_quarter(const std::string& date) {
  constexpr std::string_view kQuarterOfMonth = "-111222333444";
  return date.substr(0, 4) + 'Q' + kQuarterOfMonth.at(std::stoul(date.substr(5, 2)));
}

bool covers_no_goods(v1::CertificateState state) {
  return state == CERTIFICATE_STATE_VOIDED || state == CERTIFICATE_STATE_EXPIRED || state == CERTIFICATE_STATE_REPLACED;
}

}  // namespace

CaratModel::CaratModel(const v1::Genesis& genesis) {
  for (const v1::GenesisLot& lot : genesis.lots()) {
    lots_[lot.lot()] = {lot.holder(), lot.weight_centicarats()};
    lot_origins_[lot.lot()] = {lot.origin()};
  }
}

bool CaratModel::Shipment::holds_sources() const {
  return !covers_no_goods(state) && state != CERTIFICATE_STATE_RETURNED;
}

bool CaratModel::Shipment::has_left() const {
  return !covers_no_goods(state) && state != CERTIFICATE_STATE_ISSUED && state != CERTIFICATE_STATE_PENDING_COAPPROVAL;
}

void CaratModel::apply(const repairability::AcceptedEnvelope& accepted, const test::World& world) {
  today_ = format_date(world.today());
  has_corrections_ =
      has_feature(test::record_or_empty<v1::NetworkRecord>(world).rules().number(), RulesFeature::kCorrections);
  object event = event_to_json(accepted.envelope->envelope().events(0));
  event["actor"] = accepted.envelope->envelope().participant();
  std::string id = text_at(event, "number");
  bool is_proposal = false;
  for (const auto& [key, value] : *accepted.changes) {
    const std::string name = key.substr(key.find('/') + 1);
    if (key.starts_with("certificate/") && !shipments_.contains(name)) id = name;
    if (!key.starts_with("correction/")) continue;
    if (proposals_.try_emplace(key, event).second) is_proposal = true;
    const auto correction = world.state().record<v1::CorrectionRecord>(key);
    if (correction.state() == v1::CORRECTION_STATE_APPLIED) take_effect(proposals_.at(key), correction.about(), world);
  }
  if (!is_proposal) take_effect(event, id, world);
}

void CaratModel::take_effect(const object& event, const std::string& id, const test::World& world) {
  const std::string action = text_at(event, "action");
  if (action == "stock.add") lots_[text_at(event, "lot")] = {text_at(event, "holder"), stated_weight(event)};
  if (action == "stock.add") lot_origins_[text_at(event, "lot")] = stated_origins(event);
  if (action == "stock.write_off") write_offs_[text_at(event, "id")] = stated_draws(event);
  if (action == "correct.write_off") write_offs_.erase(text_at(event, "id"));
  if (!world.state().contains("certificate/" + id)) return;

  Shipment& shipment = shipments_[id];
  if (action == "cert.replace") {
    Shipment& lost = shipments_.at(text_at(event, "replaces"));
    shipment = lost;
    lost.state = CERTIFICATE_STATE_REPLACED;
  }
  const std::int64_t former_weight = covers_no_goods(shipment.state) ? 0 : shipment.weight;
  shipment.state = world.state().certificate(id).state();
  restate(shipment, event);
  receive(shipment, event);

  if (action == "cert.contest" || action == "cert.attest") shipment.is_contested = action == "cert.contest";
  const bool is_correction = action.starts_with("correct.") || !text_at(event, "correction_cause").empty();
  if (shipment.is_recorded && is_correction &&
      !test::record_or_empty<v1::ParticipantRecord>(world, shipment.exporter).unconnected())
    shipment.trusted_weight = std::min(shipment.trusted_weight.value_or(former_weight), former_weight);
  if (action == "cert.attest" || shipment.trusted_weight >= shipment.weight) shipment.trusted_weight.reset();
}

void CaratModel::restate(Shipment& shipment, const object& event) const {
  const std::string action = text_at(event, "action");
  if (action == "cert.ship") shipment.date = stated_or(event, "ship_date", today_);
  if (action == "cert.issue" || action == "cert.record") {
    shipment.is_recorded = action == "cert.record";
    shipment.exporter = stated_or(event, "exporter", text_at(event, "actor"));
    shipment.importer = text_at(event, "actor");
  }
  if (action == "export.note") shipment.mined.notes = stated_draws(event, "sources", "note");
  // Only the events that state a certificate's details have goods lines.
  if (!event.contains("hs")) return;
  if (std::exchange(shipment.weight, stated_weight(event)) != stated_weight(event) && has_flag(event, "with_receipt"))
    set_total(shipment, shipment.weight);
  shipment.importer = stated_or(event, "importer", shipment.importer);
  shipment.date = stated_or(event, shipment.is_recorded ? "issue_date" : "ship_date", shipment.date);
  if (event.contains("sources")) shipment.draws = stated_draws(event);
  if (auto origins = stated_origins(event); !origins.empty()) shipment.origins = std::move(origins);
  if (action == "cert.issue" || action == "correct.certificate") restate_parts(shipment, event);
}

// These two events state both parts in full, so a missing field means that there is no such part.
void CaratModel::restate_parts(Shipment& shipment, const object& event) {
  if (event.contains("basis")) shipment.is_production = text_at(event, "basis") == "production";
  shipment.draws = stated_draws(event);
  shipment.is_allocated = has_flag(event, "allocated");
  shipment.mined.weight = stated_weight(event, "mined_carats");
  shipment.mined.origin = text_at(event, "mined_origin");
  shipment.mined.zone = text_at(event, "zone");
  if (event.contains("notes")) shipment.mined.notes = stated_draws(event, "notes", "note");
}

void CaratModel::receive(Shipment& shipment, const object& event) const {
  const std::string action = text_at(event, "action");
  const Delivery delivery{text_at(event, "id"), stated_or(event, "receipt_date", today_), stated_weight(event)};
  if (shipment.state != CERTIFICATE_STATE_CONFIRMED && shipment.state != CERTIFICATE_STATE_CONFIRMED_SHORT) {
    shipment.deliveries.clear();
    shipment.has_paper_receipt = false;
  } else if (action == "receipt.confirm" && shipment.has_paper_receipt) {
    shipment.has_paper_receipt = false;  // The importer adopts the receipt that the exporter recorded.
  } else if (action == "correct.undo" || action == "receipt.withdraw") {
    shipment.has_paper_receipt = true;  // The goods are still received, so this undid an adoption.
  } else if (action == "receipt.confirm" && !shipment.deliveries.empty() && !has_corrections_) {
    // Under the older rules, an office's check of a trader's receipt leaves the later deliveries in their quarters.
    shipment.deliveries.front().date = delivery.date;
    set_total(shipment, delivery.weight);
  } else if (action == "receipt.confirm" || action == "receipt.acknowledge" || action == "receipt.record") {
    shipment.deliveries = {delivery};
    shipment.has_paper_receipt = action == "receipt.record";
  } else if (action == "receipt.supplement") {
    shipment.deliveries.push_back(delivery);
  } else if (action == "correct.receipt") {
    correct_receipt(shipment, event);
  }
}

void CaratModel::correct_receipt(Shipment& shipment, const object& event) {
  std::vector<Delivery>& deliveries = shipment.deliveries;
  const std::string id = text_at(event, "supplement");
  if (std::ranges::count(deliveries, id, &Delivery::id) == 0) deliveries.push_back({.id = id});
  const auto delivery = std::ranges::find(deliveries, id, &Delivery::id);
  delivery->date = stated_or(event, "receipt_date", delivery->date);
  if (id.empty()) return set_total(shipment, stated_weight(event));
  const std::int64_t weight = has_flag(event, "cancel") ? 0 : stated_weight(event);
  if (has_flag(event, "keep_totals")) deliveries.front().weight += delivery->weight - weight;
  delivery->weight = weight;
  if (weight == 0) deliveries.erase(delivery);
}

// The first delivery takes the difference. It absorbs a later one that would leave nothing for it.
void CaratModel::set_total(Shipment& shipment, std::int64_t total) {
  for (Delivery& later : shipment.deliveries | std::views::drop(1)) {
    if (later.weight >= total) later.weight = 0;
    total -= later.weight;
  }
  shipment.deliveries.at(0).weight = total;
}

std::map<std::string, Pile> CaratModel::stock() const {
  std::map<std::string, Pile> piles = lots_;
  for (const auto& [id, shipment] : shipments_) {
    if (shipment.has_paper_receipt) continue;
    Pile& pile = piles[id] = {shipment.importer};
    // All goods arrive frozen, and those that the exporter is taken to vouch for are then released.
    for (const Delivery& delivery : shipment.deliveries) pile.frozen += delivery.weight;
    if (!shipment.is_contested) pile.free = std::min(pile.frozen, shipment.trusted_weight.value_or(pile.frozen));
    pile.frozen -= pile.free;
  }
  const auto take = [&](const repairability::Draws& draws) {
    for (const auto& [source, weight] : draws) {
      Pile& pile = piles.at(source);
      pile.free -= weight;
      if (pile.free < 0) pile.frozen += std::exchange(pile.free, 0);
    }
  };
  for (const auto& [id, shipment] : shipments_)
    if (shipment.holds_sources()) take(shipment.draws);
  for (const auto& [id, draws] : write_offs_) take(draws);
  std::erase_if(piles, [](const auto& entry) { return entry.second.free == 0 && entry.second.frozen == 0; });
  return piles;
}

std::map<std::string, std::int64_t> CaratModel::flows() const {
  std::map<std::string, std::int64_t> totals;
  for (const auto& [id, goods] : shipments_) {
    if (!goods.has_left()) continue;
    totals[absl::StrCat(goods.exporter, " export ", calendar_quarter(goods.date), " ", goods.importer)] += goods.weight;
    for (const auto& [name, date, weight] : goods.deliveries)
      if (weight != 0)
        totals[absl::StrCat(goods.importer, " import ", calendar_quarter(date), " ", goods.exporter)] += weight;
  }
  return totals;
}

std::map<std::string, std::int64_t> CaratModel::mined_exports() const {
  std::map<std::string, std::int64_t> totals;
  for (const auto& [id, goods] : shipments_) {
    if (!goods.is_production || !goods.has_left()) continue;
    std::int64_t& total = totals[absl::StrCat(goods.exporter, " ", goods.importer, " ", goods.date.substr(0, 7))];
    total += goods.weight;
    for (const auto& [source, weight] : goods.draws) total -= weight;
  }
  return totals;
}

std::map<std::string, MinedPart> CaratModel::mined_parts() const {
  std::map<std::string, MinedPart> parts;
  for (const auto& [id, goods] : shipments_)
    if (goods.mined.weight != 0 && goods.holds_sources()) parts[id] = goods.mined;
  return parts;
}

bool CaratModel::has_mixed_goods(const std::string& id) const {
  const auto goods = shipments_.find(id);
  return goods != shipments_.end() &&
         (goods->second.mined.weight != 0 ||
          std::ranges::any_of(goods->second.draws, [&](const auto& draw) { return has_mixed_goods(draw.first); }));
}

std::int64_t CaratModel::used_weight(const std::string& id) const {
  std::int64_t used = 0;
  for (const auto& [other, goods] : shipments_)
    if (goods.holds_sources() && goods.draws.contains(id)) used += goods.draws.at(id);
  for (const auto& [other, draws] : write_offs_)
    if (draws.contains(id)) used += draws.at(id);
  return used;
}

// Adds what `weight` of the record's goods consist of. An importer can pass on more than was declared, so `taken` can
// exceed the record's weight. Such carats, and those of allocated sources, can be of any of the record's origins.
void CaratModel::add_blend(const std::string& id, double weight, std::int64_t taken, Blend& blend) const {
  if (lot_origins_.contains(id)) {
    blend[group_name(lot_origins_.at(id))] += weight;
    return;
  }
  const Shipment& goods = shipments_.at(id);
  std::int64_t declared = goods.mined.weight;
  for (const auto& [source, drawn] : goods.draws) declared += drawn;
  std::int64_t untracked = std::max({goods.weight, declared, taken});
  const double scale = weight / static_cast<double>(untracked);
  const auto track = [&](std::int64_t part) {
    untracked -= part;
    return scale * static_cast<double>(part);
  };
  if (goods.mined.weight != 0) blend[goods.mined.origin] += track(goods.mined.weight);
  if (!goods.is_allocated)
    for (const auto& [source, drawn] : goods.draws)
      add_blend(source, track(drawn), std::max(drawn, used_weight(source)), blend);
  if (untracked != 0) blend[group_name(goods.origins)] += track(untracked);
}

std::map<std::string, Blend> CaratModel::mixed_blends() const {
  std::map<std::string, Blend> blends;
  for (const auto& [id, goods] : shipments_)
    if (goods.holds_sources() && has_mixed_goods(id)) add_blend(id, static_cast<double>(goods.weight), 0, blends[id]);
  return blends;
}

std::map<std::string, Blend> CaratModel::shipped_blends() const {
  std::map<std::string, Blend> blends;
  for (const auto& [id, goods] : shipments_)
    if (goods.has_left())
      add_blend(id, static_cast<double>(goods.weight), 0,
                blends[absl::StrCat(calendar_quarter(goods.date), " ", goods.exporter, " ", goods.importer)]);
  return blends;
}

void CaratModel::note_situations(std::set<std::string>& reached) const {
  for (const auto& [id, shipment] : shipments_) {
    if (shipment.mined.weight != 0) {
      reached.insert(shipment.is_allocated ? "mixed with allocated sources" : "mixed with named sources");
      if (!shipment.mined.notes.empty()) reached.insert("mixed with an export note");
    } else if (has_mixed_goods(id)) {
      reached.insert("re-export of mixed production");
    }
    if (shipment.deliveries.empty()) continue;
    const std::string quarter = calendar_quarter(shipment.deliveries.front().date);
    if (quarter != calendar_quarter(shipment.date)) reached.insert("receipt in a later quarter");
    if (quarter != calendar_quarter(shipment.deliveries.back().date)) reached.insert("delivery in a later quarter");
    if (shipment.is_contested) reached.insert("contested stock");
    if (shipment.trusted_weight && !shipment.is_contested) reached.insert("unattested stock");
  }
}

}  // namespace kimberlite::oracle
