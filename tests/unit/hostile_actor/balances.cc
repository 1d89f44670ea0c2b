#include "tests/unit/hostile_actor/balances.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <string_view>
#include <vector>

#include "proto/base/civil_time.h"
#include "proto/confidential/commitment.h"
#include "tests/world/genesis.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

template <typename Record>
void parse_into(std::map<std::string, Record>& records, std::string_view prefix, const StateChanges& changes) {
  for (auto entry = changes.lower_bound(prefix); entry != changes.end() && entry->first.starts_with(prefix); ++entry)
    must(records[entry->first.substr(prefix.size())].ParseFromString(entry->second));
}

/// Production has a mined part and its origin exactly if it has sources. A lost certificate has passed its sources on.
void check_parts(const v1::CertificateRecord& record, Breaches& breaches) {
  const std::int64_t mined = record.mined_centicarats();
  const bool is_mixed =
      record.basis() == v1::BASIS_PRODUCTION && (record.replaced_by().empty() ? !record.sources().empty() : mined != 0);
  if (is_mixed ? mined <= 0 : mined != 0 || !record.mined_origin().empty())
    breaches.emplace("parts", record.number() + " has a mined part that contradicts its basis or sources");
  if (!is_mixed) return;
  const bool is_own_territory =
      record.mined_origin() == record.exporter() ||
      // GL is EC's, and ZA can merge into EC.
      (record.exporter() == "EC" && (record.mined_origin() == "GL" || record.mined_origin() == "ZA"));
  if (!is_own_territory || !origin_list(record).contains(record.mined_origin()))
    breaches.emplace("parts", record.number() + " lacks an own origin for its mined part");
}

void check_own_figures(const v1::CertificateRecord& record, Breaches& breaches) {
  const std::int64_t weight = record.weight_centicarats();
  const bool has_sources =
      (record.basis() == v1::BASIS_REEXPORT || record.mined_centicarats() != 0) && record.replaced_by().empty();
  if (weight <= 0 || weight_of(record.hs_lines()) != weight ||
      weight_of(record.sources()) != (has_sources ? weight - record.mined_centicarats() : 0))
    breaches.emplace("draws", record.number() + " differs from its sources or goods lines");
  const bool is_received =
      record.state() == v1::CERTIFICATE_STATE_CONFIRMED || record.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT;
  if (is_received != (record.received_centicarats() > 0) || (is_received && record.shipped_ms() == 0))
    breaches.emplace("draws", record.number() + " has a state that contradicts its receipt");
  // The default tolerance is 0.5%, and at least 0.01 ct.
  if (record.received_centicarats() > weight + std::max<std::int64_t>(weight / 200, 1))
    breaches.emplace("overdrawn", record.number() + " delivered more than it carried");
}

/// Removes the records that draw on no remaining one, until only cycles are left.
void check_cycles(std::map<std::string, std::vector<std::string>> sources, Breaches& breaches) {
  const auto is_leaf = [&](const auto& entry) {
    return std::ranges::none_of(entry.second, [&](const std::string& source) { return sources.contains(source); });
  };
  while (!sources.empty())
    if (std::erase_if(sources, is_leaf) == 0) {
      breaches.emplace("cycle", sources.begin()->first + " descends from a cycle");
      return;
    }
}

void check_draws(const Books& books, Breaches& breaches) {
  std::map<std::string, std::int64_t> drawn;
  std::map<std::string, std::vector<std::string>> sources;
  const auto draw = [&](const std::string& by, const std::string& source, std::int64_t weight) {
    if (weight <= 0) breaches.emplace("draws", by + " has a draw that is not positive");
    drawn[source] += weight;
    sources[by].push_back(source);
  };
  for (const auto& [id, record] : books.certificates) {
    check_own_figures(record, breaches);
    check_parts(record, breaches);
    for (const auto& [source, weight] : live_draws(record)) draw(id, source, weight);
  }
  for (const auto& [id, note] : books.notes) {
    for (const v1::NoteDraw& source : note.sources()) draw(id, source.note(), source.weight_centicarats());
    if (note.kind() == "purchase" && weight_of(note.sources()) != note.weight_centicarats())
      breaches.emplace("draws", id + " differs from its sources");
  }
  for (const auto& [id, note] : books.export_notes) {
    const v1::CertificateRecord* carrier = &books.certificates.at(id);
    while (!carrier->replaced_by().empty()) carrier = &books.certificates.at(carrier->replaced_by());
    if (note.released_ms() != 0 ? !is_at_home(*carrier) : weight_of(note.sources()) != mined_weight(*carrier))
      breaches.emplace("draws", id + " is not covered by its export note");
    if (note.released_ms() == 0)
      for (const v1::NoteDraw& source : note.sources()) draw(id, source.note(), source.weight_centicarats());
  }
  const auto settle = [&](const std::string& id, std::int64_t stated, std::int64_t available) {
    if (stated != drawn[id])
      breaches.emplace("draws", absl::StrCat(id, " counts ", stated, " of ", drawn[id], " drawn"));
    if (drawn[id] > available) breaches.emplace("overdrawn", absl::StrCat(id, " gave ", drawn[id], " of ", available));
    drawn.erase(id);
  };
  for (const auto& [id, lot] : books.lots)
    settle(id, lot.drawn_centicarats(), lot.weight_centicarats() - lot.written_off_centicarats());
  for (const auto& [id, note] : books.notes) settle(id, note.drawn_centicarats(), note.weight_centicarats());
  for (const auto& [id, record] : books.certificates)
    settle(id, record.drawn_centicarats(),
           (record.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY ? 0 : record.received_centicarats()) -
               record.written_off_centicarats());
  if (!drawn.empty()) breaches.emplace("overdrawn", drawn.begin()->first + " does not exist");
  check_cycles(sources, breaches);
}

/// Each source's total must be that of the write-offs that stand.
void check_write_offs(const Books& books, Breaches& breaches) {
  std::map<std::string, std::int64_t> unexplained;
  const auto add_totals = [&](const auto& sources) {
    for (const auto& [id, source] : sources)
      if (source.written_off_centicarats() != 0) unexplained[id] = source.written_off_centicarats();
  };
  add_totals(books.lots);
  add_totals(books.certificates);
  for (const auto& [id, record] : books.write_offs) {
    if (weight_of(record.sources()) != record.weight_centicarats())
      breaches.emplace("write-offs", id + " differs from its sources");
    for (const v1::Source& source : record.sources()) {
      if (source.weight_centicarats() <= 0 ||
          (record.kind() == v1::WRITE_OFF_KIND_NEVER_THERE && !books.lots.contains(source.number())))
        breaches.emplace("write-offs", id + " has an invalid source");
      if (!record.cancelled()) unexplained[source.number()] -= source.weight_centicarats();
    }
  }
  for (const auto& [id, weight] : unexplained)
    if (weight != 0) breaches.emplace("write-offs", id + " differs from its write-offs");
}

int quarter_number(std::int32_t day) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  return static_cast<int>(date.year()) * 4 + static_cast<int>((static_cast<unsigned>(date.month()) - 1) / 3);
}

/// The bookings in force must be those of the certificate's current values. Goods from a quarter before their
/// participant joined the ledger need no booking.
void check_bookings(const Books& books, const v1::CertificateRecord& record, Breaches& breaches) {
  std::multiset<std::string> due;
  std::multiset<std::string> booked;
  if (record.has_declared_value() && record.shipped_ms() != 0 && record.replaced_by().empty())
    due.insert(absl::StrCat(v1::TRADE_FLOW_EXPORT, record.declared_value().commitment()));
  for (const v1::ConfidentialValue& value : record.received_values())
    due.insert(absl::StrCat(v1::TRADE_FLOW_IMPORT, value.commitment()));
  for (const v1::Booking& booking : record.bookings())
    if (booking.reversed_period().empty()) booked.insert(absl::StrCat(booking.flow(), booking.commitment()));
  const auto excuse = [&](const std::string& side, std::int32_t day, const std::string& value) {
    const TimeMs joined{std::max(kGenesisTime.value, books.participants.at(side).connected_ms())};
    if (due.count(value) > booked.count(value) && quarter_number(day) < quarter_number(day_of(joined)))
      due.erase(due.find(value));
  };
  if (due == booked) return;
  excuse(record.exporter(), record.ship_day(),
         absl::StrCat(v1::TRADE_FLOW_EXPORT, record.declared_value().commitment()));
  if (!record.received_values().empty())
    excuse(record.importer(), record.receipt_day(),
           absl::StrCat(v1::TRADE_FLOW_IMPORT, record.received_values(0).commitment()));
  auto value = record.received_values().rbegin();
  for (auto later = record.deliveries().rbegin();
       later != record.deliveries().rend() && value != record.received_values().rend(); ++later, ++value)
    excuse(record.importer(), later->receipt_day(), absl::StrCat(v1::TRADE_FLOW_IMPORT, value->commitment()));
  if (due != booked) breaches.emplace("totals", record.number() + " has bookings that differ from its values");
}

void check_totals(const Books& books, Breaches& breaches) {
  std::map<std::string, v1::TotalRecord> rest = books.totals;
  const auto take_out = [&](const v1::CertificateRecord& record, const v1::Booking& booking) {
    const std::string side =
        booking.flow() == v1::TRADE_FLOW_EXPORT ? record.exporter() + "-export-" : record.importer() + "-import-";
    for (const bool is_reversal : {false, true}) {
      if (is_reversal && booking.reversed_period().empty()) continue;
      v1::TotalRecord& total = rest[side + (is_reversal ? booking.reversed_period() : booking.period())];
      if (booking.omitted()) {
        total.set_omitted_entries(total.omitted_entries() - 1);
        continue;
      }
      total.set_entries(total.entries() - 1);
      total.set_commitment(
          (is_reversal ? add_commitments : subtract_commitments)(total.commitment(), booking.commitment()));
    }
  };
  for (const auto& [id, record] : books.certificates)
    for (const v1::Booking& booking : record.bookings()) take_out(record, booking);
  for (const auto& [id, correction] : books.corrections)
    for (const v1::Booking& booking : correction.bookings()) take_out(correction.before().certificate(), booking);
  for (const auto& [id, total] : rest)
    if (total.entries() != 0 || total.omitted_entries() != 0 ||
        total.commitment().find_first_not_of('\0') != std::string::npos)
      breaches.emplace("totals", id + " differs from its bookings");
}

}  // namespace

void Books::apply(const StateChanges& changes) {
  parse_into(certificates, "certificate/", changes);
  parse_into(lots, "lot/", changes);
  parse_into(write_offs, "write-off/", changes);
  parse_into(licences, "licence/", changes);
  parse_into(notes, "trade-note/", changes);
  parse_into(export_notes, "export-note/", changes);
  parse_into(corrections, "correction/", changes);
  parse_into(totals, "total/", changes);
  parse_into(participants, "participant/", changes);
  parse_into(measures, "measure/", changes);
  parse_into(bans, "ban/", changes);
}

std::string Books::acting(const std::string& party) const {
  const auto found = participants.find(party);
  return found == participants.end() || found->second.successor().empty() ? party : acting(found->second.successor());
}

Breaches check_balances(const Books& books, bool adds_commitments) {
  Breaches breaches;
  check_draws(books, breaches);
  check_write_offs(books, breaches);
  for (const auto& [id, record] : books.certificates) check_bookings(books, record, breaches);
  if (adds_commitments) check_totals(books, breaches);
  return breaches;
}

bool is_at_home(const v1::CertificateRecord& certificate) {
  return certificate.state() == v1::CERTIFICATE_STATE_VOIDED || certificate.state() == v1::CERTIFICATE_STATE_EXPIRED ||
         certificate.state() == v1::CERTIFICATE_STATE_RETURNED;
}

std::map<std::string, std::int64_t> live_draws(const v1::CertificateRecord& certificate) {
  std::map<std::string, std::int64_t> draws;
  if (!is_at_home(certificate))
    for (const v1::Source& source : certificate.sources()) draws[source.number()] += source.weight_centicarats();
  return draws;
}

std::int64_t mined_weight(const v1::CertificateRecord& certificate) {
  if (certificate.basis() != v1::BASIS_PRODUCTION) return 0;
  return certificate.mined_centicarats() == 0 ? certificate.weight_centicarats() : certificate.mined_centicarats();
}

bool is_overdue(const Books& books, const v1::CertificateRecord& certificate) {
  constexpr int kLateEntryDays = 30;
  const v1::CertificateRecord* first = &certificate;
  while (!first->replaces().empty()) first = &books.certificates.at(first->replaces());
  const TimeMs joined{std::max(kGenesisTime.value, books.participants.at(certificate.exporter()).connected_ms())};
  if (first->issue_day() < day_of(joined)) return false;
  const auto is_too_old = [](int day, const v1::CertificateRecord& entry) {
    return day != 0 && day + kLateEntryDays < day_of(TimeMs{entry.issued_ms()});
  };
  return certificate.basis() == v1::BASIS_PRODUCTION &&
         (is_too_old(certificate.issue_day(), certificate) || is_too_old(certificate.ship_day(), *first));
}

bool was_monitored(const Books& books, const std::string& party, int day) {
  return std::ranges::any_of(books.measures, [&](const auto& entry) {
    const v1::MeasureRecord& measure = entry.second;
    return measure.target() == party && measure.kind() == v1::MEASURE_KIND_MONITORED_EXPORT &&
           measure.from_ms() <= day * kDayMs && (measure.to_ms() == 0 || measure.to_ms() >= (day + 1) * kDayMs);
  });
}

std::string step_name(const v1::HistoryLine& line) {
  static const std::map<std::string, std::string> kSteps{
      {"cert.ship", "shipment"},         {"cert.arrive", "arrival"},        {"receipt.acknowledge", "acknowledgement"},
      {"receipt.hold", "hold"},          {"receipt.confirm", "receipt"},    {"receipt.record", "receipt"},
      {"receipt.supplement", "receipt"}, {"receipt.refuse", "refusal"},     {"cert.seize", "seizure"},
      {"seizure.release", "release"},    {"seizure.forfeit", "forfeiture"}, {"cert.lost", "loss"},
      {"tech.issue", "return"},          {"tech.close", "return_receipt"},  {"cert.close", "closing"},
      {"cert.void", "voiding"},          {"cert.void_record", "voiding"},   {"correct.cancel", "voiding"},
      {"cert.expire", "expiry"}};
  const auto found = kSteps.find(line.event());
  return found == kSteps.end() ? "" : found->second;
}

const v1::HistoryLine* latest_step_line(const v1::CertificateRecord& certificate) {
  const v1::HistoryLine* latest = nullptr;
  for (const v1::HistoryLine& line : certificate.history())
    if (!step_name(line).empty()) latest = &line;
  return latest;
}

}  // namespace kimberlite::test
