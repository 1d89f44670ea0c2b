// Tests which import lines may run concurrently. tests/cluster/submitting/import_test.cc covers imports on real nodes.
#include "cli/import/line_order.h"

#include <absl/strings/str_join.h>
#include <gtest/gtest.h>

#include "tests/world/events.h"

namespace kimberlite::cli {
namespace {

/// Starts every line that may start, and returns their numbers separated by spaces.
std::string begin_all(LineOrder& order) {
  std::vector<std::string> begun;
  for (auto line = order.next(); line; line = order.next()) {
    order.begin(*line);
    begun.emplace_back(std::to_string(*line));
  }
  return absl::StrJoin(begun, " ");
}

TEST(LineOrder, LinesOfOneCertificateRunInOrder) {
  LineOrder order;
  order.add(0, test::ship("BW-0000001"));
  order.add(1, test::arrive("BW-0000001"));
  order.add(2, test::ship("BW-0000002"));
  order.add(3, test::confirm("BW-0000001", "EC"));
  order.add(4, test::event_of(test::reexport(0, "EC-0000001", "IN", {{"BW-0000001", 1}, {"BW-0000002", 1}})));
  order.add(5, test::ship("EC-0000001"));
  EXPECT_EQ(begin_all(order), "0 2");
  order.end(0);
  EXPECT_EQ(begin_all(order), "1");
  order.end(1);
  EXPECT_EQ(begin_all(order), "3");
  order.end(3);
  EXPECT_EQ(begin_all(order), "") << "the re-export draws on both";
  order.end(2);
  EXPECT_EQ(begin_all(order), "4");
  order.end(4);
  EXPECT_EQ(begin_all(order), "5");
  order.end(5);
  EXPECT_EQ(order.size(), 0U);
}

TEST(LineOrder, ReportsRunTogetherButKeepTheirPlaceAmongOtherLines) {
  const auto report = [](const std::string& number) {
    return test::with(R"({"action":"cert.second_paper","found":"in the post"})", {{"number", number}});
  };
  LineOrder order;
  order.add(0, test::confirm("BW-0000001", "EC"));
  order.add(1, report("BW-0000001"));
  order.add(2, report("BW-0000002"));
  order.add(3, test::ship("EC-0000001"));
  EXPECT_EQ(begin_all(order), "0");
  order.end(0);
  EXPECT_EQ(begin_all(order), "1 2");
  order.end(2);
  EXPECT_EQ(begin_all(order), "") << "the shipment may draw on the reported certificate";
  order.end(1);
  EXPECT_EQ(begin_all(order), "3");
}

TEST(LineOrder, NonCertificateLineIsBarrier) {
  LineOrder order;
  order.add(0, test::ship("BW-0000001"));
  order.add(1, test::lift("M-1"));
  order.add(2, test::ship("BW-0000002"));
  EXPECT_EQ(begin_all(order), "0");
  order.end(0);
  EXPECT_EQ(begin_all(order), "1");
  order.end(1);
  EXPECT_EQ(begin_all(order), "2");
}

}  // namespace
}  // namespace kimberlite::cli
