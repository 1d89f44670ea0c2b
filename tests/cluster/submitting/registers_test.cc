// Tests importing an office's register as the web console does: parsing in a child process, a dry run, and batch
// submission.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <string>
#include <vector>

#include "node/registers/process/reader_process.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/messages/envelope.h"
#include "proto/text/message_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/unit/api/http_client.h"
#include "tests/world/events.h"
#include "tests/world/must.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cluster {
namespace {

namespace json = boost::json;
using registers::run_reader_process;
using testing::HasSubstr;

/// Runs a shell script in place of the register reader process.
class RegisterReader : public testing::Test {
 protected:
  Result<std::string> run_reader(const std::string& script, std::chrono::seconds time = std::chrono::minutes(2)) {
    const auto program = folder_.path() / "reader";
    write(program, "#!/bin/sh\n" + script + "\n");
    std::filesystem::permissions(program, std::filesystem::perms::owner_all);
    return run_reader_process("{}\n", {.time = time, .program = program.string()});
  }

 private:
  test::TemporaryFolder folder_;
};

TEST_F(RegisterReader, EnforcesItsMemoryLimit) {
  const registers::ReaderLimits limits{.memory_mb = 16, .program = KIMBERLITE_CLI_PATH};
  const std::string request = "{\"file\":\"register.csv\"}\nnumber,carats\nBW-0000009,1.00\n";
  EXPECT_THAT(test::must(run_reader_process(request, limits)).value(), HasSubstr("\"lines\":["));
  const Error error = test::error_of(run_reader_process(request + std::string(32UL * 1024 * 1024, 'x'), limits));
  EXPECT_EQ(error.reason, Reason::BAD_REQUEST);
  EXPECT_THAT(error.message.text(), HasSubstr("needs more than 16 MB of memory to read"));
}

TEST_F(RegisterReader, InheritsNoFileDescriptors) {
  const int inherited = ::open("/dev/null", O_RDONLY);
  EXPECT_EQ(test::must(run_reader("exec ls /proc/self/fd")).value(), "0\n1\n2\n3\n")
      << "descriptor 3 is the folder that ls itself opens";
  ::close(inherited);
}

TEST_F(RegisterReader, ReportsEveryKindOfFailure) {
  EXPECT_THAT(test::error_of(run_reader("exec sleep 60", std::chrono::seconds(1))).message.text(),
              HasSubstr("needs more than 1 seconds to read"));
  EXPECT_THAT(test::error_of(run_reader("echo '{\"lines\":['; kill -SEGV $$")).message.text(),
              HasSubstr("or is damaged"));
  EXPECT_THAT(test::error_of(run_reader("exec yes")).message.text(), HasSubstr("needs more than 64 MB to display"));
  EXPECT_EQ(test::error_of(run_reader_process("{}\n", {.program = "/nothing"})).reason, Reason::UNAVAILABLE);
}

class Registers : public SharedNetworkTest {
 protected:
  static void SetUpTestSuite() { shared_ = std::make_unique<ReadyNetwork>(kOneNode); }

  [[nodiscard]] json::array post(const std::string& path, const json::object& request, const char* key) const {
    const std::string& http = network_.address("BW").http;
    api::HttpClient client(static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1))));
    const std::string body = json::serialize(request);
    client.send("POST " + path + " HTTP/1.1\r\nHost: " + http + "\r\nContent-Length: " + std::to_string(body.size()) +
                "\r\n\r\n" + body);
    const auto reply = test::must(client.read());
    if (reply->status != 200) throw std::runtime_error(reply->body);
    return json::parse(reply->body).at(key).as_array();
  }

  static json::object issue(std::uint64_t number, const char* carats) {
    return {{"action", "cert.issue"},
            {"number", test::certificate_number("BW", number)},
            {"importer", "IN"},
            {"basis", "production"},
            {"origin", "BW"},
            {"carats", carats},
            {"usd", "1000.00"},
            {"parcels", 1},
            {"hs", json::array{json::object{{"hs", "710231"}, {"carats", carats}, {"usd", "1000.00"}}}},
            {"exporter_trader", "BW-TRADER-01"},
            {"importer_trader", "IN-TRADER-01"}};
  }
};

/// Returns each event's predicted outcome: its refusal reason and field, "on the ledger", or "" if it would be
/// accepted.
std::vector<std::string> outcomes_of(const json::array& events) {
  std::vector<std::string> all;
  for (const json::value& event : events) {
    const auto* refusal = event.as_object().if_contains("refusal");
    all.emplace_back(refusal != nullptr ? json_text(refusal->at("reason")) + " " + json_text(refusal->at("field"))
                     : event.as_object().contains("on_ledger") ? "on the ledger"
                                                               : "");
  }
  return all;
}

TEST_F(Registers, RefusedOrMalformedRowDoesNotAffectOtherRows) {
  const std::uint64_t first = next_number();
  const std::uint64_t second = next_number();
  const std::uint64_t third = next_number();
  json::object ship{{"action", "cert.ship"}, {"seals", json::array{"S1"}}};
  ship["number"] = test::certificate_number("BW", third);
  const auto office = network_.wallet().office("BW", "BW-AUTHORITY").value();
  json::object request{{"key", office.key->public_key().hex()},
                       {"day", format_date(day_of(TimeMs{time(nullptr) * 1'000}))},
                       {"try", true},
                       {"events", json::array{issue(first, "10.00"), issue(first, "11.00"), issue(second, "ten"),
                                              issue(third, "12.00"), ship}}};
  const auto dry_run_results = [&] { return outcomes_of(post("/v1/complete", request, "events")); };
  EXPECT_THAT(dry_run_results(), testing::ElementsAre("", "DUPLICATE_NUMBER number", "BAD_AMOUNT carats", "", ""));
  commit(network_, "BW", first);
  EXPECT_EQ(dry_run_results()[0], "DUPLICATE_NUMBER number") << "the number was used for another certificate";
  const auto issued = json::serialize(issue(third, "12.00"));
  run_cli_checked(network_, {"send", issued, "--as", "BW"});
  EXPECT_EQ(dry_run_results()[3], "on the ledger");

  request["key"] = "BW";
  EXPECT_THROW(dry_run_results(), std::runtime_error) << "a dry run needs the signer's public key";
  request["try"] = "no";
  EXPECT_THROW(dry_run_results(), std::runtime_error);
  request["try"] = false;
  EXPECT_THROW(dry_run_results(), std::runtime_error) << "without a dry run, a malformed event fails the whole request";
}

TEST_F(Registers, BatchResponsesKeepTheRequestOrder) {
  constexpr std::size_t kCertificates = 300;  // The batch size documented in deploy/manual/reference/http.md.
  constexpr std::size_t kAltered = 150;
  json::array envelopes;
  for (std::size_t at = 0; at < kCertificates; ++at) {
    std::string envelope = network_.issue("BW", "IN", next_number());
    if (at == kAltered) envelope.back() = static_cast<char>(envelope.back() ^ 1);
    envelopes.emplace_back(to_base64(envelope));
  }
  const json::object request{{"envelopes", envelopes}};
  const json::array first = post("/v1/envelopes", request, "envelopes");
  ASSERT_EQ(first.size(), kCertificates);
  // A node waits only a few seconds for a block, and then reports the envelope as pending.
  json::array responses = first;
  const auto is_pending = [](const json::value& response) { return json_text(response.at("outcome")) == "pending"; };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    if (std::ranges::none_of(responses, is_pending)) return true;
    responses = post("/v1/envelopes", request, "envelopes");
    return false;
  }));
  for (std::size_t at = 0; at < kCertificates; ++at) {
    const std::string id = envelope_id(from_base64(envelopes[at].as_string()).value()).hex();
    EXPECT_EQ(json_text(first[at].at("envelope_id")), id) << at;
    EXPECT_TRUE(is_pending(first[at]) || first[at] == responses.at(at)) << at;
    EXPECT_EQ(json_text(responses.at(at).at("outcome")), at == kAltered ? "refused" : "final") << at;
  }
  EXPECT_EQ(json_text(responses[kAltered].at("refusal").at("reason")), "BAD_SIGNATURE");
  EXPECT_EQ(post("/v1/envelopes", request, "envelopes"), responses)
      << "resending the same envelopes must give the same responses";
}

}  // namespace
}  // namespace kimberlite::cluster
