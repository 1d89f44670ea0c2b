#include "node/ledger/lookups/confidentiality.h"

#include <string>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "proto/confidential/prices.h"

namespace kimberlite::ledger {

bool has_confidential_values(const v1::NetworkRecord& network) {
  return network.parameters().confidential_values();
}

bool has_confidential_values(const Context& context) {
  return has_confidential_values(context.network);
}

Result<void> check_confidentiality(const Context& context, const EventContent& event) {
  const EventKind& kind = *event.kind;
  if (has_confidential_values(context)) {
    std::string field = find_plaintext_price(kind, *event.message);
    if (field.empty()) return {};
    return fail(Reason::VALUE_NOT_ENCRYPTED, std::move(field),
                concat({"this network keeps prices confidential, so ", kind.name, " must not have plaintext dollars"}),
                kind.encrypted_value_field != nullptr
                    ? "Encrypt the value with the kimberlite command, or with /v1/complete of your own node."
                    : "Omit the value.");
  }
  if (kind.option->confidential_only())
    return fail(Reason::NOT_CONFIDENTIAL, "",
                concat({kind.name, " is only for networks with confidential values, but the values on this network ",
                        "are plaintext"}),
                "No action is needed.");
  const google::protobuf::Reflection& reflection = *event.message->GetReflection();
  for (const google::protobuf::FieldDescriptor* field : kind.confidential_only_fields)
    if (field->is_repeated() ? reflection.FieldSize(*event.message, field) > 0
                             : reflection.HasField(*event.message, field))
      return fail(
          Reason::NOT_CONFIDENTIAL, field->name(),
          "this field is only for networks with confidential values, but the values on this network are plaintext",
          "Omit the field.");
  return {};
}

}  // namespace kimberlite::ledger
