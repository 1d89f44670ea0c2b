#include "tests/unit/hostile_actor/production_cases.h"

#include <algorithm>
#include <cstdint>
#include <map>

namespace kimberlite::test {
namespace {

using Cases = std::map<std::string, bool>;

Cases cases_of_issue(const Books& books, const v1::CertificateRecord& record) {
  const bool is_mixed = record.mined_centicarats() != 0;
  if (!record.replaces().empty()) return {{"mixed: replaced", is_mixed}};
  const bool has_own_origin = std::ranges::any_of(record.sources(), [&](const v1::Source& source) {
    return books.lots.contains(source.number()) && books.lots.at(source.number()).origin() == record.mined_origin();
  });
  const bool has_import = std::ranges::any_of(
      record.sources(), [&](const v1::Source& source) { return books.certificates.contains(source.number()); });
  return {{"mixed: named sources", is_mixed && !record.allocated()},
          {"mixed: allocated sources", is_mixed && record.allocated()},
          {"mixed: source of own origin", is_mixed && has_own_origin},
          {"mixed: import as source", is_mixed && has_import},
          {"forgotten: issued", is_overdue(books, record)}};
}

Cases cases_of_change(const Books& books, const v1::CertificateRecord& old, const v1::CertificateRecord& record) {
  const bool was_mixed = old.mined_centicarats() != 0;
  const bool is_mixed = record.mined_centicarats() != 0;
  const std::int64_t more_mined = mined_weight(record) - mined_weight(old);
  const bool moves_carats = was_mixed && is_mixed && old.weight_centicarats() == record.weight_centicarats();
  const auto becomes = [&](v1::CertificateState state) {
    return is_mixed && old.state() != state && record.state() == state;
  };
  const bool leaves = old.shipped_ms() == 0 && record.shipped_ms() != 0;
  return {
      {"mixed: sources added", !was_mixed && is_mixed},
      {"mixed: imported part removed", was_mixed && !is_mixed && record.replaced_by().empty()},
      {"mixed: carats moved to the mined part", moves_carats && more_mined > 0},
      {"mixed: carats moved to the imported part", moves_carats && more_mined < 0},
      {"mixed: export note redrawn", more_mined != 0 && (was_mixed || is_mixed) &&
                                         books.export_notes.contains(record.number()) && record.replaced_by().empty()},
      {"mixed: voided", becomes(v1::CERTIFICATE_STATE_VOIDED)},
      {"mixed: returned", becomes(v1::CERTIFICATE_STATE_RETURNED)},
      {"mixed: revived", is_mixed && is_at_home(old) && !is_at_home(record)},
      {"mixed: re-exported", is_mixed && record.drawn_centicarats() > old.drawn_centicarats()},
      {"forgotten: shipped by correction", leaves && is_overdue(books, old)},
      {"forgotten: backdated", !is_overdue(books, old) && is_overdue(books, record)}};
}

}  // namespace

std::set<std::string> production_cases(const Books& before, const Books& changed) {
  std::set<std::string> reached;
  for (const auto& [id, record] : changed.certificates) {
    if (record.basis() != v1::BASIS_PRODUCTION) continue;
    const auto old = before.certificates.find(id);
    for (const auto& [name, holds] : old == before.certificates.end() ? cases_of_issue(before, record)
                                                                      : cases_of_change(before, old->second, record))
      if (holds) reached.insert(name);
  }
  for (const auto& [id, note] : changed.export_notes)
    if (!before.export_notes.contains(id) && before.certificates.at(id).mined_centicarats() != 0)
      reached.insert("mixed: export note");
  return reached;
}

}  // namespace kimberlite::test
