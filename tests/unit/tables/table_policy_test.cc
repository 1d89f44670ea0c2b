// Tests that every table and column has an access declaration, and that anything undeclared is invisible.
#include "node/tables/table_policy.h"

#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/access/dollar_fields.h"
#include "node/tables/connection_pool.h"
#include "node/tables/csv.h"
#include "node/tables/fact_columns.h"
#include "node/tables/refusals.h"
#include "node/tables/row_filter.h"
#include "node/tables/schema_objects.h"
#include "node/tables/schema_tables.h"
#include "tests/unit/tables/handmade_tables.h"

namespace kimberlite::tables {
namespace {

using access::AccessScope;
using access::Reader;

class TablePolicyTest : public HandmadeTablesTest {
 protected:
  TablePolicyTest() : HandmadeTablesTest("2008-07-01T00:00:00Z") {
    run("INSERT INTO certificates (key, number, state, exporter, importer, exporter_trader, issued, "
        "weight_centicarats, value_cents) "
        "VALUES ('BW-0000001', 'BW-0000001', 'issued', 'BW', 'EC', 'T', '2007-01-01', 100, 1000)");
  }

  /// Returns the result of a query as CSV, or the error, as a node would serve it to `reader`.
  std::string query_as(const Reader& reader, const std::string& target) {
    const ConnectionPool::Lease database = pool_.borrow(folder_.path() / "tables.sqlite", {}, reader).value();
    auto rows = open_rows_as(*database, reader, parse_query(target).value());
    return rows ? to_csv(rows->page().value()) : rows.error().to_string();
  }

  ConnectionPool pool_;
  const std::vector<Reader> readers_{{AccessScope::kEverything},
                                     {AccessScope::kWithoutDollars, "WDC"},
                                     {AccessScope::kOwnParcels, "BW", "T"},
                                     {AccessScope::kOwnApplication, "KE"},
                                     {}};
};

TEST_F(TablePolicyTest, DeclaresExactlyTheExistingTablesAndColumns) {
  ASSERT_TRUE(Refusals::open(folder_.path() / "refusals.sqlite"));
  std::set<std::string> existing;
  const auto add_columns = [&](const std::string& table, const std::string& condition) {
    existing.insert(table);
    const QueryResult result = run_query(*database_, parse_query(table + condition).value()).value();
    for (const std::string& column : result.columns) existing.insert(table + "." + column);
  };
  for (const SchemaObject& object : expected_schema()) {
    if (object.kind != "table" && object.kind != "view") continue;
    existing.insert(object.name);
    if (object.kind == "view" && !Visibility::of_file_owner().has_table(object.name)) continue;
    const Statement select = database_->prepare("SELECT * FROM \"" + object.name + "\"").value();
    for (int column = 0; column < select.columns(); ++column)
      if (!is_fact_column(object.name, select.name(column))) existing.insert(object.name + "." + select.name(column));
  }
  add_columns("check", "?number=BW-0000001");
  for (const char* table : {"trace", "shares", "mining_trace", "custody_links", "custody_corrections"})
    add_columns(table, "?number=BW-0000001");
  for (const char* table : {"search", "lookup"}) add_columns(table, "?text=1");
  for (const char* table : {"origin_flows", "holdings"}) add_columns(table, "?origin=BW");
  ASSERT_TRUE(add_refusals(*database_, folder_.path() / "refusals.sqlite"));
  for (const char* table : {"refusals", "refusals_odd", "refusals_a24"}) add_columns(table, "");

  std::set<std::string> declared;
  for (const auto policies : {record_table_policies(), event_table_policies(), view_policies()})
    for (const TablePolicy& policy : policies) {
      const std::string table(policy.name);
      declared.insert(table);
      const std::string columns = std::string(policy.columns) + " " + std::string(policy.dollar_columns);
      for (const auto column : absl::StrSplit(columns, ' ', absl::SkipEmpty()))
        EXPECT_TRUE(declared.insert(table + "." + std::string(column)).second) << table << " repeats " << column;
    }
  for (const std::string& name : existing)
    EXPECT_TRUE(declared.contains(name)) << name << " is invisible: declare it in node/tables/policy_*.cc";
  for (const std::string& name : declared) EXPECT_TRUE(existing.contains(name)) << name << " does not exist";
}

TEST_F(TablePolicyTest, HidesUndeclaredTablesAndViews) {
  run("CREATE TABLE event_secret AS SELECT 'hidden' AS text; CREATE VIEW secret AS SELECT * FROM event_secret");
  for (const Reader& reader : readers_) {
    for (const char* table : {"event_secret", "secret", "odd_prices", "duty_renew_key", "reader"})
      EXPECT_THAT(query_as(reader, table), testing::ContainsRegex("NOT_FOUND|NOT_A_PARTICIPANT")) << table;
    for (const char* target : {"", "misspelled"}) EXPECT_FALSE(query_as(reader, target).contains("secret")) << target;
  }
}

TEST_F(TablePolicyTest, OnlyReadersOfKeysCanSelectAnOffice) {
  run("UPDATE certificates SET expiry_date = '2008-08-01';"
      "INSERT INTO keys (key, kind, party, holder, exporting, importing) VALUES ('ab', 'body', 'BW', 'BW-PORT', 1, 0)");
  for (const Reader& reader : readers_) {
    const bool reads_keys = may_query(reader, {.table = "keys"}).has_value();
    const std::string result = query_as(reader, "today?office=BW-PORT");
    EXPECT_EQ(result.contains("BW,to ship,BW-0000001"), reads_keys) << result;
    EXPECT_EQ(result.contains("BAD_REQUEST") || result.contains("NOT_A_PARTICIPANT"), !reads_keys) << result;
  }
  EXPECT_THAT(query_as(readers_.front(), "today?office=BW-PORT&sums=duty"), testing::HasSubstr("to ship,1"));
  EXPECT_THAT(query_as(readers_.front(), "today?office=BW-PROT"), testing::HasSubstr("is not an office"));
}

TEST_F(TablePolicyTest, HidesUndeclaredColumns) {
  for (const std::string table : {"certificates", "network"})
    run("ALTER TABLE " + table + " ADD COLUMN secret_centicarats DEFAULT 424242");
  run("DROP VIEW parcels; CREATE VIEW parcels AS SELECT *, NULL AS seals, NULL AS origins FROM certificates");
  for (const Reader& reader : readers_) {
    for (const char* target :
         {"", "certificates", "certificates?sums=", "network", "parcels", "search?text=BW-0000001"})
      EXPECT_THAT(query_as(reader, target), testing::Not(testing::ContainsRegex("secret|424242"))) << target;
    for (const char* target : {"secret_centicarats=424242", "order=secret_centicarats", "sums=secret_centicarats"})
      EXPECT_THAT(query_as(reader, std::string("network?") + target), testing::HasSubstr("has no column")) << target;
  }
  EXPECT_THAT(query_as({AccessScope::kOwnParcels, "BW", "T"}, "search?text=BW-0000001"),
              testing::HasSubstr("issued,BW"));
}

/// Adds a review of GH in every state, and recommendations. Everything that must not be public contains "SECRET".
constexpr const char* kReviewRecords = R"(
INSERT INTO participants (key, code, name) VALUES ('GH', 'GH', 'Ghana');
WITH r(id, kind, state) AS (VALUES
  ('V-INVITED', 'visit', 'invited'), ('V-REPORTED', 'visit', 'reported'), ('M-PUBLISHED', 'mission', 'published'),
  ('SECRET-1', 'visit', 'unconfirmed'), ('SECRET-2', 'visit', 'declined'), ('SECRET-3', 'mission', 'called'),
  ('SECRET-4', 'mission', 'declined'), ('SECRET-5', 'monitoring', 'team_named'), ('SECRET-6', 'experts', 'reported'))
INSERT INTO reviews (key, id, participant, kind, state, indication, cause, terms)
SELECT id, id, 'GH', kind, state, 'SECRET', 'SECRET', 'SECRET' FROM r;
INSERT INTO reviews_findings (key, entry, text) SELECT key, 0, 'SECRET' FROM reviews;
WITH r(id, review) AS (VALUES
  ('R-OF-REVIEW', 'M-PUBLISHED'), ('R-OF-MEETING', 'SECRET occasion'), ('R-TOO-EARLY', 'V-REPORTED'),
  ('SECRET-7', 'V-REPORTED'), ('SECRET-8', 'SECRET occasion'))
INSERT INTO recommendations (key, id, review, text, owner, state) SELECT id, id, review, 'SECRET', 'GH', 'done' FROM r;
INSERT INTO recommendations_progress (key, entry, text, at) SELECT key, 0, 'SECRET', '2008-01-02' FROM recommendations;
INSERT INTO meetings (key, id) VALUES ('PLENARY', 'PLENARY');
INSERT INTO meetings_stock (key, entry, recommendation) VALUES ('PLENARY', 0, 'R-OF-MEETING'), ('PLENARY', 1, 'R-TOO-EARLY');
)";

TEST_F(TablePolicyTest, EveryReaderSeesThePublishedPartsOfPeerReview) {
  run(kReviewRecords);
  for (const Reader& reader : readers_) {
    EXPECT_THAT(query_as(reader, "public_reviews?sums=id&order=id"),
                testing::MatchesRegex("id,rows\\s+M-PUBLISHED,1\\s+V-INVITED,1\\s+V-REPORTED,1\\s+"));
    EXPECT_THAT(query_as(reader, "public_recommendations?order=id"),
                testing::MatchesRegex("[a-z_,]+\\s+R-OF-MEETING,,PLENARY,GH,done,,2008-01-02\\s+"
                                      "R-OF-REVIEW,M-PUBLISHED,,GH,done,,2008-01-02\\s+"));
    EXPECT_THAT(query_as(reader, "visits"), testing::HasSubstr("GH,Ghana"));
  }
}

TEST_F(TablePolicyTest, NoPublicTableDisclosesTheRestOfPeerReviewOrAShipment) {
  run(kReviewRecords);
  const auto confidential = testing::ContainsRegex("SECRET|BW-0000001");
  for (const char* table : {"reviews", "recommendations", "certificates"})
    EXPECT_THAT(query_as(readers_.front(), table), confidential) << "members read " << table;
  for (const SchemaObject& object : expected_schema())
    if (may_query({}, {.table = object.name})) EXPECT_THAT(query_as({}, object.name), testing::Not(confidential));
  for (const Reader& reader : {readers_[2], readers_[3], readers_[4]})
    EXPECT_FALSE(may_query(reader, {.table = "latest_totals"})) << "live totals would disclose single shipments";
}

TEST_F(TablePolicyTest, AnAdministratorReadsOnlyKeysBeyondThePublicTables) {
  run(kReviewRecords);
  run("UPDATE certificates SET expiry_date = '2008-08-01';"
      "INSERT INTO documents (key, party, audience) VALUES ('BW-SECRET', 'BW', 'members');"
      "INSERT INTO keys (key, public_key, kind, party, holder, exporting) VALUES ('a', 'a', 'body', 'BW', 'PORT', 1),"
      "  ('b', 'b', 'trader', 'BW', 'SECRET', 0), ('c', 'c', 'body', 'EC', 'SECRET', 0)");
  const Reader administrator{AccessScope::kOwnKeys, "BW"};
  for (const SchemaObject& object : expected_schema())
    EXPECT_THAT(query_as(administrator, object.name), testing::Not(testing::ContainsRegex("SECRET|BW-0000001")))
        << object.name;
  for (const char* table : {"keys", "key_status", "last_signatures"})
    EXPECT_THAT(query_as(administrator, table), testing::HasSubstr("PORT"));
  EXPECT_THAT(query_as(administrator, "today?office=PORT"), testing::HasSubstr("BAD_REQUEST"));
}

// The same records are served as tables and as protobuf messages, and both ways must hide the same data.
TEST(TablePolicies, AgreeWithTheAccessRulesForRecords) {
  const Visibility observer(AccessScope::kWithoutDollars);
  for (const RecordKind& kind : record_kinds())
    for (const MessageTable& table : record_tables(kind)) {
      // Each document has its own audience. documents_test.cc compares the two ways row by row.
      const bool has_public_rows = kind.option->open() || kind.prefix == "document/";
      EXPECT_EQ(may_query({}, {.table = table.name}).has_value(), has_public_rows) << table.name;
      for (const Column& column : table.columns)
        EXPECT_EQ(observer.column_access(table.name, column.name) == ColumnAccess::kMasked,
                  access::is_dollar_field(*column.path.back()))
            << table.name << "." << column.name << ": see node/access/dollar_fields.cc";
    }
}

/// Expects every field in cents to be declared as a dollar field, including fields of nested lists, which have no
/// column.
void expect_cents_declared(const google::protobuf::Descriptor& type) {
  for (int index = 0; index < type.field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *type.field(index);
    if (field.name().ends_with("cents")) EXPECT_TRUE(access::is_dollar_field(field)) << field.full_name();
    if (field.message_type() != nullptr) expect_cents_declared(*field.message_type());
  }
}

TEST(TablePolicies, DeclareEveryAmountInCentsAsDollars) {
  for (const RecordKind& kind : record_kinds()) expect_cents_declared(*kind.type);
  for (const auto policies : {record_table_policies(), event_table_policies(), view_policies()})
    for (const TablePolicy& policy : policies) {
      // These two views withhold the totals that would disclose a price.
      if (policy.name == "dollars" || policy.name == "published") continue;
      EXPECT_FALSE(policy.columns.contains("cents")) << policy.name;
    }
}

// The row filter skips members, and derives views only for traders and observers.
TEST(TablePolicies, UseOnlyRulesThatTheRowFilterEnforces) {
  using enum RowRule::Kind;
  for (const auto policies : {record_table_policies(), event_table_policies(), view_policies()})
    for (const TablePolicy& policy : policies) {
      EXPECT_THAT(policy.audience.member.kind, testing::AnyOf(kDenied, kUnfiltered)) << policy.name;
      EXPECT_THAT(policy.audience.anonymous.kind, testing::AnyOf(kDenied, kUnfiltered, kWhere, kSubstitute))
          << policy.name;
      EXPECT_THAT(policy.audience.administrator.kind, testing::AnyOf(kDenied, kUnfiltered, kWhere, kSubstitute))
          << policy.name;
      EXPECT_THAT(policy.audience.applicant.kind, testing::AnyOf(kDenied, kUnfiltered, kWhere, kSubstitute))
          << policy.name;
    }
}

}  // namespace
}  // namespace kimberlite::tables
