#include "cli/proofs/proof_summary.h"

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "cli/certificates/certificate_display.h"
#include "cli/nodes/unchecked_totals.h"
#include "cli/proofs/comparison_summary.h"
#include "cli/recovery/recovery_report.h"
#include "cli/terminal/record_table.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

/// Returns what the proof of a proven total leaves open, or "" for any other proof. Only the certificates show who
/// could open their values.
std::string limits_of_total(const ProvenState& proven) {
  if (!proven.value || !proven.key.starts_with(kProvenTotalKey)) return "";
  return "This proof does not check whether a second government could open every value in the total. If none could "
         "open a value, that value can cancel any amount. To see how many are unchecked, run `kimberlite show " +
         proven.key + "`.";
}

/// Returns the file's own verdict. Its receipt is unqualified only if the log shows that the file is current.
std::optional<facts::CertificateAssessment> assess_compared_file(const VerifiedFile& file,
                                                                 const LogComparison& comparison) {
  auto assessment = assess_proven_certificate(file.proven, file.genesis);
  if (!assessment || assessment->receipt.empty() || comparison.is_current()) return assessment;
  std::string& receipt = assessment->receipt;
  receipt.insert(receipt.find(':'), " ACCORDING TO THIS FILE");
  receipt += " The receipt may have been withdrawn since. Scan its QR code to see its current status.";
  return assessment;
}

}  // namespace

json::object proof_summary_to_json(const VerifiedFile& file, const LogComparison& comparison, ValueDisplay& values) {
  const ProvenState& proven = file.proven;
  const GenesisDocument& genesis = file.genesis;
  json::object object{{"verified", true},
                      {"key", proven.key},
                      {"present", proven.value.has_value()},
                      {"height", proven.height.value},
                      {"block_time", format_time(proven.block_time_ms)},
                      {"network_name", genesis.genesis->network_name()},
                      {"chain_id", genesis.chain_id.hex()},
                      {"clock", genesis.genesis->clock() == v1::CLOCK_REPLAY ? "replay" : "wall"},
                      {"checkpoint_size", proven.checkpoint.checkpoint.size.value},
                      {"epoch", proven.epoch.value},
                      {"checkpoint_root", proven.checkpoint.checkpoint.root.hex()},
                      {"signers", json::value_from(signer_codes(proven.validators, proven.checkpoint.signers))},
                      {"recoveries", recoveries_to_json(proven.recoveries)},
                      {"comparison", comparison_to_json(comparison)}};
  if (const auto assessment = assess_compared_file(file, comparison)) {
    object["paper"] =
        comparison.is_outdated() ? outdated_verdict_to_json() : compared_verdict_to_json(comparison, *assessment);
    if (!assessment->receipt.empty() && !comparison.is_outdated()) object["receipt"] = assessment->receipt;
  }
  if (proven.value) {
    if (const auto message = parse_state_value(proven.key, *proven.value)) {
      values.reveal(**message);
      values.add_record(**message, object);
      add_vouching_and_origins(**message, object);
    }
  }
  if (const std::string limits = limits_of_absence(proven, genesis); !limits.empty()) object["caveat"] = limits;
  if (const std::string limits = limits_of_total(proven); !limits.empty()) object["caveat"] = limits;
  return object;
}

void print_proof_summary(std::ostream& out, const VerifiedFile& file, const LogComparison& comparison,
                         ValueDisplay& values) {
  const ProvenState& proven = file.proven;
  const GenesisDocument& genesis = file.genesis;
  const json::object all = proof_summary_to_json(file, comparison, values);
  Table links({"check", "passed", "details"});
  links.add({"state", "yes",
             proven.key + (proven.value ? " has the value below" : " does not exist") +
                 " in the ledger state at block " + std::to_string(proven.height.value)});
  if (!proven.related.empty())
    links.add({"related", "yes",
               "the " + format_count(proven.related.size()) +
                   " records that were read to find concerns are from the same state"});
  links.add({"record", "yes",
             "the record of block " + std::to_string(proven.height.value) + " (" + format_time(proven.block_time_ms) +
                 ") contains the hash of that state"});
  links.add({"inclusion", "yes",
             "that block record is one of the " + format_count(proven.checkpoint.checkpoint.size.value) +
                 " entries in the log"});
  links.add({"checkpoint", "yes",
             "the log is signed by " + describe_log_signers(proven.validators, proven.checkpoint.signers)});
  if (const std::uint64_t changes = proven.epoch.value - 1 - proven.recoveries.size(); changes > 0)
    links.add({"epochs", "yes",
               "each change of validators since genesis (" + std::to_string(changes) +
                   " in total) was finalized by the previous validators"});
  for (const Recovery& recovery : proven.recoveries) links.add({"recovery", "yes", describe_recovery(recovery)});
  print_comparison(out, comparison, proven.epoch);
  links.print(out);
  out << "\nnetwork " << genesis.genesis->network_name() << ", chain id " << genesis.chain_id.hex() << '\n';
  if (genesis.genesis->clock() == v1::CLOCK_REPLAY)
    out << "This is a replay network. Its clock shows simulated time, not the current time.\n";
  out << '\n';
  const auto assessment = assess_compared_file(file, comparison);
  const bool shows_verdict = assessment && !comparison.is_outdated();
  if (shows_verdict && comparison.is_current())
    print_compared_verdict(out, comparison, comparison.changes.verdict.value_or(*assessment), "");
  else if (shows_verdict)
    print_compared_verdict(out, comparison, *assessment, "ACCORDING TO THIS FILE");
  if (!proven.value) {
    if (shows_verdict) out << '\n';
    out << "The ledger had no record " << printable(proven.key) << " at block " << proven.height.value << ".\n";
    if (const std::string limits = limits_of_absence(proven, genesis); !limits.empty())
      out << printable(limits) << '\n';
    return;
  }
  const auto message = parse_state_value(proven.key, *proven.value);
  if (!message) return;
  if (print_vouching(out, **message)) out << '\n';
  values.reveal(**message);
  const json::object record = all.contains("confidential") ? values.fields(**message) : all.at("record").get_object();
  record_fields(record).print(out);
  if (assessment) print_history(out, record, assessment->concerns);
  if (const std::string limits = limits_of_total(proven); !limits.empty()) out << "NOTE: " << printable(limits) << '\n';
}

}  // namespace kimberlite::cli
