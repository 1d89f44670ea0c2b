#include "node/registers/assigned_ids.h"

#include <google/protobuf/message.h>

#include <map>
#include <memory>
#include <string_view>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/civil_time.h"
#include "proto/base/text_normalization.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/messages/row_id.h"
#include "proto/messages/strict.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kIdPrefix = "import-";
constexpr std::size_t kIdDigits = 24;  // With the prefix, the id fits the limit of 32 characters.

/// Returns the descriptor of the event's optional `id` field, which makes resubmission idempotent. Returns null if this
/// kind of event has no such field, or requires it.
const google::protobuf::FieldDescriptor* optional_id(const EventContent& event) {
  const auto* field = event.kind->type->FindFieldByName("id");
  if (field == nullptr) return nullptr;
  const v1::FieldOption& option = field_option(*field);
  return option.form() == v1::FieldOption::RECORD_ID && option.optional() ? field : nullptr;
}

std::string id_of(const v1::Event& event) {
  const auto content = open_event(event);
  const auto* field = content ? optional_id(*content) : nullptr;
  return field == nullptr ? std::string() : content->message->GetReflection()->GetString(*content->message, field);
}

v1::Event with_id(const v1::Event& event, const std::string& id) {
  const auto content = open_event(event);
  const auto message = content->copy();
  message->GetReflection()->SetString(message.get(), optional_id(*content), id);
  return make_event(*message);
}

/// The id does not depend on the remark, so that a reworded row is still the same write-off. Returns the
/// new id, or "" if the line gets none.
std::string assign_write_off_id(ImportLine& line, const std::string& actor,
                                std::map<Digest, std::uint64_t>& occurrences) {
  v1::StockWriteOff event;
  if (!line.event->other().UnpackTo(&event) || !event.id().empty() || actor.empty()) return {};
  if (event.write_off_day() == 0 && line.time) event.set_write_off_day(day_of(*line.time));
  if (event.write_off_day() == 0) {
    reject_line(line, {Reason::BAD_DATES, std::string(kWriteOffDateKey),
                       "without a date or an id, a later import would write the goods off again", "Add the date."});
    return {};
  }
  const std::string party = actor.substr(0, actor.find('-'));
  const std::string reference = line.reference ? reference_digest(*line.reference) : "";
  v1::StockWriteOff content = event;
  content.clear_cause();
  const Digest same = event_identity(party + reference, make_event(content));
  const Digest own = sha256(same.view(), std::to_string(++occurrences[same]));
  event.set_id(make_row_id(party, event.write_off_day(), to_upper_ascii(own.hex()), reference));
  *line.event = make_event(event);
  return event.id();
}

}  // namespace

Digest event_identity(const std::string& party, const v1::Event& event) {
  return sha256(party, "\n", serialize_canonical(event));
}

v1::Event without_prices(const v1::Event& event) {
  const auto content = open_event(event);
  if (!content) return event;
  const auto message = content->copy();
  clear_prices(*content->kind, *message);
  return make_event(*message);
}

void assign_ids(ImportFile& file, const std::string& default_actor, std::uint32_t rules_version, bool hides_prices) {
  std::map<Digest, std::uint64_t> occurrences;  // number of lines so far with each identity
  for (ImportLine& line : file.lines) {
    if (!line.event || line.fault) continue;
    if (line.action == kWriteOffEvent) {
      assign_write_off_id(line, line.actor.empty() ? default_actor : line.actor, occurrences);
      continue;
    }
    const auto content = open_event(*line.event);
    const auto* field = content ? optional_id(*content) : nullptr;
    if (field == nullptr || field_option(*field).since() > rules_version || !id_of(*line.event).empty()) continue;
    const Digest same = event_identity(line.actor.empty() ? default_actor : line.actor,
                                       hides_prices ? without_prices(*line.event) : *line.event);
    const Digest own = sha256(same.view(), std::to_string(++occurrences[same]));
    *line.event = with_id(*line.event, std::string(kIdPrefix) + own.hex().substr(0, kIdDigits));
    ValueMarks marks = line.marks ? *line.marks : ValueMarks();
    marks.emplace(field->name(), ValueMark::kDerived);
    line.marks = std::make_shared<const ValueMarks>(std::move(marks));
  }
  if (!file.reading) return;
  // These rows count last, so that they never change the id of an equal row that is imported.
  for (ImportLine& line : std::exchange(file.reading->withdrawn, {}))
    std::ranges::lower_bound(file.reading->skipped, line.number, {}, &SkippedRow::line)->entry =
        assign_write_off_id(line, line.actor.empty() ? default_actor : line.actor, occurrences);
}

bool has_assigned_id(const v1::Event& event) {
  return id_of(event).starts_with(kIdPrefix);
}

v1::Event without_assigned_id(const v1::Event& event) {
  return has_assigned_id(event) ? with_id(event, {}) : event;
}

}  // namespace kimberlite::registers
