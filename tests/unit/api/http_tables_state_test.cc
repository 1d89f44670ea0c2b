// Tests how requests follow the state of the tables, and how they report the faults of real SQLite files. Not covered:
// how the writer decides the state (see table_writer_test.cc).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "node/api/http/http_handler.h"
#include "node/api/http/http_tables.h"
#include "node/runtime/daemon/tables_state.h"
#include "node/tables/query_result.h"
#include "node/tables/sqlite.h"
#include "tests/unit/api/log_fixture.h"

namespace kimberlite::api {
namespace {

using testing::HasSubstr;
using testing::Not;

class HttpTablesState : public testing::Test {
 protected:
  using Phase = runtime::TablesState::Phase;

  HttpTablesState() {
    EXPECT_TRUE(connect().run("CREATE TABLE tables (height INTEGER, clock TEXT); INSERT INTO tables VALUES (1, '')"));
    backend_.tables = [this] { return ++polls_ == 1 ? first_ : current_; };
    backend_.report_table_error = [this](const Error& why) { reported_.push_back(why.reason); };
    backend_.authorize = [](const auto&, const auto&) {
      return access::Reader{.scope = access::AccessScope::kEverything, .is_local = true};
    };
  }

  [[nodiscard]] tables::Database connect() const {
    return tables::Database::open(file_, tables::Database::Mode::kWrite).value();
  }

  /// The request finds the state `first_`. If it waits, the tables become current.
  ApiResponse get(const std::string& target) {
    polls_ = 0;
    return handle_request(backend_, {target});
  }

  void expect_error(const ApiResponse& response, const std::string& reason, const std::string& cause) const {
    EXPECT_EQ(response.status, 503U);
    EXPECT_THAT(response.body, HasSubstr(R"("reason":")" + reason));
    EXPECT_THAT(response.body, HasSubstr(cause));
    EXPECT_THAT(response.body, Not(HasSubstr(file_.parent_path().string())));
  }

  static void expect_stale_rows(const ApiResponse& response, const std::string& why) {
    EXPECT_EQ(response.status, 200U) << response.body;
    EXPECT_THAT(response.headers, testing::Contains(testing::Pair(tables::kStaleHeader, why)));
  }

  LogFixture log_{1};
  HttpBackend backend_ = log_.backend();
  const std::filesystem::path file_ = backend_.tables().file;
  const runtime::TablesState current_{file_, Phase::kCurrent, Height{1}};
  runtime::TablesState first_ = current_;
  int polls_ = 0;
  std::vector<Reason> reported_;
};

TEST_F(HttpTablesState, ARequestWaitsForAShortBuild) {
  first_ = {file_, Phase::kBuilding, {}, "being built"};
  EXPECT_EQ(get("/v1/tables").status, 200U);
  EXPECT_EQ(polls_, 2);
}

TEST_F(HttpTablesState, NoRouteReadsTheOldFileDuringALongBuild) {
  first_ = {file_, Phase::kBuilding, {}, "being built", "still being built"};
  for (const char* target : {"/v1/certificates", "/v1/search?text=BW", "/v1/today?format=atom"})
    expect_error(get(target), "STORE_IO", "being built");
  for (const char* target : {"/v1/tables?wait_for=1", "/v1/custody/BW-0000001", "/v1/trade-draft?period=2007Q1"})
    expect_error(get(target), "UNAVAILABLE", "being built");
  EXPECT_THAT(reported_, testing::IsEmpty());
}

TEST_F(HttpTablesState, FailedTablesServeTheirRowsWithTheCause) {
  first_ = {file_, Phase::kFailed, Height{1}, "failed at block 2", "failed"};
  expect_stale_rows(get("/v1/tables"), "failed at block 2");
  expect_error(get("/v1/tables?wait_for=2"), "UNAVAILABLE", "failed at block 2");
}

TEST_F(HttpTablesState, TheDecryptedCopyConcernsOnlyItsReaders) {
  const auto copy = file_.parent_path() / "opened.sqlite";
  std::ofstream(copy) << "no request may read this file";
  backend_.opened_tables = [&] { return runtime::TablesState{copy, Phase::kFailed, {}, "not built", "failed"}; };
  expect_stale_rows(get("/v1/tables?wait_for=1"), "not built, so values are shown as confidential");
  EXPECT_EQ(open_tables(backend_, {access::AccessScope::kEverything}, {}).value().stale_reason, "");
}

TEST_F(HttpTablesState, EveryRouteNamesAndReportsTheFaultOfAFile) {
  for (const char* target : {"/v1/tables", "/v1/custody/BW-0000001", "/v1/trade-draft?period=2007Q1"}) {
    reported_.clear();
    std::ofstream(file_) << std::string(4'096, 'x');
    expect_error(get(target), "STORE_CORRUPT", "a file is corrupt");
    std::filesystem::remove(file_);
    expect_error(get(target), "STORE_IO", "a file is inaccessible (No such file or directory)");
    EXPECT_EQ(reported_, (std::vector{Reason::STORE_CORRUPT, Reason::STORE_IO})) << target;
  }
}

TEST_F(HttpTablesState, ErrorsTellAFullDiskFromALock) {
  const auto response_to = [this](const std::string& statements) {
    const Result<void> done = connect().run(statements);
    return error_response(done ? Error() : table_error(backend_, done.error()));
  };
  expect_error(response_to("PRAGMA max_page_count = 1; CREATE TABLE more (a)"), "STORE_IO", "the disk is full");
  tables::Database other = connect();
  ASSERT_TRUE(other.run("BEGIN IMMEDIATE"));
  expect_error(response_to("PRAGMA busy_timeout = 0; BEGIN IMMEDIATE"), "STORE_IO", "another program has locked");
}

TEST_F(HttpTablesState, AFaultOfTheStoreIsNotBlamedOnTheTables) {
  const ApiResponse response = error_response({Reason::STORE_CORRUPT, file_.string(), file_.string()});
  expect_error(response, "STORE_CORRUPT", "a file is corrupt");
  EXPECT_THAT(response.body, Not(HasSubstr("tables")));
}

}  // namespace
}  // namespace kimberlite::api
