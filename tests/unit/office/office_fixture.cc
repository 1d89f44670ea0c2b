#include "tests/unit/office/office_fixture.h"

#include <atomic>
#include <filesystem>
#include <latch>
#include <map>
#include <set>
#include <stdexcept>
#include <thread>

namespace kimberlite::office {
namespace {

/// Returns the newest rows of each table of records. Counters and unfinished uploads are not records.
std::map<std::string, std::multiset<std::string>> newest_rows(Store& store) {
  std::map<std::string, std::multiset<std::string>> rows;
  const auto name_of = +[](const tables::Statement& row) { return row.text(0); };
  const auto names = store.rows(name_of,
                                "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN "
                                "('sqlite_sequence', 'write_count', 'daily_uses', 'attachments')");
  for (const std::string& table : names.value_or(std::vector<std::string>()))
    static_cast<void>(store.for_each_row("SELECT * FROM " + table + " ORDER BY rowid DESC LIMIT 20", {},
                                         [&](const tables::Statement& row) {
                                           std::string text;
                                           for (int column = 0; column < row.columns(); ++column)
                                             if (!row.name(column).ends_with("_ms")) text += row.text(column) + "|";
                                           rows[table].insert(text);
                                         }));
  return rows;
}

}  // namespace

json::object changed(json::object object, const json::object& changes) {
  for (const auto& change : changes) object[change.key()] = change.value();
  return object;
}

std::string outcome(const Result<json::object>& response) {
  return response ? "ok" : std::string(reason_name(response.error().reason)) + " " + response.error().field;
}

json::object accepted(const Result<json::object>& response) {
  if (!response) throw std::runtime_error(response.error().to_string());
  return *response;
}

OfficeFixture::OfficeFixture() {
  // The tests of limits commit hundreds of times, and need not survive a power cut.
  store_.execute("PRAGMA synchronous = OFF").value();
  notes_.execute("PRAGMA synchronous = OFF").value();
}

Session OfficeFixture::session_of(Store& store, const User& user) {
  Session session{store, world_.state(),
                  "BW",  TimeMs{now_.value + clock_ahead_ms_},
                  user,  std::string(test::world_chain_id().view())};
  session.position.block_time = world_.now();
  session.deletion_time = now_;
  session.data_dir = folder_.path();
  session.count_signatures = [this](const auto& /*keys*/, TimeMs /*since*/) { return recent_signatures_; };
  session.is_ledger_current = is_ledger_current_;
  session.use_notes = [this](bool /*is_write*/, const auto& work) { return work(notes_); };
  session.visit_new_records = [this](std::string_view prefix, const auto& visit) -> Result<void> {
    for (const auto& [key, value] : world_.state().records())
      if (key.starts_with(prefix)) TRY(visit(value));
    return {};
  };
  session.visit_all_records = session.visit_new_records;
  return session;
}

Result<json::object> OfficeFixture::request(Store& store, const User& user, const Request& sent) {
  Session session = session_of(store, user);
  return respond(session, sent, send_notice_);
}

Result<json::object> OfficeFixture::get(const User& user, const std::string& target) {
  return request(store_, user, {target});
}

Result<json::object> OfficeFixture::post(const User& user, const std::string& resource, const json::object& body) {
  // Opening a link only follows the ledger, whose steps are logged with their signatures.
  if (body.size() == 1 && body.contains("token")) return request(store_, user, {resource, true, json::serialize(body)});
  auto before = newest_rows(store_);
  auto response = request(store_, user, {resource, true, json::serialize(body)});
  auto after = newest_rows(store_);
  EXPECT_TRUE(before["activity"] != after["activity"] || before == after)
      << "an unlogged change of " << resource << ": " << body;
  return response;
}

json::array OfficeFixture::list(const User& user, const std::string& target) {
  return accepted(get(user, target)).at(target.substr(0, target.find('?'))).as_array();
}

std::size_t OfficeFixture::post_concurrently(const User& user, const std::string& resource,
                                             const std::vector<json::object>& bodies) {
  send_notice_ = nullptr;
  std::atomic<std::size_t> successes = 0;
  std::latch start(std::ssize(bodies));
  const auto post_one = [&](const json::object& body) {
    Store store = Store::open(file()).value();
    start.arrive_and_wait();
    const auto response = request(store, user, {resource, true, json::serialize(body)});
    if (response) ++successes;
    EXPECT_TRUE(response || error_for_user(response.error()).reason != Reason::UNAVAILABLE) << outcome(response);
  };
  std::vector<std::thread> threads;
  threads.reserve(bodies.size());
  for (const json::object& body : bodies) threads.emplace_back(post_one, std::cref(body));
  for (std::thread& thread : threads) thread.join();
  return successes;
}

void OfficeFixture::insert_rows(std::int64_t count, const std::string& insertion) {
  const std::string numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) ";
  store_.execute(numbers + "INSERT INTO " + insertion + " FROM n", {count}).value();
}

void OfficeFixture::back_up() {
  store_.execute("VACUUM INTO ?", {(folder_.path() / "backup").native()}).value();
}

void OfficeFixture::restore() {
  std::filesystem::copy_file(folder_.path() / "backup", folder_.path() / "restored");
  store_ = Store::open(folder_.path() / "backup").value();  // The old file's write-ahead log goes with its connection.
  std::filesystem::rename(folder_.path() / "restored", file());
  store_ = Store::open(file()).value();
}

void OfficeFixture::save_sample_company(const std::string& trader, const std::string& name) {
  accepted(post(kOfficer, "companies", {{"trader", trader}, {"name", name}, {"email", "gems@example.org"}}));
}

}  // namespace kimberlite::office
