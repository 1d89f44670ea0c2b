// Tests who can upload and download documents at real daemons, and how bad uploads are refused.
#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "proto/keys/key_file.h"
#include "tests/cluster/documents/document_network.h"
#include "tests/cluster/harness/process_stats.h"
#include "tests/world/keys.h"

namespace kimberlite::cluster {
namespace {

/// The parameter is true for a members-only log. On the public log, every client has full access to the ledger.
class DocumentAudiences : public testing::TestWithParam<bool> {};

TEST_P(DocumentAudiences, OnlyTheKeyDecidesWhoGetsAFile) {
  DocumentNetwork network({.members_only = GetParam()});
  start_ready(network);
  const cli::Signer observer = network.wallet().top_level_key("WDC").value();
  const cli::Signer trader = network.wallet().trader("BW", "BW-TRADER-01").value();
  const std::string before = "claimed before its owner adds it";
  const std::string after = "claimed after its owner adds it";
  ASSERT_EQ(network.put("BW", network.office("BW"), before).status, 200U);
  ASSERT_EQ(network.list("BW", observer, before, "public"), "final");
  network.add("BW", before);
  network.add("BW", after);
  ASSERT_EQ(network.list("BW", observer, after, "public"), "final");
  network.add("BW", "for members", "members");
  network.add("BW", "for all", "public");

  for (const std::string& code : network.codes()) {
    ASSERT_TRUE(network.reports(code, "kimberlite_documents_stored 4"));
    EXPECT_TRUE(network.reports(code, "kimberlite_documents_missing 2"));
    const auto statuses = [&](const DocumentNetwork::Key& key) {
      std::string all;
      for (const std::string& content : {before, after, std::string("for members"), std::string("for all")})
        all += std::to_string(network.get(code, key, "BW", content).status) + " ";
      for (const std::string& content : {before, after})
        all += reason_in(network.get(code, key, "WDC", content)).substr(0, 4);
      return all;
    };
    EXPECT_EQ(statuses(network.office("IN")), "200 200 200 200 503 503 ");
    EXPECT_EQ(statuses(observer), "404 404 200 200 503 503 ");
    EXPECT_EQ(statuses(trader), "404 404 404 200 503 503 ");
    EXPECT_EQ(statuses({}), "404 404 404 200 503 503 ") << "a program on the node's machine needs a key too";
  }
  api::HttpReply hidden = network.get("BW", observer, "BW", after);
  api::HttpReply absent = network.get("BW", observer, "BW", "never added");
  EXPECT_EQ(hidden.body, absent.body);
  EXPECT_EQ(hidden.headers.size(), absent.headers.size());

  // A government that "repaired" the observer's document would publish the file.
  const auto put_as = [&](const DocumentNetwork::Key& key, const std::string& party) {
    return reason_in(
        network.request("BW", key, "PUT", network.path_of(party, after), network.length_header(after.size()), after));
  };
  EXPECT_EQ(put_as(network.office("BW"), "WDC"), "403 NOT_A_PARTICIPANT");
  EXPECT_EQ(put_as(observer, "BW"), "403 NOT_A_PARTICIPANT");
  EXPECT_EQ(put_as(trader, "BW"), "403 NOT_A_PARTICIPANT");
  EXPECT_EQ(put_as({}, "BW"), "403 NOT_A_PARTICIPANT");
}
INSTANTIATE_TEST_SUITE_P(Log, DocumentAudiences, testing::Bool());

TEST(DocumentHttp, DownloadsRunNothingAndTakeRanges) {
  DocumentNetwork network({.nodes = 1});
  start_ready(network);
  const std::string page = "<html><script>alert(1)</script>" + random_bytes(200'000);
  network.add("BW", page, "public");
  for (const char* method : {"GET", "HEAD"}) {
    api::HttpReply reply = network.request("BW", {}, method, network.path_of("BW", page), "Accept-Encoding: gzip\r\n");
    EXPECT_EQ(reply.headers["content-type"], "application/octet-stream");
    EXPECT_EQ(reply.headers["content-disposition"], "attachment");
    EXPECT_EQ(reply.headers["x-content-type-options"], "nosniff");
    EXPECT_TRUE(reply.headers["content-security-policy"].starts_with("sandbox;"));
    EXPECT_EQ(reply.headers["cache-control"], "no-store");
    EXPECT_EQ(reply.headers["content-length"], "200031");
    EXPECT_EQ(reply.headers["kimberlite-copies"], "1");
  }
  const auto range = [&](const std::string& value) {
    return network.request("BW", {}, "GET", network.path_of("BW", page), "Range: " + value + "\r\n");
  };
  EXPECT_EQ(range("bytes=1-4").body, "html");
  EXPECT_EQ(range("bytes=1-4").status, 206U);
  EXPECT_EQ(range("bytes=1-4").headers["content-range"], "bytes 1-4/200031");
  EXPECT_TRUE(range("bytes=70000-").body == page.substr(70'000));
  EXPECT_TRUE(range("bytes=200000-999999").body == page.substr(200'000));
  EXPECT_TRUE(range("bytes=-10").body == page.substr(200'021));
  EXPECT_EQ(range("bytes=200031-").status, 416U);
  for (const char* ignored : {"bytes=4-1", "bytes=0-1,5-6", "lines=1-2", "bytes=-"})
    EXPECT_EQ(range(ignored).status, 200U) << ignored;
}

TEST(DocumentHttp, BadUploadsAreRefusedWithTheirReasonAndLeaveNothing) {
  DocumentNetwork network({.nodes = 1});
  start_ready(network);
  const cli::Signer office = network.office("BW");
  // These requests send no body, so only a node that refuses at once can respond.
  const auto announce = [&](const std::string& headers) {
    return reason_in(network.request("BW", office, "PUT", network.path_of("BW", "file"), headers));
  };
  EXPECT_EQ(announce(network.length_header(33'554'433)), "413 DOCUMENT_TOO_LARGE");
  EXPECT_EQ(announce(network.length_header(0)), "400 FIELD_OUT_OF_RANGE");
  EXPECT_EQ(announce("Transfer-Encoding: chunked\r\n"), "411 BAD_REQUEST");
  EXPECT_EQ(reason_in(network.request("BW", office, "PUT", "/v1/document/..%2f-00", network.length_header(1))),
            "400 BAD_REQUEST");
  EXPECT_EQ(
      reason_in(network.request("BW", office, "PUT", network.path_of("BW", "file"), network.length_header(4), "pile")),
      "400 WRONG_DIGEST");
  EXPECT_EQ(reason_in(network.put("BW", office, std::string(format_key(test::sample_key(1)).view()))),
            "400 KEY_FILE_REFUSED");
  for (const char* digit : {"1", "2", "3", "4", "5", "6"})
    ASSERT_EQ(network.submit("BW", office,
                             {{"action", "document.add"},
                              {"digest", std::string(64, *digit)},
                              {"bytes", 33'000'000},
                              {"type", "pdf"},
                              {"audience", "public"}}),
              "final");
  EXPECT_EQ(announce(network.length_header(3'000'000)), "400 DOCUMENT_QUOTA_SPENT");
  EXPECT_EQ(folder_bytes(network.documents_folder("BW")), 0U);

  api::HttpClient patient(network.http_port("BW"));
  patient.send(network.head_of("BW", office, "PUT", network.path_of("BW", "file"),
                               network.length_header(4) + "Expect: 100-continue\r\n"));
  EXPECT_EQ(patient.read(true).value().status, 100U);
  patient.send("file");
  EXPECT_TRUE(patient.read().value().body.contains("\"waiting\""));
}

TEST(DocumentHttp, MemoryDoesNotGrowWithAFilesSize) {
  DocumentNetwork network({.nodes = 2});
  start_ready(network);
  const auto spread = [&](const std::string& content) {
    network.add("BW", content);
    for (const std::string& code : network.codes()) ASSERT_TRUE(network.serves(code, "BW", content));
  };
  spread(random_bytes(2'000'000));
  std::map<std::string, std::uint64_t> before;
  for (const std::string& code : network.codes()) {
    reset_memory_peak(network.pid(code));
    before[code] = memory_of(network.pid(code)).resident_bytes;
  }
  spread(random_bytes(kDocumentBytesMax));
  for (const std::string& code : network.codes())
    EXPECT_LT(memory_of(network.pid(code)).resident_peak_bytes, before[code] + kDocumentBytesMax / 2) << code;
}

}  // namespace
}  // namespace kimberlite::cluster
