#include "node/ledger/stock/balances.h"

#include <string_view>

#include "node/ledger/concat.h"
#include "proto/base/decimal.h"

namespace kimberlite::ledger {
namespace {

template <typename Text>
Text clauses_on_use(const v1::CertificateRecord& import, const Text& if_drawn, const Text& if_written_off) {
  if (import.written_off_centicarats() == 0) return if_drawn;
  return import.drawn_centicarats() == 0 ? if_written_off : if_drawn + " and " + if_written_off;
}

}  // namespace

std::int64_t remaining_centicarats(const v1::LotRecord& lot) {
  return lot.weight_centicarats() - used_centicarats(lot);
}

std::int64_t remaining_centicarats(const v1::CertificateRecord& import) {
  return import.received_centicarats() - used_centicarats(import);
}

std::string describe_use(const v1::CertificateRecord& import) {
  return clauses_on_use(import, concat({"re-exports draw ", format_hundredths(import.drawn_centicarats()), " ct"}),
                        concat({"write-offs take ", format_hundredths(import.written_off_centicarats()), " ct"}));
}

Remedy advice_on_use(const v1::CertificateRecord& import) {
  return clauses_on_use(import,
                        "give those re-exports their true weights and sources" + by_correction("correct.certificate"),
                        "undo those write-offs" + by_correction("correct.write_off")) +
         ".";
}

}  // namespace kimberlite::ledger
