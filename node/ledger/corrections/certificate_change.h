// A correction of a certificate while it is being made. Undos and amendments edit a copy of the record, and finish()
// then checks their joint result and derives the signatures from it. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/context.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/corrections/change.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true if the exporting side entered the step, which includes steps that it recorded for the importer.
bool is_exporters_step(const Context& context, const v1::CertificateRecord& certificate, const CertificateStep& step);

class CertificateChange {
 public:
  /// REQUIRES: `context` and `change` outlive this object.
  CertificateChange(Context& context, const v1::CertificateRecord& certificate, Change& change);

  // undo.cc

  /// Undoes the latest step, which must be of this kind.
  Result<void> undo(v1::StepKind kind);
  /// Undoes the shipment and voids the certificate, or voids a recorded certificate.
  Result<void> cancel();
  /// Removes the receipt of a recorded certificate, if it has one. Fails with WRONG_STATE if it is drawn from.
  Result<void> drop_receipt();

  // amend.cc

  /// Restates the certificate. It does not read the event's `corrections` and `revision`.
  Result<void> amend(const v1::CorrectCertificate& event);
  Result<void> name_importing_trader(const std::string& trader);
  /// Returns true if the edits so far have changed nothing.
  [[nodiscard]] bool is_unchanged() const;

  // amend_receipt.cc

  /// Restates the receipt's totals, or restates or removes the supplement that the event names.
  Result<void> amend_receipt(const v1::CorrectReceipt& event);

  // certificate_change.cc

  /// Moves the draws, checks the result, lists the signatures that it needs, and stores the certificate.
  Result<void> finish();

 private:
  enum class Side : std::uint8_t { kExporter, kImporter };

  [[nodiscard]] bool is_recorded() const { return !before_.printed_number().empty(); }
  [[nodiscard]] bool revives() const;
  [[nodiscard]] std::string actor(Side side) const;
  /// Returns the context as of the time when the certificate was entered.
  [[nodiscard]] Context at_entry() const;
  /// Checks that an office of `side` proposes, and notes that the corrected entry was made at `entered_ms`.
  Result<void> correct_as(Side side, std::int64_t entered_ms, const std::string& entry);
  /// Calls correct_as() for the certificate itself.
  Result<void> correct_as_author();
  /// Moves the history lines at these positions to the correction.
  void remove_lines(std::vector<int> positions);
  void remove_lines_of(std::string_view event_name);

  Result<void> require_latest(v1::StepKind kind, const std::vector<CertificateStep>& steps) const;
  Result<void> remove_receipt();
  /// Leaves the receipt, with any supplements, as the exporter's record. Fails if its carats are in use.
  Result<void> remove_adoption(const CertificateStep& step);
  void remove_acknowledgement();
  Result<void> invert(const CertificateStep& step);
  void restore_state();

  Result<void> redirect(const std::string& importer);
  Result<void> set_importing_trader(const std::string& trader);
  Result<void> amend_amounts(const v1::CorrectCertificate& event);
  Result<void> amend_provenance(const v1::CorrectCertificate& event);
  Result<void> amend_printed_dates();
  Result<void> amend_issued_dates(const v1::CorrectCertificate& event);

  [[nodiscard]] bool adds_carats() const;
  /// Calls correct_as() for the side that vouches for the receipt.
  Result<void> correct_as_receiver(std::int64_t entered_ms);
  /// Makes a trader's receipt the office's word, so that the trader can no longer replace its figures.
  void vouch_for_receipt(const std::string& cause);
  Result<void> add_empty_supplement(const v1::CorrectReceipt& event);
  Result<void> amend_supplement(const v1::CorrectReceipt& event);

  Result<bool> move_sources();
  Result<bool> move_notes();
  Result<void> settle_receipt();

  /// Returns true if the corrected notes lead to an area that is closed, or was closed on the date of shipment.
  [[nodiscard]] bool has_closed_mine() const;
  Result<void> check_measures(bool grows, bool takes_from_sources);
  /// Checks `goods` against the measures on the certificate's dates: on all of them, or only on those that changed.
  [[nodiscard]] Result<void> check_past_measures(const v1::CertificateRecord& goods, bool checks_all) const;
  /// Returns true if a shipment that left against a restriction still does so, on the same day and route.
  [[nodiscard]] bool keeps_barred_shipment() const;
  /// Returns true if the date of shipment changes from one on which the corrected goods could not have left.
  [[nodiscard]] bool moves_out_of_restriction() const;
  /// Adds a needed signature, unless one with the same role is needed already.
  void need(NeededSignature signature);
  void need_independent_party();
  void need_banning_importer();

  void update_noted_measures();
  void settle_recording();
  void need_importer();
  void need_recorder_of_receipt();
  void need_expert();
  /// Adds the signature of one of `experts`, unless the same experts are asked already.
  void need_one_of(const google::protobuf::RepeatedPtrField<std::string>& experts);
  void need_experts_of(std::int32_t day);
  /// Asks for the signatures that keep production from escaping a second key or an expert by its dates.
  Result<void> guard_production_dates(bool widens);
  /// Asks for the signatures that keep imported goods from passing for the exporter's own.
  void guard_imported_part(const OriginSet& removed);
  void store();

  Context& context_;
  Change& change_;
  const v1::CertificateRecord before_;
  v1::CertificateRecord after_;
  Side side_{};  ///< The side whose entry is corrected.
  bool is_amended_{};
  bool needs_independent_party_{};
  NoteDraws new_notes_;                          ///< Empty unless the amendment changes the export note.
  std::optional<v1::CertificateShip> shipment_;  ///< A shipment that the amendment enters.
  OriginSet removed_origins_;
};

}  // namespace kimberlite::ledger
