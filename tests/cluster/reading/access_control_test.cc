// Tests what each kind of requester can read on a members-only network. It enumerates every table, view, record, proof,
// stream, path and gRPC method from the schema and the node, so a new one fails here until its audience is declared.
// The unit tests of node/access/ cover authentication.
#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <cstdio>
#include <map>
#include <ostream>
#include <sstream>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/tables/schema_tables.h"
#include "proto/keys/access_token.h"
#include "proto/messages/schema.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/raw_call.h"
#include "tests/unit/api/http_client.h"
#include "tests/world/ports.h"

namespace kimberlite::cluster {
namespace {

/// The certificate from BW-TRADER-01 to IN-TRADER-01, and its price in cents, in dollars and as a protobuf varint.
constexpr const char* kNumber = "BW-0000001";
constexpr std::int64_t kPriceCents = 12'345'678;
constexpr std::array<const char*, 3> kPrices{"12345678", "123456.78", "\xce\xc2\xf1\x05"};

enum class Exposure { kRefused, kNothing, kSomething, kPrice };
std::ostream& operator<<(std::ostream& out, Exposure exposure) {
  constexpr std::array<const char*, 4> kNames{"refused", "nothing", "something", "the price"};
  return out << kNames.at(static_cast<std::size_t>(exposure));
}

/// The kinds of requester. The tests send them to a node that trusts no address.
enum Requester : std::size_t {
  kAnonymous,
  kExpiredToken,
  kObserver,
  kNamedTrader,
  kOtherTrader,
  kOffice,
  kRequesterCount
};
constexpr std::array<const char*, kRequesterCount> kRequesterNames{
    "an anonymous client", "an expired access token",    "an observer", "the trader named on the certificate",
    "another trader",      "another government's office"};

/// The requesters that may read a resource. Each sees only the rows and columns in its access scope.
enum class Audience {
  kEverybody,
  kAnyKey,
  kCertificates,  ///< Any key. Observers see no prices, and traders only certificates that name them.
  kDocuments,     ///< Everybody, but only the rows about documents that the requester may read.
  kMembers,       ///< Participants and observers.
};

/// Returns the audiences of the tables and views that are not generated from the schema. Add new ones here.
const std::map<std::string, Audience>& named_tables() {
  static const std::map<std::string, Audience> kTables = [] {
    std::map<std::string, Audience> all{{"tables", Audience::kAnyKey}};
    const auto add = [&all](Audience readers, const std::string& names) {
      std::istringstream words(names);
      for (std::string name; words >> name;) all.emplace(name, readers);
    };
    add(Audience::kEverybody, "library presidency public_recommendations public_reviews visits");
    add(Audience::kDocuments, "citations documents documents_readers documents_review_signers");
    add(Audience::kEverybody, "check decisions duties indicators issuing_keys parameters_now published review_terms");
    add(Audience::kCertificates,
        "certificate_duties counted decisions_to_carry_out diggings dollars draws events exports flows goods history "
        "custody_corrections custody_links imports matters mining_trace shares "
        "papers parcels periods report_duties recovery_signatures reported root_key_uses scheme_duties stock summary "
        "stock_balances written_off stock_totals sums sums_counted "
        "certificates_values supplements supports today totals trace trade "
        "before_connecting partial_quarters vintages work_queue "
        "yearbook");
    add(Audience::kMembers,
        "anomalies anomalies_without_values usual a01 a02 a03 a04 a05 a07 a08 a09 a10 a13 a14 a15 a16 a17 a18 "
        "a19 a20 "
        "a21 a23 a24 a26 a27 a28 a29 a30 a31 a32 a33 a34 a35 a36 a37 a38 a39 a40 a41 a42 a43 a44 a45 a46 a47 "
        "activity closed_stock key_status last_signatures latest_totals");
    return all;
  }();
  return kTables;
}

Audience audience_of(const RecordKind& kind) {
  if (kind.option->open()) return Audience::kEverybody;
  const bool of_traders =
      kind.type == v1::CertificateRecord::descriptor() || kind.type == v1::LicenceRecord::descriptor() ||
      kind.type == v1::CorrectionRecord::descriptor() || kind.type == v1::TradeNoteRecord::descriptor() ||
      kind.type == v1::WriteOffRecord::descriptor();
  return of_traders ? Audience::kCertificates : Audience::kMembers;
}

/// Returns the table's audience, or nullopt if none is declared.
std::optional<Audience> audience_of(const std::string& table) {
  if (const auto named = named_tables().find(table); named != named_tables().end()) return named->second;
  if (table.starts_with("event_")) return Audience::kCertificates;
  for (const RecordKind& kind : record_kinds())
    for (const tables::MessageTable& one : tables::record_tables(kind))
      if (one.name == table) return audience_of(kind);
  return std::nullopt;
}

/// Returns the most that the requester may see of a resource, given what an office sees.
Exposure max_exposure(Audience readers, Requester requester, Exposure office) {
  if (requester == kExpiredToken) return Exposure::kRefused;
  if (readers == Audience::kEverybody || readers == Audience::kDocuments) return office;
  if (requester == kAnonymous) return Exposure::kRefused;
  if (requester == kObserver) return std::min(office, Exposure::kSomething);
  if (readers == Audience::kMembers) return Exposure::kRefused;
  return requester == kNamedTrader || readers == Audience::kAnyKey ? office : Exposure::kNothing;
}

Exposure exposure_of(const std::optional<api::HttpReply>& reply) {
  if (!reply || reply->status == 401 || reply->status == 403) return Exposure::kRefused;
  const auto has = [&](const char* text) { return reply->body.find(text) != std::string::npos; };
  if (std::ranges::any_of(kPrices, has)) return Exposure::kPrice;
  return has("\"rows\":[]") || reply->status == 404 ? Exposure::kNothing : Exposure::kSomething;
}

using Fields = std::vector<std::pair<std::string, std::string>>;

class Readers : public testing::Test {
 protected:
  // BW's node trusts no address, and EC's trusts local clients. IN's node is configured as being behind a proxy. AE's
  // node is put behind a proxy without being configured for it.
  static void SetUpTestSuite() {
    network_ = std::make_unique<DaemonNetwork>(NetworkOptions{.members_only = true});
    const auto configure = [](const std::string& code, const std::string& section, const std::string& setting) {
      std::string text = read(network_->configuration(code));
      const std::string name = "\n" + setting.substr(0, setting.find('=')) + "=";
      if (const std::size_t old = text.find(name); old != std::string::npos)
        text.erase(old, text.find('\n', old + 1) - old);
      const std::size_t at = text.find(section);
      text.insert(at == std::string::npos ? text.size() : at + section.size(),
                  (at == std::string::npos ? "\n" + section : "") + "\n" + setting + "\n");
      write(network_->configuration(code), text);
    };
    configure("BW", "[access]", "readers = []");
    configure("IN", "[listen]", "public_address = \"https://ledger.example\"");
    start_ready(*network_);
    v1::Event event = DaemonNetwork::issue_event("BW", "IN", 1);
    event.mutable_certificate_issue()->set_value_cents(kPriceCents);
    event.mutable_certificate_issue()->mutable_hs_lines(0)->set_value_cents(kPriceCents);
    const auto office = network_->wallet().office("BW", "BW-AUTHORITY").value();
    const auto issued = network_->client("BW").submit(network_->sign(office, event), kWaitTimeoutMs);
    ASSERT_TRUE(issued) << issued.error().to_string();
    ASSERT_EQ(issued->outcome(), v1::OUTCOME_FINAL) << issued->refusal().reason();
    ASSERT_TRUE(network_->wait_equal(1, kWaitTimeoutMs)) << network_->describe();
    for (const std::string& code : network_->codes())
      ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] {
        const auto row = http_get(code, "/v1/certificates", {authorization(kOffice, code)});
        return row && row->body.find(kNumber) != std::string::npos;
      }));
  }
  static void TearDownTestSuite() { network_.reset(); }

  static cli::Signer signer(Requester requester) {
    cli::Wallet& wallet = network_->wallet();
    if (requester == kObserver) return wallet.top_level_key("WDC").value();
    if (requester == kNamedTrader || requester == kOtherTrader)
      return wallet.trader("IN", requester == kNamedTrader ? "IN-TRADER-01" : "IN-TRADER-02").value();
    return wallet.office("EC", "EC-AUTHORITY").value();
  }
  static std::string access_token(Requester requester, const std::string& node) {
    if (requester == kAnonymous) return "";
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const std::int64_t now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
    const cli::Signer reader = signer(requester);
    return sign_access_token(*reader.key, network_->genesis().chain_id, reader.party, node,
                             TimeMs{now_ms + (requester == kExpiredToken ? -1 : kAccessTokenLifetimeMs / 2)});
  }
  static std::pair<std::string, std::string> authorization(Requester requester, const std::string& node) {
    return {"Authorization", requester == kAnonymous ? "" : std::string(kBearer) + access_token(requester, node)};
  }

  /// Sends a POST with `body`, or a GET if `body` is null.
  static std::optional<api::HttpReply> http_request(std::uint16_t port, const std::string& target, const Fields& fields,
                                                    const std::string* body = nullptr) {
    api::HttpClient client(port);
    std::string request = (body == nullptr ? "GET " : "POST ") + target + " HTTP/1.1\r\nConnection: close\r\n";
    const bool named = std::ranges::any_of(fields, [](const auto& field) { return field.first == "Host"; });
    if (!named) request += "Host: 127.0.0.1:" + std::to_string(port) + "\r\n";
    for (const auto& [name, value] : fields)
      if (!value.empty()) request.append(name).append(": ").append(value).append("\r\n");
    if (body != nullptr) request += "Content-Length: " + std::to_string(body->size()) + "\r\n";
    client.send(request + "\r\n" + (body == nullptr ? "" : *body));
    return client.read();
  }
  static std::uint16_t http_port(const std::string& code) {
    const std::string& http = network_->address(code).http;
    return static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1)));
  }
  static std::optional<api::HttpReply> http_get(const std::string& code, const std::string& target,
                                                const Fields& fields) {
    return http_request(http_port(code), target, fields);
  }

  /// Returns a query target for every table and view, by name.
  static std::map<std::string, std::string> tables() {
    const auto list = http_get("BW", "/v1/", {authorization(kOffice, "BW")});
    const boost::json::value response = boost::json::parse(list->body);
    std::map<std::string, std::string> all;
    for (const auto& row : response.at("rows").as_array()) {
      const std::string name(row.at("table").as_string());
      const bool of_one = name == "check" || name == "trace" || name == "shares" || name == "mining_trace" ||
                          name.starts_with("custody_");
      all.emplace(name, "/v1/" + name + (of_one ? std::string("?number=") + kNumber : ""));
    }
    EXPECT_GT(all.size(), 250U);
    return all;
  }

  /// Checks that no requester sees more than it may, or is refused what it may read. Returns what the office sees.
  static Exposure expect_exposure(const std::string& what, Audience readers,
                                  const std::function<Exposure(Requester)>& probe) {
    const Exposure office = probe(kOffice);
    EXPECT_NE(office, Exposure::kRefused) << what;
    for (std::size_t each = 0; each < kOffice; ++each) {
      const auto requester = static_cast<Requester>(each);
      const Exposure most = max_exposure(readers, requester, office);
      const Exposure exposure = probe(requester);
      EXPECT_LE(exposure, most) << what << ", requested by " << kRequesterNames.at(requester);
      EXPECT_EQ(exposure == Exposure::kRefused, most == Exposure::kRefused)
          << what << ", requested by " << kRequesterNames.at(requester);
    }
    return office;
  }

  static inline std::unique_ptr<DaemonNetwork> network_;
};

TEST_F(Readers, EveryTableAndViewIsLimitedToItsAudience) {
  std::size_t with_price = 0;
  for (const auto& [name, target] : tables()) {
    const auto readers = audience_of(name);
    ASSERT_TRUE(readers) << "declare the audience of " << name << " in named_tables()";
    const auto probe = [&](Requester requester) {
      return exposure_of(http_get("BW", target, {authorization(requester, "BW")}));
    };
    with_price += expect_exposure(name, *readers, probe) == Exposure::kPrice ? 1 : 0;
  }
  EXPECT_GT(with_price, 5U);
}

TEST_F(Readers, EveryRecordAndProofIsLimitedToItsAudience) {
  std::size_t records = 0;
  for (const RecordKind& kind : record_kinds()) {
    const auto listed = test::must(network_->client("EC").list(std::string(kind.prefix), "", 3));
    for (const auto& item : listed->items()) {
      ++records;
      // Key records are public: a requester that names a key has already seen it, and only learns its owner.
      const bool is_key = kind.type == v1::KeyRecord::descriptor();
      const Audience readers = is_key ? Audience::kEverybody : audience_of(kind);
      const auto probe = [&](const std::string& path) {
        return [&, path](Requester requester) {
          const Exposure exposure = exposure_of(http_get("BW", path + item.key(), {authorization(requester, "BW")}));
          const bool not_visible =
              requester == kOtherTrader && readers == Audience::kCertificates && exposure == Exposure::kRefused;
          return not_visible ? Exposure::kNothing
                             : exposure;  // A single record cannot be filtered, so it is refused instead.
        };
      };
      expect_exposure(item.key(), readers, probe("/v1/record/"));
      if (kind.type != v1::CertificateRecord::descriptor()) expect_exposure(item.key(), readers, probe("/v1/proof/"));
    }
  }
  EXPECT_GT(records, 20U);
  const auto proof = [](Requester requester) {
    return exposure_of(
        http_get("BW", std::string("/v1/proof/certificate/") + kNumber, {authorization(requester, "BW")}));
  };
  EXPECT_EQ(proof(kOffice), Exposure::kPrice);
  EXPECT_EQ(proof(kNamedTrader), Exposure::kPrice) << "a trader can prove its own certificate";
  for (const Requester other : {kAnonymous, kExpiredToken, kObserver, kOtherTrader})
    EXPECT_EQ(proof(other), Exposure::kRefused);
}

TEST_F(Readers, AnonymousClientsGetOnlyPublicPaths) {
  for (const char* public_path :
       {"/", "/today", "/checkpoint", "/log-keys", "/log-policy", "/epochs", "/genesis", "/tile/0/000.p/1", "/metrics",
        "/livez", "/readyz", "/v1/status", "/v1/schema", "/v1/openapi", "/v1/code?text=BW-0000001", "/v1/epochs",
        "/v1/epoch/1", "/v1/misbehaviour"}) {
    const auto reply = http_get("BW", public_path, {});
    ASSERT_TRUE(reply) << public_path;
    EXPECT_EQ(reply->status, 200U) << public_path;
    EXPECT_NE(exposure_of(reply), Exposure::kPrice) << public_path;
  }
  for (const char* members : {"/tile/entries/000.p/1", "/v1/log?from=0", "/v1/custody/BW-0000001"})
    for (const Requester requester : {kAnonymous, kExpiredToken, kObserver, kNamedTrader, kOtherTrader})
      EXPECT_EQ(exposure_of(http_get("BW", members, {authorization(requester, "BW")})), Exposure::kRefused) << members;
  for (const char* members : {"/tile/entries/000.p/1", "/v1/custody/BW-0000001"})
    EXPECT_EQ(exposure_of(http_get("BW", members, {authorization(kOffice, "BW")})), Exposure::kPrice) << members;
}

TEST_F(Readers, ExplorerPathsAreLimitedToTheirAudience) {
  const auto probe = [](const std::string& target) {
    return
        [target](Requester requester) { return exposure_of(http_get("BW", target, {authorization(requester, "BW")})); };
  };
  const auto block = boost::json::parse(http_get("BW", "/v1/block/1", {authorization(kOffice, "BW")})->body);
  const std::string by_digest = "/v1/block/" + std::string(block.at("digest").as_string());
  for (const std::string& target : {std::string("/v1/blocks"), std::string("/v1/block/1"), by_digest})
    EXPECT_EQ(expect_exposure(target, Audience::kMembers, probe(target)), Exposure::kSomething);
  EXPECT_EQ(expect_exposure("misbehaviour", Audience::kEverybody, probe("/v1/misbehaviour")), Exposure::kSomething);
  // Like /epochs, these paths ignore the access token.
  for (const char* target : {"/v1/epochs", "/v1/epoch/1"})
    for (std::size_t each = 0; each < kRequesterCount; ++each)
      EXPECT_EQ(probe(target)(static_cast<Requester>(each)), Exposure::kSomething)
          << target << ", requested by " << kRequesterNames.at(each);
}

/// Every gRPC method, and whether it reveals log entries or state. Add new methods here.
const std::map<std::string, bool> kCalls{
    {"/kimberlite.v1.Ledger/Submit", false},      {"/kimberlite.v1.Ledger/SubmitMany", false},
    {"/kimberlite.v1.Ledger/GetEnvelope", false}, {"/kimberlite.v1.Ledger/GetState", true},
    {"/kimberlite.v1.Ledger/ListState", true},    {"/kimberlite.v1.Ledger/Watch", true},
    {"/kimberlite.v1.Ledger/Prove", true},        {"/kimberlite.v1.Node/GetStatus", false},
    {"/kimberlite.v1.Node/GetGenesis", false},    {"/kimberlite.v1.Node/GetEpochs", false},
    {"/kimberlite.v1.Node/GetEvidence", false},
};

TEST_F(Readers, EveryGrpcMethodEnforcesAccess) {
  constexpr int kPermissionDenied = 7;
  const std::string grpc = network_->address("BW").grpc;
  for (const char* name : {"kimberlite.v1.Ledger", "kimberlite.v1.Node"}) {
    const auto* service = google::protobuf::DescriptorPool::generated_pool()->FindServiceByName(name);
    ASSERT_NE(service, nullptr);
    for (int i = 0; i < service->method_count(); ++i) {
      const std::string call = "/" + service->full_name() + "/" + service->method(i)->name();
      const auto row = kCalls.find(call);
      ASSERT_NE(row, kCalls.end()) << "add " << call << " to kCalls";
      for (const Requester requester : {kAnonymous, kOtherTrader}) {
        const auto response = raw_call(grpc, call, "", access_token(requester, "BW"));
        EXPECT_EQ(response.status == kPermissionDenied, row->second) << call << " has status " << response.status;
        EXPECT_EQ(response.reason == "NOT_A_PARTICIPANT", row->second) << call << ": " << response.reason;
        EXPECT_TRUE(!row->second || response.bytes.empty()) << call;
      }
      EXPECT_EQ(raw_call(grpc, call, "", access_token(kExpiredToken, "BW")).reason == "PASS_REFUSED", row->second)
          << call;
      if (row->first.ends_with("/Watch")) continue;  // An authorized Watch never returns.
      EXPECT_NE(raw_call(grpc, call, "", access_token(kOffice, "BW")).status, kPermissionDenied) << call;
    }
  }
}

TEST_F(Readers, DryRunIsLimitedToTheAccessTokensScope) {
  const auto dry_run_as = [](Requester requester, Requester would_sign, const v1::Event& event,
                             const std::string& path = "/v1/dry-run") {
    v1::Envelope envelope;
    envelope.set_chain_id(std::string(network_->genesis().chain_id.view()));
    envelope.set_participant(signer(would_sign).party);
    envelope.set_nonce(std::string(16, 'n'));
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    envelope.set_not_after_ms(std::chrono::duration_cast<std::chrono::milliseconds>(now).count() + 60'000);
    *envelope.add_events() = event;
    const std::string body = envelope.SerializeAsString();
    const std::string key = signer(would_sign).key->public_key().hex();
    return http_request(http_port("BW"), path + "?key=" + key, {authorization(requester, "BW")}, &body);
  };
  const v1::Event seen_twice =
      event_from_json(
          boost::json::parse(R"({"action":"cert.second_paper","number":"BW-0000001","found":"at the airport"})")
              .as_object())
          .value();
  // Any key may sign this event for any certificate.
  const auto accepted = [](const auto& reply) { return reply->body.find("\"accepted\":true") != std::string::npos; };
  for (const Requester own : {kObserver, kNamedTrader, kOtherTrader, kOffice}) {
    const auto reply = dry_run_as(own, own, seen_twice);
    ASSERT_TRUE(reply && accepted(reply)) << kRequesterNames.at(own) << ": " << reply->body;
    const bool reads = own == kNamedTrader || own == kOffice;
    EXPECT_EQ(exposure_of(reply) == Exposure::kPrice, reads) << kRequesterNames.at(own) << ": " << reply->body;
    EXPECT_EQ(reply->body.find("BW-TRADER-01") != std::string::npos, own != kOtherTrader) << reply->body;
  }
  EXPECT_TRUE(accepted(dry_run_as(kOffice, kObserver, seen_twice)))
      << "an office may use any key, because it can read everything";
  // The alias /v1/trial must enforce the same access rules.
  for (const char* path : {"/v1/dry-run", "/v1/trial"}) {
    SCOPED_TRACE(path);
    EXPECT_TRUE(accepted(dry_run_as(kOffice, kOffice, seen_twice, path)));
    for (const Requester other : {kAnonymous, kExpiredToken, kObserver, kOtherTrader})
      EXPECT_EQ(exposure_of(dry_run_as(other, kOffice, seen_twice, path)), Exposure::kRefused)
          << kRequesterNames.at(other);
  }
  v1::Event received;
  received.mutable_receipt_acknowledge()->set_number(kNumber);
  const auto refused = dry_run_as(kOtherTrader, kOtherTrader, received);
  EXPECT_NE(refused->body.find("NOT_THE_IMPORTER"), std::string::npos) << refused->body;
  EXPECT_EQ(refused->body.find("IN-TRADER-01"), std::string::npos)
      << "the refusal must not name the importer: " << refused->body;
}

TEST_F(Readers, CompletionIsLimitedToTheAccessTokensScope) {
  const auto complete_as = [](Requester requester, const std::string& key) {
    const std::string body = R"({"key":")" + key +
                             R"(","day":"2026-12-23","events":[{"action":"receipt.acknowledge","number":")" + kNumber +
                             R"("},{"action":"cert.issue","number":"BW-0000002","carats":"1.00","usd":"900000.00"}]})";
    return http_request(http_port("BW"), "/v1/complete", {authorization(requester, "BW")}, &body);
  };
  const auto own_key = [](Requester requester) { return signer(requester).key->public_key().hex(); };
  for (const Requester own : {kObserver, kNamedTrader, kOtherTrader, kOffice}) {
    const auto reply = complete_as(own, own_key(own));
    ASSERT_TRUE(reply && reply->status == 200) << kRequesterNames.at(own);
    const bool reads = own == kNamedTrader || own == kOffice;
    EXPECT_EQ(exposure_of(reply) == Exposure::kPrice, reads) << kRequesterNames.at(own) << ": " << reply->body;
    EXPECT_EQ(reply->body.find("\"parcels\"") != std::string::npos, own != kOtherTrader) << reply->body;
  }
  EXPECT_NE(complete_as(kOffice, "BW")->body.find("\"usual\""), std::string::npos);
  for (const Requester other : {kAnonymous, kExpiredToken, kObserver, kOtherTrader})
    for (const std::string& key : {own_key(kOffice), std::string("EC"), std::string("?")})
      EXPECT_EQ(exposure_of(complete_as(other, key)), Exposure::kRefused)
          << kRequesterNames.at(other) << " for " << key;
}

TEST_F(Readers, OnlyTheNodesOwnParticipantMayUploadRegisters) {
  const std::string body = "{\"file\":\"register.csv\"}\nnumber,carats\nBW-0000009,1.00\n";
  const auto send = [&](const std::string& node, const Fields& fields) {
    return http_request(http_port(node), "/v1/register", fields, &body).value_or(api::HttpReply{});
  };
  const auto send_with = [&](const cli::Signer& reader) {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const TimeMs until{std::chrono::duration_cast<std::chrono::milliseconds>(now).count() + kAccessTokenLifetimeMs / 2};
    const auto shown = sign_access_token(*reader.key, network_->genesis().chain_id, reader.party, "BW", until);
    return send("BW", {{"Authorization", std::string(kBearer) + shown}}).status;
  };
  cli::Wallet& wallet = network_->wallet();
  EXPECT_EQ(send_with(wallet.office("BW", "BW-AUTHORITY").value()), 200U);
  EXPECT_EQ(send_with(wallet.root("BW").value()), 200U);
  EXPECT_EQ(send_with(wallet.trader("BW", "BW-TRADER-01").value()), 403U);
  for (const Requester other : {kAnonymous, kObserver, kNamedTrader, kOtherTrader, kOffice}) {
    const auto reply = send("BW", {authorization(other, "BW")});
    EXPECT_EQ(reply.status, 403U) << kRequesterNames.at(other);
    EXPECT_NE(reply.body.find("this node belongs to Botswana"), std::string::npos) << reply.body;
  }
  EXPECT_EQ(send("BW", {authorization(kExpiredToken, "BW")}).status, 401U);
  EXPECT_EQ(send("EC", {}).status, 200U) << "a local client is trusted";
  EXPECT_EQ(send("EC", {{"Host", "rebound.example"}}).status, 403U);
  EXPECT_EQ(send("EC", {{"X-Forwarded-For", "203.0.113.9"}}).status, 403U);
}

TEST_F(Readers, LocalClientsAreTrustedUnlessReboundOrProxied) {
  const std::string port = std::to_string(http_port("EC"));
  for (const auto& [name, target] : tables())
    EXPECT_NE(exposure_of(http_get("EC", target, {})), Exposure::kRefused) << name << ", requested by a local client";
  const auto certificates = [](const Fields& fields) {
    return exposure_of(http_get("EC", "/v1/certificates", fields));
  };
  EXPECT_EQ(certificates({{"Host", "localhost:" + port}}), Exposure::kPrice);
  EXPECT_EQ(certificates({{"Host", "rebound.example:" + port}}), Exposure::kRefused);
  EXPECT_EQ(certificates({{"Host", "rebound.example"}, authorization(kOffice, "EC")}), Exposure::kPrice);
  EXPECT_EQ(certificates({{"X-Forwarded-For", "203.0.113.9"}}), Exposure::kRefused) << "a proxied request is not local";
}

TEST_F(Readers, ProxiedClientsAreNotTrustedAsLocal) {
  const test::PortRange ports;
  const std::filesystem::path folder = network_->folder() / "nginx";
  std::filesystem::create_directories(folder);
  const std::string first = std::to_string(ports.first());
  const std::string second = std::to_string(ports.first() + 1);
  // The first server has only proxy_pass. The second also sets the three usual forwarding headers.
  write(folder / "nginx.conf",
        "daemon off; pid nginx.pid; error_log stderr; events {}\nhttp {\n access_log off; client_body_temp_path body; "
        "proxy_temp_path proxy; fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;\n"
        " server { listen 127.0.0.1:" +
            first + "; location / { proxy_pass http://" + network_->address("IN").http +
            "; } }\n server { listen 127.0.0.1:" + second + "; location / { proxy_pass http://" +
            network_->address("AE").http +
            "; proxy_set_header Host $host; proxy_set_header X-Real-IP $remote_addr; proxy_set_header X-Forwarded-For "
            "$proxy_add_x_forwarded_for; } }\n}\n");
  const std::string start = "program=$(" KIMBERLITE_SOURCE_DIR
                            "/tests/cluster/debian-program nginx usr/sbin/nginx) && exec \"$program\" -p '" +
                            folder.string() + "' -c nginx.conf 2>'" + (folder / "log").string() + "'";
  std::FILE* proxy = popen(start.c_str(), "re");
  ASSERT_NE(proxy, nullptr);
  const auto serves = [&] { return std::filesystem::exists(folder / "nginx.pid"); };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, serves)) << read(folder / "log");
  for (const auto& [code, port] :
       {std::pair{"IN", ports.first()}, {"AE", static_cast<std::uint16_t>(ports.first() + 1)}}) {
    ASSERT_EQ(http_request(port, "/livez", {})->status, 200U) << read(folder / "log");
    for (const char* closed : {"/v1/certificates", "/v1/events", "/v1/record/certificate/BW-0000001", "/v1/log?from=0"})
      EXPECT_EQ(exposure_of(http_request(port, closed, {})), Exposure::kRefused) << closed << " at " << code;
    EXPECT_EQ(exposure_of(http_request(port, "/v1/certificates", {authorization(kOffice, code)})), Exposure::kPrice);
    EXPECT_EQ(exposure_of(http_request(port, "/v1/check?number=BW-0000001", {})), Exposure::kSomething);
  }
  std::ignore = std::system(("kill $(cat '" + (folder / "nginx.pid").string() + "')").c_str());
  pclose(proxy);
}

TEST_F(Readers, PublicCheckIsRateLimited) {
  const auto check = [](const std::string& from, Requester requester) {
    return http_get("BW", "/v1/check?number=BW-0000001", {{"X-Forwarded-For", from}, authorization(requester, "BW")})
        ->status;
  };
  constexpr int kGuessesMax = 10'000;
  int responded = 0;
  while (responded < kGuessesMax && check("203.0.113.7", kAnonymous) == 200) ++responded;
  EXPECT_GE(responded, 1'000);
  EXPECT_LT(responded, kGuessesMax);
  EXPECT_EQ(check("203.0.113.8", kAnonymous), 200U) << "other clients behind the same proxy are not limited";
  EXPECT_EQ(check("203.0.113.7", kOffice), 200U) << "a client with an access token is not limited";
}

}  // namespace
}  // namespace kimberlite::cluster
