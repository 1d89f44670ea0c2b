// Completes the events that restate a certificate, a receipt or a note, so that the user gives only what is wrong.
// Thread-safe if the state reader is.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string_view>

#include <string>
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/confidential/value.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Fills in the fields that `typed` omits, or returns nullopt for any other kind of event. They keep their values on
/// the ledger, except that:
/// - the totals follow new goods lines, sources or notes, and a single line, source or note follows a new total;
/// - a re-export's origins follow its sources, but a correction of another detail only adds those that the rules
///   require, and typed origins also replace an unknown one;
/// - named sources end the mark as allocated, and an allocated re-export gets no sources if they may no longer fit, so
///   that stock/allocator.h chooses them again;
/// - another importer gets no trader;
/// - the receipt changes too if it only repeated the wrong figures;
/// - a cancelled note gets back its earlier figures.
std::optional<v1::Event> complete_restatement(const StateReader& state, std::string_view party, const v1::Event& event,
                                              const boost::json::object& typed);

/// Returns a correction that changes nothing in the certificate's receipt or, if `supplement` is not empty, in the
/// supplement with that id. If there is no such supplement, it is the correction that would have removed it.
v1::CorrectReceipt restated_receipt(const v1::CertificateRecord& certificate, const std::string& supplement);

/// Fails with UNAVAILABLE if completion filled in another importer than the certificate has in `proven`. Call it before
/// encrypting, because a node that named itself as the importer would receive the price.
Result<void> check_filled_importer(const StateReader& proven, const v1::Event& completed,
                                   const boost::json::object& typed);

/// Fails with UNAVAILABLE if the event would encrypt a price that is neither in `typed` nor that of its certificate.
/// `stated` is the node's unverified state. An ordinary receipt reads nothing from `proven`. Call it before
/// encrypting, because a false node could put the value of any other shipment into that record, and would then receive
/// its price as a party.
Result<void> check_filled_price(const StateReader& stated, const StateReader& proven, const v1::Event& completed,
                                const boost::json::object& typed, const ValueOpener& open);

}  // namespace kimberlite::prepare
