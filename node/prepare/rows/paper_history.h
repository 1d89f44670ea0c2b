// Compares the rows of a participant that has connected with what its partners recorded while it used paper.
//
// The rules let it issue a number that an importer has recorded, which would count the export twice. Such a row attests
// the record instead, or is rejected. Thread-safe if the state reader is.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/rows/row_plan.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns when `party` connected, if it used paper before and a partner could have recorded such an event for it.
std::optional<TimeMs> end_of_paper_history(const StateReader& state, const std::string& party, const v1::Event& event);

/// Returns the records of a printed number that name `exporter` and are not voided, oldest first.
std::vector<v1::CertificateRecord> recorded_exports(const StateReader& state, const std::string& exporter,
                                                    const std::string& number);

/// Returns the plan for a cert.issue or cert.ship of a recorded number, or nullopt if no record is in its way.
std::optional<RowPlan> plan_recorded_export(const StateReader& state, const std::string& party, const v1::Event& event,
                                            const RowFacts& row);

/// Completes the usual `plan` for the receipt of a certificate that was issued before its importer connected. A row
/// never replaces a receipt that the exporter recorded, because those goods may be in the opening stock, or long gone.
RowPlan plan_earlier_import(const StateReader& state, const v1::CertificateRecord& certificate,
                            const v1::ReceiptConfirm& receipt, RowPlan plan);

}  // namespace kimberlite::prepare
