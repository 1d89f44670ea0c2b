// Turns the facts of the model into events. It never reads the ledger, so an event states only what its fact does.
// Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "tests/unit/repairability/parcels.h"

namespace kimberlite::repairability {

/// The circumstances in which a fact is entered.
struct Occasion {
  int today{};
  bool is_simple{};  ///< True under the rules versions that have no lists of origins, and no dates of steps.
};

/// Returns the ordinary event for the fact. REQUIRES: it is not a connection.
v1::Event entry_for(const Fact& fact, const Occasion& occasion);

/// Return corrections that state the truth. The caller sets the counters and flags.
v1::CorrectCertificate true_certificate(const Item& item);
v1::CorrectReceipt true_receipt(const Fact& receipt);
v1::CorrectLicence true_licence(const Fact& licence);
v1::CorrectNote true_note(const Fact& note);
/// Returns the `cert.correct` or `cert.amend_record` that states the truth.
v1::Event released_amendment(const Fact& certificate);

/// Returns an event that has only a certificate's number and a cause.
v1::Event plain_event(const std::string& action, const std::string& number);

}  // namespace kimberlite::repairability
