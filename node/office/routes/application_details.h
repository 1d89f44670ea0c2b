// The JSON form of an application's references, attachments and inspections. Errors name the invalid field. Not
// thread-safe, like the session.
#pragma once

#include <vector>

#include "node/office/applications/enclosures.h"
#include "node/office/applications/inspections.h"
#include "node/office/routes/routes.h"

namespace kimberlite::office {

/// Reads `references` and `attachments`. Also fails like load_own_attachment().
Result<EnclosureChange> read_enclosures(Session& session, const RequestFields& fields);
/// Reads the required field `inspection`.
Result<Inspection> read_inspection(const RequestFields& fields);

json::array references_to_json(const std::vector<Reference>& references);
/// Returns the application's `object` with those of the three lists that have entries. Fails with the store's errors.
Response with_application_details(Session& session, const Application& application, json::object object);

}  // namespace kimberlite::office
