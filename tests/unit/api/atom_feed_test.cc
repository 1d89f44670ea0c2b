// Tests the Atom feed of duties: its ids, order, pages and links, and that text is escaped.
#include "node/api/http/atom_feed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

namespace kimberlite::api {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

FeedDuty shipping_duty(const std::string& number, std::int64_t second) {
  return {"BW", "to ship", number, "2026-12-31", "IN", "", "/certificate/" + number, "Ship it", TimeMs{second * 1000}};
}

FeedPage feed_page(const std::string& parameters, std::vector<FeedDuty> duties, const std::string& genesis = "one") {
  return atom_feed({"network", sha256(genesis), TimeMs{1000}}, tables::parse_query("today?" + parameters).value(),
                   std::move(duties), [](const std::string& id) {
                     facts::Concerns concerns;
                     if (id == "BW-0000002")
                       concerns.list.push_back(
                           {.kind = facts::concern_kind("presented_twice"), .level = facts::ConcernLevel::kStop});
                     return concerns;
                   });
}

/// Returns every text that stands between `before` and `after`.
std::vector<std::string> texts_between(const std::string& xml, const std::string& before, const std::string& after) {
  std::vector<std::string> texts;
  for (std::size_t at = xml.find(before); at != std::string::npos; at = xml.find(before, at)) {
    at += before.size();
    texts.push_back(xml.substr(at, xml.find(after, at) - at));
  }
  return texts;
}

TEST(AtomFeed, AnEntryStartsWithTheConcernsOfItsCertificate) {
  FeedDuty motion = shipping_duty("BW-0000002", 3);
  motion.duty = motion.record = "motion";
  const std::string xml =
      feed_page("format=atom", {shipping_duty("BW-0000001", 5), shipping_duty("BW-0000002", 4), motion}).xml;
  EXPECT_THAT(texts_between(xml, "<title>STOP: ", ","), ElementsAre("BW to ship: BW-0000002"));
  EXPECT_THAT(texts_between(xml, "<summary>", "<"),
              ElementsAre("Ship it. Other party: IN.", testing::StartsWith("STOP: More than one certificate"),
                          "Ship it. Other party: IN."));
}

TEST(AtomFeed, ListsNewestFirstUnlessTheQueryHasAnOrder) {
  const std::vector duties{shipping_duty("A", 5), shipping_duty("B", 9), shipping_duty("C", 7)};
  const std::string xml = feed_page("format=atom", duties).xml;
  EXPECT_THAT(texts_between(xml, "/certificate/", "\""), ElementsAre("B", "C", "A"));
  EXPECT_EQ(texts_between(xml, "<updated>", "<").at(0), "1970-01-01T00:00:09Z");
  EXPECT_THAT(xml, HasSubstr("<fh:complete/>"));
  EXPECT_THAT(texts_between(feed_page("format=atom&order=due", duties).xml, "/certificate/", "\""),
              ElementsAre("A", "B", "C"));
  EXPECT_THAT(texts_between(feed_page("format=atom", {}).xml, "<updated>", "<"), ElementsAre("1970-01-01T00:00:01Z"));
}

TEST(AtomFeed, IdDependsOnNetworkAndConditionsOnly) {
  const auto id_of = [](const std::string& parameters, const std::string& genesis = "one") {
    return texts_between(feed_page("format=atom&" + parameters, {}, genesis).xml, "<id>", "<").at(0);
  };
  EXPECT_EQ(id_of("participant=BW&duty=held"), id_of("duty=held&participant=BW&limit=5&offset=5&wait_for=3"));
  const std::set<std::string> ids{id_of(""), id_of("participant=BW"), id_of("participant=IN"),
                                  id_of("participant.from=BW"), id_of("participant=BW", "other")};
  EXPECT_EQ(ids.size(), 5U);
}

// Feed readers already know the entry ids of earlier releases.
TEST(AtomFeed, DutyKeepsItsReleasedEntryId) {
  EXPECT_THAT(
      feed_page("format=atom", {shipping_duty("BW-0000001", 5)}).xml,
      HasSubstr("<entry><id>urn:kimberlite:" + sha256("networkBWto shipBW-0000001").hex().substr(0, 32) + "</id>"));
}

TEST(AtomFeed, RowsWithOneIdBecomeOneEntryWithTheEarliestDeadline) {
  std::vector steps(3, shipping_duty("A", 5));
  steps[0].due = "";
  steps[1].due = "2026-01-01";
  EXPECT_THAT(texts_between(feed_page("format=atom", steps).xml, "<title>BW ", "<"),
              ElementsAre("to ship: A, due 2026-01-01"));
}

TEST(AtomFeed, PagesBeyondTheLimitCoverEveryDutyOnce) {
  std::vector<FeedDuty> duties;
  duties.reserve(kFeedEntriesMax + tables::kRowsMax + 1);
  while (duties.size() <= kFeedEntriesMax + tables::kRowsMax)
    duties.push_back(shipping_duty(std::to_string(duties.size()), 5));
  std::vector<std::size_t> sizes;
  std::set<std::string> seen;
  for (std::string target = "today?participant=BW&format=atom"; !target.empty() && sizes.size() < 5;) {
    const FeedPage page = feed_page(target.substr(target.find('?') + 1), duties);
    const auto numbers = texts_between(page.xml, "/certificate/", "\"");
    sizes.push_back(numbers.size());
    seen.insert(numbers.begin(), numbers.end());
    EXPECT_EQ(page.xml.contains("rel=\"next\""), !page.next.empty());
    EXPECT_FALSE(page.xml.contains("<fh:complete/>"));
    target = page.next;
  }
  EXPECT_THAT(sizes, ElementsAre(kFeedEntriesMax, tables::kRowsMax, 1U));
  EXPECT_EQ(seen.size(), duties.size());
  EXPECT_EQ(feed_page("format=atom&limit=0", duties).next, "");
}

TEST(AtomFeed, EscapesMarkupAndCharactersThatXmlForbids) {
  const std::string xml = feed_page("format=atom&remarks=%01%ff%ef%bf%bf%3c", {shipping_duty("M<O>&1", 5)}).xml;
  EXPECT_THAT(xml, HasSubstr("<title>To do: network (remarks \\u0001\\u00FF?&lt;)</title>"));
  EXPECT_THAT(xml, HasSubstr("/certificate/M&lt;O&gt;&amp;1\""));
  EXPECT_THAT(xml, Not(HasSubstr("&format")));
}

}  // namespace
}  // namespace kimberlite::api
