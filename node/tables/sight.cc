#include "node/tables/sight.h"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/tables/schema_tables.h"

namespace kimberlite::tables {
namespace {

using access::Reader;
using access::Sight;

/// Views that are everybody's, beside the tables of open records.
constexpr std::string_view kOpenViews[] = {kCheck,         "published",      "decisions", "indicators",
                                           "issuing_keys", "parameters_now", "duties",    "review_terms"};
/// The dollars that observers see (views/dollars.sql), beside those of the views above.
constexpr std::string_view kDollars = "dollars";

/// The only view beside the open ones that an applicant may query.
constexpr std::string_view kToday = "today";

/// What looks odd, what is usual, and who was reviewed. Only who sees all that a participant does can judge it: of his
/// own parcels a trader would be told that its reports are missing.
bool judges_participants(std::string_view name) {
  const bool indicator = name.size() == 3 && name[0] == 'a' && name[1] >= '0' && name[1] <= '9';
  return indicator || name.starts_with("anomalies") || name == "visits" || name == "usual";
}

bool is_one_of(std::span<const std::string_view> names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

/// What governments owe one another. It follows from open records, too, and is no trader's.
constexpr std::string_view kOfGovernments[] = {"report_duties", "scheme_duties", "matters", "supports",
                                               "decisions_to_carry_out"};

/// The tables of records, by whose they are.
struct RecordNames {
  std::set<std::string, std::less<>> open;
  std::set<std::string, std::less<>> held;  ///< a trader has rows of his own in them
  std::set<std::string, std::less<>> certificates;
  std::set<std::string, std::less<>> members;
  std::set<std::string, std::less<>> reviews;  ///< a subset of `members`, in which an applicant has rows of its own
};

const RecordNames& record_names() {
  static const RecordNames kNames = [] {
    RecordNames names;
    for (const RecordKind& kind : record_kinds()) {
      const bool certificate = kind.type == v1::CertificateRecord::descriptor();
      const bool held = kind.type == v1::LicenceRecord::descriptor() || kind.type == v1::TradeNoteRecord::descriptor();
      auto& theirs = kind.option->open() ? names.open
                     : certificate       ? names.certificates
                     : held              ? names.held
                                         : names.members;
      for (const MessageTable& table : record_tables(kind)) {
        theirs.insert(table.name);
        if (kind.type == v1::ReviewRecord::descriptor()) names.reviews.insert(table.name);
      }
    }
    return names;
  }();
  return kNames;
}

/// The names in the first column, and what stands in the second.
Result<std::vector<std::pair<std::string, std::string>>> pairs(Database& database, std::string_view statement) {
  TRY_ASSIGN(auto prepared, database.prepare(statement));
  std::vector<std::pair<std::string, std::string>> all;
  auto more = prepared.step();
  for (; more && *more; more = prepared.step()) all.emplace_back(prepared.text(0), prepared.text(1));
  return more ? Result<decltype(all)>(std::move(all)) : std::unexpected(more.error());
}

/// A view's text for this connection alone. Hints that name an index hold for tables only.
std::string temporary(std::string text) {
  constexpr std::string_view kCreate = "CREATE VIEW";
  constexpr std::string_view kHint = " INDEXED BY ";
  text.replace(0, kCreate.size(), "CREATE TEMP VIEW");
  for (std::size_t at = text.find(kHint); at != std::string::npos; at = text.find(kHint, at))
    text.erase(at, text.find_first_of(" ,\n", at + kHint.size()) - at);
  return text;
}

/// What a trader sees of a table that is not everybody's.
std::string own_rows(std::string_view table) {
  const RecordNames& names = record_names();
  if (names.certificates.contains(table)) return "key IN (SELECT number FROM own)";
  if (names.held.contains(table))
    return "key IN (SELECT key FROM main." + std::string(table.starts_with("licences") ? "licences" : "trade_notes") +
           " t JOIN reader r ON t.participant = r.participant AND t.holder = r.trader)";
  if (table == "events") return "number IN (SELECT number FROM own)";
  if (table.starts_with("event_"))
    return "(log_index, position) IN (SELECT log_index, position FROM main.events WHERE number IN (SELECT number FROM "
           "own))";
  return "0";
}

Result<void> name_reader(Database& database, const Reader& reader) {
  TRY(database.run("CREATE TEMP TABLE reader (participant TEXT, trader TEXT)"));
  TRY_ASSIGN(auto insert, database.prepare("INSERT INTO reader VALUES (?, ?)"));
  insert.bind(0, std::string_view(reader.participant)).bind(1, std::string_view(reader.trader));
  return insert.run();
}

/// The rows of a trader's own parcels.
Result<void> narrow_to_parcels(Database& database, std::string& statements) {
  statements +=
      "CREATE TEMP VIEW own AS SELECT key AS number FROM main.certificates JOIN reader ON exporter_trader = trader AND "
      "exporter = participant UNION SELECT key FROM main.certificates JOIN reader ON importer_trader = trader AND "
      "importer = participant;";
  TRY_ASSIGN(const auto tables, pairs(database, "SELECT name, '' FROM main.sqlite_schema WHERE type = 'table'"));
  for (const auto& [name, ignored] : tables) {
    if (name == "tables" || name.starts_with("sqlite") || record_names().open.contains(name)) continue;
    if (name == "sums") {
      statements += "CREATE TEMP VIEW sums AS SELECT * FROM sums_counted;";
      continue;
    }
    statements.append("CREATE TEMP VIEW \"").append(name).append("\" AS SELECT * FROM main.\"").append(name);
    statements.append("\" WHERE ").append(own_rows(name)).append(";");
  }
  return {};
}

/// What the report of a review says is for participants and its team until it is published.
constexpr std::string_view kPublishedReports = R"(
CREATE TEMP VIEW discussed AS SELECT key FROM main.reviews WHERE state = 'reported'
  AND key NOT IN (SELECT key FROM main.reviews_observers JOIN reader ON value = participant);
CREATE TEMP VIEW reviews_findings AS SELECT * FROM main.reviews_findings WHERE key NOT IN discussed;
CREATE TEMP VIEW reviews_comments AS SELECT * FROM main.reviews_comments WHERE key NOT IN discussed;
CREATE TEMP VIEW reviews_signatures AS SELECT * FROM main.reviews_signatures WHERE key NOT IN discussed;
CREATE TEMP VIEW event_review_report AS SELECT * FROM main.event_review_report WHERE id NOT IN discussed;
CREATE TEMP VIEW event_review_report_findings AS SELECT * FROM main.event_review_report_findings
  WHERE (log_index, position) IN (SELECT log_index, position FROM event_review_report);
CREATE TEMP VIEW event_review_comment AS SELECT * FROM main.event_review_comment WHERE id NOT IN discussed;
CREATE TEMP VIEW event_review_sign AS SELECT * FROM main.event_review_sign WHERE id NOT IN discussed;
)";

/// All rows, without dollars. What views count out of these is nothing as well.
Result<void> narrow_to_carats(Database& database, std::string& statements) {
  // Rows that are told apart by dollars would tell them.
  TRY_ASSIGN(
      const auto tables,
      pairs(database,
            "SELECT t.name, group_concat(iif(c.name LIKE '%cents', 'NULL AS ', '') || '\"' || c.name || '\"') || "
            "' FROM main.\"' || t.name || '\"' || iif(sum(c.name LIKE '%cents' AND c.pk > 0), ' WHERE 0', '') "
            "FROM main.sqlite_schema t JOIN pragma_table_info(t.name) c WHERE t.type = 'table' GROUP BY t.name "
            "HAVING sum(c.name LIKE '%cents')"));
  for (const auto& [name, rows] : tables)
    statements.append("CREATE TEMP VIEW \"").append(name).append("\" AS SELECT ").append(rows).append(";");
  statements += "CREATE TEMP VIEW anomalies AS SELECT * FROM main.anomalies_without_values;";
  statements += kPublishedReports;
  return {};
}

/// Restricts the tables that may_ask() allows an applicant to the rows of its own reviews.
Result<void> restrict_to_own_reviews(Database& database) {
  std::string statements =
      "CREATE TEMP VIEW today AS SELECT * FROM main.today "
      "WHERE record = 'review' AND participant = (SELECT participant FROM reader);";
  for (const std::string& name : record_names().reviews) {
    statements.append("CREATE TEMP VIEW ").append(name).append(" AS SELECT * FROM main.").append(name);
    statements.append(" WHERE key IN (SELECT key FROM main.reviews JOIN reader USING (participant));");
  }
  return database.run(statements);
}

}  // namespace

Result<void> may_ask(const Reader& reader, const Question& question) {
  const RecordNames& names = record_names();
  const std::string& table = question.table;
  const bool open = table.empty() || names.open.contains(table) || is_one_of(kOpenViews, table);
  if (open || reader.sight == Sight::kEverything || reader.sight == Sight::kWithoutValues) return {};
  if (reader.sight == Sight::kOwnApplication && (names.reviews.contains(table) || table == kToday)) return {};
  const bool of_trader =
      reader.sight == Sight::kOwnParcels && !names.members.contains(table) && !judges_participants(table);
  if (of_trader) return {};
  return not_for(reader, "table",
                 reader.sight == Sight::kOwnParcels ? "a participant or observer"
                                                    : "a participant or observer, or of a trader for his own parcels");
}

Result<void> narrow(Database& database, const Reader& reader) {
  if (reader.sight == Sight::kEverything || reader.sight == Sight::kOpenRecords) return {};
  TRY(name_reader(database, reader));
  if (reader.sight == Sight::kOwnApplication) return restrict_to_own_reviews(database);
  const bool own = reader.sight == Sight::kOwnParcels;
  std::string statements = "BEGIN;";
  Result<void> tables = own ? narrow_to_parcels(database, statements) : narrow_to_carats(database, statements);
  if (!tables) return tables;
  TRY_ASSIGN(const auto views, pairs(database, "SELECT name, sql FROM main.sqlite_schema WHERE type = 'view'"));
  for (const auto& [name, text] : views) {
    if (own && is_one_of(kOfGovernments, name)) {
      statements.append("CREATE TEMP VIEW ").append(name).append(" AS SELECT * FROM main.");
      statements.append(name).append(" WHERE 0;");
      continue;
    }
    const bool whole = is_one_of(kOpenViews, name) || (!own && (name == kDollars || name == "anomalies"));
    if (!whole) statements += temporary(text) + ";";
  }
  return database.run(statements + "COMMIT");
}

// Sums over nothing can be 0, which would be a price.
Result<Rows> read_as(Database& database, const Reader& reader, const Question& question) {
  auto rows = Rows::open(database, question);
  const bool told = question.table == kDollars || is_one_of(kOpenViews, question.table);
  if (rows && reader.sight == Sight::kWithoutValues && !told) rows->hide_dollars();
  return rows;
}

}  // namespace kimberlite::tables
