// Tests how records are displayed, that every column refers to an existing field, and how arguments become state keys.
#include "cli/terminal/record_table.h"
#include "cli/terminal/state_key.h"

#include <google/protobuf/message.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "kimberlite/v1/state.pb.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;
using Rows = std::vector<std::vector<std::string>>;

const RecordList& kind_named(std::string_view plural) {
  return *std::ranges::find(record_lists(), plural, &RecordList::plural);
}

bool has_field(const google::protobuf::Descriptor& type, std::string_view name) {
  for (int index = 0; index < type.field_count(); ++index)
    if (json_name(*type.field(index)) == name) return true;
  return false;
}

TEST(RecordTable, EveryColumnIsAFieldOfItsRecords) {
  for (const RecordList& list : record_lists()) {
    const auto& type = *list.kind->type;
    const auto* entries = list.rows.empty() ? nullptr : type.FindFieldByName(std::string(list.rows));
    EXPECT_EQ(entries == nullptr, list.rows.empty()) << list.plural;
    for (const RecordColumn& column : list.columns) {
      EXPECT_TRUE(column.field.empty() || has_field(type, column.field) ||
                  (entries != nullptr && has_field(*entries->message_type(), column.field)))
          << list.plural << " " << column.field;
    }
  }
}

TEST(RecordTable, FormatsCertificateRow) {
  v1::CertificateRecord record;
  record.set_number("BW-0000001");
  record.set_state(v1::CERTIFICATE_STATE_CONFIRMED);
  record.set_exporter("BW");
  record.set_importer("EC");
  record.set_weight_centicarats(123'456'700);
  record.set_value_cents(50);
  record.set_issue_day(1);
  record.set_received_ms(1);
  const Rows rows = rows_of(kind_named("certificates"), "certificate/BW-0000001", record_to_json(record));
  EXPECT_EQ(rows,
            (Rows{{"BW-0000001", "confirmed", "BW", "EC", "mixed", "1,234,567.00", "0.50", "1970-01-02", "0.00"}}))
      << "a received weight of zero is shown";
}

TEST(RecordTable, FormatsOneRowPerRepeatedEntry) {
  v1::DatedRegister prefix;
  auto& first = *prefix.add_holders();
  first.set_participant("YU");
  first.set_to_ms(1'000);
  prefix.add_holders()->set_participant("RS");
  EXPECT_EQ(rows_of(kind_named("prefixes"), "prefix/CS", record_to_json(prefix)),
            (Rows{{"CS", "YU", "", "1970-01-01T00:00:01Z"}, {"CS", "RS", "", ""}}));
  v1::IncidentRecord incident;
  incident.set_number("BW-0000009");
  incident.add_reports()->set_reporter("EC");
  EXPECT_EQ(rows_of(kind_named("incidents"), "incident/BW-0000009", record_to_json(incident)),
            (Rows{{"BW-0000009", "", "EC", "", "", "", "", "", ""}}));
}

TEST(RecordTable, ShowsHeaderForTrueFlag) {
  v1::KeyRecord key;
  key.set_party("BW");
  key.set_kind(v1::KEY_KIND_BODY);
  key.set_holder("BW-AUTHORITY");
  key.set_importing(true);
  EXPECT_EQ(rows_of(kind_named("keys"), "key/00", record_to_json(key)),
            (Rows{{"BW", "body", "BW-AUTHORITY", "", "importing", "", "", "", ""}}));
}

TEST(RecordTable, ListsRecordFieldsWithoutHistory) {
  std::ostringstream out;
  record_fields(json::object{{"issuing_body", "A"}, {"history", json::array{1}}}).print(out);
  EXPECT_EQ(out.str(), "issuing office  A\n");
}

TEST(StateRecord, ParsesEveryRecordKind) {
  for (const RecordKind& kind : record_kinds()) {
    const auto record = parse_state_value(std::string(kind.prefix) + (kind.key_suffix.empty() ? "" : "BW"), "");
    ASSERT_TRUE(record) << kind.prefix;
    EXPECT_EQ((*record)->GetDescriptor(), kind.type);
  }
  EXPECT_FALSE(parse_state_value("nothing/BW", ""));
}

TEST(StateRecord, ShowsZeroAmountsOfReceipt) {
  v1::CertificateRecord record;
  EXPECT_FALSE(record_to_json(record).contains("received_parcels"));
  record.set_received_ms(1);
  const json::object shown = record_to_json(record);
  EXPECT_EQ(shown.at("received_carats").as_string(), "0.00");
  EXPECT_EQ(shown.at("received_usd").as_string(), "0.00");
  EXPECT_EQ(shown.at("received_parcels").to_number<int>(), 0);
}

TEST(StateRecord, ConvertsNumbersToStateKeys) {
  EXPECT_EQ(state_key_of("BW-0000001"), "certificate/BW-0000001");
  EXPECT_EQ(state_key_of("certificate/BW-0000001"), "certificate/BW-0000001");
  EXPECT_EQ(state_key_of("IN-T000017"), "technical/IN-T000017");
  EXPECT_EQ(state_key_of("technical/IN-T000017"), "technical/IN-T000017");
  EXPECT_EQ(state_key_of("bw-0000001"), "certificate/BW-0000001");
  for (const std::string id : {"IN-20270131-5F3A9C1E", "IN-20270131-C1234567", "IN-20270131-S5F3A9C1E-R123456"}) {
    EXPECT_EQ(state_key_of(id), "write-off/" + id);
    EXPECT_EQ(state_key_of(id + "-W1"), "correction/" + id + "-W1");
  }
  EXPECT_EQ(state_key_of("clock"), "clock");
  EXPECT_EQ(state_key_of("participant/BW"), "participant/BW");
  for (const std::string typed : {"certificates/BW-0000001", "participants", "participant/bw", "nothing/at-all"})
    EXPECT_EQ(test::error_of(state_key_of(typed)).reason, Reason::BAD_REQUEST);
  for (const std::string typed : {"bw-1", "IN-T17", "certificate/IN-1", "certificate/IN-T000017", ""})
    EXPECT_EQ(test::error_of(state_key_of(typed)).reason, Reason::MALFORMED_NUMBER);
}

}  // namespace
}  // namespace kimberlite::cli
