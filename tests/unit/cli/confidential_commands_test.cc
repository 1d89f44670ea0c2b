// Tests how commands show confidential values, and how they keep a review's unpublished text in files. The cluster test
// tests/cluster/confidential/commands_test covers real nodes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <boost/json.hpp>
#include <sstream>
#include <thread>

#include "cli/event/event_verbs.h"
#include "cli/event/review_texts.h"
#include "cli/event/value_display.h"
#include "cli/home/files.h"
#include "cli/home/viewing_keys.h"
#include "cli/run.h"
#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/ledger/reviews/review_record.h"
#include "proto/base/encoding.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/confidential.h"

namespace kimberlite::cli {
namespace {

class ShownValues : public ::testing::Test {
 protected:
  ShownValues() {
    auto genesis = std::make_shared<v1::Genesis>();
    genesis->mutable_parameters()->set_confidential_values(true);
    for (const auto& [code, name] : {std::pair("BW", "Botswana"), {"IN", "India"}}) {
      v1::GenesisParticipant& participant = *genesis->add_participants();
      participant.set_code(code);
      participant.set_name(name);
    }
    document_ = std::make_unique<GenesisDocument>(GenesisDocument{"", sha256("network"), genesis, {}});
    options_.home = home_.path().string();
    certificate_.set_number("BW-0000001");
    certificate_.set_exporter("BW");
    certificate_.set_importer("IN");
    certificate_.add_hs_lines()->set_weight_centicarats(100);
    *certificate_.mutable_declared_value() = encrypted(123456, seed_);
  }

  v1::ConfidentialValue encrypted(std::int64_t cents, const std::string& seed) const {
    return encrypt_value(document_->chain_id.view(), "BW-0000001", std::array{cents}, seed,
                         {{test::viewing_key_of("BW").public_key(), 1}, {test::viewing_key_of("IN").public_key(), 1}});
  }

  boost::json::object shown(const ClientConfig& config = {}) {
    auto display = ValueDisplay::create(options_, config, document_.get());
    v1::CertificateRecord copy = certificate_;
    display->reveal(copy);
    return display->fields(copy);
  }

  /// Returns the dollars that India sees if its node answers with this seed.
  std::string shown_with_seed_from_node(const std::string& seed) {
    namespace asio = boost::asio;
    asio::io_context io;
    asio::ip::tcp::acceptor acceptor(io, {asio::ip::make_address("127.0.0.1"), 0});
    const std::string body = R"({"values":[{"commitment":")" + to_hex(certificate_.declared_value().commitment()) +
                             R"(","seed":")" + to_hex(seed) + R"(","usd":"1.00"}]})";
    const std::jthread node([&] {
      auto socket = acceptor.accept();
      std::string request;
      asio::read_until(socket, asio::dynamic_buffer(request), "\r\n\r\n");
      EXPECT_THAT(request, ::testing::StartsWith("GET /v1/opening/BW-0000001 "));
      const std::string response =
          "HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
      asio::write(socket, asio::buffer(response));
    });
    options_.read_as = "IN";
    certificate_.mutable_declared_value()->clear_exporter_box();
    const std::string address = "127.0.0.1:" + std::to_string(acceptor.local_endpoint().port());
    return text_at(shown({.default_node = "IN", .nodes = {{"IN", "", address}}, .submit = {}, .chain_id = {}}), "usd");
  }

  const TemporaryFolder home_;
  const std::string seed_ = new_value_seed();
  std::unique_ptr<GenesisDocument> document_;
  GlobalOptions options_;
  v1::CertificateRecord certificate_;
};

TEST_F(ShownValues, OnlyTheReadersOwnViewingKeysOpenAValue) {
  ASSERT_TRUE(save_viewing_key(home_viewing_key_file(home_.path(), "IN", 1), test::viewing_key_of("IN")));
  options_.read_as = "IN";
  EXPECT_EQ(text_at(shown(), "usd"), "1234.56");
  for (const char* reader : {"ZA", "IN/IN-TRADER-01"}) {
    options_.read_as = reader;
    EXPECT_EQ(text_at(shown(), "usd"), "Confidential: known to Botswana and India") << reader;
  }
  EXPECT_FALSE(shown().contains("declared_value"));
}

TEST_F(ShownValues, APartOfAReceiptNeverPassesForItsTotal) {
  ASSERT_TRUE(save_viewing_key(home_viewing_key_file(home_.path(), "IN", 1), test::viewing_key_of("IN")));
  options_.read_as = "IN";
  *certificate_.add_received_values() = certificate_.declared_value();
  *certificate_.add_received_values() = encrypted(44, new_value_seed());
  EXPECT_EQ(text_at(shown(), "received_usd"), "1235.00");
  certificate_.mutable_received_values(1)->clear_importer_box();
  EXPECT_EQ(text_at(shown(), "received_usd"), "Confidential: known to Botswana");
}

TEST_F(ShownValues, TheAmountComesFromTheSeedAndNotFromTheNode) {
  EXPECT_EQ(shown_with_seed_from_node(seed_), "1234.56");
  EXPECT_THAT(shown_with_seed_from_node(new_value_seed()), ::testing::StartsWith("DOES NOT OPEN"));
}

TEST_F(ShownValues, ANegativeValueIsFlagged) {
  *certificate_.mutable_declared_value() = encrypted(-5, seed_);
  EXPECT_THAT(shown_with_seed_from_node(seed_), ::testing::StartsWith("DOES NOT OPEN"));
}

TEST(ConfidentialOptions, NoCommandOffersTheEncryptedValue) {
  for (const EventVerb& verb : event_verbs())
    for (const EventOption& option : verb.options) EXPECT_NE(option.flag, "--encrypted-value") << verb.command();
  EXPECT_FALSE(all_fields(v1::CertificateIssue()).contains("encrypted_value"));
  EXPECT_FALSE(all_fields(v1::ReviewPublish()).contains("findings_salt"));
}

TEST(ConfidentialOptions, ACommentStillNeedsItsTextElsewhere) {
  const TemporaryFolder home;
  std::ostringstream out;
  std::ostringstream err;
  EXPECT_EQ(run({"review", "comment", "RV-1", "--as", "BW", "--digest", std::string(64, 'a'), "--home", home.path()},
                out, err),
            ExitCode::kUsage);
  EXPECT_THAT(err.str(), ::testing::HasSubstr("--text is required"));
}

class UnpublishedText : public ::testing::Test {
 protected:
  Result<boost::json::object> protect(boost::json::object fields) {
    fields["id"] = "RV-1";
    options_.folder = folder_.path();
    TRY_ASSIGN(const auto event, event_from_json(fields));
    TRY_ASSIGN(const auto result, protect_review_text(event, options_, notices_));
    return event_to_json(result);
  }

  Result<boost::json::object> report(const std::string& text) {
    const boost::json::object finding{{"section", "IV"}, {"grade", "partly"}, {"text", text}};
    return protect(
        {{"action", "review.report"}, {"digest", std::string(64, 'a')}, {"findings", boost::json::array(1, finding)}});
  }

  const TemporaryFolder folder_;
  ReviewTextOptions options_;
  std::ostringstream notices_;
};

TEST_F(UnpublishedText, TheFilePublishesTheFindingsOfTheDigest) {
  const auto reported = report("Seals were unlocked");
  ASSERT_TRUE(reported);
  EXPECT_FALSE(reported->contains("findings"));
  EXPECT_EQ(report("Seals were unlocked").value(), *reported) << "a retry must sign the same event";
  options_.findings_file = folder_.path() / "RV-1.findings.json";
  v1::ReviewPublish publication;
  ASSERT_TRUE(event_from_json(protect({{"action", "review.publish"}}).value())->other().UnpackTo(&publication));
  EXPECT_EQ(publication.findings(0).text(), "Seals were unlocked");
  EXPECT_EQ(to_hex(ledger::digest_of_findings(publication.findings(), publication.findings_salt())),
            text_at(*reported, "findings_digest"));
  EXPECT_THAT(report("Other findings").error().message.text(), ::testing::HasSubstr("Name a new file"));
}

TEST_F(UnpublishedText, FindingsThatCouldNotBePublishedAreRefusedAtOnce) {
  EXPECT_EQ(report(std::string(401, 'x')).error().reason, Reason::TEXT_TOO_LONG);
  EXPECT_TRUE(std::filesystem::is_empty(folder_.path()));
}

TEST_F(UnpublishedText, InvalidFindingsFilesAreRefused) {
  options_.findings_file = folder_.path() / "findings.json";
  const std::string salt = R"("salt":")" + std::string(64, 'a') + "\"";
  for (const std::string& text : {std::string("[]"), std::string(R"({"review":"RV-1","findings":[]})"),
                                  R"({"review":"RV-2","findings":[],)" + salt + "}"}) {
    ASSERT_TRUE(replace_file(options_.findings_file, text));
    EXPECT_EQ(protect({{"action", "review.publish"}}).error().field, "--findings") << text;
  }
}

TEST_F(UnpublishedText, ACommentIsSentOnlyWithAProofOfPublication) {
  const boost::json::object comment{{"action", "review.comment"}, {"text", "We disagree"}};
  const auto offline = protect(comment);
  EXPECT_FALSE(offline->contains("text"));
  EXPECT_EQ(text_at(*offline, "digest"), sha256(*read_file(folder_.path() / "RV-1.comment.json")).hex());
  options_.fetch_proven = [](const std::string&) -> Result<std::optional<std::string>> {
    v1::ReviewRecord review;
    review.set_state(v1::REVIEW_STATE_PUBLISHED);
    return review.SerializeAsString();
  };
  EXPECT_EQ(text_at(*protect(comment), "text"), "We disagree");
}

}  // namespace
}  // namespace kimberlite::cli
