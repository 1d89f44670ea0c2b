#include "tests/unit/repairability/parcels.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>

namespace kimberlite::repairability {
namespace {

std::string list_of(const Draws& draws) {
  return absl::StrJoin(draws, " ", absl::PairFormatter(":"));
}

Description describe_certificate(const Item& item) {
  const Fact& paper = item.first;
  const Fact* shipment = paper.act == Act::kRecord ? &paper : item.step(Act::kShipment);
  const Fact* notes = item.state == "RETURNED" ? nullptr : item.step(Act::kExportNote);
  // A receipt supersedes the figures of the trader and of a hold, and one side's offer to close.
  const auto open_step = [&](Act act) { return item.receipt.weight == 0 ? item.step(act) : nullptr; };
  const Fact* acknowledgement = open_step(Act::kAcknowledgement);
  const Fact* hold = open_step(Act::kHold);
  const Fact* sent_back = item.step(Act::kReturn);
  const Fact& receipt = item.receipt;
  return {{"state", item.state},
          {"paper", absl::StrCat(paper.exporter, " ", paper.seller, " to ", paper.importer, ", weight ", paper.weight,
                                 ", value ", paper.value, ", parcels ", paper.parcels, ", HS ", paper.kind, ", zone ",
                                 paper.area, ", days ", paper.day, "-", paper.until_day, ", document ",
                                 std::string(1, paper.document))},
          {"buyer", paper.buyer},
          {"origins", absl::StrJoin(paper.origins, " ")},
          {"sources", absl::StrCat(list_of(paper.draws), paper.is_allocated ? " allocated" : "", ", mined ",
                                   paper.mined, " ", paper.mined_in)},
          {"notes", notes == nullptr ? "" : list_of(notes->draws)},
          {"shipment", shipment == nullptr ? "" : absl::StrCat(shipment->day, " ", shipment->seal)},
          {"acknowledgement", acknowledgement == nullptr ? "" : absl::StrCat(acknowledgement->weight)},
          {"measurement", absl::StrCat(hold == nullptr ? 0 : hold->measured)},
          {"receipt", absl::StrCat(receipt.weight, " ", receipt.value, " ", receipt.parcels, " ", receipt.day,
                                   receipt.on_paper ? " on paper" : "")},
          {"technical", sent_back == nullptr ? "" : sent_back->technical},
          {"closing", absl::StrCat(open_step(Act::kExporterCloses) == nullptr ? "" : "exporter ",
                                   open_step(Act::kImporterCloses) == nullptr ? "" : "importer")}};
}

void receive(Item& item, const Fact& fact) {
  if (fact.act == Act::kSupplement) {
    item.receipt.weight += fact.weight;
    item.receipt.value += fact.value;
    item.receipt.parcels += fact.parcels;
  } else {
    item.receipt = fact;
  }
  item.state = item.receipt.weight < item.first.weight ? "CONFIRMED_SHORT" : "CONFIRMED";
}

}  // namespace

const Fact* Item::step(Act act) const {
  const auto found = std::ranges::find(steps, act, &Fact::act);
  return found == steps.end() ? nullptr : &*found;
}

std::int64_t Item::left() const {
  if (first.act == Act::kWriteOff) return 0;
  if (!is_certificate()) return first.weight - taken;
  // A government declares what it received before it connected as opening stock.
  return receipt.on_paper ? 0 : receipt.weight - taken;
}

Description describe(const Item& item) {
  if (item.state.empty() || item.state == "VOIDED" || item.state == "EXPIRED") return {};
  if (item.is_certificate()) return describe_certificate(item);
  const Fact& fact = item.first;
  if (fact.act == Act::kLot)
    return {{"weight", absl::StrCat(fact.weight)}, {"origins", absl::StrJoin(fact.origins, " ")}};
  if (fact.act == Act::kWriteOff)
    return {{"paper", absl::StrCat(fact.kind, " ", fact.seller, " ", fact.weight, " ", fact.day)},
            {"origins", absl::StrJoin(fact.origins, " ")},
            {"sources", list_of(fact.draws)}};
  if (fact.act == Act::kLicence)
    return {{"state", item.state},
            {"paper", absl::StrCat(fact.kind, " ", fact.buyer, " ", fact.area, " ", fact.until_day)}};
  return {
      {"state", item.state},
      {"paper", absl::StrCat(fact.licence, " ", fact.buyer, " ", fact.weight, " ",
                             fact.act == Act::kProduction ? absl::StrCat(fact.day) : std::string(1, fact.document))},
      {"sources", list_of(fact.draws)}};
}

Parcels::Parcels() {
  // The producers BW and GH use their lots only to mix them with their production.
  for (const char* holder : {"EC", "IN", "AE", "BW", "GH"})
    for (const char* origin : {"BW", "ZA"})
      create({.act = Act::kLot,
              .id = absl::StrCat("OPEN-", holder, "-", origin),
              .importer = holder,
              .weight = 200'000,
              .origins = {origin}});
}

bool Parcels::is_connected(const std::string& party) const {
  return party == kJoiner ? has_joined_ : party != "NA";
}

void Parcels::take(const Draws& draws, int times) {
  for (const auto& [source, weight] : draws) items_.at(source).taken += times * weight;
}

void Parcels::create(const Fact& fact) {
  Item item{.first = fact, .state = "VALID"};
  if (fact.act == Act::kIssue) item.state = fact.exporter == "GH" ? "PENDING_COAPPROVAL" : "ISSUED";
  if (fact.act == Act::kRecord) item.state = "ARRIVED";
  take(fact.draws, 1);
  items_.emplace(fact.id, item);
  ids_.push_back(fact.id);
}

void Parcels::apply(const Fact& fact) {
  static const std::map<Act, std::string> kStateAfter{
      {Act::kRevocation, "REVOKED"}, {Act::kApproval, "ISSUED"},  {Act::kShipment, "SHIPPED"},
      {Act::kArrival, "ARRIVED"},    {Act::kHold, "HELD"},        {Act::kRefusal, "REFUSED"},
      {Act::kSeizure, "SEIZED"},     {Act::kRelease, "ARRIVED"},  {Act::kForfeiture, "FORFEITED"},
      {Act::kLoss, "LOST"},          {Act::kReturn, "RETURNING"}, {Act::kReturnReceipt, "RETURNED"},
      {Act::kVoiding, "VOIDED"},     {Act::kExpiry, "EXPIRED"}};
  if (fact.act == Act::kConnection) {
    has_joined_ = true;
    return;
  }
  if (fact.act <= Act::kRecord) return create(fact);
  Item& item = items_.at(fact.id);
  item.steps.push_back(fact);
  if (kStateAfter.contains(fact.act)) item.state = kStateAfter.at(fact.act);
  if (item.step(Act::kExporterCloses) != nullptr && item.step(Act::kImporterCloses) != nullptr)
    item.state = "CLOSED_BY_REVIEW";
  if (fact.act == Act::kExportNote) take(fact.draws, 1);
  // In AE, the trader's word suffices.
  if (fact.act == Act::kReceipt || fact.act == Act::kSupplement ||
      (fact.act == Act::kAcknowledgement && fact.importer == "AE"))
    receive(item, fact);
  if (fact.act == Act::kVoiding || fact.act == Act::kExpiry || fact.act == Act::kReturnReceipt) {
    take(item.first.draws, -1);
    if (const Fact* notes = item.step(Act::kExportNote)) take(notes->draws, -1);
  }
}

}  // namespace kimberlite::repairability
