// Tests that no table, feed, search or concern shows a reader what the records withhold from it. Not covered: access
// tokens, gRPC, the office's records and decrypted values (see tests/cluster/reading/).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/service.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/access/reader.h"
#include "node/api/http/http_backend.h"
#include "node/api/http/http_handler.h"
#include "node/runtime/daemon/tables_state.h"
#include "node/tables/connection_pool.h"
#include "node/tables/schema_objects.h"
#include "node/tables/table_policy.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/messages/schema.h"
#include "storage/store.h"
#include "tests/unit/api/disclosure/planted_ledger.h"
#include "tests/world/ledger.h"
#include "tests/world/must.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::api {
namespace {

/// The bodies of a reader's responses, by request target.
using ServedBodies = std::map<std::string, std::string>;

/// A node's HTTP handlers, over the present state of a ledger.
class PlantedNode {
 public:
  PlantedNode(const PlantedLedger& played, std::shared_ptr<tables::ConnectionPool> connections)
      : played_(played),
        connections_(std::move(connections)),
        store_(*test::must(
            storage::Store::open({folder_.path(), test::world_chain_id(), played.world.state().records()}))) {}

  /// Returns all the records that a reader gets, as one text.
  [[nodiscard]] std::string records_for(const std::string& reader) const {
    std::vector<std::string> targets;
    for (const auto& [key, value] : played_.world.state().records()) targets.push_back("record/" + key);
    std::string records;
    for (const auto& [target, body] : serve(reader, targets)) records += body;
    return records;
  }

  /// Returns everything else that a reader gets.
  [[nodiscard]] ServedBodies tables_for(const std::string& reader) const {
    std::vector<std::string> queries{"search?text=PLANTED&",  "search?text=BW&",         "lookup?text=PLANTED&",
                                     "parcels?text=PLANTED&", "origin_flows?origin=BW&", "holdings?origin=BW&"};
    // The table `tables` has only the ledger's height and time.
    for (const tables::SchemaObject& object : tables::expected_schema())
      if ((object.kind == "table" || object.kind == "view") && object.name != "tables" &&
          tables::Visibility::of_file_owner().has_table(object.name))
        queries.push_back(object.name + "?limit=1000&");
    for (const std::string table : {"trace", "shares", "mining_trace", "custody_links", "custody_corrections"})
      for (const char* number : {"BW-0000001", "EC-0000001"}) queries.push_back(table + "?number=" + number + "&");
    std::vector<std::string> targets{"today?format=atom"};
    for (const std::string& query : queries) targets.push_back(query + "format=csv");
    for (const v1::CertificateRecord& certificate : played_.world.state().certificates())
      for (const char* route : {"check?number=", "concerns?number=", "actions?record=certificate/"})
        targets.push_back(route + certificate.number());
    return serve(reader, targets);
  }

 private:
  [[nodiscard]] ServedBodies serve(const std::string& name, const std::vector<std::string>& targets) const {
    const access::Reader reader = played_.reader_named(name);
    v1::GetStatusResponse status;
    status.set_ledger_time_ms(played_.world.now().value);
    const HttpBackend backend{
        .snapshot = [&] { return store_->snapshot(); },
        .readiness = [] { return Readiness{true, ""}; },
        .authorize = [&](const auto&, const auto& check) -> Result<access::Reader> {
          TRY(check(reader));
          return reader;
        },
        .tables = [&] { return runtime::TablesState{.file = played_.file(), .height = Height{}}; },
        .refusals = [&] { return folder_.path() / "refusals.sqlite"; },
        .table_connections = connections_,
        .report_table_error = [](const Error& why) { ADD_FAILURE() << why.to_string(); },
        .status = [&] { return status; }};
    ServedBodies bodies;
    for (const std::string& target : targets) {
      const ApiResponse response = handle_request(backend, {"/v1/" + target});
      if (reader.scope == access::AccessScope::kEverything) EXPECT_EQ(response.status, 200U) << target;
      EXPECT_THAT(response.status, testing::AnyOf(200U, 403U, 404U)) << name << ", " << target << ": " << response.body;
      // The refusal of a record repeats its key, which can be a marker.
      if (response.status == 200 || !target.starts_with("record/")) bodies[target] = response.body;
    }
    return bodies;
  }

  const PlantedLedger& played_;
  std::shared_ptr<tables::ConnectionPool> connections_;
  test::TemporaryFolder folder_;
  std::unique_ptr<storage::Store> store_;
};

std::vector<std::string> targets_showing(const ServedBodies& bodies, const std::string& text) {
  std::vector<std::string> targets;
  for (const auto& [target, body] : bodies)
    if (body.contains(text)) targets.push_back(target);
  return targets;
}

/// Expects a reader to find a marker only if it gets a record with that marker. Returns what it was served.
ServedBodies expect_only_readable_markers(const PlantedLedger& played, const PlantedNode& node,
                                          const std::string& reader) {
  const std::string records = node.records_for(reader);
  ServedBodies served = node.tables_for(reader);
  const access::AccessScope scope = played.reader_named(reader).scope;
  // Some texts stay only in their event, and observers read the events of all parties.
  const std::string stored = scope == access::AccessScope::kWithoutDollars ? node.records_for("BW/office") : "";
  for (const PlantedMarker& marker : played.markers) {
    const std::vector<std::string> targets = targets_showing(served, marker.text);
    if (scope == access::AccessScope::kEverything)
      EXPECT_FALSE(targets.empty()) << reader << " misses " << marker.text << " of " << marker.event;
    else if (!records.contains(marker.text) && !marker.exceptions.contains(reader) &&
             (stored.empty() || stored.contains(marker.text)))
      EXPECT_THAT(targets, testing::IsEmpty()) << reader << " reads " << marker.text << " of " << marker.event;
  }
  return served;
}

/// Expects the traders to see exactly the kinds of event that certificates and their corrections record.
void expect_only_steps_and_corrections(PlantedLedger& played) {
  std::set<std::string> seen;
  for (const char* name : {"BW/trader", "EC/trader"})
    for (const std::string& action : played.served_column(played.reader_named(name), "events?sums=action", "action"))
      seen.insert(action);
  EXPECT_THAT(seen, testing::UnorderedElementsAreArray(
                        played.rows("SELECT event FROM certificates_history UNION SELECT event FROM corrections_undone "
                                    "UNION SELECT action FROM corrections WHERE after_state IS NOT NULL "
                                    "UNION VALUES ('correct.sign'), ('correct.reject')")));
}

/// These rows have no text that could be a marker.
void expect_no_partners_business(const PlantedLedger& played) {
  const auto rows = [&](const char* reader, const char* target, const char* column) {
    return played.served_column(played.reader_named(reader), target, column);
  };
  for (const char* table : {"stock", "stock_totals", "stock_balances"}) {
    EXPECT_THAT(rows("EC/trader", table, "owner"), testing::Contains("EC-TRADER-01")) << table;
    EXPECT_THAT(rows("BW/trader", table, "owner"), testing::IsEmpty()) << table;
  }
  EXPECT_THAT(rows("BW/office", "event_correct_certificate_notes", "note"), testing::ElementsAre("P2"));
  EXPECT_THAT(rows("BW/trader", "event_correct_certificate_notes", "note"), testing::IsEmpty());
}

/// Plays the history, and compares the records with everything else for `limited` and `other` readers. The events after
/// the pause must change no response to a `limited` one.
void expect_no_disclosure(PlantedLedger& played, const std::vector<std::string>& limited,
                          const std::vector<std::string>& other) {
  played.play();
  std::map<std::string, ServedBodies> before;
  const auto connections = std::make_shared<tables::ConnectionPool>();
  const PlantedNode earlier(played, connections);
  for (const std::string& reader : limited) before[reader] = earlier.tables_for(reader);
  played.play();
  const PlantedNode node(played, connections);
  for (const std::string& reader : limited)
    for (const auto& [target, body] : expect_only_readable_markers(played, node, reader))
      EXPECT_EQ(body, before[reader][target]) << reader << " finds a trace in " << target;
  for (const std::string& reader : other) expect_only_readable_markers(played, node, reader);
}

TEST(Disclosure, NoTableShowsWhatItsRecordWithholds) {
  PlantedLedger plaintext(false);
  expect_no_disclosure(plaintext, {"visitor", "BW/administrator", "KE/root", "BW/trader", "EC/trader"},
                       {"EC/trader/EC-TRADER-02", "ZA/trader", "GW/observer", "BW/office"});
  expect_only_steps_and_corrections(plaintext);
  expect_no_partners_business(plaintext);
  PlantedLedger confidential(true);
  expect_no_disclosure(confidential, {}, {"GW/observer"});

  std::set<std::string> planted;
  for (const PlantedLedger* played : {&plaintext, &confidential})
    for (const PlantedMarker& marker : played->markers) planted.insert(marker.event);
  for (const EventKind& kind : event_kinds()) {
    const std::string name(kind.name);
    EXPECT_TRUE(planted.contains(name) || plaintext.textless_kinds.contains(name))
        << "plant a text in " << name << " in history.txt, or declare that it has none";
    EXPECT_TRUE(kind.certificate_number_fields.empty() || plaintext.played_kinds.contains(name))
        << name << " names a certificate, so history.txt must play it";
  }
}

}  // namespace
}  // namespace kimberlite::api
