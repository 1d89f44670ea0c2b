#include "node/api/http/http_tables.h"

#include <absl/cleanup/cleanup.h>

#include <chrono>
#include <memory>
#include <optional>
#include <semaphore>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/api/caller.h"
#include "node/api/http/atom_feed.h"
#include "node/api/http/guess_limit.h"
#include "node/api/http/html_page.h"
#include "node/api/http/http_guidance.h"
#include "node/api/http/waited.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/tables/csv.h"
#include "node/tables/sight.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"

namespace kimberlite::api {
namespace {

using std::chrono::steady_clock;
using tables::Format;
using tables::Query;
using tables::QueryResult;

/// Content-Security-Policy of server-rendered pages: inline styles, and no scripts.
constexpr std::string_view kPagePolicy =
    "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// How often a request with `wait_for` polls the height of the tables.
constexpr std::chrono::milliseconds kLookEvery{20};

bool is_csv(const Query& question) {
  return question.format == Format::kCsv || question.format == Format::kSheet;
}

/// The state of a streamed CSV download, kept until its last chunk is sent.
struct TableFile {
  tables::WaitingTables::Loan database;
  tables::Csv csv = {};
  std::optional<tables::Rows> rows = {};
  steady_clock::time_point ends = steady_clock::now() + std::chrono::milliseconds(kTableFileMs);
};

Result<std::string> next_piece(TableFile& file) {
  if (steady_clock::now() > file.ends) return fail(Reason::OVERLOADED, "tables", "the file took too long");
  const auto answer = file.rows->next(kPieceRows);
  return answer ? Result<std::string>(file.csv.rows(*answer)) : std::unexpected(answer.error());
}

std::string network_name(const HttpParts& parts) {
  v1::NetworkRecord network;
  if (const auto value = parts.snapshot()->get(ledger::key_of<v1::NetworkRecord>())) network.ParseFromString(*value);
  return network.network_name();
}

/// Returns a response with an empty body, and with headers for the result's height and time, a staleness warning and
/// the next page.
HttpAnswer dated(const QueryResult& answer, std::string_view content_type) {
  HttpAnswer page{200, content_type, kNeverCached, false, ""};
  page.fields = {{"Kimberlite-Height", std::to_string(answer.height)}, {"Kimberlite-Time", answer.time}};
  if (!answer.stale_reason.empty()) page.fields.emplace_back(tables::kStaleHeader, answer.stale_reason);
  if (!answer.next.empty()) page.fields.emplace_back("Link", "<" + answer.next + ">; rel=\"next\"");
  return page;
}

/// Renders the result in the format that the query requests: CSV, JSON or HTML.
HttpAnswer written(const HttpParts& parts, const Query& question, const tables::Csv& csv, const QueryResult& answer) {
  HttpAnswer page = dated(answer, "application/json");
  if (is_csv(question)) {
    page.content_type = "text/csv; charset=utf-8";
    page.body = csv.header(answer) + csv.rows(answer);
  } else if (question.format == Format::kJson) {
    page.body = tables::to_json(answer);
  } else {
    page.content_type = "text/html; charset=utf-8";
    page.policy = kPagePolicy;
    page.body = table_page(network_name(parts), question, answer);
  }
  return page;
}

/// Renders rows of the view `today` as an Atom feed.
Result<HttpAnswer> feed_of(const HttpParts& parts, tables::Database& database, const QueryResult& answer) {
  TRY_ASSIGN(auto newest, database.prepare("SELECT max(at) FROM events WHERE number = ?"));
  const auto about = std::ranges::find(answer.columns, "about") - answer.columns.begin();
  const auto due = std::ranges::find(answer.columns, "due") - answer.columns.begin();
  std::vector<std::string> since;
  for (const auto& row : answer.rows) {
    newest.bind(0, std::string_view(row.at(about).text));
    TRY(newest.step());
    // Date each entry by its certificate's newest event. Other duties use their due date, or else the result's time.
    since.push_back(!newest.is_null(0)         ? newest.text(0)
                    : row.at(due).text.empty() ? answer.time
                                               : row.at(due).text + "T00:00:00Z");
    newest.reset();
  }
  HttpAnswer page = dated(answer, "application/atom+xml; charset=utf-8");
  page.body = atom_feed(network_name(parts), answer, since);
  return page;
}

/// Returns the reason why the tables may be stale, or an empty string if they are current.
std::string doubt_about_tables(const HttpParts& parts) {
  const auto readiness = parts.readiness();
  return printable(readiness.ready ? readiness.tables_old : readiness.why);
}

/// Handles /v1/check: the verdict on a certificate, from the current state.
HttpAnswer check_answer(const HttpParts& parts, const Query& question) {
  auto checked = checked_paper(parts, question);
  if (!checked) return refusal_answer(checked.error());
  const auto snapshot = parts.snapshot();
  checked->height = snapshot->tip().height.value;
  checked->time = format_time(ledger::ledger_time(*snapshot, snapshot->tip().block_time_ms));
  return written(parts, question, {}, *checked);
}

/// Returns the names of all participants and observers, for the spreadsheet format.
Result<tables::PartyNames> party_names(tables::Database& database) {
  tables::PartyNames names;
  for (const char* roll : {"participants", "observers"}) {
    auto rows = tables::Rows::open(database, {.table = roll, .limit = tables::kAllRows});
    TRY_ASSIGN(const auto all, rows ? rows->next(tables::kRowsMax) : std::unexpected(rows.error()));
    const auto place = [&](std::string_view name) {
      return std::ranges::find(all.columns, name) - all.columns.begin();
    };
    for (const auto& row : all.rows) names[row.at(place("key")).text] = row.at(place("name")).text;
  }
  return names;
}

/// Blocks until the tables include block `height`. Fails with UNAVAILABLE after kHttpWaitMs.
Result<void> until_tables_have(const HttpParts& parts, std::uint64_t height) {
  const auto latest = steady_clock::now() + std::chrono::milliseconds(kHttpWaitMs);
  std::uint64_t found = 0;
  for (;; std::this_thread::sleep_for(kLookEvery)) {
    const auto database = parts.waiting_tables->borrow(parts.tables(), {}, {});
    const auto answer =
        database ? tables::run_query(**database, {.table = "tables"}) : std::unexpected(database.error());
    if (answer) found = answer->height;
    if (found >= height) return {};
    if (steady_clock::now() > latest)
      return fail(Reason::UNAVAILABLE, "wait_for",
                  "the tables have block " + std::to_string(found) + " and not yet " + std::to_string(height));
  }
}

HttpAnswer row_answer(const HttpParts& parts, const access::Reader& reader, const Query& question) {
  static std::counting_semaphore<kTableAnswersMax> turns(kTableAnswersMax);
  if (!turns.try_acquire())
    return refusal_answer({Reason::OVERLOADED, "tables", "too many questions are being answered; ask again"});
  const absl::Cleanup leave = [] { turns.release(); };
  const auto failed = [&](const Error& why) {
    if (why.reason == Reason::STORE_IO || why.reason == Reason::STORE_CORRUPT) parts.doubt_tables(why);
    return refusal_answer(why);
  };
  auto database = parts.waiting_tables->borrow(parts.tables(), parts.refusals(), reader);
  if (!database) return failed(database.error());
  const auto file = std::make_shared<TableFile>(*std::move(database));
  if (question.format == Format::kSheet) {
    auto names = party_names(*file->database);
    if (!names) return failed(names.error());
    file->csv = tables::Csv(*std::move(names));
  }
  auto rows = tables::read_as(*file->database, reader, question);
  if (!rows) return failed(rows.error());
  file->rows = *std::move(rows);
  const bool whole = question.limit == tables::kAllRows;
  auto answer = whole ? file->rows->next(kPieceRows) : file->rows->page();
  if (!answer) return failed(answer.error());
  answer->stale_reason = doubt_about_tables(parts);
  if (question.format == Format::kAtom) {
    auto feed = feed_of(parts, *file->database, *answer);
    return feed ? *std::move(feed) : failed(feed.error());
  }
  HttpAnswer page = written(parts, question, file->csv, *answer);
  if (whole && answer->more) page.rest = [file] { return next_piece(*file); };
  return page;
}

}  // namespace

HttpAnswer table_answer(const HttpParts& parts, const HttpQuestion& question) {
  static GuessLimit guesses;
  const auto asked = tables::parse_query(std::string_view(question.target).substr(kLedger.size()));
  if (!asked) return refusal_answer(asked.error());
  if (asked->format == Format::kAtom && asked->table != "today")
    return refusal_answer({Reason::BAD_REQUEST, "format", "atom is the feed of today: /v1/today?format=atom"});
  const auto may = [&](const access::Reader& reader) { return tables::may_query(reader, *asked); };
  const auto reader = parts.reader(question.caller, may);
  if (!reader) return refusal_answer(reader.error());
  const bool is_outsider =
      reader->sight == access::Sight::kOpenRecords || reader->sight == access::Sight::kOwnApplication;
  if (is_outsider && asked->table == tables::kCheck &&
      !guesses.take(asker_of(question.caller.address, question.forwarded_for)))
    return refusal_answer(
        {Reason::OVERLOADED, "number",
         "more numbers were checked from your address than anybody holds papers: wait some seconds, or "
         "read with a key"});
  if (asked->table == tables::kCheck) return check_answer(parts, *asked);
  if (asked->wait_for == 0) return row_answer(parts, *reader, *asked);
  const auto ask = [&]() -> Result<bool> {
    const Result<void> came = until_tables_have(parts, asked->wait_for);
    return came ? Result<bool>(true) : std::unexpected(came.error());
  };
  return waited(ask, [&](bool) { return row_answer(parts, *reader, *asked); });
}

}  // namespace kimberlite::api
