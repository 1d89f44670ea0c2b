#include "node/ledger/certificate/correct.h"

#include <cstdint>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/mined_part.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

/// Returns true if |corrected - declared| <= declared * percent / 100, computed without rounding.
bool within_percent(std::int64_t corrected, std::int64_t declared, std::int32_t percent) {
  const std::int32_t basis_points = percent * 100;
  return !exceeds_tolerance(corrected, declared, basis_points) && !below_tolerance(corrected, declared, basis_points);
}

}  // namespace

std::int64_t correction_base_weight(const Context& context, const v1::CertificateRecord& certificate) {
  const bool corrected =
      context.has(RulesFeature::kCorrectionLimitFromFirstWeight) && certificate.first_weight_centicarats() != 0;
  return corrected ? certificate.first_weight_centicarats() : certificate.weight_centicarats();
}

Result<void> check_correction(const Context& context, const v1::CertificateRecord& certificate,
                              const v1::CertificateCorrect& event) {
  TRY(require_state(context, certificate));
  const bool has_other_way = context.has(RulesFeature::kCorrections);
  if (!certificate.printed_number().empty())
    return fail(Reason::CORRECTION_NOT_ALLOWED, "number", "the importer recorded this certificate from paper",
                concat({"Ask the importing office to amend its record (event ",
                        has_other_way ? "correct.certificate" : "cert.amend_record",
                        "), or contest it (event cert.contest)."}));
  const Remedy other_way = "To make this correction, change the details" + by_correction("correct.certificate") + ".";
  if (certificate.basis() != v1::BASIS_PRODUCTION)
    return fail(Reason::CORRECTION_NOT_ALLOWED, "number",
                "the certificate is a re-export, and this event corrects only certificates for production (diamonds "
                "mined in the exporter's territory)",
                has_other_way ? other_way
                              : "If the figures on a re-export are wrong, the importing office must refuse the "
                                "goods and return them.");
  if (is_mixed_production(certificate))
    return fail(Reason::CORRECTION_NOT_ALLOWED, "number",
                "some of the goods were imported, and this event corrects only goods that the exporter mined",
                other_way);
  const std::int32_t percent = context.network.parameters().correction_percent();
  const std::int64_t declared = correction_base_weight(context, certificate);
  if (event.weight_centicarats() <= 0 || !within_percent(event.weight_centicarats(), declared, percent))
    return fail(
        Reason::CORRECTION_TOO_LARGE, "weight_centicarats",
        concat({"the corrected weight must be within ", std::to_string(percent), "% of ", format_hundredths(declared),
                " ct, but is ", format_hundredths(event.weight_centicarats()), " ct"}),
        "Check the weight. " +
            (has_other_way ? other_way
                           : "If the difference really is this large, the importing office must refuse the goods."));
  TRY(require_weight(event.weight_centicarats()));
  if (!has_confidential_values(context)) TRY(require_value(event.value_cents()));
  TRY(require_line_amounts(context, event.hs_lines()));
  return require_lines_add_up(event.hs_lines(), event.weight_centicarats(), event.value_cents());
}

}  // namespace kimberlite::ledger
