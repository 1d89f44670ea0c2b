#include "cli/event/keys/key_trail.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>

#include "cli/event/keys/inverse_events.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

void collect_named_keys(const google::protobuf::Message& message, std::vector<std::string>& keys) {
  const google::protobuf::Reflection& values = *message.GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  values.ListFields(message, &fields);
  for (const auto* field : fields) {
    const bool is_list = field->is_repeated();
    const v1::FieldOption& option = field_option(*field);
    for (int at = 0; at < (is_list ? values.FieldSize(message, field) : 1); ++at)
      if (field->message_type() != nullptr)
        collect_named_keys(is_list ? values.GetRepeatedMessage(message, field, at) : values.GetMessage(message, field),
                           keys);
      else if (option.form() == v1::FieldOption::PUBLIC_KEY || option.of_key())
        keys.push_back(is_list ? values.GetRepeatedString(message, field, at) : values.GetString(message, field));
  }
}

std::vector<std::string> keys_chosen_in(const v1::Event& event, bool motions_fix_keys) {
  std::vector<std::string> keys;
  if (const auto content = open_event(event); content && (!motions_fix_keys || authorizing_motion(*content).empty()))
    collect_named_keys(*content->message, keys);
  return keys;
}

}  // namespace

void KeyTrail::add(const LoggedEnvelope& logged) {
  if (logged.time.value < scope_.since.value) {
    if (logged.time.value >= scope_.since.value - kLookBackMs && scope_.stolen.contains(logged.signer))
      for (const v1::Event& event : logged.envelope.events()) ++signed_before_[std::string(event_name(event))];
    return;
  }
  const std::string& party = logged.envelope.participant();
  const bool is_owners = logged.signer == scope_.owner;
  const bool is_followed = !is_owners && (followed_.contains(logged.signer) ||
                                          followed_.contains(std::string(sha256(logged.signer).view())));
  if (!is_followed && party != scope_.party) return;
  for (const v1::Event& event : logged.envelope.events()) {
    const std::string subject = party == scope_.party ? subject_set_by(event) : "";
    if (const auto earlier = standing_.extract(subject)) {
      const auto [name, sequence] = earlier.mapped();
      std::ranges::lower_bound(acts_.at(name), sequence, {}, &SignedAct::sequence)->superseded_at = logged.log_index;
    }
    if (!is_followed && !is_owners) continue;
    std::vector<std::string> keys = keys_chosen_in(event, scope_.motions_fix_keys);
    std::set<std::string>& known = is_owners ? named_by_owner_ : followed_;
    if (known.size() < kFollowedKeysMax) known.insert(keys.begin(), keys.end());
    if (is_followed)
      keep({++count_, logged.log_index, logged.time, party, logged.signer, event, std::move(keys)}, subject);
  }
}

void KeyTrail::keep(SignedAct act, const std::string& subject) {
  const std::string_view name = event_name(act.event);
  const std::size_t limit = act.keys.empty() ? scope_.acts_per_kind_max : kFollowedKeysMax;
  if (!subject.empty()) standing_[subject] = {name, act.sequence};
  std::deque<SignedAct>& kept = acts_[name];
  kept.push_back(std::move(act));
  if (kept.size() <= limit) return;
  if (kept.front().superseded_at == 0 && kept.front().party == scope_.party)
    standing_.erase(subject_set_by(kept.front().event));
  kept.pop_front();
  ++omitted_[name];
}

std::vector<SignedAct> KeyTrail::acts() const {
  std::vector<SignedAct> all;
  for (const auto& kind : acts_) all.insert(all.end(), kind.second.begin(), kind.second.end());
  std::ranges::sort(all, {}, &SignedAct::sequence);
  return all;
}

std::vector<std::string> KeyTrail::gaps() const {
  std::vector<std::string> counts;
  counts.reserve(omitted_.size());
  for (const auto& [name, count] : omitted_) counts.push_back(absl::StrCat(count, " ", std::string(name)));
  std::vector<std::string> gaps;
  if (!counts.empty())
    gaps.push_back(
        "It omits older events (" + absl::StrJoin(counts, ", ") +
        "). Give the earliest possible time of the theft with --since, or run `kimberlite query events party=" +
        scope_.party + "`.");
  if (followed_.size() >= kFollowedKeysMax)
    gaps.push_back(absl::StrCat("It follows only the first ", kFollowedKeysMax, " keys. Give a later --since."));
  if (acts_.contains("")) gaps.emplace_back("This release cannot read some of the events. Upgrade it.");
  return gaps;
}

}  // namespace kimberlite::cli
