#include "node/ledger/corrections/change.h"

#include <algorithm>
#include <string_view>

#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/participants.h"

namespace kimberlite::ledger {
namespace {

constexpr std::string_view kUnknownOrigin = "unknown";

void write_origin_list(const OriginSet& origins, google::protobuf::RepeatedPtrField<std::string>& list) {
  list.Assign(origins.known.begin(), origins.known.end());
  if (origins.has_unknown) *list.Add() = kUnknownOrigin;
}

}  // namespace

void note_removed_origins(const Context& context, const OriginSet& origins, v1::CertificateRecord& certificate,
                          Change& change) {
  write_origin_list(origins, *change.record.mutable_removed_origins());
  OriginSet ever{{certificate.removed_origins().begin(), certificate.removed_origins().end()}, false};
  ever.has_unknown = ever.known.erase(std::string(kUnknownOrigin)) > 0;
  ever.add(origins);
  write_origin_list(ever.without(origins_of(certificate)), *certificate.mutable_removed_origins());

  const auto is_embargoed = [&](const std::string& origin) { return origin_embargo(context, origin).has_value(); };
  if (!certificate.printed_number().empty() && std::ranges::any_of(origins.known, is_embargoed))
    change.needed.push_back({v1::SIGNER_ROLE_EXPORTER, {acting_participant(context, certificate.exporter())}, true});
}

Result<void> require_as_read(std::uint32_t corrections_read, std::uint32_t corrections_now) {
  if (corrections_read == corrections_now) return {};
  return fail(Reason::WRONG_STATE, "corrections", "the record has been corrected since you read it",
              "Check what it says now, and make your correction again if it is still needed.");
}

Result<void> refuse_unchanged() {
  return fail(Reason::CORRECTION_NOT_ALLOWED, "",
              "the correction changes nothing, because the ledger already has these details",
              "Give the details that are wrong.");
}

}  // namespace kimberlite::ledger
