#include "node/ledger/lookups/import_bans.h"

#include <algorithm>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/stored_sentences.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {
namespace {

/// Returns the importer's ban on `territory`, if it is in force for the certificate's shipment date and HS codes.
std::optional<v1::BanRecord> ban_in_force(const Transaction& transaction, std::uint32_t rules_version,
                                          std::string_view importer, std::string_view territory,
                                          const v1::CertificateRecord& certificate) {
  auto ban = transaction.find<v1::BanRecord>(concat({importer, "-", territory}));
  if (!ban || ban->to_ms() != 0) return std::nullopt;
  if (can_be_excepted(certificate, *ban, rules_version) &&
      std::ranges::count(certificate.excepted_bans(), territory) > 0)
    return std::nullopt;
  if (certificate.shipped_ms() != 0 && ban->from_ms() > certificate.shipped_ms()) return std::nullopt;
  const auto is_covered = [&](const v1::HsLine& line) { return std::ranges::count(ban->hs_codes(), line.code()) > 0; };
  if (!ban->hs_codes().empty() && std::ranges::none_of(certificate.hs_lines(), is_covered)) return std::nullopt;
  return ban;
}

ApplicableBan describe_ban(v1::BanRecord ban, std::string_view goods) {
  std::string description = stored_sentences::imports_banned(ban.importer(), goods, ban.instrument());
  return {std::move(ban), std::move(description)};
}

}  // namespace

bool may_predate_ban(const v1::CertificateRecord& certificate, const v1::BanRecord& ban, std::uint32_t rules_version) {
  const std::int32_t day = certificate.ship_day();
  return has_feature(rules_version, RulesFeature::kBansStateTheirStart) && day != 0 &&
         day < day_of(TimeMs{certificate.shipped_ms()}) && day * kDayMs < ban.from_ms();
}

bool can_be_excepted(const v1::CertificateRecord& certificate, const v1::BanRecord& ban, std::uint32_t rules_version) {
  return ban.allows_exceptions() || may_predate_ban(certificate, ban, rules_version);
}

std::optional<ApplicableBan> find_import_ban(const Transaction& transaction, std::uint32_t rules_version,
                                             std::string_view importer, const v1::CertificateRecord& certificate,
                                             std::optional<TimeMs> begun_after) {
  if (!has_feature(rules_version, RulesFeature::kImportBans)) return std::nullopt;
  const auto ban_on = [&](std::string_view territory) {
    auto ban = ban_in_force(transaction, rules_version, importer, territory, certificate);
    if (ban && begun_after && ban->from_ms() <= begun_after->value) ban.reset();
    return ban;
  };
  const OriginSet origins = origins_of(certificate);
  for (const std::string& origin : origins.known)
    if (auto ban = ban_on(origin)) return describe_ban(*std::move(ban), stored_sentences::goods_of_origin(origin));
  if (!has_feature(rules_version, RulesFeature::kOriginSets)) return std::nullopt;

  if (auto ban = ban_on(certificate.exporter()); ban && ban->covers_exports())
    return describe_ban(*std::move(ban), stored_sentences::goods_of_exporter(certificate.exporter()));
  if (!origins.has_unknown) return std::nullopt;
  const auto covering = transaction.find<v1::UnknownOriginBans>(importer).value_or(v1::UnknownOriginBans());
  for (const std::string& origin : covering.origins())
    if (auto ban = ban_on(origin)) return describe_ban(*std::move(ban), stored_sentences::goods_of_unknown_origin());
  return std::nullopt;
}

TimeMs start_after_lifting(const v1::BanRecord& lifted, TimeMs now, std::uint32_t rules_version) {
  const bool continues =
      has_feature(rules_version, RulesFeature::kBansStateTheirStart) && now.value < lifted.to_ms() + kDayMs;
  return continues ? TimeMs{lifted.from_ms()} : now;
}

}  // namespace kimberlite::ledger
