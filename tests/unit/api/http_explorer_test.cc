// Tests the explorer's endpoints against a real store. access_control_test.cc tests them with real access tokens.
#include "node/api/http/http_explorer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/civil_time.h"
#include "tests/unit/api/log_fixture.h"

namespace kimberlite::api {
namespace {

class HttpExplorerTest : public testing::Test {
 protected:
  /// How a block ends its epoch.
  struct EpochEnd {
    ValidatorSet next;
    std::vector<consensus::ValidatorIndex> signers;
    bool is_recovery = false;
  };

  HttpExplorerTest() {
    backend_.snapshot = [this] { return store_->snapshot(); };
    backend_.authorize = [this](const access::Caller&, const access::AccessCheck& check) -> Result<access::Reader> {
      TRY_ASSIGN(auto reader, reader_);
      TRY(check(reader));
      return reader;
    };
    backend_.genesis_validators = LogFixture::log_validators();
    backend_.evidence = [this] { return pairs_; };
    backend_.recovery_conflicts = [this] { return conflicts_; };
  }

  static PublicKey node_key(const std::string& code) { return PublicKey::from_bytes(sha256(code).view()).value(); }

  /// Commits the next block, and returns its record leaf.
  std::string commit(std::size_t envelopes, const std::optional<EpochEnd>& end = {}, const StateChanges& changes = {}) {
    storage::FinalBlock block = storage::testing::ChainBuilder(store_->snapshot()).next(envelopes, changes);
    block.header.epoch = epoch_;
    block.header.next_validators = end ? end->next.digest() : Digest{};
    block.header.is_recovery = end && end->is_recovery;
    block.record_leaf = encode_block_leaf(block.header);
    if (end) {
      consensus::QuorumCertificate votes;
      votes.kind = consensus::VoteKind::kFinalize;
      votes.epoch = epoch_;
      votes.validators = end->signers;
      votes.signatures.resize(end->signers.size());
      votes.recovery_proof = end->is_recovery ? "proof of the root keys" : "";
      block.epoch_link = runtime::encode_epoch_link(block.record_leaf, votes, end->next);
      ++epoch_.value;
    }
    EXPECT_TRUE(store_->commit({&block, 1}, "finalization").has_value());
    return block.record_leaf;
  }

  void see_conflicting_votes(const std::string& code, std::uint64_t view) {
    v1::EvidencePair pair;
    pair.set_participant(code);
    pair.set_node_key(std::string(node_key(code).view()));
    pair.mutable_first()->set_epoch(1);
    pair.mutable_first()->set_view(view);
    pairs_.push_back(pair.SerializeAsString());
  }

  void report_conflicting_votes(const std::string& code, std::uint64_t view) {
    v1::EvidenceRecord record;
    record.set_participant(code);
    record.set_node_key(std::string(node_key(code).view()));
    record.set_epoch(1);
    record.set_view(view);
    record.set_reported_by("IN");
    record.set_at_ms(kDayMs);
    record.set_envelope_id(std::string(sha256("report").view()));
    commit(1, {}, {{ledger::evidence_key(record.node_key()), record.SerializeAsString()}});
  }

  unsigned status(const std::string& target) { return handle_request(backend_, {target}).status; }
  boost::json::object get(const std::string& target) {
    return boost::json::parse(handle_request(backend_, {target}).body).as_object();
  }
  /// Returns one field of each entry of a list in the response, separated by spaces.
  std::string column(const std::string& target, const char* list, const char* field) {
    std::string values;
    const boost::json::object response = get(target);
    for (const auto& entry : response.at(list).as_array())
      values.append(values.empty() ? "" : " ").append(boost::json::serialize(entry.at(field)));
    return values;
  }

  storage::testing::TemporaryFolder folder_;
  std::unique_ptr<storage::Store> store_ = storage::Store::open(storage::testing::test_options(folder_.path())).value();
  Epoch epoch_{1};
  Result<access::Reader> reader_ = access::Reader{access::AccessScope::kEverything};
  std::vector<std::string> pairs_;
  std::vector<std::string> conflicts_;
  HttpBackend backend_;
};

TEST_F(HttpExplorerTest, NewNetworkHasOneEpochAndNoBlock) {
  EXPECT_EQ(get("/v1/blocks"), boost::json::parse(R"({"height": 0, "blocks": []})"));
  EXPECT_EQ(column("/v1/epochs", "epochs", "first_height"), "1");
  EXPECT_EQ(get("/v1/misbehaviour"), boost::json::parse(R"({"evidence": [], "recovery_conflicts": 0, "more": false})"));
}

TEST_F(HttpExplorerTest, BlockIsFoundByHeightAndByDigest) {
  const std::string parent = commit(2);
  const std::string leaf = commit(3);
  const BlockHeader header = decode_block_leaf(leaf).value();
  const boost::json::object expected{{"height", 2},
                                     {"digest", block_digest(leaf).hex()},
                                     {"parent", block_digest(parent).hex()},
                                     {"time", "1970-01-01T00:00:02Z"},
                                     {"epoch", 1},
                                     {"view", 11},
                                     {"proposer", "BW"},
                                     {"first_index", 3},
                                     {"envelopes", 3},
                                     {"state_root", header.state_root.hex()},
                                     {"events_root", header.events_root.hex()},
                                     {"ends_epoch", false},
                                     {"recovery", false}};
  EXPECT_EQ(get("/v1/block/2"), expected);
  EXPECT_EQ(get("/v1/block/" + block_digest(leaf).hex()), expected);
  EXPECT_EQ(get("/v1/blocks").at("blocks").at(0), expected);
  // The last name is a digest, although it is also the number 1.
  for (const std::string& missing :
       {std::string("0"), std::string("3"), sha256("other").hex(), std::string(63, '0') + "1"})
    EXPECT_EQ(status("/v1/block/" + missing), 404U) << missing;
}

TEST_F(HttpExplorerTest, BlocksArePagedNewestFirst) {
  for (std::uint64_t count = 0; count <= kExplorerPageDefault; ++count) commit(0);
  EXPECT_EQ(get("/v1/blocks").at("blocks").as_array().size(), kExplorerPageDefault);
  EXPECT_EQ(column("/v1/blocks?limit=2", "blocks", "height"), "21 20");
  EXPECT_EQ(column("/v1/blocks?before=20&limit=2", "blocks", "height"), "19 18");
  EXPECT_EQ(column("/v1/blocks?limit=100&before=3", "blocks", "height"), "2 1");
  EXPECT_EQ(column("/v1/blocks?before=18446744073709551615&limit=1", "blocks", "height"), "21");
  EXPECT_EQ(column("/v1/blocks?before=1", "blocks", "height"), "");
  EXPECT_EQ(column("/v1/blocks?before=0", "blocks", "height"), "");
  EXPECT_EQ(get("/v1/blocks?before=3").at("height"), 21);
}

TEST_F(HttpExplorerTest, InvalidRequestsNameTheirField) {
  const std::pair<const char*, const char*> cases[] = {{"/v1/blocks?limit=0", "limit"},
                                                       {"/v1/blocks?limit=101", "limit"},
                                                       {"/v1/blocks?limit", "limit"},
                                                       {"/v1/blocks?before=-1", "before"},
                                                       {"/v1/blocks?before=18446744073709551616", "before"},
                                                       {"/v1/epochs?before=2x", "before"},
                                                       {"/v1/epochs?limit=1&limit=2", "query"},
                                                       {"/v1/blocks?offset=1", "query"},
                                                       {"/v1/block/1?limit=1", "query"},
                                                       {"/v1/misbehaviour?limit=1", "query"},
                                                       {"/v1/block/", "block"},
                                                       {"/v1/block/abc", "block"},
                                                       {"/v1/epoch/first", "epoch"}};
  for (const auto& [target, field] : cases) {
    EXPECT_EQ(status(target), 400U) << target;
    EXPECT_EQ(get(target).at("field"), field) << target;
  }
}

TEST_F(HttpExplorerTest, EpochsShowTheirValidatorsAndHowTheyEnded) {
  const ValidatorSet second({{"EC", node_key("EC")}, {"ZA", node_key("ZA")}});
  commit(1);
  commit(1, EpochEnd{second, {0, 2, 3}});
  commit(1);
  commit(0, EpochEnd{ValidatorSet({{"ZA", node_key("new")}}), {1}, true});
  EXPECT_EQ(get("/v1/epochs").at("epoch"), 3);
  EXPECT_EQ(column("/v1/epochs", "epochs", "first_height"), "5 3 1");
  EXPECT_EQ(column("/v1/epochs?before=3", "epochs", "last_height"), "4 2");
  EXPECT_EQ(column("/v1/epochs?before=3", "epochs", "ended"), R"("1970-01-01T00:00:04Z" "1970-01-01T00:00:02Z")");
  EXPECT_EQ(column("/v1/epochs?before=3", "epochs", "recovery"), "true false");
  EXPECT_EQ(column("/v1/epochs?before=3", "epochs", "signers"), R"(["ZA"] ["AE","EC","IN"])");
  EXPECT_EQ(column("/v1/epoch/1", "validators", "participant"), R"("AE" "BW" "EC" "IN")");
  EXPECT_EQ(column("/v1/blocks", "blocks", "ends_epoch"), "true false true false");
  EXPECT_EQ(column("/v1/blocks", "blocks", "recovery"), "true false false false");
  const boost::json::object validator{{"participant", "ZA"}, {"node_key", node_key("new").hex()}};
  const boost::json::object current{
      {"epoch", 3}, {"validators", boost::json::array(1, validator)}, {"first_height", 5}};
  EXPECT_EQ(get("/v1/epoch/3"), current);
  EXPECT_EQ(status("/v1/epoch/0"), 404U);
  EXPECT_EQ(status("/v1/epoch/4"), 404U);
}

TEST_F(HttpExplorerTest, OnlyReadersOfAllEventsGetBlocks) {
  using enum access::AccessScope;
  commit(1);
  for (const auto scope : {kEverything, kWithoutDollars, kOwnParcels, kOwnApplication, kOpenRecords}) {
    reader_ = access::Reader{scope};
    const bool may = scope == kEverything || scope == kWithoutDollars;
    EXPECT_EQ(status("/v1/blocks"), may ? 200U : 403U);
    EXPECT_EQ(status("/v1/block/1"), may ? 200U : 403U);
    EXPECT_EQ(status("/v1/block/2"), may ? 404U : 403U);
    EXPECT_EQ(status("/v1/epochs"), 200U);
    EXPECT_EQ(status("/v1/epoch/1"), 200U);
  }
}

TEST_F(HttpExplorerTest, ReportedEvidenceIsListedOnceAndOnlyForItsReaders) {
  see_conflicting_votes("AE", 7);
  report_conflicting_votes("AE", 7);
  report_conflicting_votes("EC", 9);
  v1::EvidencePair pair;
  pair.set_participant("BW");
  pair.set_node_key(std::string(node_key("BW").view()));
  pair.mutable_first_checkpoint()->set_size(12);
  pairs_.push_back(pair.SerializeAsString());
  boost::json::object votes{
      {"participant", "AE"}, {"node_key", node_key("AE").hex()}, {"kind", "votes"}, {"epoch", 1}, {"view", 7}};
  const boost::json::object checkpoints{
      {"participant", "BW"}, {"node_key", node_key("BW").hex()}, {"kind", "checkpoints"}, {"log_size", 12}};
  for (const auto scope : {access::AccessScope::kOpenRecords, access::AccessScope::kOwnParcels}) {
    reader_ = access::Reader{scope};
    EXPECT_EQ(get("/v1/misbehaviour").at("evidence"), (boost::json::array{votes, checkpoints}));
  }
  reader_ = access::Reader{access::AccessScope::kWithoutDollars};
  votes.insert({{"reported_by", "IN"}, {"at", "1970-01-02T00:00:00Z"}, {"envelope_id", sha256("report").hex()}});
  const boost::json::array evidence = get("/v1/misbehaviour").at("evidence").as_array();
  EXPECT_EQ(evidence.size(), 3U);
  EXPECT_EQ(std::ranges::count(evidence, boost::json::value(votes)), 1);
}

TEST_F(HttpExplorerTest, EvidenceIsBounded) {
  for (std::uint64_t view = 1; view <= kExplorerPageMax; ++view) see_conflicting_votes("AE", view);
  EXPECT_EQ(get("/v1/misbehaviour").at("more"), false);
  see_conflicting_votes("BW", 1);
  EXPECT_EQ(get("/v1/misbehaviour").at("more"), true);
  EXPECT_EQ(get("/v1/misbehaviour").at("evidence").as_array().size(), kExplorerPageMax);
}

TEST_F(HttpExplorerTest, HaltedNodeStillReportsItsConflicts) {
  report_conflicting_votes("AE", 7);
  conflicts_ = {"a conflict"};
  reader_ = fail(Reason::UNAVAILABLE, "node", "halted");
  EXPECT_EQ(get("/v1/misbehaviour"), boost::json::parse(R"({"evidence": [], "recovery_conflicts": 1, "more": false})"));
  reader_ = fail(Reason::PASS_REFUSED, "authorization", "expired");
  EXPECT_EQ(status("/v1/misbehaviour"), 401U);
}

TEST(HttpStatusTest, NamesTheOperatorAndTheReaders) {
  for (const auto readers : {v1::LOG_READERS_PUBLIC, v1::LOG_READERS_MEMBERS}) {
    const LogFixture log(1, readers);
    HttpBackend backend = log.backend();
    backend.status = [] { return v1::GetStatusResponse(); };
    backend.operator_contact = "KP Office <kp@example.org>";
    const boost::json::value status = boost::json::parse(handle_request(backend, {"/v1/status"}).body);
    EXPECT_EQ(status.at("operator_contact"), "KP Office <kp@example.org>");
    EXPECT_EQ(status.at("log_readers"), readers == v1::LOG_READERS_PUBLIC ? "public" : "members");
  }
}

}  // namespace
}  // namespace kimberlite::api
