#include "node/access/reader.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/access/document_access.h"
#include "node/access/dollar_fields.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"
#include "proto/text/record_json.h"

namespace kimberlite::access {
namespace {

/// Returns true if records of this kind are public.
bool is_open(const RecordKind* kind) {
  return kind != nullptr && kind->option->open();
}

bool is_certificate(const RecordKind* kind) {
  return kind != nullptr && kind->type == v1::CertificateRecord::descriptor();
}

/// Returns true if the reading trader holds the licence or trade note.
template <typename Record>
bool names_trader(const Record& record, const Reader& reader) {
  return record.participant() == reader.participant && record.holder() == reader.trader;
}

bool names_trader(const v1::CertificateRecord& certificate, const Reader& reader) {
  return (certificate.exporter() == reader.participant && certificate.exporter_trader() == reader.trader) ||
         (certificate.importer() == reader.participant && certificate.importer_trader() == reader.trader);
}

bool names_trader(const v1::CorrectedRecord& copy, const Reader& reader) {
  if (copy.has_licence()) return names_trader(copy.licence(), reader);
  return copy.has_note() ? names_trader(copy.note(), reader) : names_trader(copy.certificate(), reader);
}

template <typename Record>
bool holds(const std::optional<std::string>& value, const Reader& reader) {
  Record record;
  return value && record.ParseFromString(*value) && names_trader(record, reader);
}

/// Returns true if the record is a licence or trade note that the reading trader holds.
bool is_held_by_trader(const RecordKind* kind, const std::optional<std::string>& value, const Reader& reader) {
  if (kind == nullptr) return false;
  if (kind->type == v1::LicenceRecord::descriptor()) return holds<v1::LicenceRecord>(value, reader);
  return kind->type == v1::TradeNoteRecord::descriptor() && holds<v1::TradeNoteRecord>(value, reader);
}

/// Returns true for the key of the export note of a certificate that names the reading trader.
bool is_own_export_note(std::string_view key, const Reader& reader, const StateReader* state) {
  const std::string prefix = ledger::key_of<v1::ExportNoteRecord>();
  if (reader.scope != AccessScope::kOwnParcels || state == nullptr || !key.starts_with(prefix)) return false;
  return holds<v1::CertificateRecord>(state->get(ledger::key_of<v1::CertificateRecord>(key.substr(prefix.size()))),
                                      reader);
}

/// Returns a write-off that names the reading trader, or else nullopt. It omits allocated sources, which can be the
/// lots of competitors.
std::optional<std::string> own_write_off(const RecordKind* kind, const std::optional<std::string>& value,
                                         const Reader& reader) {
  if (reader.scope != AccessScope::kOwnParcels || kind == nullptr || kind->type != v1::WriteOffRecord::descriptor())
    return std::nullopt;
  v1::WriteOffRecord record;
  if (!value || !record.ParseFromString(*value) || record.participant() != reader.participant ||
      record.trader() != reader.trader)
    return std::nullopt;
  if (!record.allocated()) return value;
  record.clear_sources();
  record.clear_salt();
  return serialize_canonical(record);
}

/// How much of a correction a trader may read.
enum class CorrectionAccess { kNone, kWithoutPrices, kWhole };

/// Returns kNone for other readers and other kinds of record. A copy that names another trader has that one's price.
CorrectionAccess correction_access(const Reader& reader, const RecordKind* kind,
                                   const std::optional<std::string>& value, const StateReader* state) {
  using enum CorrectionAccess;
  if (reader.scope != AccessScope::kOwnParcels || state == nullptr || kind == nullptr ||
      kind->type != v1::CorrectionRecord::descriptor())
    return kNone;
  v1::CorrectionRecord correction;
  if (!value || !correction.ParseFromString(*value)) return kNone;
  const auto is_named_now = [&]<typename Record>(const Record& /*copy*/) {
    return holds<Record>(state->get(ledger::key_of<Record>(correction.about())), reader);
  };
  const v1::CorrectedRecord& after = correction.after();
  if (!(after.has_certificate() && is_named_now(after.certificate())) &&
      !(after.has_licence() && is_named_now(after.licence())) && !(after.has_note() && is_named_now(after.note())))
    return kNone;
  // The id in a proposal to record a certificate is a forecast, and another record may have got it.
  const bool is_new_record = after.has_certificate() && !correction.before().has_certificate();
  if (is_new_record && correction.state() != v1::CORRECTION_STATE_APPLIED) return kNone;
  return names_trader(after, reader) && (is_new_record || names_trader(correction.before(), reader)) ? kWhole
                                                                                                     : kWithoutPrices;
}

bool is_recordings(const RecordKind* kind) {
  return kind != nullptr && kind->type == v1::RecordingsRecord::descriptor();
}

/// Returns a list of recorded certificates without those of other importers, or nullopt if none remains. A trader needs
/// the rest to find the id for a printed number.
std::optional<std::string> own_recordings(const std::optional<std::string>& value, const Reader& reader) {
  v1::RecordingsRecord all;
  if (!value || !all.ParseFromString(*value)) return std::nullopt;
  v1::RecordingsRecord own;
  for (const v1::Recording& entry : all.entries())
    if (entry.importer() == reader.participant) *own.add_entries() = entry;
  if (own.entries().empty()) return std::nullopt;
  return own.entries_size() == all.entries_size() && all.proposals().pending().empty() ? *value
                                                                                       : serialize_canonical(own);
}

bool is_review_of_reader(const RecordKind* kind, const std::optional<std::string>& value, const Reader& reader) {
  v1::ReviewRecord review;
  return kind != nullptr && kind->type == v1::ReviewRecord::descriptor() && value && review.ParseFromString(*value) &&
         review.participant() == reader.participant;
}

/// Returns true if the review's report is still open for signatures and comments, and the reading observer is not on
/// the review team.
bool is_unpublished_for(const v1::ReviewRecord& review, const Reader& reader) {
  return review.state() == v1::REVIEW_STATE_REPORTED && !std::ranges::contains(review.observers(), reader.participant);
}

/// Returns true if messages of this type have a dollar field, directly or in a nested message.
bool has_dollar_fields(const google::protobuf::Descriptor& type) {
  for (int index = 0; index < type.field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *type.field(index);
    if (is_dollar_field(field) || (field.message_type() != nullptr && has_dollar_fields(*field.message_type())))
      return true;
  }
  return false;
}

void clear_dollars(google::protobuf::Message& message) {
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> set;
  reflection.ListFields(message, &set);
  for (const google::protobuf::FieldDescriptor* field : set) {
    if (is_dollar_field(*field) || is_encoded_with_dollars(*field))
      reflection.ClearField(&message, field);
    else if (field->message_type() != nullptr && field->is_repeated())
      for (int entry = 0; entry < reflection.FieldSize(message, field); ++entry)
        clear_dollars(*reflection.MutableRepeatedMessage(&message, field, entry));
    else if (field->message_type() != nullptr)
      clear_dollars(*reflection.MutableMessage(&message, field));
  }
}

/// Checks that an observer may read a record. Until a review's report is published, only participants and the review
/// team may read it.
Result<void> may_observe(const Reader& reader, std::string_view key, const RecordKind* kind,
                         const std::optional<std::string>& value) {
  if (kind == nullptr || kind->type != v1::ReviewRecord::descriptor() || !value) return {};
  v1::ReviewRecord review;
  if (!review.ParseFromString(*value) || !is_unpublished_for(review, reader)) return {};
  return access_denied(reader, key,
                       "a participant or (as the report is not yet published) of an observer on the review team");
}

/// Returns true if the key names a proven total that has become public. The key ends with the span's last quarter, so
/// the answer does not disclose whether the record exists.
bool is_public_total(const Reader& reader, const RecordKind* kind, std::string_view key) {
  if (kind == nullptr || kind->type != v1::ProvenTotalRecord::descriptor() || reader.ledger_time.value == 0)
    return false;
  const std::string quarter(key.substr(key.rfind('-') + 1));
  if (ledger::kind_of_period(quarter) != ledger::PeriodKind::kQuarter) return false;
  const auto ordinal = [](const std::string& period) { return std::stoi(period) * 4 + (period.back() - '0'); };
  return ordinal(ledger::quarter_of(day_of(reader.ledger_time))) > ordinal(quarter) + kProvenTotalDelayQuarters;
}

/// Returns true if the record is a motion that admits the reader's participant, or the event in such a motion.
bool admits_reader(const RecordKind* kind, const std::optional<std::string>& value, const Reader& reader) {
  if (kind == nullptr || !value) return false;
  if (v1::MotionRecord motion; kind->type == v1::MotionRecord::descriptor())
    return motion.ParseFromString(*value) && motion.subject() == "admit:" + reader.participant;
  v1::ProposalRecord proposal;
  v1::Event event;
  return kind->type == v1::ProposalRecord::descriptor() && proposal.ParseFromString(*value) &&
         event.ParseFromString(proposal.event()) && event.participant_admit().code() == reader.participant;
}

constexpr std::string_view kAuditingKeys = "a participant or, if values are confidential, of an observer";

/// Returns the error for an observer that requests the log, or the proof of a record with dollars.
std::unexpected<Error> audit_denied(std::string_view what) {
  return fail(Reason::NOT_A_PARTICIPANT, std::string(what),
              "this network is members-only, and its log and proofs contain prices and unpublished review findings, "
              "which observers may not read",
              "Only a network with confidential values lets observers audit it. To read this data, use the key of a "
              "participant (--read-as CODE).");
}

}  // namespace

std::unexpected<Error> access_denied(const Reader& reader, std::string_view what, std::string_view whose) {
  Explanation message(
      "this network is members-only",
      "To read this data, use the key of " + std::string(whose) +
          " (--read-as CODE), or connect from an address that the node's operator has listed in access.readers.");
  if (reader.scope == AccessScope::kOwnApplication)
    message.add_remedy(reader.participant +
                       " has not been admitted yet, so its key can read only its own application and reviews.");
  if (reader.is_leaver)
    message.add_remedy(reader.participant +
                       " has returned to paper, so other nodes show it only public records, its own keys (kimberlite "
                       "query key_status) and the motion that connects it again.");
  else if (reader.scope == AccessScope::kOwnKeys)
    message.add_remedy(
        "An administrator can read only public records and its participant's keys (kimberlite query key_status).");
  if (!reader.unrecognized_host.empty())
    message.add_remedy(
        "This node does not recognize " + quoted_excerpt(reader.unrecognized_host) +
        " as its own host name. Connect by IP address, or ask the node's operator to set listen.public_address.");
  return fail(Reason::NOT_A_PARTICIPANT, what, std::move(message));
}

Result<void> may_read_record(const Reader& reader, std::string_view key, const std::optional<std::string>& value,
                             const StateReader* state) {
  const RecordKind* kind = record_kind_of_key(key);
  if (reader.scope == AccessScope::kEverything || is_open(kind) || is_public_total(reader, kind, key)) return {};
  // Any client may look up the owner of a public key that it already has.
  if (kind != nullptr && kind->type == v1::KeyRecord::descriptor()) return {};
  if (kind != nullptr && kind->type == v1::DocumentRecord::descriptor()) {
    v1::DocumentRecord document;
    if (value && document.ParseFromString(*value) && may_read_document(reader, document)) return {};
    // A party's clients look for its own record before they add a file.
    if (reader.role != KeyRole::kNone && key.substr(kind->prefix.size()).starts_with(reader.party + "-")) return {};
    return access_denied(reader, key, "a party in the document's audience");
  }
  if (reader.scope == AccessScope::kWithoutDollars) {
    const bool whole = kind == nullptr || !value || !has_dollar_fields(*kind->type);
    return whole ? may_observe(reader, key, kind, value) : audit_denied(key);
  }
  if (reader.is_leaver && admits_reader(kind, value, reader)) return {};
  if (reader.scope == AccessScope::kOwnApplication && is_review_of_reader(kind, value, reader)) return {};
  if (reader.scope == AccessScope::kOwnParcels && is_held_by_trader(kind, value, reader)) return {};
  if (reader.scope == AccessScope::kOwnParcels && is_recordings(kind) && own_recordings(value, reader) == value)
    return {};
  // A trader's proof must show that there are no notes to check. An existing note would reveal the suppliers.
  if (!value && is_own_export_note(key, reader, state)) return {};
  if (value && own_write_off(kind, value, reader) == value) return {};
  if (correction_access(reader, kind, value, state) == CorrectionAccess::kWhole) return {};
  if (reader.scope != AccessScope::kOwnParcels || !is_certificate(kind))
    return access_denied(reader, key, kAuditingKeys);
  v1::CertificateRecord certificate;
  if (!value || !certificate.ParseFromString(*value) || names_trader(certificate, reader)) return {};
  return access_denied(reader, key, "a participant or of a trader named on the certificate");
}

Result<std::optional<std::string>> redacted_record(const Reader& reader, std::string_view key,
                                                   std::optional<std::string> value, const StateReader* state) {
  const RecordKind* kind = record_kind_of_key(key);
  if (reader.scope == AccessScope::kOwnParcels && is_recordings(kind)) return own_recordings(value, reader);
  if (auto write_off = own_write_off(kind, value, reader)) return write_off;
  const bool cleared = reader.scope == AccessScope::kWithoutDollars && kind != nullptr && !kind->option->open() &&
                       value && has_dollar_fields(*kind->type);
  if (!cleared && correction_access(reader, kind, value, state) != CorrectionAccess::kWithoutPrices) {
    const Result<void> may = may_read_record(reader, key, value, state);
    return may ? Result<std::optional<std::string>>(std::move(value)) : std::unexpected(may.error());
  }
  TRY(may_observe(reader, key, kind, value));
  TRY_ASSIGN(const auto record, parse_state_value(key, *value));
  clear_dollars(*record);
  return serialize_canonical(*record);
}

Result<void> may_dry_run(const Reader& reader, std::string_view key) {
  if (reader.scope == AccessScope::kEverything) return {};
  if (!reader.key) return may_read_log(reader);
  if (reader.key->hex() == key) return {};
  return access_denied(reader, "key", "the event's signer");
}

Result<void> may_list_records(const Reader& reader, std::string_view prefix) {
  const RecordKind* kind = record_kind_of_key(prefix);
  if (reader.scope == AccessScope::kEverything || is_open(kind)) return {};
  if (reader.scope == AccessScope::kWithoutDollars && kind != nullptr) return {};
  return access_denied(reader, prefix, "a participant");
}

Result<void> may_read_log(const Reader& reader) {
  if (reader.scope == AccessScope::kEverything) return {};
  if (reader.scope == AccessScope::kWithoutDollars) return audit_denied("log");
  return access_denied(reader, "log", kAuditingKeys);
}

bool may_read_refusals(const Reader& reader) {
  return reader.scope == AccessScope::kEverything && !reader.is_observer;
}

bool may_open_values(const Reader& reader) {
  return reader.is_local && !reader.is_relayed;
}

bool may_open_values(const Reader& reader, const v1::CertificateRecord& certificate) {
  return may_open_values(reader) || (reader.is_local_trader && names_trader(certificate, reader));
}

std::unexpected<Error> values_denied(std::string_view what) {
  return fail(Reason::NOT_A_PARTICIPANT, std::string(what), "values are confidential on this network",
              "A node shows them only to its own government, and to that government's traders whom the certificate "
              "names. Use such a key, and connect to your own node.");
}

}  // namespace kimberlite::access
