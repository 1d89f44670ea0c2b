#include "node/facts/corrected_fields.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <set>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/transaction.h"
#include "proto/base/decimal.h"
#include "proto/confidential/prices.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::facts {
namespace {

using AmountsById = std::map<std::string, std::int64_t>;

/// The details whose names do not follow from their codes.
constexpr auto kChangeLabels = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"usd", "value in US$"},
    {"received_usd", "received value in US$"},
    {"hs_carats", "carats under HS"},
    {"hs_usd", "US$ under HS"},
    {"first_delivery_carats", "carats of the first delivery"},
    {"delivery_carats", "carats of supplement"},
    {"delivery_usd", "US$ of supplement"},
    {"delivery_parcels", "parcels of supplement"},
    {"delivery_date", "date of supplement"},
    {"mined_carats", "carats of the mined part"},
    {"mined_origin", "origin of the mined part"},
    {"source", "carats from"},
    {"allocated", "allocated, not tracked"},
    {"note", "carats from note"},
    {"ship_date", "shipment date"},
    {"exporter_trader", "exporting trader"},
    {"importer_trader", "importing trader"},
    {"tech", "technical certificate"},
    {"until_date", "valid until"},
    {"mined_date", "date of mining"},
    {"signed", "signed by the buyer"},
});

/// The counter of corrections is no detail, and the other fields here have comparisons of their own.
constexpr auto kNotPlainDetails =
    std::to_array<std::string_view>({"corrections", "usd", "hs", "origins", "unknown_origin", "sources"});

/// Collects the differences between two copies of a record.
class ChangeList {
 public:
  ChangeList(const google::protobuf::Message& before, const google::protobuf::Message& after)
      : before_(message_to_json(before)), after_(message_to_json(after)) {}

  void add(FieldChange change) {
    if (change.before != change.after) changes_.push_back(std::move(change));
  }
  void add_fields(std::initializer_list<const char*> names) {
    for (const char* name : names) add_field(name);
  }
  /// Does nothing if the field was added or skipped before.
  void add_field(const std::string& name) {
    if (handled_.insert(name).second) add({name, "", text_in(before_, name), text_in(after_, name)});
  }
  void skip_field(const std::string& name) { handled_.insert(name); }
  void add_amount(const char* field, std::int64_t before, std::int64_t after, const std::string& of = "") {
    add({field, of, before == 0 ? "" : format_hundredths(before), after == 0 ? "" : format_hundredths(after)});
  }
  void add_amounts(const char* field, AmountsById before, AmountsById after) {
    for (const auto& entry : after) before.try_emplace(entry.first);
    for (const auto& [id, amount] : before) add_amount(field, amount, after[id], id);
  }
  /// The commitments are empty for a plaintext price. A new one may hide a new amount, so it counts as a change.
  void add_price(const char* field, const std::string& old_commitment, const std::string& new_commitment) {
    if (!old_commitment.empty() && old_commitment == new_commitment) return;
    FieldChange change{field, "", text_in(before_, field), text_in(after_, field)};
    if (change.before.empty() && !old_commitment.empty()) change.before = kUnopenedPrice;
    if (change.after.empty() && !new_commitment.empty()) change.after = kUnopenedPrice;
    if (change.before != change.after || change.after == kUnopenedPrice) changes_.push_back(std::move(change));
  }
  std::vector<FieldChange> take() && { return std::move(changes_); }
  static std::string text_in(const boost::json::object& record, std::string_view name) {
    return record.contains(name) ? json_text(record.at(name)) : "";
  }

 private:
  const boost::json::object before_;
  const boost::json::object after_;
  std::set<std::string> handled_;
  std::vector<FieldChange> changes_;
};

AmountsById carats_by_note(const google::protobuf::RepeatedPtrField<v1::NoteDraw>& draws) {
  AmountsById carats;
  for (const v1::NoteDraw& draw : draws) carats[draw.note()] += draw.weight_centicarats();
  return carats;
}

AmountsById carats_held_by_source(const v1::CertificateRecord& certificate) {
  AmountsById carats;
  if (ledger::holds_its_sources(certificate))
    for (const v1::Source& source : certificate.sources()) carats[source.number()] += source.weight_centicarats();
  return carats;
}

AmountsById carats_held_by_source(const v1::WriteOffRecord& write_off) {
  AmountsById carats;
  if (!write_off.cancelled())
    for (const v1::Source& source : write_off.sources()) carats[source.number()] += source.weight_centicarats();
  return carats;
}

std::string origins_in_copy(const v1::CertificateRecord& certificate) {
  if (certificate.number().empty()) return {};
  ledger::OriginSet origins = ledger::origins_of(certificate);
  if (origins.has_unknown) origins.known.insert("unknown");
  return absl::StrJoin(origins.known, ", ");
}

std::string joined_receipt_commitments(const v1::CertificateRecord& certificate) {
  std::string joined;
  for (const v1::ConfidentialValue& value : certificate.received_values()) joined += value.commitment();
  return joined;
}

void add_changed_lines(const v1::CertificateRecord& before, const v1::CertificateRecord& after, ChangeList& list) {
  if (before.hs_lines_size() == 1 && after.hs_lines_size() == 1 &&
      before.hs_lines(0).code() == after.hs_lines(0).code())
    return;
  const auto by_code = [](const v1::CertificateRecord& certificate, auto amount) {
    AmountsById amounts;
    for (const v1::HsLine& line : certificate.hs_lines()) amounts[line.code()] += (line.*amount)();
    return amounts;
  };
  list.add_amounts("hs_carats", by_code(before, &v1::HsLine::weight_centicarats),
                   by_code(after, &v1::HsLine::weight_centicarats));
  if ((before.value_cents() != 0 || before.number().empty()) && after.value_cents() != 0)
    list.add_amounts("hs_usd", by_code(before, &v1::HsLine::value_cents), by_code(after, &v1::HsLine::value_cents));
}

void add_changed_deliveries(const v1::CertificateRecord& before, const v1::CertificateRecord& after, ChangeList& list) {
  std::map<std::string, std::pair<boost::json::object, boost::json::object>> versions;
  for (const v1::Delivery& delivery : before.deliveries()) versions[delivery.id()].first = message_to_json(delivery);
  for (const v1::Delivery& delivery : after.deliveries()) versions[delivery.id()].second = message_to_json(delivery);
  if (!versions.empty())
    list.add_amount("first_delivery_carats", ledger::first_delivery(before).weight_centicarats(),
                    ledger::first_delivery(after).weight_centicarats());
  for (const auto& [id, both] : versions)
    for (const auto& [field, name] :
         {std::pair("delivery_carats", "carats"), std::pair("delivery_usd", "usd"),
          std::pair("delivery_parcels", "parcels"), std::pair("delivery_date", "receipt_date")})
      list.add({field, id, ChangeList::text_in(both.first, name), ChangeList::text_in(both.second, name)});
}

std::vector<FieldChange> changes_of_certificate(const v1::CorrectedRecord& old_copy,
                                                const v1::CorrectedRecord& new_copy, const ValueOpener& open) {
  v1::CertificateRecord before = old_copy.certificate();
  v1::CertificateRecord after = new_copy.certificate();
  for (v1::CertificateRecord* copy : {&before, &after})
    if (open && copy->has_declared_value()) reveal_prices(*copy, open);
  ChangeList list(before, after);
  list.add_fields({"state", "importer", "carats"});
  list.add_price("usd", before.declared_value().commitment(), after.declared_value().commitment());
  list.add_fields({"parcels"});
  add_changed_lines(before, after, list);
  list.add({"origins", "", origins_in_copy(before), origins_in_copy(after)});
  list.add_fields({"mined_carats", "mined_origin", "allocated"});
  list.add_amounts("source", carats_held_by_source(before), carats_held_by_source(after));
  list.add_amounts("note", carats_by_note(old_copy.notes()), carats_by_note(new_copy.notes()));
  // A recorded certificate only repeats its issue date there.
  if (!after.printed_number().empty()) list.skip_field("ship_date");
  for (const std::string& name : plain_details()) list.add_field(name);
  list.add_fields({"received_carats"});
  list.add_price("received_usd", joined_receipt_commitments(before), joined_receipt_commitments(after));
  list.add_fields({"received_parcels", "receipt_date"});
  add_changed_deliveries(before, after, list);
  list.add_amount("acknowledged_carats", before.acknowledgement().weight_centicarats(),
                  after.acknowledgement().weight_centicarats());
  list.add_fields({"tech", "vouched_by"});
  if (before.received_ms() != 0 && after.received_ms() != 0) list.add_fields({"receipt_vouched_by"});
  list.add_amount("frozen_carats", ledger::frozen_centicarats(before), ledger::frozen_centicarats(after));
  return std::move(list).take();
}

}  // namespace

const std::vector<std::string>& plain_details() {
  static const std::vector<std::string> kDetails = [] {
    std::vector<std::string> names;
    const google::protobuf::Descriptor& amendment = *v1::CorrectCertificate::descriptor();
    for (int index = 0; index < amendment.field_count(); ++index)
      if (std::string name = json_name(*amendment.field(index));
          field_option(*amendment.field(index)).default_() == v1::FieldOption::AS_DECLARED &&
          !std::ranges::contains(kNotPlainDetails, name))
        names.push_back(std::move(name));
    return names;
  }();
  return kDetails;
}

std::vector<FieldChange> changes_between(const v1::CorrectedRecord& before, const v1::CorrectedRecord& after,
                                         const ValueOpener& open) {
  if (after.has_certificate()) return changes_of_certificate(before, after, open);
  if (after.has_licence()) {
    ChangeList list(before.licence(), after.licence());
    list.add_fields({"kind", "holder", "area", "until_date", "revoked", "cancelled"});
    return std::move(list).take();
  }
  if (after.has_write_off()) {
    ChangeList list(before.write_off(), after.write_off());
    list.add_fields({"cancelled"});
    list.add_amounts("source", carats_held_by_source(before.write_off()), carats_held_by_source(after.write_off()));
    return std::move(list).take();
  }
  ChangeList list(before.note(), after.note());
  list.add_fields({"licence", "carats", "mined_date"});
  list.add_amounts("note", carats_by_note(before.note().sources()), carats_by_note(after.note().sources()));
  list.add_fields({"warranty_digest", "signed", "cancelled"});
  return std::move(list).take();
}

std::string change_label(const FieldChange& change) {
  std::string label = change.field;
  std::ranges::replace(label, '_', ' ');
  for (const auto& [field, words] : kChangeLabels)
    if (field == change.field) label = words;
  return change.of.empty() ? label : label + " " + change.of;
}

boost::json::array changes_to_json(const std::vector<FieldChange>& changes) {
  boost::json::array list;
  for (const FieldChange& change : changes) {
    boost::json::object entry{{"field", change.field}, {"before", change.before}, {"after", change.after}};
    if (!change.of.empty()) entry["of"] = change.of;
    list.push_back(std::move(entry));
  }
  return list;
}

std::vector<v1::CorrectionRecord> applied_corrections(const StateReader& state, std::string last_correction) {
  std::vector<v1::CorrectionRecord> applied;
  for (std::string id = std::move(last_correction); !id.empty() && applied.size() < kAppliedCorrectionsMax;) {
    auto correction = ledger::Transaction(state).find<v1::CorrectionRecord>(id);
    if (!correction) break;
    id = correction->previous();
    applied.push_back(*std::move(correction));
  }
  return applied;
}

}  // namespace kimberlite::facts
