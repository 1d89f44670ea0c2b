// A node that is cut off does not reject events, and clients that know other nodes use those.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>

#include <absl/cleanup/cleanup.h>
#include <filesystem>
#include <map>
#include <string>

#include "cli/home/home.h"
#include "cli/nodes/http_get.h"
#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/unit/api/http_client.h"
#include "tests/world/events.h"

namespace kimberlite::cluster {
namespace {

using testing::HasSubstr;
using testing::Not;

/// IN is the home's default node. It is cut off after BW-0000009, and has not seen the certificate `number_`.
class CutOffNode : public SharedNetworkTest {
 protected:
  static void SetUpTestSuite() {
    SharedNetworkTest::SetUpTestSuite();
    DaemonNetwork& network = *shared_;
    commit(network, "BW", 9);
    ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs));
    network.signal("IN", SIGTERM);
    // The node moves to another port and looks for its peers at its old one.
    const std::string vacated = network.peer_address("IN");
    std::string settings = read(network.configuration("IN"));
    write(network.configuration("IN"), settings.replace(settings.find(vacated), vacated.size(), "127.0.0.1:0"));
    network.set_peers("IN", {{"AE", vacated}, {"BW", vacated}, {"EC", vacated}});
    network.start("IN");
    ASSERT_TRUE(network.wait_ready("IN", kWaitTimeoutMs, false));

    const auto file = network.folder() / "client.toml";
    auto config = *test::must(cli::parse_client_config(read(file), file.string()));
    config.default_node = "IN";
    write(file, cli::format_client_config(config));
  }

  void SetUp() override {
    number_ = issue();
    std::filesystem::remove(network_.log_file("kimberlite"));
  }

  /// Issues a certificate through BW's node, and returns its number.
  std::string issue() {
    const std::uint64_t serial = next_number();
    commit(network_, "BW", serial);
    return test::certificate_number("BW", serial);
  }

  /// Returns a signed shipment of the certificate, which only the other nodes can accept.
  std::string shipment() {
    const auto file = network_.folder() / "shipment";
    run_cli_checked(network_, {"send", R"({"action":"cert.ship","number":")" + number_ + R"(","seals":["S1"]})", "--as",
                               "BW", "--save", file.string()});
    return read(file);
  }

  api::HttpReply post(const std::string& node, const std::string& path, const std::string& body) {
    const std::string& address = network_.address(node).http;
    api::HttpClient http(static_cast<std::uint16_t>(std::stoi(address.substr(address.rfind(':') + 1))));
    http.send("POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + std::to_string(body.size()) +
              "\r\n\r\n" + body);
    return http.read().value_or(api::HttpReply{});
  }

  /// Waits until a command that runs in the background has printed the text.
  bool prints(const std::string& text) {
    return wait_until(kWaitTimeoutMs, [&] { return read(network_.log_file("kimberlite")).contains(text); });
  }

  [[nodiscard]] auto in_background(const std::vector<std::string>& command) {
    return absl::MakeCleanup([process = network_.start_cli(command)] {
      kill(process, SIGKILL);
      waitpid(process, nullptr, 0);
    });
  }

  std::string number_;
};

TEST_F(CutOffNode, RespondsUnavailableInsteadOfRejecting) {
  const std::string bytes = shipment();
  const Error error = test::error_of(network_.client("IN").submit(bytes, kWaitTimeoutMs));
  EXPECT_EQ(error.reason, Reason::UNAVAILABLE);
  EXPECT_THAT(error.message.text(), HasSubstr("waiting for AE, BW, EC"));

  v1::SignedEnvelope envelope;
  ASSERT_TRUE(envelope.ParseFromString(bytes));
  const std::string key = to_hex(envelope.public_key());
  const std::map<std::string, std::string> requests{
      {"/v1/envelope", bytes},
      {"/v1/envelopes", R"({"envelopes":[")" + to_base64(bytes) + R"("]})"},
      {"/v1/dry-run?key=" + key, envelope.payload()},
      {"/v1/complete", R"({"key":")" + key + R"(","try":true,"day":")" +
                           format_date(day_of(TimeMs{test::must(network_.client("IN").status())->ledger_time_ms()})) +
                           R"(","events":[{"action":"cert.ship","number":")" + number_ + R"(","seals":["S1"]}]})"}};
  for (const auto& [path, body] : requests) {
    const api::HttpReply reply = post("IN", path, body);
    EXPECT_EQ(reply.status, 503U) << path << " " << reply.body;
    EXPECT_THAT(reply.body, HasSubstr("cannot validate the event")) << path;
  }
  EXPECT_THAT(post("BW", "/v1/envelope", bytes).body, HasSubstr("\"final\""));

  for (const std::vector<std::string>& command :
       {std::vector<std::string>{"confirm", number_}, {"ship", number_, "--seal", "S1", "--dry-run"}}) {
    std::vector<std::string> only_there{"--node", network_.address("IN").grpc};
    only_there.insert(only_there.end(), command.begin(), command.end());
    constexpr int kExitUnreachable = 3;
    EXPECT_THAT(run_cli_checked(network_, only_there, kExitUnreachable).output, Not(HasSubstr("as an incident")));
  }
}

TEST_F(CutOffNode, CommandsUseAnotherNode) {
  run_cli_checked(network_, {"ship", number_, "--seal", "S1", "--dry-run"});
  run_cli_checked(network_, {"ship", number_, "--seal", "S1"});
  run_cli_checked(network_, {"confirm", number_, "--cause", "the importer has no key"});
  EXPECT_THAT(run_cli_checked(network_, {"show", number_}).output, HasSubstr("S1"));
  EXPECT_TRUE(
      wait_until(kWaitTimeoutMs, [&] { return network_.run_cli({"query", "certificates"}).output.contains(number_); }));

  const std::string second = issue();
  run_cli_checked(network_, {"ship", second, "--seal", "S2"});
  const auto file = network_.folder() / "events.jsonl";
  write(file, R"({"actor":"IN","action":"receipt.confirm","number":")" + second +
                  R"(","cause":"the importer has no key"})" + "\n");
  run_cli_checked(network_, {"import", "--check", file.string()});
  run_cli_checked(network_, {"import", file.string()});
}

TEST_F(CutOffNode, WatchMovesToAnotherNode) {
  const auto watching = in_background({"watch", "--from", "0"});
  EXPECT_TRUE(prints(number_));
}

TEST_F(CutOffNode, TheLocalConsoleRelaysToAnotherNode) {
  const auto serving = in_background({"console", "--port", "0"});
  ASSERT_TRUE(prints("/today"));
  const std::string output = read(network_.log_file("kimberlite"));
  const std::size_t host = output.find("127.0.0.1:");
  cli::HttpGet console(output.substr(host, output.find('/', host) - host), kHttpMs);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return console.get("/v1/record/certificate/" + number_).has_value(); }));
}

}  // namespace
}  // namespace kimberlite::cluster
