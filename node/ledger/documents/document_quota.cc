#include "node/ledger/documents/document_quota.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/documents.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite::ledger {
namespace {

constexpr std::int64_t kDocumentQuotaDays = 365;
// The quota grows in whole seconds, because its product with a year in milliseconds could exceed 63 bits.
constexpr std::int64_t kDocumentQuotaSeconds = kDocumentQuotaDays * kDayMs / 1'000;

/// Returns the first time at which the quota has `charge` bytes. REQUIRES: `balance` < `charge` <= `yearly`.
TimeMs document_quota_refill_time(const v1::DocumentBalanceRecord& balance, std::int64_t charge, std::int64_t yearly) {
  const std::int64_t seconds = ((charge - balance.bytes()) * kDocumentQuotaSeconds + yearly - 1) / yearly;
  return TimeMs{balance.at_ms() + seconds * 1'000};
}

}  // namespace

std::int64_t yearly_document_bytes(const v1::Parameters& parameters) {
  constexpr std::int64_t kMegabyte = 1'000'000;
  return kMegabyte *
         (parameters.has_document_megabytes() ? parameters.document_megabytes() : kDocumentMegabytesDefault);
}

Result<std::int64_t> document_quota_after(const Transaction& transaction, const v1::NetworkRecord& network,
                                          std::string_view party, TimeMs now, std::uint64_t file_bytes) {
  const std::int64_t yearly = yearly_document_bytes(network.parameters());
  std::int64_t left = yearly;
  const auto record = transaction.find<v1::DocumentBalanceRecord>(party);
  if (record) {
    const std::int64_t seconds =
        std::clamp<std::int64_t>((now.value - record->at_ms()) / 1'000, 0, kDocumentQuotaSeconds);
    left = std::min(yearly, record->bytes() + yearly * seconds / kDocumentQuotaSeconds);
  }
  const std::int64_t charge = std::max(static_cast<std::int64_t>(file_bytes), kDocumentChargeBytesMin);
  if (charge <= left) return left - charge;
  const std::string outlook =
      record && charge <= yearly
          ? "will have enough at " + format_time(document_quota_refill_time(*record, charge, yearly))
          : concat({"never holds more than ", std::to_string(yearly), " bytes"});
  return fail(Reason::DOCUMENT_QUOTA_SPENT, "bytes",
              concat({"this file counts as ", std::to_string(charge), " bytes, but the document quota of ", party,
                      " has only ", std::to_string(left), " bytes left, and ", outlook}));
}

Result<void> charge_document_quota(Context& context, std::uint64_t file_bytes) {
  const std::string& party = context.signer.party();
  TRY_ASSIGN(const std::int64_t left,
             document_quota_after(context.transaction, context.network, party, context.now, file_bytes));
  v1::DocumentBalanceRecord record;
  record.set_bytes(left);
  record.set_at_ms(context.now.value);
  context.transaction.store(key_of<v1::DocumentBalanceRecord>(party), record);
  return {};
}

}  // namespace kimberlite::ledger
