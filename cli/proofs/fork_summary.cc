#include "cli/proofs/fork_summary.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <string>
#include <vector>

#include "cli/custody/evidence_file.h"
#include "cli/network/genesis_review.h"
#include "cli/recovery/recovery_report.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"

namespace kimberlite::cli {
namespace {

std::vector<Validator> signing_validators(const SignedLog& log) {
  std::vector<Validator> signers;
  signers.reserve(log.signers.size());
  for (const std::size_t signer : log.signers) signers.push_back(log.validators()[signer]);
  return signers;
}

std::vector<Validator> signers_of_both_logs(const Fork& fork) {
  std::vector<Validator> both = signing_validators(fork.shorter);
  const std::vector<Validator> others = signing_validators(fork.longer);
  std::erase_if(both, [&](const Validator& one) { return std::ranges::count(others, one.key, &Validator::key) == 0; });
  return both;
}

/// Returns the signers of `log` that were validators in `other`, but are not among its newest.
std::vector<Validator> signers_retired_in(const SignedLog& other, const SignedLog& log) {
  std::vector<Validator> retired = signing_validators(log);
  std::erase_if(retired, [&](const Validator& one) {
    const auto has_key = [&](const ValidatorSet& set) { return set.index_of(one.key).has_value(); };
    return has_key(other.epochs.sets.back()) || std::ranges::none_of(other.epochs.sets, has_key);
  });
  return retired;
}

void print_fork_keys(std::ostream& out, std::string_view heading, const std::vector<Validator>& keys) {
  if (keys.empty()) return;
  out << '\n' << heading << '\n';
  FieldList fields;
  for (const Validator& one : keys) fields.add(one.participant, one.key.hex());
  fields.print(out);
}

boost::json::array fork_keys_to_json(const std::vector<Validator>& keys) {
  boost::json::array list;
  for (const Validator& one : keys)
    list.push_back(boost::json::object{{"participant", one.participant}, {"key", one.key.hex()}});
  return list;
}

void print_fork_side(std::ostream& out, std::string_view name, const SignedLog& log) {
  FieldList fields;
  fields.add(name, format_count(log.checkpoint.size.value) + " entries");
  fields.add("root", log.checkpoint.root.hex());
  fields.add("epoch", std::to_string(log.epoch().value));
  fields.add("signed by", describe_log_signers(log.validators(), log.signers));
  for (const Recovery& recovery : log.epochs.recoveries) fields.add("recovery", describe_recovery(recovery));
  out << '\n';
  fields.print(out);
}

boost::json::object fork_side_to_json(const SignedLog& log, const SignedLog& other) {
  return {{"size", log.checkpoint.size.value},
          {"root", log.checkpoint.root.hex()},
          {"epoch", log.epoch().value},
          {"signers", boost::json::value_from(signer_codes(log.validators(), log.signers))},
          {"retired_signers", fork_keys_to_json(signers_retired_in(other, log))},
          {"recoveries", recoveries_to_json(log.epochs.recoveries)}};
}

}  // namespace

void print_fork_summary(std::ostream& out, const ProvenFork& proven, std::string_view trusted_by) {
  const Fork& fork = proven.fork;
  out << "FORK PROVEN: Validators' keys signed two logs of this network that cannot both be true.\n\n";
  FieldList fields;
  fields.add("network", proven.genesis.genesis->network_name());
  fields.add("fingerprint", grouped_fingerprint(proven.genesis.chain_id));
  fields.add("compared with", trusted_by.empty() ? "NOTHING" : trusted_by);
  fields.print(out);
  if (trusted_by.empty()) out << '\n' << kUnconfirmedNetworkWarning;
  print_fork_side(out, "log A", fork.shorter);
  print_fork_side(out, "log B", fork.longer);
  const std::vector<Validator> both = signers_of_both_logs(fork);
  if (const auto epoch = disputed_epoch(fork.shorter, fork.longer)) {
    out << "\nThe logs end epoch " << epoch->value << " with different blocks.\n";
    // Honest validators may have signed checkpoints from before the disputed block.
    if (!both.empty())
      out << "The contradiction is in the votes for those blocks, and need not be in the checkpoints.\n";
  } else {
    out << "\nThe logs differ within their first " << format_count(fork.shorter.checkpoint.size.value) << " entries.\n";
  }
  if (both.empty()) out << "\nNo key signed both checkpoints.\n";
  print_fork_keys(out, "These keys signed both checkpoints:", both);
  print_fork_keys(
      out, "These keys signed log A, and log B has retired them:", signers_retired_in(fork.longer, fork.shorter));
  print_fork_keys(
      out, "These keys signed log B, and log A has retired them:", signers_retired_in(fork.shorter, fork.longer));
  out << "\nThe file does not show which log the participants use, or who used the keys.\n";
}

boost::json::object fork_summary_to_json(const ProvenFork& proven, std::string_view trusted_by) {
  const Fork& fork = proven.fork;
  boost::json::object summary{{"network_name", proven.genesis.genesis->network_name()},
                              {"chain_id", proven.genesis.chain_id.hex()},
                              {"chain_id_compared", !trusted_by.empty()},
                              {"logs", boost::json::array{fork_side_to_json(fork.shorter, fork.longer),
                                                          fork_side_to_json(fork.longer, fork.shorter)}},
                              {"signed_both", fork_keys_to_json(signers_of_both_logs(fork))}};
  if (const auto epoch = disputed_epoch(fork.shorter, fork.longer)) summary["disputed_epoch"] = epoch->value;
  return summary;
}

}  // namespace kimberlite::cli
