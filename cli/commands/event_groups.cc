#include "cli/commands/event_groups.h"

#include <algorithm>
#include <array>

#include "proto/base/assert.h"

namespace kimberlite::cli {
namespace {

struct EventGroup {
  std::string_view name;
  std::string_view description;
};

constexpr auto kEventGroups = std::to_array<EventGroup>({
    {"area", "Close or reopen a mining area"},
    {"assistance", "Request, offer and track technical assistance"},
    {"ban", "Impose or lift your own ban on importing diamonds of one origin"},
    {"cert", "Record notes, duplicates and other exceptions for a certificate"},
    {"chair", "Select the Vice-Chair, or hand over the Chair"},
    {"clock", "Advance the clock of a network that replays historical data"},
    {"controls", "Require production and purchase notes for your exports"},
    {"conviction", "Report a conviction, or report that it was overturned"},
    {"export", "Link an export to its production and purchase notes"},
    {"footprint", "Publish and compare size profiles of a territory's diamonds"},
    {"group", "Appoint a working group"},
    {"indication", "Report and assess a sign that a participant does not comply"},
    {"key", "Register, revoke or replace signing keys on the ledger"},
    {"licence", "Grant, revoke or inspect a licence to mine or trade"},
    {"measure", "Impose, change or lift an embargo, a suspension or monitoring"},
    {"meeting", "Convene, attend and record meetings, such as the Plenary"},
    {"membership", "Apply to join the scheme, assess an application, or list the participants"},
    {"motion", "Propose and decide motions"},
    {"node", "Register, replace or retire a participant's node"},
    {"notice", "Record that a participant has not reported its statistics"},
    {"observer", "Admit an observer, or leave as one"},
    {"participant", "Admit, merge or withdraw participants, or set a receipt policy"},
    {"plan", "Agree and track an action plan that restores compliance"},
    {"prefix", "Assign a prefix for certificate numbers"},
    {"production", "Record diamonds that were mined under a licence"},
    {"purchase", "Record and sign purchases of diamonds within one participant"},
    {"receipt", "Withdraw a receipt that was confirmed by mistake"},
    {"recognition", "Declare that you recognize another participant's certificates"},
    {"recommendation", "Make a recommendation after a review, and track its progress"},
    {"report", "Submit or comment on an annual report"},
    {"review", "Arrange review visits and missions, and report on them"},
    {"rule", "Change a parameter of the rules"},
    {"rules", "Move the network to a newer rules version"},
    {"specimen", "Publish a specimen of your printed certificate"},
    {"stats", "Report trade and production statistics, or query another participant's"},
});

}  // namespace

std::string_view event_group_description(std::string_view name) {
  const auto group = std::ranges::find(kEventGroups, name, &EventGroup::name);
  KIMBERLITE_ASSERT(group != kEventGroups.end(), "every group of events has a description in kEventGroups");
  return group->description;
}

}  // namespace kimberlite::cli
