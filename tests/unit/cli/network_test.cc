// Tests `network create`, offers, templates and client.toml. The generated files must be readable, and errors must be
// reported before any file is written.
#include "cli/network/network_writer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "cli/home/files.h"
#include "cli/home/wallet.h"
#include "cli/network/founding.h"
#include "cli/network/genesis_review.h"
#include "cli/run.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"
#include "tests/world/must.h"
#include "tests/world/ports.h"

namespace kimberlite::cli {
namespace {

/// Writes a network on reserved ports. Checking a port occupies it briefly, which could stop another test's node.
Result<NewNetwork> write_somewhere(const NetworkTemplate& wanted, const std::filesystem::path& folder) {
  const test::PortRange ports;
  return write_network(wanted, folder, ports.first());
}

TEST(NetworkNew, WritesAWholeNetwork) {
  const TemporaryFolder folder;
  const auto out = folder.path() / "net";
  const auto network = test::must(write_somewhere(simple_network(4, "replay"), out));
  const auto genesis = test::must(load_genesis(out / "genesis.json"));
  EXPECT_EQ(genesis->chain_id, network->genesis.chain_id);
  EXPECT_EQ(genesis->validators.size(), 4U);
  for (const std::string code : {"BW", "EC", "IN", "AE"}) {
    const auto node_key = load_key(out / "nodes" / code / "node.key");
    ASSERT_TRUE(node_key.has_value()) << code;
    EXPECT_TRUE(genesis->validators.index_of(node_key->public_key()).has_value()) << code;
    EXPECT_TRUE(read_file(out / "nodes" / code / "kimberlited.toml").has_value());
    EXPECT_TRUE(std::filesystem::is_directory(out / "nodes" / code / "data"));
  }
  Wallet wallet(out / "keys");
  EXPECT_EQ(std::string(wallet.clock()->key->public_key().view()), genesis->genesis->clock_key());
  EXPECT_TRUE(wallet.top_level_key("UNSC").has_value());
  EXPECT_TRUE(wallet.top_level_key("WDC").has_value());
  EXPECT_TRUE(wallet.top_level_key("CSC").has_value());
  EXPECT_TRUE(wallet.trader("EC", "EC-TRADER-03").has_value());
  const auto client = test::must(parse_client_config(*read_file(out / "client.toml"), "client.toml"));
  EXPECT_EQ(client->default_node, "BW");
  EXPECT_EQ(client->nodes.size(), 4U);
  EXPECT_EQ(client->node_for("IN").name, "IN");
  EXPECT_EQ(client->node_for("WDC").name, "BW");

  EXPECT_EQ(test::error_of(write_somewhere(simple_network(4, "replay"), out)).field, out.string());
}

TEST(NetworkNew, AReplayNetworkCanBeginInThePast) {
  const TemporaryFolder folder;
  const TimeMs begin = *parse_time("2007-01-01T00:00:00Z");
  const auto network = test::must(write_somewhere(simple_network(4, "replay", begin), folder.path() / "net"));
  EXPECT_EQ(network->genesis.genesis->genesis_time_ms(), begin.value);

  const auto refusal_of = [&](std::vector<std::string> options) {
    options.insert(options.begin(), {"network", "new", "--out", (folder.path() / "other").string()});
    std::ostringstream printed;
    std::ostringstream errors;
    EXPECT_EQ(run(options, printed, errors), ExitCode::kUsage);
    return errors.str();
  };
  EXPECT_THAT(refusal_of({"--begin", "2007-01-01"}), ::testing::HasSubstr("--clock replay"));
  EXPECT_THAT(refusal_of({"--clock", "replay", "--begin", "2007"}), ::testing::HasSubstr("BAD_DATES --begin"));
}

/// Runs a command that creates a network. Returns the `rules` of its genesis document, or the exit code if it fails,
/// and then the standard error. A template with one participant and the lines `template_lines` is used if they are
/// given.
std::string rules_created_by(std::vector<std::string> words, const std::string& template_lines = "") {
  const TemporaryFolder folder;
  const test::PortRange ports;
  const auto out = folder.path() / "net";
  words.insert(words.end(), {"--out", out.string(), "--base-port", std::to_string(ports.first())});
  if (!template_lines.empty()) {
    const auto file = folder.path() / "t.toml";
    std::ofstream(file) << template_lines << R"(
network_name = "kp.example/test"
clock = "wall"
log_readers = "public"
development = true
chair = {chair = "BW", term = 2007}
[[participants]]
code = "BW"
name = "Botswana"
role = "producer"
member_states = 1
validator = true
bodies = [{code = "BW-AUTHORITY", exporting = true, importing = true}]
receipt_policy = "authority_only"
)";
    words.insert(words.end(), {"--template", file.string()});
  }
  std::ostringstream printed;
  std::ostringstream errors;
  const ExitCode code = run(words, printed, errors);
  if (code == ExitCode::kOk)
    return std::to_string(load_genesis(out / "genesis.json").value().genesis->rules()) + errors.str();
  EXPECT_FALSE(std::filesystem::exists(out));
  return "exit " + std::to_string(static_cast<int>(code)) + " " + errors.str();
}

TEST(NetworkCreate, UsesTheNewestRulesUnlessAnotherVersionIsStated) {
  const std::string newest = std::to_string(kRecommendedRulesVersion);
  EXPECT_EQ(rules_created_by({"network", "create"}), newest);
  EXPECT_EQ(rules_created_by({"network", "create", "--rules", "3"}), "3");
  EXPECT_EQ(rules_created_by({"network", "create", "--rules", "1"}), "0");  // Version 1 is stored as unset.
  EXPECT_EQ(rules_created_by({"network", "create"}, "# no rules"), newest);
  EXPECT_EQ(rules_created_by({"network", "create", "--rules", "3"}, "# no rules"), "3");
  EXPECT_EQ(rules_created_by({"network", "create"}, "rules = 2"), "2");
  EXPECT_EQ(rules_created_by({"network", "create", "--rules", "1"}, "rules = 1"), "0");
}

TEST(NetworkCreate, RefusesAnUnsupportedOrConflictingRulesVersion) {
  EXPECT_THAT(rules_created_by({"network", "create", "--rules", "3"}, "rules = 2"),
              testing::HasSubstr("the template states rules version 2, but --rules is 3"));
  for (const std::uint32_t version : {0U, kNewestRulesVersion + 1})
    EXPECT_THAT(rules_created_by({"network", "create", "--rules", std::to_string(version)}),
                testing::HasSubstr("FIELD_OUT_OF_RANGE --rules"));
}

TEST(NetworkNew, KeepsTheReleasedRulesVersionAndWarns) {
  const std::string warned =
      "2warning: `network new` creates networks under the old rules version 2. For the newest version, " +
      std::to_string(kRecommendedRulesVersion) + ", use `kimberlite network create`.\n";
  EXPECT_EQ(rules_created_by({"network", "new"}), warned);
  EXPECT_EQ(rules_created_by({"network", "new"}, "# no rules"), warned);
  EXPECT_EQ(rules_created_by({"network", "new"}, "rules = 3"), "3");
}

TEST(Sandbox, RefusesToResumeUnderAnotherRulesVersion) {
  const TemporaryFolder folder;
  const auto out = folder.path() / "net";
  ASSERT_TRUE(write_somewhere(simple_network(4, "wall"), out));
  std::ostringstream printed;
  EXPECT_EQ(run({"sandbox", "start", "--rules", "3", "--out", out.string()}, printed, printed), ExitCode::kUsage);
  EXPECT_THAT(printed.str(), testing::HasSubstr("was created under rules version 2. Omit --rules"));
}

/// Returns the output of `sandbox start`, which must refuse `base_port`.
std::string sandbox_port_refusal(const std::filesystem::path& out, int base_port) {
  std::ostringstream printed;
  EXPECT_EQ(
      run({"sandbox", "start", "--base-port", std::to_string(base_port), "--out", out.string()}, printed, printed),
      ExitCode::kUsage);
  return printed.str();
}

TEST(Sandbox, RefusesToResumeOnOtherPorts) {
  const TemporaryFolder folder;
  const test::PortRange ports;
  const auto out = folder.path() / "net";
  ASSERT_TRUE(write_network(simple_network(4, "wall"), out, ports.first()));
  EXPECT_THAT(sandbox_port_refusal(out, ports.first() + 1),
              testing::HasSubstr("was created with base port " + std::to_string(ports.first())));
}

TEST(Sandbox, RefusesAnUnusableBasePortAndLeavesNoFolder) {
  const TemporaryFolder folder;
  const test::PortRange ports;
  const auto out = folder.path() / "net";
  const int occupied = ports.first() + test::PortRange::kCount;  // The range's marker listens here.
  EXPECT_THAT(sandbox_port_refusal(out, occupied), testing::HasSubstr(std::to_string(occupied) + " is not available"));
  for (const int out_of_range : {0, 65'536})
    EXPECT_THAT(sandbox_port_refusal(out, out_of_range), testing::HasSubstr("--base-port"));
  EXPECT_FALSE(std::filesystem::exists(out));
}

TEST(GenesisReview, WarnsOnlyAboutAnOldRulesVersion) {
  v1::Genesis genesis;
  EXPECT_THAT(old_rules_warning(genesis), testing::StartsWith("the network starts under the old rules version 1."));
  genesis.set_rules(kNewestRulesVersion);
  EXPECT_EQ(old_rules_warning(genesis), "");
}

TEST(GenesisReview, TheDefaultParametersOfANewerVersionAreNoDifference) {
  const auto differing_fields = [](std::uint32_t rules) {
    const TemporaryFolder folder;
    NetworkTemplate wanted = simple_network(4, "wall");
    wanted.genesis->set_rules(rules);
    std::set<std::string> paths;
    const NewNetwork network = write_somewhere(wanted, folder.path() / "net").value();
    for (const FieldDifference& one : differences_from_defaults(*network.genesis.genesis)) paths.insert(one.path);
    return paths;
  };
  std::set<std::string> expected = differing_fields(kDefaultRulesVersion);
  EXPECT_TRUE(expected.insert("rules").second);
  EXPECT_EQ(differing_fields(kNewestRulesVersion), expected);
}

// After a node's folder is handed to its operator, no copy of the node key may remain.
TEST(NetworkNew, StoresOnlyOneCopyOfNodeKey) {
  const TemporaryFolder folder;
  const auto out = folder.path() / "net";
  ASSERT_TRUE(write_somewhere(simple_network(4, "replay"), out));
  const auto key = load_key(out / "nodes" / "BW" / "node.key");
  EXPECT_EQ(load_key(out / "keys" / "BW" / "node.key")->public_key(), key->public_key());
  std::filesystem::remove_all(out / "nodes" / "BW");
  EXPECT_FALSE(load_key(out / "keys" / "BW" / "node.key"));
}

TEST(NetworkNew, ParticipantsWithoutANodeAreSpreadOverTheOthers) {
  const TemporaryFolder folder;
  NetworkTemplate wanted = simple_network(8, "wall");
  wanted.validators = {"BW", "EC", "IN", "AE"};
  const auto network = test::must(write_somewhere(wanted, folder.path() / "net"));
  EXPECT_EQ(network->client.nodes.size(), 4U);
  std::set<std::string> used;
  for (const std::string guest : {"ZA", "RU", "CA", "AO"}) used.insert(network->client.node_for(guest).name);
  EXPECT_EQ(used.size(), 4U);
}

// Replacing a public key from the template would give the network's creator control of that participant.
TEST(NetworkNew, KeepsPublicKeysFromTemplate) {
  const TemporaryFolder folder;
  const std::string named(test::key_named("BW").public_key().view());
  NetworkTemplate wanted = simple_network(4, "wall");
  wanted.genesis->mutable_participants(0)->set_root_key(named);
  const auto network = test::must(write_somewhere(wanted, folder.path() / "net"));
  EXPECT_EQ(network->genesis.genesis->participants(0).root_key(), named);
  EXPECT_FALSE(std::filesystem::exists(folder.path() / "net/keys/BW/root.key"));
  EXPECT_FALSE(std::filesystem::exists(folder.path() / "net/keys/BW/next.key"));
  EXPECT_TRUE(std::filesystem::exists(folder.path() / "net/keys/EC/root.key"));
}

TEST(Founding, AnOfferHoldsOneParticipantAndNothingElse) {
  const SecretKey& key = test::key_named("BW");
  v1::Genesis part;
  part.add_participants()->set_code("BW");
  part.mutable_participants(0)->set_root_key(std::string(key.public_key().view()));
  part.add_lots()->set_holder("BW");
  EXPECT_TRUE(read_offer(format_offer(part, key), "f"));
  EXPECT_EQ(test::error_of(read_offer(format_offer(part, test::key_named("IN")), "f")).reason, Reason::PROOF_INVALID);
  part.mutable_lots(0)->set_holder("IN");
  EXPECT_EQ(test::error_of(read_offer(format_offer(part, key), "f")).reason, Reason::BAD_REQUEST);
  part.clear_lots();
  part.mutable_chair()->set_chair("BW");
  EXPECT_EQ(test::error_of(read_offer(format_offer(part, key), "f")).reason, Reason::BAD_REQUEST);
  EXPECT_EQ(test::error_of(read_offer("{}", "f")).reason, Reason::BAD_REQUEST);
}

TEST(NetworkNew, WritesNothingForInvalidNetwork) {
  const TemporaryFolder folder;
  NetworkTemplate wanted = simple_network(4, "wall");
  wanted.genesis->mutable_lots(0)->set_holder("ZZ");
  EXPECT_EQ(test::error_of(write_somewhere(wanted, folder.path() / "net")).reason, Reason::BAD_CONFIGURATION);
  EXPECT_FALSE(std::filesystem::exists(folder.path() / "net"));
  EXPECT_EQ(write_network(simple_network(4, "wall"), folder.path() / "net", 65'500).error().field, "--base-port");
}

TEST(NetworkTemplate, ErrorsNameTheInvalidField) {
  const auto error_of = [](std::string_view text) {
    const auto read = parse_network_template(text, "t.toml");
    return read ? Error{} : read.error();
  };
  EXPECT_EQ(error_of("x = ").field, "t.toml:1");
  EXPECT_EQ(error_of("network_name = \"x\"").field, "participants");
  EXPECT_EQ(error_of("colour = 1\n[[participants]]\ncode = \"BW\"").field, "colour");
  EXPECT_EQ(error_of("[[participants]]\ncode = \"BW\"\nroles = \"x\"").field, "participants[0].roles");
  EXPECT_EQ(error_of("[[participants]]\ncode = \"BW\"\ntraders = 100").field, "participants[0].traders");
  EXPECT_EQ(error_of("[[participants]]\ncode = \"BW\"\ntraders = \"x\"").field, "participants[0].traders");
  EXPECT_EQ(error_of("[[participants]]\ncode = \"BW\"\nbodies = 3").field, "participants[0].bodies");
  EXPECT_EQ(error_of("clock = \"sun\"\n[[participants]]\ncode = \"BW\"").field, "clock");
}

TEST(ClientConfig, ReportsAllErrorsTogether) {
  const Error error = test::error_of(
      parse_client_config("colour = 1\ndefault_node = \"X\"\n[nodes.BW]\ngprc = \"h:1\"\n[submit]\nIN = \"Y\"\n", "c"));
  EXPECT_EQ(error.reason, Reason::BAD_CONFIGURATION);
  for (const std::string part : {"colour", "default_node", "nodes.BW.gprc", "nodes.BW.grpc", "submit.IN"})
    EXPECT_NE(error.message.text().find(part), std::string::npos) << part << " in " << error.message.text();
  EXPECT_FALSE(parse_client_config("nodes = 1", "c").has_value());
  EXPECT_EQ(parse_client_config("= 3", "c").error().field, "c:1");
}

TEST(ClientConfig, RoundTrip) {
  const ClientConfig config{.default_node = "BW",
                            .nodes = {{"BW", "127.0.0.1:1", "127.0.0.1:2"}, {"EC", "127.0.0.1:3", "127.0.0.1:4"}},
                            .submit = {{"IN", "EC"}}};
  const auto read = test::must(parse_client_config(format_client_config(config), "c"));
  EXPECT_EQ(*read, config);
}

}  // namespace
}  // namespace kimberlite::cli
