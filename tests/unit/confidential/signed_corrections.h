// Completes corrections for tests that are not about their signatures.
#pragma once

#include <string>

#include "proto/messages/event.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::test {

/// Lets the root keys give all signatures that the certificate's latest correction lacks, if it is pending.
inline void sign_if_pending(World& world, const std::string& number) {
  if (world.state().certificate(number).proposals().count() == 0) return;
  const v1::CorrectionRecord correction = latest_correction(world, number);
  if (correction.state() != v1::CORRECTION_STATE_PENDING) return;
  for (const v1::MissingSignature& missing : correction.missing())
    accept(world, root(missing.party()), sign_correction(correction));
}

/// Submits a correction of a certificate as an office of `party`, and makes it take effect under any rules version.
inline void accept_signed(World& world, const std::string& party, const v1::Event& event) {
  accept(world, office_key(party), event);
  sign_if_pending(world, event_certificate_number(event));
}

}  // namespace kimberlite::test
