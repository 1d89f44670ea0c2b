// Converts the arguments of an event command to the event's JSON form. Thread-safe, but it may read key files and
// documents.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "cli/event/event_verbs.h"
#include "cli/event/possession_proofs.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

struct EventArguments;

/// Fails if the arguments contain a node address to which no node can connect. The ledger checks only its form.
Result<void> check_node_address(const EventVerb& verb, const EventArguments& arguments);

/// Returns whether the event has a field that cites a document, directly or in the entries of a list.
bool cites_documents(const EventVerb& verb);
/// Returns the file names and digests that the user gave for those fields, or for a new document.
std::vector<std::string> document_arguments(const EventVerb& verb, const EventArguments& arguments);

/// Converts the arguments to the event's JSON form, and adds the key files among them to `sources`. Fails if a file
/// cannot be read, or if a list entry has the wrong form. If `is_confidential` is set, a list entry may omit a price
/// that the event cannot carry.
Result<boost::json::object> fields_for(const EventVerb& verb, const EventArguments& arguments, ProofSources& sources,
                                       bool is_confidential);

}  // namespace kimberlite::cli
