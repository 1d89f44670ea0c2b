#include "node/ledger/values/encrypted_values.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/commitment.h"
#include "proto/confidential/viewing_key.h"

namespace kimberlite::ledger {
namespace {

/// The participant that opens the values of one side, and its viewing key if it has one.
struct Viewer {
  std::string participant;
  std::optional<v1::ViewingKeyRecord> key;
};

Viewer viewer_for(const Context& context, const std::string& side) {
  // The signer has not merged into another participant, which saves a read.
  Viewer viewer{side == context.signer.party() ? side : acting_participant(context, side), std::nullopt};
  // A leaver keeps its key for when it connects again.
  if (!is_leaver(context, viewer.participant))
    viewer.key = context.transaction.find<v1::ViewingKeyRecord>(viewer.participant);
  return viewer;
}

Viewer exporting_viewer(const Context& context, const v1::CertificateRecord& certificate) {
  if (!certificate.printed_number().empty()) return {certificate.exporter(), std::nullopt};
  return viewer_for(context, certificate.exporter());
}

Result<void> check_box(const Context& context, const Viewer& viewer, std::string_view side, const std::string& box,
                       std::uint32_t serial) {
  const auto refuse = [side](Reason reason, std::string_view field, std::string_view cause, const Remedy& remedy = {}) {
    return fail(reason, concat({"encrypted_value.", side, field}), cause, remedy);
  };
  if (!viewer.key) {
    if (viewer.participant == context.signer.party())
      return refuse(Reason::VIEWING_KEY, "_box",
                    concat({viewer.participant, " has no viewing key, so it could not read its own values"}),
                    "Register one with the root key first (event key.viewing).");
    if (box.empty() && serial == 0) return {};
    return refuse(Reason::VIEWING_KEY, "_box",
                  concat({"the value must not be encrypted to ", viewer.participant,
                          ", which has no viewing key for this certificate"}),
                  "Omit that box and its serial number.");
  }
  if (box.empty())
    return refuse(Reason::VIEWING_KEY, "_box",
                  concat({"the value must also be encrypted to the viewing key of ", viewer.participant}));
  if (box.size() != kSeedBoxBytes)
    return refuse(Reason::BAD_AMOUNT, "_box", concat({"a box must have ", std::to_string(kSeedBoxBytes), " bytes"}),
                  "Encrypt the value again.");
  const v1::ViewingKeyRecord& key = *viewer.key;
  // A pending correction's value is in the log already, so accepting it later reveals nothing. An even older key may be
  // lost or a thief's, and then its participant could not read the value.
  const bool is_previous =
      serial != 0 && serial == key.serial() - 1 &&
      context.proposed.value_or(context.now).value <= key.from_ms() + kPreviousViewingKeyDays * kDayMs;
  if (serial == key.serial() || is_previous) return {};
  return refuse(Reason::VIEWING_KEY, "_serial",
                concat({"the value is encrypted to viewing key ", std::to_string(serial), " of ", viewer.participant,
                        ", but its current key is number ", std::to_string(key.serial())}));
}

Result<void> check_new_value(const Context& context, const v1::CertificateRecord& certificate, std::string_view number,
                             const v1::ConfidentialValue& value, int amounts) {
  if (value.ByteSizeLong() == 0)
    return fail(Reason::VALUE_NOT_ENCRYPTED, "encrypted_value",
                "this network keeps prices confidential, so the event needs an encrypted value",
                "Encrypt the value with the kimberlite command, or with /v1/complete of your own node.");
  if (value.number() != number)
    return fail(Reason::BAD_AMOUNT, "encrypted_value.number",
                concat({"the value must be encrypted for the certificate ", number}), "Encrypt the value again.");
  if (!is_commitment(value.commitment()))
    return fail(Reason::BAD_AMOUNT, "encrypted_value.commitment",
                "the commitment must be the canonical encoding of a ristretto255 point", "Encrypt the value again.");
  if (const std::size_t bytes = static_cast<std::size_t>(amounts) * kEncryptedAmountBytes;
      value.amounts().size() != bytes)
    return fail(Reason::BAD_AMOUNT, "encrypted_value.amounts",
                concat({"the amounts of this event must have ", std::to_string(bytes), " bytes, but have ",
                        std::to_string(value.amounts().size())}),
                "Encrypt the value again.");
  TRY(check_box(context, exporting_viewer(context, certificate), "exporter", value.exporter_box(),
                value.exporter_serial()));
  return check_box(context, viewer_for(context, certificate.importer()), "importer", value.importer_box(),
                   value.importer_serial());
}

/// Keeps a value that is no longer in force, because a closed quarter's total may still contain it.
void keep_as_earlier(v1::CertificateRecord& certificate, const v1::ConfidentialValue& value) {
  const auto is_same = [&](const v1::ConfidentialValue& other) { return is_same_value(other, value); };
  if (!is_same(certificate.declared_value()) && std::ranges::none_of(certificate.earlier_values(), is_same))
    *certificate.add_earlier_values() = value;
}

/// Bookings are matched to deliveries by their commitments.
Result<void> require_own_commitment(const v1::CertificateRecord& certificate, int position,
                                    const v1::ConfidentialValue& value) {
  for (int index = 0; index < certificate.received_values_size(); ++index)
    if (index != position && certificate.received_values(index).commitment() == value.commitment())
      return fail(Reason::BAD_AMOUNT, "encrypted_value.commitment", "another delivery has the same encrypted value",
                  "Encrypt the value again.");
  return {};
}

}  // namespace

Recipients recipients_of(const Context& context, const v1::CertificateRecord& certificate) {
  const auto recipient = [](const Viewer& viewer) {
    return viewer.key ? Recipient{viewer.key->public_key(), viewer.key->serial()} : Recipient{};
  };
  return {recipient(exporting_viewer(context, certificate)), recipient(viewer_for(context, certificate.importer()))};
}

Result<void> declare_value(const Context& context, v1::CertificateRecord& certificate, std::string_view number,
                           const v1::ConfidentialValue& value) {
  if (!has_confidential_values(context)) return {};
  TRY(check_new_value(context, certificate, number, value, certificate.hs_lines_size()));
  const bool had_value = certificate.has_declared_value();
  v1::ConfidentialValue other = value;
  certificate.mutable_declared_value()->Swap(&other);
  if (had_value) keep_as_earlier(certificate, other);
  return {};
}

Result<void> check_received_value(const Context& context, const v1::CertificateRecord& certificate,
                                  const v1::ConfidentialValue& value) {
  if (!has_confidential_values(context) || is_same_value(value, certificate.declared_value())) return {};
  return check_new_value(context, certificate, certificate.number(), value, 1);
}

void set_received_value(v1::CertificateRecord& certificate, const v1::ConfidentialValue& value) {
  if (!certificate.has_declared_value()) return;
  withdraw_received_values(certificate);
  *certificate.add_received_values() = value;
}

Result<void> add_received_value(const Context& context, v1::CertificateRecord& certificate,
                                const v1::ConfidentialValue& value) {
  if (!has_confidential_values(context)) return {};
  TRY(check_new_value(context, certificate, certificate.number(), value, 1));
  if (certificate.received_values_size() >= kReceivedValuesMax)
    return fail(Reason::RECORD_FULL, "number",
                concat({"a receipt can have at most ", std::to_string(kReceivedValuesMax - 1), " supplements"}),
                "Attach a note about this delivery instead (event cert.note).");
  if (context.has(RulesFeature::kCorrections))
    TRY(require_own_commitment(certificate, certificate.received_values_size(), value));
  *certificate.add_received_values() = value;
  return {};
}

Result<void> replace_received_value(v1::CertificateRecord& certificate, int position,
                                    const v1::ConfidentialValue& value) {
  TRY(require_own_commitment(certificate, position, value));
  *certificate.mutable_received_values(position) = value;
  return {};
}

void withdraw_received_values(v1::CertificateRecord& certificate) {
  for (const v1::ConfidentialValue& value : certificate.received_values()) keep_as_earlier(certificate, value);
  certificate.clear_received_values();
}

const v1::Delivery* delivery_with_value(const v1::CertificateRecord& certificate, std::string_view commitment) {
  const int earlier = certificate.received_values_size() - certificate.deliveries_size();
  for (int index = 0; earlier > 0 && index < certificate.deliveries_size(); ++index)
    if (certificate.received_values(earlier + index).commitment() == commitment) return &certificate.deliveries(index);
  return nullptr;
}

}  // namespace kimberlite::ledger
