#include "proto/text/event_countries.h"

#include <google/protobuf/message.h>

#include <memory>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite {
namespace {

/// Returns true for importer and exporter fields, which must hold a participant. Other country fields hold the origin
/// of stones.
bool names_partner(const google::protobuf::FieldDescriptor& field) {
  return field.name().ends_with("importer") || field.name().ends_with("exporter");
}

}  // namespace

std::string normalize_countries(const ParticipantNames& participants, v1::Event& event) {
  const auto content = open_event(event);
  if (!content) return "";
  std::string notice;
  std::unique_ptr<google::protobuf::Message> changed;
  for (int index = 0; index < content->kind->type->field_count(); ++index) {
    const auto* field = content->kind->type->field(index);
    if (field->is_repeated() || field_option(*field).form() != v1::FieldOption::CODE || field->name() == "prefix")
      continue;
    const auto& reflection = *content->message->GetReflection();
    const std::string typed = reflection.GetString(*content->message, field);
    const auto country = participants.contains(typed) ? std::nullopt : country_of(typed, participants);
    if (!country || country->code == typed || (!country->member_state.empty() && !names_partner(*field))) continue;
    if (!changed) changed = content->copy();
    reflection.SetString(changed.get(), field, country->code);
    if (notice.empty()) notice = representation_notice(*country, participants);
  }
  if (changed) event = make_event(*changed);
  return notice;
}

}  // namespace kimberlite
