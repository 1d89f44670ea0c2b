// Tests that batched rows reach their tables whole, whichever way the batches divide them.
#include "node/tables/writing/message_writer.h"

#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::tables {
namespace {

class MessageWriterTest : public testing::Test {
 protected:
  MessageWriterTest() {
    EXPECT_TRUE(RowBatch::enable(database_));
    for (const MessageTable& table : shapes_) EXPECT_TRUE(database_.run(create_statement(table)));
  }

  void add(std::size_t number, std::size_t seals, const std::string& seal = "seal") {
    v1::CertificateRecord record;
    record.set_number(std::to_string(number));
    for (std::size_t index = 0; index < seals; ++index) record.add_seals(seal);
    EXPECT_TRUE(writer_.add_record(database_, record.number(), record, ZeroPrice::kZero));
  }
  std::string value_of(const std::string& query) {
    Statement statement = database_.prepare(query).value();
    EXPECT_TRUE(statement.step());
    return statement.text(0);
  }

  Database database_ = Database::open(":memory:", Database::Mode::kWrite).value();
  std::vector<MessageTable> shapes_ = tables_of(*v1::CertificateRecord::descriptor(), "c", {"key"});
  MessageWriter writer_{shapes_};
};

TEST_F(MessageWriterTest, ReplacesRecordsAndShortensTheirListsAcrossBatches) {
  constexpr std::size_t kRecords = 2 * kBatchRowsMax + 44;
  for (std::size_t number = 0; number < kRecords; ++number) add(number, 3);
  ASSERT_TRUE(writer_.flush(database_));
  for (std::size_t number = 0; number < kRecords; ++number) add(number, number % 5);
  ASSERT_TRUE(writer_.flush(database_));
  EXPECT_EQ(value_of("SELECT count(*) FROM c WHERE key = number AND (SELECT count(*) FROM c_seals s "
                     "WHERE s.key = c.key) = CAST(key AS INTEGER) % 5"),
            std::to_string(kRecords));
}

TEST_F(MessageWriterTest, KeepsTextExactlyAndStoresAnUnsetFieldAsNull) {
  const std::string text("'); DROP TABLE c; --\0\xc3\xa9", 23);
  add(1, 1, text);
  add(2, 1, "");
  ASSERT_TRUE(writer_.flush(database_));
  EXPECT_EQ(value_of("SELECT value FROM c_seals WHERE key = '1'"), text);
  EXPECT_EQ(value_of("SELECT typeof(value) FROM c_seals WHERE key = '2'"), "text");
  EXPECT_EQ(value_of("SELECT typeof(exporter) FROM c"), "null");
}

TEST_F(MessageWriterTest, SetsOnlyTheColumnsThatChange) {
  ASSERT_TRUE(database_.run("CREATE TABLE updates (name)"));
  for (const char* name : {"exporter", "importer", "parcels"})
    ASSERT_TRUE(database_.run(absl::StrCat("CREATE TRIGGER of_", name, " AFTER UPDATE OF ", name,
                                           " ON c BEGIN INSERT INTO updates VALUES ('", name, "'); END")));
  v1::CertificateRecord record;
  const auto updates_after_writing = [&] {
    EXPECT_TRUE(database_.run("DELETE FROM updates"));
    EXPECT_TRUE(writer_.add_record(database_, "1", record, ZeroPrice::kZero));
    EXPECT_TRUE(writer_.flush(database_));
    return value_of("SELECT group_concat(name) FROM (SELECT name FROM updates ORDER BY name)");
  };
  record.set_exporter("BW");
  record.set_importer("IN");
  EXPECT_EQ(updates_after_writing(), "");
  EXPECT_EQ(updates_after_writing(), "");
  record.clear_importer();
  record.set_parcels(2);
  EXPECT_EQ(updates_after_writing(), "importer,parcels");
  EXPECT_EQ(value_of("SELECT json_array(exporter, importer, parcels) FROM c"), R"(["BW",null,2])");
}

TEST_F(MessageWriterTest, DiscardedRowsAreNeverWritten) {
  add(1, 2);
  writer_.discard();
  add(2, 1);
  ASSERT_TRUE(writer_.flush(database_));
  EXPECT_EQ(value_of("SELECT group_concat(key) FROM (SELECT key FROM c UNION ALL SELECT key FROM c_seals)"), "2,2");
}

}  // namespace
}  // namespace kimberlite::tables
