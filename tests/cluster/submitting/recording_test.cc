// Tests trade with a participant that is not connected on a real node of a members-only network: through gRPC, which
// the command line uses, and through HTTP. tests/unit/prepare/recorded_certificates_test.cc covers the details.
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <ctime>
#include <string>
#include <utility>

#include "proto/base/civil_time.h"
#include "proto/keys/access_token.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/unit/api/http_client.h"

namespace kimberlite::cluster {
namespace {

namespace json = boost::json;

class RecordingOnANode : public testing::Test {
 protected:
  // The node trusts no address, so each request has only the access of its key.
  void SetUp() override {
    write(network_.configuration("BW"), read(network_.configuration("BW")) + "\n[access]\nreaders = []\n");
    network_.start("BW");
    ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return request(nullptr, "/readyz").status == 200; }));
  }

  static TimeMs wall_time() { return TimeMs{std::time(nullptr) * 1'000}; }
  static std::string today() { return format_date(day_of(wall_time())); }

  /// Sends a GET, or a POST if there is a body, with the reader's access token. The status is 0 if nothing responds.
  api::HttpReply request(const cli::Signer* reader, const std::string& target, const std::string& body = "") {
    const std::string& http = network_.address("BW").http;
    if (reader == nullptr && !cli::HttpGet(http, kHttpMs).get("/livez")) return {};
    std::string head = (body.empty() ? "GET " : "POST ") + target + " HTTP/1.1\r\nHost: " + http + "\r\n";
    if (reader != nullptr)
      head += "Authorization: " + std::string(kBearer) +
              sign_access_token(*reader->key, network_.genesis().chain_id, reader->party, "BW",
                                TimeMs{wall_time().value + kAccessTokenLifetimeMs / 2}) +
              "\r\n";
    api::HttpClient client(static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1))));
    client.send(head + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body);
    return client.read().value_or(api::HttpReply());
  }

  /// Completes the event and tests it in a dry run.
  json::object tried(const cli::Signer& signer, const std::string& event) {
    const json::object body{{"key", signer.key->public_key().hex()},
                            {"day", today()},
                            {"try", true},
                            {"events", json::array{json::parse(event)}}};
    const api::HttpReply reply = request(&signer, "/v1/complete", json::serialize(body));
    if (reply.status != 200) throw std::runtime_error(reply.body);
    return json::parse(reply.body).at("events").at(0).as_object();
  }
  /// Completes, signs and submits the event over HTTP, and returns it as signed.
  json::object submitted(const cli::Signer& signer, const std::string& event) {
    const json::object result = tried(signer, event);
    EXPECT_FALSE(result.contains("refusal")) << result;
    const json::object& fields = result.at("event").as_object();
    const auto reply = request(&signer, "/v1/envelope", network_.sign(signer, event_from_json(fields).value()));
    EXPECT_TRUE(reply.body.contains(R"("outcome":"final")")) << reply.body;
    return fields;
  }
  /// Returns one cell of the anonymous check of a number.
  std::string checked(const std::string& number, const char* column) {
    const json::value response = json::parse(request(nullptr, "/v1/check?number=" + number).body);
    return text_at(response.at("rows").at(0).as_object(), column);
  }
  /// Returns a `cert.record` that leaves out every field that has a default.
  static std::string printed(const std::string& number, const std::string& importer, const std::string& origins) {
    return R"({"action":"cert.record","number":")" + number + R"(","origins":")" + origins + R"(","issue_date":")" +
           today() + R"(","importer_trader":")" + importer +
           R"(-TRADER-01","carats":"10.00","usd":"7654.32","parcels":1,)"
           R"("hs":[{"hs":"710231","carats":"10.00","usd":"7654.32"}]})";
  }
  static std::string reexport_of(const std::string& number, const std::string& source) {
    return R"({"action":"cert.issue","number":")" + number + R"(","sources":[{"number":")" + source +
           R"(","carats":"4.00"}],"importer":"EC","basis":"reexport","carats":"4.00","usd":"400.00","parcels":1,)"
           R"("hs":[{"hs":"710231","carats":"4.00","usd":"400.00"}],)"
           R"("exporter_trader":"IN-TRADER-01","importer_trader":"EC-TRADER-01"})";
  }

  DaemonNetwork network_{{.voters = 1, .members_only = true, .rules = kNewestRulesVersion, .unconnected = {"AO"}}};
};

TEST_F(RecordingOnANode, AnOfficeRecordsConfirmsAndReexportsByThePrintedNumber) {
  const cli::Signer office = network_.wallet().office("IN", "IN-AUTHORITY").value();
  const cli::Signer trader = network_.wallet().trader("IN", "IN-TRADER-01").value();
  EXPECT_EQ(checked("AO-0000123", "verdict"), "not_connected");
  EXPECT_EQ(checked("AO-0000123", "genuine"), "unknown");

  EXPECT_EQ(submitted(office, printed("ao 0000123", "IN", "AO,NA")).at("exporter"), "AO");
  EXPECT_EQ(tried(office, printed("AO-0000123", "IN", "AO,NA")).at("on_ledger"), true);
  EXPECT_EQ(
      submitted(trader, R"({"action":"receipt.acknowledge","number":"AO-0000123","seals_intact":true})").at("number"),
      "AO-0000123-IN");
  submitted(office, R"({"action":"receipt.confirm","number":"ao-0000123-in"})");
  EXPECT_EQ(submitted(office, reexport_of("IN-0000001", "AO-0000123")).at("origins"), (json::array{"AO", "NA"}));
  EXPECT_EQ(checked("AO-0000123", "verdict"), "used");
  EXPECT_EQ(checked("AO-0000123", "id"), "AO-0000123-IN");
  EXPECT_EQ(checked("ao-0000123-in", "vouched_by"), "importer_only");
  EXPECT_EQ(checked("AO-0000123", "receipt_vouched_by"), "importer");
  EXPECT_EQ(checked("AO-0000123", "genuine"), "unknown");
  EXPECT_EQ(checked("IN-0000001", "genuine"), "yes");
  EXPECT_TRUE(
      request(nullptr, "/v1/check?number=AO-0000123&format=html").body.contains("Only the importer, IN, vouches"));

  const auto send = [&](const std::string& party, const std::string& event) {
    return run_cli_checked(network_, {"send", event, "--as", party}).output;
  };
  send("IN", printed("AO-0000124", "IN", "AO"));
  send("IN", R"({"action":"receipt.confirm","number":"AO-0000124","cause":"inspected"})");
  send("IN", reexport_of("IN-0000002", "AO-0000124"));
  EXPECT_TRUE(request(&office, "/v1/record/certificate/IN-0000002").body.contains(R"("origin":"AO")"));
  const std::string warned = send("AE", printed("AO-0000124", "AE", "AO"));
  EXPECT_TRUE(warned.contains("already been presented (AO-0000124-IN)")) << warned;
  EXPECT_EQ(checked("AO-0000124", "verdict"), "presented_twice");
  EXPECT_EQ(checked("AO-0000124", "ids"), "AO-0000124-IN, AO-0000124-AE");

  const std::string own_list = request(&trader, "/v1/record/recordings/AO-0000124").body;
  EXPECT_TRUE(own_list.contains("AO-0000124-IN") && !own_list.contains("AO-0000124-AE")) << own_list;
  EXPECT_TRUE(request(&trader, "/v1/record/certificate/AO-0000124-IN").body.contains("7654.32"));
  EXPECT_EQ(request(&trader, "/v1/record/certificate/AO-0000124-AE").status, 403U);
  const cli::Signer observer = network_.wallet().top_level_key("WDC").value();
  const std::string observed = request(&observer, "/v1/record/certificate/AO-0000124-IN").body;
  EXPECT_TRUE(observed.contains("10.00") && !observed.contains("7654")) << observed;

  const auto note = [&](const cli::Signer& signer) { return request(&signer, "/v1/office-notes?about=AO-0000124-IN"); };
  EXPECT_EQ(note(network_.wallet().office("BW", "BW-AUTHORITY").value()).status, 200U);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs,
                         [&] { return request(&office, "/v1/today?format=atom").body.contains("/AO-0000124-AE\""); }));
  EXPECT_TRUE(request(&office, "/v1/certificates?format=html").body.contains("trace?number=AO-0000124-AE"));
}

TEST_F(RecordingOnANode, EveryCommandAndRouteAcceptsTheDigitsAsPrinted) {
  const cli::Signer office = network_.wallet().office("IN", "IN-AUTHORITY").value();
  EXPECT_EQ(checked("AO-004911", "verdict"), "not_connected");
  EXPECT_EQ(tried(office, printed("AO-004911", "IN", "AO")).at("event").at("number"), "AO-0004911");
  const std::string goods = " --as IN --carats 8 --usd 900 --parcels 1 --hs 710231 --yes";
  const std::string out = " --out " + (network_.configuration("BW").parent_path() / "proven").string();
  const std::pair<std::string, const char*> commands[] = {
      {"record AO-004911 --origin Angola --importer-trader IN-TRADER-01 --issue-date " + today() + goods, "AO-0004911"},
      {"correct certificate AO-004911 --hs 710221 --cause Mistyped --as IN --yes", "AO-0004911-IN"},
      {R"(send {"action":"receipt.hold","number":"AO-004911","cause":"Valuation"} --as IN)", "AO-0004911-IN"},
      {"confirm AO-004911 --carats 8 --cause Inspected --as IN --yes", "AO-0004911-IN"},
      {"issue IN-000017 --importer Belgium --basis reexport --source AO-004911:8 --exporter-trader IN-TRADER-01" +
           goods,
       "The ledger writes IN-000017 as IN-0000017."},
      {"show AO-004911", "710221"},
      {"check AO-004911 --revision 2", "kimberlite show AO-0004911"},
      {"query check number=AO-004911", "AO-0004911"},
      {"prove AO-004911 --custody" + out + ".custody", "AO-0004911-IN"},
      {"prove AO-004911" + out, "AO-0004911-IN"},
      {"history AO-004911", "receipt.confirm"},
      {"trace AO-004911", "IN-0000017"}};
  for (const auto& [command, expected] : commands) {
    const std::string output = run_cli_checked(network_, absl::StrSplit(command, ' ')).output;
    EXPECT_TRUE(output.contains(expected)) << command << '\n' << output;
  }
  for (const std::string route : {"/v1/check?number=", "/v1/trace?number=", "/v1/custody/"}) {
    EXPECT_TRUE(request(&office, route + "AO-004911").body.contains("AO-0004911-IN")) << route;
    EXPECT_GE(request(&office, route + "IN-000017").status, 400U) << route << ": the number may have lost a digit";
  }
  EXPECT_TRUE(request(&office, "/v1/search?text=AO-004911").body.contains("AO-0004911-IN"));
}

}  // namespace
}  // namespace kimberlite::cluster
