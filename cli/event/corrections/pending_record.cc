#include "cli/event/corrections/pending_record.h"

#include <algorithm>

#include "kimberlite/v1/recording.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/transaction.h"
#include "node/prepare/rows/corrected_lines.h"
#include "proto/base/formats.h"

namespace kimberlite::cli {

std::optional<Error> pending_record(const StateReader& state, TimeMs ledger_time, const std::string& number,
                                    const std::vector<std::string>& parties) {
  const std::string printed = facts::spelling_to_record(state, std::string(printed_number_of(number)));
  const v1::RecordingsRecord recordings = ledger::recordings_of(ledger::Transaction(state), printed);
  for (const v1::PendingCorrection& entry : recordings.proposals().pending()) {
    if (std::ranges::count(parties, entry.participant()) == 0) continue;
    if (const auto plan = prepare::unfinished_correction(state, ledger_time, entry.id());
        plan && plan->why == "pending")
      return Error{Reason::UNKNOWN_CERTIFICATE, number, "this certificate is not recorded yet",
                   plan->cause.message.text()};
  }
  return std::nullopt;
}

}  // namespace kimberlite::cli
