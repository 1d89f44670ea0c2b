#include "cli/event/offline_checks.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <string>
#include <vector>

#include "cli/event/event_verbs.h"
#include "cli/signing/certificate_records.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/stock/allocator.h"
#include "proto/base/formats.h"
#include "proto/confidential/genesis_setting.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// Returns the options that the user omitted and whose defaults come from records that can change after genesis.
std::vector<std::string> options_needing_ledger(const v1::Event& event, const boost::json::object& typed,
                                                bool is_confidential) {
  std::vector<std::string> flags;
  const auto verb = std::ranges::find(event_verbs(), event_kind_named(event_name(event)), &EventVerb::event);
  const auto content = open_event(event);
  if (verb == event_verbs().end() || !content) return flags;
  for (const EventOption& option : verb->options) {
    const v1::FieldOption::Default source = field_option(*option.field).default_();
    const bool is_dropped =
        is_confidential && field_option(*option.field).price() && content->kind->encrypted_value_field == nullptr;
    const bool is_flag = option.field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_BOOL;
    const bool is_from_ledger = source == v1::FieldOption::AS_DECLARED || source == v1::FieldOption::VALIDITY ||
                                source == v1::FieldOption::AS_RECEIVED || source == v1::FieldOption::NEXT_REVISION;
    // No option can state that there is no such date, and the rules never remove one.
    const bool may_lack = verb->group == kCorrectionGroup && shape_of(*option.field) == Shape::kDate &&
                          field_option(*option.field).optional();
    if (is_from_ledger && !may_lack && (!is_flag || is_kept_flag(*verb, option)) && !is_dropped &&
        prepare::is_empty(*content->message, *option.field) && !typed.contains(json_name(*option.field)))
      flags.push_back(option.flag);
  }
  return flags;
}

}  // namespace

Result<void> check_signable_offline(const GenesisDocument& genesis, const EventDraft& draft,
                                    const v1::Event& completed) {
  const auto flags = options_needing_ledger(draft.event, draft.typed, has_confidential_values(genesis));
  const bool can_clear = prepare::is_correct_event(event_name(completed)) || event_name(completed) == "ban.amend";
  if (!flags.empty())
    return fail(Reason::UNAVAILABLE, absl::StrJoin(flags, ", "),
                "no node responded, so the ledger cannot supply the defaults of these options",
                std::string("Give their values") + (can_clear ? " (--clear for none)" : "") +
                    ", or run the command where a node can be reached.");
  const RemoteState founding = genesis_records(genesis);
  v1::StockWriteOff write_off;
  const bool is_write_off = completed.other().UnpackTo(&write_off);
  for (const v1::Source& source : is_write_off ? write_off.sources() : completed.certificate_issue().sources()) {
    const std::string exporter = prefix_holder_now(founding.reader(), source.number());
    if (is_certificate_number(source.number()) && is_listed_as_unconnected(founding.reader(), exporter))
      return std::unexpected(id_needed_offline(source.number(), draft.party));
  }
  if (!prepare::asks_for_allocation(completed)) return {};
  return fail(
      Reason::UNAVAILABLE, "--allocated", "no node responded, so no lots can be chosen",
      "Run the command with --dry-run where a node can be reached, and add the lots that it lists with --source.");
}

}  // namespace kimberlite::cli
