#include "proto/text/event_json.h"

#include <absl/strings/str_join.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <memory>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/text_normalization.h"
#include "proto/messages/event.h"
#include "proto/text/bare_entries.h"
#include "proto/text/countries.h"
#include "proto/text/pseudonym.h"

namespace kimberlite {
namespace {

constexpr std::array<std::string_view, 7> kMetadataKeys{"seq", "t", "actor", "action", "expect", "reason", "problem"};
constexpr std::string_view kTraderWord = " trader ";

/// Returns the object without its metadata keys, and with trader names converted to pseudonyms.
boost::json::object fields_of_line(const boost::json::object& object) {
  boost::json::object fields(object.size());
  for (const auto& [key, value] : object) {
    if (std::ranges::contains(kMetadataKeys, std::string_view(key))) continue;
    if ((key == "exporter_name" || key == "importer_name") && value.is_string()) {
      fields[key == "exporter_name" ? "exporter_trader" : "importer_trader"] =
          trader_pseudonym(std::string_view(value.get_string()));
      continue;
    }
    fields[key] = value;
  }
  return fields;
}

/// Moves a list such as "BW,NA" from the field `origin` of `cert.issue`, which holds one code, to the field `origins`.
void move_listed_origins(boost::json::object& fields) {
  const std::string origin = text_at(fields, "origin");
  if (origin.find_first_of(",;") == std::string::npos || country_of(origin, {}) || fields.contains("origins")) return;
  fields.erase("origin");
  fields["origins"] = origin;
}

/// Gives a single HS code without figures the event's totals. If a total is still to come from the ledger, completion
/// does that instead. Fails if there are further codes.
Result<void> fill_bare_code(const boost::json::object& fields, google::protobuf::Message& event) {
  const auto* field = event.GetDescriptor()->FindFieldByName("hs_lines");
  const auto* lines = field != nullptr && fields.contains("hs") ? fields.at("hs").if_array() : nullptr;
  const auto is_bare = [](const boost::json::value& line) { return line.get_object().size() == 1; };
  if (lines == nullptr || std::ranges::none_of(*lines, is_bare)) return {};
  if (lines->size() > 1)
    return fail(Reason::BAD_REQUEST, "hs", "with several HS codes, each needs its own weight and value",
                "Write each as CODE:CARATS:USD, such as 710231:8.00:1200.00.");
  const auto is_given = [&](const char* name) { return fields.contains(name) && !fields.at(name).is_null(); };
  if (describe_default(*field).empty() || (is_given("carats") && is_given("usd")))
    fill_only_entry(event, field->name());
  return {};
}

}  // namespace

std::string json_field_path(std::string_view path) {
  const std::size_t event = path.find("].");
  if (!path.starts_with("events[") || event == std::string_view::npos) return std::string(path);
  std::string_view rest = path.substr(event + 2);
  const auto next_step = [&rest] {
    const std::string_view step = rest.substr(0, rest.find('.'));
    rest.remove_prefix(std::min(rest.size(), step.size() + 1));
    return step;
  };
  const auto kind = std::ranges::find(event_kinds(), next_step(), &EventKind::path);
  if (kind == event_kinds().end()) return std::string(path);
  std::vector<std::string> typed;
  for (const google::protobuf::Descriptor* type = kind->type; !rest.empty() && type != nullptr;) {
    const std::string_view step = next_step();
    const std::string_view name = step.substr(0, step.find('['));
    const auto* field = type->FindFieldByName(std::string(name));
    if (field == nullptr) return std::string(path);
    typed.push_back(json_name(*field) + std::string(step.substr(name.size())));
    type = field->message_type();
  }
  return absl::StrJoin(typed, ".");
}

std::string trader_pseudonym(std::string_view name) {
  const std::size_t word = name.find(kTraderWord);
  if (word == std::string_view::npos) return std::string(name);
  const std::string code =
      to_upper_ascii(name.substr(0, word)) + "-TRADER-" + std::string(name.substr(word + kTraderWord.size()));
  return has_pseudonym_form(code) ? code : std::string(name);
}

Result<v1::Event> event_from_json(const boost::json::object& object, const Notations& notations) {
  const auto* action = object.if_contains("action");
  if (action == nullptr || !action->is_string())
    return fail(Reason::BAD_REQUEST, "action", "the event has no name",
                "Set \"action\" to an event name such as \"cert.ship\".");
  const EventKind* kind = event_kind_named(std::string_view(action->get_string()));
  if (kind == nullptr) {
    return fail(Reason::BAD_REQUEST, "action", "there is no event named \"" + std::string(action->get_string()) + "\"",
                "`kimberlite help events` lists all events.");
  }
  const std::unique_ptr<google::protobuf::Message> content(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind->type)->New());
  boost::json::object fields = fields_of_line(object);
  if (kind->type == v1::CertificateIssue::descriptor()) move_listed_origins(fields);
  TRY(message_from_json(fields, *content, {}, notations));
  TRY(fill_bare_code(fields, *content));
  return make_event(*content);
}

boost::json::object event_to_json(const v1::Event& event) {
  boost::json::object object;
  object["action"] = std::string(event_name(event));
  if (const auto content = open_event(event))
    for (auto& [key, value] : message_to_json(*content->message)) object[key] = std::move(value);
  return object;
}

}  // namespace kimberlite
