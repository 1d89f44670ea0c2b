#include "node/ledger/certificate/exceptional_events.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/entry_limit.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// The most entries that a record keeps from one party. This allows corrections and leaves space for other parties.
constexpr std::ptrdiff_t kNotesPerPartyMax = 4;

template <typename Entries, typename By>
Result<void> reserve_entry(const Context& context, Entries& entries, By by, std::string_view number) {
  if (context.has(RulesFeature::kPerPartyEntryLimit))
    drop_oldest_entries(entries, by, context.signer.party(), kNotesPerPartyMax);
  if (std::ranges::count(entries, context.signer.party(), by) < kNotesPerPartyMax) return {};
  return fail(Reason::RECORD_FULL, "number",
              concat({context.signer.party(), " has already added the maximum of ", std::to_string(kNotesPerPartyMax),
                      " entries about ", number}));
}

}  // namespace

Result<void> apply(Context& context, const v1::CertificateClose& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_certificate(context, event.number()));
  TRY(require_either_side(context, certificate));
  TRY(require_state(context, certificate));
  const bool awaits_receipt = certificate.state() == v1::CERTIFICATE_STATE_SHIPPED ||
                              certificate.state() == v1::CERTIFICATE_STATE_ARRIVED ||
                              certificate.state() == v1::CERTIFICATE_STATE_HELD;
  if (awaits_receipt && !is_unconnected(context, certificate.importer()))
    return fail(Reason::WRONG_STATE, "number",
                concat({"the certificate is ", state_label(certificate.state()), ", and its importer, ",
                        certificate.importer(), ", uses this ledger"}),
                "The goods must be refused, seized or reported as lost before it can be closed.");
  const std::string& party = context.signer.party();
  auto& closing = *certificate.mutable_closing();
  const auto agrees = [&](const std::string& side) { return std::ranges::contains(closing, side); };
  bool is_new = false;
  std::string represented;
  for (const std::string& side : {certificate.exporter(), certificate.importer()}) {
    // A side that is not connected cannot sign, so the other side's word closes the certificate.
    if (agrees(side) || !(acts_for(context, party, side) || is_unconnected(context, side))) continue;
    *closing.Add() = side;
    is_new = true;
    if (is_unconnected(context, side)) represented = side;
  }
  if (!is_new)
    return fail(Reason::EXISTS_ALREADY, "number", concat({party, " has already agreed to close the certificate"}),
                "No action is needed. The certificate closes when both the exporter and the importer have agreed.");
  if (agrees(certificate.exporter()) && agrees(certificate.importer()))
    certificate.set_state(v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW);
  store_certificate(context, certificate, event.cause(), represented);
  return {};
}

Result<void> apply(Context& context, const v1::CertificateNote& event) {
  if (Result<v1::CertificateRecord> certificate = load_certificate(context, event.number()); !certificate)
    return std::unexpected(certificate.error());
  const std::string& party = context.signer.party();
  if (!is_member(context, party) && context.signer.kind() != v1::KEY_KIND_OBSERVER)
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({party, " is not currently a participant"}));
  std::string key = key_of<v1::NotesRecord>(event.number());
  auto record = context.transaction.load<v1::NotesRecord>(key).value_or(v1::NotesRecord());
  TRY(reserve_entry(context, *record.mutable_notes(), &v1::EvidenceNote::by, event.number()));
  record.set_number(event.number());
  v1::EvidenceNote& note = *record.add_notes();
  note.set_by(party);
  note.set_text(event.text());
  note.set_digest(event.digest());
  note.set_at_ms(context.now.value);
  context.transaction.store(std::move(key), record);
  return {};
}

Result<void> apply(Context& context, const v1::CertificateSecondPaper& event) {
  if (context.has(RulesFeature::kOnlyMembersAccuse)) TRY(require_member(context));
  TRY_ASSIGN(v1::CertificateRecord certificate, load_certificate(context, event.number()));
  if (event.weight_centicarats() < 0 || event.weight_centicarats() > kWeightMaxCenticarats)
    return require_weight(event.weight_centicarats());
  TRY(require_received_value(event.value_cents()));
  std::string key = key_of<v1::IncidentRecord>(event.number());
  auto record = context.transaction.load<v1::IncidentRecord>(key).value_or(v1::IncidentRecord());
  TRY(reserve_entry(context, *record.mutable_reports(), &v1::IncidentEntry::reporter, event.number()));
  record.set_number(event.number());
  v1::IncidentEntry& entry = *record.add_reports();
  entry.set_reporter(context.signer.party());
  entry.set_kind("SECOND_PAPER");
  // The holder of the number's prefix may no longer be the participant that can answer for the certificate.
  if (context.has(RulesFeature::kAnsweredDuplicateIsWarning))
    entry.set_claimed_exporter(acting_participant(context, certificate.exporter()));
  entry.set_weight_centicarats(event.weight_centicarats());
  entry.set_value_cents(event.value_cents());
  entry.set_goods(event.found());
  entry.set_at_ms(context.now.value);
  if (!context.has(RulesFeature::kIncidentReportsClosedSeparately)) record.clear_answers();
  record.clear_closed_ms();
  context.transaction.store(std::move(key), record);
  // Mark the genuine certificate too, so that every lookup of this number shows a warning.
  certificate.set_second_papers(certificate.second_papers() + 1);
  context.transaction.store(key_of<v1::CertificateRecord>(event.number()), certificate);
  return {};
}

}  // namespace kimberlite::ledger
