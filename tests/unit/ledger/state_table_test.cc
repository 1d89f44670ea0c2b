// Tests the certificate state machine exhaustively: every event in every state, under every rules version. The tests of
// the individual events cover the checks on amounts, dates and measures.
#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <ostream>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

using namespace ledger;

namespace {

enum class Side { kExporter, kImporter, kExpert, kTrader };

/// One event and its expected result in each state.
struct TableRow {
  std::string name;  ///< The name of the test case.
  Side side;
  int days_later;
  std::function<v1::Event(const World&, const std::string&)> event;
  std::map<v1::CertificateState, v1::CertificateState> moves;
  /// States in which the event fails with a reason other than WRONG_STATE.
  std::map<v1::CertificateState, Reason> other_refusals;
};

std::ostream& operator<<(std::ostream& out, const TableRow& row) {
  return out << row.name;
}

constexpr auto kPending = v1::CERTIFICATE_STATE_PENDING_COAPPROVAL;
constexpr auto kIssued = v1::CERTIFICATE_STATE_ISSUED;
constexpr auto kVoided = v1::CERTIFICATE_STATE_VOIDED;
constexpr auto kExpired = v1::CERTIFICATE_STATE_EXPIRED;
constexpr auto kShipped = v1::CERTIFICATE_STATE_SHIPPED;
constexpr auto kArrived = v1::CERTIFICATE_STATE_ARRIVED;
constexpr auto kHeld = v1::CERTIFICATE_STATE_HELD;
constexpr auto kConfirmed = v1::CERTIFICATE_STATE_CONFIRMED;
constexpr auto kShort = v1::CERTIFICATE_STATE_CONFIRMED_SHORT;
constexpr auto kRefused = v1::CERTIFICATE_STATE_REFUSED;
constexpr auto kReturning = v1::CERTIFICATE_STATE_RETURNING;
constexpr auto kReturned = v1::CERTIFICATE_STATE_RETURNED;
constexpr auto kLost = v1::CERTIFICATE_STATE_LOST;
constexpr auto kReplaced = v1::CERTIFICATE_STATE_REPLACED;
constexpr auto kSeized = v1::CERTIFICATE_STATE_SEIZED;
constexpr auto kForfeited = v1::CERTIFICATE_STATE_FORFEITED;

const std::map<v1::CertificateState, Reason> kUnshipped = {{kPending, Reason::NOT_SHIPPED},
                                                           {kIssued, Reason::NOT_SHIPPED}};
const std::map<v1::CertificateState, Reason> kReceipts = {{kPending, Reason::NOT_SHIPPED},
                                                          {kIssued, Reason::NOT_SHIPPED},
                                                          {kConfirmed, Reason::ALREADY_CONFIRMED},
                                                          {kShort, Reason::ALREADY_CONFIRMED}};

/// Adapts an event factory that needs only the certificate number.
std::function<v1::Event(const World&, const std::string&)> plain(v1::Event (*make)(const std::string&)) {
  return [make](const World&, const std::string& number) { return make(number); };
}

/// Returns the cases that the exporter or an expert signs.
std::vector<TableRow> exporters_rows() {
  return {
      {"CertCoapprove", Side::kExpert, 0, plain(coapprove), {{kPending, kIssued}}, {}},
      {"CertVoid", Side::kExporter, 0, plain(void_certificate), {{kPending, kVoided}, {kIssued, kVoided}}, {}},
      {"CertShip", Side::kExporter, 0, plain(ship), {{kIssued, kShipped}}, {{kPending, Reason::CO_APPROVAL_MISSING}}},
      {"CertExpire", Side::kExporter, 61, plain(expire), {{kPending, kExpired}, {kIssued, kExpired}}, {}},
      {"CertCorrect",
       Side::kExporter,
       0,
       [](const World&, const std::string& number) { return correct(number, kWeight + 5); },
       {{kHeld, kHeld}},
       {}},
      {"TechClose",
       Side::kExporter,
       0,
       [](const World&, const std::string& number) { return technical_close(number, "EC-T000001"); },
       {{kReturning, kReturned}},
       {}},
      {"CertLostByExporter", Side::kExporter, 0, plain(lost), {{kShipped, kLost}}, {}},
      {"CertReplace",
       Side::kExporter,
       0,
       [](const World& world, const std::string& number) { return replace(world, "BW-0000003", number, "EC"); },
       {{kLost, kReplaced}},
       {}},
  };
}

/// Returns the cases in which the importing office or trader receives goods.
std::vector<TableRow> receipt_rows() {
  return {
      {"ReceiptConfirmFull",
       Side::kImporter,
       0,
       [](const World&, const std::string& number) { return confirm(number, "EC"); },
       {{kShipped, kConfirmed}, {kArrived, kConfirmed}, {kHeld, kConfirmed}},
       kReceipts},
      {"ReceiptConfirmShort",
       Side::kImporter,
       0,
       [](const World&, const std::string& number) { return confirm(number, "EC", kWeight * 9 / 10); },
       {{kShipped, kShort}, {kArrived, kShort}, {kHeld, kShort}},
       kReceipts},
      {"ReceiptSupplement",
       Side::kImporter,
       0,
       [](const World&, const std::string& number) { return supplement(number, kWeight / 10); },
       {{kShort, kConfirmed}},
       {}},
      {"ReceiptSupplementOfAPart",
       Side::kImporter,
       0,
       [](const World&, const std::string& number) { return supplement(number, kWeight / 20); },
       {{kShort, kShort}},
       {}},
      {"ReceiptHold", Side::kImporter, 0, plain(hold), {{kShipped, kHeld}, {kArrived, kHeld}}, {}},
      {"ReceiptRefuse",
       Side::kImporter,
       0,
       plain(refuse),
       {{kShipped, kRefused}, {kArrived, kRefused}, {kHeld, kRefused}},
       {}},
      {"ReceiptAcknowledgeUnderAuthorityOnly",
       Side::kTrader,
       0,
       [](const World&, const std::string& number) { return acknowledge(number); },
       {{kShipped, kShipped}, {kArrived, kArrived}, {kHeld, kHeld}},
       kUnshipped},
  };
}

/// Returns the other cases that the importing office signs.
std::vector<TableRow> other_importers_rows() {
  return {
      {"CertArrive", Side::kImporter, 0, plain(arrive), {{kShipped, kArrived}, {kLost, kArrived}}, {}},
      {"TechIssue",
       Side::kImporter,
       0,
       [](const World&, const std::string& number) { return technical_issue(number, "EC-T000002"); },
       {{kRefused, kReturning}},
       {}},
      {"CertLostByImporter", Side::kImporter, 0, plain(lost), {{kShipped, kLost}}, {}},
      {"CertSeize", Side::kImporter, 0, plain(seize), {{kShipped, kSeized}, {kArrived, kSeized}, {kHeld, kSeized}}, {}},
      {"SeizureRelease", Side::kImporter, 0, plain(release), {{kSeized, kArrived}}, {}},
      {"SeizureForfeit", Side::kImporter, 0, plain(forfeit), {{kSeized, kForfeited}}, {}},
  };
}

std::vector<TableRow> table() {
  std::vector<TableRow> all = exporters_rows();
  for (const std::vector<TableRow>& rows : {receipt_rows(), other_importers_rows()})
    all.insert(all.end(), rows.begin(), rows.end());
  return all;
}

Signer signer_of(const TableRow& row, const v1::CertificateRecord& certificate) {
  switch (row.side) {
    case Side::kExporter:
      return office_key(certificate.exporter());
    case Side::kImporter:
      return office_key(certificate.importer());
    case Side::kExpert:
      return observer("WDC");
    case Side::kTrader:
      return trader(certificate.importer(), certificate.importer_trader());
  }
  return {};
}

class StateTable : public testing::TestWithParam<TableRow> {};

/// Returns every combination of a rules version and a certificate state.
std::vector<std::pair<std::uint32_t, v1::CertificateState>> every_case() {
  std::vector<std::pair<std::uint32_t, v1::CertificateState>> cases;
  for (std::uint32_t rules = 1; rules <= newest_supported_rules_version(); ++rules)
    for (const v1::CertificateState state : all_states(rules)) cases.emplace_back(rules, state);
  return cases;
}

TEST_P(StateTable, EveryStateHasTheExpectedTransitionOrRefusal) {
  const TableRow& row = GetParam();
  for (const auto& [rules, from] : every_case()) {
    SCOPED_TRACE(concat({"number ", std::to_string(rules), ", ", state_name(from)}));
    World world(small_genesis(rules));
    const std::string number = certificate_in(world, from);
    world.advance_days(row.days_later);
    const v1::CertificateRecord before = world.state().certificate(number);
    const StateChanges records_before = world.state().records();
    v1::Event event = row.event(world, number);
    if (rules >= 3 && event.has_receipt_supplement()) event.mutable_receipt_supplement()->set_id("S-1");
    const Outcome outcome = world.submit(signer_of(row, before), event);

    const auto move = row.moves.find(from);
    if (move != row.moves.end()) {
      EXPECT_EQ(outcome.verdict(), "accepted") << (outcome.refusal ? outcome.refusal->message.text() : "");
      if (rules >= 5 && event.has_certificate_correct())
        accept(world, office_key(before.importer()), sign_correction(latest_correction(world, number)));
      const v1::CertificateRecord after = world.state().certificate(number);
      EXPECT_EQ(state_name(after.state()), state_name(move->second));
      ASSERT_EQ(after.history_size(), before.history_size() + 1);
      EXPECT_EQ(after.history(after.history_size() - 1).at_ms(), world.now().value);
    } else {
      const auto other = row.other_refusals.find(from);
      EXPECT_EQ(outcome.verdict(),
                reason_name(other == row.other_refusals.end() ? Reason::WRONG_STATE : other->second));
      EXPECT_EQ(world.state().changed_since(records_before), std::vector<std::string>{});
    }
  }
}

TEST(StateSchema, ListsEveryTransition) {
  std::map<std::string, std::set<std::pair<int, int>>> played;
  World world(small_genesis(newest_supported_rules_version()));
  for (const TableRow& row : table())
    for (const auto& [from, to] : row.moves)
      played[std::string(event_name(row.event(world, "BW-0000001")))].emplace(from, to);
  for (const auto& [name, moves] : played) {
    SCOPED_TRACE(name);
    const v1::EventOption& option = *event_kind_named(name)->option;
    const std::set<int> from(option.from().begin(), option.from().end());
    const std::set<int> to(option.to().begin(), option.to().end());
    for (const auto& [before, after] : moves) {
      EXPECT_TRUE(from.contains(before)) << before;
      EXPECT_TRUE(to.contains(after)) << after;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Rows, StateTable, testing::ValuesIn(table()),
                         [](const testing::TestParamInfo<TableRow>& row) { return row.param.name; });

}  // namespace
}  // namespace kimberlite::test
