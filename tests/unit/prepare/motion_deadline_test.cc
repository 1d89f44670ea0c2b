// Tests the default deadline of a motion.
#include "node/prepare/motion_deadline.h"

#include <gtest/gtest.h>

#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/civil_time.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

TEST(DefaultMotionDeadline, GivesAReservedMatterTheFullTimeAndEndsDuringItsMeeting) {
  v1::NetworkRecord network;
  network.set_clock(v1::CLOCK_WALL);
  v1::MeetingRecord meeting;
  meeting.set_begins_ms(parse_time("2027-02-20T09:00:00Z").value().value);
  meeting.set_ends_ms(parse_time("2027-02-23T18:00:00Z").value().value);
  test::MemoryState state;
  state.apply({{"network", network.SerializeAsString()}, {"meeting/P", meeting.SerializeAsString()}});
  v1::Event event;
  event.mutable_measure_impose()->set_kind(v1::MEASURE_KIND_REMOVAL);
  const auto deadline = [&](const std::string& id, std::uint32_t rules, std::string_view now) {
    network.mutable_rules()->set_number(rules);
    state.put("network", network);
    return format_time(prepare::default_motion_deadline(state, event, id, "BW", parse_time(now).value()));
  };
  EXPECT_EQ(deadline("", 4, "2027-01-01T00:00:00Z"), "2027-01-11T01:00:00Z");
  EXPECT_EQ(deadline("P", 4, "2027-01-01T00:00:00Z"), "2027-02-20T10:00:00Z");
  EXPECT_EQ(deadline("P", 4, "2027-02-12T00:00:00Z"), "2027-02-22T01:00:00Z");
  EXPECT_EQ(deadline("P", 4, "2027-02-13T17:30:00Z"), "2027-02-23T18:00:00Z");
  EXPECT_EQ(deadline("P", 3, "2027-02-21T00:00:00Z"), "2027-02-21T00:11:00Z");
  event.mutable_measure_impose()->set_kind(v1::MEASURE_KIND_MONITORED_EXPORT);
  event.mutable_measure_impose()->add_approvers("WDC");
  state.put("observer/WDC", v1::ObserverRecord());
  EXPECT_EQ(deadline("P", 4, "2027-02-21T00:00:00Z"), "2027-02-21T00:11:00Z");
}

}  // namespace
}  // namespace kimberlite::prepare
