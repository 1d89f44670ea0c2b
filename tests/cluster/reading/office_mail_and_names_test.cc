// Tests what a real node does with the office's companies: e-mail through a mock sendmail, and company names in
// searches, downloads and uploaded registers.
#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <boost/json.hpp>
#include <ctime>
#include <filesystem>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/encoding.h"
#include "proto/keys/access_token.h"
#include "proto/keys/key_claim.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/unit/api/http_client.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"

namespace kimberlite::cluster {
namespace {

/// Only BW runs a node. Its trader BW-TRADER-01 has a company that wants mail, and BW-TRADER-02 one that does not.
class OfficeCompanies : public testing::Test {
 protected:
  using Texts = std::vector<std::string>;

  void start(const std::string& settings = "") {
    if (network_.runs("BW")) network_.signal("BW", SIGTERM);
    write(network_.configuration("BW"), configuration_ + settings);
    network_.start("BW");
    ASSERT_TRUE(network_.wait_ready("BW"));
  }
  void add_companies() {
    post(office_, "companies",
         {{"trader", "BW-TRADER-01"},
          {"name", "=Échantillon <Gems>"},
          {"email", "a@example.org"},
          {"wants_mail", true}});
    post(office_, "companies", {{"trader", "BW-TRADER-02"}, {"name", "Sample Stones"}, {"email", "b@example.org"}});
  }

  /// Sends a GET, or a POST if there is a body. Without a signer, the caller is a trusted local program.
  api::HttpReply request(const cli::Signer* caller, const std::string& target, const std::string& body = "") {
    const std::string& http = network_.address("BW").http;
    std::string head = absl::StrCat(body.empty() ? "GET " : "POST ", target, " HTTP/1.1\r\nHost: ", http,
                                    "\r\nKimberlite-Wait-Ms: 5000\r\nContent-Length: ", body.size());
    if (caller != nullptr)
      absl::StrAppend(&head, "\r\nAuthorization: ", std::string(kBearer),
                      sign_access_token(*caller->key, network_.genesis().chain_id, caller->party, "BW",
                                        TimeMs{std::time(nullptr) * 1'000 + kAccessTokenLifetimeMs / 2}));
    api::HttpClient client(static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1))));
    client.send(head + "\r\n\r\n" + body);
    return client.read().value();
  }
  boost::json::object post(const cli::Signer& caller, const std::string& resource, const boost::json::object& fields) {
    const api::HttpReply reply = request(&caller, "/v1/office/" + resource, boost::json::serialize(fields));
    EXPECT_EQ(reply.status, 200U) << reply.body;
    return boost::json::parse(reply.body).as_object();
  }
  void submit(const cli::Signer& signer, const v1::Event& event) {
    const auto result = network_.client("BW").submit(network_.sign(signer, event), kWaitTimeoutMs);
    ASSERT_TRUE(result && result->outcome() == v1::OUTCOME_FINAL) << (result ? result->DebugString() : "");
  }
  /// Issues and ships a certificate from EC to a trader of BW, and returns its number.
  std::string ship_to(const std::string& trader, std::uint64_t serial) {
    submit(foreign_, test::with(DaemonNetwork::issue_event("EC", "BW", serial), {{"importer_trader", trader}}));
    std::string number = test::certificate_number("EC", serial);
    submit(foreign_, test::ship(number));
    return number;
  }

  DaemonNetwork network_{{.nodes = 2, .voters = 1, .rules = kNewestRulesVersion}};
  const std::string configuration_ = read(network_.configuration("BW"));
  const cli::Signer office_ = network_.wallet().office("BW", "BW-AUTHORITY").value();
  const cli::Signer foreign_ = network_.wallet().office("EC", "EC-AUTHORITY").value();
  const cli::Signer trader_ = network_.wallet().trader("BW", "BW-TRADER-01").value();
  const cli::Signer other_trader_ = network_.wallet().trader("BW", "BW-TRADER-02").value();
};

TEST_F(OfficeCompanies, AreFoundAndNamedOnlyForTheirOwnOfficersAndThemselves) {
  start();
  add_companies();
  const std::string number = ship_to("BW-TRADER-01", 1);
  post(office_, "foreign-parties", {{"number", number}, {"name", "Fictive Traders"}});
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return request(&office_, "/v1/parcels").body.contains("shipped\":"); }));
  for (const char* target : {"/v1/search?text=ECHANT", "/v1/search?text=fictive", "/v1/parcels?text=gems"}) {
    for (const cli::Signer* allowed : {&office_, &trader_}) EXPECT_TRUE(request(allowed, target).body.contains(number));
    for (const cli::Signer* other : {&other_trader_, &foreign_, static_cast<const cli::Signer*>(nullptr)})
      EXPECT_THAT(request(other, target).body, testing::HasSubstr(R"("rows":[])")) << target;
  }

  api::HttpReply sheet = request(&office_, "/v1/parcels?format=sheet");
  EXPECT_THAT(sheet.body, testing::HasSubstr(",exporter company,importer company\r\n"));
  EXPECT_THAT(sheet.body, testing::EndsWith(",Fictive Traders,\"'=Échantillon <Gems>\"\r\n"));
  EXPECT_EQ(sheet.headers["cache-control"], "no-store");
  EXPECT_THAT(request(&office_, "/v1/parcels?format=html").body, testing::HasSubstr("=Échantillon &lt;Gems&gt;"));
  EXPECT_THAT(request(&office_, "/v1/parcels?importer=BW&sums=importer_trader&format=sheet").body,
              testing::HasSubstr("Gems"));
  EXPECT_FALSE(request(&office_, "/v1/parcels?format=csv").body.contains("company"));
  for (const cli::Signer* other : {&other_trader_, &foreign_, static_cast<const cli::Signer*>(nullptr)})
    EXPECT_FALSE(request(other, "/v1/parcels?format=sheet").body.contains("company"));

  const std::string upload = R"({"file":"a.csv","party":"BW"})"
                             "\nnumber,carats,Exporter name\nBW-0000007,8.00,SAMPLE STONES\n";
  EXPECT_THAT(request(&office_, "/v1/register", upload).body,
              testing::HasSubstr(R"("exporter_trader":"BW-TRADER-02")"));
  EXPECT_FALSE(request(nullptr, "/v1/register", upload).body.contains("BW-TRADER-02"));
}

class OfficeMail : public OfficeCompanies {
 protected:
  OfficeMail() {
    write(program_, "#!/bin/sh\n[ -e \"$0.down\" ] && exit 65\n{ echo \"Arguments: $*\"; cat; } >> \"$0.out\"\n");
    write(program_ + ".out", "");
    std::filesystem::permissions(program_, std::filesystem::perms::owner_all);
  }
  void start_with_mail() {
    start(absl::StrCat("\n[mail]\nsendmail = \"", program_,
                       "\"\nfrom = \"kp@example.org\"\noffice = \"office@example.org\"\n"));
  }
  bool wait_for_metric(const std::string& line) {
    return wait_until(kWaitTimeoutMs, [&] { return request(nullptr, "/metrics").body.contains("\n" + line + "\n"); });
  }
  /// Waits until the node has sent `count` messages since it started. Returns the subjects of the new messages.
  Texts new_subjects(int count) {
    EXPECT_TRUE(wait_for_metric(absl::StrCat("kimberlite_mail_sent_total ", count))) << count;
    const std::string all = read(program_ + ".out");
    mails_ = all.substr(std::exchange(bytes_seen_, all.size()));
    Texts subjects;
    constexpr std::string_view kHeader = "\nSubject: ";
    for (std::size_t at = mails_.find(kHeader); at != std::string::npos; at = mails_.find(kHeader, at)) {
      at += kHeader.size();
      const std::string subject = mails_.substr(at, mails_.find('\n', at) - at);
      subjects.push_back(subject.starts_with("=?UTF-8?") ? "encoded" : subject);
    }
    return subjects;
  }

  const std::string program_ = (network_.folder() / "sendmail").string();
  std::string mails_;  ///< the messages that new_subjects() last found
  std::size_t bytes_seen_{};
};

TEST_F(OfficeMail, FollowsShipmentsOnceAcrossRestartsAndRebuilds) {
  start();
  add_companies();
  const std::string number = ship_to("BW-TRADER-01", 1);
  EXPECT_THAT(request(&office_, "/v1/office/companies").body, testing::HasSubstr(R"("sends_mail":false)"));
  start_with_mail();
  ship_to("BW-TRADER-02", 2);
  submit(office_, test::arrive(number));
  EXPECT_EQ(new_subjects(1), Texts{"Shipment EC-0000001 has arrived"});
  EXPECT_THAT(mails_, testing::StartsWith("Arguments: -i -f kp@example.org -- a@example.org\n"));

  write(program_ + ".down", "");
  submit(office_, test::hold(number));
  ASSERT_TRUE(wait_for_metric("kimberlite_mail_failures_total 1"));
  const auto doctor = [&] {
    return DaemonNetwork::run_daemon({"doctor", "--config", network_.configuration("BW").string()}).output;
  };
  EXPECT_THAT(doctor(),
              testing::AllOf(testing::HasSubstr("the node cannot send e-mail"), testing::ContainsRegex("MEND +mail")));
  EXPECT_TRUE(wait_for_metric("kimberlite_mail_failing 1"));
  network_.signal("BW", SIGKILL);
  std::filesystem::remove_all(network_.node_folder("BW") / "data" / "tables");
  std::filesystem::remove(program_ + ".down");
  start_with_mail();
  const std::int64_t weight = DaemonNetwork::issue_event("EC", "BW", 1).certificate_issue().weight_centicarats();
  submit(trader_, test::acknowledge(number, weight));
  submit(office_, test::confirm(number, "BW", weight));
  ship_to("BW-TRADER-01", 3);
  EXPECT_EQ(new_subjects(3), (Texts{"Shipment EC-0000001 is on hold", "The import of EC-0000001 is confirmed",
                                    "Shipment EC-0000003 is on its way"}));

  start();
  ship_to("BW-TRADER-01", 4);
  start_with_mail();
  ship_to("BW-TRADER-01", 5);
  EXPECT_EQ(new_subjects(1), Texts{"Shipment EC-0000005 is on its way"});
  submit(office_, test::with(R"({"action":"cert.seize","cause":"a court order"})", {{"number", "EC-0000005"}}));
  EXPECT_THAT(new_subjects(2), testing::ElementsAre(testing::EndsWith("Shipment EC-0000005 was seized")));
  std::filesystem::remove(program_);
  EXPECT_THAT(doctor(), testing::HasSubstr("is not a program that the node can run"));
}

TEST_F(OfficeMail, CoversEnrolmentsApplicationsAndDiscrepanciesWithoutPrices) {
  start_with_mail();
  add_companies();
  EXPECT_EQ(post(office_, "invitations", {{"trader", "BW-TRADER-02"}}).at("mailed"), false);
  const boost::json::object invited = post(office_, "invitations", {{"trader", "BW-TRADER-01"}});
  const std::string token = text_at(invited, "token");
  EXPECT_EQ(invited.at("mailed"), true);
  EXPECT_EQ(new_subjects(1), Texts{"Your invitation to the Kimberley Process ledger"});
  EXPECT_THAT(mails_, testing::HasSubstr("/enrol#" + token.substr(0, 16)));

  const SecretKey key = test::sample_key(63);
  const std::string claim = key_claim(network_.genesis().chain_id.view(), "BW", "BW-TRADER-01");
  const std::string proof = to_hex(key.sign_tagged(kKeyClaimTag, claim).view());
  post(office_, "enrolment", {{"token", token}, {"public_key", key.public_key().hex()}, {"proof", proof}});
  submit(office_, event_from_json({{"action", "key.register"},
                                   {"kind", "trader"},
                                   {"holder", "BW-TRADER-01"},
                                   {"public_key", key.public_key().hex()},
                                   {"proof", proof}})
                      .value());
  submit(network_.wallet().root("BW").value(),
         event_from_json({{"action", "key.approve"}, {"public_key", key.public_key().hex()}}).value());
  EXPECT_EQ(new_subjects(3), (Texts{"encoded", "Your company has a new key"}));
  EXPECT_THAT(mails_, testing::HasSubstr("-- office@example.org\n"));
  EXPECT_FALSE(read(network_.node_folder("BW") / "data" / "mail.sqlite").contains(token.substr(0, 16)));

  const std::string price = "US$ 987,654";
  const auto apply = [&] {
    const boost::json::object event{{"importer", "EC"}, {"carats", "8.00"}, {"usd", "987654.00"}};
    return post(trader_, "applications", {{"action", "submit"}, {"event", event}, {"remark", price}}).at("application");
  };
  for (const char* action : {"reject", "request_changes"})
    post(office_, "applications", {{"action", action}, {"id", apply().at("id")}, {"revision", 1}, {"reason", price}});
  const auto reserved =
      post(office_, "applications",
           {{"action", "reserve"}, {"id", apply().at("id")}, {"revision", 1}, {"number", "BW-0000001"}});
  submit(office_, test::with(DaemonNetwork::issue_event("BW", "EC", 1),
                             {{"exporter_trader", "BW-TRADER-01"},
                              {"private_digest", reserved.at("application").at("private_digest")}}));
  EXPECT_EQ(new_subjects(9), (Texts{"encoded", "Application 1 was rejected", "encoded", "Application 2 needs changes",
                                    "encoded", "Application 3 was approved"}));
  const std::string number = ship_to("BW-TRADER-01", 1);
  EXPECT_EQ(new_subjects(10), Texts{"Shipment EC-0000001 is on its way"});
  post(trader_, "remarks", {{"number", number}, {"kind", "discrepancy"}, {"text", price}});
  post(office_, "remarks", {{"close", 1}, {"response", price}});
  EXPECT_EQ(new_subjects(12),
            (Texts{"Discrepancy reported for EC-0000001", "The office has answered your report on EC-0000001"}));

  submit(foreign_, test::with(R"({"action":"cert.second_paper"})", {{"number", number}, {"found", price}}));
  EXPECT_EQ(new_subjects(13), Texts{"STOP: A duplicate of EC-0000001 was reported"});
  submit(office_, test::arrive(number));
  EXPECT_EQ(new_subjects(14), Texts{"STOP: Shipment EC-0000001 has arrived"});
  EXPECT_THAT(mails_, testing::HasSubstr("- STOP: Duplicate reported\n"));
  EXPECT_THAT(request(&office_, "/v1/today?participant=BW&format=atom").body,
              testing::HasSubstr("<title>STOP: BW to confirm: EC-0000001"));
  EXPECT_THAT(network_.run_cli({"today", "BW"}).output, testing::HasSubstr("STOP: Duplicate reported"));
  EXPECT_THAT(network_.run_cli({"list", "--json"}).output, testing::HasSubstr(R"("code":"duplicate_reported")"));
  submit(office_, test::with(R"({"action":"cert.void","cause":"a typing error"})", {{"number", "BW-0000001"}}));
  EXPECT_EQ(new_subjects(15), Texts{"Certificate BW-0000001 is void"});
  const v1::CertificateIssue issued = DaemonNetwork::issue_event("EC", "BW", 1).certificate_issue();
  submit(office_, test::with(test::confirm(number, "BW", issued.weight_centicarats()),
                             {{"parcels", issued.parcels()}, {"cause", "checked"}}));
  EXPECT_THAT(new_subjects(16), testing::ElementsAre(testing::HasSubstr("is confirmed")));
  submit(office_, test::with(R"({"action":"receipt.withdraw","cause":"a mistake"})", {{"number", number}}));
  EXPECT_EQ(new_subjects(17), Texts{"STOP: The import of EC-0000001 is no longer confirmed"});
  EXPECT_THAT(read(program_ + ".out"), testing::Not(testing::ContainsRegex("987,654|987654\\.")));
}

}  // namespace
}  // namespace kimberlite::cluster
