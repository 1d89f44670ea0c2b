// Tests the HTTP handlers against a real store. The HTTP protocol itself is tested in http_server_test.cc.
#include "node/api/http/http_handler.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <fstream>
#include <future>

#include "node/tables/sqlite.h"
#include "proto/base/gzip.h"
#include "proto/log/checkpoint.h"
#include "proto/log/merkle_log.h"
#include "tests/unit/api/log_fixture.h"

namespace kimberlite::api {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr std::size_t kEntries = 600;  // two full tiles and 88 entries

class HttpHandlerTest : public testing::Test {
 protected:
  LogFixture log_{kEntries};
  HttpBackend backend_ = log_.backend();

  ApiResponse get(const std::string& target) { return handle_request(backend_, {target}); }

  /// Returns the concatenated hashes of `count` leaves, starting at `first`.
  std::string leaf_hashes(std::size_t first, std::size_t count) {
    std::string bytes;
    for (std::size_t i = first; i < first + count; ++i) bytes += leaf_hash(log_.leaves()[i]).view();
    return bytes;
  }
};

TEST_F(HttpHandlerTest, TilesAreTheLeafHashes) {
  EXPECT_EQ(get("/tile/0/000").body, leaf_hashes(0, 256));
  EXPECT_EQ(get("/tile/0/001").body, leaf_hashes(256, 256));
  EXPECT_EQ(get("/tile/0/002.p/88").body, leaf_hashes(512, 88));
  EXPECT_EQ(get("/tile/0/002.p/1").body, leaf_hashes(512, 1));
  EXPECT_EQ(get("/tile/0/001.p/200").body, leaf_hashes(256, 200));
}

TEST_F(HttpHandlerTest, HigherTilesAreTheRootsOfThoseBelow) {
  CompactRange first;
  CompactRange second;
  for (std::size_t i = 0; i < 256; ++i) {
    first.append(leaf_hash(log_.leaves()[i]));
    second.append(leaf_hash(log_.leaves()[256 + i]));
  }
  const std::string both = std::string(first.root().view()) + std::string(second.root().view());
  EXPECT_EQ(get("/tile/1/000.p/2").body, both);
  EXPECT_EQ(get("/tile/1/000.p/1").body, first.root().view());
  EXPECT_EQ(get("/tile/1/000.p/3").status, 404U);
}

TEST_F(HttpHandlerTest, EntryBundlesHoldLengthPrefixedLeaves) {
  for (const auto& [target, first, count] :
       {std::tuple{"/tile/entries/001", 256, 256}, std::tuple{"/tile/entries/002.p/88", 512, 88}}) {
    std::string expected;
    for (int i = first; i < first + count; ++i) {
      const std::string& leaf = log_.leaves()[static_cast<std::size_t>(i)];
      expected.push_back(static_cast<char>(leaf.size() / 256));
      expected.push_back(static_cast<char>(leaf.size() % 256));
      expected += leaf;
    }
    EXPECT_EQ(get(target).body, expected) << target;
  }
}

TEST_F(HttpHandlerTest, TilesAreImmutableAndAllowCrossOrigin) {
  for (const char* target : {"/tile/0/000", "/tile/0/002.p/88", "/tile/entries/000", "/tile/entries/002.p/88"}) {
    const ApiResponse response = get(target);
    EXPECT_EQ(response.status, 200U) << target;
    EXPECT_EQ(response.content_type, "application/octet-stream");
    EXPECT_THAT(std::string(response.cache_control), HasSubstr("immutable"));
    EXPECT_TRUE(response.cross_origin);
  }
}

TEST_F(HttpHandlerTest, TilesBeyondTheLogAreNotFoundAndNotCached) {
  for (const char* target : {"/tile/0/002", "/tile/0/002.p/89", "/tile/0/003", "/tile/0/003.p/1", "/tile/1/000",
                             "/tile/2/000.p/1", "/tile/63/000.p/1", "/tile/entries/002", "/tile/entries/002.p/89",
                             "/tile/entries/x018/x446/x744/x073/x709/x551/615"}) {
    const ApiResponse response = get(target);
    EXPECT_EQ(response.status, 404U) << target;
    EXPECT_EQ(response.cache_control, "no-cache");
    EXPECT_THAT(response.body, HasSubstr("600 entries"));
  }
}

TEST_F(HttpHandlerTest, MalformedTilePathsAreBadRequests) {
  for (const char* target : {"/tile/0/0", "/tile/64/000", "/tile/0/000.p/256", "/tile/entries/x000/000", "/tile/"})
    EXPECT_EQ(get(target).status, 400U) << target;
}

TEST_F(HttpHandlerTest, MembersOnlyEntriesRequireAuthorization) {
  const LogFixture closed(10, v1::LOG_READERS_MEMBERS);
  constexpr const char* kEntriesTile = "/tile/entries/000.p/1";
  const auto reader = boost::asio::ip::make_address("192.0.2.1");
  HttpBackend backend = closed.backend();
  backend.authorize = [&](const access::Caller& caller, const auto&) -> Result<access::Reader> {
    if (caller.address == reader) return access::Reader{access::AccessScope::kEverything};
    return fail(Reason::NOT_A_PARTICIPANT, "", "not yours");
  };
  const ApiResponse response = handle_request(backend, {.target = kEntriesTile, .caller = {reader}});
  EXPECT_EQ(response.status, 200U);
  EXPECT_EQ(response.cache_control, "no-store")
      << "a shared cache could leak the response, and a browser could keep it after sign-out";
  EXPECT_FALSE(response.cross_origin) << "another site could read it through a member's browser";
  const auto outsider = boost::asio::ip::make_address("192.0.2.2");
  EXPECT_EQ(handle_request(backend, {.target = kEntriesTile, .caller = {outsider}}).status, 403U);
  for (const char* public_path : {"/tile/0/000.p/1", "/checkpoint", "/epochs", "/genesis"}) {
    const ApiResponse open = handle_request(backend, {.target = public_path, .caller = {outsider}});
    EXPECT_EQ(open.status, 200U) << public_path;
    EXPECT_TRUE(open.cross_origin) << public_path;
  }
}

TEST_F(HttpHandlerTest, MembersOnlyResponsesAreNoStore) {
  const LogFixture closed(10, v1::LOG_READERS_MEMBERS);
  for (const char* target : {"/v1/record/network", "/v1/certificates", "/v1/proof/"}) {
    EXPECT_EQ(handle_request(closed.backend(), {target}).cache_control, "no-store") << target;
    EXPECT_EQ(get(target).cache_control, "no-cache") << target;
  }
}

TEST_F(HttpHandlerTest, CheckpointIsTextAndNeverStale) {
  const ApiResponse response = get("/checkpoint");
  EXPECT_EQ(response.status, 200U);
  EXPECT_EQ(response.body, "note, cosigned\n");
  EXPECT_EQ(response.content_type, "text/plain; charset=utf-8");
  EXPECT_EQ(response.cache_control, "no-cache");
  EXPECT_TRUE(response.cross_origin);
}

/// The client of release 0.1.0 rejects every cosignature as forged.
TEST_F(HttpHandlerTest, Release01ClientGetsNoCosignatures) {
  const ApiResponse response = handle_request(backend_, {"/checkpoint", "kimberlite"});
  EXPECT_EQ(response.body, "note\n");
  EXPECT_EQ(response.vary, "User-Agent") << "a cache must not serve one client's response to the other";
  EXPECT_EQ(handle_request(backend_, {"/checkpoint", "kimberlite/0.2.0"}).body, "note, cosigned\n");
}

TEST_F(HttpHandlerTest, KeysAndPolicyAreThoseOfTheCheckpoint) {
  const std::string origin = "diamonds & <friends>";
  const ApiResponse keys = get("/log-keys");
  EXPECT_EQ(keys.content_type, "text/plain; charset=utf-8");
  EXPECT_EQ(keys.cache_control, "no-cache") << "the keys change with the validators";
  std::string expected;
  const ValidatorSet validators = LogFixture::log_validators();
  for (const Validator& validator : validators.all())
    expected += NoteVerifier{origin, validator.key}.to_string() + "\n";
  EXPECT_EQ(keys.body, expected);
  EXPECT_EQ(get("/log-policy").body, log_policy(LogFixture::log_validators(), origin));
}

TEST_F(HttpHandlerTest, BundlesAreCompressedIfTheClientAcceptsGzip) {
  for (const std::string target : {"/tile/entries/000", "/tile/entries/002.p/88"}) {
    const ApiResponse plain = get(target);
    EXPECT_EQ(plain.encoding, "");
    const ApiResponse packed = handle_request(backend_, {target, "", true});
    EXPECT_EQ(packed.encoding, "gzip");
    EXPECT_LT(packed.body.size(), plain.body.size());
    EXPECT_EQ(gunzip(packed.body, plain.body.size()), plain.body);
    EXPECT_EQ(plain.vary, "Accept-Encoding");
    EXPECT_EQ(packed.vary, "Accept-Encoding");
  }
  EXPECT_EQ(handle_request(backend_, {"/tile/0/000", "", true}).encoding, "") << "hashes do not compress";
}

TEST_F(HttpHandlerTest, NoCheckpointYetIsNotFound) {
  backend_.checkpoint = [] { return ServedCheckpoint{}; };
  EXPECT_EQ(get("/checkpoint").status, 404U);
}

TEST_F(HttpHandlerTest, GenesisIsTheDocument) {
  const ApiResponse response = get("/genesis");
  EXPECT_EQ(response.body, "{}");
  EXPECT_EQ(response.content_type, "application/json");
  EXPECT_TRUE(response.cross_origin);
}

TEST_F(HttpHandlerTest, MetricsDoNotAllowCrossOrigin) {
  const ApiResponse response = get("/metrics");
  EXPECT_EQ(response.body, "figures\n");
  EXPECT_EQ(response.content_type, "text/plain; version=0.0.4; charset=utf-8");
  EXPECT_FALSE(response.cross_origin);
}

TEST_F(HttpHandlerTest, LivenessAndReadiness) {
  EXPECT_EQ(get("/livez").status, 200U);
  EXPECT_EQ(get("/readyz").status, 200U);
  backend_.readiness = [] { return Readiness{false, "waiting for 1 of AE, IN"}; };
  EXPECT_EQ(get("/livez").status, 200U);
  const ApiResponse response = get("/readyz");
  EXPECT_EQ(response.status, 503U);
  EXPECT_EQ(response.body, "waiting for 1 of AE, IN\n");
  backend_.readiness = [] { return Readiness{true, "", {"the clock of AE is 60 min ahead"}}; };
  EXPECT_EQ(get("/readyz").status, 200U);
  EXPECT_EQ(get("/readyz").body, "ready\nthe clock of AE is 60 min ahead\n");
}

TEST_F(HttpHandlerTest, IndexPageListsEscapedNetworkNameAndEndpoints) {
  const ApiResponse response = get("/");
  EXPECT_EQ(response.status, 200U);
  EXPECT_EQ(response.content_type, "text/html; charset=utf-8");
  EXPECT_THAT(response.body, HasSubstr("diamonds &amp; &lt;friends&gt;"));
  EXPECT_THAT(response.body, testing::Not(HasSubstr("<friends>")));
  EXPECT_THAT(response.body, HasSubstr("600 entries in 6 blocks"));
  for (const char* path :
       {"/checkpoint", "/log-keys", "/log-policy", "/tile/", "/genesis", "/readyz", "/livez", "/metrics"}) {
    EXPECT_THAT(response.body, HasSubstr(path));
  }
}

TEST_F(HttpHandlerTest, IgnoresQueryStringOnStaticPaths) {
  EXPECT_EQ(get("/checkpoint?cache=7").body, "note, cosigned\n");
  EXPECT_EQ(get("/tile/0/000?x").status, 200U);
}

TEST_F(HttpHandlerTest, OtherPathsAreNotFound) {
  for (const char* target :
       {"/checkpoint/", "/Checkpoint", "/tile", "/favicon.ico", "/../etc/passwd", "//", "/genesis.json"}) {
    EXPECT_EQ(get(target).status, 404U) << target;
  }
}

/// A snapshot whose log reads fail with STORE_IO.
class BrokenSnapshot final : public storage::Snapshot {
 public:
  explicit BrokenSnapshot(std::shared_ptr<const storage::Snapshot> whole) : whole_(std::move(whole)) {}
  std::optional<std::string> get(std::string_view key) const override { return whole_->get(key); }
  storage::MapPagePtr page(const storage::MapPageId& id) const override { return whole_->page(id); }
  Digest state_root() const override { return whole_->state_root(); }
  const storage::Tip& tip() const override { return whole_->tip(); }
  std::vector<storage::StateItem> list(std::string_view, std::string_view, std::size_t) const override { return {}; }
  std::optional<std::set<std::string>> changed_since(Height, std::string_view, std::size_t) const override {
    return std::nullopt;
  }
  std::optional<storage::EnvelopeLocation> find_envelope(const Digest&) const override { return std::nullopt; }
  Result<std::vector<std::string>> leaves(LogIndex, std::size_t, std::size_t) const override { return broken(); }
  Result<Digest> log_node(unsigned, std::uint64_t) const override { return broken(); }
  Result<std::string> tile(unsigned, std::uint64_t, unsigned) const override { return broken(); }
  Result<std::string> entry_bundle(std::uint64_t, unsigned) const override { return broken(); }
  std::optional<std::string> record_leaf(Height) const override { return std::nullopt; }
  std::optional<Height> height_of(const Digest&) const override { return std::nullopt; }
  std::optional<std::string> epoch_link(Epoch) const override { return std::nullopt; }
  CompactRange log_range() const override { return {}; }

 private:
  static std::unexpected<Error> broken() { return fail(Reason::STORE_IO, "log", "the disk is gone"); }
  std::shared_ptr<const storage::Snapshot> whole_;
};

TEST_F(HttpHandlerTest, StoreErrorReturns500AndIsNotCached) {
  backend_.snapshot = [whole = backend_.snapshot] { return std::make_shared<const BrokenSnapshot>(whole()); };
  for (const char* target : {"/tile/0/000", "/tile/entries/000"}) {
    const ApiResponse response = get(target);
    EXPECT_EQ(response.status, 500U) << target;
    EXPECT_EQ(response.cache_control, "no-cache");
    EXPECT_THAT(response.body, HasSubstr("STORE_IO"));
  }
}

TEST_F(HttpHandlerTest, ServesTablesOnceTheyAreBuilt) {
  EXPECT_EQ(get("/v1/today").status, 503U);
  auto tables = tables::Database::open(backend_.tables().file, tables::Database::Mode::kWrite);
  ASSERT_TRUE(
      tables->run("CREATE TABLE tables (height INTEGER, clock TEXT);"
                  "INSERT INTO tables VALUES (12, '2007-01-31T00:00:00Z');"
                  "CREATE TABLE parcels (number TEXT, seals TEXT, weight_centicarats INTEGER);"
                  "INSERT INTO parcels VALUES ('BW-0000001', '<script>alert(1)</script>', 123456), ('B', '=1', 1)"));
  EXPECT_EQ(get("/v1/parcels?weight_centicarats=1").body,
            R"({"columns":["number","seals","weight_centicarats"],)"
            R"("rows":[{"number":"B","seals":"=1","weight_centicarats":1}],"more":false,"height":12,)"
            R"("time":"2007-01-31T00:00:00Z"})");
  EXPECT_THAT(get("/v1/parcels?format=csv").body, HasSubstr("\"'=1\""));
  const ApiResponse page = get("/v1/parcels?format=html&limit=1&seals.from=%22%3E%3Cb%3E");
  EXPECT_EQ(page.content_type, "text/html; charset=utf-8");
  for (const char* part : {"&lt;script&gt;alert(1)", "1,234.56", "2007-01-31T00:00:00Z", "&quot;&gt;&lt;b&gt;",
                           "offset=1", "/v1/trace?number=BW-0000001&amp;format=html"})
    EXPECT_THAT(page.body, HasSubstr(part));
  EXPECT_THAT(page.body, Not(HasSubstr("<script>")));
  EXPECT_THAT(page.body, Not(HasSubstr("<b>")));
  ASSERT_TRUE(
      tables->run("CREATE VIEW draws AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n "
                  "WHERE i < 200000) SELECT max(i) AS centicarats FROM n"));
  auto slow = std::async(std::launch::async, [this] { return get("/v1/draws").status; });
  do {
    EXPECT_EQ(get("/v1/parcels").status, 200U) << "a slow query does not block others";
  } while (slow.wait_for(std::chrono::seconds(0)) != std::future_status::ready);
  EXPECT_EQ(slow.get(), 200U);
  EXPECT_EQ(get("/v1/parcels?colour=blue").status, 400U);
  EXPECT_EQ(get("/v1/nothing").status, 404U);
  ASSERT_TRUE(tables->run("CREATE TABLE undeclared (number TEXT)"));
  EXPECT_EQ(get("/v1/undeclared").status, 404U) << "the access policy does not list it";
}

TEST_F(HttpHandlerTest, WaitForBlocksUntilTheTablesReachTheHeight) {
  auto tables = tables::Database::open(backend_.tables().file, tables::Database::Mode::kWrite);
  ASSERT_TRUE(
      tables->run("PRAGMA journal_mode = WAL; CREATE TABLE tables (height INTEGER, clock TEXT);"
                  "INSERT INTO tables VALUES (12, '2007-01-31T00:00:00Z')"));
  auto waits = std::async(std::launch::async, [this] { return get("/v1/tables?wait_for=13").body; });
  EXPECT_EQ(waits.wait_for(std::chrono::milliseconds(100)), std::future_status::timeout);
  ASSERT_TRUE(tables->run("UPDATE tables SET height = 13"));
  EXPECT_THAT(waits.get(), HasSubstr("\"height\":13"));
}

TEST_F(HttpHandlerTest, TheWaitHeaderWaitsForTheNewestFinalBlockButNeverFails) {
  const std::uint64_t newest = backend_.snapshot()->tip().height.value;
  ASSERT_GT(newest, 1U);
  const auto at = [](std::uint64_t height) { return HasSubstr("\"height\":" + std::to_string(height) + ","); };
  const auto get_waiting = [this](std::int64_t wait_ms) {
    return handle_request(backend_, {.target = "/v1/tables", .table_wait_ms = wait_ms}).body;
  };
  auto tables = tables::Database::open(backend_.tables().file, tables::Database::Mode::kWrite);
  ASSERT_TRUE(
      tables->run("PRAGMA journal_mode = WAL; CREATE TABLE tables (height INTEGER, clock TEXT);"
                  "INSERT INTO tables VALUES (1, '2007-01-31T00:00:00Z')"));
  EXPECT_THAT(get_waiting(0), at(1));
  EXPECT_THAT(get_waiting(30), at(1)) << "the tables did not catch up in time";

  auto waits = std::async(std::launch::async, get_waiting, kHttpWaitMs);
  EXPECT_EQ(waits.wait_for(std::chrono::milliseconds(100)), std::future_status::timeout);
  ASSERT_TRUE(tables->run("UPDATE tables SET height = " + std::to_string(newest)));
  EXPECT_THAT(waits.get(), at(newest));
}

TEST_F(HttpHandlerTest, ATradeDraftNeverReadsTablesThatLagBehind) {
  auto tables = tables::Database::open(backend_.tables().file, tables::Database::Mode::kWrite);
  ASSERT_TRUE(
      tables->run("PRAGMA journal_mode = WAL; CREATE TABLE tables (height INTEGER, clock TEXT);"
                  "INSERT INTO tables VALUES (1, '2007-01-31T00:00:00Z')"));
  const ApiResponse response = get("/v1/trade-draft?period=2007Q1");
  EXPECT_EQ(response.status, 503U);
  EXPECT_THAT(response.body, HasSubstr("the query tables are at block 1 "));
}

TEST_F(HttpHandlerTest, FailingQueryIsABadRequestAndNotARebuild) {
  auto tables = tables::Database::open(backend_.tables().file, tables::Database::Mode::kWrite);
  ASSERT_TRUE(
      tables->run("CREATE TABLE tables (height INTEGER, clock TEXT); INSERT INTO tables VALUES (1, '');"
                  "CREATE VIEW sums AS SELECT sum(9223372036854775807) AS cents FROM (SELECT 1 UNION ALL SELECT 2)"));
  const ApiResponse response = get("/v1/sums");
  EXPECT_EQ(response.status, 400U);
  EXPECT_THAT(response.body, HasSubstr(R"("refusal":{"reason":"BAD_REQUEST")"));
  EXPECT_THAT(response.body, HasSubstr("integer overflow"));
}

TEST_F(HttpHandlerTest, ClientChoosesTheStatusOfARefusal) {
  backend_.submit = [](const std::string& envelope) -> Result<v1::SubmitResponse> {
    v1::SubmitResponse response;
    response.set_outcome(envelope == "good" ? v1::OUTCOME_FINAL : v1::OUTCOME_REFUSED);
    return response;
  };
  const auto post = [this](const std::string& target, const std::string& envelope) {
    return handle_request(backend_, {.target = target, .is_post = true, .body = envelope}).status;
  };
  EXPECT_EQ(post("/v1/envelope", "bad"), 200U);
  EXPECT_EQ(post("/v1/envelope?refused=422", "bad"), 422U);
  EXPECT_EQ(post("/v1/envelope?refused=422", "good"), 200U);
  EXPECT_EQ(post("/v1/envelope?refused=500", "good"), 400U);
}

TEST_F(HttpHandlerTest, ReportsCorruptTablesToTheWriter) {
  std::vector<Reason> reported;
  backend_.report_table_error = [&](const Error& why) { reported.push_back(why.reason); };
  const auto write = [](const std::filesystem::path& file) { std::ofstream(file) << std::string(4'096, 'x'); };
  write(backend_.tables().file);
  EXPECT_EQ(get("/v1/today").status, 503U);
  EXPECT_EQ(reported, std::vector{Reason::STORE_CORRUPT});
  std::filesystem::remove(backend_.tables().file);
  ASSERT_TRUE(tables::Database::open(backend_.tables().file, tables::Database::Mode::kWrite)
                  ->run("CREATE TABLE notes (number); CREATE TABLE tables (height, clock);"
                        "INSERT INTO tables VALUES (1, '')"));
  write(backend_.refusals());
  EXPECT_EQ(get("/v1/notes").status, 503U);
  EXPECT_EQ(reported, (std::vector{Reason::STORE_CORRUPT, Reason::STORE_CORRUPT}));
  std::ofstream(backend_.refusals(), std::ios::trunc).close();
  EXPECT_EQ(get("/v1/notes").status, 200U) << "nothing was refused yet";
  EXPECT_EQ(get("/v1/nothing").status, 404U);
  EXPECT_EQ(reported.size(), 2U) << "an invalid query is not corruption";
}

}  // namespace
}  // namespace kimberlite::api
