// Exports the schemas of events and records as JSON, for programs that do not use this library. The export includes
// names, forms, help texts and protobuf field numbers. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <vector>

namespace kimberlite {

/// Returns an object with these keys:
/// - "events": [{"name", "since", "signed_by", "help", "message", "field" or "type_url", "on", "from", "to"}, ...]
/// - "records": [{"prefix", "message"}, ...]. A record's key begins with its prefix, or equals it.
/// - "states": {"issued": {"verdict", "text", "next": [{"event", "duty"}, ...]}, ...}, for each certificate state.
/// - "verdicts": [{"name", "colour", "title", "order", "text", "crosses"}, ...], from best to worst.
/// - "messages": {"CertificateIssue": [{"number", "name", "json", "kind", ...}, ...], ...}. Options that a field does
///   not set are omitted. "default" describes the value that is filled in before signing. A field with "computed"
///   is listed so that clients can decode it, and must not be offered as an input.
///
/// An event that no later event can undo has "irreversible", which ends with the rules version "reversible_since". A
/// field in which the rules refuse a participant that is not connected has "needs_connected".
///
/// Events and fields that only a network with confidential values accepts have "confidential_only". On such a network,
/// a field with "price" must be empty, and an event with "encrypted_value" carries the amount in that field.
boost::json::object schema_to_json();

/// Converts a list of certificate states to their names, such as ["shipped", "lost"].
boost::json::array states_to_json(const std::vector<int>& states);

}  // namespace kimberlite
