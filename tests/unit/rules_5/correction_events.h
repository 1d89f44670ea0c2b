// Builds corrections for tests, from the records of a world as they are now.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/corrections/restatement.h"
#include "proto/messages/event.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

/// Returns an event such as `correct.cancel`, with the fields that all corrections of a certificate have.
template <typename Event>
Event correction_of(const World& world, const std::string& number) {
  Event event;
  event.set_number(number);
  event.set_cause("entered by mistake");
  event.set_corrections(world.state().certificate(number).corrections());
  return event;
}

/// `step` is a name such as "refusal".
inline v1::Event undo_step(const World& world, const std::string& number, const std::string& step) {
  return with(correction_of<v1::CorrectUndo>(world, number), {{"step", step}});
}

inline v1::Event cancel_shipment(const World& world, const std::string& number) {
  return make_event(correction_of<v1::CorrectCancel>(world, number));
}

/// Returns a `correct.certificate` that changes `fields`, as with() does. A single goods line follows the totals. With
/// confidential values, `fields` needs "usd".
inline v1::Event amend_certificate(const World& world, const std::string& number, const boost::json::object& fields) {
  v1::CorrectCertificate event = ledger::restatement_of(world.state().certificate(number));
  event.set_cause("typing error");
  with(event, fields).other().UnpackTo(&event);
  if (event.hs_lines_size() == 1) {
    event.mutable_hs_lines(0)->set_weight_centicarats(event.weight_centicarats());
    event.mutable_hs_lines(0)->set_value_cents(event.value_cents());
  }
  return make_event(event);
}

inline v1::Event amend_receipt(const World& world, const std::string& number, const boost::json::object& fields) {
  const v1::CertificateRecord certificate = world.state().certificate(number);
  auto event = correction_of<v1::CorrectReceipt>(world, number);
  event.set_weight_centicarats(certificate.received_centicarats());
  event.set_value_cents(certificate.received_value_cents());
  event.set_parcels(certificate.received_parcels());
  return with(event, fields);
}

/// Restates one supplement. `fields` must include its price on a network with confidential values, to change that.
inline v1::Event amend_supplement(const World& world, const std::string& number, const std::string& id,
                                  const boost::json::object& fields) {
  const v1::CertificateRecord certificate = world.state().certificate(number);
  auto event = correction_of<v1::CorrectReceipt>(world, number);
  event.set_supplement(id);
  for (const v1::Delivery& delivery : certificate.deliveries()) {
    if (delivery.id() != id) continue;
    event.set_weight_centicarats(delivery.weight_centicarats());
    event.set_value_cents(delivery.value_cents());
    event.set_parcels(delivery.parcels());
  }
  return with(event, fields);
}

inline v1::CorrectionRecord correction_named(const World& world, const std::string& id) {
  return world.state().record<v1::CorrectionRecord>("correction/" + id);
}

/// Returns the correction that was last proposed for a certificate.
inline v1::CorrectionRecord latest_correction(const World& world, const std::string& number) {
  return correction_named(world, number + "-C" + std::to_string(world.state().certificate(number).proposals().count()));
}

inline v1::Event sign_correction(const v1::CorrectionRecord& correction) {
  v1::CorrectSign event;
  event.set_id(correction.id());
  event.set_envelope_id(correction.envelope_id());
  return make_event(event);
}

inline v1::Event reject_correction(const v1::CorrectionRecord& correction) {
  return with(v1::CorrectReject(), {{"id", correction.id()}, {"cause", "the figures were right"}});
}

}  // namespace kimberlite::test
