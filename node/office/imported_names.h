// Adds the names and addresses of an imported register to the office's directory. It fills in what is missing and
// replaces nothing, because an officer may have corrected it. Not thread-safe, like the session.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>

#include "node/office/request_fields.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// The maximum number of entries in one request.
inline constexpr std::size_t kFillEntriesMax = 500;

/// These answer a request that has the list `fill`, with one result for each entry. A bad entry does not affect the
/// others. They fail with NOT_A_PARTICIPANT unless the user is an officer, with BAD_REQUEST for a malformed list, or
/// like the store.
Result<boost::json::object> fill_companies(Session& session, const RequestFields& fields);
Result<boost::json::object> fill_foreign_parties(Session& session, const RequestFields& fields);

}  // namespace kimberlite::office
