// Tests which keys can use /v1/office/ on a real node, and an enrolment over HTTP. The unit tests of node/office/ cover
// the rules of the records.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <ctime>
#include <set>

#include "node/api/http/check_rate_limiter.h"
#include "proto/base/encoding.h"
#include "proto/keys/access_token.h"
#include "proto/keys/key_claim.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/unit/api/http_client.h"
#include "tests/world/keys.h"

namespace kimberlite::cluster {
namespace {

class OfficeAccess : public testing::Test {
 protected:
  static constexpr const char* kName = "Sample Gems NV";

  /// Sends a GET, or a POST if there is a body, to BW's node. Without a key, the caller is a trusted local program.
  api::HttpReply request(const test::Signer& caller, const std::string& resource,
                         const boost::json::object& fields = {}) {
    const std::string& http = network_.address("BW").http;
    const std::string body = fields.empty() ? "" : boost::json::serialize(fields);
    std::string head = (body.empty() ? "GET" : "POST") +
                       ((resource.starts_with('/') ? " " : " /v1/office/") + resource) + " HTTP/1.1\r\nHost: " + http;
    if (caller.key != nullptr)
      head += "\r\nAuthorization: " + std::string(kBearer) +
              sign_access_token(*caller.key, network_.genesis().chain_id, caller.party, "BW",
                                TimeMs{std::time(nullptr) * 1'000 + kAccessTokenLifetimeMs / 2});
    api::HttpClient client(static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1))));
    client.send(head + "\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body);
    api::HttpReply reply = client.read().value();
    const bool is_public_table = resource.starts_with("/v1/certificates");
    EXPECT_EQ(reply.headers["cache-control"], is_public_table ? "no-cache" : "no-store") << resource;
    return reply;
  }
  boost::json::object response(const test::Signer& caller, const std::string& resource,
                               const boost::json::object& fields) {
    const api::HttpReply reply = request(caller, resource, fields);
    EXPECT_EQ(reply.status, 200U) << reply.body;
    return boost::json::parse(reply.body).as_object();
  }
  static test::Signer caller_of(const cli::Signer& signer) { return {signer.party, &*signer.key}; }
  void submit(const cli::Signer& signer, const boost::json::object& event) {
    const auto result =
        network_.client("BW").submit(network_.sign(signer, event_from_json(event).value()), kWaitTimeoutMs);
    ASSERT_TRUE(result && result->outcome() == v1::OUTCOME_FINAL) << event;
  }
  std::string proof_of(const SecretKey& key, const std::string& holder) {
    return to_hex(key.sign_tagged(kKeyClaimTag, key_claim(network_.genesis().chain_id.view(), "BW", holder)).view());
  }

  ReadyNetwork network_{{.nodes = 2, .voters = 1, .rules = kNewestRulesVersion}};
  const cli::Signer office_ = network_.wallet().office("BW", "BW-AUTHORITY").value();
  const cli::Signer root_ = network_.wallet().root("BW").value();
};

TEST_F(OfficeAccess, OnlyOwnOfficersAndTheTraderItselfSeeACompany) {
  response(caller_of(office_), "companies", {{"trader", "BW-TRADER-01"}, {"name", kName}});
  const cli::Signer trader = network_.wallet().trader("BW", "BW-TRADER-01").value();
  for (const cli::Signer& allowed : {office_, root_, trader})
    EXPECT_TRUE(request(caller_of(allowed), "companies").body.contains(kName));
  const cli::Signer other_trader = network_.wallet().trader("BW", "BW-TRADER-02").value();
  EXPECT_TRUE(request(caller_of(other_trader), "companies").body.starts_with(R"({"companies":[],)"));
  EXPECT_EQ(request(caller_of(trader), "invitations").status, 403U);

  const SecretKey delegate = test::sample_key(61);
  submit(root_, {{"action", "key.register"},
                 {"kind", "delegate"},
                 {"holder", "BW-DELEGATE"},
                 {"to", "2999-01-01T00:00:00Z"},
                 {"public_key", delegate.public_key().hex()},
                 {"proof", proof_of(delegate, "BW-DELEGATE")}});
  submit(root_, {{"action", "key.revoke"}, {"public_key", office_.key->public_key().hex()}});
  const cli::Signer foreign_root = network_.wallet().root("EC").value();
  const cli::Signer foreign_trader = network_.wallet().trader("EC", "EC-TRADER-01").value();
  const cli::Signer observer = network_.wallet().top_level_key("WDC").value();
  const std::vector<std::pair<test::Signer, unsigned>> refused{{{}, 403},
                                                               {caller_of(foreign_root), 403},
                                                               {caller_of(foreign_trader), 403},
                                                               {caller_of(observer), 403},
                                                               {{"BW", &delegate}, 401},
                                                               {caller_of(office_), 401}};
  for (const auto& [caller, status] : refused) {
    for (const char* resource :
         {"companies", "foreign-parties", "invitations", "applications", "remarks", "activity"}) {
      EXPECT_EQ(request(caller, resource).status, status) << caller.party << " " << resource;
      EXPECT_EQ(request(caller, resource, {{"name", kName}}).status, status) << caller.party << " " << resource;
    }
  }
}

TEST_F(OfficeAccess, TheLogHasTheStepsOfAClientThatReportsNothing) {
  const test::Signer officer = caller_of(office_);
  const cli::Signer foreigner = network_.wallet().root("EC").value();
  for (const test::Signer& reader : {officer, caller_of(foreigner)})
    EXPECT_EQ(request(reader, "/v1/certificates?format=csv&value_cents=987654321").status, 200U);
  const auto note = response(officer, "/v1/office-notes", {{"about", "draft"}, {"text", "987654321"}});
  response(officer, "/v1/office-notes", {{"remove", note.at("id")}});
  EXPECT_EQ(request(officer, "activity", {{"action", "download"}, {"file", "all as ordered"}}).status, 400U);
  const cli::Signer trader = network_.wallet().trader("BW", "BW-TRADER-01").value();
  submit(office_, {{"action", "key.revoke"}, {"public_key", trader.key->public_key().hex()}});

  const boost::json::object log = response(caller_of(root_), "activity", {});
  std::set<std::string> actions;
  for (const boost::json::value& entry : log.at("activity").as_array())
    if (text_at(entry.as_object(), "public_key") == office_.key->public_key().hex())
      actions.insert(text_at(entry.as_object(), "action"));
  EXPECT_EQ(actions,
            (std::set<std::string>{"user.sign_in", "user.download", "draft.add", "draft.remove", "key.revoke"}));
  EXPECT_FALSE(boost::json::serialize(log).contains("987654321"));
  EXPECT_FALSE(boost::json::serialize(log).contains(foreigner.key->public_key().hex()));
}

TEST_F(OfficeAccess, AnEnrolledKeyGetsAccessOnlyAfterItsApproval) {
  const SecretKey key = test::sample_key(62);
  const test::Signer enrolled{"BW", &key};
  response(caller_of(office_), "companies", {{"trader", "BW-TRADER-01"}, {"name", kName}});
  const std::string token = text_at(response(caller_of(office_), "invitations", {{"trader", "BW-TRADER-01"}}), "token");
  const boost::json::object enrolment{
      {"token", token}, {"public_key", key.public_key().hex()}, {"proof", proof_of(key, "BW-TRADER-01")}};
  const auto invitation = [&] { return response({}, "enrolment", enrolment).at("invitation").as_object(); };
  EXPECT_EQ(invitation().at("state"), "submitted");
  submit(office_, {{"action", "key.register"},
                   {"kind", "trader"},
                   {"holder", "BW-TRADER-01"},
                   {"public_key", enrolment.at("public_key")},
                   {"proof", enrolment.at("proof")},
                   {"private_digest", invitation().at("private_digest")}});
  EXPECT_EQ(invitation().at("state"), "needs_second_approval");
  EXPECT_EQ(request(enrolled, "companies").status, 401U);
  submit(root_, {{"action", "key.approve"}, {"public_key", enrolment.at("public_key")}});
  EXPECT_EQ(invitation().at("state"), "approved");
  EXPECT_TRUE(request(enrolled, "companies").body.contains(kName));

  std::size_t guesses = 0;
  while (guesses < 2 * api::kCheckBurstMax && request({}, "enrolment", {{"token", "0"}}).status == 404) ++guesses;
  EXPECT_LT(guesses, 2 * api::kCheckBurstMax) << "anonymous requests are rate-limited";
  EXPECT_EQ(request(enrolled, "companies").status, 200U);
}

}  // namespace
}  // namespace kimberlite::cluster
