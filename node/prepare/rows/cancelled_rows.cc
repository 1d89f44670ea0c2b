#include "node/prepare/rows/cancelled_rows.h"

#include <absl/strings/str_cat.h>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "node/facts/rules_view.h"
#include "node/ledger/transaction.h"
#include "node/prepare/rows/paper_history.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::prepare {

std::optional<EventWarning> cancelled_row_warning(const StateReader& state, const SigningParty& signer,
                                                  const std::string& number) {
  if (!is_certificate_number(number)) return std::nullopt;
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(number);
  if (!certificate)
    for (const v1::CertificateRecord& record : recorded_exports(state, signer.party, number))
      if (!record.has_contest())
        return EventWarning{
            "cancelled_shipped",
            {{"number", record.number()}},
            absl::StrCat(
                number, " is cancelled in your file, but ", record.importer(),
                " recorded goods that arrived with it. Check the number. If it is right, run `kimberlite cert contest ",
                record.number(), " --cause REASON`.")};
  if (!certificate || certificate->exporter() != signer.party) return std::nullopt;
  if (facts::is_in_phase(*certificate, {facts::kUnshipped})) {
    if (certificate->expiry_day() < day_of(signer.ledger_time)) return std::nullopt;
    return EventWarning{
        "cancelled_valid",
        {{"number", number}},
        absl::StrCat(number,
                     " is cancelled in your file, but still valid on the ledger. Void it with `kimberlite void ",
                     number, " --cause REASON`.")};
  }
  if (!facts::is_in_phase(*certificate, {facts::kUnderWay, facts::kReceived})) return std::nullopt;
  const std::string remedy = facts::is_in_force(state, RulesFeature::kCorrections)
                                 ? "If they never left, run `kimberlite correct cancel " + number + " --cause REASON`."
                                 : "If it is right, contact the importer.";
  return EventWarning{
      "cancelled_shipped",
      {{"number", number}},
      number + " is cancelled in your file, but the ledger shows that its goods were shipped. Check the number. " +
          remedy};
}

}  // namespace kimberlite::prepare
