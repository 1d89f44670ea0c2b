// Generates random events, most of which are valid. A Choice is a few numbers from RapidCheck or from a fixed sequence;
// together with the world's state it determines one signer and one event. Most events advance a certificate's life
// cycle, and the rest have a wrong signer, state or amount.
#pragma once

#include <array>
#include <cstdint>

#include "kimberlite/v1/event.pb.h"
#include "tests/unit/ledger/invariants.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// One number below kChoiceMax for each random decision.
using Choice = std::array<std::uint32_t, 6>;
inline constexpr std::uint32_t kChoiceMax = 1000;

struct Attempted {
  Signer signer;
  v1::Event event;
  int days_later = 0;  ///< The number of days by which the block time advances before the event.
};

/// Returns the signer and event that `choice` selects in this world.
Attempted attempt(const World& world, const Choice& choice);
/// Like attempt(), but always returns an event on the certificate `number`.
Attempted attempt_on(const World& world, const std::string& number, const Choice& choice);

/// Submits the event and returns the states before and after it.
Step take_step(World& world, const Attempted& attempted);

}  // namespace kimberlite::test
