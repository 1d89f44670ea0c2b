// Presents the findings about a stolen key, with a remedy for each event. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "cli/event/keys/theft_findings.h"
#include "kimberlite/v1/event.pb.h"

namespace kimberlite::cli {

/// What the owner can do about an event that it does not recognize.
struct ActRemedy {
  std::string text = {};               ///< never empty; commands are in backquotes
  bool has_ended{};                    ///< whether the event is known to have no effect any more
  std::optional<v1::Event> undo = {};  ///< an event with which the root key can take it back
};

ActRemedy remedy_for(const SignedAct& act, const TheftFindings& found);
/// Returns what is left to do after the party has sent an ActRemedy::undo, or "".
std::string advice_after_undo(const v1::Event& undo, const std::string& party);
/// Returns the steps that end the party's current node key.
std::string node_key_remedy(const std::string& party);

/// Returns the command that repeats the review, without any choices.
std::string review_command(const TheftScope& scope);
/// Returns the kind and holder of a listed key, such as "office key BW-GABORONE".
std::string describe_listed_key(const KeyToReview& key, const TheftFindings& found);

/// Prints the events whose sequence number is above `after`, under the heading. Prints nothing if there are none.
void print_signed_acts(const TheftFindings& found, std::uint64_t after, const std::string& heading, std::ostream& out);
/// Prints the events, what the replacement has undone, the nodes and the numbered keys.
void print_theft_findings(const TheftFindings& found, std::ostream& out);
/// Prints which prices and node keys stay exposed, whether the list is complete, and the next step.
void print_theft_summary(const TheftFindings& found, std::ostream& out);

/// Returns the findings for --json. `revoked` has the records of the keys that this run has revoked.
boost::json::object theft_findings_to_json(const TheftFindings& found, const std::vector<v1::KeyRecord>& revoked);

}  // namespace kimberlite::cli
