// Applies the fields of an amendment to a copy of its certificate, so that the warnings about new certificates can
// check what it changes. It runs no rule, because the event may be incomplete, and records may be hidden from the
// reader. Thread-safe if the state reader is.
#pragma once

#include <optional>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

struct AmendmentDraft {
  v1::CertificateRecord before;
  v1::CertificateRecord after;  ///< Its amounts, validity, origins, zone, sources and parties are the event's.

  [[nodiscard]] bool changes_amounts() const {
    return after.weight_centicarats() != before.weight_centicarats() || after.value_cents() != before.value_cents();
  }
  [[nodiscard]] bool changes_consignee() const {
    return after.importer() != before.importer() || after.importer_trader() != before.importer_trader();
  }
};

/// Returns the draft for a completed correct.certificate or correct.trader. Returns nullopt for any other event, and if
/// the certificate is unknown.
std::optional<AmendmentDraft> amendment_draft(const StateReader& state, const v1::Event& event);

}  // namespace kimberlite::prepare
