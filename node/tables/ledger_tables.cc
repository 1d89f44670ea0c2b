#include "node/tables/ledger_tables.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <system_error>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/tables/schema_tables.h"
#include "node/tables/views.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::tables {
namespace {

/// Increment this when a release fills existing columns with different values. Nodes then rebuild all older files.
constexpr std::int64_t kContentVersion = 0;

/// SQLite settings for normal operation:
/// - Temporary storage is in memory. Each statement that fires triggers has its own undo journal, which on disk would
///   dominate the cost.
/// - The 12 MiB cache holds the tables that triggers maintain. With the default of 2 MiB, most of them are reread for
///   each certificate.
/// - The write-ahead log grows during a long catch-up, so the next write truncates it to 16 MB.
constexpr const char* kSettings =
    "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA temp_store = MEMORY; PRAGMA cache_size = -12288; "
    "PRAGMA journal_size_limit = 16000000";

/// Settings for a bulk load. They give up durability, because an interrupted load starts over.
constexpr const char* kBulkLoadSettings =
    "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA locking_mode = EXCLUSIVE; "
    "PRAGMA cache_size = -65536";

constexpr std::string_view kMetadataTable = "tables";
constexpr std::string_view kAllEvents = "events";

/// Returns the certificate that an event is about, or "". The id of a correction, such as BW-0002601-C1, names it too.
std::string certificate_of_event(const v1::Event& event, const EventContent& content) {
  const google::protobuf::Descriptor* type = content.kind->type;
  if (type != v1::CorrectSign::descriptor() && type != v1::CorrectReject::descriptor())
    return event_certificate_number(event);
  const std::string id = content.message->GetReflection()->GetString(*content.message, type->FindFieldByName("id"));
  const std::size_t suffix = id.rfind("-C");
  return suffix == id.rfind('-') ? id.substr(0, suffix) : "";
}

}  // namespace

LedgerTables::LedgerTables(Database database, const Digest& chain_id, Names only)
    : database_(std::move(database)), chain_id_(chain_id), only_(std::move(only)), schema_(expected_schema()) {
  if (!only_.empty())
    std::erase_if(schema_, [this](const SchemaObject& object) {
      const bool is_metadata = object.name == kMetadataTable || object.name == kConfidentialityTable;
      return object.kind != "table" || (!is_metadata && !only_.contains(object.name));
    });
}

Result<LedgerTables> LedgerTables::load(const std::filesystem::path& file, const Digest& chain_id, Names only) {
  if (std::error_code ignored; !std::filesystem::exists(file, ignored))
    return fail(Reason::NOT_FOUND, file.string(), "the file does not exist");
  TRY_ASSIGN(auto database, Database::open(file, Database::Mode::kWrite));
  LedgerTables tables(std::move(database), chain_id, std::move(only));
  TRY(tables.database_.run(kSettings));
  TRY(tables.read_metadata());
  TRY(tables.find_outdated_tables());
  return tables;
}

Result<LedgerTables> LedgerTables::open(const std::filesystem::path& file, const Digest& chain_id, Names only) {
  Result<LedgerTables> found = load(file, chain_id, only);
  const bool other = found ? !found->schema_matches_
                           : found.error().reason == Reason::NOT_FOUND || found.error().reason == Reason::STORE_CORRUPT;
  if (other) {
    // Deleting the file loses nothing, because the tables can be rebuilt from the log.
    found = fail(Reason::NOT_FOUND, file.string(), "closed");
    remove_database(file);
    TRY_ASSIGN(auto database, Database::open(file, Database::Mode::kWrite));
    found = LedgerTables(std::move(database), chain_id, std::move(only));
    TRY(found->database_.run(kSettings));
    TRY(found->in_transaction([&] { return found->migrate_schema(); }));
  }
  if (found) TRY(found->prepare());
  return found;
}

Result<LedgerTables> LedgerTables::create_for_bulk_load(const std::filesystem::path& file, const Digest& chain_id) {
  TRY_ASSIGN(auto database, Database::open(file, Database::Mode::kWriteAllowEmpty));
  LedgerTables tables(std::move(database), chain_id, {});
  TRY(tables.database_.run(kBulkLoadSettings));
  SchemaObjects bare = tables.schema_;
  std::erase_if(bare, [](const SchemaObject& object) { return object.kind != "table"; });
  TRY(apply_schema(tables.database_, bare));
  TRY(tables.prepare());
  return tables;
}

Result<LedgerTables> LedgerTables::open_and_migrate(const std::filesystem::path& file, const Digest& chain_id,
                                                    std::function<bool()> cancel) {
  Result<LedgerTables> found = load(file, chain_id, {});
  if (!found) return found;
  if (found->clock_ == TimeMs{})
    return fail(Reason::NOT_FOUND, file.string(), "the tables are still empty",
                "The node will build them from its ledger.");
  found->database_.cancel_when(std::move(cancel));
  if (!found->outdated_.empty()) return found;
  if (!found->schema_matches_) TRY(found->in_transaction([&] { return found->migrate_schema(); }));
  TRY(found->prepare());
  return found;
}

Result<void> LedgerTables::read_metadata() {
  const auto none =
      fail(Reason::NOT_FOUND, "tables", "the file has no query tables that match this network and this release",
           "Use a file that this release of Kimberlite wrote for this network.");
  // Read the schema first, to detect corruption. If the next statement then fails, the cause is that the metadata table
  // `tables` is missing or has other columns.
  TRY(read_schema(database_));
  auto row = database_.prepare(
      "SELECT chain_id, user_version, version, height, log_size, clock_ms, replay FROM tables, pragma_user_version");
  if (!row) return none;
  TRY_ASSIGN(const auto found, row->step());
  if (!found || row->text(0) != chain_id_.hex() || row->number(1) != kContentVersion) return none;
  schema_matches_ = row->text(2) == schema_fingerprint();
  position_ = {Height{static_cast<std::uint64_t>(row->number(3))}, LogSize{static_cast<std::uint64_t>(row->number(4))}};
  clock_ = TimeMs{row->number(5)};
  replay_ = row->number(6) != 0;
  return values_.read_confidentiality(database_);
}

// Finds the tables that need refilling. A table whose CREATE statement is unchanged is assumed to have the right rows.
Result<void> LedgerTables::find_outdated_tables() {
  TRY_ASSIGN(const auto found, read_schema(database_));
  schema_matches_ = schema_matches_ && std::ranges::is_permutation(schema_, found);
  if (schema_matches_) return {};
  Names changed;
  for (const SchemaObject& object : schema_)
    if (!std::ranges::contains(found, object)) changed.insert(object.name);
  if (values_.is_confidential() &&
      std::ranges::any_of(kValueTables, [&](std::string_view name) { return changed.contains(name); }))
    return fail(Reason::NOT_FOUND, "tables", "another release wrote the tables of confidential values",
                "The node will build all tables again.");
  const auto note = [&](const std::vector<MessageTable>& tables) {
    for (const MessageTable& table : tables)
      if (changed.contains(table.name)) outdated_.insert(table.name);
  };
  for (const RecordKind& kind : record_kinds()) note(record_tables(kind));
  if (changed.contains(kAllEvents)) outdated_.emplace(kAllEvents);
  for (const EventKind& kind : event_kinds()) {
    // A changed event table needs no refill if no such event has occurred, which is typical for a new kind of event.
    bool happened = changed.contains(kAllEvents);
    const std::vector<MessageTable> tables = event_tables(kind);
    const auto is_changed = [&](const MessageTable& table) { return changed.contains(table.name); };
    if (!happened && std::ranges::any_of(tables, is_changed)) {
      TRY_ASSIGN(auto event, database_.prepare("SELECT 1 FROM events WHERE action = ? LIMIT 1"));
      TRY_ASSIGN(const auto row, event.bind(0, kind.name).step());
      happened = row;
    }
    if (happened) note(tables);
  }
  return {};
}

// Updates the schema, and then recomputes every table that triggers maintain, because any changed object may affect
// them.
Result<void> LedgerTables::migrate_schema() {
  TRY(apply_schema(database_, schema_));
  for (const SchemaObject& object : schema_) {
    constexpr std::string_view kCounted = "_counted";
    if (object.kind != "view" || !object.name.ends_with(kCounted)) continue;
    const std::string kept = object.name.substr(0, object.name.size() - kCounted.size());
    TRY(database_.run("DELETE FROM " + kept));
    TRY(database_.run("INSERT INTO " + kept + " SELECT * FROM " + object.name));
  }
  return database_.run("PRAGMA user_version = " + std::to_string(kContentVersion) +
                       "; DELETE FROM tables; INSERT INTO tables (version, chain_id) VALUES ('" + schema_fingerprint() +
                       "', '" + chain_id_.hex() + "')");
}

// Without triggers, a load of all records is faster. migrate_schema() restores them and recomputes their tables once.
Result<void> LedgerTables::drop_triggers() {
  TRY_ASSIGN(const auto found, read_schema(database_));
  for (const SchemaObject& object : found)
    if (object.kind == "trigger") TRY(database_.run("DROP TRIGGER " + object.name));
  return {};
}

Result<void> LedgerTables::copy_refilled_tables() {
  SchemaObjects quiet = schema_;
  std::erase_if(quiet, [](const SchemaObject& object) { return object.kind == "trigger"; });
  TRY(apply_schema(database_, quiet));
  for (const std::string& name : outdated_) {
    std::string statement = "INSERT INTO main.\"";
    TRY(database_.run(statement.append(name).append("\" SELECT * FROM filled.\"").append(name).append("\"")));
  }
  return prepare();
}

Result<void> LedgerTables::prepare() {
  TRY(RowBatch::enable(database_));
  const auto add_writer = [this](auto& writers, auto key, std::vector<MessageTable> shapes) {
    std::erase_if(shapes, [this](const MessageTable& shape) { return !only_.empty() && !only_.contains(shape.name); });
    if (!shapes.empty()) writers.emplace(key, MessageWriter(std::move(shapes)));
  };
  for (const RecordKind& kind : record_kinds()) add_writer(records_, std::string(kind.prefix), record_tables(kind));
  for (const EventKind& kind : event_kinds()) add_writer(events_, kind.type, event_tables(kind));
  if (only_.empty()) TRY(values_.prepare(database_));
  if (!only_.empty() && !only_.contains(kAllEvents)) return {};
  TRY_ASSIGN(auto all, database_.prepare("INSERT OR REPLACE INTO events " + event_rows_.select()));
  all_events_ = std::make_unique<Statement>(std::move(all));
  return {};
}

ZeroPrice LedgerTables::zero_price() const {
  return values_.is_confidential() ? ZeroPrice::kUnknown : ZeroPrice::kZero;
}

Result<void> LedgerTables::flush() {
  if (event_rows_.rows() > 0) TRY(event_rows_.run(*all_events_));
  for (auto& [type, writer] : events_) TRY(writer.flush(database_));
  for (auto& [prefix, writer] : records_) TRY(writer.flush(database_));
  return {};
}

Result<void> LedgerTables::put_record(const std::string& key, const std::string& value) {
  const RecordKind* kind = record_kind_of_key(key);
  if (kind == nullptr) return fail(Reason::MALFORMED, key, "the key belongs to no kind of record");
  const auto writer = records_.find(kind->prefix);
  if (writer == records_.end()) return {};
  const std::unique_ptr<google::protobuf::Message> record(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind->type)->New());
  if (!record->ParseFromString(value)) return fail(Reason::MALFORMED, key, "the record cannot be parsed");
  const std::string_view own =
      kind->key_suffix.empty() ? std::string_view(key) : std::string_view(key).substr(kind->prefix.size());
  if (kind->type == v1::CertificateRecord::descriptor())
    TRY(values_.add_certificate(own, static_cast<v1::CertificateRecord&>(*record)));
  if (kind->type == v1::CorrectionRecord::descriptor()) {
    // The correction of a receipt reads the events of its supplements.
    TRY(flush());
    TRY(values_.add_correction(own, static_cast<v1::CorrectionRecord&>(*record)));
  }
  return writer->second.add_record(database_, own, *record, zero_price());
}

Result<void> LedgerTables::add_envelope(const TableBlock& block, std::uint64_t log_index,
                                        const OpenedEnvelope& envelope) {
  for (int position = 0; position < envelope.envelope().events_size(); ++position) {
    const v1::Event& event = envelope.envelope().events(position);
    const auto content = open_event(event);
    if (!content) return fail(Reason::MALFORMED, "log entry " + std::to_string(log_index), content.error().message);
    if (event.has_advance_clock()) clock_ = TimeMs{event.advance_clock().to_ms()};
    const auto index = static_cast<std::int64_t>(log_index);
    TRY_ASSIGN(const auto revealed,
               values_.add_event(envelope.envelope().participant(), *content->kind, *content->message));
    if (const auto writer = events_.find(content->kind->type); writer != events_.end())
      TRY(writer->second.add_event(database_, index, position, revealed ? *revealed : *content->message, zero_price()));
    if (!all_events_) continue;
    const std::string at = format_time(replay_ ? clock_ : block.time_ms);
    const std::string number = certificate_of_event(event, *content);
    event_rows_.add(index).add(std::int64_t{position}).add(static_cast<std::int64_t>(block.height.value)).add(at);
    event_rows_.add(envelope.envelope().participant()).add(content->kind->name);
    (number.empty() ? event_rows_.add_null() : event_rows_.add(number))
        .add(envelope.key().hex())
        .add(envelope.id().hex());
    if (event_rows_.is_full()) TRY(event_rows_.run(*all_events_));
  }
  return {};
}

Result<void> LedgerTables::add_block(const TableBlock& block) {
  if (block.height.value != position_.height.value + 1)
    return fail(Reason::MALFORMED, "block " + std::to_string(block.height.value), "the block is out of order");
  std::uint64_t log_index = block.first_index.value;
  for (const EnvelopePtr& envelope : block.envelopes) TRY(add_envelope(block, log_index++, *envelope));
  position_ = {block.height, LogSize{log_index + 1}};  // The block's own log entry follows its envelopes.
  if (!replay_) clock_ = block.time_ms;
  return {};
}

// The statement is cached, because it includes the triggers that finish each transaction's postponed work. Compiling
// them takes longer than writing a block.
Result<void> LedgerTables::save_position() {
  TRY_ASSIGN(auto statement, database_.prepare_cached(
                                 "UPDATE tables SET height = ?, log_size = ?, clock = ?, clock_ms = ?, replay = ?"));
  statement.bind(0, static_cast<std::int64_t>(position_.height.value));
  statement.bind(1, static_cast<std::int64_t>(position_.log_size.value));
  // The clock stays NULL until the genesis state is added.
  if (clock_ != TimeMs{}) statement.bind(2, format_time(clock_));
  statement.bind(3, clock_.value).bind(4, static_cast<std::int64_t>(replay_));
  return statement.run();
}

Result<void> LedgerTables::in_transaction(const std::function<Result<void>()>& work) {
  const Position before = position_;
  const TimeMs clock = clock_;
  Result<void> done = database_.run("BEGIN");
  if (done) done = work();
  if (done) done = flush();
  if (done) done = save_position();
  if (done) done = database_.run("COMMIT");
  if (done) return done;
  position_ = before;
  clock_ = clock;
  event_rows_.clear();
  for (auto& [type, writer] : events_) writer.discard();
  for (auto& [prefix, writer] : records_) writer.discard();
  (void)database_.run("ROLLBACK");
  return done;
}

Result<void> LedgerTables::add_genesis(const StateChanges& state, TimeMs genesis_time) {
  KIMBERLITE_ASSERT(position_ == Position{}, "the genesis state is added before any block");
  return in_transaction([&]() -> Result<void> {
    v1::NetworkRecord network;
    network.ParseFromString(state.at("network"));
    replay_ = network.clock() == v1::CLOCK_REPLAY;
    clock_ = genesis_time;
    TRY(values_.add_genesis(database_, state));
    for (const auto& [key, value] : state) TRY(put_record(key, value));
    return {};
  });
}

Result<void> LedgerTables::catch_up(const NextBlocks& next_blocks, const NextRecords& next_records, Records records_are,
                                    const std::filesystem::path& filled) {
  if (!outdated_.empty()) TRY(database_.attach(filled, "filled"));
  const Result<void> done = in_transaction([&]() -> Result<void> {
    if (!outdated_.empty()) TRY(copy_refilled_tables());
    for (auto blocks = next_blocks(); !blocks || !blocks->empty(); blocks = next_blocks()) {
      TRY(blocks);
      for (const TableBlock& block : *blocks) TRY(add_block(block));
    }
    if (records_are == Records::kAll) TRY(drop_triggers());
    for (auto records = next_records(); !records || !records->empty(); records = next_records()) {
      TRY(records);
      for (const auto& [key, value] : *records) TRY(put_record(key, value));
      TRY(flush());
    }
    TRY(flush());
    return outdated_.empty() && records_are == Records::kChanged ? Result<void>() : migrate_schema();
  });
  if (!done || outdated_.empty()) return done;
  outdated_.clear();
  return database_.run("DETACH filled");
}

Result<void> LedgerTables::add_recovery(const Recovery& recovery) {
  return in_transaction([&]() -> Result<void> {
    TRY_ASSIGN(auto insert,
               database_.prepare("INSERT OR REPLACE INTO recovery_signatures VALUES (?, ?, ?, ?, ?, ?, ?)"));
    const std::string at = format_time(recovery.time_ms);
    const std::string block = recovery.block.hex();
    for (const Validator& signer : recovery.signers) {
      const std::string key = signer.key.hex();
      insert.bind(0, static_cast<std::int64_t>(recovery.epoch.value)).bind(1, signer.participant).bind(2, key);
      insert.bind(3, static_cast<std::int64_t>(recovery.height.value));
      insert.bind(4, static_cast<std::int64_t>(recovery.record_index.value)).bind(5, at).bind(6, block);
      TRY(insert.run());
    }
    return {};
  });
}

Result<void> LedgerTables::merge_write_ahead_log() {
  records_.clear();
  events_.clear();
  all_events_.reset();
  values_.finish();
  return database_.run("PRAGMA journal_mode = DELETE");
}

Result<void> LedgerTables::finish_writing() {
  TRY(merge_write_ahead_log());
  // Changing the journal mode needs an exclusive lock. If it were left until the file has readers, their queries or the
  // next open() could fail.
  return database_.run("PRAGMA journal_mode = WAL");
}

Result<void> LedgerTables::close() {
  TRY(merge_write_ahead_log());
  return database_.run("PRAGMA optimize");
}

Result<void> LedgerTables::add(const std::vector<TableBlock>& blocks) {
  return in_transaction([&]() -> Result<void> {
    // Write only the last version of each record, because writing records dominates the cost.
    std::map<std::string_view, const StateChanges::value_type*> newest;
    for (const TableBlock& block : blocks) {
      TRY(add_block(block));
      if (!block.changes) continue;
      for (const auto& change : *block.changes) newest.insert_or_assign(change.first, &change);
    }
    for (const auto& [key, change] : newest) TRY(put_record(change->first, change->second));
    return {};
  });
}

}  // namespace kimberlite::tables
