// The command `network rescue`. It shows a disaster recovery proposal, checks it against the signer's own evidence, and
// signs it with a root key.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <memory>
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
#include "proto/disaster_recovery.h"
#include "proto/strict.h"
#include "proto/vote_payload.h"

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
  bool dry_run{};
  bool yes{};
};

Result<v1::RescueProposal> read_proposal(const std::string& file) {
  TRY_ASSIGN(const auto bytes, read_file(file, kProposalBytesMax));
  v1::RescueProposal proposal;
  if (const auto parsed = parse_strict(bytes, proposal, kRecoveryFileLimits); !parsed)
    return fail(Reason::BAD_REQUEST, file, "this is not a recovery proposal: " + parsed.error().message);
  return proposal;
}

/// Adds the signature of the participant's root key to the proposal's file. A dry run stops after opening the key.
Result<void> sign_proposal(const Context& context, const RecoveryArguments& options, const RecoveryPlan& plan,
                           v1::RescueProposal& proposal) {
  const std::string& party = options.party;
  const auto& voters = plan.voters().all();
  const auto voter = std::ranges::find(voters, party, &Validator::participant);
  if (voter == voters.end())
    return fail(Reason::BAD_REQUEST, "--as", party + " has no node in this epoch, so its signature would not count");
  if (plan.is_drill() && !options.dry_run)
    return fail(Reason::BAD_REQUEST, "--as", "this proposal is from a drill, and cannot be signed. Add --dry-run");
  const auto index = static_cast<std::uint32_t>(voter - voters.begin());
  Wallet wallet(std::filesystem::path(context.options.home) / "keys", context.err);
  TRY_ASSIGN(const auto root, wallet.root(party));
  if (proposal.rescue().roots(static_cast<int>(index)).public_key() != root.key->public_key().view())
    return fail(Reason::UNKNOWN_KEY, "--as", "the ledger knows another root key of " + party);
  if (options.dry_run) return {};
  if (!options.yes && !context.options.json && on_terminal() &&
      !prompt_yes_no(context, "A signature cannot be withdrawn. Sign this recovery for " + party + "?"))
    return fail(Reason::BAD_REQUEST, "", "the signature was not confirmed, and nothing was signed");
  TRY(record_signature(context.options.home, plan, party, options.superseded));
  const std::string payload = vote_payload(plan.last.chain_id, plan.last.epoch, plan.last.view, plan.block);
  auto& signatures = *proposal.mutable_signatures();
  const auto earlier = std::ranges::find(signatures, index, &v1::RootSignature::validator);
  if (earlier != signatures.end()) signatures.erase(earlier);
  v1::RootSignature& signature = *signatures.Add();
  signature.set_validator(index);
  signature.set_signature(std::string(root.key->sign_tagged(kRecoveryTag, payload).view()));
  std::ranges::sort(signatures, {}, &v1::RootSignature::validator);
  return replace_file(options.file, serialize_canonical(proposal));
}

std::string closing_line(const RecoveryArguments& options, const RecoveryPlan& plan) {
  const std::string file = printable(options.file);
  if (options.party.empty())
    return "Next: `kimberlite network rescue " + file +
           (plan.is_drill() ? " --as CODE --dry-run` checks your root key." : " --as CODE` signs it.");
  if (options.dry_run) return "The root key of " + options.party + " could sign this. Nothing was signed.";
  return "signed for " + options.party + ". Next: send " + file + " back to the operator who proposed it.";
}

ExitCode review_and_sign_recovery(const Context& context, const RecoveryArguments& options) {
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return context.report(genesis.error(), ExitCode::kUsage);
  auto proposal = read_proposal(options.file);
  if (!proposal) return context.report(proposal.error(), ExitCode::kUsage);
  auto plan = check_recovery_proposal(*genesis, *proposal);
  if (!plan) return context.report(plan.error());
  if (!context.options.json) print_proposal(context.out, *proposal, *plan);
  context.out.flush();
  const auto bounds = check_lower_bounds(context, *genesis, *plan, options.bounds);
  if (!bounds) return context.report(bounds.error());
  if (!context.options.json) print_bounds(context.out, *bounds);
  context.out.flush();
  if (!options.party.empty()) {
    if (const auto first = check_first_signature(context.options.home, *plan, options.superseded); !first)
      return context.report(first.error());
    if (const auto done = sign_proposal(context, options, *plan, *proposal); !done)
      return context.report(done.error(), ExitCode::kUsage);
    plan = check_recovery_proposal(*genesis, *proposal);
    if (!plan) return context.report(plan.error());
  }
  if (context.options.json)
    context.out << proposal_to_json(*proposal, *plan, *bounds) << '\n';
  else
    context.out << '\n' << closing_line(options, *plan) << '\n';
  return ExitCode::kOk;
}

}  // namespace

void add_disaster_recovery_command(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("network")->add_subcommand(
      "rescue", "Check and sign a proposal to recover a network that has permanently lost its quorum");
  const auto options = std::make_shared<RecoveryArguments>();
  command->add_option("FILE", options->file, "the proposal, as `kimberlited rescue propose` writes it")->required();
  auto* party = command->add_option("--as", options->party, "participant whose root key, in the home, signs it")
                    ->type_name("CODE");
  const auto add_bound = [command](const char* name, std::vector<std::string>& paths, const char* type,
                                   const char* help) {
    command->add_option(name, paths, help)->type_name(type)->allow_extra_args(false);
  };
  add_bound("--proof", options->bounds.proofs, "FILE", "a proof whose log the recovery must keep; can be repeated");
  add_bound("--checkpoint", options->bounds.checkpoints, "FILE",
            "a signed checkpoint whose log the recovery must keep");
  add_bound("--mirror", options->bounds.mirrors, "DIR", "a mirror whose log the recovery must keep");
  command
      ->add_option("--supersede", options->superseded,
                   "sign although this home signed that proposal for the same epoch")
      ->type_name("FINGERPRINT")
      ->needs(party);
  command->add_flag("--dry-run", options->dry_run, "make every check and open the root key, but sign nothing")
      ->needs(party);
  command->add_flag("-y,--yes", options->yes, "do not ask for confirmation on a terminal");
  command->footer(
      "The proposal is also checked against the proofs, checkpoints and mirrors in the home. It is refused if it would "
      "discard an entry that one of them shows. A home signs only one proposal for each epoch.");
  command->callback([&context, options] {
    context.action = [&context, options] { return review_and_sign_recovery(context, *options); };
  });
}

}  // namespace kimberlite::cli
