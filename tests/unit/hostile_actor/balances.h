// Checks that the carats and the encrypted totals of one state add up. It calls no helper of the rules. Thread-safe:
// pure.
#pragma once

#include <cstdint>
#include <map>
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

/// Checks the properties "draws", "write-offs", "overdrawn", "cycle" and "totals". Adding up commitments is slow, so a
/// caller can clear `adds_commitments` if no total or booking has changed.
Breaches check_balances(const Books& books, bool adds_commitments = true);

/// Returns true if the goods never left the exporter or are back there, so that the certificate draws nothing.
bool is_at_home(const v1::CertificateRecord& certificate);
/// Returns the centicarats that the certificate draws from each source.
std::map<std::string, std::int64_t> live_draws(const v1::CertificateRecord& certificate);

/// Returns the name by which `correct.undo` knows the line's step, or "" if the line is no step.
std::string step_name(const v1::HistoryLine& line);
/// Returns the last line that is a step, or null.
const v1::HistoryLine* latest_step_line(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::test
