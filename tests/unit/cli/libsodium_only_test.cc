// `audit --libsodium-only` verifies a log without the fast signature path.
#include <gtest/gtest.h>

#include <sstream>

#include "cli/run.h"
#include "proto/crypto/frequent_signer.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"

namespace kimberlite::cli {
namespace {

TEST(LibsodiumOnly, AnAuditBuildsNoTablesWithTheOption) {
  TestLog log(test_genesis());
  log.add_block({log.advance_clock(1'167'700'000'000)});
  std::vector<std::string> envelopes;
  for (std::size_t i = 0; i < kValidSignaturesBeforeTables; ++i)
    envelopes.push_back(log.issue("BW-000" + std::to_string(1000 + i)));
  log.add_block(envelopes);
  const TemporaryFolder folder;
  log.write(folder.path());
  const auto audit_uses_tables = [&](std::vector<std::string> arguments) {
    arguments.insert(arguments.end(),
                     {"--tiles", folder.path().string(), "--fingerprint", log.genesis().chain_id.hex()});
    std::ostringstream output;
    EXPECT_EQ(run(arguments, output, output), ExitCode::kOk) << output.str();
    return frequent_signers().find(test::office_key("BW").key->public_key()) != nullptr;
  };
  EXPECT_FALSE(audit_uses_tables({"audit", "--libsodium-only"}));
  EXPECT_TRUE(audit_uses_tables({"audit"}));
}

}  // namespace
}  // namespace kimberlite::cli
