#include "cli/event/value_display.h"

#include <absl/strings/str_join.h>

#include <utility>

#include "cli/event/referenced_records.h"
#include "cli/nodes/any_node.h"
#include "kimberlite/v1/corrections.pb.h"
#include "proto/text/record_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

const v1::CertificateRecord* as_encrypted_certificate(const google::protobuf::Message& record) {
  const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(&record);
  return certificate != nullptr && certificate->has_declared_value() ? certificate : nullptr;
}

/// Returns the certificate's JSON form, with the given values in place of its unknown amounts.
json::object with_unknown_amounts(v1::CertificateRecord certificate, json::value declared, json::value received) {
  const bool lacks_declared = certificate.value_cents() == 0;
  const bool lacks_received = !certificate.received_values().empty() && certificate.received_value_cents() == 0;
  // A placeholder amount gives each key its usual position.
  if (lacks_declared) certificate.set_value_cents(1);
  if (lacks_received) certificate.set_received_value_cents(1);
  json::object fields = record_to_json(certificate);
  if (lacks_declared) fields["usd"] = std::move(declared);
  if (lacks_received) fields["received_usd"] = std::move(received);
  return fields;
}

std::vector<std::string> sides_with_box(const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value) {
  std::vector<std::string> sides;
  if (!value.exporter_box().empty()) sides.push_back(certificate.exporter());
  if (!value.importer_box().empty()) sides.push_back(certificate.importer());
  return sides;
}

std::string_view access_name(ValueAccess access) {
  switch (access) {
    case ValueAccess::kOpens:
      return "opens";
    case ValueAccess::kDoesNotOpen:
      return "does_not_open";
    case ValueAccess::kNodeUnavailable:
      return "node_unavailable";
    case ValueAccess::kConfidential:
      break;
  }
  return "confidential";
}

}  // namespace

json::object fields_without_ciphertext(v1::CertificateRecord certificate, std::string_view declared,
                                       std::string_view received) {
  json::object fields = with_unknown_amounts(std::move(certificate), json::string(declared), json::string(received));
  for (const char* name : {"declared_value", "received_values", "earlier_values", "bookings"})
    fields.stable_erase(name);
  return fields;
}

Result<ValueDisplay> ValueDisplay::create(const GlobalOptions& options, const ClientConfig& config,
                                          const GenesisDocument* genesis) {
  if (genesis == nullptr && !config.nodes.empty()) genesis = config.nodes.front().genesis.get();
  TRY_ASSIGN(auto reader, ValueReader::create(options, config, genesis));
  ValueDisplay display(std::move(reader), config, options.timeout_s * 1000);
  if (genesis != nullptr)
    for (const auto& participant : genesis->genesis->participants())
      display.names_.emplace(participant.code(), participant.name());
  return display;
}

void ValueDisplay::reveal(google::protobuf::Message& record) {
  if (auto* certificate = dynamic_cast<v1::CertificateRecord*>(&record)) reader_.reveal(*certificate);
  if (auto* correction = dynamic_cast<v1::CorrectionRecord*>(&record)) reader_.reveal(*correction);
}

std::string ValueDisplay::name_of(const std::string& code) {
  const auto [name, is_new] = names_.try_emplace(code, code);
  if (!is_new || config_.nodes.empty()) return name->second;
  const auto stored =
      call_any_node(config_, timeout_ms_, [&](NodeClient& node) { return node.value("participant/" + code); });
  if (v1::ParticipantRecord participant; stored && *stored && participant.ParseFromString(**stored))
    name->second = participant.name();
  return name->second;
}

std::string ValueDisplay::known_to(const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value) {
  std::vector<std::string> names = sides_with_box(certificate, value);
  for (std::string& name : names) name = name_of(name);
  std::string text = "Confidential: known to " + absl::StrJoin(names, " and ");
  for (const std::string& former : certificate.former_importers())
    if (former != certificate.importer()) text += "; " + name_of(former) + " may know it as a former importer";
  return text;
}

std::string ValueDisplay::describe(const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value) {
  const ValueAccess access = reader_.access_to(certificate, value);
  // A value can also open to the wrong number of goods lines.
  if (access == ValueAccess::kDoesNotOpen || access == ValueAccess::kOpens)
    return "DOES NOT OPEN: the value is invalid, or your node lacks the viewing key. Use the printed certificate.";
  return known_to(certificate, value) +
         (access == ValueAccess::kNodeUnavailable ? " (your government's node did not respond)" : "");
}

const v1::ConfidentialValue& ValueDisplay::unknown_receipt(const v1::CertificateRecord& certificate) {
  for (const v1::ConfidentialValue& value : certificate.received_values())
    if (reader_.access_to(certificate, value) != ValueAccess::kOpens) return value;
  return certificate.declared_value();
}

json::object ValueDisplay::fields(const google::protobuf::Message& record) {
  const v1::CertificateRecord* certificate = as_encrypted_certificate(record);
  if (certificate == nullptr) return displayed_fields(record);
  return fields_without_ciphertext(*certificate, describe(*certificate, certificate->declared_value()),
                                   describe(*certificate, unknown_receipt(*certificate)));
}

json::object ValueDisplay::cells(const google::protobuf::Message& record) {
  const v1::CertificateRecord* certificate = as_encrypted_certificate(record);
  if (certificate == nullptr) return record_to_json(record);
  const auto word = [&](const v1::ConfidentialValue& value) {
    const ValueAccess access = reader_.access_to(*certificate, value);
    return access == ValueAccess::kDoesNotOpen || access == ValueAccess::kOpens ? std::string_view("DOES NOT OPEN")
                                                                                : kConfidentialCell;
  };
  return fields_without_ciphertext(*certificate, word(certificate->declared_value()),
                                   word(unknown_receipt(*certificate)));
}

void ValueDisplay::add_record(const google::protobuf::Message& record, json::object& output) {
  const v1::CertificateRecord* certificate = as_encrypted_certificate(record);
  if (certificate == nullptr) {
    output["record"] = record_to_json(record);
    return;
  }
  output["record"] = with_unknown_amounts(*certificate, nullptr, nullptr);
  const v1::ConfidentialValue& value =
      certificate->value_cents() == 0 ? certificate->declared_value() : unknown_receipt(*certificate);
  const std::vector<std::string> sides = sides_with_box(*certificate, value);
  output["confidential"] = {{"known_to", json::array(sides.begin(), sides.end())},
                            {"access", access_name(reader_.access_to(*certificate, value))}};
}

}  // namespace kimberlite::cli
