#include "node/tables/custody/ancestry.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <boost/json.hpp>
#include <optional>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "node/ledger/lookups/amounts.h"
#include "node/tables/custody/statements.h"
#include "proto/base/decimal.h"

namespace kimberlite::tables {
namespace {

/// The names of a record's sources, each with the centicarats drawn from it.
using NamedDraws = std::vector<std::pair<std::string, std::int64_t>>;

std::unexpected<Error> impossible_ancestry(const std::string& name) {
  return fail(Reason::BAD_REQUEST, "number",
              "the tables hold a weight or a source for " + name +
                  " that the rules do not allow. Build the tables again from the log.");
}

/// Parses the column `sources` of ancestors_sql().
NamedDraws parse_draws(const std::string& text) {
  const std::vector<std::string> words = absl::StrSplit(text, ' ', absl::SkipEmpty());
  NamedDraws draws;
  for (std::size_t at = 0; at + 1 < words.size(); at += 2) {
    std::int64_t centicarats = 0;
    draws.emplace_back(words[at], absl::SimpleAtoi(words[at + 1], &centicarats) ? centicarats : 0);
  }
  return draws;
}

/// Runs kExportNoteSourcesSql or kPurchaseSourcesSql.
Result<NamedDraws> read_draws(Statement& statement, std::string_view name) {
  statement.reset();
  NamedDraws draws;
  auto more = statement.bind(0, name).step();
  for (; more && *more; more = statement.step()) draws.emplace_back(statement.text(0), statement.number(1));
  TRY(more);
  return draws;
}

class AncestryReader {
 public:
  AncestryReader(Database& database, const AncestryLimits& limits, bool reads_all_origins)
      : database_(database), limits_(limits), reads_all_origins_(reads_all_origins) {}

  Result<Ancestry> read(const std::string& id) {
    TRY(read_certificates(id));
    link_certificates();
    TRY(read_export_notes());
    TRY(read_trade_notes());
    return std::move(ancestry_);
  }

 private:
  using Indexes = std::unordered_map<std::string, std::size_t>;

  [[nodiscard]] bool is_full() const {
    return ancestry_.records.size() >= limits_.records || draw_count_ >= limits_.draws;
  }

  // The statement runs once for each generation, because a trader's row filter is computed again for each run.
  Result<void> read_certificates(const std::string& id) {
    TRY_ASSIGN(auto rows, database_.prepare(ancestors_sql(database_)));
    std::unordered_set<std::string> requested{id};
    boost::json::array generation;
    generation.emplace_back(id);
    while (!generation.empty() && !is_full()) {
      const bool needs_origins = reads_all_origins_ || ancestry_.records.empty();
      rows.reset();
      rows.bind(0, std::string_view(boost::json::serialize(generation)));
      generation.clear();
      auto more = rows.bind(1, static_cast<std::int64_t>(needs_origins)).step();
      for (; more && *more && !is_full(); more = rows.step()) {
        if (!add_certificate(rows)) continue;
        for (const auto& [name, centicarats] : certificate_draws_.back())
          if (requested.insert(name).second) generation.emplace_back(name);
      }
      TRY(more);
    }
    return {};
  }

  /// Adds the certificate or lot in a row of ancestors_sql(). Returns false if the reader may not see it.
  bool add_certificate(const Statement& row) {
    enum Column { kName, kOrigins, kVoucher, kWeight, kBasis, kZone, kReplaces, kReplacedBy, kSources };
    if (row.is_null(kVoucher)) return false;
    const std::size_t index = ancestry_.records.size();
    if (index == 0) ancestry_.weight_centicarats = row.number(kWeight);
    // A replacement takes over the sources of the lost certificate.
    NamedDraws draws =
        row.is_null(kReplacedBy) ? parse_draws(row.text(kSources)) : NamedDraws{{row.text(kReplacedBy), 1}};
    ancestry_.records.push_back({.name = row.text(kName),
                                 .is_entry = draws.empty(),
                                 .origins = row.text(kOrigins),
                                 .vouched_by = row.text(kVoucher),
                                 .zone = row.text(kZone)});
    if (draws.empty() && row.text(kBasis) == "production") production_.emplace_back(index, row.text(kReplaces));
    certificates_.emplace(ancestry_.records.back().name, index);
    draw_count_ += draws.size();
    certificate_draws_.push_back(std::move(draws));
    return true;
  }

  void link_certificates() {
    std::vector<Ancestor>& records = ancestry_.records;
    for (std::size_t index = 0; index < certificate_draws_.size(); ++index) {
      std::optional<std::size_t> not_traced;
      for (const auto& [name, centicarats] : certificate_draws_[index]) {
        const auto found = certificates_.find(name);
        if (found == certificates_.end() && !not_traced) {
          not_traced = records.size();
          records.push_back(
              {.name = "", .is_entry = true, .origins = records[index].origins, .vouched_by = std::string(kNotTraced)});
        }
        records[index].draws.push_back({found == certificates_.end() ? *not_traced : found->second, centicarats});
      }
    }
  }

  /// Adds draws on notes to a record. Notes that are new to the ancestry are appended, and are read later.
  void link_notes(std::size_t index, const NamedDraws& draws) {
    std::vector<Ancestor>& records = ancestry_.records;
    for (const auto& [name, centicarats] : draws) {
      const auto [note, is_new] = notes_.try_emplace(name, records.size());
      if (is_new) {
        records.push_back({.name = name});
        records.back().note.depth = records[index].note.depth + 1;
      }
      records[index].draws.push_back({note->second, centicarats});
    }
    draw_count_ += draws.size();
  }

  // The export note of a replacement is stored under the number of the first certificate.
  Result<void> read_export_notes() {
    first_note_ = ancestry_.records.size();
    TRY_ASSIGN(auto sources, database_.prepare(kExportNoteSourcesSql));
    TRY_ASSIGN(auto replaced, database_.prepare(kReplacedCertificateSql));
    for (const auto& [index, replaces] : production_) {
      if (is_full()) break;
      TRY_ASSIGN(NamedDraws draws, read_draws(sources, ancestry_.records[index].name));
      std::string lost = replaces;
      for (int step = 0; draws.empty() && !lost.empty() && step < kReplacementsMax; ++step) {
        TRY_ASSIGN(draws, read_draws(sources, lost));
        replaced.reset();
        TRY_ASSIGN(const bool found, replaced.bind(0, std::string_view(lost)).step());
        lost = found ? replaced.text(0) : "";
      }
      link_notes(index, draws);
    }
    return {};
  }

  Result<void> read_trade_notes() {
    enum Column { kKind, kLicence, kLicenceKind, kHolder, kArea, kMined, kRevoked };
    TRY_ASSIGN(auto row, database_.prepare(kTradeNoteSql));
    TRY_ASSIGN(auto sources, database_.prepare(kPurchaseSourcesSql));
    for (std::size_t index = first_note_; index < ancestry_.records.size(); ++index) {
      Ancestor& record = ancestry_.records[index];
      row.reset();
      TRY_ASSIGN(const bool found, row.bind(0, std::string_view(record.name)).step());
      if (!found) continue;
      record.note = {row.text(kKind),  row.text(kLicence), row.text(kLicenceKind), row.text(kHolder),
                     row.text(kMined), row.text(kRevoked), record.note.depth};
      // The area of a buyer's licence does not tell where the goods were mined.
      if (record.note.kind == "production") {
        record.zone = row.text(kArea);
      } else if (!is_full()) {
        TRY_ASSIGN(const NamedDraws draws, read_draws(sources, record.name));
        link_notes(index, draws);
      }
    }
    return {};
  }

  Database& database_;
  AncestryLimits limits_;
  bool reads_all_origins_;
  Ancestry ancestry_;
  Indexes certificates_;  ///< Includes the lots. A note may have the same name as either.
  Indexes notes_;
  std::vector<NamedDraws> certificate_draws_;  ///< In the order of the records.
  /// The index of each certificate for production, with the number of the certificate that it replaces.
  std::vector<std::pair<std::size_t, std::string>> production_;
  std::size_t first_note_{};
  std::size_t draw_count_{};
};

/// Visits each record once, after all records that draw on it, so that its share is complete when it is divided.
Result<void> divide_weight(Ancestry& ancestry) {
  std::vector<Ancestor>& records = ancestry.records;
  std::vector<std::size_t> open_draws(records.size());
  for (const Ancestor& record : records)
    for (const Ancestor::Draw& draw : record.draws) ++open_draws[draw.source];
  if (open_draws.front() != 0) return impossible_ancestry(records.front().name);
  records.front().share = fine_weight(ancestry.weight_centicarats);
  std::vector<std::size_t> ready{0};
  for (std::size_t next = 0; next < ready.size(); ++next) {
    Ancestor& record = records[ready[next]];
    std::int64_t total = 0;
    for (const Ancestor::Draw& draw : record.draws) {
      const std::optional<std::int64_t> sum = checked_add(total, draw.centicarats);
      if (!sum || draw.centicarats <= 0) return impossible_ancestry(record.name);
      total = *sum;
    }
    for (Ancestor::Draw& draw : record.draws) {
      draw.share = fraction_of(record.share, draw.centicarats, total);
      records[draw.source].share += draw.share;
      if (--open_draws[draw.source] == 0) ready.push_back(draw.source);
    }
  }
  if (ready.size() != records.size()) return impossible_ancestry(records.front().name);
  return {};
}

}  // namespace

Result<Ancestry> read_ancestry(Database& database, const std::string& id, const AncestryLimits& limits) {
  Result<Ancestry> ancestry = AncestryReader(database, limits, /*reads_all_origins=*/false).read(id);
  // The origins of re-exports are long lists, and are needed only for the sources that are not traced.
  const auto lacks_origins = [](const Ancestor& record) { return record.is_entry && record.origins.empty(); };
  if (ancestry && std::ranges::any_of(ancestry->records, lacks_origins))
    ancestry = AncestryReader(database, limits, /*reads_all_origins=*/true).read(id);
  TRY(ancestry);
  if (ancestry->weight_centicarats <= 0 || ancestry->weight_centicarats > ledger::kWeightMaxCenticarats)
    return impossible_ancestry(id);
  TRY(divide_weight(*ancestry));
  return ancestry;
}

}  // namespace kimberlite::tables
