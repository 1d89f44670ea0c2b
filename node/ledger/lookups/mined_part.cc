#include "node/ledger/lookups/mined_part.h"

#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "proto/base/decimal.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {
namespace {

constexpr const char* kMinedField = "mined_centicarats";
constexpr const char* kImportedField = "imported_centicarats";

std::string carats(std::int64_t weight) {
  return format_hundredths(weight) + " ct";
}

Result<void> require_no_mined_part(const StatedParts& parts) {
  const char* field = parts.mined != 0 ? kMinedField : !parts.mined_origin.empty() ? "mined_origin" : kImportedField;
  if (parts.mined == 0 && parts.mined_origin.empty() && (parts.imported == 0 || parts.imported == parts.weight))
    return {};
  return fail(Reason::ORIGIN_NOT_PROVEN, field, "only a certificate for production has a mined and an imported part",
              "Omit this field. Goods that you partly mined need a new certificate with the basis production.");
}

Result<void> require_only_mined(const StatedParts& parts) {
  if (parts.is_allocated)
    return fail(Reason::ORIGIN_NOT_PROVEN, "allocated",
                "production that states no imported weight has no sources to allocate",
                "If all the goods were imported, set the basis to reexport.");
  if (!parts.sources->empty())
    return fail(Reason::ORIGIN_NOT_PROVEN, "sources", "production that states no imported weight must not list sources",
                "If all the goods were imported, set the basis to reexport.");
  if (parts.mined_origin.empty()) return {};
  return fail(Reason::ORIGIN_NOT_PROVEN, "mined_origin", "production without imported goods has no separate mined part",
              "Give the territory as the origin of the certificate.");
}

Result<void> check_split(const StatedParts& parts) {
  const bool states_imported = parts.imported != 0;
  if (const std::int64_t part = states_imported ? parts.imported : parts.mined; part <= 0 || part >= parts.weight)
    return fail(Reason::BAD_AMOUNT, states_imported ? kImportedField : kMinedField,
                concat({"the ", states_imported ? "imported" : "mined", " part must be greater than 0 and less than ",
                        "the weight of ", carats(parts.weight), ", but is ", carats(part)}),
                "If you mined all the goods, omit it. If you mined none, set the basis to reexport.");
  if (!states_imported || parts.mined == parts.weight - parts.imported) return {};
  return fail(
      Reason::SOURCES_NOT_EQUAL, kMinedField,
      concat({"the weight is ", carats(parts.weight), " and the imported part is ", carats(parts.imported),
              ", so the mined part must be ", carats(parts.weight - parts.imported), ", but is ", carats(parts.mined)}),
      "Check the three weights.");
}

Result<void> check_imported_part(const StatedParts& parts) {
  const std::int64_t imported = parts.weight - parts.mined;
  if (parts.sources->empty())
    return fail(Reason::SOURCES_NOT_EQUAL, "sources",
                concat({"the imported ", carats(imported), " need the lots that they came from"}),
                "Name them, or let your client take the oldest (allocated).");
  std::int64_t total = 0;
  for (const v1::Source& source : *parts.sources) {
    TRY(require_weight(source.weight_centicarats(), "sources"));
    total += source.weight_centicarats();
  }
  if (total == imported) return {};
  return fail(Reason::SOURCES_NOT_EQUAL, "sources",
              concat({"the weights drawn from the sources add up to ", carats(total), ", but the imported part is ",
                      carats(imported)}),
              "Correct the sources or the imported weight.");
}

}  // namespace

OriginSet mined_origins(const v1::CertificateRecord& certificate) {
  return is_mixed_production(certificate) ? OriginSet{{certificate.mined_origin()}, false} : origins_of(certificate);
}

Result<void> check_parts(v1::Basis basis, const StatedParts& parts, const OriginSet& origins) {
  if (basis != v1::BASIS_PRODUCTION) return require_no_mined_part(parts);
  if (parts.mined == 0 && parts.imported == 0) return require_only_mined(parts);
  TRY(check_split(parts));
  TRY(check_imported_part(parts));
  if (parts.mined_origin.empty())
    return fail(Reason::ORIGIN_NOT_PROVEN, "mined_origin", "the mined part needs an origin",
                "Give the one territory of yours where it was mined.");
  if (origins.known.contains(std::string(parts.mined_origin))) return {};
  return fail(Reason::ORIGIN_NOT_PROVEN, "origins",
              concat({"the origins must include that of the mined part, ", parts.mined_origin}),
              "List the origins of both the mined and the imported goods.");
}

Remedy advice_on_mixing(std::uint32_t rules_version) {
  if (has_feature(rules_version, RulesFeature::kMixedProduction))
    return "If your own production is mixed with imported goods, use the basis production and state the imported "
           "weight" +
           in_field("imported_carats") + ".";
  return concat({"Own and imported stones can share a certificate from rules version ",
                 std::to_string(first_version_with(RulesFeature::kMixedProduction)), ". Under version ",
                 std::to_string(first_version_with(RulesFeature::kCorrections)),
                 ", a motion can add your production to your stock (event stock.add), from which you ",
                 "re-export it with the imports. The ledger then counts your own stones as a re-export, cannot trace ",
                 "them to a mine, and asks for no export note, zone or expert's approval."});
}

}  // namespace kimberlite::ledger
