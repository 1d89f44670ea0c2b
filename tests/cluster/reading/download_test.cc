// A CSV download through nginx fails visibly if the node stops in the middle of it.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <tuple>

#include "node/tables/sqlite.h"
#include "tests/cluster/harness/cluster_test.h"

namespace kimberlite::cluster {
namespace {

struct ClosePipe {
  void operator()(std::FILE* pipe) const { pclose(pipe); }
};
using Pipe = std::unique_ptr<std::FILE, ClosePipe>;

class DownloadThroughNginx : public testing::Test {
 protected:
  void TearDown() override {
    if (nginx_) std::ignore = std::system(("kill $(cat '" + folder_ + "/nginx.pid')").c_str());
  }

  /// Starts nginx with this server block, in which only the addresses and the certificate's path are replaced.
  void start_nginx(std::string server) {
    replace(server, "listen 443", "listen unix:" + folder_ + "/nginx.socket");
    replace(server, "/etc/ssl/ledger.pem", folder_ + "/tls.pem");
    replace(server, "/etc/ssl/ledger.key", folder_ + "/tls.key");
    replace(server, "127.0.0.1:7300", network_.address("BW").http);
    write(folder_ + "/nginx.conf",
          "daemon off; master_process off; pid nginx.pid; error_log stderr; events {}\n"
          "http { access_log off; client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;\n"
          "uwsgi_temp_path uwsgi; scgi_temp_path scgi;\n" +
              server + "}\n");
    const std::string command =
        "cd '" + folder_ +
        "' && exec 2>nginx.log && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 "
        "-nodes -keyout tls.key -out tls.pem -subj /CN=ledger.example && program=$(" KIMBERLITE_SOURCE_DIR
        "/tests/cluster/debian-program nginx usr/sbin/nginx) && exec \"$program\" -p \"$PWD\" -c nginx.conf";
    nginx_.reset(popen(command.c_str(), "re"));
    ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return std::filesystem::exists(folder_ + "/nginx.pid"); }))
        << read(folder_ + "/nginx.log");
  }

  /// Returns once the node has opened its tables, which includes restoring the view that download() replaces.
  void start_node() {
    start_ready(network_);
    cli::HttpGet http(network_.address("BW").http, kHttpMs);
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return http.get("/v1/tables").has_value(); }));
  }

  /// Downloads a view with this many rows, where -1 means that it never ends. If `signal` is not 0, the node receives
  /// it after the first bytes have arrived. Returns whether curl reported success.
  bool download(int rows, int signal) {
    if (!network_.runs("BW")) start_node();
    const auto file = network_.node_folder("BW") / "data" / "tables" / "ledger.sqlite";
    // The node serves only views that its access policy declares, so the test replaces one of them.
    EXPECT_TRUE(tables::Database::open(file, tables::Database::Mode::kWrite)
                    .value()
                    .run("BEGIN IMMEDIATE; DROP VIEW review_terms; CREATE VIEW review_terms(kind, report_days, "
                         "comment_days) AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " +
                         std::to_string(rows) + ") SELECT '', i, i FROM n; COMMIT"));
    const std::string command =
        "cd '" + folder_ +
        "' && curl --silent --show-error --fail-with-body --insecure --noproxy '*' --unix-socket nginx.socket "
        "'https://ledger.example/v1/review_terms?format=csv' 2>curl.log";
    Pipe curl(popen(command.c_str(), "re"));
    std::array<char, 4'096> piece{};
    EXPECT_EQ(std::fread(piece.data(), 1, piece.size(), curl.get()), piece.size())
        << std::string(piece.begin(), std::ranges::find(piece, 0)) << read(folder_ + "/curl.log")
        << read(folder_ + "/nginx.log");
    if (signal != 0) network_.signal("BW", signal);
    while (std::fread(piece.data(), 1, piece.size(), curl.get()) > 0) continue;
    return pclose(curl.release()) == 0;
  }

  void expect_only_whole_files_to_succeed() {
    EXPECT_TRUE(download(25'000, 0));
    EXPECT_FALSE(download(-1, SIGTERM));
    EXPECT_FALSE(download(-1, SIGKILL));
  }

  static void replace(std::string& text, const std::string& from, const std::string& to) {
    text.replace(text.find(from), from.size(), to);
  }

  DaemonNetwork network_{{.nodes = 2, .voters = 1}};
  const std::string folder_ = network_.folder().string();
  std::string shipped_ = read(KIMBERLITE_SOURCE_DIR "/deploy/package/nginx.conf");
  Pipe nginx_;
};

TEST_F(DownloadThroughNginx, FailsIfItIsTruncatedWithTheShippedConfiguration) {
  ASSERT_NO_FATAL_FAILURE(start_nginx(shipped_));
  expect_only_whole_files_to_succeed();
}

TEST_F(DownloadThroughNginx, FailsIfItIsTruncatedOverHttp10) {
  replace(shipped_, "proxy_http_version 1.1;", "");
  ASSERT_NO_FATAL_FAILURE(start_nginx(shipped_));
  expect_only_whole_files_to_succeed();
}

}  // namespace
}  // namespace kimberlite::cluster
