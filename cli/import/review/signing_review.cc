#include "cli/import/review/signing_review.h"

#include <google/protobuf/descriptor.h>

#include <utility>

#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/options.pb.h"
#include "node/prepare/completion.h"
#include "node/prepare/empty_field.h"
#include "node/registers/value_marks.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {
namespace {

/// Completion puts the only origin of a re-export's sources into `origin`, which declares no default of its own.
bool is_filled_by_completion(const google::protobuf::FieldDescriptor& field) {
  return field_option(field).default_() != v1::FieldOption::NOTHING || prepare::is_day_of_step(field) ||
         (field.containing_type() == v1::CertificateIssue::descriptor() && field.name() == "origin");
}

void mark_sources(const registers::ImportLine& line, ReviewedEvent& event) {
  const EventContent row = open_event(*line.event).value();
  const boost::json::object stated = all_fields(*row.message);
  for (const auto& [key, value] : event.fields) {
    const std::string name(key);
    const auto* field = field_named(*row.kind->type, name);
    if (field == nullptr || !is_typed_by_users(*field) || value.is_null()) continue;
    const bool is_changed = !stated.contains(name) || stated.at(name) != value;
    const bool is_empty = prepare::is_empty(*row.message, *field);
    // The import writes ids and keys into the row's event before it starts.
    const bool is_generated =
        !is_empty && !line.filled_fields->contains(name) && (name == "id" || line.has_generated_keys);
    if (line.marks && line.marks->contains(name) && !(is_changed && is_empty))
      event.marks[name] = registers::mark_name(line.marks->at(name));
    else if (is_changed || is_generated)
      event.marks[name] = is_empty && is_filled_by_completion(*field) ? kFilledMark : kAddedMark;
  }
}

}  // namespace

ReviewedEvent review_signed(const v1::Event& signed_event, const v1::Event& plaintext,
                            const registers::ImportLine* line, std::string signer) {
  const EventContent content = open_event(signed_event).value();
  const EventKind& kind = *content.kind;
  ReviewedEvent event{std::string(kind.name), std::move(signer), all_fields(*content.message), {}, line == nullptr};
  const bool is_encrypted = encrypted_value_of(kind, *content.message) != nullptr;
  const boost::json::object plain = all_fields(*open_event(plaintext).value().message);
  for (int index = 0; index < kind.type->field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *kind.type->field(index);
    const std::string name = json_name(field);
    const bool is_price = field_option(field).price();
    if (is_encrypted && (is_price || field.message_type() == v1::HsLine::descriptor()))
      event.fields[name] = plain.at(name);
    else if (is_price && prepare::is_empty(*content.message, field) &&
             (line == nullptr || plain.at(name) != event.fields.at(name) || !line->filled_fields->contains(name)))
      event.fields[name] = nullptr;
  }
  if (line != nullptr) mark_sources(*line, event);
  if (signed_event.has_certificate_ship() && signed_event.certificate_ship().ship_day() == 0)
    event.marks["ship_date"] = kTodayMark;
  if (signed_event.has_receipt_confirm() && signed_event.receipt_confirm().receipt_day() == 0)
    event.marks["receipt_date"] = kTodayMark;
  return event;
}

ReviewedEvent review_uncompleted(const registers::ImportLine& line, std::string signer) {
  ReviewedEvent event = review_signed(*line.event, *line.event, &line, std::move(signer));
  const EventContent content = open_event(*line.event).value();
  const v1::CertificateIssue& issue = line.event->certificate_issue();
  const bool takes_origins = !issue.sources().empty() && !prepare::states_origin(issue);
  for (int index = 0; index < content.kind->type->field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *content.kind->type->field(index);
    const std::string name = json_name(field);
    const auto source = field_option(field).default_();
    if (source == v1::FieldOption::NOTHING || (source == v1::FieldOption::FROM_SOURCES && !takes_origins) ||
        !prepare::is_omitted(*content.message, field, *line.filled_fields))
      continue;
    event.fields[name] = nullptr;
    event.marks[name] = kFilledMark;
  }
  return event;
}

bool SigningReview::has_room_for(std::uint64_t line) const {
  return rows_.size() < rows_max_ || (!rows_.empty() && line <= rows_.rbegin()->first);
}

void SigningReview::add(std::uint64_t line, ReviewedEvent event) {
  rows_[line].push_back(std::move(event));
  if (rows_.size() <= rows_max_) return;
  const std::uint64_t last = rows_.rbegin()->first;
  rows_.erase(last);
  omit(last);
}

void SigningReview::omit(std::uint64_t line) {
  if (next_line_ == 0 || line < next_line_) next_line_ = line;
}

boost::json::object SigningReview::to_json() const {
  boost::json::array list;
  for (const auto& [line, events] : rows_)
    for (const ReviewedEvent& event : events) {
      boost::json::object marks;
      for (const auto& [name, mark] : event.marks) marks[name] = mark;
      list.push_back(boost::json::object{{"line", line},
                                         {"action", event.action},
                                         {"signer", event.signer},
                                         {"added", event.is_added},
                                         {"fields", event.fields},
                                         {"marks", std::move(marks)}});
    }
  boost::json::object review{{"events", std::move(list)}};
  if (next_line_ != 0) review["next_line"] = next_line_;
  return review;
}

}  // namespace kimberlite::cli
