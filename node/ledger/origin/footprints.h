// Event handlers for footprints: the stone size distributions of mining areas, with which experts compare parcels to
// check their origin. None of them changes a certificate. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/origin.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `footprint.publish` from the participant that holds the territory, or from a member of the Working Group of
/// Diamond Experts. Fails with EXISTS_ALREADY, SIGNER_NOT_AUTHORISED, BAD_AMOUNT (no size classes, or a repeated one)
/// or BAD_DATES.
Result<void> apply(Context& context, const v1::FootprintPublish& event);
/// Handles `footprint.approve` from a diamond expert of a party other than the publisher. Fails with
/// SIGNER_NOT_AUTHORISED, NOT_FOUND, NOT_ELIGIBLE or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::FootprintApprove& event);
/// Handles `footprint.compare`, by which a diamond expert compares a parcel with a footprint. Fails with
/// SIGNER_NOT_AUTHORISED, UNKNOWN_CERTIFICATE, NOT_FOUND, WRONG_STATE (the footprint is not approved),
/// FIELD_OUT_OF_RANGE (different sieves or treatment, so the samples are not comparable), BAD_AMOUNT or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::FootprintCompare& event);
/// Handles `footprint.confirm`, by which a second expert confirms a comparison. Fails with SIGNER_NOT_AUTHORISED,
/// NOT_FOUND, NOT_ELIGIBLE (the same party as the first expert) or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::FootprintConfirm& event);

}  // namespace kimberlite::ledger
