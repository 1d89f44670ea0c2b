// Tests that nodes still connect after the TLS certificates that they created at startup have expired. Uses a fake
// clock, not long-running daemons.
#include <gtest/gtest.h>
#include <openssl/asn1.h>
#include <openssl/x509.h>

#include <atomic>
#include <ctime>
#include <memory>

#include "tests/unit/net/test_node.h"

namespace {

std::atomic<std::time_t> ahead_s = 0;

}  // namespace

// Overrides the C library's time(), which OpenSSL uses for all date checks.
extern "C" std::time_t time(std::time_t* out) noexcept {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  const std::time_t shown = now.tv_sec + ahead_s;
  if (out != nullptr) *out = shown;
  return shown;
}

namespace kimberlite::net {
namespace {

constexpr int kDaysAhead = 20 * 365;

using Date = std::unique_ptr<ASN1_TIME, decltype([](ASN1_TIME* date) { ASN1_TIME_free(date); })>;

TEST(OutlivedCertificate, BothEndsConnectAgain) {
  const auto keys = ascending_keys(2);
  TestNode listener(keys[1], {{&keys[0], 1}});
  TestNode initiator(keys[0], {{&keys[1], listener.port()}});
  ASSERT_TRUE(listener.wait_connects(1));

  const Date start(X509_gmtime_adj(nullptr, 0));
  ahead_s = std::time_t{kDaysAhead} * 24 * 3600;
  const Date later(X509_gmtime_adj(nullptr, 0));
  int days = 0;
  int seconds = 0;
  ASSERT_EQ(ASN1_TIME_diff(&days, &seconds, start.get(), later.get()), 1);
  ASSERT_GE(days, kDaysAhead) << "OpenSSL sees the advanced clock";

  listener.network().punish(0, {Reason::MALFORMED, "test", "to end the connection"});
  EXPECT_TRUE(listener.wait_connects(2));
  EXPECT_TRUE(initiator.wait_connects(2));
  ahead_s = 0;
}

}  // namespace
}  // namespace kimberlite::net
