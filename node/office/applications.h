// Traders' applications for certificates. An officer reserves a number for an application, and then signs `cert.issue`
// with the application's digest. The application is approved once the ledger has a certificate with that digest,
// whatever happened to the application or the store meanwhile. Not thread-safe, like the session.
//
// A function that changes an application fails with NOT_FOUND if the user cannot see it, and with WRONG_STATE if its
// state forbids the change or its revision is not the given one. It fails with UNAVAILABLE if the ledger is not
// current.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/office/applications/enclosures.h"
#include "node/office/session.h"

namespace kimberlite::office {

/// An application is open while it is submitted or needs changes.
inline constexpr std::int64_t kOpenApplicationsPerTraderMax = 20;
inline constexpr std::int64_t kOpenApplicationsMax = 2'000;
/// The number of new and changed applications that one trader can submit in 24 hours.
inline constexpr std::int64_t kSubmissionsPerDayMax = 50;
/// After a reservation, the application cannot be changed, withdrawn or declined for this long.
inline constexpr std::int64_t kSigningTimeMs = 15 * 60 * 1000;
/// A number that is still free cannot be exchanged for this long, because the web console's envelopes are valid for a
/// day. Meanwhile all officers sign the same number, and the ledger accepts only one of them.
inline constexpr std::int64_t kNumberHoldMs = kDayMs;
/// The number of reservations of one application that may still become certificates.
inline constexpr std::int64_t kReservationsMax = 10;

/// The size of the random ID with which a client marks the retries of one submission.
inline constexpr std::size_t kRequestIdBytes = 16;

/// Names an application as its user last saw it.
struct Revision {
  std::int64_t id{};
  std::int64_t revision{};
};

struct ApplicationFilter {
  std::int64_t id = 0;     ///< 0 for all
  std::string state = {};  ///< empty for all
};

/// Returns the open and the newest closed applications that match, newest first. A trader gets only its own.
Result<std::vector<Application>> list_applications(Session& session, const ApplicationFilter& filter);
/// Returns the application that became this certificate or one that it replaces, if the user can see it.
Result<std::optional<Application>> find_approved_application(Session& session, std::string number);

/// Submits a new application, or a new revision of an open one. Only for traders. Fails with RECORD_FULL at a limit.
/// If the latest submission of one of the trader's applications had the same `request_id`, nothing changes: the call
/// returns that application, or fails with WRONG_STATE if the content differs. An empty `request_id` matches none.
/// Also fails like check_attached_files(), and with ZONE_NOT_ALLOWED if a required mining zone is missing.
Result<Application> submit_application(Session& session, const ApplicationContent& content,
                                       const EnclosureChange& enclosed, const std::optional<Revision>& earlier,
                                       const std::string& request_id);
/// Only for traders.
Result<Application> withdraw_application(Session& session, Revision seen);
/// Sets the state to kRejected or kChangesNeeded. Only for officers.
Result<Application> decline_application(Session& session, Revision seen, std::string_view new_state,
                                        const std::string& reason);
/// Reserves the number that the officer is about to sign. The revision stays the same, so that the officer can try
/// again. Only for officers. Fails with DUPLICATE_NUMBER if the ledger has that number, or with RECORD_FULL.
Result<Application> reserve_number(Session& session, Revision seen, const std::string& number,
                                   const ForeignParty& consignee);

/// The applications' part of follow_ledger().
Result<void> update_applications(Session& session);

}  // namespace kimberlite::office
