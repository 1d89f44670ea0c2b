// Tests who learns a confidential price from Botswana's node, which can decrypt it. Every search that must find nothing
// also runs for a reader that must find the price.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <chrono>
#include <iterator>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/confidential/value.h"
#include "proto/keys/access_token.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/raw_call.h"
#include "tests/unit/api/http_client.h"
#include "tests/world/events.h"

namespace kimberlite::cluster::confidential_values {
namespace {

namespace json = boost::json;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::IsSupersetOf;

/// Botswana ships this many certificates of 100 carats to India, all at one price. It is enough for the view `usual`.
constexpr int kShipments = 6;
constexpr const char* kPrice = "123456.78";
constexpr const char* kWrongGuess = "123456.79";
/// The price and the sum of all shipments as dollars, as cents and with separators, the price per carat, and the price
/// as a protobuf varint.
constexpr std::array kSecrets{kPrice,       "12345678", "123,456.78", "740740.68",       "74074068",
                              "740,740.68", "1234.56",  ":123456",    "\xce\xc2\xf1\x05"};

/// A client of a node. It has a key, or it sends only `header`.
struct Client {
  std::string name;
  std::optional<cli::Signer> signer = {};
  std::string header = {};
  std::string version = "HTTP/1.1";
};

class ConfidentialValues : public testing::Test {
 protected:
  static void SetUpTestSuite() {
    network_ = std::make_unique<DaemonNetwork>(NetworkOptions{.members_only = true, .confidential = true});
    // With this setting, requests that a local proxy forwards can read the whole log without a key.
    std::string text = read(network_->configuration("BW"));
    if (const std::size_t old = text.find("\nreaders ="); old != std::string::npos)
      text.erase(old, text.find('\n', old + 1) - old);
    if (!text.contains("\n[access]")) text += "\n[access]\n";
    text.insert(text.find("\n[access]") + std::string_view("\n[access]").size(), "\nreaders = [\"local\"]");
    write(network_->configuration("BW"), text);
    start_ready(*network_);
    for (int number = 1; number <= kShipments; ++number) {
      const json::object completed = complete("BW", office("BW"), office("BW"), issue("BW", "IN", number, kPrice));
      seeds_.push_back(text_at(completed, "seed"));
      submit(office("BW"), event_from_json(completed.at("event").as_object()).value());
      submit(office("BW"), test::ship(test::certificate_number("BW", static_cast<std::uint64_t>(number))));
    }
    submit(office("BW"), test::lost("BW-0000002"));
    const json::object amended =
        complete("BW", office("BW"), office("BW"), amendment("BW-0000003", "seals", json::array{"S-9"}));
    submit(office("BW"), event_from_json(amended.at("event").as_object()).value());
    wait_for_tables();
  }
  static void TearDownTestSuite() { network_.reset(); }

  static Client office(const std::string& code) {
    return {code + "'s office", network_->wallet().office(code, code + "-AUTHORITY").value()};
  }
  static Client trader(const std::string& code, const std::string& name) {
    return {name, network_->wallet().trader(code, name).value()};
  }
  static Client observer() { return {"an observer", network_->wallet().top_level_key("WDC").value()}; }
  static Client anonymous() { return {"an anonymous client of a proxy", {}, "X-Forwarded-For: 203.0.113.9\r\n"}; }
  /// Returns the clients that fail the gate at Botswana's node, although they can read the whole log.
  static std::vector<Client> log_readers() {
    return {office("EC"),
            office("IN"),
            observer(),
            anonymous(),
            {"an anonymous client of an undeclared proxy", {}, "", "HTTP/1.0"},
            {"a page of another origin", {}, "Origin: https://other.example\r\n"},
            {"an image on another site", {}, "Sec-Fetch-Site: cross-site\r\n"}};
  }
  static std::vector<Client> outsiders() {
    std::vector<Client> all = log_readers();
    all.push_back(trader("BW", "BW-TRADER-02"));
    all.push_back(trader("IN", "IN-TRADER-01"));  // The certificate names it, but this is not its node.
    return all;
  }

  static TimeMs now() {
    const auto time = std::chrono::system_clock::now().time_since_epoch();
    return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(time).count()};
  }
  static std::string token(const cli::Signer& signer, const std::string& node) {
    return sign_access_token(*signer.key, network_->genesis().chain_id, signer.party, node,
                             TimeMs{now().value + kAccessTokenLifetimeMs / 2});
  }
  /// Sends a POST with `body`, or a GET if it is empty.
  static api::HttpReply send(const std::string& node, const Client& client, const std::string& target,
                             const std::string& body = "") {
    const std::string& address = network_->address(node).http;
    api::HttpClient http(static_cast<std::uint16_t>(std::stoi(address.substr(address.rfind(':') + 1))));
    std::string request = (body.empty() ? "GET " : "POST ") + target + " " + client.version +
                          "\r\nConnection: close\r\nHost: " + address + "\r\n" + client.header;
    if (client.signer) request += "Authorization: " + std::string(kBearer) + token(*client.signer, node) + "\r\n";
    if (!body.empty()) request += "Content-Length: " + std::to_string(body.size()) + "\r\n";
    http.send(request + "\r\n" + body);
    return http.read().value();
  }
  static json::object get_json(const std::string& node, const Client& client, const std::string& target) {
    return json::parse(send(node, client, target).body).as_object();
  }

  static json::object issue(const std::string& exporter, const std::string& importer, int number,
                            const std::string& usd) {
    return {{"action", "cert.issue"},
            {"number", test::certificate_number(exporter, static_cast<std::uint64_t>(number))},
            {"importer", importer},
            {"basis", "production"},
            {"origin", exporter},
            {"carats", "100.00"},
            {"usd", usd},
            {"parcels", 1},
            {"hs", json::array{json::object{{"hs", "710231"}, {"carats", "100.00"}, {"usd", usd}}}},
            {"exporter_trader", exporter + "-TRADER-01"},
            {"importer_trader", importer + "-TRADER-01"}};
  }
  static json::object amendment(const std::string& number, const char* field, const json::value& value) {
    return {{"action", "correct.certificate"}, {"number", number}, {"cause", "a typing error"}, {field, value}};
  }
  static std::string completion_body(const Client& signer, const json::object& event) {
    return json::serialize(json::object{{"key", signer.signer.value().key->public_key().hex()},
                                        {"day", format_date(day_of(now()))},
                                        {"try", true},
                                        {"events", json::array{event}}});
  }
  /// Returns the entry for an event that `client` dry-runs with the key of `signer`.
  static json::object complete(const std::string& node, const Client& client, const Client& signer,
                               const json::object& event) {
    const api::HttpReply reply = send(node, client, "/v1/complete", completion_body(signer, event));
    if (reply.status != 200) throw std::runtime_error(client.name + ": " + reply.body);
    return json::parse(reply.body).at("events").at(0).as_object();
  }
  static v1::SubmitResponse try_to_submit(const Client& client, const v1::Event& event) {
    return test::must(network_->client("BW").submit(network_->sign(client.signer.value(), event), kWaitTimeoutMs))
        .value();
  }
  static void submit(const Client& client, const v1::Event& event) {
    const v1::SubmitResponse response = try_to_submit(client, event);
    if (response.outcome() != v1::OUTCOME_FINAL) throw std::runtime_error(response.DebugString());
    last_event_ = response.envelope_id();
  }
  /// Waits until the tables of Botswana and India, with and without decrypted values, have the last event.
  static void wait_for_tables() {
    // A node that has just started serves the tables without values until it has built the others.
    for (const char* node : {"BW", "IN"})
      if (!wait_until(kWaitTimeoutMs, [&] { return has_secret(send(node, office(node), "/v1/certificates").body); }))
        throw std::runtime_error(std::string("the tables have no decrypted values at ") + node);
    for (const char* node : {"BW", "IN"})
      for (const Client& client : {office(node), observer()})
        if (!wait_until(kWaitTimeoutMs,
                        [&] { return send(node, client, "/v1/events?limit=1000").body.contains(to_hex(last_event_)); }))
          throw std::runtime_error("the tables lag behind: " + network_->describe());
  }

  static bool has_secret(const std::string& text) {
    return std::ranges::any_of(kSecrets, [&](const char* secret) { return text.contains(secret); }) ||
           std::ranges::any_of(seeds_, [&](const std::string& seed) { return text.contains(seed); });
  }
  /// Returns a target for every table and view.
  static std::vector<std::string> all_tables() {
    std::vector<std::string> targets;
    const json::object list = get_json("BW", office("BW"), "/v1/");
    for (const json::value& row : list.at("rows").as_array()) {
      const std::string name(row.at("table").as_string());
      const bool needs_number = name == "check" || name == "trace" || name == "shares" || name == "mining_trace";
      targets.push_back(std::string("/v1/").append(name).append(needs_number ? "?number=BW-0000001" : ""));
    }
    return targets;
  }
  /// Returns the main tables, and all other paths that describe the certificate.
  static std::vector<std::string> targets_about(const std::string& number, const Client& client) {
    std::vector<std::string> targets{"/v1/certificates", "/v1/certificates_values", "/v1/event_cert_issue",
                                     "/v1/usual"};
    const Client signer = client.signer && client.name.contains("TRADER") ? client : office("IN");
    const std::string key = signer.signer.value().key->public_key().hex();
    for (const char* path : {"/v1/opening/", "/v1/record/certificate/", "/v1/proof/certificate/"})
      targets.push_back(path + number);
    targets.insert(targets.end(),
                   {"/v1/actions?record=certificate/" + number + "&key=" + key, "/v1/certificates?sums=exporter",
                    "/v1/certificates?format=html", "/v1/certificates?format=csv", "/v1/today?format=atom", "/metrics",
                    "/v1/trade-draft?period=2007Q1&disclose=true"});
    return targets;
  }
  /// Returns the paths among `targets` and targets_about() whose response shows a price, a sum or a seed.
  static std::set<std::string> paths_with_secret(const Client& client, std::vector<std::string> targets = {},
                                                 const std::string& number = "BW-0000001") {
    std::ranges::move(targets_about(number, client), std::back_inserter(targets));
    std::set<std::string> found;
    for (const std::string& target : targets) {
      const api::HttpReply reply = send("BW", client, target);
      EXPECT_LT(reply.status, 500U) << target << ": " << reply.body;
      if (has_secret(reply.body)) found.insert(target.substr(0, target.find("&key=")));
    }
    return found;
  }

  /// Returns what a guess tells `client`, without the parts that merely repeat the guess or are random.
  static std::vector<std::string> responses_to_guess(const Client& client, const std::string& usd) {
    const auto dry_run = [&](const Client& signer, const json::object& event) {
      json::object entry = complete("BW", client, signer, event);
      const bool is_repeated = entry.contains("seed") && text_at(entry, "seed") == seeds_.front();
      // The bytes are as random as the event, and must hold nothing else.
      if (entry.contains("bytes")) {
        EXPECT_EQ(text_at(entry, "bytes"), to_hex(event_from_json(entry.at("event").as_object())->SerializeAsString()));
        entry["bytes"] = true;
      }
      for (const char* key : {"event", "plaintext", "seed"}) entry.erase(key);
      return json::serialize(entry) + (is_repeated ? " with the declared value" : "");
    };
    std::string cents = usd;
    std::erase(cents, '.');
    std::vector<std::string> responses{
        json::serialize(get_json("BW", client, "/v1/certificates?value_cents=" + cents).at("rows"))};
    const json::object acknowledge{{"action", "receipt.acknowledge"}, {"number", "BW-0000001"}, {"usd", usd}};
    if (client.name.contains("TRADER")) {
      responses.push_back(dry_run(client, acknowledge));
      return responses;
    }
    responses.push_back(dry_run(trader("IN", "IN-TRADER-01"), acknowledge));
    responses.push_back(dry_run(office("BW"), issue("BW", "IN", 1, usd)));
    responses.push_back(dry_run(
        office("IN"), {{"action", "receipt.confirm"}, {"number", "BW-0000001"}, {"carats", "99.00"}, {"usd", usd}}));
    responses.push_back(
        dry_run(office("BW"),
                {{"action", "cert.replace"}, {"number", "BW-0000099"}, {"replaces", "BW-0000002"}, {"usd", usd}}));
    return responses;
  }

  static inline std::unique_ptr<DaemonNetwork> network_;
  static inline std::vector<std::string> seeds_;  ///< In hex.
  static inline std::string last_event_;          ///< The id of its envelope.
};

TEST_F(ConfidentialValues, OnlyTheOwnGovernmentAndTheNamedTraderReadAPrice) {
  const std::set<std::string> for_office = paths_with_secret(office("BW"));
  EXPECT_THAT(for_office,
              IsSupersetOf({"/v1/opening/BW-0000001", "/v1/certificates", "/v1/certificates?sums=exporter", "/v1/usual",
                            "/v1/certificates?format=html", "/v1/actions?record=certificate/BW-0000001"}));
  EXPECT_FALSE(for_office.contains("/v1/record/certificate/BW-0000001")) << "records stay as they are on the ledger";
  EXPECT_THAT(paths_with_secret(trader("BW", "BW-TRADER-01")),
              IsSupersetOf({"/v1/opening/BW-0000001", "/v1/certificates"}));
  EXPECT_TRUE(has_secret(send("BW", {"a local program"}, "/v1/certificates").body));
  for (const Client& client : outsiders()) EXPECT_THAT(paths_with_secret(client), IsEmpty()) << client.name;
  const std::vector<std::string> tables = all_tables();
  for (const Client& client : {office("EC"), observer(), anonymous(), trader("BW", "BW-TRADER-02")})
    EXPECT_THAT(paths_with_secret(client, tables), IsEmpty()) << client.name;
  EXPECT_THAT(send("BW", observer(), "/v1/certificates?format=html").body, HasSubstr("does not mean zero"));
}

TEST_F(ConfidentialValues, OpeningDoesNotShowOutsidersWhetherACertificateExists) {
  const api::HttpReply reply = send("BW", trader("BW", "BW-TRADER-01"), "/v1/opening/bw-0000001");
  EXPECT_EQ(reply.headers.at("cache-control"), "no-store");
  json::object opening = json::parse(reply.body).as_object();
  opening.at("values").at(0).as_object().erase("commitment");
  const json::object value{{"seed", seeds_.front()}, {"usd", kPrice}, {"lines", json::array{kPrice}}};
  EXPECT_EQ(opening, (json::object{{"number", "BW-0000001"}, {"values", json::array{value}}}));
  EXPECT_EQ(send("BW", office("BW"), "/v1/opening/BW-0000777").status, 404U);
  EXPECT_THAT(get_json("EC", office("EC"), "/v1/opening/BW-0000001").at("values").as_array(), IsEmpty());
  for (const Client& client : outsiders()) {
    const api::HttpReply existing = send("BW", client, "/v1/opening/BW-0000001");
    EXPECT_EQ(existing.status, 403U) << client.name;
    EXPECT_EQ(send("BW", client, "/v1/opening/BW-0000777").body, existing.body) << client.name;
  }
  for (const Client& client : log_readers())
    EXPECT_EQ(get_json("BW", client, "/v1/status").at("value_access"), "none") << client.name;
  EXPECT_EQ(get_json("BW", office("BW"), "/v1/status").at("value_access"), "all");
  EXPECT_EQ(get_json("BW", trader("BW", "BW-TRADER-01"), "/v1/status").at("value_access"), "own");
  EXPECT_EQ(get_json("BW", observer(), "/v1/status").at("confidential_values"), true);
}

TEST_F(ConfidentialValues, OnlyTheOwnGovernmentOpensACorrectionOrRedirectsAValue) {
  for (const char* target : {"/v1/opening/BW-0000003-C1", "/v1/actions?record=certificate/BW-0000003",
                             "/v1/actions?record=correction/BW-0000003-C1"})
    for (const Client& client : outsiders()) EXPECT_FALSE(has_secret(send("BW", client, target).body)) << client.name;
  EXPECT_THAT(send("BW", office("BW"), "/v1/opening/BW-0000003-C1").body, HasSubstr(seeds_.at(2)));
  EXPECT_EQ(send("BW", office("BW"), "/v1/opening/BW-0000003-C2").status, 404U);
  EXPECT_EQ(send("BW", trader("BW", "BW-TRADER-01"), "/v1/opening/BW-0000003-C1").status, 403U);

  const json::object redirect = amendment("BW-0000003", "importer", "EC");
  EXPECT_EQ(text_at(complete("BW", office("BW"), office("BW"), redirect), "seed"), seeds_.at(2));
  EXPECT_FALSE(
      complete("BW", office("EC"), office("BW"), redirect).at("event").as_object().contains("encrypted_value"));
  EXPECT_FALSE(
      has_secret(json::serialize(complete("BW", office("EC"), office("BW"), amendment("BW-0000003", "usd", "1")))));
}

TEST_F(ConfidentialValues, NoResponseConfirmsAGuess) {
  for (const Client& insider : {office("BW"), trader("BW", "BW-TRADER-01")}) {
    const std::vector<std::string> right = responses_to_guess(insider, kPrice);
    const std::vector<std::string> wrong = responses_to_guess(insider, kWrongGuess);
    for (std::size_t index = 0; index < right.size(); ++index) EXPECT_NE(right[index], wrong[index]) << insider.name;
  }
  for (const Client& client : outsiders())
    EXPECT_EQ(responses_to_guess(client, kPrice), responses_to_guess(client, kWrongGuess)) << client.name;

  const auto outlier = [](const Client& client) {
    json::object event = issue("BW", "IN", 50, "1.00");
    event["parcels"] = 2;  // so that it repeats no certificate
    return json::serialize(complete("BW", client, office("BW"), event).at("doubts"));
  };
  EXPECT_THAT(outlier(office("BW")), HasSubstr("the usual price is US$ 1234.56"));
  for (const Client& client : log_readers()) EXPECT_EQ(outlier(client), "[]") << client.name;
}

TEST_F(ConfidentialValues, AnObserverReadsTheLogAndEveryProofButNoRefusals) {
  for (const char* path : {"/tile/entries/000.p/1", "/v1/proof/certificate/BW-0000001", "/v1/proof/lot/BW-0000001"})
    EXPECT_EQ(send("BW", observer(), path).status, 200U) << path;
  v1::ProveRequest request;
  request.set_key("certificate/BW-0000001");
  EXPECT_EQ(raw_call(network_->address("BW").grpc, "/kimberlite.v1.Ledger/Prove", request.SerializeAsString(),
                     token(observer().signer.value(), "BW"))
                .status,
            0);
  EXPECT_EQ(try_to_submit(office("BW"), test::ship("BW-0000777")).outcome(), v1::OUTCOME_REFUSED);
  const auto sees_refusal = [](const Client& client) {
    return send("BW", client, "/v1/refusals").body.contains("BW-0000777");
  };
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return sees_refusal(office("BW")); }));
  EXPECT_FALSE(sees_refusal(observer()));
  EXPECT_EQ(send("BW", observer(), "/v1/office-notes?about=BW-0000001").status, 403U);
}

TEST_F(ConfidentialValues, AForeignNodeEncryptsAndReportsThatItSawThePrice) {
  const std::string body = completion_body(office("IN"), issue("IN", "BW", 1, "654321.98"));
  const json::object foreign = json::parse(send("EC", office("IN"), "/v1/complete", body).body).as_object();
  EXPECT_EQ(foreign.at("prices_seen_by"), "EC");
  const json::object& event = foreign.at("events").at(0).at("event").as_object();
  EXPECT_TRUE(event.contains("encrypted_value"));
  EXPECT_FALSE(json::serialize(event).contains("usd"));
  EXPECT_FALSE(read(network_->log_file("EC")).contains("654321"));
  EXPECT_FALSE(send("IN", office("IN"), "/v1/complete", body).body.contains("prices_seen_by"));
}

TEST_F(ConfidentialValues, ACopiedValueYieldsNothing) {
  // India sends goods to a trader in Botswana, with the value of BW-0000001, which Botswana's key decrypts.
  v1::CertificateRecord original;
  ASSERT_TRUE(original.ParseFromString(test::must(network_->client("BW").state("certificate/BW-0000001"))->value()));
  v1::Event event =
      event_from_json(complete("IN", office("IN"), office("IN"), issue("IN", "BW", 2, "1.00")).at("event").as_object())
          .value();
  event.mutable_certificate_issue()->set_importer_trader("BW-TRADER-02");
  v1::ConfidentialValue& copy = *event.mutable_certificate_issue()->mutable_encrypted_value();
  copy = original.declared_value();
  copy.mutable_exporter_box()->swap(*copy.mutable_importer_box());
  EXPECT_EQ(try_to_submit(office("IN"), event).refusal().reason(), "BAD_AMOUNT");
  copy.set_number("IN-0000002");
  submit(office("IN"), event);
  submit(office("IN"), test::ship("IN-0000002"));
  wait_for_tables();

  const Client accomplice = trader("BW", "BW-TRADER-02");
  EXPECT_EQ(get_json("BW", accomplice, "/v1/opening/IN-0000002"),
            (json::object{{"number", "IN-0000002"}, {"values", json::array()}}));
  EXPECT_THAT(paths_with_secret(accomplice, {}, "IN-0000002"), IsEmpty());
  EXPECT_FALSE(has_secret(json::serialize(
      complete("BW", accomplice, accomplice, {{"action", "receipt.acknowledge"}, {"number", "IN-0000002"}}))));
}

TEST_F(ConfidentialValues, ANegativeValueIsNotRepeatedAndRaisesADuty) {
  const auto recipient = [](const std::string& code) {
    v1::ViewingKeyRecord key;
    key.ParseFromString(test::must(network_->client("BW").state("viewing-key/" + code))->value());
    return Recipient{key.public_key(), key.serial()};
  };
  v1::Event event =
      event_from_json(complete("AE", office("AE"), office("AE"), issue("AE", "IN", 1, "1.00")).at("event").as_object())
          .value();
  const v1::ConfidentialValue negative =
      encrypt_value(network_->genesis().chain_id.view(), "AE-0000001", std::array<std::int64_t, 1>{-500'000},
                    new_value_seed(), {recipient("AE"), recipient("IN")});
  *event.mutable_certificate_issue()->mutable_encrypted_value() = negative;
  submit(office("AE"), event);
  submit(office("AE"), test::ship("AE-0000001"));
  wait_for_tables();

  json::object receipt{{"action", "receipt.confirm"}, {"number", "AE-0000001"}, {"cause", "the trader is absent"}};
  const json::object bare = complete("IN", office("IN"), office("IN"), receipt);
  EXPECT_FALSE(bare.at("event").as_object().contains("encrypted_value"));
  EXPECT_THAT(text_at(bare.at("refusal").as_object(), "message"), HasSubstr("cannot be decrypted"));
  receipt["usd"] = "5000.00";
  const json::object stated = complete("IN", office("IN"), office("IN"), receipt);
  EXPECT_FALSE(stated.contains("refusal")) << stated;
  EXPECT_NE(text_at(stated.at("event").at("encrypted_value").as_object(), "commitment"), to_hex(negative.commitment()));
  EXPECT_EQ(stated.at("doubts").at(0).at("doubt"), "unopened");
  EXPECT_THAT(get_json("IN", office("IN"), "/v1/opening/AE-0000001").at("values").as_array(), IsEmpty());
  EXPECT_THAT(send("IN", office("IN"), "/v1/today?participant=IN&about=AE-0000001").body,
              HasSubstr("value does not open"));
}

}  // namespace
}  // namespace kimberlite::cluster::confidential_values
