// Checks that the carats and the encrypted totals of one state add up. It calls no helper of the rules. Thread-safe:
// pure.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "proto/state/state_reader.h"

namespace kimberlite::test {

/// The parsed records of a state, by the part of their key after the slash.
struct Books {
  std::map<std::string, v1::CertificateRecord> certificates;
  std::map<std::string, v1::LotRecord> lots;
  std::map<std::string, v1::WriteOffRecord> write_offs;
  std::map<std::string, v1::LicenceRecord> licences;
  std::map<std::string, v1::TradeNoteRecord> notes;
  std::map<std::string, v1::ExportNoteRecord> export_notes;
  std::map<std::string, v1::CorrectionRecord> corrections;
  std::map<std::string, v1::TotalRecord> totals;
  std::map<std::string, v1::ParticipantRecord> participants;
  std::map<std::string, v1::MeasureRecord> measures;
  std::map<std::string, v1::BanRecord> bans;

  void apply(const StateChanges& changes);
  /// Returns the participant, or its successor if it has merged.
  [[nodiscard]] std::string acting(const std::string& party) const;
};

/// For each property that is violated, such as "overdrawn", a description of the first violation.
using Breaches = std::map<std::string, std::string>;

/// Checks the properties "draws", "parts", "write-offs", "overdrawn", "cycle" and "totals". Adding up commitments is
/// slow, so a caller can clear `adds_commitments` if no total or booking has changed.
Breaches check_balances(const Books& books, bool adds_commitments = true);

template <typename Lines>
std::int64_t weight_of(const Lines& lines) {
  std::int64_t sum = 0;
  for (const auto& line : lines) sum += line.weight_centicarats();
  return sum;
}

template <typename Record>
std::set<std::string> origin_list(const Record& record) {
  std::set<std::string> origins(record.origins().begin(), record.origins().end());
  if (!record.origin().empty()) origins.insert(record.origin());
  if (record.unknown_origin() || origins.empty()) origins.insert("unknown");
  return origins;
}

/// Returns true if the goods never left the exporter or are back there, so that the certificate draws nothing.
bool is_at_home(const v1::CertificateRecord& certificate);
/// Returns the centicarats that the certificate draws from each source.
std::map<std::string, std::int64_t> live_draws(const v1::CertificateRecord& certificate);

/// Returns the centicarats that the exporter states to have mined.
std::int64_t mined_weight(const v1::CertificateRecord& certificate);
/// Returns true for production whose issue or shipment date was more than 30 days old when it was entered. A
/// replacement covers goods that were entered with the lost certificate, which `books` must have. Trade from before its
/// exporter joined the ledger is never overdue.
bool is_overdue(const Books& books, const v1::CertificateRecord& certificate);
/// Returns true if the party's exports needed an expert throughout that day.
bool was_monitored(const Books& books, const std::string& party, int day);

/// Returns the name by which `correct.undo` knows the line's step, or "" if the line is no step.
std::string step_name(const v1::HistoryLine& line);
/// Returns the last line that is a step, or null.
const v1::HistoryLine* latest_step_line(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::test
