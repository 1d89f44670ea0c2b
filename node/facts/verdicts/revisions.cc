#include "node/facts/verdicts/revisions.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <string>
#include <utility>

#include "node/facts/concerns/assessor.h"
#include "node/facts/verdicts/weight_history.h"
#include "node/ledger/certificate/record.h"
#include "proto/base/whole_number.h"

namespace kimberlite::facts {
namespace {

constexpr auto kPrintedDetails = std::to_array<std::string_view>(
    {"importer", "carats", "usd", "parcels", "hs_carats", "hs_usd", "origins", "mined_carats", "mined_origin",
     "issue_date", "expiry_date", "exporter_trader", "importer_trader"});

/// Returns the name under which a check lists the change of a detail that is not printed, or "" for any other change.
std::string_view unprinted_detail(const FieldChange& change) {
  if (change.field == "source" || change.field == "note") return "sources";
  if (std::ranges::contains(kPrintedDetails, change.field)) return "";
  return std::ranges::contains(plain_details(), change.field) ? std::string_view(change.field) : "";
}

bool raises_revision(const v1::CorrectionRecord& correction) {
  return ledger::revision_of(correction.after().certificate()) > ledger::revision_of(correction.before().certificate());
}

void name_change_once(std::vector<FieldChange>& changes, std::string_view field) {
  if (std::ranges::count(changes, field, &FieldChange::field) == 0) changes.push_back({std::string(field), "", "", ""});
}

std::vector<FieldChange> printed_differences(const v1::CertificateRecord& earlier, const v1::CertificateRecord& later,
                                             ChangeDetail detail) {
  v1::CorrectedRecord before;
  v1::CorrectedRecord after;
  *before.mutable_certificate() = earlier;
  *after.mutable_certificate() = later;
  std::vector<FieldChange> changes;
  for (FieldChange& change : changes_between(before, after)) {
    if (std::ranges::count(kPrintedDetails, change.field) == 0) continue;
    // Only a redacted copy lacks its total, which then need not have changed.
    if (change.field == "usd" && (change.before.empty() || change.after.empty())) continue;
    if (change.is_price() && (detail != ChangeDetail::kAll || change.after == kUnopenedPrice))
      name_change_once(changes, "usd");
    else if (detail == ChangeDetail::kNames)
      name_change_once(changes, change.field == "hs_carats" ? "carats" : change.field);
    else
      changes.push_back(std::move(change));
  }
  return changes;
}

std::vector<v1::CorrectionRecord> readable_corrections(const StateReader& state, const std::string& last_correction) {
  try {
    return applied_corrections(state, last_correction);
  } catch (const RecordUnavailable&) {
    return {};
  }
}

}  // namespace

std::uint32_t printed_revision(const v1::CertificateRecord& certificate) {
  return certificate.printed_number().empty() ? ledger::revision_of(certificate) : 0;
}

Result<std::uint32_t> parse_revision(std::string_view text) {
  if (const auto revision = parse_whole_number<std::uint32_t>(text); revision && *revision > 0) return *revision;
  return fail(Reason::BAD_REQUEST, "revision",
              "expected the whole number that the printed certificate shows as its revision",
              "If it shows none, give 1.");
}

Revisions::Revisions(const StateReader& state, const v1::CertificateRecord& certificate)
    : certificate_(certificate), corrections_(readable_corrections(state, certificate.last_correction())) {}

const v1::HistoryLine* Revisions::latest_amendment() const {
  const auto amendment = std::ranges::find_if(corrections_, raises_revision);
  const v1::CertificateRecord& copy = amendment == corrections_.end() ? certificate_ : amendment->after().certificate();
  for (const v1::HistoryLine& line : std::views::reverse(copy.history()))
    if (is_amendment_line(line)) return &line;
  return nullptr;
}

const v1::CertificateRecord& Revisions::first_copy_of(std::uint32_t revision) const {
  for (const v1::CorrectionRecord& correction : std::views::reverse(corrections_))
    if (ledger::revision_of(correction.before().certificate()) >= revision) return correction.before().certificate();
  return certificate_;
}

std::optional<v1::PaperVerdict> Revisions::compare(std::uint32_t revision, std::string_view envelope_id) const {
  const std::uint32_t current = printed_revision(certificate_);
  // The importer's amendment of its record is no certificate.
  if (current == 0)
    return revision > 1 && !envelope_id.empty() ? std::optional(v1::PAPER_VERDICT_FORGED) : std::nullopt;
  if (revision > current) return envelope_id.empty() ? v1::PAPER_VERDICT_ALTERED : v1::PAPER_VERDICT_NOT_IN_EFFECT;
  const v1::PaperVerdict genuine = revision == current ? v1::PAPER_VERDICT_VALID : v1::PAPER_VERDICT_CORRECTED;
  if (envelope_id.empty()) return genuine;
  if (revision == 1) {
    const auto& history = certificate_.history();
    return !history.empty() && history.begin()->envelope_id() == envelope_id ? genuine : v1::PAPER_VERDICT_FORGED;
  }
  // A revision from before the corrections that were read is outdated, whichever envelope made it.
  const v1::CertificateRecord& copy = first_copy_of(revision);
  return copy.revision() != revision || copy.revision_envelope_id() == envelope_id ? genuine
                                                                                   : v1::PAPER_VERDICT_NOT_IN_EFFECT;
}

PrintedChanges Revisions::changes_since(std::uint32_t revision, ChangeDetail detail) const {
  const std::uint32_t current = printed_revision(certificate_);
  if (revision > current || corrections_.empty()) return {};
  const v1::CertificateRecord& signed_copy = first_copy_of(current);
  PrintedChanges changes{printed_differences(first_copy_of(revision), signed_copy, detail),
                         printed_differences(signed_copy, certificate_, detail)};
  // Steps change some of the remaining details too, so only the amendments themselves are compared.
  for (const v1::CorrectionRecord& correction : corrections_) {
    if (!raises_revision(correction) || correction.after().certificate().revision() <= revision) continue;
    for (const FieldChange& change : changes_between(correction.before(), correction.after()))
      if (const std::string_view name = unprinted_detail(change); !name.empty())
        name_change_once(changes.amended, name);
  }
  return changes;
}

}  // namespace kimberlite::facts
