// Tests that the client rejects oversized requests locally. The tests with a real node are in tests/cluster.
#include "cli/nodes/client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "proto/messages/envelope.h"
#include "proto/messages/request_limit.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;

TEST(Client, RejectsOversizedRequestsWithoutSending) {
  constexpr std::int64_t kTimeoutMs = 1'000;
  NodeClient nobody({.name = "nobody", .grpc = "127.0.0.1:1", .http = ""}, kTimeoutMs);
  const Error submitted = test::error_of(nobody.submit(std::string(kEnvelopeBytesMax + 1, 'x'), kTimeoutMs));
  EXPECT_EQ(submitted.reason, Reason::ENVELOPE_TOO_LARGE);
  EXPECT_THAT(submitted.message, HasSubstr("60001 bytes, but at most 60000"));
  const Error state = test::error_of(nobody.state(std::string(kRequestBytesMax, 'x')));
  EXPECT_EQ(state.reason, Reason::BAD_REQUEST);
  EXPECT_THAT(state.message, HasSubstr("at most 131072"));
}

}  // namespace
}  // namespace kimberlite::cli
