#include "node/custody/evidence_format.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/correction_queue.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::custody {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// The first rules versions whose fields need the formats 2 and 3.
constexpr std::uint32_t kRulesOfFormat2 = 5;
constexpr std::uint32_t kRulesOfFormat3 = 6;

/// Returns the rules version that a verifier must know to read the field, which is the field's own unless it is
/// exempted here.
std::uint32_t rules_needed_for(const FieldDescriptor& field) {
  // A record keeps its queue after a proposal was withdrawn, and every new licence has its time of entry.
  if (field.message_type() == v1::CorrectionQueue::descriptor()) return kFirstRulesVersion;
  if (field.containing_type() == v1::LicenceRecord::descriptor() &&
      field.number() == v1::LicenceRecord::kGrantedMsFieldNumber)
    return kFirstRulesVersion;
  return field.message_type() == v1::PendingCorrection::descriptor() ? kRulesOfFormat2 : field_option(field).since();
}

std::uint32_t rules_needed_for(const Message& record) {
  std::uint32_t needed = kFirstRulesVersion;
  std::vector<const Message*> parts{&record};
  while (!parts.empty()) {
    const Message& part = *parts.back();
    parts.pop_back();
    const google::protobuf::Reflection& reflection = *part.GetReflection();
    std::vector<const FieldDescriptor*> fields;
    reflection.ListFields(part, &fields);
    for (const FieldDescriptor* field : fields) {
      needed = std::max(needed, rules_needed_for(*field));
      if (field->message_type() == nullptr) continue;
      if (!field->is_repeated()) {
        parts.push_back(&reflection.GetMessage(part, field));
        continue;
      }
      for (int index = 0; index < reflection.FieldSize(part, field); ++index)
        parts.push_back(&reflection.GetRepeatedMessage(part, field, index));
    }
  }
  return needed;
}

/// Returns true if the trader's weight is 0.01 ct from another, which only the minimum tolerance may allow.
bool reports_least_difference(const v1::CertificateRecord& certificate) {
  const std::int64_t reported = certificate.acknowledgement().weight_centicarats();
  const auto is_next_to = [&](std::int64_t weight) {
    return std::min(weight, reported) > 0 && std::max(weight, reported) - std::min(weight, reported) == 1;
  };
  return is_next_to(certificate.weight_centicarats()) || is_next_to(certificate.received_centicarats());
}

struct FormatFacts {
  std::uint32_t needed_rules = kFirstRulesVersion;
  bool has_minimum_tolerance{};
  bool has_least_difference{};

  void add(const std::string& key, const std::string& value) {
    const RecordKind* kind = record_kind_of_key(key);
    if (needed_rules >= kRulesOfFormat3 || kind == nullptr) return;
    const std::unique_ptr<Message> record(
        google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind->type)->New());
    if (!record->ParseFromString(value)) return;
    needed_rules = std::max(needed_rules, rules_needed_for(*record));
    if (const auto* network = dynamic_cast<const v1::NetworkRecord*>(record.get()))
      has_minimum_tolerance = has_feature(network->rules().number(), RulesFeature::kMinimumTolerance);
    if (const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(record.get()))
      has_least_difference = has_least_difference || reports_least_difference(*certificate);
  }
};

}  // namespace

std::string_view required_format(const v1::CustodyEvidence& evidence) {
  FormatFacts facts;
  facts.add(evidence.certificate().key(), evidence.certificate().value());
  for (const auto* records : {&evidence.records(), &evidence.certificate().related()})
    for (const v1::ProvenRecord& record : *records) facts.add(record.key(), record.value());
  if (facts.needed_rules >= kRulesOfFormat3) return kEvidenceFormat3;
  const bool needs_tolerance = facts.has_minimum_tolerance && facts.has_least_difference;
  return facts.needed_rules == kRulesOfFormat2 || needs_tolerance ? kEvidenceFormat2 : kEvidenceFormat1;
}

}  // namespace kimberlite::custody
