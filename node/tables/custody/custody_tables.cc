#include "node/tables/custody/custody_tables.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "node/tables/custody/ancestry.h"
#include "node/tables/custody/statements.h"
#include "node/tables/query.h"
#include "proto/base/formats.h"

namespace kimberlite::tables {
namespace {

constexpr std::int64_t kWholeInBasisPoints = 10'000;

/// Returns a statement whose result is `rows`, each an array with one cell for each column. Empty text becomes NULL.
Result<Statement> select_computed_rows(Database& database, std::initializer_list<const char*> columns,
                                       const boost::json::array& rows) {
  std::vector<std::string> cells;
  for (const char* column : columns)
    cells.push_back(absl::StrCat("nullif(json_extract(value, '$[", cells.size(), "]'), '') AS ", column));
  TRY_ASSIGN(auto statement, database.prepare("SELECT " + absl::StrJoin(cells, ", ") + " FROM json_each(?)"));
  statement.bind(0, std::string_view(boost::json::serialize(rows)));
  return statement;
}

struct ShareGroup {
  FineWeight share = 0;
  std::string origins = {};  ///< Empty unless the shares are by origin.
};
/// Ordered by name, which decides ties in rounding.
using ShareGroups = std::map<std::string, ShareGroup>;

// A declared set stays one group, such as "BW or NA", because the ledger does not record how it divides.
ShareGroups shares_by_origin(const Ancestry& ancestry) {
  ShareGroups groups;
  for (const Ancestor& record : ancestry.records) {
    if (!record.is_entry) continue;
    ShareGroup& group = groups[absl::StrReplaceAll(record.origins, {{"; ", " or "}})];
    group.share += record.share;
    group.origins = record.origins;
  }
  // The certificate's set can hold more than the entries do: it counts mixed goods of older rules versions as unknown.
  std::set<std::string> missing = absl::StrSplit(ancestry.records.front().origins, "; ");
  for (const auto& [name, group] : groups)
    for (const auto origin : absl::StrSplit(group.origins, "; ")) missing.erase(std::string(origin));
  for (const std::string& origin : missing) groups[origin].origins = origin;
  return groups;
}

ShareGroups shares_by_voucher(const Ancestry& ancestry) {
  ShareGroups groups;
  for (const Ancestor& record : ancestry.records)
    if (record.is_entry) groups[record.vouched_by].share += record.share;
  return groups;
}

ShareGroups shares_by_zone(const Ancestry& ancestry) {
  ShareGroups groups;
  for (const Ancestor& record : ancestry.records)
    if (record.draws.empty())
      groups[record.zone.empty() ? std::string(kUnknownShare) : record.zone].share += record.share;
  return groups;
}

/// Appends the rows of one kind of share, largest first.
void append_share_rows(boost::json::array& rows, const Ancestry& ancestry, const char* kind,
                       const ShareGroups& groups) {
  std::vector<FineWeight> shares;
  shares.reserve(groups.size());
  for (const auto& [name, group] : groups) shares.push_back(group.share);
  const std::vector<std::int64_t> centicarats = round_to_total(shares, ancestry.weight_centicarats);
  for (std::size_t index = 0; index < shares.size(); ++index)
    shares[index] = fraction_of(fine_weight(kWholeInBasisPoints), centicarats[index], ancestry.weight_centicarats);
  const std::vector<std::int64_t> basis_points = round_to_total(shares, kWholeInBasisPoints);

  std::map<std::pair<std::int64_t, std::size_t>, boost::json::array> sorted;
  for (const auto& [name, group] : groups) {
    const std::size_t index = sorted.size();
    sorted[{-centicarats[index], index}] = {
        ancestry.records.front().name, kind, name, group.origins, centicarats[index], basis_points[index],
        "in proportion to weight"};
  }
  for (auto& [order, row] : sorted) rows.push_back(std::move(row));
}

Result<Ancestry> ancestry_of_number(Database& database, const std::string& number) {
  TRY_ASSIGN(const std::string id, certificate_id_of(database, number));
  return read_ancestry(database, id);
}

}  // namespace

Result<std::string> certificate_id_of(Database& database, const std::string& number) {
  TRY_ASSIGN(auto records, database.prepare(kCertificatesOfNumberSql));
  std::vector<std::string> in_use;
  std::vector<std::string> voided;
  auto more = records.bind(0, std::string_view(number)).step();
  for (; more && *more; more = records.step()) {
    std::string id = records.text(0);
    if (id == number) return id;
    if (printed_number_of(id) != number) break;
    (records.text(1) == "voided" ? voided : in_use).push_back(std::move(id));
  }
  TRY(more);
  const std::vector<std::string>& ids = in_use.empty() ? voided : in_use;
  if (ids.empty())
    return fail(Reason::NOT_FOUND, "number", "the certificate " + quoted_excerpt(number) + " was not found");
  if (ids.size() == 1) return ids.front();
  return fail(Reason::BAD_REQUEST, "number",
              absl::StrCat("the printed number ", number, " has ", ids.size(),
                           " records. Give one of their ids: ", absl::StrJoin(ids, ", "), "."));
}

Result<Statement> trace_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const std::string id, certificate_id_of(database, number));
  TRY_ASSIGN(auto statement, database.prepare(trace_sql(database)));
  statement.bind(0, std::string_view(id));
  return statement;
}

Result<Statement> share_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const Ancestry ancestry, ancestry_of_number(database, number));
  boost::json::array rows;
  append_share_rows(rows, ancestry, "origin", shares_by_origin(ancestry));
  append_share_rows(rows, ancestry, "voucher", shares_by_voucher(ancestry));
  append_share_rows(rows, ancestry, "zone", shares_by_zone(ancestry));
  return select_computed_rows(database, {"number", "kind", "name", "origins", "centicarats", "basis_points", "method"},
                              rows);
}

Result<Statement> mining_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const Ancestry ancestry, ancestry_of_number(database, number));
  std::multimap<std::tuple<int, std::string_view, std::string_view>, boost::json::array> sorted;
  const auto add = [&](int depth, const Ancestor& record, std::string_view drawn_by, const boost::json::value& drawn,
                       FineWeight share) {
    const Ancestor::Note& note = record.note;
    sorted.emplace(std::tuple(depth, drawn_by, std::string_view(record.name)),
                   boost::json::array{depth, depth == 0 ? "certificate" : note.kind, record.name, std::string(drawn_by),
                                      drawn, nearest_centicarats(share), note.licence, note.licence_kind, note.holder,
                                      record.zone, note.mined, note.licence_revoked});
  };
  for (const Ancestor& record : ancestry.records) {
    const bool has_export_note = record.is_entry && !record.draws.empty();
    if (has_export_note) add(0, record, "", nullptr, record.share);
    if (!has_export_note && record.note.kind.empty()) continue;
    for (const Ancestor::Draw& draw : record.draws)
      add(record.note.depth + 1, ancestry.records[draw.source], record.name, draw.centicarats, draw.share);
  }
  boost::json::array rows;
  for (auto& [order, row] : sorted) rows.push_back(std::move(row));
  return select_computed_rows(database,
                              {"depth", "kind", "record", "drawn_by", "drawn_centicarats", "share_centicarats",
                               "licence", "licence_kind", "holder", "zone", "mined", "licence_revoked"},
                              rows);
}

}  // namespace kimberlite::tables
