#include "cli/nodes/table_questions.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>
#include <ostream>
#include <utility>

#include "cli/home/home.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/http_get.h"
#include "node/tables/csv.h"
#include "node/tables/rows.h"

namespace kimberlite::cli {
namespace {

constexpr std::size_t kPagesMax = 100;
constexpr std::size_t kPieceRows = 1'000;

Result<tables::Answer> ask_file(const std::string& file, const tables::Question& question) {
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  return database ? tables::ask(*database, question) : std::unexpected(database.error());
}

Result<void> write_csv_of_file(std::ostream& out, const tables::Question& question, const std::string& file) {
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  auto rows = database ? tables::Rows::open(*database, question) : std::unexpected(database.error());
  auto piece = rows ? rows->next(kPieceRows) : std::unexpected(rows.error());
  const tables::Csv csv;
  if (piece) out << csv.header(*piece);
  for (; piece && !piece->rows.empty(); piece = rows->next(kPieceRows)) out << csv.rows(*piece);
  return piece ? Result<void>() : std::unexpected(piece.error());
}

/// Runs `request` on the default node, with failover to the others. A response for which `is_stale` returns true is
/// used only if no node has a current one.
template <typename Answer, typename Ask>
Result<Answer> ask_nodes(const Context& context, const Ask& ask,
                         const std::function<bool(const Answer&)>& is_stale = {}) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  Error problem{Reason::BAD_REQUEST, "--http", "name the node's HTTP address, or a file of tables with --tables"};
  std::optional<Answer> stale;
  for (const NodeAddress& node : config.default_first()) {
    if (node.http.empty()) continue;
    HttpGet http(node.http, context.timeout_ms(), node.access_key, node.tls);
    Result<Answer> answer = ask(http);
    if (answer && is_stale && is_stale(*answer)) {
      if (!stale) stale = *std::move(answer);
      continue;
    }
    if (answer || (!stale && !another_may_answer(answer.error().reason))) return answer;
    if (problem.reason == Reason::BAD_REQUEST) problem = answer.error();
  }
  if (stale) return *std::move(stale);
  return std::unexpected(problem);
}

}  // namespace

Result<tables::Answer> ask_tables(const Context& context, const tables::Question& question, const std::string& file) {
  if (!file.empty()) return ask_file(file, question);
  // Each node lists only the events that it rejected itself, so another node's list is no substitute.
  const auto is_stale = [&](const tables::Answer& answer) {
    return !answer.stale_reason.empty() && !question.table.starts_with("refusals");
  };
  const auto ask = [&](HttpGet& http) {
    const auto body = http.get("/v1/" + tables::to_target(question));
    auto answer = body ? tables::answer_of_json(*body) : std::unexpected(body.error());
    if (answer) answer->stale_reason = http.stale_reason();
    return answer;
  };
  return ask_nodes<tables::Answer>(context, ask, is_stale);
}

Result<void> write_csv(const Context& context, tables::Question question, const std::string& file) {
  question.format = tables::Format::kCsv;
  question.limit = tables::kAllRows;
  if (!file.empty()) return write_csv_of_file(context.out, question, file);
  // Fail over only before the first chunk, because another node cannot continue a partial output. The inner Result
  // carries later errors.
  const auto written = ask_nodes<Result<void>>(context, [&](HttpGet& http) -> Result<Result<void>> {
    bool begun = false;
    const Result<void> read = http.read("/v1/" + tables::to_target(question), [&](std::string_view piece) {
      begun = true;
      context.out << piece;
    });
    if (!read && !begun) return std::unexpected(read.error());
    return read;
  });
  return written ? *written : std::unexpected(written.error());
}

Result<tables::Answer> ask_for_all(const Context& context, tables::Question question, const std::string& file) {
  question.limit = tables::kRowsMax;
  auto all = ask_tables(context, question, file);
  for (std::size_t page = 1; all && all->more && page < kPagesMax; ++page) {
    question.offset += tables::kRowsMax;  // Nodes of older releases page by offset and send no `next`.
    if (!all->next.empty()) {
      TRY_ASSIGN(auto behind, tables::parse_question(all->next));
      question = std::move(behind);
    }
    auto next = ask_tables(context, question, file);
    if (!next) return next;
    all->more = next->more;
    all->next = std::move(next->next);
    std::ranges::move(next->rows, std::back_inserter(all->rows));
  }
  return all;
}

Result<void> check_party(const Context& context, const std::string& code, const std::string& file) {
  for (const char* table : {"participants", "observers"}) {
    TRY_ASSIGN(const auto found,
               ask_tables(context, {.table = table, .conditions = {{"key", code}}, .limit = 1}, file));
    if (!found.rows.empty()) return {};
  }
  return fail(Reason::NOT_FOUND, "PARTICIPANT", code + " is not on the roll: `kimberlite ask participants`");
}

bool are_being_made(const Error& refusal) {
  return refusal.reason == Reason::STORE_IO || refusal.reason == Reason::STORE_CORRUPT;
}

}  // namespace kimberlite::cli
