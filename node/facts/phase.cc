#include "node/facts/phase.h"

#include <algorithm>

#include "proto/messages/schema.h"

namespace kimberlite::facts {

bool is_in_phase(const v1::CertificateRecord& certificate, std::initializer_list<Phase> phases) {
  return std::ranges::any_of(kPhases, [&](const auto& row) {
    return row.first == certificate.state() && std::ranges::count(phases, row.second) > 0;
  });
}

bool is_in_phase(std::string_view state, std::initializer_list<Phase> phases) {
  return std::ranges::any_of(kPhases, [&](const auto& row) {
    return std::ranges::count(phases, row.second) > 0 &&
           value_name(*v1::CertificateState_descriptor()->FindValueByNumber(row.first)) == state;
  });
}

bool awaits_further_goods(const v1::CertificateRecord& certificate) {
  return certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT &&
         certificate.received_parcels() < certificate.parcels();
}

bool has_ended_unreceived(const v1::CertificateRecord& certificate) {
  return is_in_phase(certificate, {kUnused, kReturned, kReplaced}) ||
         certificate.state() == v1::CERTIFICATE_STATE_FORFEITED ||
         certificate.state() == v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW;
}

}  // namespace kimberlite::facts
