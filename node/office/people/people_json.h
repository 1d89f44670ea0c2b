// The JSON that the requests for people and for invitations share. Not thread-safe, like the session.
#pragma once

#include <boost/json/object.hpp>

#include "node/office/invitations.h"
#include "node/office/request_fields.h"

namespace kimberlite::office {

/// Returns a person with only the fields `name` and `email`. Its errors name the field.
Result<Person> read_person_details(const RequestFields& fields);

/// Leaves out the person if the invitation has no name, and their address for an anonymous user. Fails as the store
/// does.
Result<boost::json::object> invitation_to_json(Session& session, const Invitation& invitation);

}  // namespace kimberlite::office
