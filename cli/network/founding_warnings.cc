#include "cli/network/founding_warnings.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>

#include "cli/network/genesis_review.h"
#include "cli/network/participant_list.h"
#include "cli/network/permanent_choices.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/two_months.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

std::string newest_list_line() {
  return absl::StrCat("`unconnected_participants = \"", newest_participant_list().name, "\"`");
}

/// Returns a warning if the network refuses numbers in the form that the newest list states, and otherwise "".
std::string number_form_warning(const v1::Genesis& genesis, const v1::GenesisParticipant& participant) {
  const ShippedParticipant* shipped = newest_participant_list().find(participant.code());
  if (shipped == nullptr || shipped->digits == 0) return "";
  const bool any_digits = participant.unconnected() && has_feature(genesis.rules(), RulesFeature::kDigitsAsPrinted);
  if (std::ranges::any_of(genesis.prefixes(), [&](const v1::GenesisPrefix& prefix) {
        return prefix.participant() == participant.code() && prefix.prefix() == shipped->prefix &&
               (any_digits || prefix.digits() == shipped->digits);
      }))
    return "";
  return absl::StrCat("the network refuses the certificate numbers of the ", shipped->name, ", which have the prefix ",
                      shipped->prefix, " and ", shipped->digits, " digits. Put ", newest_list_line(),
                      " in the template, or a [[prefixes]] table with that `prefix`, `participant` and `digits`.");
}

/// Compares values that were typed independently, to find typing errors.
void add_mismatch_warnings(const v1::Genesis& genesis, const ParticipantList* list,
                           std::vector<std::string>& warnings) {
  const std::int32_t first_day = day_of(TimeMs{genesis.genesis_time_ms()});
  const auto term = static_cast<std::int32_t>(genesis.chair().term());
  if (term != 0 && year_of(TimeMs{genesis.genesis_time_ms()}) > term + 1)
    warnings.push_back(absl::StrCat("the network refuses every event until ", format_date(first_day),
                                    ", but the Chair's term is ", term,
                                    ". Correct `genesis_time` or `term` in the template."));
  if (list == nullptr) return;
  for (const v1::GenesisParticipant& participant : genesis.participants()) {
    const ShippedParticipant* shipped = list->find(participant.code());
    if (!participant.unconnected() && participant.member_states() == 1 && shipped != nullptr &&
        shipped->member_states > 1)
      warnings.push_back(absl::StrCat("the offer of ", participant.code(), " is for one state, but the list has ",
                                      shipped->member_states, ". Write the offer again with --member-states."));
  }
}

std::string default_choice_warning(const PermanentChoice& choice) {
  return absl::StrCat("the template leaves ", choice.field, " to a default, and the choice is permanent. ",
                      choice.statement, " If the founders agree, put `", choice.line, "` ",
                      choice.field.contains('.') ? "under [parameters] in" : "at the top of", " the template.");
}

}  // namespace

void print_founding_warnings(std::ostream& err, const std::vector<std::string>& warnings) {
  for (const std::string& warning : warnings) err << "warning: " << warning << '\n';
}

std::vector<std::string> real_trade_warnings(const v1::Genesis& genesis, const ParticipantList* list) {
  if (genesis.clock() == v1::CLOCK_REPLAY) return {};
  std::vector<std::string> warnings;
  if (list != nullptr && !list->faults.empty())
    warnings.push_back(absl::StrCat("the list of participants \"", list->name, "\" ", list->faults, ". Put ",
                                    newest_list_line(), " in the template."));
  for (const v1::GenesisParticipant& participant : genesis.participants())
    if (std::string warning = number_form_warning(genesis, participant); !warning.empty())
      warnings.push_back(std::move(warning));
  if (const std::int32_t days = genesis.parameters().validity_days(); days < kTwoMonthsDaysMax)
    warnings.push_back(absl::StrCat(
        "a certificate that is valid for two calendar months cannot be issued",
        has_feature(genesis.rules(), RulesFeature::kValidityAsPrinted) ? "" : " or recorded", " if that exceeds ", days,
        " days. Put `validity_days = ", kTwoMonthsDaysMax, "` under [parameters] in the template."));
  return warnings;
}

std::vector<std::string> founding_warnings(const GenesisDocument& document, const NetworkTemplate* network_template) {
  const v1::Genesis& genesis = *document.genesis;
  std::vector<std::string> warnings{old_rules_warning(genesis), embargo_warning(genesis)};
  std::erase(warnings, "");
  std::ranges::move(viewing_key_warnings(genesis), std::back_inserter(warnings));
  // A document alone is often that of a running network. It is a concern only if the network must refuse paper.
  if (network_template != nullptr || !has_feature(genesis.rules(), RulesFeature::kValidityAsPrinted))
    std::ranges::move(real_trade_warnings(genesis, network_template == nullptr ? nullptr : network_template->list),
                      std::back_inserter(warnings));
  if (network_template == nullptr) return warnings;
  add_mismatch_warnings(genesis, network_template->list, warnings);
  // The default rules version is an old one, which already has its warning.
  for (const PermanentChoice& choice : permanent_choices(genesis))
    if (choice.field != "rules" && is_left_to_default(choice, *network_template))
      warnings.push_back(default_choice_warning(choice));
  return warnings;
}

}  // namespace kimberlite::cli
