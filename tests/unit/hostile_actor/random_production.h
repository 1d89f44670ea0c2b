// Turns ordinary events into those of mixed or forgotten production. Most results are valid, and some have parts that
// do not add up, so that the rules must refuse them. Not thread-safe.
#pragma once

#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "tests/unit/hostile_actor/balances.h"
#include "tests/unit/hostile_actor/random_source.h"

namespace kimberlite::test {

/// Takes a part of the weight from `source`, and leaves the rest as mined.
void mix_in(RandomSource& random, const Books& books, const std::string& source, v1::CertificateIssue& event);
/// Moves the dates into the past, to either side of the period for late entries, and gives a reason.
void enter_late(RandomSource& random, v1::CertificateIssue& event);

/// Adds `source`, resizes either part, moves carats between the parts, or removes the imported part.
void change_parts(RandomSource& random, const Books& books, const std::string& source, v1::CorrectCertificate& event);
/// Moves the issue date, the shipment date or both.
void change_dates(RandomSource& random, int today, v1::CorrectCertificate& event);
/// Enters the shipment on a day on which the certificate was valid.
void state_shipment(RandomSource& random, int today, v1::CorrectCertificate& event);

}  // namespace kimberlite::test
