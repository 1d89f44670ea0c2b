// A test fixture with a world under rules version 6, in which AE can return to paper.
#pragma once

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <string>

#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {

inline constexpr const char* kFromLeaver = "AE-0000001";

class Leaving : public Correcting {
 public:
  Leaving() { start(); }

  void start(const GenesisChange& change = {}) {
    world = world_under(6, [&](v1::Genesis& genesis) {
      add_unconnected_participants(genesis);
      // The future member would raise the quorum in the middle of a test.
      for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
        if (participant.code() == "LR") participant.set_admitted_ms(parse_time("2030-01-01T00:00:00Z")->value);
      if (change) change(genesis);
    });
  }
  void leave(const std::string& code = "AE") { return_to_paper(world, code); }
  void come_back(const boost::json::object& more = {}) { reconnect(world, "AE", more); }
  /// Adopts and carries out a motion while AE is on paper.
  void decide_without_leaver(const boost::json::object& event) {
    test::accept(world, adopt_without(world, "AE", event), event_from(event));
  }
  void sign_for_leaver(const std::string& number = test::kNumber) {
    const v1::CorrectionRecord correction = test::latest_correction(world, number);
    decide_without_leaver({{"action", "correct.sign"},
                           {"id", correction.id()},
                           {"envelope_id", to_hex(correction.envelope_id())},
                           {"motion", "MO-SIGN"}});
  }

  [[nodiscard]] v1::ParticipantRecord participant(const std::string& code = "AE") const {
    return record_in<v1::ParticipantRecord>(world, code);
  }
  /// Returns a re-export of 100 ct by AE to EC.
  [[nodiscard]] v1::CertificateIssue from_stock(const std::string& source, const std::string& origin = "",
                                                const std::string& number = kFromLeaver) const {
    return test::reexport(world, number, "EC", {{source, 10'000}}, origin);
  }
};

}  // namespace kimberlite::ledger
