#include "cli/event/event_fields.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cli/event/event_arguments.h"
#include "cli/home/file_values.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/formats.h"
#include "proto/genesis/offer_check.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;
using google::protobuf::FieldDescriptor;

/// Like resolve_file_value(), and notes in `sources` which key file a public key came from.
Result<std::string> resolve_argument(const FieldDescriptor& field, const std::string& text, ProofSources& sources) {
  auto value = resolve_file_value(field, text);
  if (value && *value != text && field_option(field).form() == v1::FieldOption::PUBLIC_KEY)
    sources.key_files.emplace(*value, text);
  return value;
}

/// Replaces each key file in a list entry, such as "LR-AUTHORITY:office.key", with its public key, and each
/// document with its digest.
Result<void> resolve_entry_files(const FieldDescriptor& list, json::value& entry, ProofSources& sources) {
  const auto* type = list.message_type();
  for (int index = 0; type != nullptr && index < type->field_count(); ++index) {
    const FieldDescriptor& part = *type->field(index);
    if (field_option(part).form() != v1::FieldOption::PUBLIC_KEY && !field_option(part).of_document()) continue;
    json::value& value = entry.as_object()[json_name(part)];
    TRY_ASSIGN(value, resolve_argument(part, json_text(value), sources));
  }
  return {};
}

/// Appends a price of 0 to a list entry that lacks only its last part, if that part is a price.
std::string with_omitted_price(const FieldDescriptor& list, const std::string& entry) {
  const auto* type = list.message_type();
  const bool omits_price = type != nullptr && field_option(*type->field(type->field_count() - 1)).price() &&
                           std::ranges::count(entry, ':') + 2 == type->field_count();
  return omits_price ? entry + ":0" : entry;
}

/// Returns the part of a list's entries that cites a document, or null.
const FieldDescriptor* document_part_of(const FieldDescriptor& list) {
  const auto* type = list.message_type();
  for (int index = 0; type != nullptr && index < type->field_count(); ++index)
    if (field_option(*type->field(index)).of_document()) return type->field(index);
  return nullptr;
}

Result<void> add_cleared_fields(const EventVerb& verb, const EventArguments& arguments, json::object& fields) {
  for (const EventOption& option : verb.options) {
    if (std::ranges::count(arguments.cleared, option.flag.substr(2)) == 0) continue;
    json::value empty = option.field->is_repeated() ? json::value(json::array()) : json::value("");
    if (option.field->cpp_type() == FieldDescriptor::CPPTYPE_BOOL) empty = false;
    const json::value& stated = fields.emplace(json_name(*option.field), empty).first->value();
    if (stated != empty)
      return fail(Reason::BAD_REQUEST, option.flag, "this detail is both given and cleared", "Omit one of the two.");
  }
  if (verb.event->name == "correct.trader" && !fields.contains("importer_trader"))
    return fail(Reason::BAD_REQUEST, "--importer-trader", "no trader was given",
                "Name the true trader, or remove the trader with --clear importer-trader.");
  return {};
}

}  // namespace

bool cites_documents(const EventVerb& verb) {
  const auto cites = [](const EventOption& option) {
    return field_option(*option.field).of_document() || document_part_of(*option.field) != nullptr;
  };
  return field_option(*verb.first).of_document() || std::ranges::any_of(verb.options, cites);
}

std::vector<std::string> document_arguments(const EventVerb& verb, const EventArguments& arguments) {
  std::vector<std::string> values;
  if (verb.event->name == kDocumentAddEvent || field_option(*verb.first).of_document())
    values.push_back(arguments.first);
  for (const EventOption& option : verb.options) {
    const auto text = arguments.texts.find(option.flag);
    if (field_option(*option.field).of_document() && text != arguments.texts.end() && !text->second.empty())
      values.push_back(text->second);
    const FieldDescriptor* part = document_part_of(*option.field);
    const auto list = arguments.lists.find(option.flag);
    if (part == nullptr || list == arguments.lists.end()) continue;
    // fields_for() reports the entries that have a wrong form.
    for (const std::string& entry : list->second)
      if (const auto parts = entry_from_text(*option.field, entry))
        values.push_back(text_at(parts->as_object(), json_name(*part)));
  }
  return values;
}

Result<void> check_node_address(const EventVerb& verb, const EventArguments& arguments) {
  if (field_option(*verb.first).form() == v1::FieldOption::HOST_PORT && is_host_port(arguments.first))
    TRY(canonical_node_address(arguments.first, json_name(*verb.first)));
  if (const auto address = arguments.texts.find("--node-address");
      address != arguments.texts.end() && is_host_port(address->second))
    TRY(canonical_node_address(address->second, address->first));
  return {};
}

Result<json::object> fields_for(const EventVerb& verb, const EventArguments& arguments, ProofSources& sources,
                                bool is_confidential) {
  json::object fields{{"action", verb.event->name}};
  const auto put = [&](const FieldDescriptor& field, const std::string& text) -> Result<void> {
    if (text.empty()) return {};
    if (field.message_type() != nullptr) {
      TRY_ASSIGN(fields[json_name(field)], entry_from_text(field, text));
      return {};
    }
    TRY_ASSIGN(fields[json_name(field)], resolve_argument(field, text, sources));
    return {};
  };
  TRY(put(*verb.first, arguments.first));
  for (const EventOption& option : verb.options) {
    if (const auto flag = arguments.switches.find(option.flag); flag != arguments.switches.end()) {
      // An explicit false is a statement, which no default may replace.
      if (arguments.given_switches.contains(option.flag)) fields[json_name(*option.field)] = flag->second;
    } else if (const auto text = arguments.texts.find(option.flag); text != arguments.texts.end()) {
      TRY(put(*option.field, text->second));
    } else {
      json::array list;
      for (const auto& entry : arguments.lists.at(option.flag)) {
        const bool drops_prices = is_confidential && verb.event->encrypted_value_field == nullptr;
        auto value = entry_from_text(*option.field, drops_prices ? with_omitted_price(*option.field, entry) : entry);
        if (!value) return fail(value.error().reason, option.flag, value.error().message);
        TRY(resolve_entry_files(*option.field, *value, sources));
        list.push_back(std::move(*value));
      }
      if (!list.empty()) fields[json_name(*option.field)] = std::move(list);
    }
  }
  TRY(add_cleared_fields(verb, arguments, fields));
  return fields;
}

}  // namespace kimberlite::cli
