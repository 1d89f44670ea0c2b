// The command `network recovery`. It shows a disaster recovery proposal, checks it against the signer's own evidence,
// and signs it with a root key.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <string>

#include "cli/commands/commands.h"
#include "cli/event/confirmation.h"
#include "cli/home/files.h"
#include "cli/home/home.h"
#include "cli/home/wallet.h"
#include "cli/recovery/lower_bounds.h"
#include "cli/recovery/recovery_report.h"
#include "cli/recovery/signed_recoveries.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/rescue.pb.h"
#include "proto/base/printable.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/strict.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite::cli {

namespace {

/// Size limit of a recovery proposal file. It is large because a proposal includes the blocks that were not final yet,
/// with their events.
constexpr std::size_t kProposalBytesMax = 64UL * 1024 * 1024;

struct RecoveryArguments {
  std::string file;
  std::string party;       ///< the signing participant; empty to only show the proposal
  std::string superseded;  ///< --supersede: fingerprint of an earlier signed proposal that this one replaces
  LowerBoundPaths bounds;
  LastResort last_resort{};
  bool dry_run{};
  bool yes{};
};

Result<v1::RescueProposal> read_proposal(const std::string& file) {
  TRY_ASSIGN(auto content, read_file(file, kProposalBytesMax));
  if (Explanation wrong = describe_wrong_file(content, FileKind::kRecoveryProposal); !wrong.empty())
    return fail(Reason::BAD_REQUEST, file, std::move(wrong));
  TRY_ASSIGN(const auto bytes, restore_binary_file(std::move(content), file));
  v1::RescueProposal proposal;
  if (const auto parsed = parse_strict(bytes, proposal, kRecoveryFileLimits); !parsed)
    return fail(Reason::BAD_REQUEST, file,
                "this file is not a recovery proposal (" + parsed.error().message.text() + ")",
                "Specify the file that `kimberlited recovery propose` wrote.");
  return proposal;
}

/// Adds the signature of the participant's root key to the proposal's file. A dry run stops after opening the key.
Result<void> sign_proposal(const Context& context, const RecoveryArguments& options, const RecoveryPlan& plan,
                           v1::RescueProposal& proposal) {
  const std::string& party = options.party;
  const auto& voters = plan.voters().all();
  const auto voter = std::ranges::find(voters, party, &Validator::participant);
  if (voter == voters.end())
    return fail(Reason::BAD_REQUEST, "--as",
                party + " has no validator in the epoch that is being recovered, so its signature would not count",
                "Use --as to sign as a participant whose node was a validator just before this recovery.");
  if (plan.is_drill() && !options.dry_run)
    return fail(Reason::BAD_REQUEST, "--as", "this recovery proposal is from a drill and cannot be signed",
                "Add --dry-run to check your root key without signing.");
  TRY(check_may_sign(plan, party));
  const auto index = static_cast<std::uint32_t>(voter - voters.begin());
  Wallet wallet(std::filesystem::path(context.options.home) / "keys", context.err);
  TRY_ASSIGN(const auto root, wallet.root(party));
  if (proposal.rescue().roots(static_cast<int>(index)).public_key() != root.key->public_key().view())
    return fail(Reason::UNKNOWN_KEY, "--as",
                "the root key in the home folder is not the root key that the ledger records for " + party,
                "Use the home folder that contains the current root key.");
  if (options.dry_run) return {};
  if (!options.yes && !context.options.json && can_ask(context) &&
      !prompt_yes_no(context, "A signature cannot be withdrawn. Sign this recovery for " + party + "?"))
    return fail(Reason::BAD_REQUEST, "", "you did not confirm, so nothing was signed",
                "To sign, run the command again.");
  TRY(record_signature(context.options.home, plan, party, options.superseded));
  const std::string payload = vote_payload(plan.last.chain_id, plan.last.epoch, plan.last.view, plan.block);
  auto& signatures = *proposal.mutable_signatures();
  const auto earlier = std::ranges::find(signatures, index, &v1::RootSignature::validator);
  if (earlier != signatures.end()) signatures.erase(earlier);
  v1::RootSignature& signature = *signatures.Add();
  signature.set_validator(index);
  signature.set_signature(std::string(root.key->sign_tagged(kRecoveryTag, payload).view()));
  std::ranges::sort(signatures, {}, &v1::RootSignature::validator);
  return replace_output_file(options.file, serialize_canonical(proposal));
}

std::string closing_line(const RecoveryArguments& options, const RecoveryPlan& plan) {
  const std::string file = printable(options.file);
  if (options.party.empty())
    return "Next: run `kimberlite network recovery " + file +
           (plan.is_last_resort() ? std::string(" ") + kLastResortOption : "") +
           (plan.is_drill() ? " --as CODE --dry-run` to check your root key." : " --as CODE` to sign the proposal.");
  if (options.dry_run)
    return "Dry run: the root key of " + options.party + " can sign this proposal. Nothing was signed.";
  return "Signed for " + options.party + ". Next: send " + file + " back to the operator who proposed it.";
}

CommandResult review_and_sign_recovery(const Context& context, const RecoveryArguments& options) {
  TRY_ASSIGN(const auto genesis, as_usage_error(load_home_genesis(context.options)));
  TRY_ASSIGN(auto proposal, as_usage_error(read_proposal(options.file)));
  // Anyone may read a last resort. Only a signer must accept it.
  auto plan = check_recovery_proposal(genesis, proposal, LastResort::kAccepted);
  TRY(plan);
  if (!context.options.json) print_proposal(context.out, proposal, *plan);
  context.out.flush();
  TRY_ASSIGN(const auto bounds, check_lower_bounds(context, genesis, *plan, options.bounds));
  if (!context.options.json) print_risks(context.out, *plan, bounds);
  context.out.flush();
  if (!options.party.empty()) {
    TRY(check_recovery_proposal(genesis, proposal, options.last_resort));
    TRY(check_first_signature(context.options.home, *plan, options.superseded));
    TRY(as_usage_error(sign_proposal(context, options, *plan, proposal)));
    plan = check_recovery_proposal(genesis, proposal, options.last_resort);
    TRY(plan);
  }
  context.print(proposal_to_json(proposal, *plan, bounds), '\n' + closing_line(options, *plan) + '\n');
  return ExitCode::kOk;
}

}  // namespace

void add_disaster_recovery_command(CLI::App& app, Context& context) {
  auto* command =
      app.get_subcommand("network")
          ->add_subcommand("recovery",
                           "Check and sign a proposal to recover a network that has permanently lost its quorum")
          ->alias("rescue");
  auto* options = context.run_with_arguments(*command, review_and_sign_recovery);
  command->add_option("FILE", options->file, "Proposal file written by `kimberlited recovery propose`")->required();
  auto* party = command
                    ->add_option("--as", options->party,
                                 "Sign the proposal with this participant's root key from the home folder")
                    ->type_name("CODE");
  const auto add_bound = [command](const char* name, std::vector<std::string>& paths, const char* type,
                                   const char* help) {
    command->add_option(name, paths, help)->type_name(type)->allow_extra_args(false);
  };
  add_bound("--proof", options->bounds.proofs, "FILE",
            "Refuse the proposal if it would discard log entries that this proof covers (repeatable)");
  add_bound("--checkpoint", options->bounds.checkpoints, "FILE",
            "Refuse the proposal if it would discard log entries that this signed checkpoint covers (repeatable)");
  add_bound("--mirror", options->bounds.mirrors, "DIR",
            "Refuse the proposal if it would discard log entries that are in this mirror (repeatable)");
  command
      ->add_option("--supersede", options->superseded,
                   "Sign even though you already signed the proposal with this fingerprint for the same epoch")
      ->type_name("FINGERPRINT")
      ->needs(party);
  command->add_flag_callback(
      kLastResortOption, [options] { options->last_resort = LastResort::kAccepted; },
      "Sign a proposal with too few statements, and accept that the newest final events may be lost");
  command->add_flag("--dry-run", options->dry_run, "Run all checks and unlock the root key, but do not sign")
      ->needs(party);
  command->add_flag("-y,--yes", options->yes, "Do not prompt for confirmation");
  command->footer(
      "The command refuses the proposal if it would discard a log entry that a proof file, signed checkpoint or mirror "
      "in the home folder shows to be final. From one home folder, you can sign only one proposal per epoch (a "
      "period with the same validators), unless you use --supersede.");
}

}  // namespace kimberlite::cli
