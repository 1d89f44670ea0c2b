// The setting node.libsodium_only keeps a node from using the fast signature path.
#include <gtest/gtest.h>

#include "node/runtime/daemon/configuration.h"
#include "node/runtime/daemon/startup.h"
#include "proto/crypto/frequent_signer.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

TEST(LibsodiumOnly, IsReadFromTheConfigurationFile) {
  const auto read = parse_configuration(R"([node]
participant = "BW"
libsodium_only = true
[listen]
peer = "127.0.0.1:7101"
grpc = "127.0.0.1:7201"
http = "127.0.0.1:7301"
)",
                                        "/srv/kimberlite");
  ASSERT_TRUE(read) << read.error().message.text();
  EXPECT_TRUE(read->libsodium_only);
}

TEST(LibsodiumOnly, NoKeyGetsTablesAfterTheStart) {
  TestNetwork network(kFour);
  Configuration& configuration = network.configuration("BW");
  const SecretKey key = *SecretKey::from_seed(std::string(SecretKey::kSeedSize, 'k'));
  const Signature signature = key.sign("message");
  for (const bool only : {true, false}) {
    configuration.libsodium_only = only;
    ASSERT_TRUE(read_identity(configuration));
    for (std::size_t i = 0; i < kValidSignaturesBeforeTables; ++i)
      ASSERT_TRUE(verify_signature(key.public_key(), "message", signature));
    EXPECT_EQ(frequent_signers().find(key.public_key()) == nullptr, only);
  }
}

}  // namespace
}  // namespace kimberlite::runtime
