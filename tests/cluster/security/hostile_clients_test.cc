// Tests bad input on a node's gRPC port. Each kind must be refused consistently with its own reason code, and must
// change nothing on any node.
#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <future>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>
#include <string_view>
#include <thread>
#include <tuple>
#include <vector>

#include "cli/home/signing.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "node/api/counted_response.h"
#include "node/api/grpc_server.h"
#include "node/api/watch_reactor.h"
#include "proto/base/civil_time.h"
#include "proto/messages/envelope.h"
#include "proto/messages/strict.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/raw_call.h"
#include "tests/cluster/harness/raw_http2.h"
#include "tests/cluster/harness/second_signature.h"
#include "tests/world/events.h"

namespace kimberlite::cluster {
namespace {

constexpr const char* kSubmit = "/kimberlite.v1.Ledger/Submit";
constexpr const char* kGetGenesis = "/kimberlite.v1.Node/GetGenesis";
constexpr const char* kWatch = "/kimberlite.v1.Ledger/Watch";
/// A source address that the node treats as a different client from the test's own connections.
constexpr const char* kAttackerAddress = "127.0.0.2";
/// An encoded field that no message defines: number 99, varint 1.
constexpr std::string_view kUnknownField = "\x98\x06\x01";
constexpr std::uint64_t kKnownNumber = 1;    // On the ledger, shipped to IN.
constexpr std::uint64_t kUnusedNumber = 77;  // Never accepted.

std::int64_t now_ms() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

/// Wraps arbitrary bytes in a SubmitRequest.
std::string request_of(const std::string& envelope) {
  std::string request = "\x0a";
  std::size_t size = envelope.size();
  for (; size >= 0x80; size >>= 7) request += static_cast<char>((size & 0x7f) | 0x80);
  request += static_cast<char>(size);
  return request + envelope;
}

std::string signed_bytes(const std::string& payload, const SecretKey& key, const std::string& over) {
  v1::SignedEnvelope envelope;
  envelope.set_payload(payload);
  envelope.set_public_key(std::string(key.public_key().view()));
  envelope.set_signature(std::string(key.sign_tagged(kEnvelopeSignatureTag, over).view()));
  return serialize_canonical(envelope);
}

/// A network on which BW-0000001 has been shipped to IN, and one key of BW has been revoked.
class HostileClients : public SharedNetworkTest {
 protected:
  void SetUp() override {
    if (network_.client("BW").status()->final_height() == 0) prepare();
    ASSERT_TRUE(network_.wait_equal(4, kWaitTimeoutMs)) << network_.describe();
  }

  void prepare() {
    submit(office("BW"), DaemonNetwork::issue_event("BW", "IN", kKnownNumber));
    submit(office("BW"), test::ship("BW-0000001"));
    v1::Event registered = test::register_office("BW", "BW-AUTHORITY");
    registered.mutable_key_register()->set_public_key(std::string(revoked_.public_key().view()));
    submit(*network_.wallet().root("BW"), registered);
    submit(*network_.wallet().root("BW"), test::revoke({"BW", &revoked_}));
  }

  cli::Signer office(const std::string& code) { return *network_.wallet().office(code, code + "-AUTHORITY"); }

  void submit(const cli::Signer& signer, const v1::Event& event) {
    const auto reply = test::must(network_.client("BW").submit(network_.sign(signer, event), kWaitTimeoutMs));
    ASSERT_EQ(reply->outcome(), v1::OUTCOME_FINAL) << reply->refusal().reason() << reply->refusal().message();
  }

  v1::Envelope draft(const std::string& party, const v1::Event& event) const {
    v1::Envelope envelope;
    envelope.set_chain_id(std::string(network_.genesis().chain_id.view()));
    envelope.set_participant(party);
    envelope.set_not_after_ms(now_ms() + kHourMs);
    envelope.set_nonce(cli::random_nonce());
    *envelope.add_events() = event;
    return envelope;
  }

  /// Returns a valid envelope, for tests to corrupt.
  v1::Envelope good() const { return draft("BW", DaemonNetwork::issue_event("BW", "IN", kUnusedNumber)); }

  std::string signed_request(const v1::Envelope& envelope, const SecretKey& key) const {
    const std::string payload = serialize_canonical(envelope);
    return request_of(signed_bytes(payload, key, payload));
  }
  std::string signed_request(const v1::Envelope& envelope) { return signed_request(envelope, *office("BW").key); }
  std::string signed_payload_request(const std::string& payload) {
    return request_of(signed_bytes(payload, *office("BW").key, payload));
  }
  /// Returns a signed request for a valid certificate issue that `modify` has changed.
  std::string modified_issue(const std::function<void(v1::CertificateIssue&)>& modify) {
    v1::Envelope envelope = good();
    modify(*envelope.mutable_events(0)->mutable_certificate_issue());
    return signed_request(envelope);
  }
  std::string confirm(const std::string& code, const std::string& number) {
    return signed_request(draft(code, test::confirm(number, code)), *office(code).key);
  }

  /// Sends the request twice, and expects a refusal with `reason` both times.
  void expect_refused(const std::string& code, const std::string& request, const std::string& reason) {
    for (int attempt = 0; attempt < 2; ++attempt) {
      const auto reply = raw_call(network_.address(code).grpc, kSubmit, request);
      v1::SubmitResponse response;
      ASSERT_TRUE(response.ParseFromString(reply.bytes));
      const std::string given = reply.status == 0 ? response.refusal().reason() : reply.reason;
      EXPECT_EQ(given, reason) << "status " << reply.status;
      EXPECT_NE(response.outcome(), v1::OUTCOME_FINAL);
    }
  }

  struct Row {
    std::string name;
    std::string reason;
    std::string request;
  };

  /// Sends each row's request to a different node in turn and expects its refusal. Then checks that nothing has changed
  /// and that the network still works.
  void expect_all_refused(const std::vector<Row>& rows) {
    const auto before = test::must(network_.client("BW").status());
    std::size_t turn = 0;
    for (const auto& row : rows) {
      const auto& code = network_.codes()[turn++ % network_.codes().size()];
      SCOPED_TRACE(row.name + " at " + code);
      expect_refused(code, row.request, row.reason);
    }
    for (const auto& code : network_.codes()) {
      const auto after = test::must(network_.client(code).status());
      EXPECT_EQ(after->final_height(), before->final_height()) << code;
      EXPECT_EQ(after->log_root(), before->log_root()) << code;
      EXPECT_EQ(after->state_root(), before->state_root()) << code;
      EXPECT_EQ(after->pool_envelopes(), 0U) << code;
    }
    submit(office("BW"), DaemonNetwork::issue_event("BW", "IN", next_number()));
    EXPECT_TRUE(network_.wait_equal(before->final_height() + 1, kWaitTimeoutMs)) << network_.describe();
  }

  const SecretKey& revoked_ = test::key_named("a revoked key");
};

TEST_F(HostileClients, RejectsMalformedEnvelopes) {
  const std::string payload = serialize_canonical(good());
  const std::string whole = signed_payload_request(payload);
  v1::Envelope many = good();
  for (int i = 0; i < 256; ++i) many.add_events()->mutable_certificate_arrive()->set_number("BW-0000001");
  v1::Envelope none = good();
  none.clear_events();
  v1::Envelope short_nonce = good();
  short_nonce.set_nonce("short");
  v1::Envelope unset = good();
  unset.mutable_events(0)->Clear();
  std::string not_utf8 = serialize_canonical(good());
  not_utf8.replace(not_utf8.find("BW-AUTHORITY"), 4, "\xff\xfe\xfd\xfc");
  expect_all_refused({
      {"garbage", "MALFORMED", std::string(100, '\xff')},
      {"garbage envelope", "MALFORMED", request_of(std::string(100, '\xff'))},
      {"truncated request", "MALFORMED", whole.substr(0, whole.size() / 2)},
      {"truncated payload", "MALFORMED", signed_payload_request(payload.substr(0, payload.size() / 2))},
      {"nothing", "MISSING_FIELD", ""},
      {"unknown field of the signed envelope", "UNKNOWN_FIELD",
       request_of(signed_bytes(payload, *office("BW").key, payload) + std::string(kUnknownField))},
      {"unknown field of the payload", "UNKNOWN_FIELD", signed_payload_request(payload + std::string(kUnknownField))},
      {"over 60,000 bytes", "ENVELOPE_TOO_LARGE", signed_payload_request(std::string(60'001, 'x'))},
      {"257 events", "TOO_MANY_EVENTS", signed_request(many)},
      {"no events", "TOO_MANY_EVENTS", signed_request(none)},
      {"an event without a type", "MISSING_FIELD", signed_request(unset)},
      {"a nonce of five bytes", "MALFORMED", signed_request(short_nonce)},
      {"text that is not UTF-8", "NOT_UTF8", signed_payload_request(not_utf8)},
      {"text of 600 bytes", "TEXT_TOO_LONG",
       modified_issue([](auto& issue) { issue.set_exporter_trader(std::string(600, 'T')); })},
      {"malformed prefix", "MALFORMED_NUMBER", modified_issue([](auto& issue) { issue.set_number("bw-0000077"); })},
      {"malformed number", "MALFORMED_NUMBER", modified_issue([](auto& issue) { issue.set_number("BW-77"); })},
  });
}

TEST_F(HostileClients, RejectsBadSignersAndExpiryTimes) {
  v1::Envelope other_network = good();
  other_network.set_chain_id(std::string(32, 'n'));
  v1::Envelope expired = good();
  expired.set_not_after_ms(now_ms() - kHourMs);
  v1::Envelope far = good();
  far.set_not_after_ms(now_ms() + 8 * 24 * kHourMs);
  v1::Envelope party = good();
  party.set_participant("IN");
  const std::string payload = serialize_canonical(good());
  std::string forged = signed_bytes(payload, *office("BW").key, payload);
  forged.back() = static_cast<char>(forged.back() ^ 1);
  expect_all_refused({
      {"wrong network", "WRONG_NETWORK", signed_request(other_network)},
      {"expired", "ENVELOPE_EXPIRED", signed_request(expired)},
      {"expiry too far in the future", "NOT_AFTER_TOO_FAR", signed_request(far)},
      {"an unregistered key", "UNKNOWN_KEY", signed_request(good(), SecretKey::generate())},
      {"a revoked key", "KEY_REVOKED", signed_request(good(), revoked_)},
      {"another participant's key", "WRONG_PARTY", signed_request(party)},
      {"the root key instead of an office key", "SIGNER_NOT_AUTHORISED",
       signed_request(good(), *network_.wallet().root("BW")->key)},
      {"a signature over other bytes", "BAD_SIGNATURE",
       request_of(signed_bytes(payload, *office("BW").key, payload + "x"))},
      {"a signature with one bit flipped", "BAD_SIGNATURE", request_of(forged)},
  });
}

TEST_F(HostileClients, RejectsEventsThatBreakTheRules) {
  v1::Envelope half_good = good();
  *half_good.add_events() = DaemonNetwork::issue_event("BW", "IN", kKnownNumber);
  const auto weigh = [](std::int64_t weight) {
    return [weight](v1::CertificateIssue& issue) {
      issue.set_weight_centicarats(weight);
      issue.mutable_hs_lines(0)->set_weight_centicarats(weight);
    };
  };
  constexpr std::int64_t kMost = std::numeric_limits<std::int64_t>::max();
  const cli::Signer other_trader = *network_.wallet().trader("AE", "AE-TRADER-01");
  expect_all_refused({
      {"negative carats", "BAD_AMOUNT", modified_issue(weigh(-1))},
      {"overflowing carats", "BAD_AMOUNT", modified_issue(weigh(kMost))},
      {"negative value", "BAD_AMOUNT", modified_issue([](auto& issue) { issue.set_value_cents(-5); })},
      {"overflowing value", "BAD_AMOUNT", modified_issue([](auto& issue) { issue.set_value_cents(kMost); })},
      {"duplicate number", "DUPLICATE_NUMBER",
       signed_request(draft("BW", DaemonNetwork::issue_event("BW", "IN", kKnownNumber)))},
      {"a good event with a bad one", "DUPLICATE_NUMBER", signed_request(half_good)},
      {"another participant's prefix", "PREFIX_MISMATCH",
       modified_issue([](auto& issue) { issue.set_number("EC-0000077"); })},
      {"an importer that is not a participant", "IMPORTER_NOT_PARTICIPANT",
       modified_issue([](auto& issue) { issue.set_importer("ZZ"); })},
      {"receipt for an unknown certificate", "UNKNOWN_CERTIFICATE", confirm("IN", "BW-0009999")},
      {"receipt by the wrong authority", "NOT_IMPORTING_AUTHORITY", confirm("AE", "BW-0000001")},
      {"receipt by the wrong importer", "NOT_THE_IMPORTER",
       signed_request(draft("AE", test::acknowledge("BW-0000001")), *other_trader.key)},
  });
}

TEST_F(HostileClients, ReplayedEnvelopeGetsTheFirstResult) {
  const std::string envelope = network_.issue("EC", "IN", next_number());
  const auto first = test::must(network_.client("EC").submit(envelope, kWaitTimeoutMs));
  ASSERT_EQ(first->outcome(), v1::OUTCOME_FINAL);
  ASSERT_TRUE(network_.wait_equal(first->height(), kWaitTimeoutMs)) << network_.describe();
  const auto before = test::must(network_.client("BW").status());
  for (const auto& code : network_.codes()) {
    const auto again = test::must(network_.client(code).submit(envelope, kWaitTimeoutMs));
    EXPECT_EQ(again->outcome(), v1::OUTCOME_FINAL) << code;
    EXPECT_EQ(again->height(), first->height()) << code;
    EXPECT_EQ(again->log_index(), first->log_index()) << code;
    EXPECT_EQ(again->envelope_id(), first->envelope_id()) << code;
  }
  const auto after = test::must(network_.client("BW").status());
  EXPECT_EQ(after->log_root(), before->log_root());
}

// Regression test. If both envelopes had the same id, half of the nodes would hold each one, and no block with that id
// could reach a quorum. One client could then halt the network until the envelopes expired.
TEST_F(HostileClients, OnePayloadSignedTwiceIsTwoEnvelopes) {
  const std::string first = network_.issue("EC", "IN", next_number());
  const auto signer = test::must(network_.wallet().office("EC", "EC-AUTHORITY"));
  const std::string second = sign_again(first, *signer->key);
  ASSERT_NE(first, second);
  ASSERT_TRUE(open_envelope(second, network_.genesis().chain_id));
  std::vector<std::thread> clients;
  std::map<std::string, v1::Outcome> outcomes;
  for (const auto& code : network_.codes()) outcomes[code] = v1::OUTCOME_UNSPECIFIED;
  for (auto& [code, outcome] : outcomes) {
    clients.emplace_back([&, this, envelope = clients.size() % 2 == 0 ? first : second] {
      const auto reply = network_.client(code).submit(envelope, kWaitTimeoutMs);
      if (reply) outcome = reply->outcome();
    });
  }
  for (auto& client : clients) client.join();
  int accepted = 0;
  for (const auto& [code, outcome] : outcomes) {
    EXPECT_TRUE(outcome == v1::OUTCOME_FINAL || outcome == v1::OUTCOME_REFUSED) << code;
    accepted += outcome == v1::OUTCOME_FINAL ? 1 : 0;
  }
  EXPECT_EQ(accepted, 2) << "exactly one of the two envelopes must be accepted";
  const auto next = test::must(network_.client("BW").submit(network_.issue("BW", "IN", next_number()), kWaitTimeoutMs));
  EXPECT_EQ(next->outcome(), v1::OUTCOME_FINAL);
}

TEST_F(HostileClients, HoldingAllStreamsDoesNotLockOutOtherClients) {
  const auto& node = network_.address("IN").grpc;
  const std::uint64_t all = network_.client("IN").status()->log_size();
  std::optional<StalledClient> crowd;
  std::uint64_t leaves = 0;
  std::uint64_t others_leaves = 0;
  const auto read = network_.client("IN").watch(0, [&](const v1::WatchResponse&) {
    if (++leaves != all) return leaves < all;
    crowd.emplace(kAttackerAddress, node, StallMode::kWindows, kWatch, api::kStreamsMax);
    EXPECT_TRUE(crowd->wait_for_responses(api::kStreamsMax));
    const auto newcomer =
        network_.client("IN").watch(0, [&](const v1::WatchResponse&) { return ++others_leaves < all; });
    EXPECT_TRUE(newcomer) << newcomer.error().to_string();
    submit(office("BW"), DaemonNetwork::issue_event("BW", "IN", next_number()));
    return true;
  });
  EXPECT_TRUE(read) << "the existing stream must continue: " << read.error().to_string();
  EXPECT_EQ(leaves, all + 1);
  EXPECT_EQ(others_leaves, all);
}

TEST_F(HostileClients, EvictedStreamEndsWithOverloaded) {
  const auto& node = network_.address("IN").grpc;
  const std::uint64_t all = network_.client("IN").status()->log_size();
  std::stop_source cancel;
  std::promise<void> end;
  const std::future<void> ended = end.get_future();
  // The longest-idle streams of an address are evicted first. A late write makes the watched stream younger than one
  // round's neighbours, but not than the next round's.
  const auto crowd_out = [&] {
    constexpr int kRoundsMax = 10;
    for (int round = 0; round < kRoundsMax; ++round) {
      StalledClient neighbours("127.0.0.1", node, StallMode::kWindows, kWatch, api::kStreamsMax - 1);
      EXPECT_TRUE(neighbours.wait_for_responses(api::kStreamsMax - 1));
      StalledClient newcomers(kAttackerAddress, node, StallMode::kWindows, kWatch, api::kStreamsMax / 4);
      EXPECT_TRUE(newcomers.wait_for_responses(api::kStreamsMax / 4));
      if (ended.wait_for(std::chrono::seconds(3)) == std::future_status::ready) return;
    }
    cancel.request_stop();
  };
  std::jthread crowd;
  std::uint64_t leaves = 0;
  const auto on_leaf = [&](const v1::WatchResponse&) {
    if (++leaves == all) crowd = std::jthread(crowd_out);
    return true;
  };
  const auto read = network_.client("IN").watch(0, on_leaf, cancel.get_token());
  end.set_value();
  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().reason, Reason::OVERLOADED) << read.error().to_string();
}

TEST_F(HostileClients, ConnectionThatNeverReadsIsClosed) {
  StalledClient silent(kAttackerAddress, network_.address("IN").grpc, StallMode::kSocket, kGetGenesis,
                       api::kGrpcCallsPerConnectionMax);
  EXPECT_TRUE(silent.wait_closed(std::chrono::milliseconds(kWaitTimeoutMs)));
}

TEST_F(HostileClients, UnreadResponsesDoNotBlockOtherClients) {
  constexpr std::size_t kResponsesAtOnce = api::kGrpcResponseBytesMax / api::kGrpcResponseBytesMin;
  static_assert(kResponsesAtOnce <= api::kGrpcCallsPerConnectionMax);
  const auto& node = network_.address("IN").grpc;
  StalledClient waits(kAttackerAddress, node, StallMode::kWindows, kGetGenesis, api::kGrpcCallsPerConnectionMax);
  ASSERT_TRUE(waits.wait_for_responses(kResponsesAtOnce));
  const auto expect_responses = [&] {
    for (std::size_t i = 0; i < kResponsesAtOnce / 8; ++i) std::ignore = test::must(network_.client("IN").genesis());
  };
  expect_responses();
  StalledClient takes_nothing(kAttackerAddress, node, StallMode::kSocket, kGetGenesis, api::kGrpcCallsPerConnectionMax);
  expect_responses();
}

TEST_F(HostileClients, OversizedAndUnknownCalls) {
  const std::string& node = network_.address("IN").grpc;
  constexpr int kResourceExhausted = 8;
  constexpr int kUnimplemented = 12;
  EXPECT_EQ(raw_call(node, kSubmit, std::string(1 << 20, 'x')).status, kResourceExhausted);
  EXPECT_EQ(raw_call(node, "/kimberlite.v1.Ledger/Erase", "").status, kUnimplemented);
  EXPECT_EQ(raw_call(node, "/kimberlite.v1.Ledger/GetEnvelope",
                     "\x0a\x03"
                     "abc")
                .reason,
            "BAD_REQUEST");
  EXPECT_EQ(raw_call(node, "/kimberlite.v1.Ledger/GetState", "").reason, "BAD_REQUEST");
  EXPECT_EQ(raw_call(node, "/kimberlite.v1.Ledger/ListState", "\x18\xff\xff\x03").reason, "BAD_REQUEST");
  submit(office("BW"), DaemonNetwork::issue_event("BW", "IN", next_number()));
}

}  // namespace
}  // namespace kimberlite::cluster
