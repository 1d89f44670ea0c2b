#include "node/tables/value_tables.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <ranges>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/values/booked_values.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/confidential/keyring.h"
#include "proto/confidential/prices.h"

namespace kimberlite::tables {
namespace {

/// Returns the message as a `Type`, or null if it has another type.
template <typename Type>
const Type* message_as(const google::protobuf::Message& message) {
  return message.GetDescriptor() == Type::descriptor() ? &static_cast<const Type&>(message) : nullptr;
}

/// Adds a supplement whose figures only its event has. It is merged into its receipt if, together with the later ones
/// of its kind, it leaves nothing of the weight (?6) or plaintext value (?7). The later ones must have been inserted
/// first.
constexpr std::string_view kAddSupplementSql = R"(
    INSERT OR IGNORE INTO corrected_supplements
    SELECT ?1, log_index || '/' || position, ?3, ?4,
           coalesce(?5 OR weight_centicarats + later_weight >= ?6 OR (?7 > 0 AND value_cents + later_value >= ?7), 0),
           NULL, at, NULL, weight_centicarats, value_cents
    FROM events e CROSS JOIN event_receipt_supplement s USING (log_index, position),
         (SELECT total(centicarats) AS later_weight, total(cents) AS later_value FROM corrected_supplements
          WHERE key = ?1 AND serial = ?3 AND id IS NULL)
    WHERE e.number = ?1 AND e.envelope_id = ?2)";
constexpr std::string_view kAddDeliverySql =
    "INSERT OR IGNORE INTO corrected_supplements VALUES (?1, ?2 || ' ' || ?6, ?3, ?4, ?5, ?2, ?6, ?7, ?8, nullif(?9, "
    "0))";

}  // namespace

// During a catch-up, all events are written before any record. `viewing_key_serials` and `certificate_sides` therefore
// repeat the two facts from the records that the decryption of events needs. They are empty without a keyring.
std::string_view value_tables_schema() {
  return "CREATE TABLE confidentiality (confidential_values INTEGER);"
         "CREATE TABLE certificates_values (key TEXT, entry INTEGER, role TEXT, number TEXT, commitment TEXT, "
         "exporter_serial INTEGER, importer_serial INTEGER, value_cents INTEGER, invalid_for TEXT, "
         "PRIMARY KEY (key, entry)) WITHOUT ROWID;"
         "CREATE INDEX invalid_values ON certificates_values (invalid_for) WHERE invalid_for IS NOT NULL;"
         "CREATE TABLE held_viewing_keys (participant TEXT, serial INTEGER, PRIMARY KEY (participant, serial)) "
         "WITHOUT ROWID;"
         "CREATE TABLE viewing_key_serials (participant TEXT PRIMARY KEY, serial INTEGER) WITHOUT ROWID;"
         "CREATE TABLE certificate_sides (number TEXT, exporter TEXT, importer TEXT, PRIMARY KEY (number, importer)) "
         "WITHOUT ROWID;"
         "CREATE TABLE late_bookings (key TEXT, participant TEXT, flow TEXT, booked TEXT, reversed TEXT, "
         "is_supplement INTEGER, goods TEXT, correction TEXT, is_corrected INTEGER, delivery TEXT, "
         "delivery_centicarats INTEGER, "
         "PRIMARY KEY (key, correction, flow, booked, reversed, is_supplement, delivery)) WITHOUT ROWID;"
         "CREATE INDEX late_bookings_by_goods ON late_bookings (participant, flow, goods);"
         "CREATE TABLE unchecked_values (key TEXT, entry INTEGER, participant TEXT, flow TEXT, booked TEXT, "
         "reversed TEXT, is_omitted INTEGER, PRIMARY KEY (key, entry)) WITHOUT ROWID;"
         "CREATE INDEX unchecked_values_by_total ON unchecked_values (participant, flow, booked);"
         "CREATE INDEX unchecked_values_by_reversal ON unchecked_values (participant, flow, reversed);"
         "CREATE TABLE corrected_supplements (key TEXT, entry TEXT, serial INTEGER, correction TEXT, ends INTEGER, "
         "id TEXT, at TEXT, receipt_date TEXT, centicarats INTEGER, cents INTEGER, PRIMARY KEY (key, entry, serial)) "
         "WITHOUT ROWID;";
}

Result<bool> has_confidential_values(Database& database) {
  // The files of older releases lack the table, and their networks have plaintext values.
  TRY_ASSIGN(auto table, database.prepare("SELECT 1 FROM main.sqlite_schema WHERE name = ?"));
  TRY_ASSIGN(const bool has_table, table.bind(0, kConfidentialityTable).step());
  if (!has_table) return false;
  TRY_ASSIGN(auto row, database.prepare("SELECT 1 FROM main.confidentiality"));
  return row.step();
}

Result<void> ValueTables::read_confidentiality(Database& database) {
  TRY_ASSIGN(is_confidential_, has_confidential_values(database));
  return {};
}

Result<void> ValueTables::prepare(Database& database) {
  TRY_ASSIGN(auto next_serial, database.prepare("INSERT INTO viewing_key_serials VALUES (?, 1) ON CONFLICT "
                                                "(participant) DO UPDATE SET serial = serial + 1 RETURNING serial"));
  TRY_ASSIGN(auto add_held_key, database.prepare("INSERT INTO held_viewing_keys VALUES (?, ?)"));
  TRY_ASSIGN(auto add_sides, database.prepare("INSERT OR REPLACE INTO certificate_sides VALUES (?, ?, ?)"));
  TRY_ASSIGN(auto find_sides, database.prepare("SELECT exporter, importer FROM certificate_sides WHERE number = ?"));
  TRY_ASSIGN(auto remove_values, database.prepare("DELETE FROM certificates_values WHERE key = ?"));
  TRY_ASSIGN(auto add_value, database.prepare("INSERT INTO certificates_values VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"));
  TRY_ASSIGN(auto remove_late, database.prepare("DELETE FROM late_bookings WHERE key = ? AND correction = ?"));
  // The supplements of one quarter share a row, unless the record has their figures.
  TRY_ASSIGN(
      auto add_late,
      database.prepare("INSERT OR IGNORE INTO late_bookings VALUES (?, ?, ?, ?, ?, ?, nullif(?, ''), ?, ?, ?, ?)"));
  TRY_ASSIGN(auto remove_unchecked, database.prepare("DELETE FROM unchecked_values WHERE key = ?"));
  TRY_ASSIGN(auto add_unchecked, database.prepare("INSERT INTO unchecked_values VALUES (?, ?, ?, ?, ?, ?, ?)"));
  TRY_ASSIGN(auto add_supplement, database.prepare(kAddSupplementSql));
  TRY_ASSIGN(auto add_delivery, database.prepare(kAddDeliverySql));
  statements_ = Statements{std::move(next_serial),   std::move(add_held_key),   std::move(add_sides),
                           std::move(find_sides),    std::move(remove_values),  std::move(add_value),
                           std::move(remove_late),   std::move(add_late),       std::move(remove_unchecked),
                           std::move(add_unchecked), std::move(add_supplement), std::move(add_delivery)};

  TRY_ASSIGN(auto rows, database.prepare("SELECT participant, serial FROM held_viewing_keys "
                                         "UNION ALL SELECT code, NULL FROM event_participant_merge"));
  auto more = rows.step();
  for (; more && *more; more = rows.step()) {
    candidates_.insert(rows.text(0));
    if (!rows.is_null(1)) held_keys_.emplace(rows.text(0), rows.number(1));
  }
  TRY(more);
  return {};
}

Result<void> ValueTables::add_genesis(Database& database, const StateChanges& state) {
  v1::NetworkRecord network;
  network.ParseFromString(state.at("network"));
  is_confidential_ = ledger::has_confidential_values(network);
  if (!is_confidential_) return {};
  TRY(database.run("DELETE FROM confidentiality; INSERT INTO confidentiality VALUES (1)"));
  if (!keyring_ || !statements_) return {};
  // The genesis state is added again if a rebuild is interrupted before the first block.
  TRY(database.run("DELETE FROM viewing_key_serials; DELETE FROM held_viewing_keys"));
  for (const auto& [key, value] : state) {
    if (record_kind_of_key(key)->type != v1::ViewingKeyRecord::descriptor()) continue;
    v1::ViewingKeyRecord record;
    if (!record.ParseFromString(value)) return fail(Reason::MALFORMED, key, "the record cannot be parsed");
    TRY(add_viewing_key(record.participant(), record.public_key()));
  }
  return {};
}

Result<void> ValueTables::add_viewing_key(const std::string& participant, const std::string& public_key) {
  Statement& next_serial = statements_->next_serial;
  const Result<bool> counted = next_serial.bind(0, participant).step();
  const std::int64_t serial = next_serial.number(0);
  next_serial.reset();
  TRY(counted);
  if (!keyring_->has_key(public_key)) return {};
  held_keys_.emplace(participant, serial);
  candidates_.insert(participant);
  return statements_->add_held_key.bind(0, participant).bind(1, serial).run();
}

bool ValueTables::may_hold_key_of(const std::string& participant) const {
  return candidates_.contains(participant);
}

// `certificate_sides` has a row for each importer that an event has named. A recorded certificate needs none. Only its
// importer has a box, and that is the signer.
Result<bool> ValueTables::may_hold_key_for(const std::string& signer, const std::string& number) {
  if (may_hold_key_of(signer)) return true;
  Statement& sides = statements_->find_sides;
  Result<bool> found = sides.bind(0, number).step();
  while (found && *found && !may_hold_key_of(sides.text(0)) && !may_hold_key_of(sides.text(1))) found = sides.step();
  sides.reset();
  return found;
}

Result<std::unique_ptr<google::protobuf::Message>> ValueTables::add_event(const std::string& signer,
                                                                          const EventKind& kind,
                                                                          const google::protobuf::Message& event) {
  if (!is_confidential_ || !keyring_ || !statements_) return nullptr;
  const auto add_sides = [&](const auto& issued) {
    return statements_->add_sides.bind(0, issued.number()).bind(1, signer).bind(2, issued.importer()).run();
  };
  if (const auto* key = message_as<v1::KeyViewing>(event)) TRY(add_viewing_key(signer, key->public_key()));
  if (const auto* merge = message_as<v1::ParticipantMerge>(event)) candidates_.insert(merge->code());
  if (const auto* issue = message_as<v1::CertificateIssue>(event)) TRY(add_sides(*issue));
  if (const auto* replace = message_as<v1::CertificateReplace>(event)) TRY(add_sides(*replace));
  if (const auto* amendment = message_as<v1::CorrectCertificate>(event)) TRY(add_sides(*amendment));

  const v1::ConfidentialValue* value = encrypted_value_of(kind, event);
  if (value == nullptr) return nullptr;
  TRY_ASSIGN(const bool may_hold_key, may_hold_key_for(signer, value->number()));
  if (!may_hold_key && !keyring_->has_seed_for(*value)) return nullptr;
  std::unique_ptr<google::protobuf::Message> revealed(event.New());
  revealed->CopyFrom(event);
  if (!reveal_prices(kind, *revealed, keyring_->opener())) return nullptr;
  return revealed;
}

// Returns the code of the side to whose held key the value claims to be encrypted, or an empty string.
std::string_view ValueTables::side_with_held_key(const v1::CertificateRecord& certificate,
                                                 const v1::ConfidentialValue& value) const {
  if (held_keys_.contains({certificate.importer(), value.importer_serial()})) return certificate.importer();
  if (held_keys_.contains({certificate.exporter(), value.exporter_serial()})) return certificate.exporter();
  return {};
}

Result<void> ValueTables::add_bookings(std::string_view number, std::string_view correction,
                                       const std::vector<ledger::BookedValue>& values) {
  const std::string_view key = correction.empty() ? number : correction;
  TRY(statements_->remove_late.bind(0, number).bind(1, correction).run());
  TRY(statements_->remove_unchecked.bind(0, key).run());
  std::int64_t entry = 0;
  for (const ledger::BookedValue& value : values) {
    const std::string_view flow = value.flow == v1::TRADE_FLOW_EXPORT ? "export" : "import";
    if (value.is_late())
      TRY(statements_->add_late.bind(0, number)
              .bind(1, value.participant)
              .bind(2, flow)
              .bind(3, value.quarter)
              .bind(4, value.reversed_quarter)
              .bind(5, std::int64_t{value.is_supplement ? 1 : 0})
              .bind(6, value.goods_quarter)
              .bind(7, correction)
              .bind(8, std::int64_t{value.is_corrected ? 1 : 0})
              .bind(9, value.delivery)
              .bind(10, value.delivery_centicarats)
              .run());
    if (value.is_unchecked || value.is_omitted)
      TRY(statements_->add_unchecked.bind(0, key)
              .bind(1, entry++)
              .bind(2, value.participant)
              .bind(3, flow)
              .bind(4, value.quarter)
              .bind(5, value.reversed_quarter)
              .bind(6, std::int64_t{value.is_omitted ? 1 : 0})
              .run());
  }
  return {};
}

Result<void> ValueTables::add_certificate(std::string_view key, v1::CertificateRecord& certificate) {
  if (!statements_ || !certificate.has_declared_value()) return {};
  const bool may_hold_key = may_hold_key_of(certificate.exporter()) || may_hold_key_of(certificate.importer());
  std::vector<std::pair<const v1::ConfidentialValue*, std::optional<OpenedValue>>> contents;
  for (const v1::ConfidentialValue* value : values_of(certificate)) {
    const bool is_worth_trying = keyring_ && (may_hold_key || keyring_->has_seed_for(*value));
    contents.emplace_back(value, is_worth_trying ? keyring_->open(*value) : std::nullopt);
  }
  const auto content_of = [&](const v1::ConfidentialValue& value) {
    return std::ranges::find_if(contents, [&](const auto& one) { return is_same_value(*one.first, value); })->second;
  };

  TRY(statements_->remove_values.bind(0, key).run());
  std::int64_t entry = 0;
  const auto add_row = [&](std::string_view role, const v1::ConfidentialValue& value) {
    Statement& row = statements_->add_value;
    row.bind(0, key).bind(1, entry++).bind(2, role).bind(3, value.number()).bind(4, to_hex(value.commitment()));
    if (value.exporter_serial() != 0) row.bind(5, std::int64_t{value.exporter_serial()});
    if (value.importer_serial() != 0) row.bind(6, std::int64_t{value.importer_serial()});
    if (const std::optional<OpenedValue> opened = content_of(value))
      row.bind(7, opened->cents);
    else if (const std::string_view side = side_with_held_key(certificate, value); !side.empty())
      row.bind(8, side);
    return row.run();
  };
  TRY(add_row("declared", certificate.declared_value()));
  for (const v1::ConfidentialValue& value : certificate.received_values()) TRY(add_row("received", value));
  for (const v1::ConfidentialValue& value : certificate.earlier_values()) TRY(add_row("earlier", value));
  reveal_prices(certificate, content_of);
  return add_bookings(key, "", ledger::booked_values(certificate));
}

// No view can find the corrections that end a supplement, because the tables lack their encrypted values.
Result<void> ValueTables::add_supplements(const v1::CorrectionRecord& correction) {
  const v1::CertificateRecord& before = correction.before().certificate();
  const v1::CertificateRecord& after = correction.after().certificate();
  const std::vector<ledger::Supplement> supplements = ledger::standing_supplements(before);
  for (const auto& [position, delivery] : std::views::reverse(supplements)) {
    const v1::HistoryLine& line = before.history(position);
    if (before.received_ms() == 0 || line.at_ms() < before.received_ms()) break;
    Statement& row = delivery != nullptr ? statements_->add_delivery : statements_->add_supplement;
    row.bind(0, correction.about()).bind(2, std::int64_t{after.corrections()}).bind(3, correction.id());
    if (delivery != nullptr) {
      row.bind(1, delivery->id())
          .bind(4, std::int64_t{ledger::find_delivery(after, delivery->id()) == nullptr ? 1 : 0});
      row.bind(5, format_time(TimeMs{delivery->entered_ms()})).bind(6, format_date(delivery->receipt_day()));
      row.bind(7, std::int64_t{delivery->weight_centicarats()}).bind(8, std::int64_t{delivery->value_cents()});
    } else {
      const v1::Delivery rest = ledger::first_delivery(after);
      row.bind(1, to_hex(line.envelope_id()))
          .bind(4, std::int64_t{after.received_values_size() == after.deliveries_size() + 1 ? 1 : 0});
      row.bind(5, std::int64_t{rest.weight_centicarats()}).bind(6, std::int64_t{rest.value_cents()});
    }
    TRY(row.run());
  }
  return {};
}

Result<void> ValueTables::add_correction(std::string_view key, v1::CorrectionRecord& correction) {
  if (!statements_) return {};
  if (correction.state() == v1::CORRECTION_STATE_APPLIED) TRY(add_supplements(correction));
  if (!is_confidential_) return {};
  if (keyring_) reveal_prices(correction, keyring_->opener());
  return add_bookings(correction.about(), key, ledger::booked_values(correction));
}

}  // namespace kimberlite::tables
