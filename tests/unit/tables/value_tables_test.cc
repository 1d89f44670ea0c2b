// Tests how confidential values get into the tables, and which readers get them out again.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/ledger/genesis_state.h"
#include "node/prepare/encryption.h"
#include "node/tables/connection_pool.h"
#include "node/tables/csv.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/refusals.h"
#include "node/tables/row_filter.h"
#include "proto/confidential/prices.h"
#include "tests/unit/confidential/signed_corrections.h"
#include "tests/unit/tables/empty_tables.h"
#include "tests/world/confidential.h"
#include "tests/world/genesis.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

class ValueTablesTest : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;
  using Path = std::filesystem::path;
  using Results = std::map<std::string, std::string>;

  /// BW-0000001 is corrected, received at another value and supplemented. BW-0000002 belongs to another trader, and is
  /// amended under version 5, but not received. ZA-0000001 concerns neither BW nor IN.
  ValueTablesTest() {
    world_.applied = [this](const EnvelopePtr& envelope, const StateChanges& changes) {
      blocks_.push_back({Height{blocks_.size() + 1},
                         world_.now(),
                         LogIndex{2 * blocks_.size()},
                         {envelope},
                         std::make_shared<const StateChanges>(changes)});
    };
    world_.advance_days(10);
    sign("BW", issue("BW-0000001", "IN", 11'111'101), ship("BW-0000001"));
    sign("IN", hold("BW-0000001"));
    sign("BW", correct("BW-0000001", kWeight, 11'111'102));
    sign("IN", with(confirm("BW-0000001", "IN", kWeight / 2), {{"value_cents", 11'111'103}, {"cause", "TEST"}}),
         with(supplement("BW-0000001", 100), {{"id", "S-1"}, {"value_cents", 1'000}}));
    sign("BW", with(issue("BW-0000002", "EC", 22'222'202), {{"exporter_trader", "BW-TRADER-02"}}), ship("BW-0000002"));
    sign("ZA", issue("ZA-0000001", "EC", 33'333'303), ship("ZA-0000001"));
    accept(world_, root("EC"), R"({"action":"rules.begin","number":5})");
    world_.advance_days(1);
    sign("BW", amend_certificate(world_, "BW-0000002", {{"parcels", 3}}));
  }

  static v1::Genesis confidential_genesis() {
    v1::Genesis genesis = small_genesis();
    make_confidential(genesis);
    genesis.set_rules(4);
    return genesis;
  }

  v1::CertificateIssue issue(const std::string& number, const std::string& importer, std::int64_t cents) {
    return production(world_.today(), number, importer, kWeight, cents);
  }
  template <typename... Events>
  void sign(const std::string& party, const Events&... events) {
    accept(world_, office_key(party), events...);
  }

  /// Writes a file as a running node does, which it reopens before each block.
  Path written_with(const Keyring& keyring) {
    Path file = new_file();
    write_empty_tables(file, world_chain_id());
    const auto open = [&] {
      LedgerTables tables = LedgerTables::open(file, world_chain_id()).value();
      if (!keyring.empty()) tables.use_keyring(std::make_shared<const Keyring>(keyring));
      return tables;
    };
    EXPECT_TRUE(open().add_genesis(ledger::genesis_state(document_of(genesis_)), kGenesisTime));
    EXPECT_TRUE(open().add({blocks_.begin(), blocks_.end() - 1}));
    EXPECT_TRUE(open().add({blocks_.back()}));
    return file;
  }
  Path written_by(const Lines& participants) { return written_with(keyring_of(participants, world_chain_id())); }

  /// Writes a file as an audit or a rebuild does: all events first, and then the final records.
  Path rebuilt_by(const Lines& participants) {
    Path file = new_file();
    LedgerTables tables = LedgerTables::create_for_bulk_load(file, world_chain_id()).value();
    tables.use_keyring(std::make_shared<const Keyring>(keyring_of(participants, world_chain_id())));
    EXPECT_TRUE(tables.add_genesis(ledger::genesis_state(document_of(genesis_)), kGenesisTime));
    std::vector<TableBlock> blocks = blocks_;
    StateChanges records = world_.state().records();
    EXPECT_TRUE(tables.catch_up([&] { return std::exchange(blocks, {}); }, [&] { return std::exchange(records, {}); },
                                LedgerTables::Records::kAll));
    EXPECT_TRUE(tables.close());
    return file;
  }

  /// Returns a keyring with the seeds of one certificate of BW, and no key.
  Keyring seeds_of(const std::string& number) {
    const Keyring keys = keyring_of({"BW"}, world_chain_id());
    const v1::CertificateRecord certificate = world_.state().certificate(number);
    Keyring seeds(world_chain_id());
    for (const v1::ConfidentialValue* value : values_of(certificate))
      seeds.add_seed(value->commitment(), keys.open(*value).value().seed);
    return seeds;
  }

  static Lines rows(const Path& file, const std::string& query) {
    Database database = Database::open(file, Database::Mode::kRead).value();
    Statement statement = database.prepare(query).value();
    Lines all;
    while (statement.step().value()) {
      std::string& row = all.emplace_back();
      for (int column = 0; column < statement.columns(); ++column)
        row.append(column == 0 ? "" : " ").append(statement.is_null(column) ? "NULL" : statement.text(column));
    }
    return all;
  }

  /// Returns the result of a query as CSV, or the error, as a node with these files serves it to `reader`.
  std::string served(const Path& file, const Path& opened, const access::Reader& reader, const std::string& target) {
    const ConnectionPool::Lease database = pool_.borrow(file, refusals_, reader, opened).value();
    return served(*database, reader, target);
  }
  static std::string served(Database& database, const access::Reader& reader, const std::string& target) {
    auto found = open_rows_as(database, reader, parse_query(target).value());
    return found ? to_csv(found->page().value()) : found.error().to_string();
  }

  /// Returns a query for every declared table and view, and queries that test a guess.
  static Lines all_targets() {
    Lines targets{"", "search?text=BW-0000002", "trace?number=BW-0000002", "shares?number=BW-0000002"};
    for (const std::string table : {"certificates", "parcels", "exports", "event_cert_issue", "certificates_values"})
      for (const char* query : {"?value_cents=22222202", "?value_cents.from=20000000", "?order=-value_cents", "?sums="})
        targets.push_back(table + query);
    for (const auto policies : {record_table_policies(), event_table_policies(), view_policies()})
      for (const TablePolicy& policy : policies) targets.emplace_back(policy.name);
    return targets;
  }

  Results everything_served(const Path& file, const Path& opened, const access::Reader& reader) {
    const ConnectionPool::Lease database = pool_.borrow(file, refusals_, reader, opened).value();
    Results results;
    for (const std::string& target : all_targets()) results[target] = served(*database, reader, target);
    return results;
  }

  static void expect_same_results(const Results& found, const Results& expected) {
    for (const auto& [target, result] : expected) EXPECT_EQ(found.at(target), result) << target;
  }

  Path new_file() { return folder_.path() / (std::to_string(++files_) + ".sqlite"); }

  static constexpr const char* kPrices =
      "SELECT key, c.value_cents, h.value_cents, received_value_cents FROM certificates c JOIN certificates_hs h "
      "USING (key) ORDER BY key";
  static constexpr const char* kEventPrices =
      "SELECT value_cents FROM (SELECT log_index, value_cents FROM event_cert_issue "
      "UNION ALL SELECT log_index, value_cents FROM event_cert_correct_hs "
      "UNION ALL SELECT log_index, value_cents FROM event_receipt_confirm "
      "UNION ALL SELECT log_index, value_cents FROM event_receipt_supplement) ORDER BY log_index";
  static constexpr const char* kInvalid =
      "SELECT key, role, invalid_for FROM certificates_values WHERE invalid_for IS NOT NULL";

  const v1::Genesis genesis_ = confidential_genesis();
  World world_{genesis_};
  std::vector<TableBlock> blocks_;
  TemporaryFolder folder_;
  const Path refusals_ = folder_.path() / "refusals.sqlite";
  int files_ = 0;
  ConnectionPool pool_;
};

TEST_F(ValueTablesTest, EachSideSeesItsOwnValuesAndNullForTheOthers) {
  for (const Path& file : {written_by({"IN"}), rebuilt_by({"IN"})}) {
    EXPECT_EQ(rows(file, kPrices),
              (Lines{"BW-0000001 11111102 11111102 11112103", "BW-0000002 NULL NULL 0", "ZA-0000001 NULL NULL 0"}));
    EXPECT_EQ(rows(file, kEventPrices), (Lines{"11111101", "11111102", "11111103", "1000", "NULL", "NULL"}));
    EXPECT_EQ(rows(file, "SELECT role, value_cents, exporter_serial FROM certificates_values WHERE key = 'BW-0000001'"),
              (Lines{"declared 11111102 1", "received 11111103 1", "received 1000 1", "earlier 11111101 1"}));
    EXPECT_EQ(rows(file, kInvalid), Lines{});
  }
  EXPECT_EQ(rows(rebuilt_by({"BW"}), kEventPrices),
            (Lines{"11111101", "11111102", "11111103", "1000", "22222202", "NULL"}));
}

TEST_F(ValueTablesTest, ANewImporterSeesOnlyThePriceAfterTheRedirect) {
  sign("BW", amend_certificate(world_, "BW-0000002",
                               {{"importer", "IN"}, {"importer_trader", default_trader("IN")}, {"value_cents", 44}}));
  constexpr const char* kCorrected = "SELECT before_value_cents, after_value_cents FROM corrections ORDER BY key";
  for (const Path& file : {written_by({"IN"}), rebuilt_by({"IN"})}) {
    EXPECT_EQ(rows(file, kCorrected), (Lines{"NULL NULL", "NULL 44"}));
    EXPECT_EQ(rows(file, "SELECT value_cents FROM event_correct_certificate"), (Lines{"NULL", "44"}));
  }
  EXPECT_EQ(rows(rebuilt_by({"EC"}), kCorrected), (Lines{"22222202 22222202", "22222202 NULL"}));
}

TEST_F(ValueTablesTest, WithoutKeysEveryPriceIsNull) {
  sign("EC", incident("BW-0000009"));
  accept(world_, trader("EC"), acknowledge("ZA-0000001"));
  const Path file = written_by({});
  EXPECT_EQ(rows(file, kPrices).front(), "BW-0000001 NULL NULL NULL");
  EXPECT_EQ(rows(file, kEventPrices), Lines(6, "NULL"));
  EXPECT_EQ(rows(file,
                 "SELECT value_cents FROM incidents_reports UNION ALL SELECT value_cents FROM event_incident_report "
                 "UNION ALL SELECT value_cents FROM event_receipt_acknowledge UNION ALL SELECT "
                 "acknowledgement_value_cents FROM certificates WHERE acknowledgement_at IS NOT NULL"),
            Lines(4, "NULL"));
}

TEST_F(ValueTablesTest, ATableThatIsRefilledAloneHasNullToo) {
  const Path file = new_file();
  const auto open = [&] { return LedgerTables::open(file, world_chain_id(), {"event_cert_issue"}).value(); };
  ASSERT_TRUE(open().add_genesis(ledger::genesis_state(document_of(genesis_)), kGenesisTime));
  ASSERT_TRUE(open().add(blocks_));
  EXPECT_EQ(rows(file, "SELECT value_cents FROM event_cert_issue"), Lines(3, "NULL"));
}

TEST_F(ValueTablesTest, SeedsOpenOnlyTheirValues) {
  const Path file = written_with(seeds_of("BW-0000002"));
  EXPECT_EQ(rows(file, "SELECT key, value_cents FROM certificates WHERE value_cents IS NOT NULL"),
            Lines{"BW-0000002 22222202"});
  EXPECT_EQ(rows(file, kEventPrices), (Lines{"NULL", "NULL", "NULL", "NULL", "22222202", "NULL"}));
}

TEST_F(ValueTablesTest, TellsAnInvalidValueFromAMissingKey) {
  accept(world_, root("IN"), register_viewing_key("IN", 2));
  const Digest chain_id = world_chain_id();
  v1::Event event = prepare::encrypt_prices({world_.state(), world_.now(), chain_id.view(), "ZA", {}},
                                            event_of(issue("ZA-0000002", "IN", 44'444'404)))
                        .value()
                        .event;
  event.mutable_certificate_issue()->mutable_encrypted_value()->mutable_amounts()->front() ^= 1;
  sign("ZA", event, issue("ZA-0000003", "IN", 55'555'505));

  const std::string new_prices = "SELECT value_cents FROM certificates WHERE key > 'ZA-0000001'";
  for (const Path& file : {written_by({"IN"}), rebuilt_by({"IN"})}) {
    EXPECT_EQ(rows(file, "SELECT * FROM held_viewing_keys"), (Lines{"IN 1", "IN 2"}));
    EXPECT_EQ(rows(file, kInvalid), Lines{"ZA-0000002 declared IN"});
    EXPECT_EQ(rows(file, new_prices), (Lines{"NULL", "55555505"}));
  }
  Keyring first_key(chain_id);
  first_key.add_key(viewing_key_of("IN", 1));
  const Path file = written_with(first_key);
  EXPECT_EQ(rows(file, kInvalid), Lines{});
  EXPECT_EQ(rows(file, new_prices), (Lines{"NULL", "NULL"}));
}

TEST_F(ValueTablesTest, ASuccessorOpensTheNewValuesOfAMergedParticipant) {
  sign("ZA", issue("ZA-0000002", "AE", 44'444'404), ship("ZA-0000002"));
  sign("AE", hold("ZA-0000002"));
  for (const char* party : {"AE", "IN", "EC"})
    accept(world_, root(party), R"({"action":"participant.merge","code":"AE","into":"IN"})");
  accept_signed(world_, "ZA", correct("ZA-0000002", kWeight, 44'444'405));
  const Path file = written_by({"IN"});
  EXPECT_EQ(rows(file, kPrices).back(), "ZA-0000002 44444405 44444405 0");
  EXPECT_EQ(rows(file, kEventPrices).back(), "44444405");
}

TEST_F(ValueTablesTest, DollarsThatAreHeldBackAreNull) {
  world_.advance_days(100);
  accept(world_, root("BW"),
         R"({"action":"stats.trade","period":"2007Q1","exports":{"certs":2,"carats":"20000.00"},"imports":{}})");
  EXPECT_EQ(rows(written_by({"BW"}),
                 "SELECT exported_value_cents, imported_value_cents FROM statistics UNION ALL "
                 "SELECT exports_value_cents, imports_value_cents FROM event_stats_trade"),
            Lines(2, "NULL 0"));
}

TEST_F(ValueTablesTest, ASumOverAnUnknownPriceIsNull) {
  const Path file = written_by({"BW"});
  const auto totals = [&](const std::string& target, const std::string& column) {
    Database database = Database::open(file, Database::Mode::kRead).value();
    const QueryResult result = run_query(database, parse_query(target).value()).value();
    const auto place = std::ranges::find(result.columns, column) - result.columns.begin();
    Lines cells;
    for (const auto& row : result.rows) cells.push_back(row.at(place).is_null ? "NULL" : row.at(place).text);
    return cells;
  };
  EXPECT_EQ(totals("certificates?sums=", "value_cents"), Lines{"NULL"});
  EXPECT_EQ(totals("parcels?sums=exporter", "value_cents"), (Lines{"33333304", "NULL"}));
  EXPECT_EQ(totals("parcels?sums=", "received_value_cents"), Lines{"11112103"}) << "only one has been received";
}

TEST_F(ValueTablesTest, OtherReadersSeeWhatANodeWithoutKeysShows) {
  using enum access::AccessScope;
  const Path file = written_by({});
  const Path opened = written_by({"BW"});
  const access::Reader own_office{.scope = kEverything, .participant = "BW", .is_local = true};
  const std::map<std::string, access::Reader> readers{
      {"another government", {.scope = kEverything, .participant = "IN"}},
      {"an anonymous reader of a public log", {.scope = kEverything}},
      {"a proxy", {.scope = kEverything, .participant = "BW", .is_local = true, .is_relayed = true}},
      {"an observer", {.scope = kEverything, .participant = "WDC", .is_observer = true}},
      {"a trader of the importer", {.scope = kOwnParcels, .participant = "IN", .trader = default_trader("IN")}},
      {"an applicant", {.scope = kOwnApplication, .participant = "KE"}},
      {"an anonymous client", {}}};
  for (const auto& [name, reader] : readers) {
    SCOPED_TRACE(name);
    // This leaves a connection to the decrypted values in the pool.
    ASSERT_THAT(served(file, opened, own_office, "parcels"), testing::HasSubstr("22222202"));
    for (const std::string& target : all_targets()) {
      const std::string result = served(file, opened, reader, target);
      EXPECT_EQ(result, served(file, {}, reader, target)) << target;
      EXPECT_FALSE(result.contains("1111110") || result.contains("22222202")) << target << ": " << result;
    }
  }
}

TEST_F(ValueTablesTest, ALocalTraderGetsOnlyThePricesOfItsOwnCertificates) {
  const Path file = written_by({});
  const Path opened = written_by({"BW"});
  const Path only_own = written_with(seeds_of("BW-0000001"));
  ASSERT_TRUE(Refusals::open(refusals_));
  for (const access::AccessScope scope : {access::AccessScope::kOwnParcels, access::AccessScope::kEverything}) {
    const access::Reader reader{
        .scope = scope, .participant = "BW", .trader = default_trader("BW"), .is_local_trader = true};
    const Results results = everything_served(file, opened, reader);
    for (const char* table : {"certificates", "certificates_hs", "parcels", "exports", "history", "event_cert_correct"})
      EXPECT_THAT(results.at(table), testing::HasSubstr("11111102")) << table;
    EXPECT_THAT(served(file, opened, reader, "search?text=BW-0000001"), testing::HasSubstr("11111102"))
        << "the connection is reused";
    EXPECT_EQ(results.at("parcels").contains("BW-0000002"), scope == access::AccessScope::kEverything);
    expect_same_results(results, everything_served(file, only_own, reader));
  }
}

TEST_F(ValueTablesTest, ObserversDoNotSeeRefusals) {
  const Path file = written_by({});
  Refusals refusals = Refusals::open(refusals_).value();
  ASSERT_TRUE(refusals.add({{blocks_.front().envelopes.front(), 0, Reason::DUPLICATE_NUMBER, world_.now()}}));
  access::Reader reader{.scope = access::AccessScope::kEverything};
  EXPECT_THAT(served(file, {}, reader, "refusals"), testing::HasSubstr("DUPLICATE_NUMBER"));
  reader.is_observer = true;
  for (const char* table : {"refusals", "refusals_odd", "refusals_a24"})
    EXPECT_THAT(served(file, {}, reader, table), testing::HasSubstr("NOT_FOUND")) << table;
}

}  // namespace
}  // namespace kimberlite::tables
