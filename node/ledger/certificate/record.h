// Loads and stores certificate records, and checks the signer and the certificate's state. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the id under which the signer's participant has recorded a printed number, or nullopt if it has not.
std::optional<std::string> own_recording_id(const Context& context, std::string_view number);

/// Loads a certificate without checking the signer. Fails with UNKNOWN_CERTIFICATE.
Result<v1::CertificateRecord> load_certificate(const Context& context, std::string_view number);
/// Loads a certificate, and checks that the signer is an exporting office of the participant that exports the goods.
/// Fails with UNKNOWN_CERTIFICATE or SIGNER_NOT_AUTHORISED.
Result<v1::CertificateRecord> load_as_exporter(const Context& context, std::string_view number);
/// Loads a certificate, and checks that the signer is an importing office of the participant that imports the goods.
/// Fails with UNKNOWN_CERTIFICATE, NOT_IMPORTING_AUTHORITY (another participant) or SIGNER_NOT_AUTHORISED (a key
/// without that role). If the importer is not connected, an exporting office of the exporter signs on its behalf.
Result<v1::CertificateRecord> load_as_importer(const Context& context, std::string_view number);

/// Fails with SIGNER_NOT_AUTHORISED unless the signer is an exporting office of the exporter or an importing office of
/// the destination.
Result<void> require_either_side(const Context& context, const v1::CertificateRecord& certificate);

/// Fails with WRONG_STATE unless the current event's schema lists the certificate's state. See states_before().
Result<void> require_state(const Context& context, const v1::CertificateRecord& certificate);

/// Returns the name of a state without its enum prefix, such as "SHIPPED".
std::string_view state_name(v1::CertificateState state);

/// Returns the name of a state as users see it, such as "shipped".
std::string state_label(v1::CertificateState state);

/// Returns the certificate's revision, which is 1 until it is amended.
std::uint32_t revision_of(const v1::CertificateRecord& certificate);

/// Appends the current event to the certificate's history. `on_behalf_of` names the unconnected participant whose act
/// the event reports. Omit it if one side signs an event of the other side.
void add_history_line(const Context& context, v1::CertificateRecord& certificate, std::string_view cause = {},
                      std::string_view on_behalf_of = {});
/// Calls add_history_line(), books the certificate's encrypted values, and stores it. A step lets its pending
/// corrections lapse.
void store_certificate(Context& context, v1::CertificateRecord& certificate, std::string_view cause = {},
                       std::string_view on_behalf_of = {});
/// Like store_certificate(), for a caller that has added the history line itself.
void store_after_history_line(Context& context, v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
