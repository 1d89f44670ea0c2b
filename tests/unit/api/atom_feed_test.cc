// Tests the Atom feed of duties: entry ids are stable, and text is escaped.
#include "node/api/http/atom_feed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kimberlite::api {
namespace {

using testing::HasSubstr;

tables::QueryResult duties(const std::string& days_late) {
  tables::QueryResult result;
  result.columns = {"participant", "duty", "about", "due", "partner", "record", "days_late", "next"};
  result.time = "2026-12-24T06:00:00Z";
  result.rows = {{{"BW"}, {"to ship"}, {"BW-0000001"}, {"2026-12-31"}, {"IN"}, {"", true}, {days_late}, {"Ship it"}},
                 {{"BW"}, {"motion"}, {"M<O>&1"}, {"", true}, {"EC"}, {"motion"}, {"0"}, {"Say what you think"}}};
  return result;
}

std::string first_id(const std::string& feed) {
  const auto entry = feed.find("<entry>");
  return feed.substr(entry, feed.find("</id>") - feed.find("<id>"));
}

TEST(AtomFeed, LinksEachDutyToItsPage) {
  const std::string feed = atom_feed("network", duties("0"), {"2026-12-20T08:00:00Z", "2026-12-21T08:00:00Z"});
  EXPECT_THAT(feed, HasSubstr("<title>BW to ship: BW-0000001, due 2026-12-31</title>"));
  EXPECT_THAT(feed, HasSubstr("<updated>2026-12-20T08:00:00Z</updated><link href=\"/certificate/BW-0000001\"/>"));
  EXPECT_THAT(feed, HasSubstr("<title>BW motion: M&lt;O&gt;&amp;1</title>"));
  EXPECT_THAT(feed, HasSubstr("<link href=\"/record/motion/M&lt;O&gt;&amp;1\"/>"));
}

TEST(AtomFeed, OngoingDutyKeepsItsEntryId) {
  const std::vector<std::string> since{"2026-12-20T08:00:00Z", "2026-12-21T08:00:00Z"};
  EXPECT_EQ(first_id(atom_feed("network", duties("0"), since)), first_id(atom_feed("network", duties("3"), since)));
}

}  // namespace
}  // namespace kimberlite::api
