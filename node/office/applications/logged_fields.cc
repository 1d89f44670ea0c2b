#include "node/office/applications/logged_fields.h"

#include <absl/strings/str_join.h>

#include <boost/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/json_object.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::office {
namespace {

/// This much of its id tells a file from another with the same name.
constexpr std::size_t kLoggedIdDigits = 8;

/// Returns a field of an event as one line. Of a line of goods or a source, it takes only what cannot be a price.
std::string line_without_prices(const boost::json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_primitive()) return boost::json::serialize(value);
  std::vector<std::string> parts;
  if (value.is_array()) {
    for (const boost::json::value& entry : value.get_array()) parts.push_back(line_without_prices(entry));
    return absl::StrJoin(parts, ", ");
  }
  for (const char* name : {"hs", "number", "carats"})
    if (const auto* part = value.get_object().if_contains(name)) parts.push_back(line_without_prices(*part));
  return absl::StrJoin(parts, ": ");
}

}  // namespace

boost::json::object logged_application(const Application& application, const Enclosures& enclosures) {
  std::vector<std::string> references;
  for (const Reference& reference : enclosures.references) references.push_back(reference.text);
  std::vector<std::string> files;
  for (const auto& [kind, file] : enclosures.attachments)
    files.push_back(file.name + " (" + file.id.substr(0, kLoggedIdDigits) + ")");
  const ApplicationContent& content = application.content;
  boost::json::object fields{{"revision", application.revision},
                             {"state", application.state},
                             {"number", application.number},
                             {"consignee_name", content.consignee.name},
                             {"consignee_address", content.consignee.address},
                             {"remark", content.remark},
                             {"references", absl::StrJoin(references, ", ")},
                             {"attachments", absl::StrJoin(files, ", ")}};
  const auto event = parse_object(content.event, "event").value_or(boost::json::object{});
  const google::protobuf::Descriptor& issue = *v1::CertificateIssue::descriptor();
  std::string prices;
  for (int index = 0; index < issue.field_count(); ++index) {
    const std::string name = json_name(*issue.field(index));
    const auto* value = event.if_contains(name);
    // Every entry names the applicant already.
    if (value == nullptr || name == "exporter_trader") continue;
    if (field_option(*issue.field(index)).price())
      prices += boost::json::serialize(*value);
    else
      fields[name] = value->is_bool() ? *value : boost::json::value(line_without_prices(*value));
  }
  fields["price"] = prices;
  return fields;
}

Result<void> log_application_change(Session& session, Activity entry) {
  for (const std::string name : {"remark", "price"}) {
    if (text_at(entry.before, name) != text_at(entry.after, name)) entry.after[name + "_changed"] = true;
    entry.before.stable_erase(name);
    entry.after.stable_erase(name);
  }
  return log_change(session, std::move(entry));
}

}  // namespace kimberlite::office
