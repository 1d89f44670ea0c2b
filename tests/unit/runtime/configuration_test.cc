// Tests of the configuration parser, which reports all errors at once with their keys and lines.
#include "node/runtime/daemon/configuration.h"
#include "tests/world/must.h"

#include <gtest/gtest.h>

#include <string>

namespace kimberlite::runtime {
namespace {

constexpr std::string_view kGood = R"([node]
participant = "BW"
key_file = "node.key"
data_dir = "data"
genesis_file = "../genesis.json"
viewing_keys_dir = "../secrets"

[listen]
peer = "127.0.0.1:7101"
grpc = "127.0.0.1:7201"
http = "[::1]:7301"

[peers]
EC = "peer.example:7101"

[peer_keys]
EC = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"

[log]
level = "debug"
format = "json"

[limits]
pool_envelopes_max = 5

[access]
readers = ["192.0.2.0/24"]
)";

TEST(Configuration, ReadsEverySetting) {
  const auto read = parse_configuration(kGood, "/srv/kimberlite");
  ASSERT_TRUE(read) << read.error().message.text();
  EXPECT_EQ(read->participant, "BW");
  EXPECT_EQ(read->key_file, "/srv/kimberlite/node.key");
  EXPECT_EQ(read->genesis_file, "/srv/genesis.json");
  EXPECT_EQ(read->viewing_keys_dir, "/srv/secrets");
  EXPECT_EQ(read->listen_http, "[::1]:7301");
  EXPECT_EQ(read->peers.at("EC"), "peer.example:7101");
  EXPECT_EQ(read->peer_keys.at("EC").bytes[31], 0x1f);
  EXPECT_EQ(read->log_level, "debug");
  EXPECT_EQ(read->log_format, "json");
  EXPECT_EQ(read->pool_envelopes_max, 5U);
  EXPECT_EQ(read->submissions_max, 10'000U);
  EXPECT_FALSE(read->production);
  EXPECT_FALSE(read->libsodium_only);
  ASSERT_EQ(read->readers.size(), 1U);
  EXPECT_TRUE(read->readers[0].contains(boost::asio::ip::make_address("192.0.2.9")));
}

TEST(Configuration, NamesEveryFaultWithItsLine) {
  const Error error = test::error_of(parse_configuration(R"([node]
participant = 7
colour = "red"

[listen]
peer = "no port"
grpc = "127.0.0.1:99999"

[log]
level = "loud"

[limits]
pool_envelopes_max = -1
verify_threads = "two"

[peers]
EC = "nowhere"

[peer_keys]
EC = "0001"

[access]
readers = ["local",
  "example.org"]
)",
                                                         "/srv"));
  EXPECT_EQ(error.reason, Reason::BAD_CONFIGURATION);
  const std::string& all = error.message.text();
  for (const auto* fault :
       {"line 2: node.participant", "line 3: node.colour: unknown setting", "line 6: listen.peer",
        "line 7: listen.grpc", "line 10: log.level: \"loud\" is not one of", "line 13: limits.pool_envelopes_max",
        "line 14: limits.verify_threads", "line 17: peers.EC", "line 20: peer_keys.EC", "line 24: access.readers",
        "listen.http: this required setting is missing"}) {
    EXPECT_NE(all.find(fault), std::string::npos) << fault << "\nnot in\n" << all;
  }
}

TEST(Configuration, PublicAddressDisablesLocalReadersByDefault) {
  const auto readers = [](const std::string& more) {
    const auto read = parse_configuration(
        "[node]\nparticipant = \"BW\"\n[listen]\npeer = \"a:1\"\ngrpc = \"a:2\"\nhttp = \"a:3\"\n" + more, "/srv");
    EXPECT_TRUE(read) << read.error().message.text();
    return read->readers;
  };
  ASSERT_EQ(readers("").size(), 1U);
  EXPECT_FALSE(readers("")[0].trusts_proxies());
  const std::string address = "public_address = \"https://ledger.example\"\n";
  EXPECT_TRUE(readers(address).empty());
  EXPECT_TRUE(readers("public_address = \"https://mylocalhost\"\n").empty());
  EXPECT_EQ(readers("public_address = \"http://bw.localhost:7300\"\n").size(), 1U);
  const auto named = readers(address + "[access]\nreaders = [\"local\"]\n");
  ASSERT_EQ(named.size(), 1U);
  EXPECT_TRUE(named[0].trusts_proxies());
  for (const char* wrong : {"ledger.example", "https://ledger.example/path", "ftp://ledger.example"}) {
    const Error read =
        test::error_of(parse_configuration("[listen]\npublic_address = \"" + std::string(wrong) + "\"\n", "/srv"));
    EXPECT_NE(read.message.text().find("line 2: listen.public_address"), std::string::npos) << read.message.text();
  }
}

TEST(Configuration, OperatorContactIsOneShortVisibleLine) {
  const auto with_contact = [](const std::string& contact) {
    return parse_configuration(
        "[listen]\npeer = \"a:1\"\ngrpc = \"a:2\"\nhttp = \"a:3\"\n[node]\nparticipant = \"BW\"\n"
        "operator_contact = \"" +
            contact + "\"\n",
        "/srv");
  };
  EXPECT_EQ(test::must(parse_configuration(kGood, "/srv"))->operator_contact, "");
  for (const std::string& good : {std::string("Bureau du PK, +225 27 20 00 00, pk@example.org"), std::string(300, 'x')})
    EXPECT_EQ(test::must(with_contact(good))->operator_contact, good);
  for (const std::string& wrong : {std::string(301, 'x'), std::string("two\\nlines"), std::string("a\\u202Eb")})
    EXPECT_TRUE(test::error_of(with_contact(wrong)).message.text().starts_with("line 7: node.operator_contact"))
        << wrong;
}

TEST(Configuration, SyntaxErrorNamesItsLine) {
  const Error error = test::error_of(parse_configuration("[node]\nparticipant = \n", "/srv"));
  EXPECT_NE(error.message.text().find("line 2"), std::string::npos) << error.message.text();
}

}  // namespace
}  // namespace kimberlite::runtime
