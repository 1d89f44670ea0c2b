#include "cli/recovery/conflict_report.h"

#include <absl/strings/str_join.h>

#include <utility>

#include "cli/terminal/table.h"
#include "proto/base/encoding.h"
#include "proto/messages/strict.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/validators/quorum_votes.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite::cli {
namespace {

/// Verifies a finalization certificate, which is signed by validators or, in a disaster recovery, by root keys. Also
/// verifies every change of validators up to the certificate's epoch.
Result<void> verify_finalization(const v1::QuorumCertificate& certificate, const GenesisDocument& genesis,
                                 const v1::EpochChain& epochs) {
  const auto& links = epochs.links();
  if (certificate.epoch() == 0 || std::cmp_greater(certificate.epoch() - 1, links.size()))
    return fail(Reason::PROOF_INVALID, "epoch",
                "the signatures in the node's evidence cannot be verified, because the node did not prove which nodes "
                "were validators at that time",
                "Check another node with --node.");
  TRY_ASSIGN(const auto known,
             verify_epoch_chain(genesis, std::span<const v1::EpochLink* const>(links.data(), certificate.epoch() - 1)));
  const ValidatorSet& voters = known.sets.back();
  if (certificate.rescue().empty())
    return check_quorum(genesis.chain_id, certificate, kFinalizeTag, voters, node_keys(voters));
  TRY(verify_recovery_certificate(
      {genesis.chain_id, voters, Epoch{certificate.epoch()}, known.start_block(genesis.chain_id)}, certificate));
  return {};
}

Result<void> verify_sides(const v1::RecoveryConflict& conflict, const GenesisDocument& genesis,
                          const v1::EpochChain& epochs) {
  if (conflict.recovery().rescue().empty())
    return fail(Reason::PROOF_INVALID, "recovery",
                "the node reports a conflicting disaster recovery, but that recovery is not signed by root keys",
                "Do not rely on this report. Check another node with --node.");
  if (!conflict.has_finalization())
    return fail(Reason::PROOF_TRUNCATED, "finalization",
                "the node reports that a disaster recovery conflicts with one of its blocks, but has no finalization "
                "certificate to prove that the block is final",
                "Check another node with --node.");
  if (conflict.finalization().block() == conflict.recovery().block())
    return fail(
        Reason::PROOF_INVALID, "finalization",
        "the node reports a conflict between a disaster recovery and a final block, but both are the same block",
        "Do not rely on this report. Check another node with --node.");
  TRY(verify_finalization(conflict.recovery(), genesis, epochs));
  return verify_finalization(conflict.finalization(), genesis, epochs);
}

}  // namespace

ReportedConflict verify_conflict(v1::RecoveryConflict conflict, std::string node, const GenesisDocument& genesis,
                                 const v1::EpochChain& epochs) {
  ReportedConflict reported{.conflict = std::move(conflict), .node = std::move(node), .signers = {}, .fault = {}};
  if (const auto verified = verify_sides(reported.conflict, genesis, epochs); !verified) {
    reported.fault = verified.error().message.text();
    return reported;
  }
  for (const Validator& signer : recovery_signers(reported.conflict.recovery()))
    reported.signers.push_back(signer.participant);
  return reported;
}

void print_conflicts(std::ostream& out, std::span<const ReportedConflict> conflicts) {
  for (const ReportedConflict& reported : conflicts) {
    out << "\nThe node of " << reported.node << " reports a disaster recovery that conflicts with a final block:\n";
    FieldList fields;
    fields.add("epoch", std::to_string(reported.conflict.recovery().epoch()));
    fields.add("recovery block", to_hex(reported.conflict.recovery().block()));
    fields.add("signed by", absl::StrJoin(reported.signers, ", "));
    fields.add("final block", to_hex(reported.conflict.finalization().block()));
    fields.add("finalization certificates", reported.fault.empty() ? "both are valid" : "NOT VALID: " + reported.fault);
    fields.print(out);
  }
  if (!conflicts.empty())
    out << "\nFollow \"A recovery conflicts with a final block\" in manual/operations/disaster-recovery.md.\n";
}

boost::json::object conflict_to_json(const ReportedConflict& reported) {
  const v1::RecoveryConflict& conflict = reported.conflict;
  return {{"participant", ""},
          {"node_key", ""},
          {"kind", "recovery"},
          {"epoch", conflict.recovery().epoch()},
          {"view", conflict.recovery().view()},
          {"first", to_hex(conflict.recovery().block())},
          {"second", to_hex(conflict.finalization().block())},
          {"proven", reported.fault.empty()},
          {"fault", reported.fault},
          {"kept_by", reported.node},
          {"ledger", ""},
          {"pair", to_hex(serialize_canonical(conflict))},
          {"signers", boost::json::array(reported.signers.begin(), reported.signers.end())}};
}

}  // namespace kimberlite::cli
