#include "node/access/dollar_fields.h"

#include <algorithm>
#include <iterator>
#include <string_view>

namespace kimberlite::access {
namespace {

constexpr std::string_view kDollarFields[] = {
    "kimberlite.v1.Acknowledgement.value_cents",
    "kimberlite.v1.CertificateRecord.received_value_cents",
    "kimberlite.v1.CertificateRecord.value_cents",
    "kimberlite.v1.Delivery.value_cents",
    "kimberlite.v1.HsLine.value_cents",
    "kimberlite.v1.IncidentEntry.value_cents",
    "kimberlite.v1.OfferLine.value_cents",
    "kimberlite.v1.ProvenTotalRecord.value_cents",
    "kimberlite.v1.StatisticsRecord.exported_value_cents",
    "kimberlite.v1.StatisticsRecord.imported_value_cents",
    "kimberlite.v1.StatisticsRecord.produced_value_cents",
};

}  // namespace

bool is_dollar_field(const google::protobuf::FieldDescriptor& field) {
  return std::ranges::contains(kDollarFields, field.full_name());
}

bool is_encoded_with_dollars(const google::protobuf::FieldDescriptor& field) {
  return field.full_name() == "kimberlite.v1.CorrectionRecord.event";
}

}  // namespace kimberlite::access
