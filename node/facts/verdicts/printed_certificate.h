// Decides whether a printed certificate is currently valid for shipping its goods. The verdict is the worst of those
// of the certificate's state (kimberlite/v1/certificate_state.proto), its concerns, and the printed weight and
// revision. Thread-safe if the state reader and the audience are.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/contacts.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/assessor.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

struct CertificateAssessment {
  v1::PaperVerdict verdict{};  ///< The result for programs. People read headline().
  std::string text;   ///< The schema's description of what happened, with the placeholders {who} and {day} unfilled.
  std::string party;  ///< The participant whose event led to the verdict, or empty if there is none.
  std::string
      signer;  ///< The office or trader that signed the event, or the participant's code if it used its own key.
  TimeMs at;   ///< The time of the event, or 0 if there is none.
  /// The office that entered the event on behalf of a side that is not connected. `party` and `signer` are then that
  /// side's code. Otherwise it is empty.
  std::string recorded_by = {};
  /// What the holder of an import receipt needs to know (import_receipt.h). It is empty unless the import is confirmed.
  std::string receipt = {};
  /// The published contact of the office that issued the certificate. For a number that the ledger lacks, it is that of
  /// the participant that holds the prefix. Only assess_printed_certificate() sets the two contacts.
  std::optional<v1::Contact> issuer_contact = {};
  /// The published contact of `signer`, if the verdict's instruction is to call or ask that office.
  std::optional<v1::Contact> contact_to_call = {};
  Concerns concerns = {};
  std::uint32_t revision = 0;  ///< The certificate's printed_revision(), or 0 if the ledger lacks the certificate.
  /// The verdict on the stated weight alone: VALID, CORRECTED for an earlier weight, or ALTERED.
  std::optional<v1::PaperVerdict> of_weight = {};
  /// The verdict on the stated revision alone: that of Revisions::compare(), or CANNOT_TELL.
  std::optional<v1::PaperVerdict> of_revision = {};
  /// With the verdict CANNOT_TELL, the headline that the node's state gave at the time `at`, if it gives one.
  std::optional<v1::PaperVerdict> last_known = {};

  /// Returns the verdict whose title, colour and instruction people see. It is VALID only if everything was checked,
  /// and no check or stop is open.
  [[nodiscard]] v1::PaperVerdict headline() const;
};

/// Returns an assessment with `verdict` and its default text, for verdicts that do not come from a certificate's state.
CertificateAssessment assessment_with(v1::PaperVerdict verdict);

/// Returns what the certificate's state alone means. It has no concerns, so it is not a verdict to show.
CertificateAssessment describe_state(const v1::CertificateRecord& certificate);

/// Replaces the verdict if one of the assessment's concerns has a worse one. Call it after adding concerns.
void derive_verdict_from_concerns(const v1::CertificateRecord& certificate, CertificateAssessment& assessment);

/// Assesses a certificate at the ledger time `now`. `state` may be partial (RecordUnavailable). Sets no contacts.
/// It knows no printed revision, so an amended certificate is at best AMENDED.
CertificateAssessment assess_certificate(const StateReader& state, TimeMs now, const v1::CertificateRecord& certificate,
                                         Audience audience = {});

/// A request to assess a printed certificate.
struct PrintedCertificate {
  std::string_view number;                         ///< The printed number, or the id of a recorded certificate.
  std::optional<std::int64_t> stated_centicarats;  ///< The printed weight, or nullopt if it was not entered.
  /// False if the node's state may be stale. The node then reports neither "valid" nor "not issued".
  bool is_state_current = true;
  std::vector<std::int64_t> earlier_centicarats = {};  ///< The result of weight_history().
  Audience audience = {};
  std::optional<std::uint32_t> revision = {};  ///< The printed revision, from 1, or nullopt if it was not entered.
  std::string_view envelope_id = {};  ///< The 32-byte id of the envelope in the QR code, or empty. It needs `revision`.
};

/// Returns the record against which a printed number or an id is checked, or nullopt if there is none. If several
/// certificates have the number, it prefers one whose weight is `stated_centicarats`, then one that is not contested,
/// then the issued or oldest one. A voided record is found only by its id, unless it is contested.
std::optional<v1::CertificateRecord> find_checked_certificate(const StateReader& state, std::string_view number,
                                                              std::optional<std::int64_t> stated_centicarats);

/// Assesses the certificate that a printed number means, or else the number. `block_time` is the time of the block that
/// produced `state`.
CertificateAssessment assess_printed_certificate(const StateReader& state, TimeMs block_time,
                                                 const PrintedCertificate& printed);

/// Returns `text` with its placeholders filled in, such as "BW-AUTHORITY sent the goods on 2007-01-05."
std::string fill_placeholders(std::string_view text, const CertificateAssessment& assessment);
/// Returns the assessment's text with its placeholders filled in, followed by the last known result if there is one.
std::string explanation_of(const CertificateAssessment& assessment);
/// Returns the schema's colour, title and instruction for a verdict.
const v1::VerdictOption& verdict_texts(v1::PaperVerdict verdict);

}  // namespace kimberlite::facts
