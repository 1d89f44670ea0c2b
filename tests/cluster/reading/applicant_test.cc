// On a members-only log, an applicant's root key opens its application and its reviews, and no other read path.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <vector>

#include "cli/home/access_key.h"
#include "cli/home/stored_key.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/civil_time.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/world/keys.h"

namespace kimberlite::cluster {
namespace {

TEST(Applicant, ReadsItsApplicationAndReviewsAndNothingElse) {
  using testing::HasSubstr;
  ReadyNetwork network({.voters = 1, .members_only = true, .rules = 3});
  commit(network, "BW", 1);
  const std::filesystem::path key_file = network.folder() / "keys" / "KE" / "root.key";
  ASSERT_TRUE(cli::save_new_key(key_file, test::key_named("KE")));
  run_cli_checked(network, {"membership", "apply", "KE", "--name", "Kenya", "--authorities", "Ministry of Mining",
                            "--root-key", test::key_named("KE").public_key().hex(), "-y"});
  const std::string day = format_date(day_of(TimeMs{network.genesis().genesis->genesis_time_ms()}) + 30);
  for (const std::string reviewed : {"KE", "IN"})
    run_cli_checked(network, {"review", "call", "RM-" + reviewed, "--kind", "experts", "--participant", reviewed,
                              "--from-date", day, "--to-date", day, "-y"});

  cli::NodeAddress address = network.address("BW");
  address.access_key = std::make_shared<const cli::AccessKey>("KE", key_file, network.genesis().chain_id);
  cli::HttpGet http(address.http, kHttpMs, address.access_key);
  cli::HttpGet member(address.http, kHttpMs);
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return member.get("/v1/reviews").value_or("").contains("RM-IN"); }));
  for (const char* own : {"/v1/record/review/RM-KE", "/v1/proof/review/RM-KE", "/v1/reviews"}) {
    const std::string body = http.get(own).value_or("refused");
    EXPECT_THAT(body, HasSubstr("RM-KE")) << own;
    EXPECT_FALSE(body.contains("RM-IN")) << own;
  }
  EXPECT_THAT(run_cli_checked(network, {"show", "application/KE", "--read-as", "KE"}).output, HasSubstr("Kenya"));
  EXPECT_THAT(run_cli_checked(network, {"today", "KE", "--read-as", "KE"}).output, HasSubstr("nothing to do"));
  for (const char* closed :
       {"/v1/record/certificate/BW-0000001", "/v1/proof/certificate/BW-0000001", "/v1/record/review/RM-IN",
        "/v1/actions?record=certificate/BW-0000001", "/v1/certificates", "/v1/events", "/v1/dollars",
        "/v1/search?text=1", "/v1/trace?number=BW-0000001", "/tile/entries/000.p/1", "/v1/log?from=0"})
    ASSERT_THAT(test::error_of(http.get(closed)).message.text(), HasSubstr("this network is members-only")) << closed;

  cli::NodeClient grpc(address, kHttpMs);
  EXPECT_TRUE(grpc.state("review/RM-KE"));
  const auto ignore_leaf = [](const v1::WatchResponse&) { return false; };
  for (const Error& refused :
       {test::error_of(grpc.state("certificate/BW-0000001")), test::error_of(grpc.prove("certificate/BW-0000001")),
        test::error_of(grpc.list("certificate/", "", 1)), test::error_of(grpc.watch(0, ignore_leaf))})
    EXPECT_EQ(refused.reason, Reason::NOT_A_PARTICIPANT) << refused.to_string();
}

}  // namespace
}  // namespace kimberlite::cluster
