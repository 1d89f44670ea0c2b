// Tests which node's result is returned after failover. The callback fakes each response, so no connection is made.
#include "cli/nodes/any_node.h"

#include <gtest/gtest.h>

#include <map>
#include <string>

namespace kimberlite::cli {
namespace {

/// Calls the nodes AE, BW and EC, which fail as given. Returns the resulting "REASON node", or "" on success.
std::string error_from_nodes(const std::map<std::string, Reason>& failures) {
  constexpr std::int64_t kTimeoutMs = 1;
  ClientConfig config;
  for (const char* name : {"AE", "BW", "EC"}) config.nodes.push_back({.name = name, .grpc = "127.0.0.1:1", .http = ""});
  config.default_node = "AE";
  const auto result = call_any_node(config, kTimeoutMs, [&](NodeClient& node) -> Result<void> {
    const auto failure = failures.find(node.address().name);
    if (failure == failures.end()) return {};
    return fail(failure->second, node.address().name, "");
  });
  return result ? "" : std::string(reason_name(result.error().reason)) + " " + result.error().field;
}

TEST(AnyNode, SucceedsIfAnyNodeResponds) {
  EXPECT_EQ(error_from_nodes({}), "");
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::NOT_A_PARTICIPANT}}), "");
}

// Reporting UNAVAILABLE would suggest an outage, although another node has replied that the record does not exist.
TEST(AnyNode, PrefersDefiniteErrorToOfflineNode) {
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::NOT_FOUND}}), "NOT_FOUND BW");
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::OVERLOADED}, {"EC", Reason::BAD_REQUEST}}),
            "BAD_REQUEST EC");
}

TEST(AnyNode, ReturnsFirstErrorIfAllNodesAreOffline) {
  EXPECT_EQ(error_from_nodes({{"AE", Reason::UNAVAILABLE}, {"BW", Reason::OVERLOADED}, {"EC", Reason::UNAVAILABLE}}),
            "UNAVAILABLE AE");
}

}  // namespace
}  // namespace kimberlite::cli
