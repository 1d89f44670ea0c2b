#include "node/office/counts.h"

#include <array>
#include <string_view>

namespace kimberlite::office {
namespace {

struct CountedTable {
  StoreKind kind{};
  std::string_view table;
  std::string_view label;
};

constexpr std::array kCountedTables{
    CountedTable{StoreKind::kOffice, "companies", "companies"},
    CountedTable{StoreKind::kOffice, "invitations", "invitations"},
    CountedTable{StoreKind::kOffice, "applications", "applications"},
    CountedTable{StoreKind::kOffice, "foreign_parties", "foreign parties"},
    CountedTable{StoreKind::kOffice, "remarks", "remarks"},
    CountedTable{StoreKind::kNotes, "notes", "notes"},
};

}  // namespace

Result<bool> has_table(Store& store, std::string_view table) {
  TRY_ASSIGN(const auto count, store.number("SELECT count(*) FROM sqlite_schema WHERE name = ?", {table}));
  return count > 0;
}

Result<RecordCounts> count_records(const std::filesystem::path& file, StoreKind kind) {
  TRY_ASSIGN(auto store, Store::open(file, kind));
  return count_records(store);
}

Result<RecordCounts> count_records(Store& store) {
  RecordCounts counts;
  for (const CountedTable& counted : kCountedTables) {
    if (counted.kind != store.kind()) continue;
    TRY_ASSIGN(const auto count, store.number("SELECT count(*) FROM " + std::string(counted.table)));
    counts.emplace_back(counted.label, count);
  }
  return counts;
}

}  // namespace kimberlite::office
