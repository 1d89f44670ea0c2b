// Runs every example command in node/api/HTTP.md against a real network.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <string>
#include <vector>

#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

void replace_all(std::string& text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

/// Returns the document's example commands, in order.
std::vector<std::string> commands() {
  std::ifstream page(KIMBERLITE_SOURCE_DIR "/node/api/HTTP.md");
  std::vector<std::string> all;
  for (std::string line; std::getline(page, line);)
    for (const char* program : {"    curl ", "    kimberlite ", "    printf "})
      if (line.starts_with(program)) all.push_back(line.substr(4));
  return all;
}

TEST(HttpDocument, EveryExampleCommandWorks) {
  ReadyNetwork network;
  commit(network, "BW", 1);
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return network.run_cli({"trace", "BW-0000001"}).exit_code == 0; }));
  const std::vector<std::string> all = commands();
  ASSERT_GT(all.size(), 10U);
  for (std::string command : all) {
    const bool stream = command.find("--max-time") != std::string::npos;
    replace_all(command, "curl ", "curl --silent --show-error --fail --noproxy '*' ");
    replace_all(command, "http://NODE", "http://" + network.address("BW").http);
    replace_all(command, "kimberlite ",
                std::string(KIMBERLITE_CLI_PATH) + " --home '" + network.folder().string() + "' ");
    const std::string output = (network.folder() / "output").string();
    const int status = std::system(("cd '" + network.folder().string() + "' && " + command + " > output 2>&1").c_str());
    constexpr int kCurlTimedOut = 28;
    EXPECT_EQ(WEXITSTATUS(status), stream ? kCurlTimedOut : 0) << command << "\n" << read(output);
    const bool sends = command.find("/v1/envelope") != std::string::npos;
    const bool reads_file = command.find("/v1/register") != std::string::npos;
    const std::string wanted = sends        ? R"("outcome":"final")"
                               : reads_file ? R"("lines":[)"
                               : stream     ? "id: 1\ndata: {"
                                            : "";
    EXPECT_NE(read(output).find(wanted), std::string::npos) << read(output);
  }
}

}  // namespace
}  // namespace kimberlite::cluster
