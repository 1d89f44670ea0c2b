// Appends to the activity log, which tells who changed an office record, signed in or exported data. The store's
// triggers refuse every other change of the log, except for a logged erasure. Not thread-safe, like the session.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "node/office/session.h"

namespace kimberlite::office {

/// One step. Administrators read it, so it must have no price and no secret. Personal data may be only in `before`,
/// `after` and `reason`, which an erasure of `trader` or `person` blanks.
struct Activity {
  std::string action;        ///< such as "company.change". The console's text for it is `activity_company_change`.
  std::string subject = {};  ///< a certificate's number, an id, a code or a key
  std::string trader = {};   ///< the pseudonym of the company that the step is about, if any
  std::int64_t person = 0;   ///< the id of the person that the step is about, if any
  /// The values of fields, which are not nested. The console's label of a field is `activity_field_NAME`.
  boost::json::object before = {};
  boost::json::object after = {};
  std::string reason = {};
};

/// Logs a step of the session's user, with the names that the user and the person or company have now, and returns the
/// entry's id. Call it in the transaction that makes the change. Fails with the store's errors.
Result<std::int64_t> log_activity(Session& session, const Activity& activity);
/// Like log_activity(), for a step that another user took at another time.
Result<std::int64_t> log_activity(Store& store, const User& user, TimeMs at, const Activity& activity);
/// Like log_activity(), but leaves out the fields that are the same before and after, and logs nothing if all are. An
/// empty text is the same as a missing field.
Result<void> log_change(Session& session, Activity activity);

}  // namespace kimberlite::office
