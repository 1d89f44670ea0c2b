#include "cli/recovery/recovery_report.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <vector>

#include "cli/terminal/message_fields.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/rescue.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

/// Maximum number of proofs, checkpoints and mirrors listed in the text output. Those with the longest logs are listed,
/// and the others are only counted.
constexpr std::size_t kBoundsListedMax = 10;

std::string time_or_unknown(TimeMs time) {
  return time == TimeMs{} ? "unknown" : format_time(time);
}

json::value time_or_null(TimeMs time) {
  return time == TimeMs{} ? json::value() : json::value(format_time(time));
}

/// Returns the envelopes in the proposal's last block. Returns none if they cannot be verified, because the proposal
/// comes from an older release that includes no leaf hashes.
std::vector<Result<EnvelopePtr>> verified_envelopes(const v1::RescueProposal& proposal, const RecoveryPlan& plan) {
  std::vector<Result<EnvelopePtr>> envelopes;
  if (plan.recent_leaves.empty()) return envelopes;
  for (const std::string& bytes : proposal.blocks().rbegin()->envelopes())
    envelopes.push_back(open_envelope(bytes, plan.last.chain_id));
  return envelopes;
}

void print_statements(std::ostream& out, const RecoveryPlan& plan) {
  out << "\nRecovery statements (" << recovery_threshold(plan.voters().size()) << " of " << plan.voters().size()
      << " are needed). Check that the heights and times match the outage:\n";
  Table table({"node", ">final block", "time of that block", "time of statement", "note"});
  for (const RecoveryStatement& statement : plan.statements) {
    std::vector<std::string> notes;
    if (statement.new_key) notes.emplace_back("declares that its key never voted");
    if (statement.drill) notes.emplace_back("drill");
    table.add({statement.participant, std::to_string(statement.final_height.value),
               time_or_unknown(statement.final_time_ms), time_or_unknown(statement.made_ms),
               absl::StrJoin(notes, "; ")});
  }
  table.print(out);
}

void print_block_events(std::ostream& out, const v1::RescueProposal& proposal, const RecoveryPlan& plan) {
  if (plan.recent_leaves.empty())
    out << "\nWARNING: an older release made this proposal, so the events in its block cannot be verified or shown.\n";
  for (const auto& envelope : verified_envelopes(proposal, plan)) {
    if (!envelope) {
      out << "\nWARNING: the block has an envelope that cannot be read: " << printable(envelope.error().message.text())
          << '\n';
      continue;
    }
    for (const v1::Event& event : (*envelope)->envelope().events()) {
      out << "\nThe block contains this event from " << printable((*envelope)->envelope().participant()) << ":\n";
      labelled_fields(all_fields(event)).print(out);
    }
  }
}

void print_next_validators(std::ostream& out, const RecoveryPlan& plan) {
  out << "\nValidators after the recovery:\n";
  Table table({"code", "node key", "node"});
  for (const Validator& validator : plan.next.all())
    table.add(
        {validator.participant, validator.key.hex(), plan.voters().index_of(validator.key) ? "as before" : "new"});
  for (const Validator& validator : plan.voters().all())
    if (!std::ranges::contains(plan.next.all(), validator.participant, &Validator::participant))
      table.add({validator.participant, "", "retired"});
  table.print(out);
}

void print_bounds(std::ostream& out, std::span<const LowerBound> bounds) {
  if (bounds.empty()) {
    out << "\nWARNING: the home folder has no proof, checkpoint or mirror, so only the recovery statements show "
           "which blocks were final.\n"
           "If you have one elsewhere, give it with --proof, --checkpoint or --mirror.\n";
    return;
  }
  out << "\nThe recovery keeps all log entries that these files cover (verified by hash):\n";
  Table table({">entries", "proof, checkpoint or mirror"});
  for (const LowerBound& bound : bounds.first(std::min(bounds.size(), kBoundsListedMax)))
    table.add({format_count(bound.checkpoint.size.value), bound.source});
  table.print(out);
  if (bounds.size() > kBoundsListedMax) out << "and " << bounds.size() - kBoundsListedMax << " more\n";
}

}  // namespace

void print_proposal(std::ostream& out, const v1::RescueProposal& proposal, const RecoveryPlan& plan) {
  const BlockHeader& kept = plan.newest_kept();
  FieldList fields;
  fields.add("ends", "epoch " + std::to_string(plan.last.epoch.value) + ", with block " +
                         std::to_string(plan.last.height.value) + " of " + format_time(plan.last.time_ms));
  fields.add("keeps", "the log up to block " + std::to_string(kept.height.value) + " of " + format_time(kept.time_ms) +
                          ", and nothing later");
  fields.add("fingerprint", plan.block.hex());
  fields.add("signed by the root keys of", (plan.signed_by.empty() ? "none" : absl::StrJoin(plan.signed_by, ", ")) +
                                               "; " + std::to_string(plan.voters().quorum_size()) + " of " +
                                               std::to_string(plan.voters().size()) + " must sign");
  fields.print(out);
  if (!plan.last.is_recovery)
    out << "\nThe validators made this block before they were lost, and it may be final on some of them. It does not "
           "add the new nodes.\n"
           "Recovery needs a second round, for the next epoch. Signing once in each round is safe.\n";
  print_statements(out, plan);
  print_block_events(out, proposal, plan);
  print_next_validators(out, plan);
}

void print_risks(std::ostream& out, const RecoveryPlan& plan, std::span<const LowerBound> bounds) {
  print_bounds(out, bounds);
  if (!plan.is_last_resort()) return;
  out << '\n' << describe_possible_loss(plan) << "\nEpoch " << plan.last.epoch.value << " had these validators:\n";
  Table table({"code", "node key"});
  for (const Validator& validator : plan.voters().all()) table.add({validator.participant, validator.key.hex()});
  table.print(out);
  out << "\nBy signing, you confirm that:\n"
         "- These were the network's last validators, and you know of no root key that was replaced after that block.\n"
         "- You have no newer proof, checkpoint, mirror or full backup than those that were checked above.\n"
         "- Unless your node made a statement, no copy of it can ever run again with its old key.\n";
}

json::object proposal_to_json(const v1::RescueProposal& proposal, const RecoveryPlan& plan,
                              std::span<const LowerBound> bounds) {
  json::array statement_signers;
  json::array new_keys;
  json::array statements;
  for (const RecoveryStatement& statement : plan.statements) {
    statement_signers.emplace_back(statement.participant);
    if (statement.new_key) new_keys.emplace_back(statement.participant);
    statements.push_back(json::object{{"participant", statement.participant},
                                      {"final_height", statement.final_height.value},
                                      {"final_time", time_or_null(statement.final_time_ms)},
                                      {"made", time_or_null(statement.made_ms)}});
  }
  json::array events;
  for (const auto& envelope : verified_envelopes(proposal, plan))
    if (envelope)
      for (const v1::Event& event : (*envelope)->envelope().events())
        events.push_back(
            json::object{{"participant", (*envelope)->envelope().participant()}, {"event", event_to_json(event)}});
  json::array checked;
  for (const LowerBound& bound : bounds)
    checked.push_back(json::object{{"source", bound.source}, {"leaves", bound.checkpoint.size.value}});
  return {{"epoch", plan.last.epoch.value},
          {"height", plan.last.height.value},
          {"block", plan.block.hex()},
          {"testified", std::move(statement_signers)},
          {"new_keys", std::move(new_keys)},
          {"signed_by", json::array(plan.signed_by.begin(), plan.signed_by.end())},
          {"needed", plan.voters().quorum_size()},
          {"kept_height", plan.newest_kept().height.value},
          {"statements", std::move(statements)},
          {"events", std::move(events)},
          {"lower_bounds", std::move(checked)},
          {"drill", plan.is_drill()},
          {"last_resort", plan.is_last_resort()},
          {"unanswered", json::value_from(plan.unanswered())}};
}

std::string describe_recovery(const Recovery& recovery) {
  const auto participant = [](std::string* out, const Validator& signer) { out->append(signer.participant); };
  return "epoch " + std::to_string(recovery.epoch.value) + " ended by disaster recovery at block " +
         std::to_string(recovery.height.value) + " of " + format_time(recovery.time_ms) +
         ", signed by the root keys of " + absl::StrJoin(recovery.signers, ", ", participant);
}

json::array recoveries_to_json(std::span<const Recovery> recoveries) {
  json::array list;
  for (const Recovery& recovery : recoveries) {
    json::array signers;
    for (const Validator& signer : recovery.signers)
      signers.push_back(json::object{{"participant", signer.participant}, {"root_key", signer.key.hex()}});
    list.push_back(json::object{{"epoch", recovery.epoch.value},
                                {"height", recovery.height.value},
                                {"time", format_time(recovery.time_ms)},
                                {"block", recovery.block.hex()},
                                {"signers", std::move(signers)}});
  }
  return list;
}

}  // namespace kimberlite::cli
