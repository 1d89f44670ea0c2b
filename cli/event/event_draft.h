// Turns a command's arguments into an event and its party. These functions connect the session, after the checks that
// need no node. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "cli/event/event_session.h"
#include "cli/event/event_verbs.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// An event as the user gave it.
struct EventDraft {
  v1::Event event;
  boost::json::object typed;  ///< the JSON from which the event was parsed
  std::string party;          ///< empty for a correction whose key decides it
  std::string acts_for = {};  ///< as in CertificateSigner
  bool is_borrowed = false;   ///< whether the fields came from a motion or an offer
};

/// Returns the event of the verb's own command. Fails with the error of an argument, or with those of the nodes.
Result<EventDraft> draft_of_verb(EventSession& session, const EventVerb& verb);
/// Like draft_of_verb(), for an event in JSON.
Result<EventDraft> draft_of_json(EventSession& session, const boost::json::object& typed);

}  // namespace kimberlite::cli
