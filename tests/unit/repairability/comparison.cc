#include "tests/unit/repairability/comparison.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <cstdint>
#include <map>
#include <set>
#include <string_view>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "proto/confidential/prices.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/world/confidential.h"

namespace kimberlite::repairability {
namespace {

template <typename Record>
std::set<std::string> origins_in(const Record& record) {
  std::set<std::string> origins(record.origins().begin(), record.origins().end());
  if constexpr (requires { record.origin(); }) {
    if (!record.origin().empty()) origins.insert(record.origin());
  }
  if (record.unknown_origin() || origins.empty()) origins.insert("unknown");
  return origins;
}

Draws draws_in(const google::protobuf::RepeatedPtrField<v1::NoteDraw>& list) {
  Draws draws;
  for (const v1::NoteDraw& draw : list) draws[draw.note()] += draw.weight_centicarats();
  return draws;
}

Draws sources_in(const test::World& world, const google::protobuf::RepeatedPtrField<v1::Source>& list) {
  Draws draws;
  for (const v1::Source& source : list) {
    std::string id = source.number();
    if (id.ends_with(kSecondEntry))
      id.erase(id.rfind(kSecondEntry));
    else if (is_superseded(world, id))
      id += " (superseded)";
    draws[id] += source.weight_centicarats();
  }
  return draws;
}

/// Old rules versions store only the time of entry.
int date_of(int stated_day, std::int64_t entered_ms) {
  return stated_day != 0 ? stated_day : day_of(TimeMs{entered_ms});
}

/// Uses only the importer's key if it always had one, so that a redirected value must have been encrypted again.
void decrypt(const test::World& world, v1::CertificateRecord& record) {
  static std::map<std::string, Keyring> keyrings;
  const bool used_paper = record.importer() == kJoiner || record.importer() == "NA" ||
                          (record.declared_value().importer_box().empty() &&
                           test::record_or_empty<v1::ParticipantRecord>(world, record.importer()).unconnected());
  const std::string& reader = used_paper ? record.exporter() : record.importer();
  if (!keyrings.contains(reader))
    keyrings.emplace(reader, Keyring(test::world_chain_id())).first->second.add_key(test::viewing_key_of(reader));
  reveal_prices(record, keyrings.at(reader).opener());
}

Item read_certificate(const test::World& world, v1::CertificateRecord record) {
  if (record.has_declared_value()) decrypt(world, record);
  const bool is_recorded = !record.printed_number().empty();
  Item item;
  item.state = v1::CertificateState_Name(record.state()).substr(std::string_view("CERTIFICATE_STATE_").size());
  item.taken = record.drawn_centicarats() + record.written_off_centicarats();
  item.first = {.act = is_recorded ? Act::kRecord : Act::kIssue,
                .id = record.number(),
                .day = record.issue_day(),
                .until_day = record.expiry_day(),
                .exporter = record.exporter(),
                .importer = record.importer(),
                .seller = record.exporter_trader(),
                .buyer = record.importer_trader(),
                .weight = record.weight_centicarats(),
                .value = record.value_cents(),
                .parcels = record.parcels(),
                .kind = record.hs_lines(0).code(),
                .area = record.zone(),
                .seal = absl::StrJoin(record.seals(), " "),
                .document = (is_recorded ? record.scan_digest() : record.private_digest())[0],
                .origins = origins_in(record),
                .mined = record.mined_centicarats(),
                .mined_in = record.mined_origin(),
                .is_allocated = record.allocated()};
  item.first.draws = sources_in(world, record.sources());
  item.receipt = {.day = date_of(record.receipt_day(), record.received_ms()),
                  .weight = record.received_centicarats(),
                  .value = record.received_value_cents(),
                  .parcels = record.received_parcels(),
                  .on_paper = record.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY};
  if (item.state != "VOIDED" && (record.has_contest() || record.unattested_centicarats() != 0)) item.state += " FROZEN";

  const auto notes = test::record_or_empty<v1::ExportNoteRecord>(world, record.number());
  if (notes.released_ms() == 0) item.steps.push_back({.act = Act::kExportNote, .draws = draws_in(notes.sources())});
  if (record.shipped_ms() != 0)
    item.steps.push_back(
        {.act = Act::kShipment, .day = date_of(record.ship_day(), record.shipped_ms()), .seal = item.first.seal});
  if (record.has_acknowledgement())
    item.steps.push_back({.act = Act::kAcknowledgement, .weight = record.acknowledgement().weight_centicarats()});
  for (const v1::HistoryLine& line : record.history())
    if (line.measured_centicarats() != 0)
      item.steps.push_back({.act = Act::kHold, .measured = line.measured_centicarats()});
  item.steps.push_back({.act = Act::kReturn, .technical = record.technical()});
  for (const std::string& side : record.closing())
    item.steps.push_back({.act = side == record.exporter() ? Act::kExporterCloses : Act::kImporterCloses});
  return item;
}

Item read_note(const v1::TradeNoteRecord& note) {
  const bool is_purchase = note.kind() == "purchase";
  Item item{.first = {.act = is_purchase ? Act::kPurchase : Act::kProduction,
                      .id = note.id(),
                      .day = note.mined_day(),
                      .buyer = note.holder(),
                      .weight = note.weight_centicarats(),
                      .licence = note.licence(),
                      .document = note.warranty_digest()[0],
                      .draws = draws_in(note.sources())},
            .state = is_purchase && note.signed_ms() == 0 ? "UNSIGNED" : "VALID",
            .taken = note.drawn_centicarats()};
  if (note.cancelled()) item.state = "VOIDED";
  return item;
}

Item read_licence(const v1::LicenceRecord& licence) {
  Item item{.first = {.act = Act::kLicence,
                      .id = licence.id(),
                      .until_day = licence.until_day(),
                      .buyer = licence.holder(),
                      .kind = licence.kind(),
                      .area = licence.area()},
            .state = licence.revoked_ms() == 0 ? "VALID" : "REVOKED"};
  if (licence.cancelled()) item.state = "VOIDED";
  return item;
}

Item read_write_off(const test::World& world, const std::string& id) {
  const auto record = test::record_or_empty<v1::WriteOffRecord>(world, id);
  if (record.cancelled()) return read_item(world, id + kSecondEntry);
  if (record.kind() == v1::WRITE_OFF_KIND_NEVER_THERE) return {};
  return {.first = {.act = Act::kWriteOff,
                    .id = id,
                    .day = record.write_off_day(),
                    .exporter = record.participant(),
                    .seller = record.trader(),
                    .weight = record.weight_centicarats(),
                    .kind = v1::WriteOffKind_Name(record.kind()).substr(std::string_view("WRITE_OFF_KIND_").size()),
                    .origins = origins_in(record),
                    .draws = sources_in(world, record.sources())},
          .state = "VALID"};
}

Item read_lot(const test::World& world, const std::string& id) {
  Draws never_there;
  for (const auto& record : test::all_records<v1::WriteOffRecord>(world))
    if (record.kind() == v1::WRITE_OFF_KIND_NEVER_THERE && !record.cancelled())
      for (const v1::Source& source : record.sources()) never_there[source.number()] += source.weight_centicarats();
  Item item{.first = {.act = Act::kLot}, .state = "VALID"};
  for (const std::string& name : {id, id + kSecondEntry}) {
    const auto lot = test::record_or_empty<v1::LotRecord>(world, name);
    item.first.weight += lot.weight_centicarats() - never_there[name];
    item.taken += lot.drawn_centicarats() + lot.written_off_centicarats() - never_there[name];
    if (lot.weight_centicarats() > never_there[name]) item.first.origins.merge(origins_in(lot));
  }
  return item;
}

}  // namespace

bool is_superseded(const test::World& world, const std::string& lot) {
  const test::MemoryState& state = world.state();
  return state.contains(absl::StrCat("lot/", lot, kSecondEntry)) &&
         origins_in(state.lot(lot)) != origins_in(state.lot(lot + kSecondEntry));
}

Item read_item(const test::World& world, const std::string& id) {
  const test::MemoryState& state = world.state();
  if (state.contains("certificate/" + id)) return read_certificate(world, state.certificate(id));
  if (state.contains("trade-note/" + id)) return read_note(state.record<v1::TradeNoteRecord>("trade-note/" + id));
  if (state.contains("licence/" + id)) return read_licence(state.record<v1::LicenceRecord>("licence/" + id));
  if (state.contains("write-off/" + id)) return read_write_off(world, id);
  return state.contains("lot/" + id) ? read_lot(world, id) : Item();
}

std::vector<std::string> all_ids(const test::World& world, const Parcels& truth) {
  std::vector<std::string> ids = truth.ids();
  for (const auto& [key, value] : world.state().records())
    for (const std::string_view prefix : {"certificate/", "trade-note/", "licence/", "write-off/"})
      if (key.starts_with(prefix) && !key.ends_with(kSecondEntry) && !truth.items().contains(key.substr(prefix.size())))
        ids.push_back(key.substr(prefix.size()));
  return ids;
}

std::string differences(const test::World& world, const Parcels& truth) {
  std::string lines;
  for (const std::string& id : all_ids(world, truth)) {
    const Item stated = read_item(world, id);
    const Item real = truth.items().contains(id) ? truth.items().at(id) : Item();
    if (stated.left() != real.left())
      absl::StrAppend(&lines, id, " stock: ", stated.left(), ", not ", real.left(), "\n");
    const Description actual = describe(stated);
    const Description expected = describe(real);
    if (actual.size() != expected.size()) {
      absl::StrAppend(&lines, id, " state: '", stated.state, "', not '", real.state, "'\n");
      continue;
    }
    for (const auto& [name, text] : expected)
      if (actual.at(name) != text)
        absl::StrAppend(&lines, id, " ", name, ": '", actual.at(name), "', not '", text, "'\n");
  }
  return lines;
}

}  // namespace kimberlite::repairability
