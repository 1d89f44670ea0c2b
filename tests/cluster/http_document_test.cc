// Checks deploy/manual/reference/http.md against a real network.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <string>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "proto/base/encoding.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

using testing::IsSubstring;

void replace_all(std::string& text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

/// Returns the commands in the document's `sh` blocks, in order. A line that ends with a backslash is joined to the
/// next.
std::vector<std::string> commands() {
  std::ifstream page(KIMBERLITE_SOURCE_DIR "/deploy/manual/reference/http.md");
  std::vector<std::string> all;
  bool in_sh_block = false;
  for (std::string line; std::getline(page, line);)
    if (line.starts_with("```"))
      in_sh_block = line == "```sh";
    else if (in_sh_block && !all.empty() && all.back().ends_with('\\'))
      all.back() += "\n" + line;
    else if (in_sh_block)
      all.push_back(line);
  return all;
}

/// Runs an example command in the network's folder, with $NODE set to BW's node. HTTP errors make curl fail.
DaemonNetwork::CommandResult run_example(const DaemonNetwork& network, std::string command) {
  const std::string folder = network.folder().string();
  replace_all(command, "curl ", "curl --silent --show-error --fail --noproxy '*' ");
  replace_all(command, "kimberlite ", std::string(KIMBERLITE_CLI_PATH) + " --home '" + folder + "' ");
  replace_all(command, "$NODE", "http://" + network.address("BW").http);
  const int status = std::system(("cd '" + folder + "' && " + command + " > output 2>&1").c_str());
  return {.exit_code = WEXITSTATUS(status), .output = read(network.folder() / "output")};
}

/// Posts the payload of a signed envelope to `path`, and returns the response.
std::string dry_run(const DaemonNetwork& network, const std::string& path, const std::string& signed_envelope) {
  v1::SignedEnvelope envelope;
  EXPECT_TRUE(envelope.ParseFromString(signed_envelope));
  write(network.folder() / "payload", envelope.payload());
  const std::string url = "$NODE" + path + "?key=" + to_hex(envelope.public_key());
  return run_example(network, "curl --data-binary @payload '" + url + "'").output;
}

TEST(HttpDocument, EveryExampleCommandWorks) {
  ReadyNetwork network(kOneNode);
  commit(network, "BW", 1);
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return network.run_cli({"trace", "BW-0000001"}).exit_code == 0; }));
  const std::vector<std::string> all = commands();
  ASSERT_GT(all.size(), 10U);
  for (const std::string& command : all) {
    constexpr int kCurlTimedOut = 28;
    const bool stream = command.contains("--max-time");
    const auto result = run_example(network, command);
    EXPECT_EQ(result.exit_code, stream ? kCurlTimedOut : 0) << command << "\n" << result.output;
    const std::string wanted = command.contains("/v1/envelope")   ? R"("outcome":"final")"
                               : command.contains("/v1/register") ? R"("lines":[)"
                               : stream                           ? "id: 1\ndata: {"
                                                                  : "";
    EXPECT_PRED_FORMAT2(IsSubstring, wanted, result.output) << command;
  }
}

TEST(HttpDocument, TrialIsAnAliasOfDryRun) {
  ReadyNetwork network(kOneNode);
  commit(network, "BW", 1);
  const std::string duplicate = network.issue("BW", "IN", 1);
  const std::string refusal = dry_run(network, "/v1/dry-run", duplicate);
  EXPECT_PRED_FORMAT2(IsSubstring, R"("accepted":false)", refusal);
  EXPECT_EQ(dry_run(network, "/v1/trial", duplicate), refusal);

  // The records of an accepted event contain the time of the request, so only the start of the response is compared.
  const std::string valid = network.issue("BW", "IN", 2);
  for (const char* path : {"/v1/dry-run", "/v1/trial"}) {
    const std::string response = dry_run(network, path, valid);
    EXPECT_PRED_FORMAT2(IsSubstring, R"({"accepted":true,"records":{)", response) << path;
    EXPECT_PRED_FORMAT2(IsSubstring, R"("certificate/BW-0000002":)", response) << path;
  }
}

}  // namespace
}  // namespace kimberlite::cluster
