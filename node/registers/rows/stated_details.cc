#include "node/registers/rows/stated_details.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "kimberlite/v1/recording.pb.h"
#include "proto/base/decimal.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {

Result<v1::CertificateRecord> parse_stated(boost::json::object fields, const Notations& notations,
                                           const ParticipantNames& participants) {
  const auto take = [&](std::string_view key) {
    std::string text = text_at(fields, key);
    fields.erase(key);
    return text;
  };
  const auto take_country = [&](std::string_view key) {
    return country_of(take(key), participants).value_or(Country()).code;
  };
  v1::CertificateRecord stated;
  stated.set_importer(take_country("importer"));
  stated.set_exporter(take_country("exporter"));
  stated.set_exporter_trader(take("exporter_trader"));
  stated.set_importer_trader(take("importer_trader"));
  // The event's fields have the options that normalize what users type, which the record's fields lack.
  v1::CertificateRecordPrinted printed;
  TRY(message_from_json(fields, printed, {}, notations));
  for (const auto& [key, figure] : {std::pair{"carats", printed.weight_centicarats()},
                                    {"usd", printed.value_cents()},
                                    {"parcels", printed.parcels()}})
    if (figure == 0 && fields.contains(key))
      return fail(Reason::BAD_AMOUNT, key, "a certificate cannot state 0", "Copy the figure from the certificate.");
  stated.set_weight_centicarats(printed.weight_centicarats());
  stated.set_value_cents(printed.value_cents());
  stated.set_parcels(printed.parcels());
  stated.set_issue_day(printed.issue_day());
  stated.set_expiry_day(printed.expiry_day());
  stated.set_unknown_origin(printed.unknown_origin());
  stated.mutable_origins()->Swap(printed.mutable_origins());
  stated.mutable_seals()->Swap(printed.mutable_seals());
  stated.mutable_hs_lines()->Swap(printed.mutable_hs_lines());
  return stated;
}

Result<void> join_stated(v1::CertificateRecord& first, const v1::CertificateRecord& next) {
  const boost::json::object above = message_to_json(first);
  for (const auto& [key, value] : message_to_json(next)) {
    const bool adds_up = value.is_array() || key == "carats" || key == "usd" || key == "parcels";
    if (!adds_up && above.contains(key) && above.at(key) != value)
      return fail(Reason::BAD_REQUEST, key, "the rows of this certificate have different values in this field",
                  "Use the same value in all of them.");
  }
  const auto sum = [](std::int64_t one, std::int64_t other) {
    return one == other ? one : checked_add(one, other).value_or(one);
  };
  v1::CertificateRecord more = next;
  more.set_weight_centicarats(sum(first.weight_centicarats(), next.weight_centicarats()));
  more.set_value_cents(sum(first.value_cents(), next.value_cents()));
  more.set_parcels(static_cast<std::uint32_t>(sum(first.parcels(), next.parcels())));
  more.clear_hs_lines();
  for (const v1::HsLine& goods : next.hs_lines()) {
    const auto is_same = [&](const v1::HsLine& one) { return one.SerializeAsString() == goods.SerializeAsString(); };
    if (std::none_of(first.hs_lines().begin(), first.hs_lines().end(), is_same)) *more.add_hs_lines() = goods;
  }
  first.MergeFrom(more);
  for (auto* list : {first.mutable_origins(), first.mutable_seals()}) {
    const std::set<std::string> distinct(list->begin(), list->end());
    list->Assign(distinct.begin(), distinct.end());
  }
  return {};
}

}  // namespace kimberlite::registers
