// Answers the JSON requests under /v1/office/, independently of HTTP. node/console/api/office.ts describes them.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <functional>
#include <string_view>

#include "node/office/session.h"

namespace kimberlite::office {

/// The only resource that anonymous clients may request. The link's token authorizes them.
inline constexpr std::string_view kEnrolmentResource = "enrolment";
/// The maximum number of certificates in one request for foreign parties.
inline constexpr std::size_t kForeignPartiesMax = 100;

struct Request {
  std::string_view target;  ///< the resource and its query, such as "remarks?number=BW-0002601"
  bool is_post = false;
  std::string_view body = {};
};

/// Queues an e-mail about a notice, and returns false if it sends none or knows that it cannot be sent now. It is null
/// on a node that sends no e-mail.
using SendNotice = std::function<bool(const Notice&)>;

/// Returns true if the resource, such as "companies", accepts POST requests. Thread-safe.
bool accepts_post(std::string_view resource);

/// Fails with NOT_A_PARTICIPANT if the user is anonymous and the target is not the enrolment. Thread-safe.
Result<void> check_signed_in(const User& user, std::string_view target);

/// Answers a request in one transaction, and then sends its notices. Fails with the errors of check_signed_in(), of the
/// store and of the records' rules, with NOT_FOUND for an unknown resource, or with an error that names an invalid
/// field. Not thread-safe, like the session.
Result<boost::json::object> respond(Session& session, const Request& request, const SendNotice& send_notice);

}  // namespace kimberlite::office
