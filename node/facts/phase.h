// Groups the states of a certificate by what has become of its goods. The query tables and the web console take their
// lists of states from here. Thread-safe: pure functions.
#pragma once

#include <initializer_list>
#include <string_view>
#include <utility>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::facts {

/// A phase is known by its name, which SQL and TypeScript use too.
using Phase = std::string_view;

/// The goods have not left yet.
inline constexpr Phase kUnshipped = "unshipped";
/// The goods are shipped, and the importer has not decided on them yet.
inline constexpr Phase kUnderWay = "under_way";
inline constexpr Phase kReceived = "received";
/// The goods left, but were neither received nor brought back.
inline constexpr Phase kStopped = "stopped";
/// The certificate ended without covering any goods.
inline constexpr Phase kUnused = "unused";
inline constexpr Phase kReturned = "returned";
/// The goods travel on under another certificate.
inline constexpr Phase kReplaced = "replaced";

inline constexpr std::pair<v1::CertificateState, Phase> kPhases[] = {
    {v1::CERTIFICATE_STATE_PENDING_COAPPROVAL, kUnshipped},
    {v1::CERTIFICATE_STATE_ISSUED, kUnshipped},
    {v1::CERTIFICATE_STATE_SHIPPED, kUnderWay},
    {v1::CERTIFICATE_STATE_ARRIVED, kUnderWay},
    {v1::CERTIFICATE_STATE_HELD, kUnderWay},
    {v1::CERTIFICATE_STATE_CONFIRMED, kReceived},
    {v1::CERTIFICATE_STATE_CONFIRMED_SHORT, kReceived},
    {v1::CERTIFICATE_STATE_REFUSED, kStopped},
    {v1::CERTIFICATE_STATE_RETURNING, kStopped},
    {v1::CERTIFICATE_STATE_LOST, kStopped},
    {v1::CERTIFICATE_STATE_SEIZED, kStopped},
    {v1::CERTIFICATE_STATE_FORFEITED, kStopped},
    {v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW, kStopped},
    {v1::CERTIFICATE_STATE_VOIDED, kUnused},
    {v1::CERTIFICATE_STATE_EXPIRED, kUnused},
    {v1::CERTIFICATE_STATE_RETURNED, kReturned},
    {v1::CERTIFICATE_STATE_REPLACED, kReplaced},
};

/// Returns true if the certificate is in one of the phases.
bool is_in_phase(const v1::CertificateRecord& certificate, std::initializer_list<Phase> phases);
/// The same for a state by its name in JSON and in the tables, such as "held".
bool is_in_phase(std::string_view state, std::initializer_list<Phase> phases);

/// Returns true if a further delivery is expected. If all parcels have arrived, a short receipt is final.
bool awaits_further_goods(const v1::CertificateRecord& certificate);

/// Returns true if the certificate has ended without a receipt, and can never cover its goods again.
bool has_ended_unreceived(const v1::CertificateRecord& certificate);

}  // namespace kimberlite::facts
