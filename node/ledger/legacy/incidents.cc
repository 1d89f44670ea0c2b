#include <string>

#include "node/ledger/certificate/incident.h"
#include "node/ledger/concat.h"
#include "node/ledger/legacy/handlers.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> close_incident_by_newest_report(Context& context, const v1::IncidentClose& event) {
  TRY_ASSIGN(v1::IncidentRecord record, find_incident(context, event.number()));
  const std::string& party = context.signer.party();
  const std::string& reporter = record.reports().rbegin()->reporter();
  const std::string exporter = claimed_exporter(context, record, *record.reports().rbegin());
  if (!signed_by_root_or_observer(context) || (party != reporter && party != exporter))
    return refuse_signer(context.signer, concat({"the root key or observer key of ", reporter,
                                                 exporter.empty() ? "" : " or ", exporter}));
  const auto has_answered = [&](const std::string& who) { return has_responded_since(record, who, 0); };
  if (has_answered(party))
    return fail(Reason::EXISTS_ALREADY, "number", concat({party, " has already responded to this incident"}),
                "No action is needed.");
  add_incident_response(context, event, record);
  // An exporter that is not a member has no key to respond with.
  if (has_answered(reporter) && (has_answered(exporter) || !is_member(context, exporter)))
    record.set_closed_ms(context.now.value);
  context.transaction.store(key_of<v1::IncidentRecord>(event.number()), record);
  return {};
}

}  // namespace kimberlite::ledger
