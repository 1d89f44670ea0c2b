#include "cli/event/confirmation.h"

#include <absl/strings/str_replace.h>
#include <unistd.h>

#include <algorithm>
#include <iostream>
#include <string_view>
#include <utility>

#include "cli/event/corrections/correction_text.h"
#include "cli/terminal/colour.h"
#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/prepare/empty_field.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// Removes the dollar amounts that are 0, which on a network with confidential values means that none is stated.
void remove_absent_dollars(boost::json::object& fields) {
  const auto remove = [](boost::json::object& object) {
    if (text_at(object, "usd") == "0.00") object.stable_erase("usd");
  };
  remove(fields);
  for (auto& field : fields)
    if (auto* entries = field.value().if_array())
      for (boost::json::value& entry : *entries)
        if (entry.is_object()) remove(entry.get_object());
}

}  // namespace

bool on_terminal() {
  return isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 && isatty(STDERR_FILENO) == 1;
}

bool can_ask(const Context& context) {
  if (on_terminal()) return true;
  static bool has_told = false;
  if (isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) != 1 && !std::exchange(has_told, true))
    context.err << "note: this command does not ask for confirmation, because its output does not go to a terminal.\n";
  return false;
}

void print_for_signer(const Context& context, const std::string& party, const v1::Event& event,
                      const std::vector<ReferencedRecord>& referenced, const std::set<std::string>& as_declared,
                      bool is_confidential) {
  for (const ReferencedRecord& record : referenced) print_referenced_record(record, context.err);
  context.err << "You are signing this event for " << party << ":\n\n";
  boost::json::object fields = all_fields(event);
  if (is_confidential) remove_absent_dollars(fields);
  const char* copied = event_certificate_number(event).empty() ? " (not given; copied from the ledger)"
                                                               : " (not given; copied from the certificate)";
  FieldList list;
  for (const FlatField& field : flatten_fields(fields)) {
    const bool is_filled_in = as_declared.contains(field.path.substr(0, field.path.find_first_of(".[")));
    list.add(field.label, field.value + (is_filled_in ? copied : ""));
  }
  list.print(context.err);
  context.err << '\n';
}

std::set<std::string> fields_as_declared(const v1::Event& typed, const v1::Event& completed) {
  const auto before = open_event(typed);
  const auto after = open_event(completed);
  std::set<std::string> names;
  if (!before || !after || event_certificate_number(completed).empty()) return names;
  const google::protobuf::Descriptor& type = *after->kind->type;
  for (int index = 0; index < type.field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *type.field(index);
    if (field_option(field).default_() == v1::FieldOption::AS_DECLARED && prepare::is_empty(*before->message, field) &&
        !prepare::is_empty(*after->message, field))
      names.insert(json_name(field));
  }
  return names;
}

std::string effect_for_signer(const std::string& party, const v1::Event& event, const std::string& acts_for) {
  constexpr std::pair<std::string_view, std::string_view> kEffects[] = {
      {"cert.record", "Compare each field with the printed certificate. Only {party} will vouch for this record."},
      {"cert.amend_record",
       "The amendment undoes a confirmed receipt and the exporter's attestation, so both must be given again."},
      {"cert.void_record", "Voiding also undoes a confirmed receipt."},
      {"cert.attest",
       "Compare the record with your own files. {party} will vouch for it as if it had been issued here."},
      {"cert.contest", "The importer cannot re-export the remaining goods until {party} attests the certificate."},
      {"stock.write_off", "These carats can no longer be re-exported. Give the rough weight, not the polished one."},
      {"receipt.record", "Compare each field with the import confirmation. Only {party} will vouch for this receipt."}};
  if (!acts_for.empty())
    return acts_for + " does not use this ledger, so you report this step on its behalf. Only " + party +
           " will vouch for it.";
  const auto effect =
      std::ranges::find(kEffects, event_name(event), &std::pair<std::string_view, std::string_view>::first);
  return effect == std::end(kEffects) ? "" : absl::StrReplaceAll(std::string(effect->second), {{"{party}", party}});
}

std::string finality_for_signer(const v1::Event& event, std::uint32_t rules_version) {
  if (has_feature(rules_version, RulesFeature::kCorrections)) return "";
  if (event.has_certificate_ship())
    return "After shipment, this network cannot change the destination or the traders.\n";
  if (!event.has_receipt_confirm() && event_name(event) != "receipt.record") return "";
  return "This network can withdraw a receipt only for a short time, and only until its goods are re-exported.\n";
}

void print_advice(const Context& context, const prepare::Advice& advice) {
  const std::vector<facts::Concern>& concerns = advice.concerns.list;
  const std::vector<std::string> lines = facts::concern_lines(advice.concerns);
  for (std::size_t index = 0; index < lines.size(); ++index) {
    const std::string line = printable(lines[index]);
    const bool is_stop = index < concerns.size() && concerns[index].level == facts::ConcernLevel::kStop;
    context.err << (is_stop ? coloured(line, Colour::kBad, context.err) : line) << '\n';
  }
  if (!advice.stops.empty())
    context.err << "warning: This event moves the goods on despite a stop. The ledger may accept it all the same.\n";
  for (const prepare::EventWarning& warning : advice.warnings)
    context.err << "warning: " << printable(with_commands(warning.text)) << '\n';
}

bool confirm_sending(const Context& context, const prepare::Advice& advice) {
  return prompt_yes_no(context, std::string("Accepted events stay on the ledger permanently. ") +
                                    (advice.stops.empty() ? "Send now?" : "Send despite the stop?"));
}

bool prompt_yes_no(const Context& context, const std::string& prompt) {
  context.err << prompt << " [y/N] " << std::flush;
  std::string reply;
  std::getline(std::cin, reply);
  return reply == "y" || reply == "Y" || reply == "yes";
}

}  // namespace kimberlite::cli
