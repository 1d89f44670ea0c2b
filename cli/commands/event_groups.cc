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
    {"ban", "Impose, amend or lift your own ban on importing diamonds of one origin"},
    {"cert", "Attest or contest a recorded certificate, add a note, or report a duplicate"},
    {"chair", "Select the Vice-Chair, or hand over the Chair"},
    {"clock", "Advance the clock of a network that replays historical data"},
    {"contact", "Publish or withdraw the public contact details of your participant or office"},
    {"controls", "Require that your exports are traced to recorded production and purchases"},
    {"conviction", "Report a conviction, or report that it was overturned"},
    {"document", "Add, download, check or withdraw a file that every node keeps, such as a report"},
    {"export", "Link an export to the records of where its diamonds were mined and bought"},
    {"footprint", "Publish and compare size profiles of a territory's diamonds"},
    {"group", "Appoint a working group"},
    {"indication", "Raise and assess a concern that a participant is breaking the scheme's rules"},
    {"key", "Register, approve, revoke or replace signing keys on the ledger"},
    {"licence", "Grant or revoke a licence to mine or trade, or record an inspection of its holder"},
    {"measure", "Impose, change or lift an embargo, a suspension or monitoring"},
    {"meeting", "Convene, attend and record meetings, such as the Plenary"},
    {"membership", "Apply to join the scheme, assess an application, or list the participants"},
    {"motion", "Propose and decide motions"},
    {"node", "Register, replace or retire a participant's node, or change its address"},
    {"notice", "Record that a participant has not reported its statistics"},
    {"observer", "Admit an observer, or give up your own observer status"},
    {"participant", "Admit, merge or withdraw participants, or set who confirms the receipt of imports"},
    {"plan", "Agree and track an action plan that brings a participant back into compliance"},
    {"prefix", "Assign a prefix for certificate numbers"},
    {"production", "Record diamonds that were mined under a licence"},
    {"purchase", "Record and sign domestic purchases of diamonds"},
    {"receipt", "Record an import confirmation from paper, or dispute a receipt"},
    {"recognition", "Declare that you recognize another participant's certificates"},
    {"recommendation", "Make a recommendation after a review, and track its progress"},
    {"report", "Submit or comment on an annual report"},
    {"review", "Arrange review visits and missions, and report on them"},
    {"rule", "Change a parameter of the rules"},
    {"rules", "Move the network to a newer rules version"},
    {"specimen", "Publish a specimen of your printed certificate"},
    {"stats", "Report trade and production statistics, or ask and answer questions about them"},
    {"stock", "Write off diamonds that were polished or lost, or add declared stock by a motion"},
});

}  // namespace

std::string_view event_group_description(std::string_view name) {
  const auto group = std::ranges::find(kEventGroups, name, &EventGroup::name);
  KIMBERLITE_ASSERT(group != kEventGroups.end(), "every group of events has a description in kEventGroups");
  return group->description;
}

}  // namespace kimberlite::cli
