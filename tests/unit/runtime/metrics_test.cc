// Tests of the Prometheus metrics page.
#include "node/runtime/platform/metrics.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kimberlite::runtime {
namespace {

using testing::HasSubstr;

TEST(Metrics, ExportsCountersWithALegacyGauge) {
  Metrics metrics;
  EXPECT_THAT(metrics.text({.peer_bytes_sent = 5}), HasSubstr("kimberlite_peer_sent_bytes_total 5\n"));
  const std::string page = metrics.text({.peer_bytes_sent = 7});
  EXPECT_THAT(page, HasSubstr("# TYPE kimberlite_peer_sent_bytes_total counter\nkimberlite_peer_sent_bytes_total 7\n"));
  EXPECT_THAT(page, HasSubstr("# TYPE kimberlite_peer_sent_bytes gauge\nkimberlite_peer_sent_bytes 7\n"));
  EXPECT_THAT(metrics.text({.peer_bytes_sent = 6}), HasSubstr("kimberlite_peer_sent_bytes_total 7\n"));
}

TEST(Metrics, KeepsTheOfflineGaugeAfterAValidatorReturns) {
  Metrics metrics;
  EXPECT_THAT(metrics.text({.offline = {"EC"}}), HasSubstr("kimberlite_validator_away{participant=\"EC\"} 1\n"));
  EXPECT_THAT(metrics.text({}), HasSubstr("kimberlite_validator_away{participant=\"EC\"} 0\n"));
}

TEST(Metrics, DropsTheGaugesOfARetiredValidator) {
  Metrics metrics;
  EXPECT_TRUE(
      metrics.text({.offline = {"IN"}, .validators = {{"BW", 7, 0}, {"IN", 7, 30}}}).contains("{participant=\"IN\"}"));
  const std::string later = metrics.text({.validators = {{"BW", 8, 0}}});
  EXPECT_FALSE(later.contains("{participant=\"IN\"}"));
  EXPECT_TRUE(later.contains("kimberlite_validator_clock_ahead_seconds{participant=\"BW\"}"));
}

TEST(Metrics, EachValidatorHasItsHeightAndItsClock) {
  Metrics metrics;
  const std::string page =
      metrics.text({.validators = {{.participant = "EC", .final_height = 7, .clock_ahead_s = -3600}}});
  EXPECT_THAT(page, HasSubstr("kimberlite_validator_final_height{participant=\"EC\"} 7\n"));
  EXPECT_THAT(page, HasSubstr("kimberlite_validator_clock_ahead_seconds{participant=\"EC\"} -3600\n"));
}

}  // namespace
}  // namespace kimberlite::runtime
