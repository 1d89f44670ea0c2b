// Tests the file of the office's records: its mode, format and transactions, and the reports of damage.
#include "node/office/store.h"

#include <gmock/gmock.h>

#include <atomic>
#include <cerrno>
#include <chrono>
#include <fstream>
#include <sstream>
#include <thread>

#include "node/office/gaps.h"
#include "node/office/invitations.h"
#include "node/office/notes.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;
using OfficeStore = OfficeFixture;

std::string bytes_in(const fs::path& file) {
  std::ostringstream bytes;
  bytes << std::ifstream(file, std::ios::binary).rdbuf();
  return bytes.str();
}

TEST_F(OfficeStore, IsPrivateDurableAndVersioned) {
  constexpr fs::perms kPrivate = fs::perms::owner_read | fs::perms::owner_write;
  constexpr std::int64_t kSynchronousExtra = 3;
  EXPECT_EQ(fs::status(file()).permissions(), kPrivate);
  save_sample_company("BW-TRADER-01");
  Store reopened = Store::open(file()).value();
  EXPECT_EQ(reopened.number("PRAGMA user_version").value(), 1);
  EXPECT_EQ(reopened.number("PRAGMA synchronous").value(), kSynchronousExtra);
  EXPECT_EQ(reopened.number("SELECT count(*) FROM companies").value(), 1);
}

TEST_F(OfficeStore, TakesNeitherAMissingNorAnEmptyFileForANewOne) {
  const fs::path other = folder_.path() / "other.sqlite";
  for (const StoreKind kind : {StoreKind::kOffice, StoreKind::kNotes}) {
    EXPECT_EQ(Store::open(other, kind).error().message.text(), "the file is missing");
    EXPECT_FALSE(fs::exists(other));
    std::ofstream(other).close();
    EXPECT_EQ(Store::open(other, kind).error().message.text(), "the file is empty");
    EXPECT_TRUE(Store::create(other, kind));
    EXPECT_TRUE(Store::open(other, kind));
    fs::remove(other);
  }
}

TEST_F(OfficeStore, CountsOnlyTheTransactionsThatChangeIt) {
  EXPECT_EQ(store_.write_count().value(), 0);
  save_sample_company("BW-TRADER-01");
  save_sample_company("BW-TRADER-02");
  list(kOfficer, "companies");
  EXPECT_EQ(outcome(post(kOfficer, "invitations", {{"trader", "BW-TRADER-03"}})), "NOT_FOUND trader");
  EXPECT_EQ(store_.write_count().value(), 2);
}

TEST_F(OfficeStore, IsReadWhileAnotherProgramHasTheWriteLock) {
  save_sample_company("BW-TRADER-01");
  accepted(post(kOfficer, "invitations", {{"trader", "BW-TRADER-01"}}));
  Store other = Store::open(file()).value();
  other.execute("BEGIN IMMEDIATE").value();
  for (const char* resource : {"companies", "invitations"}) EXPECT_EQ(list(kOfficer, resource).size(), 1U);
}

TEST_F(OfficeStore, IsChangedWhileAnotherProgramReads) {
  Store reader = Store::open(file()).value();
  reader.execute("BEGIN").value();
  reader.execute("SELECT * FROM companies").value();
  save_sample_company("BW-TRADER-01");
  EXPECT_TRUE(store_.check_write_lock());
  reader.execute("ROLLBACK").value();
  reader.execute("BEGIN IMMEDIATE").value();
  store_.execute("PRAGMA busy_timeout = 0").value();
  EXPECT_EQ(store_.check_write_lock().error().system_code, EBUSY);
}

// SQLite releases its write lock before the checkpoint that follows a commit, so its own lock is not enough. Files of
// one kind share no lock of SQLite at all, which makes the turn visible.
TEST_F(OfficeStore, WritersTakeTurnsAlsoIfTheyBeganAsReaders) {
  Store other = Store::create(folder_.path() / "other.sqlite").value();
  std::atomic<bool> has_written = false;
  std::jthread writer;
  const auto write = [&]() -> Result<void> {
    TRY(other.execute("INSERT INTO settled_parties VALUES ('BW-0000001')"));
    has_written = true;
    return {};
  };
  ASSERT_TRUE(store_.transact([&] {
    writer = std::jthread([&] { EXPECT_TRUE(other.read(write)); });
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    EXPECT_FALSE(has_written);
    return Result<void>();
  }));
  writer.join();
  EXPECT_TRUE(has_written);
}

TEST_F(OfficeStore, SkipsTheIdsThatAnotherCopyMayHaveAssigned) {
  save_sample_company("BW-TRADER-01");
  const auto next_id = [this] {
    return accepted(post(kOfficer, "invitations", {{"trader", "BW-TRADER-01"}})).at("invitation").at("id").as_int64();
  };
  store_.skip_ids(now_).value();
  const std::int64_t first = next_id();
  EXPECT_GT(first, 1'000'000) << "this table had no row yet";
  store_.skip_ids(TimeMs{}).value();
  EXPECT_EQ(next_id(), first + 1) << "a wrong clock turns no id back";
  advance_ms(kDayMs);
  store_.skip_ids(now_).value();
  EXPECT_GT(next_id(), first + kInvitationsPerDayMax);
}

TEST_F(OfficeStore, ReportsAGapForALimitedTime) {
  EXPECT_FALSE(accepted(get(kTrader, "companies")).contains("gaps"));
  const TimeMs backup{now_.value - kDayMs};
  const boost::json::object restore{{"from", format_time(backup)}, {"to", format_time(now_)}};
  record_gap(store_, {backup, now_}).value();
  advance_ms(kDayMs);
  const boost::json::object loss{{"to", format_time(now_)}};
  record_gap(store_, {std::nullopt, now_}).value();
  EXPECT_EQ(accepted(get(kTrader, "companies")).at("gaps"), (boost::json::array{loss, restore}));
  EXPECT_EQ(store_.number("PRAGMA user_version").value(), 1);
  advance_ms(kGapNoticeMs);
  EXPECT_FALSE(accepted(get(kOfficer, "companies")).contains("gaps"));
}

TEST_F(OfficeStore, UndoesAFailedTransaction) {
  save_sample_company("BW-TRADER-01");
  const auto result = store_.transact([&]() -> Result<void> {
    TRY(store_.execute("DELETE FROM companies"));
    return fail(Reason::WRONG_STATE, "id", "refused");
  });
  EXPECT_EQ(result.error().reason, Reason::WRONG_STATE);
  EXPECT_EQ(list(kOfficer, "companies").size(), 1U);
}

TEST_F(OfficeStore, RefusesANewerFormat) {
  store_.execute("PRAGMA user_version = 2").value();
  EXPECT_EQ(Store::open(file()).error().reason, Reason::STORE_NEWER_FORMAT);
  EXPECT_EQ(Store::create(file()).error().reason, Reason::STORE_NEWER_FORMAT);
}

TEST_F(OfficeStore, ReportsAndKeepsADamagedFile) {
  constexpr std::size_t kPageBytes = 4'096;
  store_.execute("PRAGMA wal_checkpoint").value();
  const std::string intact = bytes_in(file());
  const std::string garbage(kPageBytes, 'x');
  const fs::path copy = folder_.path() / "copy.sqlite";
  for (const std::string& damaged :
       {intact.substr(0, intact.size() - kPageBytes) + garbage, intact.substr(0, 2 * kPageBytes), garbage}) {
    std::ofstream(copy, std::ios::binary) << damaged;
    auto store = Store::open(copy);
    EXPECT_EQ((store ? store->check_integrity().error() : store.error()).reason, Reason::STORE_CORRUPT);
    EXPECT_EQ(bytes_in(copy), damaged);
  }
  const Error shown = error_for_user(Store::open(copy).error());
  EXPECT_EQ(shown.reason, Reason::UNAVAILABLE);
  EXPECT_THAT(shown.message.text(), HasSubstr("Ask its operator to run `kimberlited doctor`."));
}

TEST_F(OfficeStore, LeavesTheNotesAndDraftsOfEarlierReleasesUnchanged) {
  const fs::path notes_file = folder_.path() / "earlier-notes.sqlite";
  // These are the statements with which the first release that had notes wrote them.
  tables::Database::open(notes_file, tables::Database::Mode::kWrite)
      ->run(R"(PRAGMA journal_mode = WAL;
        CREATE TABLE notes (id INTEGER PRIMARY KEY AUTOINCREMENT, about TEXT, at TEXT, public_key TEXT, text TEXT,
                            picture TEXT);
        CREATE INDEX notes_by_about ON notes (about);
        INSERT INTO notes (about, at, public_key, text, picture) VALUES
          ('BW-0000001', '2026-12-24T06:00:00Z', 'ab', 'Seal S1 was checked.', '/9j/'),
          ('draft', '2026-12-24T07:00:00Z', 'cd', '[{"action":"cert.ship"}]', ''))")
      .value();
  const std::string before = bytes_in(notes_file);
  save_sample_company("BW-TRADER-01");
  EXPECT_EQ(Store::create(notes_file).error().reason, Reason::STORE_CORRUPT);
  EXPECT_EQ(Store::open(notes_file).error().reason, Reason::STORE_CORRUPT) << "the store adopts no other database";
  EXPECT_EQ(bytes_in(notes_file), before);

  Store notes = Store::create(notes_file, StoreKind::kNotes).value();
  const Note note = notes_about(notes, "BW-0000001").value().at(0);
  EXPECT_EQ(note.text, "Seal S1 was checked.");
  EXPECT_EQ(note.picture, "/9j/");
  EXPECT_EQ(notes_about(notes, "draft").value().at(0).text, R"([{"action":"cert.ship"}])");
}

TEST_F(OfficeStore, AnswersOnlyKnownRequestsOfSignedInUsers) {
  for (const char* resource : {"companies", "foreign-parties", "invitations", "applications", "remarks", "other"}) {
    EXPECT_EQ(outcome(get(kAnonymous, resource)), "NOT_A_PARTICIPANT office") << resource;
    EXPECT_EQ(outcome(post(kAnonymous, resource, {})), "NOT_A_PARTICIPANT office") << resource;
  }
  EXPECT_EQ(outcome(get(kOfficer, "other")), "NOT_FOUND path");
  EXPECT_EQ(outcome(get(kAnonymous, "enrolment?token=1")), "NOT_FOUND path") << "a token never goes into a URL";
  for (const char* body : {"", "[]", R"({"name":"a","name":"b"})", "{\"name\":\"\xff\"}"})
    EXPECT_EQ(outcome(request(store_, kOfficer, {"companies", true, body})), "BAD_REQUEST body") << body;
}

}  // namespace
}  // namespace kimberlite::office
