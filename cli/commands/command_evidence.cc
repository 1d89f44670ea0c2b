// The command `evidence`. It collects from the nodes all pairs of conflicting votes or checkpoints that one validator
// signed, and verifies each pair against the genesis document. With --report it submits the verified pairs to the
// ledger.
#include <absl/strings/str_join.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/commands/evidence_proof.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/client.h"
#include "cli/nodes/submitter.h"
#include "cli/recovery/conflict_report.h"
#include "cli/signing/signers.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::size_t kDigestShown = 12;

/// Command-line arguments of `kimberlite evidence`.
struct EvidenceArguments {
  std::string reporter;  ///< --report: the participant that reports; empty to submit nothing
  std::string office;    ///< --body: the office that signs the report
};

std::string describe(const v1::Vote& vote) {
  const auto* kind = v1::VoteKind_descriptor()->FindValueByNumber(vote.kind());
  std::string text = kind == nullptr || vote.kind() == v1::VOTE_KIND_UNSPECIFIED ? "unknown" : value_name(*kind);
  if (!vote.block().empty()) text += " " + to_hex(vote.block()).substr(0, kDigestShown);
  return text;
}

std::string describe(const v1::CheckpointSignature& checkpoint) {
  return "log size " + std::to_string(checkpoint.size()) + ", root " +
         to_hex(checkpoint.root()).substr(0, kDigestShown);
}

/// Display texts for a pair of conflicting signatures.
struct PairDescription {
  std::string epoch;  ///< empty for checkpoints, which have no epoch
  std::string view;
  std::string first;
  std::string second;
};

PairDescription describe_pair(const v1::EvidencePair& pair) {
  if (pair.has_first_checkpoint())
    return {"", "", describe(pair.first_checkpoint()), describe(pair.second_checkpoint())};
  return {std::to_string(pair.first().epoch()), std::to_string(pair.first().view()), describe(pair.first()),
          describe(pair.second())};
}

/// A pair of conflicting signatures, the nodes that store it, and the result of verifying it.
struct StoredEvidence {
  v1::EvidencePair pair;
  std::vector<std::string> nodes;
  std::string fault;   ///< why verification failed; empty if the pair is valid
  std::string ledger;  ///< outcome of reporting the pair to the ledger (--report); set for only one pair per node key
};

/// The evidence collected from all configured nodes.
struct CollectedEvidence {
  std::map<std::string, StoredEvidence> pairs;  ///< keyed by the serialized pair
  EpochSets epochs;                             ///< the longest verified epoch history from any node
  std::size_t unreachable = 0;                  ///< number of nodes that did not respond
  std::size_t unproven = 0;
  std::vector<ReportedConflict> conflicts = {};
};

std::string_view describe_failure(Reason reason) {
  if (reason == Reason::WRONG_NETWORK) return "belongs to a different network";
  return reason == Reason::RELEASE_TOO_OLD ? "was skipped" : "did not respond";
}

void collect_evidence(const Context& context, const NodeAddress& address, const GenesisDocument& genesis,
                      CollectedEvidence& all) {
  NodeClient node(address, context.timeout_ms());
  const auto ours = call_and_record(address, {NodePort::kGrpc, context.timeout_ms()},
                                    [&] { return node.checked_status(genesis.chain_id); });
  const auto stored = ours ? node.evidence() : std::unexpected(ours.error());
  const auto chain = stored ? node.epochs() : std::unexpected(stored.error());
  if (!chain) {
    ++all.unreachable;
    context.err << address.name << ' ' << describe_failure(chain.error().reason) << ": "
                << printable(chain.error().message.text()) << '\n';
    return;
  }
  if (auto walked = verify_epoch_chain(genesis, serialize_canonical(*chain)); !walked)
    context.err << address.name
                << " returned an invalid history of validator changes: " << printable(walked.error().to_string())
                << '\n';
  else if (walked->sets.size() > all.epochs.sets.size())
    all.epochs = *std::move(walked);
  for (const auto& conflict : stored->recovery_conflicts())
    all.conflicts.push_back(verify_conflict(conflict, address.name, genesis, *chain));
  for (const auto& pair : stored->pairs()) {
    StoredEvidence& evidence = all.pairs[pair.SerializeAsString()];
    evidence.pair = pair;
    evidence.nodes.push_back(address.name);
  }
}

/// Reports the verified evidence to the ledger. Submits only one pair of conflicting signatures per node key, because
/// the ledger refuses further evidence against the same key.
Result<void> report_proven(const Context& context, const ClientConfig& config, const GenesisDocument& genesis,
                           const EvidenceArguments& arguments, CollectedEvidence& all) {
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  const TimeMs not_after{status.ledger_time_ms() + kNotAfterMs};
  Wallet wallet(std::filesystem::path(context.options.home) / "keys", context.err);
  Signers signers(wallet, genesis, nullptr);
  Submitter submitter(config, context.timeout_ms(), context.timeout_ms() * kSubmitTimeoutFactor, context.err);
  std::set<std::string> keys;
  for (auto& [bytes, evidence] : all.pairs) {
    if (!evidence.fault.empty() || !keys.insert(evidence.pair.node_key()).second) continue;
    v1::Event event;
    *event.mutable_evidence_report()->mutable_pair() = evidence.pair;
    TRY_ASSIGN(const auto signer, signers.key_for(event, {arguments.reporter, arguments.office}));
    TRY_ASSIGN(
        const auto verdict,
        submitter.submit(sign_event(genesis.chain_id, signer, event, not_after, random_nonce()), arguments.reporter));
    const auto& refusal = verdict.refusal;
    if (refusal && refusal->reason != reason_name(Reason::KNOWN_EVIDENCE))
      return fail(refusal->error().reason, "--report", refusal->message);
    evidence.ledger = refusal ? refusal->message.text() : "recorded in block " + std::to_string(verdict.height);
  }
  return {};
}

void print_table(const Context& context, const CollectedEvidence& all, std::size_t nodes) {
  const std::size_t responding = nodes - all.unreachable;
  if (responding == 0) return;
  if (all.pairs.empty()) {
    context.out << "No validator is known to have signed conflicting messages (" << responding << " of " << nodes
                << " nodes responded).\n";
    return;
  }
  Table table({"participant", ">epoch", ">view", "first message", "second message", "proven", "stored by"});
  for (const auto& [bytes, evidence] : all.pairs) {
    const PairDescription description = describe_pair(evidence.pair);
    table.add({evidence.pair.participant(), description.epoch, description.view, description.first, description.second,
               evidence.fault.empty() ? "yes" : "NO: " + evidence.fault, absl::StrJoin(evidence.nodes, " ")});
  }
  table.print(context.out);
  if (all.unproven < all.pairs.size()) {
    context.out << "\nA proven pair shows that one node key signed two conflicting messages, which a correct node "
                   "never does.\nEither two nodes use the same key, or the node is malicious.\n";
  }
  for (const auto& [bytes, evidence] : all.pairs)
    if (!evidence.ledger.empty())
      context.out << "\nLedger record evidence/" << to_hex(evidence.pair.node_key()) << ": " << evidence.ledger << '\n';
  if (all.unproven > 0)
    context.out << "\nAn unproven pair is not evidence against the participant named. Suspect the nodes that store it "
                   "instead.\n";
}

void print_json(const Context& context, const CollectedEvidence& all) {
  json::array list;
  for (const auto& [bytes, evidence] : all.pairs) {
    const v1::Vote& vote = evidence.pair.first();
    const PairDescription description = describe_pair(evidence.pair);
    list.push_back(json::object{{"participant", evidence.pair.participant()},
                                {"node_key", to_hex(evidence.pair.node_key())},
                                {"kind", evidence.pair.has_first_checkpoint() ? "checkpoints" : "votes"},
                                {"epoch", vote.epoch()},
                                {"view", vote.view()},
                                {"first", description.first},
                                {"second", description.second},
                                {"proven", evidence.fault.empty()},
                                {"fault", evidence.fault},
                                {"kept_by", absl::StrJoin(evidence.nodes, " ")},
                                {"ledger", evidence.ledger},
                                {"pair", to_hex(bytes)}});
  }
  for (const ReportedConflict& conflict : all.conflicts) list.push_back(conflict_to_json(conflict));
  context.out << list << '\n';
}

CommandResult show_evidence(const Context& context, const EvidenceArguments& arguments) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(const auto genesis, as_usage_error(load_home_genesis(context.options)));
  TRY_ASSIGN(auto first_epoch, verify_epoch_chain(genesis, std::string_view()));
  CollectedEvidence all{.pairs = {}, .epochs = std::move(first_epoch)};
  for (const auto& address : config.nodes) collect_evidence(context, address, genesis, all);
  for (auto& [bytes, evidence] : all.pairs) {
    if (const auto verified = check_evidence(evidence.pair, all.epochs, genesis); !verified) {
      evidence.fault = verified.error().message.text();
      ++all.unproven;
    }
  }
  if (!arguments.reporter.empty() && all.unproven < all.pairs.size())
    TRY(report_proven(context, config, genesis, arguments, all));
  if (context.options.json && all.unreachable < config.nodes.size())
    print_json(context, all);
  else if (!context.options.json)
    print_table(context, all, config.nodes.size());
  if (!context.options.json) print_conflicts(context.out, all.conflicts);
  const auto is_unproven = [](const ReportedConflict& conflict) { return !conflict.fault.empty(); };
  if (all.unproven > 0 || std::ranges::any_of(all.conflicts, is_unproven)) return ExitCode::kVerificationFailed;
  if (all.unreachable == config.nodes.size()) {
    context.err << "No node could be asked, so nothing was checked.\n";
    return ExitCode::kUnreachable;
  }
  return all.unreachable == 0 ? ExitCode::kOk : ExitCode::kPartlyDone;
}

}  // namespace

void add_evidence_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("evidence",
                                     "List and verify evidence of misconduct: cases in which one key signed two "
                                     "conflicting votes, checkpoints or disaster recoveries");
  command->footer(
      "For each pair of conflicting messages, the command verifies both signatures and the owner of the key, trusting "
      "only the genesis document.\nThe exit code is 4 if any evidence fails verification, 5 if only some nodes "
      "respond, and 3 if no node responds.");
  auto* arguments = context.run_with_arguments(*command, show_evidence);
  auto* report = command
                     ->add_option("--report", arguments->reporter,
                                  "Record the verified evidence on the ledger, signing as this participant")
                     ->type_name("CODE");
  command
      ->add_option("--office,--body", arguments->office,
                   "Office that signs the report (default: the participant's first office)")
      ->type_name("NAME")
      ->needs(report);
}

}  // namespace kimberlite::cli
