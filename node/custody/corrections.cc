#include "node/custody/corrections.h"

#include <set>

namespace kimberlite::custody {

Result<std::vector<Correction>> read_chain_corrections(RecordSource& source, const Ancestry& ancestry,
                                                       const std::vector<Step>& reexports, const ChainLimits& limits) {
  std::set<RecordName> records;
  for (const std::vector<Step>* steps : {&ancestry, &reexports})
    for (const Step& step : *steps) {
      if (!step.goods.state.empty()) records.insert({"certificate", step.goods.name});
      if (step.note_depth == 0) continue;
      records.insert({"note", step.goods.name});
      records.insert({"licence", step.note.licence});
    }
  return source.read_corrections({records.begin(), records.end()}, limits.records);
}

}  // namespace kimberlite::custody
