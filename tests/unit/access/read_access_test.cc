// Tests how a caller's access token, its address and the genesis document determine what it may read.
#include "node/access/read_access.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/ip/host_name.hpp>
#include <utility>
#include <vector>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/access/document_access.h"
#include "proto/base/encoding.h"
#include "proto/keys/access_token.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/confidential.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"
#include "tests/world/ledger.h"
#include "tests/world/must.h"

namespace kimberlite::access {
namespace {

using namespace kimberlite::test;
using testing::HasSubstr;

constexpr TimeMs kNow{1'800'000'000'000};

class ReadAccessTest : public testing::Test {
 protected:
  [[nodiscard]] static std::string make_token(const test::Signer& signer, const std::string& node = "BW",
                                              std::int64_t holds_ms = kAccessTokenLifetimeMs,
                                              const Digest& network = world_chain_id()) {
    return sign_access_token(*signer.key, network, signer.party, node, TimeMs{kNow.value + holds_ms});
  }
  [[nodiscard]] Result<Reader> reader(const std::string& token, bool is_public = false,
                                      const std::string& address = "192.0.2.1") const {
    return reader({boost::asio::ip::make_address(address), token}, {ReaderAddresses::parse("10.0.0.0/8").value()},
                  is_public);
  }
  [[nodiscard]] Result<Reader> reader(const Caller& caller, std::vector<ReaderAddresses> readers,
                                      bool is_public = false, TimeMs now = kNow) const {
    const ReadAccess access(
        {is_public, world_chain_id(), "BW", std::move(readers), OwnHostNames({"ledger.example", "0.0.0.0"}, "")});
    return access.authenticate(caller, {world_.state(), world_.now(), now});
  }
  void expect_refused(const std::string& token, const std::string& why) const {
    for (const bool is_public : {false, true}) {
      const Error error = test::error_of(reader(token, is_public));
      EXPECT_EQ(error.reason, Reason::PASS_REFUSED);
      EXPECT_THAT(error.message.text(), HasSubstr(why));
    }
  }

  World world_ = new_world();
};

TEST_F(ReadAccessTest, KeyKindDeterminesAccessScope) {
  for (const test::Signer& member : {root("BW"), office_key("EC"), node("AE")})
    EXPECT_EQ(reader(make_token(member))->scope, AccessScope::kEverything);
  EXPECT_EQ(reader(make_token(observer("WDC")))->scope, AccessScope::kWithoutDollars);
  EXPECT_EQ(reader(make_token(observer("WDC")))->participant, "WDC");
  const auto own = reader(make_token(trader("EC")));
  ASSERT_TRUE(own) << own.error().to_string();
  EXPECT_EQ(own->scope, AccessScope::kOwnParcels);
  EXPECT_EQ(own->participant, "EC");
  EXPECT_EQ(own->trader, default_trader("EC"));
}

TEST_F(ReadAccessTest, ALeaverReadsItsOwnCopyAndElsewhereOnlyItsReadmission) {
  for (const char* code : {"BW", "EC"}) ledger::return_to_paper(world_, code);
  EXPECT_TRUE(may_open_values(reader(make_token(root("BW"))).value()));
  for (const test::Signer& suspended : {office_key("BW"), trader("BW")})
    expect_refused(make_token(suspended), "suspended");

  const Reader elsewhere = reader(make_token(root("EC"))).value();
  EXPECT_FALSE(may_read_log(elsewhere));
  for (const char* code : {"BW", "EC"}) {
    const boost::json::object admission = ledger::readmission_of(world_, code);
    accept(world_, root("IN"), ledger::motion_for(world_, admission));
    for (const char* prefix : {"motion/", "proposal/"}) {
      const std::string key = prefix + std::string(admission.at("motion").as_string());
      EXPECT_EQ(may_read_record(elsewhere, key, world_.state().get(key)).has_value(), code == elsewhere.party) << key;
    }
  }
}

TEST_F(ReadAccessTest, ADelegateUploadsAndReadsOnlyItsOwnPartysDocuments) {
  world_ = new_world(4);
  const SecretKey& key = key_named("BW/delegate");
  const test::Signer delegate{"BW", &key};
  accept(world_, root("BW"),
         with(R"({"action":"key.register","kind":"delegate","holder":"BW-DELEGATE","to":"2099-01-01T00:00:00Z"})",
              {{"public_key", key.public_key().hex()}}));
  expect_refused(make_token(delegate), "does not give read access");
  const Reader uploader = reader(Caller{.access_token = make_token(delegate), .accepts_delegates = true}, {}).value();
  EXPECT_EQ(uploader.scope, AccessScope::kOpenRecords);
  EXPECT_FALSE(uploader.is_local);
  for (const std::string party : {"BW", "IN"}) {
    v1::DocumentRecord document;
    document.set_party(party);
    document.set_audience(v1::DOCUMENT_AUDIENCE_MEMBERS);
    EXPECT_EQ(may_upload_document(uploader, party).has_value(), party == "BW");
    EXPECT_EQ(may_read_document(uploader, document), party == "BW");
  }
}

TEST_F(ReadAccessTest, AnAdministratorReadsKeysButNoTradeOrOfficeRecords) {
  world_ = new_world(5);
  const test::Signer signer{"BW", &key_named("BW/administrator")};
  accept(world_, root("BW"),
         with(R"({"action":"key.register","kind":"administrator","holder":"BW-ADMIN"})",
              {{"public_key", signer.public_key().hex()}}));
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"));
  const Reader administrator = reader(make_token(signer)).value();
  const auto reads = [&](const std::string& key) {
    return redacted_record(administrator, key, world_.state().get(key));
  };
  EXPECT_TRUE(reads("key/" + office_key("BW").public_key().hex()));
  EXPECT_THAT(test::error_of(reads("certificate/BW-0000001")).message.text(),
              HasSubstr("An administrator can read only"));
  EXPECT_FALSE(may_read_log(administrator));
  EXPECT_TRUE(may_dry_run(administrator, signer.public_key().hex()));
  EXPECT_FALSE(may_dry_run(administrator, root("BW").public_key().hex()));
  for (const bool is_public : {false, true}) {
    const Reader own = reader(make_token(signer), is_public).value();
    EXPECT_FALSE(own.is_local);
    EXPECT_FALSE(may_open_values(own, world_.state().certificate(kNumber)));
    EXPECT_FALSE(may_upload_document(own, "BW"));
  }
}

v1::Event application_of(const test::Signer& applicant) {
  return with(R"({"action":"roll.apply","name":"An applicant","authorities":"Ministry of Mining"})",
              {{"code", applicant.party}, {"root_key", applicant.public_key().hex()}});
}

TEST_F(ReadAccessTest, AnApplicantReadsOnlyOpenRecordsAndItsOwnReviews) {
  accept(world_, root("EC"), application_of(root("KE")));
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"));
  const Reader applicant = reader(make_token(root("KE"))).value();
  EXPECT_EQ(applicant.scope, AccessScope::kOwnApplication);
  const auto reads = [&](const std::string& key) { return redacted_record(applicant, key, world_.state().get(key)); };
  EXPECT_TRUE(reads("application/KE"));
  EXPECT_THAT(test::error_of(reads("certificate/BW-0000001")).message.text(),
              HasSubstr("KE has not been admitted yet"));
  EXPECT_FALSE(may_read_log(applicant));
  EXPECT_FALSE(may_list_records(applicant, "certificate/"));
  EXPECT_FALSE(may_dry_run(applicant, root("BW").public_key().hex()));
  v1::ReviewRecord review;
  for (const std::string reviewed : {"KE", "BW"}) {
    review.set_participant(reviewed);
    EXPECT_EQ(may_read_record(applicant, "review/RM-1", review.SerializeAsString()).has_value(), reviewed == "KE");
  }
}

TEST_F(ReadAccessTest, AParticipantReadsEverythingOnlyFromTheDayOfItsAdmission) {
  auto participant = world_.state().record<v1::ParticipantRecord>("participant/IN");
  participant.set_admitted_ms(world_.now().value + kDayMs);
  world_.state().put("participant/IN", participant);
  for (const test::Signer& key : {root("IN"), office_key("IN"), node("IN")})
    EXPECT_EQ(reader(make_token(key))->scope, AccessScope::kOwnApplication);
  EXPECT_EQ(reader(make_token(root("IN")), true)->scope, AccessScope::kEverything)
      << "a public log is open to everybody";
  world_.advance_days(1);
  EXPECT_EQ(reader(make_token(root("IN")))->scope, AccessScope::kEverything);
}

TEST_F(ReadAccessTest, AFormerParticipantThatAppliesAgainIsAnApplicant) {
  accept(world_, root("AE"), withdraw());
  EXPECT_TRUE(reader(make_token(root("AE")))) << "the withdrawal is still pending";
  world_.advance_days(14);
  expect_refused(make_token(root("AE")), "has left the Kimberley Process");
  accept(world_, root("EC"), application_of(root("AE")));
  EXPECT_EQ(reader(make_token(root("AE"))).value().scope, AccessScope::kOwnApplication);
  EXPECT_FALSE(reader(make_token(office_key("AE"))));
}

TEST_F(ReadAccessTest, AddressDeterminesScopeWithoutAToken) {
  EXPECT_EQ(reader("")->scope, AccessScope::kOpenRecords);
  EXPECT_EQ(reader("", false, "10.1.2.3")->scope, AccessScope::kEverything);
  EXPECT_EQ(reader("", true)->scope, AccessScope::kEverything);
  EXPECT_EQ(reader(make_token(trader("EC")), false, "10.1.2.3")->scope, AccessScope::kOwnParcels)
      << "an access token takes precedence over the address";
}

TEST_F(ReadAccessTest, TrustsAProxyOnlyIfItsAddressIsConfigured) {
  const auto scope = [&](const ReaderAddresses& readers, const std::string& address, bool forwarded) {
    return reader({.address = boost::asio::ip::make_address(address), .forwarded = forwarded}, {readers})->scope;
  };
  EXPECT_EQ(scope(ReaderAddresses::local_programs(), "127.0.0.1", false), AccessScope::kEverything);
  EXPECT_EQ(scope(ReaderAddresses::local_programs(), "127.0.0.1", true), AccessScope::kOpenRecords);
  for (const char* named : {"local", "127.0.0.1", "::1"}) {
    const std::string address = named == std::string("::1") ? "::1" : "127.0.0.1";
    EXPECT_EQ(scope(ReaderAddresses::parse(named).value(), address, true), AccessScope::kEverything) << named;
  }
  const ReaderAddresses network = ReaderAddresses::parse("10.2.0.0/16").value();
  EXPECT_EQ(scope(network, "10.2.0.7", false), AccessScope::kEverything);
  EXPECT_EQ(scope(network, "10.2.0.7", true), AccessScope::kOpenRecords)
      << "a configured address range does not make its members trusted proxies";
}

TEST_F(ReadAccessTest, UnknownHostNameMakesTheCallerAnonymous) {
  const auto asked_as = [&](const std::string& host, const std::string& token_text = "") {
    return reader({boost::asio::ip::make_address("127.0.0.1"), token_text, host}, {ReaderAddresses::local_programs()})
        .value();
  };
  for (const char* own : {"127.0.0.1", "192.0.2.7", "::1", "localhost", "LocalHost.", "ledger.example", ""})
    EXPECT_EQ(asked_as(own).scope, AccessScope::kEverything) << own;
  EXPECT_EQ(asked_as(boost::asio::ip::host_name()).scope, AccessScope::kEverything);
  for (const char* foreign : {"rebound.example", "ledger.example.rebound.example", "localhost.example", "x"}) {
    const Reader anonymous = asked_as(foreign);
    EXPECT_EQ(anonymous.scope, AccessScope::kOpenRecords) << foreign;
    const Error error = test::error_of(may_read_log(anonymous));
    EXPECT_THAT(error.message.text(), HasSubstr(std::string("does not recognize '") + foreign));
  }
  EXPECT_EQ(asked_as("rebound.example", make_token(root("BW"))).scope, AccessScope::kEverything)
      << "an access token is accepted under any host name";
  EXPECT_EQ(asked_as("node.bw.example").scope, AccessScope::kEverything) << "this is the node's registered host name";
  EXPECT_EQ(asked_as("node.ec.example").scope, AccessScope::kOpenRecords)
      << "another participant controls this host name";
}

World confidential_network() {
  v1::Genesis genesis = small_genesis();
  make_confidential(genesis);
  return World(genesis);
}

TEST_F(ReadAccessTest, OnlyTheOwnGovernmentAndNamedTradersOpenValues) {
  world_ = confidential_network();
  v1::CertificateRecord named;
  named.set_exporter("BW");
  named.set_exporter_trader("BW-TRADER-01");
  named.set_importer("EC");
  named.set_importer_trader("EC-TRADER-01");
  v1::CertificateRecord other = named;
  other.set_exporter_trader("BW-TRADER-02");
  for (const bool is_public : {false, true}) {
    for (const test::Signer& own : {root("BW"), office_key("BW"), node("BW")})
      EXPECT_TRUE(may_open_values(*reader(make_token(own), is_public)));
    for (const test::Signer& foreign : {root("EC"), office_key("EC"), trader("EC"), observer("WDC")})
      EXPECT_FALSE(may_open_values(*reader(make_token(foreign), is_public, "127.0.0.1"), named)) << foreign.party;
    const Reader own_trader = *reader(make_token(trader("BW")), is_public);
    EXPECT_TRUE(may_open_values(own_trader, named));
    EXPECT_FALSE(may_open_values(own_trader, other));
    EXPECT_FALSE(may_open_values(own_trader));

    const auto opens = [&](const char* address, bool forwarded, bool may_be_relayed) {
      const Caller caller{
          .address = boost::asio::ip::make_address(address), .forwarded = forwarded, .may_be_relayed = may_be_relayed};
      const Reader anonymous = *reader(
          caller, {ReaderAddresses::parse("local").value(), ReaderAddresses::parse("192.0.2.7").value()}, is_public);
      EXPECT_EQ(anonymous.scope, AccessScope::kEverything);
      return may_open_values(anonymous, named);
    };
    EXPECT_TRUE(opens("127.0.0.1", false, false));
    EXPECT_FALSE(opens("127.0.0.1", true, false));
    EXPECT_FALSE(opens("127.0.0.1", false, true));
    EXPECT_FALSE(opens("192.0.2.7", false, false)) << "a listed address may belong to a mirror";
  }
}

TEST_F(ReadAccessTest, ObserversAuditOnlyIfValuesAreConfidential) {
  const Reader restricted = *reader(make_token(observer("WDC")));
  for (const Result<void>& refused :
       {may_read_log(restricted), may_read_record(restricted, "certificate/BW-0000001", "")})
    EXPECT_THAT(test::error_of(refused).message.text(),
                HasSubstr("Only a network with confidential values lets observers"));
  world_ = confidential_network();
  const Reader auditor = *reader(make_token(observer("WDC")));
  EXPECT_TRUE(may_read_log(auditor));
  EXPECT_TRUE(may_read_record(auditor, "certificate/BW-0000001", ""));
  EXPECT_FALSE(may_read_refusals(auditor));
  EXPECT_TRUE(may_read_refusals(*reader(make_token(root("EC")))));
}

TEST_F(ReadAccessTest, AProvenTotalIsPublicAfterSixMonths) {
  world_ = confidential_network();
  const auto is_public_at = [&](const char* time, const std::string& key) {
    world_.set_time(parse_time(time).value());
    return may_read_record(*reader(""), key, std::nullopt).has_value();
  };
  EXPECT_FALSE(is_public_at("2007-09-30T23:59:59.999Z", "proven-total/BW-export-2007Q1"));
  EXPECT_TRUE(is_public_at("2007-10-01T00:00:00Z", "proven-total/BW-export-2007Q1"));
  EXPECT_FALSE(is_public_at("2008-06-30T23:59:59.999Z", "proven-total/BW-import-2007Q4"));
  EXPECT_TRUE(is_public_at("2008-07-01T00:00:00Z", "proven-total/BW-import-2007Q4"));
  for (const char* key : {"total/BW-export-2007Q1", "proven-total/BW-export-9999Q4", "proven-total/2007H1"})
    EXPECT_FALSE(is_public_at("2009-01-01T00:00:00Z", key)) << key;
}

TEST_F(ReadAccessTest, OwnOfficesAndLocalProgramsAreLocal) {
  for (const bool is_public : {false, true}) {
    for (const test::Signer& own : {root("BW"), office_key("BW")})
      EXPECT_TRUE(reader(make_token(own), is_public)->is_local);
    for (const test::Signer& other : {root("EC"), office_key("EC"), trader("BW"), observer("WDC")})
      EXPECT_FALSE(reader(make_token(other), is_public)->is_local);
    const auto calls = [&](const std::string& address, const std::string& host = "", bool forwarded = false) {
      const Caller caller{
          .address = boost::asio::ip::make_address(address), .access_token = "", .host = host, .forwarded = forwarded};
      return reader(caller, {ReaderAddresses::parse("local").value(), ReaderAddresses::parse("10.0.0.0/8").value()},
                    is_public)
          ->is_local;
    };
    EXPECT_TRUE(calls("127.0.0.1"));
    EXPECT_FALSE(calls("127.0.0.1", "rebound.example"));
    EXPECT_FALSE(calls("127.0.0.1", "", true)) << "a proxy can forward requests from any client";
    EXPECT_FALSE(calls("10.1.2.3")) << "a reader on another machine is not local";
  }
}

TEST_F(ReadAccessTest, TokenSetsTheReadersExpiry) {
  const std::string token = make_token(root("BW"));
  EXPECT_EQ(reader(token)->expires_at.value, kNow.value + kAccessTokenLifetimeMs);
  EXPECT_EQ(reader(token)->key, root("BW").key->public_key());
  EXPECT_EQ(reader(token, true)->expires_at.value, 0) << "access to a public log does not expire";
}

TEST_F(ReadAccessTest, RejectsInvalidTokenWithItsCause) {
  expect_refused("no pass", "base64");
  expect_refused(make_token(root("BW"), "BW", kAccessTokenLifetimeMs, sha256("another network")),
                 "the access token is for network");
  expect_refused(make_token(root("BW"), "EC"), "is for the node of EC, but this node belongs to BW");
  expect_refused(make_token(root("BW"), "BW", 0), "the access token expired at");
  expect_refused(make_token(root("BW"), "BW", 2 * kAccessTokenLifetimeMs), "at most 15 minutes");
  expect_refused(make_token({"BW", &key_named("nobody's")}), "is not registered on this network");
  expect_refused(make_token({"EC", root("BW").key}), "belongs to BW");
  std::string bytes = from_base64(make_token(root("BW"))).value();
  bytes.back() = static_cast<char>(bytes.back() ^ 1);
  expect_refused(to_base64(bytes), "signature");
  accept(world_, root("EC"), revoke(trader("EC")));
  expect_refused(make_token(trader("EC")), "was revoked");
}

TEST(ReaderTest, ScopeDeterminesReadableRecords) {
  v1::CertificateRecord certificate;
  certificate.set_exporter("BW");
  certificate.set_exporter_trader("T1");
  certificate.set_importer("EC");
  certificate.set_importer_trader("T2");
  const auto reads = [&](const Reader& reader, const char* key) {
    return may_read_record(reader, key, certificate.SerializeAsString()).has_value();
  };
  constexpr const char* kCertificate = "certificate/BW-0000001";
  EXPECT_TRUE(reads({AccessScope::kEverything}, kCertificate));
  EXPECT_TRUE(reads({AccessScope::kOwnParcels, "EC", "T2"}, kCertificate));
  EXPECT_TRUE(reads({AccessScope::kOwnParcels, "BW", "T1"}, kCertificate));
  EXPECT_FALSE(reads({AccessScope::kOwnParcels, "BW", "T2"}, kCertificate))
      << "a trader pseudonym belongs to one participant";
  EXPECT_FALSE(reads({AccessScope::kWithoutDollars}, kCertificate));
  EXPECT_FALSE(reads({}, kCertificate));
  for (const AccessScope scope :
       {AccessScope::kEverything, AccessScope::kWithoutDollars, AccessScope::kOwnParcels, AccessScope::kOpenRecords})
    EXPECT_TRUE(reads({scope}, "participant/BW"));
  EXPECT_TRUE(reads({AccessScope::kWithoutDollars}, "motion/M-1"));
  EXPECT_FALSE(reads({AccessScope::kOwnParcels, "EC", "T2"}, "motion/M-1"));
  EXPECT_TRUE(may_list_records({}, "participant/"));
  EXPECT_FALSE(may_list_records({}, "p")) << "this prefix can match several kinds of record";
  EXPECT_TRUE(may_list_records({AccessScope::kWithoutDollars}, "certificate/"))
      << "the values in US dollars are redacted";
  EXPECT_FALSE(may_read_log({AccessScope::kWithoutDollars}));
}

TEST(ReaderTest, ObserversReadRecordsWithoutTheirDollars) {
  v1::CertificateRecord certificate;
  certificate.set_exporter("BW");
  certificate.set_weight_centicarats(12'345);
  certificate.set_value_cents(987'654);
  certificate.set_received_value_cents(987'654);
  certificate.add_hs_lines()->set_value_cents(987'654);
  certificate.mutable_acknowledgement()->set_value_cents(987'654);
  const std::string whole = certificate.SerializeAsString();
  const auto token = redacted_record({AccessScope::kWithoutDollars, "WDC"}, "certificate/BW-0000001", whole);
  ASSERT_TRUE(token && *token);
  v1::CertificateRecord read;
  ASSERT_TRUE(read.ParseFromString(**token));
  EXPECT_EQ(read.weight_centicarats(), 12'345);
  EXPECT_EQ(read.ShortDebugString().find("987654"), std::string::npos) << read.ShortDebugString();
  EXPECT_EQ(*redacted_record({AccessScope::kEverything}, "certificate/BW-0000001", whole), whole);
  EXPECT_FALSE(redacted_record({AccessScope::kOwnParcels, "IN", "T9"}, "certificate/BW-0000001", whole));
  EXPECT_FALSE(may_read_record({AccessScope::kWithoutDollars, "WDC"}, "certificate/BW-0000001", whole))
      << "a proof needs the whole record";
}

TEST(ReaderTest, TraderSeesOnlyItsParticipantsRecordings) {
  constexpr const char* kKey = "recordings/AO-0000123";
  v1::RecordingsRecord recordings;
  fill(*recordings.add_entries(), {{"id", "AO-0000123-IN"}, {"importer", "IN"}});
  const std::string own = recordings.SerializeAsString();
  fill(*recordings.add_entries(), {{"id", "AO-0000123-AE"}, {"importer", "AE"}});
  const std::string both = recordings.SerializeAsString();
  const Reader trader{AccessScope::kOwnParcels, "IN", "T1"};
  EXPECT_EQ(redacted_record(trader, kKey, both).value(), own);
  EXPECT_EQ(redacted_record({AccessScope::kOwnParcels, "EC", "T1"}, kKey, both).value(), std::nullopt);
  EXPECT_EQ(redacted_record({AccessScope::kWithoutDollars, "WDC"}, kKey, both).value(), both);
  EXPECT_FALSE(redacted_record({}, kKey, both));
  EXPECT_TRUE(may_read_record(trader, kKey, own));
  EXPECT_FALSE(may_read_record(trader, kKey, both)) << "a proof would show the other importer";
  EXPECT_FALSE(may_list_records(trader, "recordings/"));
}

TEST(ReaderTest, TraderReadsOwnLicencesAndNotes) {
  v1::TradeNoteRecord note;
  note.set_participant("BW");
  note.set_holder("T1");
  v1::LicenceRecord licence;
  licence.set_participant("BW");
  licence.set_holder("T1");
  for (const std::string trader : {"T1", "T2"}) {
    const Reader reader{AccessScope::kOwnParcels, "BW", trader};
    EXPECT_EQ(may_read_record(reader, "trade-note/BW-B-1", note.SerializeAsString()).has_value(), trader == "T1");
    EXPECT_EQ(may_read_record(reader, "licence/BW-L-1", licence.SerializeAsString()).has_value(), trader == "T1");
  }
  EXPECT_FALSE(may_read_record({AccessScope::kOwnParcels, "ZA", "T1"}, "licence/BW-L-1", licence.SerializeAsString()));
}

TEST(ReaderTest, UnpublishedReportIsLimitedToParticipantsAndTheTeam) {
  v1::ReviewRecord review;
  review.add_observers("WDC");
  const auto reads = [&](const Reader& reader, v1::ReviewState state) {
    review.set_state(state);
    return may_read_record(reader, "review/RV-ZW-2007", review.SerializeAsString()).has_value();
  };
  EXPECT_TRUE(reads({AccessScope::kEverything}, v1::REVIEW_STATE_REPORTED));
  EXPECT_TRUE(reads({AccessScope::kWithoutDollars, "WDC"}, v1::REVIEW_STATE_REPORTED));
  EXPECT_FALSE(reads({AccessScope::kWithoutDollars, "CSC"}, v1::REVIEW_STATE_REPORTED));
  EXPECT_TRUE(reads({AccessScope::kWithoutDollars, "CSC"}, v1::REVIEW_STATE_TEAM_NAMED));
  EXPECT_TRUE(reads({AccessScope::kWithoutDollars, "CSC"}, v1::REVIEW_STATE_PUBLISHED));
  EXPECT_TRUE(may_list_records({AccessScope::kWithoutDollars, "CSC"}, "review/"))
      << "the list contains only the reviews that the observer may read";
}

TEST(ExportNotes, ATraderLearnsOnlyThatItsOwnCertificateHasNone) {
  v1::CertificateRecord certificate;
  certificate.set_exporter("BW");
  certificate.set_exporter_trader("A");
  test::MemoryState state;
  state.put("certificate/BW-0000001", certificate);
  const auto may_read = [&](const char* trader, const std::optional<std::string>& note) {
    return may_read_record({AccessScope::kOwnParcels, "BW", trader}, "export-note/BW-0000001", note, &state)
        .has_value();
  };
  EXPECT_TRUE(may_read("A", std::nullopt));
  EXPECT_FALSE(may_read("A", ""));
  EXPECT_FALSE(may_read("B", std::nullopt));
}

}  // namespace
}  // namespace kimberlite::access
