// Completes the two events that list and connect participants, `participant add-unconnected` and `participant admit`,
// from the ledger and the shipped list of participants. Thread-safe: no state.
#pragma once

#include <boost/json/object.hpp>
#include <set>
#include <string>
#include <vector>

#include "cli/event/event_session.h"
#include "cli/event/event_verbs.h"
#include "proto/base/error.h"

namespace CLI {
class App;
}

namespace kimberlite::cli {

/// Replaces the first argument of `participant add-unconnected` with a list of entries, and adds --all. REQUIRES:
/// `arguments` outlives `command`.
void add_listing_arguments(CLI::App& command, EventArguments& arguments);

/// The participants that `participant add-unconnected` lists.
struct ListingRequest {
  std::vector<std::string> entries;  ///< as typed: CODE:NAME:STATES:ROLE:ADMITTED:PREFIX:DIGITS, or a part of that
  bool all = false;                  ///< whether to add the rest of the shipped list
  std::set<std::string> taken;       ///< the codes that the ledger already uses, or that a measure has removed
  TimeMs ledger_time;
};

/// Sets the participants in `fields`, the event's JSON form, and appends their territories. The shipped list supplies
/// the parts that an entry omits. Fails with BAD_REQUEST if an entry is incomplete or repeated, or if there is nothing
/// to list.
Result<void> fill_listing(const ListingRequest& request, boost::json::object& fields);

/// Completes `fields`, the JSON form of the verb's event, and prints what the signer should know about it. Does nothing
/// for other events than these two. Fails as fill_listing() does, or with the errors of the nodes.
Result<void> complete_membership_fields(const EventSession& session, const EventVerb& verb,
                                        boost::json::object& fields);

}  // namespace kimberlite::cli
