// Collects what the rows of a register state about an existing certificate (ImportLine::stated). Thread-safe: pure.
#pragma once

#include <boost/json.hpp>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/text/countries.h"
#include "proto/text/notations.h"

namespace kimberlite::registers {

/// Parses the values of a row's printed keys, which `fields` has under the JSON names of their fields. Fails with the
/// error of an unreadable value, or with BAD_AMOUNT for a figure of 0, which no certificate has.
Result<v1::CertificateRecord> parse_stated(boost::json::object fields, const Notations& notations,
                                           const ParticipantNames& participants);

/// Adds a further row of the same certificate. Lists are united, and figures are added up unless they repeat. Fails
/// with BAD_REQUEST if the rows differ in another field.
Result<void> join_stated(v1::CertificateRecord& first, const v1::CertificateRecord& next);

}  // namespace kimberlite::registers
