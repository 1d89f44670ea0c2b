#include "tests/unit/repairability/mistakes.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdint>
#include <utility>

namespace kimberlite::repairability {
namespace {

using Falsify = std::function<bool(Fact&, const Fact&)>;
using Condition = std::function<bool(const Fact&)>;

struct WrongField {
  const char* name;
  Falsify falsify;
  bool needs_version_4{};
};

Falsify always(std::function<void(Fact&)> change) {
  return [change = std::move(change)](Fact& fact, const Fact&) {
    change(fact);
    return true;
  };
}

Falsify set_text(std::string Fact::* field, const char* text) {
  return [=](Fact& fact, const Fact&) { return std::exchange(fact.*field, text) != text; };
}

Falsify other_trader(std::string Fact::* field) {
  return [=](Fact& fact, const Fact&) {
    return !(fact.*field).empty() && std::exchange((fact.*field).back(), '2') != '2';
  };
}

Falsify scale_weight(int percent) {
  return always([=](Fact& fact) {
    const bool has_sources = fact.act <= Act::kRecord && !fact.draws.empty();
    const std::int64_t change = (has_sources ? fact.draws.begin()->second : fact.weight) * (percent - 100) / 100;
    if (has_sources) fact.draws.begin()->second += change;
    fact.weight += change;
  });
}

bool swap_source(Fact& fact, const Fact& other) {
  if (fact.draws.empty() || fact.draws.contains(other.id) || other.act == Act::kLicence) return false;
  const bool is_note = other.act == Act::kProduction || other.act == Act::kPurchase;
  if (fact.act == Act::kIssue || fact.act == Act::kWriteOff ? other.importer != fact.exporter : !is_note) return false;
  const std::int64_t weight = fact.draws.begin()->second;
  fact.draws.erase(fact.draws.begin());
  fact.draws[other.id] = weight;
  return true;
}

bool shift_draws(Fact& fact, const Fact& /*other*/) {
  if (fact.draws.size() < 2) return false;
  const std::int64_t moved = fact.draws.begin()->second / 2;
  fact.draws.begin()->second -= moved;
  fact.draws.rbegin()->second += moved;
  return true;
}

bool swap_licence(Fact& fact, const Fact& other) {
  return other.act == Act::kLicence && std::exchange(fact.licence, other.id) != other.id;
}

Falsify redirect(const char* importer, const char* buyer) {
  return [=](Fact& fact, const Fact&) {
    fact.buyer = buyer;
    return std::exchange(fact.importer, importer) != importer;
  };
}

/// Keeps the weight, and moves a part of the smaller of the first draw and the mined part from one to the other.
Falsify shift_to_imported(int percent) {
  return always([=](Fact& fact) {
    const std::int64_t moved = std::min(fact.mined, fact.draws.begin()->second) * percent / 100;
    fact.draws.begin()->second += moved;
    fact.mined -= moved;
  });
}

void hide_imported_part(Fact& fact) {
  fact.draws.clear();
  fact.origins = {fact.exporter};
  fact.mined = 0;
  fact.mined_in.clear();
  fact.is_allocated = false;
}

bool invent_imported_part(Fact& fact, const Fact& other) {
  if (!fact.draws.empty() || other.act != Act::kLot || other.importer != fact.exporter) return false;
  fact.draws[other.id] = fact.weight / 4;
  fact.mined = fact.weight - fact.draws[other.id];
  fact.mined_in = fact.exporter;
  return true;
}

void add_wrong_parts(std::vector<Mistake>& mistakes) {
  const auto add = [&](const char* name, Falsify falsify, bool needs_version_6 = true) {
    mistakes.push_back({name, Slip::kWrongField, Act::kIssue, std::move(falsify), true, true, needs_version_6, true});
  };
  const auto if_mixed = [](Falsify falsify) {
    return [falsify = std::move(falsify)](Fact& fact, const Fact& other) {
      return fact.is_mixed() && falsify(fact, other);
    };
  };
  // Version 5 accepts no other entry for such goods.
  add("mixed production: entered as all mined", if_mixed(always(hide_imported_part)), false);
  add("mixed production: higher imported part", if_mixed(shift_to_imported(50)));
  add("mixed production: lower imported part", if_mixed(shift_to_imported(-50)));
  add("mixed production: higher imported and total weight", if_mixed(scale_weight(105)));
  add("mixed production: lower imported and total weight", if_mixed(scale_weight(40)));
  add("mixed production: source", if_mixed(swap_source));
  add("production: entered as mixed", invent_imported_part);
}

void add_wrong_fields(std::vector<Mistake>& mistakes) {
  const auto add = [&](const char* subject, Act act, const std::vector<WrongField>& fields, const Condition& suits = {},
                       bool is_paper = false) {
    for (const WrongField& field : fields)
      mistakes.push_back(
          {absl::StrCat(subject, ": ", field.name), Slip::kWrongField, act,
           [=](Fact& fact, const Fact& other) { return (!suits || suits(fact)) && field.falsify(fact, other); },
           is_paper || field.needs_version_4, act <= Act::kWriteOff || act == Act::kHold});
  };
  const WrongField tenfold{"tenfold weight", scale_weight(1000)};
  const WrongField higher{"higher weight", scale_weight(105)};
  const WrongField lower{"lower weight", scale_weight(40)};
  const WrongField value{"value", always([](Fact& fact) { fact.value *= 100; })};
  const WrongField parcels{"parcels", always([](Fact& fact) { fact.parcels = fact.parcels == 3 ? 1 : 3; })};
  const WrongField date{"date", always([](Fact& fact) { fact.day -= 5; })};
  const WrongField step_date{"date", always([](Fact& fact) { --fact.day; }), true};
  const WrongField expiry{"expiry date", always([](Fact& fact) { fact.until_day = fact.day + 1; })};
  const WrongField code{"HS code", set_text(&Fact::kind, "710221")};
  const WrongField area{"area", set_text(&Fact::area, "BW-SOUTH")};
  const WrongField seal{"seal", set_text(&Fact::seal, "S0")};
  const WrongField buyer{"importing trader", other_trader(&Fact::buyer)};
  const WrongField document{"document", always([](Fact& fact) { fact.document = 'b'; })};
  const WrongField source{"source", swap_source};
  const WrongField shares{"shares of the sources", shift_draws};
  const WrongField licence{"licence", swap_licence};
  const WrongField origin{"origin", always([](Fact& fact) { fact.origins = {"GL"}; })};

  add("licence", Act::kLicence, {{"kind", set_text(&Fact::kind, "exporter")}, {"holder", buyer.falsify}, area, expiry});
  add("production note", Act::kProduction, {tenfold, lower, date, licence});
  add("purchase note", Act::kPurchase, {higher, lower, source, shares, licence, document});
  add("export note", Act::kExportNote, {source, shares});
  add("certificate", Act::kIssue,
      {parcels,
       date,
       expiry,
       code,
       buyer,
       document,
       {"no importing trader", set_text(&Fact::buyer, "")},
       {"exporting trader", other_trader(&Fact::seller)},
       {"importer", redirect("ZA", "ZA-TRADER-01")},
       {"unconnected importer", redirect(kJoiner, ""), true}});
  add("production", Act::kIssue, {tenfold, higher, lower, value, area, origin},
      [](const Fact& fact) { return fact.draws.empty(); });
  add("re-export", Act::kIssue, {higher, lower, value, source, shares},
      [](const Fact& fact) { return fact.own_weight() == 0; });
  add("record", Act::kRecord,
      {tenfold,
       lower,
       value,
       parcels,
       date,
       expiry,
       code,
       seal,
       buyer,
       document,
       origin,
       {"omitted origin", [](Fact& fact, const Fact&) { return fact.origins.erase("RU") > 0; }},
       {"unknown origin", [](Fact& fact, const Fact&) { return fact.origins.insert("unknown").second; }},
       {"number", always([](Fact& fact) { fact.id = mistyped(fact.id); })},
       {"exporter", always([](Fact& fact) { fact.id.replace(0, 2, "RU"); })}},
      {}, true);
  add("shipment", Act::kShipment, {step_date, seal});
  add("acknowledgement", Act::kAcknowledgement, {tenfold, lower, parcels});
  add("receipt", Act::kReceipt, {higher, lower, value, parcels, step_date},
      [](const Fact& fact) { return !fact.on_paper; });
  add("recorded receipt", Act::kReceipt, {lower, value, parcels, step_date}, &Fact::on_paper, true);
  add("hold", Act::kHold, {{"measurement", always([](Fact& fact) { fact.measured *= 10; })}});
  add("write-off", Act::kWriteOff, {higher, lower, source, date, {"kind", set_text(&Fact::kind, "SEIZED")}});
  add("added stock", Act::kLot, {tenfold, lower, origin});
  for (const WrongField& field : {tenfold, lower, origin})
    mistakes.push_back({absl::StrCat("opening stock: ", field.name), Slip::kOpeningStock, Act::kLot, field.falsify});
  add("supplement", Act::kSupplement, {lower, value, parcels});
  add("return", Act::kReturn, {{"number", always([](Fact& fact) { fact.technical[4] = '9'; })}});
}

std::vector<Mistake> list_mistakes() {
  using enum Act;
  using Named = std::vector<std::pair<const char*, Act>>;
  std::vector<Mistake> mistakes;
  add_wrong_fields(mistakes);
  for (const auto& [name, act] : Named{{"revocation", kRevocation},
                                       {"shipment", kShipment},
                                       {"arrival", kArrival},
                                       {"acknowledgement", kAcknowledgement},
                                       {"hold", kHold},
                                       {"receipt", kReceipt},
                                       {"supplement", kSupplement},
                                       {"refusal", kRefusal},
                                       {"seizure", kSeizure},
                                       {"release", kRelease},
                                       {"forfeiture", kForfeiture},
                                       {"loss", kLoss},
                                       {"return", kReturn},
                                       {"return receipt", kReturnReceipt},
                                       {"exporter's closing", kExporterCloses},
                                       {"importer's closing", kImporterCloses},
                                       {"voiding", kVoiding}}) {
    mistakes.push_back({absl::StrCat(name, ": wrong record"), Slip::kWrongRecord, act});
    mistakes.push_back({absl::StrCat(name, ": wrong event"), Slip::kWrongEvent, act});
  }
  mistakes.push_back({"withdrawal of a receipt: wrong event", Slip::kWrongEvent, kWithdrawal});
  mistakes.push_back({"voiding of a record: wrong event", Slip::kWrongEvent, kCancellation, {}, true});
  for (const auto& [name, act] : Named{{"licence", kLicence},
                                       {"production note", kProduction},
                                       {"purchase note", kPurchase},
                                       {"certificate", kIssue},
                                       {"record", kRecord}})
    mistakes.push_back({absl::StrCat(name, ": duplicate"), Slip::kDuplicate, act, {}, act == kRecord});
  // An omitted shipment leads to a mistaken expiry.
  for (const auto& [name, act] : Named{{"shipment", kShipment}, {"receipt", kReceipt}, {"record", kRecord}})
    mistakes.push_back({absl::StrCat(name, ": omitted"), Slip::kOmission, act, {}, act == kRecord});
  mistakes.push_back({"write-off: omitted", Slip::kOmission, kWriteOff});
  mistakes.push_back({"write-off: never happened", Slip::kDuplicate, kWriteOff, {}, true, true});
  mistakes.push_back({"opening stock: goods arrived while connecting", Slip::kUndeclaredImport, kReceipt, {}, true});
  add_wrong_parts(mistakes);
  mistakes.push_back({"export: forgotten", Slip::kForgottenExport, kIssue});
  mistakes.push_back({"export: forgotten, and entered with false dates", Slip::kFalseDates, kIssue});
  return mistakes;
}

}  // namespace

const std::vector<Mistake>& all_mistakes() {
  static const std::vector<Mistake> kMistakes = list_mistakes();
  return kMistakes;
}

std::string mistyped(std::string id) {
  id[id.find('1')] = '7';
  return id;
}

}  // namespace kimberlite::repairability
