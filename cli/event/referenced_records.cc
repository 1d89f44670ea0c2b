#include "cli/event/referenced_records.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cli/event/corrections/correction_text.h"
#include "cli/event/value_display.h"
#include "cli/terminal/message_fields.h"
#include "cli/terminal/record_table.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/changed_ban.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"

namespace kimberlite::cli {
namespace {

/// Appends the record under `key`, if there is one.
Result<void> append_record(const std::string& key, const RemoteState::Fetch& read,
                           std::vector<ReferencedRecord>& records) {
  if (key.empty()) return {};
  TRY_ASSIGN(const auto value, read(key));
  if (!value) return {};
  TRY_ASSIGN(auto record, parse_state_value(key, *value));
  records.push_back({key, std::move(record)});
  return {};
}

/// Returns the key of the record that a proposed event acts on, or an empty string.
std::string record_of_proposed_event(const std::string& event_bytes) {
  v1::Event event;
  if (!event.ParseFromString(event_bytes)) return {};
  const auto content = open_event(event);
  return content ? required_record_key(*content) : std::string();
}

/// If the proposed event connects a participant, appends the record that lists it as not connected.
Result<void> append_participant_to_connect(const std::string& event_bytes, const RemoteState::Fetch& read,
                                           std::vector<ReferencedRecord>& records) {
  v1::Event event;
  if (!event.ParseFromString(event_bytes) || !event.has_participant_admit()) return {};
  std::vector<ReferencedRecord> found;
  TRY(append_record("participant/" + event.participant_admit().code(), read, found));
  if (!found.empty() && static_cast<const v1::ParticipantRecord&>(*found.front().record).unconnected())
    records.push_back(std::move(found.front()));
  return {};
}

/// Fails if a digest in the event differs from the digest in the record that it was copied from. Otherwise the record's
/// author could change the record after the event is signed, and the signer would be shown content that was not signed.
Result<void> check_signed_digests(const EventContent& event, const ReferencedRecord& referenced) {
  const boost::json::object signed_fields = message_to_json(*event.message);
  const boost::json::object record = message_to_json(*referenced.record);
  for (int index = 0; index < event.kind->type->field_count(); ++index) {
    const auto& field = *event.kind->type->field(index);
    const v1::FieldOption& option = field_option(field);
    if (option.form() != v1::FieldOption::DIGEST || option.default_() != v1::FieldOption::AS_DECLARED) continue;
    if (const std::string name = json_name(field); text_at(signed_fields, name) != text_at(record, name))
      return fail(Reason::WRONG_STATE, name,
                  "the digest in this event does not match the digest in the ledger record " + referenced.key +
                      ", so that record may have changed",
                  "Review the current record before you sign.");
  }
  return {};
}

}  // namespace

Result<std::vector<ReferencedRecord>> records_behind_motion(const std::string& key, const RemoteState::Fetch& read) {
  constexpr std::string_view kMotionPrefix = "motion/";
  std::vector<ReferencedRecord> records;
  if (!key.starts_with(kMotionPrefix)) return records;
  TRY(append_record("proposal/" + key.substr(kMotionPrefix.size()), read, records));
  if (records.empty()) return records;
  const auto& proposal = static_cast<const v1::ProposalRecord&>(*records.front().record);
  TRY(append_record(record_of_proposed_event(proposal.event()), read, records));
  TRY(append_participant_to_connect(proposal.event(), read, records));
  return records;
}

Result<std::vector<ReferencedRecord>> records_referenced_by(const v1::Event& event, const RemoteState::Fetch& read,
                                                            const std::string& party) {
  TRY_ASSIGN(const auto content, open_event(event));
  const auto* motion = dynamic_cast<const v1::MotionOpen*>(content.message);
  const std::string key = motion != nullptr ? record_of_proposed_event(motion->event()) : required_record_key(content);
  std::vector<ReferencedRecord> records;
  TRY(append_record(key, read, records));
  if (!records.empty()) TRY(check_signed_digests(content, records.front()));
  TRY(append_record(prepare::changed_ban_key(*content.message, party), read, records));
  auto behind = records_behind_motion(key, read);
  if (!behind) return behind;
  std::ranges::move(*behind, std::back_inserter(records));
  return records;
}

boost::json::object displayed_fields(const google::protobuf::Message& record) {
  if (record.GetDescriptor() == v1::ProposalRecord::descriptor()) return all_fields(record);
  if (const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(&record);
      certificate != nullptr && certificate->has_declared_value())
    return fields_without_ciphertext(*certificate, kConfidentialCell, kConfidentialCell);
  boost::json::object fields = record_to_json(record);
  if (record.GetDescriptor() == v1::ParticipantRecord::descriptor() && fields.stable_erase("unconnected") > 0)
    fields["connection"] = "not connected, so it has no vote or duties; an admission connects it";
  return fields;
}

void print_referenced_record(const ReferencedRecord& referenced, std::ostream& out) {
  out << printable(referenced.key) << ", as recorded on the ledger:\n\n";
  if (const auto* correction = dynamic_cast<const v1::CorrectionRecord*>(referenced.record.get()))
    return print_correction(out, *correction);
  record_fields(displayed_fields(*referenced.record)).print(out);
  out << '\n';
}

}  // namespace kimberlite::cli
