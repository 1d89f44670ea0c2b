// The steps of Importer that concern the importing trader's acknowledgement.
#include <algorithm>
#include <string_view>
#include <utility>

#include "cli/import/importer.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "node/prepare/seals.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kNotAskedCause = "refused before the importer was asked";

bool can_be_acknowledged(const v1::CertificateRecord& certificate) {
  return !certificate.has_acknowledgement() && facts::is_in_phase(certificate, {facts::kUnderWay});
}

/// Returns whether the trader has reported the event's figures, now or before a correction.
bool has_acknowledged(const v1::CertificateRecord& certificate, const v1::ReceiptAcknowledge& event) {
  const auto is_same = [&](const v1::Acknowledgement& given) {
    // An acknowledgement has no dollars if the certificate's value is confidential.
    return given.weight_centicarats() == event.weight_centicarats() &&
           (certificate.has_declared_value() || given.value_cents() == event.value_cents()) &&
           given.parcels() == event.parcels() && given.seals_intact() == event.seals_intact() &&
           (!given.seals_unreported() || event.seals_unreported());
  };
  return is_same(certificate.acknowledgement()) || std::ranges::any_of(certificate.earlier_acknowledgements(), is_same);
}

}  // namespace

Result<bool> Importer::skip_repeated_acknowledgement(ActiveLine& active, const v1::Event& event) {
  if (!event.has_receipt_acknowledge()) return false;
  LineResult& result = active.result;
  TRY_ASSIGN(const auto version, completion_.rules_version(result.party));
  if (!has_feature(version, RulesFeature::kRestatedAcknowledgements)) return false;
  TRY_ASSIGN(const auto certificate, completion_.certificate(result.party, event.receipt_acknowledge().number()));
  if (!certificate.has_acknowledgement()) return false;
  const bool is_known = has_acknowledged(certificate, event.receipt_acknowledge());
  if (!is_known && active.line->expect == "accepted") return false;
  // A line that repeats an accepted line of the same file is a mistake.
  result.on_ledger = is_known && active.line->expect != "refused" && !accepted_.contains(result.duplicate_key());
  result.outcome = result.on_ledger ? LineOutcome::kAccepted : LineOutcome::kRefused;
  if (!result.on_ledger) {
    result.reason = reason_name(Reason::ALREADY_ACKNOWLEDGED);
    result.field = "number";
    result.message =
        Explanation("the importing trader has already acknowledged receipt, and an import does not correct that",
                    "To correct it, run `kimberlite acknowledge`.");
  }
  finish_line(active);
  return true;
}

Result<std::optional<Importer::Submission>> Importer::acknowledgement_before(const registers::ImportLine& line,
                                                                             const std::string& party,
                                                                             v1::Event& event) {
  if (!event.has_receipt_confirm() || !event.receipt_confirm().cause().empty()) return std::nullopt;
  TRY_ASSIGN(const auto policy, completion_.receipt_policy(party, ledger_now()));
  if (policy != v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY) return std::nullopt;
  auto& confirm = *event.mutable_receipt_confirm();
  if (line.expect == "refused") {
    // The confirmation is expected to be refused, so do not submit the trader's acknowledgement. It would only put the
    // goods on hold.
    if (line.reason != reason_name(Reason::ACKNOWLEDGEMENT_MISSING)) confirm.set_cause(std::string(kNotAskedCause));
    return std::nullopt;
  }
  const auto certificate = completion_.certificate(party, confirm.number());
  if (!certificate && certificate.error().reason != Reason::UNKNOWN_CERTIFICATE)
    return std::unexpected(certificate.error());
  if (!certificate || !can_be_acknowledged(*certificate)) return std::nullopt;
  const auto trader = wallet_.trader(party, certificate->importer_trader());
  // Without the trader's key, let the ledger refuse with ACKNOWLEDGEMENT_MISSING, whose message names the trader.
  if (!trader) return std::nullopt;
  v1::Event acknowledgement;
  auto& receipt = *acknowledgement.mutable_receipt_acknowledge();
  receipt.set_number(confirm.number());
  receipt.set_weight_centicarats(confirm.weight_centicarats());
  if (!confidential_) receipt.set_value_cents(confirm.value_cents());
  receipt.set_parcels(confirm.parcels());
  // No row states anything about the seals. Only a test file, which has expected results, plays the trader too.
  receipt.set_seals_intact(!line.expect.empty());
  TRY_ASSIGN(const auto version, completion_.rules_version(party));
  prepare::mark_omitted_seals(acknowledgement, {}, version);
  return Submission{ImportStep::kAcknowledgement, *trader, std::move(acknowledgement)};
}

}  // namespace kimberlite::cli
