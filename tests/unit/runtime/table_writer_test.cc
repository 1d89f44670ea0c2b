// Tests of TableWriter after upgrades, corruption, failures and restarts. Unchanged tables are kept, the rest is
// rebuilt, and the result must equal a freshly built file. An upgrade is simulated by altering the schema.
#include "node/runtime/daemon/table_writer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fstream>
#include <functional>
#include <future>
#include <stdexcept>
#include <thread>
#include <utility>

#include "node/ledger/genesis_state.h"
#include "proto/base/civil_time.h"
#include "proto/log/block.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

using tables::Database;
using testing::HasSubstr;
using testing::IsEmpty;

/// Counts of what the writer has read from the store.
struct Reads {
  std::atomic<std::uint64_t> first_leaf{std::numeric_limits<std::uint64_t>::max()};
  std::atomic<std::uint64_t> leaves{0};
  std::atomic<std::uint64_t> records{0};
  std::atomic<std::uint64_t> epoch_links{0};  ///< The writer looks for a new link in each write.
  /// Runs on the writer's thread, and may change the leaves that it has read.
  std::function<void(std::vector<std::string>&)> on_leaves = [](const auto&) {};
};

/// A snapshot that counts reads and truncates the log at a given height. Its state records are still the newest ones.
class CountedSnapshot final : public storage::Snapshot {
 public:
  CountedSnapshot(std::shared_ptr<const Snapshot> whole, Reads& reads, Height height)
      : whole_(std::move(whole)), reads_(reads), tip_(whole_->tip()) {
    tip_.height = height;
    const auto record = whole_->record_leaf(height);  // genesis has no record
    tip_.log_size = record ? decode_block_leaf(*record)->log_size() : LogSize{};
  }
  const storage::Tip& tip() const override { return tip_; }
  std::vector<storage::StateItem> list(std::string_view prefix, std::string_view after,
                                       std::size_t limit) const override {
    auto items = whole_->list(prefix, after, limit);
    reads_.records += items.size();
    return items;
  }
  Result<std::vector<std::string>> leaves(LogIndex first, std::size_t count, std::size_t bytes_max) const override {
    reads_.first_leaf = std::min(reads_.first_leaf.load(), first.value);
    auto leaves = whole_->leaves(first, std::min(count, tip_.log_size.value - first.value), bytes_max);
    if (leaves) reads_.leaves += leaves->size();
    if (leaves) reads_.on_leaves(*leaves);
    return leaves;
  }
  std::optional<std::string> get(std::string_view key) const override { return whole_->get(key); }
  std::optional<std::set<std::string>> changed_since(Height height, std::string_view after,
                                                     std::size_t limit) const override {
    return whole_->changed_since(height, after, limit);
  }
  storage::MapPagePtr page(const storage::MapPageId& id) const override { return whole_->page(id); }
  Digest state_root() const override { return whole_->state_root(); }
  std::optional<storage::EnvelopeLocation> find_envelope(const Digest& id) const override {
    return whole_->find_envelope(id);
  }
  Result<Digest> log_node(unsigned level, std::uint64_t index) const override { return whole_->log_node(level, index); }
  Result<std::string> tile(unsigned level, std::uint64_t index, unsigned width) const override {
    return whole_->tile(level, index, width);
  }
  Result<std::string> entry_bundle(std::uint64_t index, unsigned width) const override {
    return whole_->entry_bundle(index, width);
  }
  std::optional<std::string> record_leaf(Height height) const override { return whole_->record_leaf(height); }
  std::optional<Height> height_of(const Digest& block) const override { return whole_->height_of(block); }
  std::optional<std::string> epoch_link(Epoch epoch) const override {
    ++reads_.epoch_links;
    return whole_->epoch_link(epoch);
  }
  CompactRange log_range() const override { return whole_->log_range(); }

 private:
  std::shared_ptr<const Snapshot> whole_;
  Reads& reads_;
  storage::Tip tip_;
};

/// Polls until the condition holds. Returns false if the test times out. The pause grows, because a check may read the
/// whole database, and frequent checks would starve the writer, which has a low priority.
bool wait_until(const std::function<bool()>& holds) {
  constexpr std::chrono::milliseconds kPauseMax{250};
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kTestTimeoutMs);
  for (std::chrono::milliseconds pause{5}; !holds(); pause = std::min(2 * pause, kPauseMax)) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(pause);
  }
  return true;
}

/// Runs a query and returns each row as one string, with "|" before each column.
Result<std::vector<std::string>> rows(Database& database, const std::string& query) {
  TRY_ASSIGN(auto statement, database.prepare(query));
  std::vector<std::string> all;
  auto more = statement.step();
  for (; more && *more; more = statement.step()) {
    std::string row;
    for (int column = 0; column < statement.columns(); ++column) row += "|" + statement.text(column);
    all.push_back(row);
  }
  return more ? Result<std::vector<std::string>>(std::move(all)) : std::unexpected(more.error());
}

/// Returns a database's schema statements and all rows of its tables.
Result<std::vector<std::string>> content(const std::filesystem::path& file) {
  TRY_ASSIGN(auto database, Database::open(file, Database::Mode::kRead));
  auto all = rows(database, "SELECT type, name, sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY type, name");
  const auto names = rows(database, "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name");
  if (!all || !names) return all;
  for (const std::string& name : *names) {
    const auto table = rows(database, "SELECT * FROM \"" + name.substr(1) + "\"");
    if (!table) return table;
    for (const std::string& row : *table) all->push_back(name + row);
  }
  return all;
}

class TableWriterTest : public testing::Test {
 protected:
  static void SetUpTestSuite() {
    network_ = std::make_unique<TestNetwork>(kFour);
    network_->start_all();
    for (std::uint64_t number = 1; number <= kCertificates; ++number) {
      ASSERT_EQ(network_->submit("BW", network_->issue("BW", "IN", number)).outcome, Outcome::kFinal);
      const std::string shipped = test::certificate_number("BW", number);
      ASSERT_EQ(network_->submit("BW", network_->sign(test::office_key("BW"), test::ship(shipped))).outcome,
                Outcome::kFinal);
    }
    ASSERT_TRUE(network_->wait_equal(2 * kCertificates));
    for (const std::string& code : kFour) network_->stop(code);
    const GenesisDocument& genesis = network_->genesis();
    auto store = storage::Store::open(
        {network_->configuration("BW").data_dir / "store", genesis.chain_id, ledger::genesis_state(genesis)});
    ASSERT_TRUE(store) << store.error().to_string();
    store_ = *std::move(store);
  }
  static void TearDownTestSuite() {
    store_.reset();
    network_.reset();
  }

  /// The first test builds the file, and the others start with a copy.
  void SetUp() override {
    const auto original = network_->folder() / "fresh";
    if (std::filesystem::exists(original)) return std::filesystem::copy(original, file_.parent_path());
    follow();
    std::filesystem::copy(file_.parent_path(), original);
    fresh_ = content(file_).value();
    reads_.leaves = 0;
    reads_.records = 0;
  }

  static Height top() { return store_->snapshot()->tip().height; }

  std::unique_ptr<TableWriter> writer(Height height = top()) {
    final_height_ = height;
    return std::make_unique<TableWriter>(file_, network_->genesis(), [this] {
      return std::make_shared<CountedSnapshot>(store_->snapshot(), reads_, final_height_);
    });
  }

  /// Returns a writer that has built a new file up to this height.
  std::unique_ptr<TableWriter> writer_of_new_file(Height height) {
    std::filesystem::remove_all(file_.parent_path());
    auto node = writer(height);
    EXPECT_TRUE(wait_until([&] { return node->state().height == height; }));
    return node;
  }

  /// Returns a stored block without its events, and with other changes.
  static ExecutedPtr block_with(Height height, const StateChanges& changes = {}) {
    auto block = std::make_shared<ExecutedBlock>();
    block->header = decode_block_leaf(*store_->snapshot()->record_leaf(height)).value();
    block->state = std::make_shared<storage::StateOverlay>(store_->snapshot());
    block->state->apply(changes);
    return block;
  }

  static bool reaches(TableWriter& node, TablesState::Phase phase) {
    return wait_until([&] { return node.state().phase == phase; });
  }

  /// Runs a writer until it reaches the end of the log, and then stops it.
  void follow() {
    const auto node = writer();
    ASSERT_TRUE(wait_until([&] { return node->state().height == top(); }));
  }

  /// Runs SQL statements directly on the tables file.
  void change(const std::string& statements) const {
    const Result<void> changed = Database::open(file_, Database::Mode::kWrite)->run(statements);
    ASSERT_TRUE(changed) << changed.error().to_string();
  }

  /// Returns the schema statements and rows that differ from a freshly built file.
  [[nodiscard]] std::vector<std::string> differences() const {
    std::vector<std::string> found = content(file_).value();
    std::vector<std::string> fresh = fresh_;
    std::ranges::sort(found);
    std::ranges::sort(fresh);
    std::vector<std::string> differing;
    std::ranges::set_symmetric_difference(found, fresh, std::back_inserter(differing));
    return differing;
  }

  /// Returns how many of the marker values from kMark remain.
  [[nodiscard]] std::size_t marked() const {
    auto database = Database::open(file_, Database::Mode::kRead);
    return rows(*database,
                "SELECT name FROM participants WHERE name = 'marked' UNION ALL "
                "SELECT importer FROM event_cert_issue WHERE importer = 'marked'")
        .value()
        .size();
  }

  static constexpr std::uint64_t kCertificates = 5;
  static inline std::unique_ptr<TestNetwork> network_;
  static inline std::unique_ptr<storage::Store> store_;
  static inline std::vector<std::string> fresh_;  ///< The content of a freshly built file.
  test::TemporaryFolder folder_;
  const std::filesystem::path file_ = folder_.path() / "tables" / "ledger.sqlite";
  Reads reads_;
  std::atomic<Height> final_height_;  ///< The height at which the writer's store ends.
};

/// Writes marker values, which survive only if their tables are not rebuilt.
constexpr const char* kMark =
    "UPDATE participants SET name = 'marked' WHERE key = 'BW';"
    "UPDATE event_cert_issue SET importer = 'marked' WHERE number = 'BW-0000001';";
constexpr const char* kUnmark =
    "UPDATE participants SET name = 'Participant BW' WHERE name = 'marked';"
    "UPDATE event_cert_issue SET importer = 'IN' WHERE importer = 'marked'";

TEST_F(TableWriterTest, ChangedViewsAndIndexesKeepTheRows) {
  // Simulate an older release's file, with missing, different and obsolete views, indexes and tables.
  change(
      std::string(kMark) +
      "UPDATE tables SET version = '0123456789abcdef'; DROP VIEW dollars; DROP VIEW today; DROP INDEX draws_by_source;"
      "CREATE VIEW today AS SELECT 'another text' AS duty; CREATE VIEW gone AS SELECT 1 AS one;"
      "CREATE TABLE event_gone (log_index INTEGER); DELETE FROM sums");
  follow();
  EXPECT_EQ(reads_.leaves, 0U);
  EXPECT_EQ(reads_.records, 0U);
  EXPECT_EQ(marked(), 2U);
  change(kUnmark);
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, ATableOfEventsWithAnotherColumnIsFilledFromTheLog) {
  change(std::string(kMark) +
         "DROP TABLE event_cert_ship; CREATE TABLE event_cert_ship (log_index INTEGER, position INTEGER, PRIMARY KEY "
         "(log_index, position)) WITHOUT ROWID; DROP TABLE event_cert_void");
  follow();
  EXPECT_EQ(reads_.leaves, store_->snapshot()->tip().log_size.value);
  EXPECT_EQ(reads_.records, 0U);
  EXPECT_EQ(marked(), 2U);
  change(kUnmark);
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, ATableOfEventsThatNeverHappenedNeedsNoLog) {
  change(std::string(kMark) + "DROP TABLE event_cert_void");
  follow();
  EXPECT_EQ(reads_.leaves, 0U);
  EXPECT_EQ(marked(), 2U);
  change(kUnmark);
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, ATableOfRecordsWithAnotherColumnIsFilledFromTheState) {
  change(std::string(kMark) + "DROP TABLE certificates; CREATE TABLE certificates (key TEXT, colour TEXT)");
  follow();
  EXPECT_EQ(reads_.leaves, 0U);
  EXPECT_GT(reads_.records, kCertificates);
  EXPECT_EQ(marked(), 2U);
  change(kUnmark);
  EXPECT_THAT(differences(), IsEmpty()) << "the sums that triggers maintain are rebuilt too";
}

TEST_F(TableWriterTest, RebuildsAChangedEventsTable) {
  change(std::string(kMark) + "ALTER TABLE events ADD COLUMN colour TEXT; DROP TABLE event_cert_ship");
  follow();
  EXPECT_EQ(marked(), 2U);
  change(kUnmark);
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, AddsMissedBlocksWhileRebuildingTables) {
  std::filesystem::remove_all(file_.parent_path());
  const Height earlier{4};
  {
    const auto node = writer(earlier);
    ASSERT_TRUE(wait_until([&] { return node->state().height == earlier; }));
  }
  change("DROP TABLE event_cert_ship; DROP TABLE certificates_hs; DROP VIEW today");
  std::filesystem::create_directories(file_.parent_path() / "filling.sqlite" / "in the way");
  follow();
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, ReadsOnlyTheRecordsThatMissedBlocksChanged) {
  std::filesystem::remove_all(file_.parent_path());
  const Height earlier{4};  // two certificates were issued and shipped
  {
    const auto node = writer(earlier);
    ASSERT_TRUE(wait_until([&] { return node->state().height == earlier; }));
  }
  change("UPDATE certificates SET exporter_trader = 'old'");
  reads_.records = 0;
  follow();
  EXPECT_EQ(reads_.records, 0U);
  auto database = Database::open(file_, Database::Mode::kRead);
  EXPECT_EQ(rows(*database, "SELECT key FROM certificates WHERE exporter_trader = 'old'").value(),
            (std::vector<std::string>{"|BW-0000001", "|BW-0000002"}));
  change("UPDATE certificates SET exporter_trader = 'BW-TRADER-01'");
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, TablesWithoutABlockStayWhenTheNodeStartsAgain) {
  std::filesystem::remove_all(file_.parent_path());
  for (const char* statement : {"UPDATE participants SET name = 'marked' WHERE key = 'BW'", kUnmark}) {
    const auto node = writer(Height{});
    ASSERT_TRUE(wait_until([&] { return content(file_).has_value(); }));
    change(statement);
  }
  EXPECT_EQ(marked(), 0U);
  follow();
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, ResumesAnInterruptedRebuild) {
  change("DROP TABLE event_cert_ship; CREATE TABLE event_cert_ship (colour TEXT)");
  const auto before = content(file_).value();
  const Height half{5};
  const auto filling = file_.parent_path() / "filling.sqlite";
  {
    // The store ends at `half`, so the rebuild cannot finish.
    const auto node = writer(half);
    ASSERT_TRUE(wait_until([&] {
      auto database = Database::open(filling, Database::Mode::kRead);
      const auto height = database ? rows(*database, "SELECT height FROM tables") : std::unexpected(database.error());
      return height && *height == std::vector<std::string>{"|5"};
    }));
    EXPECT_EQ(content(file_).value(), before) << "the old tables stay during the rebuild";
    EXPECT_EQ(node->state().phase, TablesState::Phase::kBuilding);
    EXPECT_FALSE(node->state().height) << "queries must not meet the old columns";
  }
  EXPECT_EQ(content(file_).value(), before);
  const std::uint64_t log_size = decode_block_leaf(*store_->snapshot()->record_leaf(half))->log_size().value;
  EXPECT_EQ(reads_.leaves, log_size);
  reads_.first_leaf = store_->snapshot()->tip().log_size.value;
  follow();
  EXPECT_EQ(reads_.first_leaf, log_size);
  EXPECT_THAT(differences(), IsEmpty());
  EXPECT_FALSE(std::filesystem::exists(filling));
}

TEST_F(TableWriterTest, RebuildsAFileWithUnexpectedMetadata) {
  for (const char* other : {"PRAGMA user_version = 9", "UPDATE tables SET chain_id = 'another'", "DROP TABLE tables",
                            "UPDATE tables SET height = 0, log_size = 0, clock_ms = 0", "DELETE FROM tables"}) {
    change(std::string(kMark) + other);
    follow();
    EXPECT_THAT(differences(), IsEmpty()) << other;
  }
}

/// Keeps the writer's next transaction inside one statement for ever.
constexpr const char* kEndlessTrigger =
    "CREATE VIEW endless AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n;"
    "CREATE TRIGGER stuck AFTER UPDATE ON tables BEGIN SELECT * FROM endless; END";

TEST_F(TableWriterTest, AWriterThatIsStuckInAStatementWarnsAfterAMinuteAndStops) {
  const auto node = writer_of_new_file(Height{4});
  change(kEndlessTrigger);
  reads_.epoch_links = 0;
  const ExecutedPtr block = block_with(Height{5});
  final_height_ = block->header.height;
  node->add({block});
  ASSERT_TRUE(wait_until([&] { return reads_.epoch_links > 0; }));

  const auto after = [&](std::int64_t ms) { return node->state(TimeMs{block->header.time_ms.value + ms}, TimeMs{ms}); };
  EXPECT_EQ(after(kTablesLateMs - 1).phase, TablesState::Phase::kCurrent);
  EXPECT_EQ(after(kTablesLateMs).phase, TablesState::Phase::kBehind);
  EXPECT_THAT(after(kTablesLateMs).why, HasSubstr("block 5,"));
  EXPECT_EQ(after(kTablesLateMs + kTablesWarningMs - 1).warning, "");
  EXPECT_THAT(after(kTablesLateMs + kTablesWarningMs).warning, HasSubstr("still behind"));
}

TEST_F(TableWriterTest, ABuildThatIsStuckInAStatementWarnsAfterAMinuteAndStops) {
  std::filesystem::remove_all(file_.parent_path());
  std::promise<void> is_filling;
  reads_.on_leaves = [&](const auto&) {
    EXPECT_TRUE(Database::open(file_.parent_path() / "filling.sqlite", Database::Mode::kWrite)->run(kEndlessTrigger));
    is_filling.set_value();
  };
  const auto node = writer();
  is_filling.get_future().wait();
  EXPECT_EQ(node->state({}, {}).warning, "");
  EXPECT_THAT(node->state({}, TimeMs{kTablesWarningMs}).warning, HasSubstr("still being built"));
}

TEST_F(TableWriterTest, ABadRecordFailsAtItsOwnBlock) {
  for (const char* key : {"network", "no such kind"}) {
    reads_.on_leaves = [](const auto&) {};
    const auto node = writer_of_new_file(Height{4});
    reads_.on_leaves = [](auto& leaves) { leaves.front() = "a retry fails too"; };
    final_height_ = Height{7};
    node->add({block_with(Height{5}), block_with(Height{6}, {{key, "\xff"}}), block_with(Height{7})});
    ASSERT_TRUE(reaches(*node, TablesState::Phase::kFailed)) << key;
    EXPECT_EQ(node->state().height, Height{5});
    EXPECT_THAT(node->state().warning, HasSubstr("failed at block 6,"));
  }
}

TEST_F(TableWriterTest, ABadLogEntryOrAnExceptionIsAFailureUntilARetrySucceeds) {
  writer_of_new_file(Height{4});
  reads_.on_leaves = [](auto& leaves) { leaves.front() = "no leaf"; };
  EXPECT_TRUE(reaches(*writer(), TablesState::Phase::kFailed));

  std::atomic<bool> throws = true;
  reads_.on_leaves = [&](const auto&) {
    if (throws) throw std::out_of_range("a private detail");
  };
  testing::internal::CaptureStderr();
  const auto node = writer();
  EXPECT_TRUE(reaches(*node, TablesState::Phase::kFailed));
  EXPECT_THAT(testing::internal::GetCapturedStderr(), HasSubstr("a private detail"));
  EXPECT_EQ(node->state().why, "the query tables failed at block 5, because an unexpected error occurred");
  throws = false;
  ASSERT_TRUE(reaches(*node, TablesState::Phase::kCurrent));
  EXPECT_EQ(node->state().warning, "");
  EXPECT_THAT(differences(), IsEmpty());
}

TEST(FailedTables, RaiseAWarningAndLeaveTheNodeWorking) {
  TestNetwork network({"BW"});
  const auto folder = network.configuration("BW").data_dir / "tables";
  std::filesystem::remove_all(folder);
  std::ofstream(folder) << "a file in the folder's place";
  Node& node = network.start("BW");
  ASSERT_TRUE(wait_until([&] { return node.tables().phase == TablesState::Phase::kFailed; }));
  EXPECT_THAT(node.status().warnings, testing::Contains(node.tables().warning));
  EXPECT_THAT(node.status().tables_stale_reason, HasSubstr("could not be built, because a file is inaccessible"));
  EXPECT_THAT(node.tables().warning, testing::Not(HasSubstr(folder.string())));
  EXPECT_TRUE(wait_until([&] { return node.status().core.progressing; }));
}

/// If the test runs as root, switches to an unprivileged user while this object exists, so that file permissions apply.
class UnprivilegedUser {
 public:
  explicit UnprivilegedUser(const std::filesystem::path& folder) : root_(::geteuid() == 0) {
    constexpr uid_t kOther = 65'534;
    if (!root_) return;
    // Let the unprivileged user traverse the test run's private temporary folder.
    using std::filesystem::perms;
    std::filesystem::permissions(std::filesystem::temp_directory_path(), perms::group_exec | perms::others_exec,
                                 std::filesystem::perm_options::add);
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder))
      EXPECT_EQ(::chown(entry.path().c_str(), kOther, 0), 0);
    EXPECT_EQ(::chown(folder.c_str(), kOther, 0), 0);
    EXPECT_EQ(::seteuid(kOther), 0);
  }
  ~UnprivilegedUser() {
    if (root_) EXPECT_EQ(::seteuid(0), 0);
  }
  UnprivilegedUser(const UnprivilegedUser&) = delete;
  UnprivilegedUser& operator=(const UnprivilegedUser&) = delete;

 private:
  bool root_;
};

/// Returns ways to damage a database file. Some are detected on opening, others only when a page is read.
std::vector<std::pair<std::string, std::function<void(const std::filesystem::path&)>>> damages() {
  const auto overwrite = [](const std::filesystem::path& file, std::uintmax_t from, std::uintmax_t bytes) {
    std::fstream stream(file, std::ios::in | std::ios::out | std::ios::binary);
    stream.seekp(static_cast<std::streamoff>(from));
    stream << std::string(bytes, '\0');
  };
  using std::filesystem::file_size;
  return {{"no database", [](const auto& file) { std::ofstream(file) << "no database, but a text of some length"; }},
          {"zeros", [=](const auto& file) { overwrite(file, 0, file_size(file)); }},
          {"zeros behind the first page", [=](const auto& file) { overwrite(file, 4'096, file_size(file) - 4'096); }},
          {"zeros at the end", [=](const auto& file) { overwrite(file, file_size(file) / 2, file_size(file) / 2); }},
          {"cut", [](const auto& file) { std::filesystem::resize_file(file, file_size(file) / 2); }},
          {"empty", [](const auto& file) { std::filesystem::resize_file(file, 0); }},
          {"malformed schema",
           [](const auto& file) {
             const auto made = Database::open(file, Database::Mode::kWrite)
                                   ->run(
                                       "CREATE TABLE spoilt (a); PRAGMA writable_schema = ON; UPDATE sqlite_schema SET "
                                       "sql = 'CREATE TABLE' WHERE name = 'spoilt'");
             ASSERT_TRUE(made) << made.error().to_string();
           }},
          {"a folder",
           [](const auto& file) {
             std::filesystem::remove(file);
             std::filesystem::create_directories(file / "inner");
           }},
          {"no rights", [](const auto& file) { std::filesystem::permissions(file, std::filesystem::perms::none); }}};
}

TEST_F(TableWriterTest, RebuildsDamagedTables) {
  const UnprivilegedUser rights(folder_.path());
  for (const bool running : {false, true}) {
    for (const auto& [name, damage] : damages()) {
      const std::string when = name + (running ? " while the node runs" : " before its start");
      testing::internal::CaptureStderr();
      {
        auto node = running ? writer() : nullptr;
        if (node) EXPECT_TRUE(wait_until([&] { return node->state().height == top(); }));
        damage(file_);
        if (!node) node = writer();
        // Report each read error to the writer, as real readers do, until the file has been rebuilt.
        EXPECT_TRUE(wait_until([&] {
          const auto read = content(file_);
          if (!read) node->report_read_error(read.error());
          return read && *read == fresh_;
        })) << when;
      }
      const std::string log_output = testing::internal::GetCapturedStderr();
      const std::size_t first = log_output.find("tables_damaged");
      EXPECT_NE(first, std::string::npos) << when << ": " << log_output;
      EXPECT_EQ(log_output.find("tables_damaged", first + 1), std::string::npos) << when << ": " << log_output;
    }
  }
}

TEST_F(TableWriterTest, RebuildsDeletedTablesAfterAReadError) {
  const auto node = writer();
  ASSERT_TRUE(wait_until([&] { return node->state().height == top(); }));
  std::filesystem::remove_all(file_.parent_path());
  EXPECT_TRUE(wait_until([&] {
    const auto read = content(file_);
    if (!read) node->report_read_error(read.error());
    return read && *read == fresh_;
  }));
}

TEST_F(TableWriterTest, DeletedTablesCountAsBuildingWithoutAReadError) {
  const auto node = writer_of_new_file(top());
  std::filesystem::remove(file_);
  EXPECT_EQ(node->state().phase, TablesState::Phase::kBuilding);
  ASSERT_TRUE(reaches(*node, TablesState::Phase::kCurrent));
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(TableWriterTest, ALockedFileIsNotDamaged) {
  change(kMark);
  auto other = Database::open(file_, Database::Mode::kWrite);
  ASSERT_TRUE(other->run("PRAGMA locking_mode = EXCLUSIVE; BEGIN IMMEDIATE; DELETE FROM participants"));
  const auto node = writer();
  const auto refused = tables::LedgerTables::open(file_, network_->genesis().chain_id);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().reason, Reason::STORE_IO) << refused.error().to_string();
  node->report_read_error(refused.error());
  ASSERT_TRUE(other->run("ROLLBACK"));
  other = fail(Reason::STORE_IO, "", "closed");
  ASSERT_TRUE(wait_until([&] { return node->state().height == top(); }));
  EXPECT_EQ(marked(), 2U);
}

/// Returns the timestamps in the refusals table, and reports any read error to the writer.
std::vector<std::string> refusals(TableWriter& node) {
  const auto read = [&]() -> Result<std::vector<std::string>> {
    TRY_ASSIGN(auto ledger, Database::open(node.file(), Database::Mode::kRead));
    TRY(tables::add_refusals(ledger, node.refusals_file()));
    return rows(ledger, "SELECT at FROM refusals");
  }();
  if (!read) node.report_read_error(read.error());
  return read.value_or(std::vector<std::string>());
}

TEST_F(TableWriterTest, RecreatesADamagedRefusalsFileAndKeepsTheTables) {
  const UnprivilegedUser rights(folder_.path());
  change(kMark);
  const auto envelope = open_envelope(network_->issue("BW", "IN", 1), network_->genesis().chain_id);
  // Each call rejects the same envelope on a new day. The table keeps only the first rejection, so the new day appears
  // only if the file was recreated.
  std::int64_t day = 0;
  const auto refuse = [&](TableWriter& node) {
    const TimeMs at{++day * kDayMs};
    node.add(tables::RefusedEvent{*envelope, 0, Reason::DUPLICATE_NUMBER, at});
    return wait_until([&] { return refusals(node) == std::vector<std::string>{"|" + format_time(at)}; });
  };
  EXPECT_TRUE(refuse(*writer()));
  const auto file = writer()->refusals_file();
  for (const auto& [name, damage] : damages()) {
    ASSERT_TRUE(Database::open(file, Database::Mode::kWrite)->run("PRAGMA journal_mode = DELETE"));
    damage(file);
    testing::internal::CaptureStderr();
    EXPECT_TRUE(refuse(*writer())) << name;
    const std::string log_output = testing::internal::GetCapturedStderr();
    EXPECT_NE(log_output.find("the history of events that this node rejected"), std::string::npos)
        << name << ": " << log_output;
  }
  EXPECT_EQ(marked(), 2U);
}

}  // namespace
}  // namespace kimberlite::runtime
