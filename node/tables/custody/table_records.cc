#include "node/tables/custody/table_records.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <utility>

#include "node/tables/custody/statements.h"

namespace kimberlite::tables {
namespace {

std::string as_json_list(const std::vector<std::string>& names) {
  return boost::json::serialize(boost::json::value_from(names));
}

/// Parses the column `sources` of goods_sql().
custody::NamedDraws parse_draws(const std::string& text) {
  const std::vector<std::string> words = absl::StrSplit(text, ' ', absl::SkipEmpty());
  custody::NamedDraws draws;
  for (std::size_t at = 0; at + 1 < words.size(); at += 2) {
    std::int64_t centicarats = 0;
    draws.emplace_back(words[at], absl::SimpleAtoi(words[at + 1], &centicarats) ? centicarats : 0);
  }
  return draws;
}

/// Reads a row of goods_sql(). The members of a braced list are evaluated in order.
custody::Goods goods_in(const Statement& row) {
  int column = 0;
  const auto text = [&] { return row.text(column++); };
  const auto number = [&] { return row.number(column++); };
  return {.name = text(),
          .origins = text(),
          .vouched_by = text(),
          .weight_centicarats = number(),
          .drawn_centicarats = number(),
          .is_production = text() == "production",
          .zone = text(),
          .replaces = text(),
          .replaced_by = text(),
          .sources = parse_draws(text()),
          .holder = text(),
          .state = text(),
          .exporter = text(),
          .importer = text(),
          .issue_date = text(),
          .printed_number = text(),
          .receipt_vouched_by = text(),
          .is_contested = number() != 0,
          .is_presented_twice = number() != 0,
          .has_allocated_sources = number() != 0,
          .written_off_centicarats = number(),
          .stocked_centicarats = number(),
          .added = text(),
          .motion = text(),
          .cause = text(),
          .ban_exception = text(),
          .mined_centicarats = number(),
          .mined_origin = text()};
}

/// Reads a row of kChainCorrectionsSql.
custody::Correction chain_correction_in(const Statement& row) {
  int column = 0;
  const auto text = [&] { return row.text(column++); };
  const auto number = [&] { return row.number(column++); };
  const auto facts = [&]() -> custody::CorrectedFacts {
    return {.state = text(),
            .importer = text(),
            .weight_centicarats = number(),
            .received_centicarats = number(),
            .zone = text(),
            .licence = text(),
            .origins = text(),
            .licence_kind = text(),
            .holder = text(),
            .until_date = text(),
            .is_cancelled = number() != 0,
            .has_allocated_sources = number() != 0,
            .ship_date = text(),
            .mined_date = text(),
            .is_revoked = number() != 0};
  };
  return {.record = {.kind = text(), .name = text()},
          .id = text(),
          .action = text(),
          .step = text(),
          .applied = text(),
          .signed_by = text(),
          .cause = text(),
          .widens = number() != 0,
          .removed_origins = text(),
          .before = facts(),
          .after = facts()};
}

}  // namespace

Result<void> TableRecords::start(std::optional<Statement>& statement, std::string_view sql,
                                 std::string_view parameter) {
  if (!statement) {
    TRY_ASSIGN(Statement prepared, database_.prepare(sql));
    statement.emplace(std::move(prepared));
  }
  statement->reset();
  statement->bind(0, parameter);
  return {};
}

Result<void> TableRecords::read_goods(const std::vector<std::string>& names, bool needs_origins,
                                      const std::function<bool(custody::Goods)>& visit) {
  TRY(start(goods_, goods_ ? "" : goods_sql(database_), as_json_list(names)));
  auto more = goods_->bind(1, static_cast<std::int64_t>(needs_origins)).step();
  for (; more && *more; more = goods_->step()) {
    custody::Goods goods = goods_in(*goods_);
    if (!goods.vouched_by.empty() && !visit(std::move(goods))) break;
  }
  TRY(more);
  return {};
}

Result<std::vector<std::string>> TableRecords::find_reexports(const std::vector<std::string>& names,
                                                              std::size_t count_max) {
  TRY(start(reexports_, kReexportsSql, as_json_list(names)));
  std::vector<std::string> found;
  auto more = reexports_->bind(1, static_cast<std::int64_t>(count_max)).step();
  for (; more && *more; more = reexports_->step()) found.push_back(reexports_->text(0));
  TRY(more);
  return found;
}

Result<custody::NamedDraws> TableRecords::read_draws(std::optional<Statement>& statement, std::string_view sql,
                                                     const std::string& name) {
  TRY(start(statement, sql, name));
  custody::NamedDraws draws;
  auto more = statement->step();
  for (; more && *more; more = statement->step()) draws.emplace_back(statement->text(0), statement->number(1));
  TRY(more);
  return draws;
}

Result<std::optional<custody::NamedDraws>> TableRecords::read_export_note(const std::string& number) {
  TRY_ASSIGN(custody::NamedDraws draws, read_draws(export_note_, kExportNoteSourcesSql, number));
  if (draws.empty()) return std::nullopt;
  TRY(start(released_, kExportNoteReleasedSql, number));
  TRY_ASSIGN(const bool found, released_->step());
  if (found && released_->number(0) != 0) draws.clear();
  return draws;
}

Result<std::string> TableRecords::read_replaced(const std::string& number) {
  TRY(start(replaced_, kReplacedCertificateSql, number));
  TRY_ASSIGN(const bool found, replaced_->step());
  return found ? replaced_->text(0) : "";
}

Result<std::optional<custody::Note>> TableRecords::read_note(const std::string& id) {
  TRY(start(note_, kTradeNoteSql, id));
  TRY_ASSIGN(const bool found, note_->step());
  if (!found) return std::nullopt;
  int column = 0;
  const auto text = [&] { return note_->text(column++); };
  custody::Note note{.kind = text(),
                     .participant = text(),
                     .weight_centicarats = note_->number(column++),
                     .licence = text(),
                     .licence_kind = text(),
                     .holder = text(),
                     .area = text(),
                     .mined = text(),
                     .licence_revoked = text(),
                     .buyer_signed = text()};
  // A file that an older release wrote has no such column.
  if (start(cancelled_, kCancelledLicenceSql, note.licence)) {
    TRY_ASSIGN(const bool is_cancelled, cancelled_->step());
    note.is_licence_cancelled = is_cancelled;
  }
  if (note.kind == "production") return note;
  TRY_ASSIGN(note.sources, read_draws(purchase_, kPurchaseSourcesSql, id));
  return note;
}

Result<std::vector<custody::Correction>> TableRecords::read_corrections(const std::vector<custody::RecordName>& records,
                                                                        std::size_t count_max) {
  std::vector<custody::Correction> corrections;
  // A file that an older release wrote, such as an auditor's, has no such table.
  if (!database_.prepare("SELECT 1 FROM corrections")) return corrections;
  boost::json::array names;
  for (const custody::RecordName& record : records) names.emplace_back(boost::json::array{record.kind, record.name});
  TRY_ASSIGN(Statement rows, database_.prepare(kChainCorrectionsSql));
  rows.bind(0, std::string_view(boost::json::serialize(names))).bind(1, static_cast<std::int64_t>(count_max));
  auto more = rows.step();
  for (; more && *more; more = rows.step()) corrections.push_back(chain_correction_in(rows));
  TRY(more);
  return corrections;
}

}  // namespace kimberlite::tables
