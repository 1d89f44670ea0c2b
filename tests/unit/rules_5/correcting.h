// A test fixture with a world under rules version 5, in which AO, NA and RU are not connected.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "node/ledger/corrections/signatures.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/messages/schema.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/confidential.h"

namespace kimberlite::ledger {

inline constexpr const char* kPaper = "AO-0000001";
inline constexpr const char* kRecord = "AO-0000001-EC";
inline constexpr const char* kOnward = "EC-0000001";

class Correcting : public testing::Test {
 public:
  test::World world = world_under(5, add_unconnected_participants);

  /// Replaces the world with a new one under rules version 4.
  void start_under_4(const GenesisChange& change = {}) { world = partial_world(change); }
  void upgrade() {
    test::accept(world, test::root("EC"), R"({"action":"rules.begin","number":5})");
    world.set_time(TimeMs{world.now().value + 1});
  }
  /// Adopts a motion for the event, which takes ten days, and lets ZA carry it out.
  void decide(const boost::json::object& event) {
    adopt_event(world, event);
    test::accept(world, test::root("ZA"), proposed_in(world, std::string(event.at("motion").as_string())));
  }

  template <typename... Events>
  void by(const std::string& party, const Events&... events) {
    test::accept(world, test::office_key(party), events...);
  }
  void refused(const std::string& party, const test::AnyEvent& event, Reason reason) {
    test::expect_refused(world, test::office_key(party), event, reason);
  }

  [[nodiscard]] v1::CertificateRecord certificate(const std::string& number = test::kNumber) const {
    return world.state().certificate(number);
  }
  [[nodiscard]] v1::Event amend(const std::string& number, const boost::json::object& fields) const {
    return test::amend_certificate(world, number, fields);
  }
  [[nodiscard]] v1::Event undo(const std::string& step, const std::string& number = test::kNumber) const {
    return test::undo_step(world, number, step);
  }
  [[nodiscard]] v1::Event signature(const std::string& number = test::kNumber) const {
    return test::sign_correction(test::latest_correction(world, number));
  }
  /// Lists the missing signatures of the latest correction, as in "second_key:BW importer:EC".
  [[nodiscard]] std::string missing(const std::string& number = test::kNumber) const {
    std::string text;
    const v1::CorrectionRecord correction = test::latest_correction(world, number);
    for (const v1::MissingSignature& way : correction.missing())
      text.append(text.empty() ? "" : " ")
          .append(value_name(*v1::SignerRole_descriptor()->FindValueByNumber(way.role())))
          .append(":")
          .append(way.party());
    return text;
  }

  void ship_to(const std::string& importer, const std::string& number = test::kNumber) {
    by(number.substr(0, 2), test::production(world, number, importer), test::ship(number));
  }
  void deliver(const v1::CertificateIssue& issue) {
    by(issue.number().substr(0, 2), issue, test::ship(issue.number()));
    by(issue.importer(), confirm_alone(issue.number(), issue.importer(), issue.weight_centicarats()));
  }
  void import_on_paper(const std::string& number = kPaper) {
    by("EC", record_printed(world, number, "EC"), confirm_alone(number + "-EC", "EC"));
  }
  void embargo(const std::string& origin) {
    world.advance_days(1);
    test::accept(world, test::sanctions(),
                 test::impose("M-" + origin, origin, v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC"));
  }
  void ban(const std::string& importer, const std::string& origin) {
    world.advance_days(1);
    test::accept(world, test::root(importer),
                 test::with(R"({"action":"ban.impose","instrument":"law"})", {{"origin", origin}}));
  }
  void sign_by_motion(const std::string& number) {
    const v1::CorrectionRecord correction = test::latest_correction(world, number);
    decide({{"action", "correct.sign"},
            {"id", correction.id()},
            {"envelope_id", to_hex(correction.envelope_id())},
            {"motion", "MO-1"}});
  }
  /// Returns the JSON of a list of sources. `key` is "note" for draws on notes.
  static boost::json::array draws(const std::vector<test::Draw>& list, const char* key = "number") {
    boost::json::array entries;
    for (const test::Draw& draw : list)
      entries.push_back({{key, draw.number}, {"carats", format_hundredths(draw.weight_centicarats)}});
    return entries;
  }
};

}  // namespace kimberlite::ledger
