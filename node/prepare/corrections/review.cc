#include "node/prepare/corrections/review.h"

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/facts/corrected_fields.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/corrections/restatement.h"
#include "node/ledger/corrections/signatures.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/defaults.h"
#include "proto/base/encoding.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;

/// What a record stores about its corrections.
struct ProposalIndex {
  std::string id_prefix;  ///< A correction's id without its serial number.
  v1::CorrectionQueue queue;
  std::string last_applied = {};
};

template <typename Record>
std::optional<ProposalIndex> proposal_index_in(const StateReader& state, std::string_view key, const char* infix) {
  const std::string kind = ledger::key_of<Record>();
  if (!key.starts_with(kind)) return std::nullopt;
  const auto record = ledger::Transaction(state).load<Record>(std::string(key));
  if (!record) return std::nullopt;
  ProposalIndex index{std::string(key.substr(kind.size())) + infix, record->proposals()};
  if constexpr (requires { record->last_correction(); }) index.last_applied = record->last_correction();
  return index;
}

std::optional<ProposalIndex> proposal_index(const StateReader& state, std::string_view key) {
  if (auto index = proposal_index_in<v1::CertificateRecord>(state, key, "-C")) return index;
  if (auto index = proposal_index_in<v1::LicenceRecord>(state, key, "-L")) return index;
  if (auto index = proposal_index_in<v1::TradeNoteRecord>(state, key, "-N")) return index;
  if (auto index = proposal_index_in<v1::WriteOffRecord>(state, key, "-W")) return index;
  return proposal_index_in<v1::RecordingsRecord>(state, key, "-R");
}

/// Returns the details of the corrected record under the names that a proposing event has for them.
json::object details_as_in_event(std::string_view event, const v1::CorrectionRecord& correction) {
  const v1::CorrectedRecord& record = correction.after();
  if (record.has_licence()) return message_to_json(record.licence());
  if (record.has_note()) return message_to_json(record.note());
  if (event == "correct.receipt")
    return message_to_json(restated_receipt(record.certificate(), correction.supplement()));
  v1::CorrectCertificate details = ledger::restatement_of(record.certificate());
  *details.mutable_notes() = record.notes();
  return message_to_json(details);
}

/// Returns true if the event states the result of the correction.
bool states_result_of(const EventContent& event, const v1::CorrectionRecord& correction) {
  constexpr auto kNoDetails = std::to_array<std::string_view>(
      {"number", "corrections", "revision", "with_receipt", "keep_totals", "revive", "cancel", "body", "exporter"});
  json::object stated = message_to_json(*event.message);
  if (text_at(stated, stated.contains("cause") ? "cause" : "correction_cause") != correction.cause()) return false;
  if (correction.after().has_write_off()) return true;
  if (stated.contains("step")) return text_at(stated, "step") == ledger::step_label(correction.step());
  json::object details = details_as_in_event(event.kind->name, correction);
  if (details.contains("cancel")) return stated.contains("cancel") && stated["supplement"] == details["supplement"];
  if (stated.contains("cancel") != details.contains("cancelled")) return false;
  if (correction.after().note().cancelled()) return true;
  if (!stated.contains("notes")) details.erase("notes");
  if (json::value* origins = stated.if_contains("origins"))
    std::ranges::sort(origins->get_array(), {}, json_text);
  else
    stated["unknown_origin"] = true;
  for (int index = 0; index < event.kind->type->field_count(); ++index) {
    const std::string name = json_name(*event.kind->type->field(index));
    if (!name.ends_with("cause") && std::ranges::count(kNoDetails, name) == 0 && stated[name] != details[name])
      return false;
  }
  return true;
}

/// Returns true if the event has the same further effects as the proposal of a pending correction.
bool has_flags_of(const json::object& event, const v1::CorrectionRecord& pending) {
  v1::Event proposal;
  if (pending.event().empty() || !proposal.ParseFromString(pending.event())) return false;
  const json::object earlier = event_to_json(proposal);
  // Omitted notes stay as they are on the ledger, not as they were proposed.
  if (earlier.contains("notes") && !event.contains("notes")) return false;
  return event.contains("with_receipt") == earlier.contains("with_receipt") &&
         event.contains("keep_totals") == earlier.contains("keep_totals") &&
         event.contains("revive") == earlier.contains("revive");
}

/// Returns true if the record has no step that the event could undo again since its latest applied correction.
bool has_no_step_since(const StateReader& state, const json::object& event, const v1::CorrectionRecord& applied) {
  const ledger::Transaction records(state);
  if (applied.after().has_licence() && event.contains("revive"))
    return records.find<v1::LicenceRecord>(applied.about()).value_or(v1::LicenceRecord()).revoked_ms() == 0;
  if (!applied.after().has_certificate()) return true;
  const auto certificate = records.find<v1::CertificateRecord>(applied.about());
  return certificate && certificate->history_size() == applied.after().certificate().history_size();
}

bool has_answered(const v1::KeyRecord& signer, const json::object& event, const v1::CorrectionRecord& correction) {
  if (text_at(event, "action") == "correct.reject")
    return !signer.party().empty() && correction.rejected_by() == signer.party();
  if (event.contains("motion") || text_at(event, "envelope_id") != to_hex(correction.envelope_id())) return false;
  const auto& signatures = correction.signatures();
  const bool is_applied = correction.state() == v1::CORRECTION_STATE_APPLIED;
  if (signatures.empty() || (!is_applied && correction.state() != v1::CORRECTION_STATE_PENDING)) return false;
  return std::any_of(signatures.begin() + 1, signatures.end(), [&](const v1::CorrectionSignature& signature) {
    return is_applied ? signature.party() == signer.party() : signature.public_key() == signer.public_key();
  });
}

std::string corrected_record_key(const v1::CorrectionRecord& correction) {
  if (correction.after().has_licence()) return ledger::key_of<v1::LicenceRecord>(correction.about());
  if (correction.after().has_note()) return ledger::key_of<v1::TradeNoteRecord>(correction.about());
  if (correction.after().has_write_off()) return ledger::key_of<v1::WriteOffRecord>(correction.about());
  return ledger::key_of<v1::CertificateRecord>(correction.about());
}

}  // namespace

bool is_correct_event(std::string_view event_name) {
  return event_name.starts_with("correct.");
}

bool answers_correction(std::string_view event_name) {
  return event_name == "correct.sign" || event_name == "correct.reject";
}

bool involves_correction(const v1::Event& event) {
  const auto content = open_event(event);
  return content && (is_correct_event(content->kind->name) || ledger::proposes_correction(*content->message));
}

std::string key_of_proposals(const v1::Event& event) {
  if (event.other().Is<v1::CertificateRecordPrinted>())
    return ledger::key_of<v1::RecordingsRecord>(event_certificate_number(event));
  return required_record_key(open_event(event).value());
}

std::optional<v1::CorrectionRecord> CorrectionReader::find(const std::string& id) const {
  auto correction = ledger::Transaction(shown).find<v1::CorrectionRecord>(id);
  if (!correction || correction->state() != v1::CORRECTION_STATE_PENDING) return correction;
  try {
    facts::RulesView rules(state, ledger_time);
    correction->set_state(ledger::correction_state(rules.context(), *correction));
    ledger::update_missing_parties(rules.context(), *correction);
  } catch (const facts::RecordUnavailable&) {
    // A trader's client may not read the proposer's key, which the rules ask for only while the time is not over.
    return correction;
  }
  return correction;
}

std::optional<v1::CorrectionRecord> CorrectionReader::result_of(const v1::Event& event,
                                                                std::string_view envelope_id) const {
  if (!involves_correction(event)) return std::nullopt;
  if (answers_correction(event_name(event))) return find(text_at(event_to_json(event), "id"));
  const ProposalIndex index = proposal_index(state, key_of_proposals(event)).value_or(ProposalIndex());
  for (std::uint32_t age = 0; age < std::min(index.queue.count(), kSearchedProposalsMax); ++age) {
    auto correction = find(index.id_prefix + std::to_string(index.queue.count() - age));
    if (correction && correction->envelope_id() == envelope_id) return correction;
  }
  return std::nullopt;
}

std::optional<CorrectionHistory> CorrectionReader::history_of(std::string_view key) const {
  const auto index = proposal_index(state, key);
  if (!index) return std::nullopt;
  CorrectionHistory history;
  history.applied = facts::applied_corrections(shown, index->last_applied);
  for (const v1::PendingCorrection& entry : index->queue.pending())
    if (auto correction = find(entry.id()); correction && correction->state() == v1::CORRECTION_STATE_PENDING)
      history.pending.push_back(*std::move(correction));
  if (index->queue.count() == 0) return history;
  auto latest = find(index->id_prefix + std::to_string(index->queue.count()));
  if (latest && latest->state() != v1::CORRECTION_STATE_PENDING && latest->state() != v1::CORRECTION_STATE_APPLIED)
    history.unapplied = std::move(latest);
  return history;
}

std::optional<v1::CorrectionRecord> CorrectionReader::repeated_by(const v1::Event& event, const v1::KeyRecord& signer,
                                                                  const json::object& typed) const {
  if (!involves_correction(event)) return std::nullopt;
  const EventContent content = open_event(event).value();
  const json::object fields = event_to_json(event);
  if (answers_correction(content.kind->name)) {
    auto correction = find(text_at(fields, "id"));
    return correction && has_answered(signer, fields, *correction) ? correction : std::nullopt;
  }
  const auto find_equal = [&](const std::string& id) {
    auto earlier = find(id);
    const bool is_equal = earlier && earlier->participant() == signer.party() &&
                          earlier->action() == content.kind->name && states_result_of(content, *earlier);
    return is_equal ? earlier : std::nullopt;
  };
  const ProposalIndex index = proposal_index(state, key_of_proposals(event)).value_or(ProposalIndex());
  for (const v1::PendingCorrection& entry : index.queue.pending())
    if (auto earlier = find_equal(entry.id());
        earlier && earlier->state() == v1::CORRECTION_STATE_PENDING && has_flags_of(fields, *earlier))
      return earlier;
  if (index.last_applied.empty() || !is_correct_event(content.kind->name)) return std::nullopt;
  auto applied = find_equal(index.last_applied);
  if (!applied || !has_no_step_since(state, fields, *applied)) return std::nullopt;
  // A user who states the current count has seen that correction, and means a further one.
  const bool has_seen_it = typed.contains("corrections") && fields.contains("corrections") &&
                           fields.at("corrections") == details_as_in_event("", *applied)["corrections"];
  return has_seen_it ? std::nullopt : applied;
}

bool outdates_print(const v1::CorrectionRecord& correction) {
  const v1::CertificateRecord& after = correction.after().certificate();
  return after.printed_number().empty() &&
         ledger::revision_of(after) != ledger::revision_of(correction.before().certificate());
}

json::object review_to_json(const v1::CorrectionRecord& correction) {
  json::object review = message_to_json(correction);
  for (const char* name : {"event", "before", "after", "bookings", "entered", "previous"}) review.stable_erase(name);
  // The envelope of a dry run has no id.
  if (correction.envelope_id().find_first_not_of('\0') == std::string::npos) review.stable_erase("envelope_id");
  for (const char* list : {"signatures", "missing", "undone"}) review.emplace(list, json::array());
  review["record"] = corrected_record_key(correction);
  review["changes"] = facts::changes_to_json(facts::changes_between(correction.before(), correction.after()));
  const v1::CertificateRecord& before = correction.before().certificate();
  const v1::CertificateRecord& after = correction.after().certificate();
  if (correction.before().has_certificate()) review["revision_before"] = ledger::revision_of(before);
  if (correction.after().has_certificate()) review["revision_after"] = ledger::revision_of(after);
  review["outdates_print"] = outdates_print(correction);
  review["outdates_receipt"] = before.receipt_corrections() != after.receipt_corrections();
  return review;
}

json::object corrections_to_json(const CorrectionHistory& history) {
  const auto reviews = [](const std::vector<v1::CorrectionRecord>& corrections) {
    json::array list;
    for (const v1::CorrectionRecord& correction : corrections) list.push_back(review_to_json(correction));
    return list;
  };
  json::object object{{"pending", reviews(history.pending)},
                      {"applied", reviews(history.applied)},
                      {"more", !history.applied.empty() && !history.applied.back().previous().empty()}};
  if (history.unapplied) object["unapplied"] = review_to_json(*history.unapplied);
  return object;
}

}  // namespace kimberlite::prepare
