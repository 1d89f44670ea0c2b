#include "node/custody/corrections.h"

#include <cstddef>
#include <set>
#include <string>

namespace kimberlite::custody {
namespace {

/// Adds the certificate and the lost ones before it, so that a reported loss hides no correction.
Result<void> add_with_lost_certificates(RecordSource& source, const Goods& certificate, std::size_t records_max,
                                        std::set<RecordName>& records) {
  std::string number = certificate.name;
  while (!number.empty() && records.insert({"certificate", number}).second && !certificate.replaces.empty() &&
         records.size() < records_max) {
    TRY_ASSIGN(number, source.read_replaced_if_corrected(number));
  }
  return {};
}

}  // namespace

Result<std::vector<Correction>> read_chain_corrections(RecordSource& source, const Ancestry& ancestry,
                                                       const std::vector<Step>& reexports, const ChainLimits& limits) {
  std::set<RecordName> records;
  for (const std::vector<Step>* steps : {&ancestry, &reexports})
    for (const Step& step : *steps) {
      if (!step.goods.state.empty()) TRY(add_with_lost_certificates(source, step.goods, limits.records, records));
      if (step.note_depth == 0) continue;
      records.insert({"note", step.goods.name});
      records.insert({"licence", step.note.licence});
    }
  return source.read_corrections({records.begin(), records.end()}, limits.records);
}

}  // namespace kimberlite::custody
