// The part of EventSubmission that chooses the key for a correction, reviews it, and finds out whether it took effect.
#include <algorithm>
#include <utility>

#include "cli/event/corrections/correction_text.h"
#include "cli/event/event_submission.h"
#include "cli/nodes/advisory_tables.h"
#include "cli/nodes/proven_records.h"
#include "cli/signing/cached_ledger.h"
#include "cli/signing/correction_keys.h"
#include "node/facts/corrected_fields.h"
#include "node/facts/state_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/transaction.h"
#include "node/prepare/completion.h"
#include "node/prepare/corrections/blocking_reexports.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/request/completion_request.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {

bool EventSubmission::is_correction() const {
  return has_feature(rules_version_, RulesFeature::kCorrections) && prepare::involves_correction(event_);
}

Result<void> EventSubmission::prepare_correction(const EventArguments& arguments, v1::Event& event,
                                                 std::string& party) {
  if (!prepare::is_correct_event(event_name(event))) return {};
  if (!status_ && party.empty())
    return fail(Reason::BAD_REQUEST, "--as", "no node responded, so the signing party cannot be looked up",
                "Name it with --as.");
  if (!status_) return {};
  if (!has_feature(rules_version_, RulesFeature::kCorrections))
    return fail(Reason::NOT_YET_IN_FORCE, std::string(event_name(event)), remedies_without_corrections(rules_version_));
  std::string key_name;
  const auto prepare = [&](const StateReader& state) -> Result<void> {
    // A motion contains the finished event, and any participant signs for it.
    if (!authorizing_motion(open_event(event).value()).empty()) {
      if (party.empty()) return fail(Reason::BAD_REQUEST, "--as", "no signing party was given", "Name it with --as.");
      if (v1::CorrectSign sign;
          event.other().UnpackTo(&sign) && !ledger::Transaction(state).find<v1::CorrectionRecord>(sign.id()))
        return fail(Reason::NOT_FOUND, "id", "this correction is not on the ledger",
                    "Check its id with `kimberlite correct NUMBER`.");
      event = prepare::complete(state, ledger_time_, {}, event, {}).event;
      return {};
    }
    const CorrectionKeys keys{state, ledger_time_, wallet_, arguments.raw.empty() ? arguments.party : party,
                              arguments.holder};
    TRY_ASSIGN(const v1::KeyRecord key, keys.choose(facts::resolve_numbers_in(state, event, party).event));
    party = key.party();
    TRY_ASSIGN(correction_signer_, load_chosen_key(wallet_, key));
    key_name = !key.holder().empty() ? "key of the office " + key.holder()
                                     : (key.kind() == v1::KEY_KIND_OBSERVER ? "key of " : "ROOT key of ") + party;
    return {};
  };
  TRY_ASSIGN(auto prepared, current_state().read(prepare));
  if (!key_name.empty() && !context_.options.json)
    context_.err << "This command signs with the " << printable(key_name) << ".\n";
  if (!prepared) TRY(submitter_.check_records_current());
  return prepared;
}

EventSubmission::FoundCorrection EventSubmission::find_correction(const StateReader& state,
                                                                  const CorrectionQuery& find) {
  if (!values_) return find({state, state, ledger_time_});
  return find({state, values_->revealed(state), ledger_time_});
}

Result<void> EventSubmission::check_completed(const v1::Event& event, const boost::json::object& typed) {
  if (!status_) return {};
  v1::KeyRecord signer;
  signer.set_party(party_);
  signer.set_public_key(signing_key_);
  const auto repeated = [&](const StateReader& state) -> FoundCorrection {
    // The node also states the rules version, so the checks against proofs must not depend on it.
    if (!has_feature(rules_version_, RulesFeature::kCorrections) || !prepare::involves_correction(event))
      return std::nullopt;
    return find_correction(state, [&](const auto& reader) { return reader.repeated_by(event, signer, typed); });
  };
  TRY_ASSIGN(correction_, current_state().read(repeated));
  repeats_correction_ = correction_ && save_.empty();
  if (!values_) return {};
  RemoteState proven([&](const std::string& key) -> Result<std::optional<std::string>> {
    TRY_ASSIGN(auto record, fetch_proven_record(config_, genesis_, context_.timeout_ms(), key));
    return std::move(record.value);
  });
  RemoteState stated([&](const std::string& key) { return completion_.stored_record(party_, key); });
  return check_filled_fields(stated, proven, event, typed, values_->opener());
}

void EventSubmission::review_correction(const SignedBytes& envelope) {
  if (!status_ || !is_correction()) return;
  const auto opened = open_envelope(envelope.bytes, genesis_.chain_id);
  if (!opened) return;
  const auto forecast = current_state().read([&](const StateReader& state) -> FoundCorrection {
    const auto applied = ledger::apply_envelope(state, prepare::LedgerStatus(*status_).block, **opened);
    if (!applied) return std::nullopt;
    return find_correction(facts::state_with(state, applied->changes),
                           [&](const auto& reader) { return reader.result_of(event_, envelope.id.view()); });
  });
  if (!forecast) warn("the changes of this correction cannot be shown: " + forecast.error().to_string());
  correction_ = forecast.value_or(std::nullopt);
  if (!correction_ || context_.options.json) return;
  print_correction(context_.err, *correction_);
  context_.err << correction_forecast(*correction_) << '\n';
}

Result<Verdict> EventSubmission::with_reexports(Result<Verdict> verdict) const {
  if (verdict && verdict->refusal && !number_.empty())
    prepare::name_blocking_reexports(make_table_lookup(config_, context_.timeout_ms()), event_,
                                     verdict->refusal->reason, json_field_path(verdict->refusal->field),
                                     verdict->refusal->message);
  return verdict;
}

void EventSubmission::read_correction(const Result<Verdict>& verdict) {
  if (!verdict || verdict->refusal || !is_correction()) return;
  const auto stored = current_state().read([&](const StateReader& state) {
    return find_correction(state, [&](const auto& reader) { return reader.result_of(event_, verdict->id.view()); });
  });
  correction_ = stored.value_or(std::nullopt);
}

bool EventSubmission::was_undone(const Digest& envelope_id) {
  if (number_.empty() || !has_feature(rules_version_, RulesFeature::kCorrections)) return false;
  const auto undoes = [&](const v1::CorrectionRecord& correction) {
    return std::ranges::count(correction.undone(), envelope_id.view(), &v1::HistoryLine::envelope_id) > 0;
  };
  const auto search = [&](const StateReader& state) {
    const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(number_);
    return certificate &&
           std::ranges::any_of(facts::applied_corrections(state, certificate->last_correction()), undoes);
  };
  return current_state().read(search).value_or(false);
}

}  // namespace kimberlite::cli
