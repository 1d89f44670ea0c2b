#include "cli/event/keys/inverse_events.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <string_view>
#include <utility>

#include "cli/event/event_verbs.h"
#include "proto/base/assert.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

/// Apart from a cause, the event `ends` has only fields that `begins` has too. They identify the subject.
struct InversePair {
  std::string_view begins;
  std::string_view ends;
  bool is_mutual = false;  ///< whether `begins` needs no further facts to take back `ends`
};

constexpr std::array kInversePairs{
    InversePair{"area.close", "area.open", true},
    InversePair{"ban.impose", "ban.lift"},
    InversePair{"cert.issue", "cert.void"},
    InversePair{"contact.publish", "contact.withdraw"},
    InversePair{"conviction.notice", "conviction.quash"},
    InversePair{"document.add", "document.withdraw"},
    InversePair{"licence.grant", "licence.revoke"},
    InversePair{"motion.object", "motion.withdraw_objection", true},
};

const InversePair* inverse_pair_with(std::string_view name) {
  const auto found = std::ranges::find_if(
      kInversePairs, [&](const InversePair& pair) { return pair.begins == name || pair.ends == name; });
  return found == kInversePairs.end() ? nullptr : &*found;
}

/// Returns the event `name` in JSON, with the values that `event` has in the fields of the same names.
boost::json::object same_fields_as(std::string_view name, const v1::Event& event) {
  const boost::json::object given = event_to_json(event);
  boost::json::object fields{{"action", name}};
  const google::protobuf::Descriptor& type = *event_kind_named(name)->type;
  for (int index = 0; index < type.field_count(); ++index)
    if (const std::string field = json_name(*type.field(index)); field == "cause")
      fields[field] = "signed with a stolen key";
    else if (given.contains(field))
      fields[field] = given.at(field);
  return fields;
}

std::string as_shell_word(const std::string& text) {
  const auto is_plain = [](unsigned char letter) { return absl::ascii_isalnum(letter) || letter == '-'; };
  return std::ranges::all_of(text, is_plain) ? text : "'" + absl::StrReplaceAll(text, {{"'", "'\\''"}}) + "'";
}

}  // namespace

std::optional<v1::Event> inverse_of(const v1::Event& event) {
  const std::string_view name = event_name(event);
  const InversePair* pair = inverse_pair_with(name);
  if (pair == nullptr || (name == pair->ends && !pair->is_mutual)) return std::nullopt;
  auto inverse = event_from_json(same_fields_as(name == pair->ends ? pair->begins : pair->ends, event));
  if (!inverse) return std::nullopt;
  return *std::move(inverse);
}

std::string subject_set_by(const v1::Event& event) {
  const InversePair* pair = inverse_pair_with(event_name(event));
  return pair == nullptr ? "" : boost::json::serialize(same_fields_as(pair->ends, event));
}

std::string command_that_sends(const v1::Event& event, const std::string& party) {
  const auto verb = std::ranges::find(event_verbs(), event_kind_named(event_name(event)), &EventVerb::event);
  KIMBERLITE_ASSERT(verb != event_verbs().end(), "the event has a command");
  const boost::json::object fields = event_to_json(event);
  std::string command = "kimberlite " + verb->command() + " " + as_shell_word(text_at(fields, json_name(*verb->first)));
  for (const EventOption& option : verb->options)
    if (const auto* value = fields.if_contains(json_name(*option.field)))
      absl::StrAppend(&command, " ", option.flag, " ", as_shell_word(json_text(*value)));
  return command + " --as " + party;
}

}  // namespace kimberlite::cli
