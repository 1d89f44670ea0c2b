// The part of EventSubmission that shows the signer the event, its warnings and the concerns of its certificate.
#include <utility>

#include "cli/event/confirmation.h"
#include "cli/event/event_submission.h"
#include "cli/event/offline_completion.h"
#include "cli/import/validator_change.h"
#include "node/guidance/warnings/repeat_finder.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {

void EventSubmission::ask_about_seals(v1::Event& event) const {
  if (prompts_user_ && event.has_receipt_acknowledge() && !event.receipt_acknowledge().seals_intact())
    event.mutable_receipt_acknowledge()->set_seals_intact(prompt_yes_no(context_, "Were all seals intact on arrival?"));
}

void EventSubmission::fetch_advice(const v1::Event& event) {
  const guidance::SigningParty signer{party_, ledger_time_};
  if (status_)
    if (auto advice = completion_.advise(signer, event, as_declared_.contains("carats"))) {
      advice_ = *std::move(advice);
      return;
    }
  // Some warnings need only the event and the genesis document.
  const auto from_genesis = [&](const StateReader& state) {
    return guidance::warnings_about(state, event, [](const auto&...) { return std::nullopt; }, signer);
  };
  advice_.warnings = genesis_records(genesis_).read(from_genesis).value();
  // Silence would read as an all-clear.
  if (event.has_certificate_issue()) advice_.warnings.push_back(guidance::repeat_unchecked_warning());
  using enum guidance::Facts;
  if (!event_certificate_number(event).empty())
    advice_.concerns.missing = {kIncidents, kRestrictions, kTraderReports, kSources};
}

void EventSubmission::warn(std::string text) {
  context_.err << "warning: " << printable(text) << '\n';
  safety_warnings_.push_back(std::move(text));
}

void EventSubmission::show_to_signer(const std::string& party, const v1::Event& event) {
  if (context_.options.json || (!prompts_user_ && is_routine_event(event))) return;
  // review_correction() shows the record.
  if (status_ && is_correction()) return print_for_signer(context_, party, event, {}, {}, values_.has_value());
  const auto referenced =
      records_referenced_by(event, [&](const std::string& key) -> Result<std::optional<std::string>> {
        if (!status_) return fail(Reason::UNAVAILABLE, key, "no node responded");
        return submitter_.record(key, party);
      });
  if (referenced && values_)
    for (const ReferencedRecord& other : *referenced)
      if (auto* certificate = dynamic_cast<v1::CertificateRecord*>(other.record.get())) values_->reveal(*certificate);
  if (!referenced) {
    print_for_signer(context_, party, event, {}, as_declared_, values_.has_value());
    warn("the record that this event refers to cannot be shown: " + referenced.error().to_string());
  } else if (prompts_user_ || from_motion_or_offer_ || !referenced->empty()) {
    print_for_signer(context_, party, event, *referenced, as_declared_, values_.has_value());
  }
}

void EventSubmission::warn_about_quorum(const std::string& party, const SignedBytes& envelope) {
  if (quorum_checked_ || !status_) return;
  const auto change = predict_validator_change(envelope, genesis_.chain_id, ledger_time_,
                                               [&](const std::string& key) { return submitter_.record(key, party); });
  // Do not warn if the signer is denied read access. That happens to observers and applicants, whose events never
  // change the validator set.
  if (!change && change.error().reason != Reason::NOT_A_PARTICIPANT)
    warn("could not check whether this event stops the network: " + change.error().to_string());
  if (!change || !*change) return;
  if (auto warning = quorum_warning(**change, *status_)) warn(*std::move(warning));
}

}  // namespace kimberlite::cli
