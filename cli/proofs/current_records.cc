#include "cli/proofs/current_records.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/facts/concerns/related_records.h"
#include "node/facts/state_view.h"
#include "proto/log/tile_path.h"
#include "proto/state/outside_signatures.h"

namespace kimberlite::cli {
namespace {

/// A proof of absence can have any key, which must not redirect the reader's authenticated request.
bool fits_in_request_path(const std::string& key) {
  return std::ranges::all_of(key, absl::ascii_isgraph) && key.find_first_of("%?#\\") == std::string::npos &&
         !key.contains("..");
}

class NodeProofs {
 public:
  NodeProofs(TileSource& node, const GenesisDocument& genesis, LogSize log_size, const CheckContinuation& check)
      : node_(node), genesis_(genesis), log_size_(log_size), check_(check) {}

  void prefetch(const std::string& key) {
    if (fits_in_request_path(key)) node_.prefetch("v1/proof/" + key);
  }
  Result<VerifiedFile> proof(const std::string& key, const std::string& query = "") {
    if (!fits_in_request_path(key)) return fail(Reason::BAD_REQUEST, key, "a URL cannot contain this key");
    TRY_ASSIGN(std::string bytes, node_.get("v1/proof/" + key + query));
    return if_current(verify_proof_file(proof_without_outside_signatures(std::move(bytes), genesis_), genesis_), key);
  }
  /// REQUIRES: proof() succeeded for the certificate's key.
  Result<VerifiedFile> evidence(const std::string& key) {
    TRY_ASSIGN(std::string bytes, node_.get("v1/custody/" + key.substr(kProvenCertificate.size()) + "?related=1"));
    return if_current(verify_evidence_file(evidence_without_outside_signatures(std::move(bytes))), key);
  }

 private:
  Result<VerifiedFile> if_current(Result<VerifiedFile> fetched, const std::string& key) {
    if (!fetched)
      return fail(fetched.error().reason, key, fetched.error().message.prefixed("the node's proof is invalid: "));
    if (fetched->genesis.chain_id != genesis_.chain_id || fetched->proven.key != key)
      return fail(Reason::PROOF_INVALID, key, "the node returned a proof of another record");
    if (fetched->state_size < log_size_)
      return fail(Reason::PROOF_INVALID, key, "the node returned a proof that is older than its own log");
    if (fetched->log.note != checked_note_) TRY(check_(fetched->log));
    checked_note_ = fetched->log.note;
    return fetched;
  }

  TileSource& node_;
  const GenesisDocument& genesis_;
  LogSize log_size_;
  const CheckContinuation& check_;
  std::string checked_note_;
};

/// Keeps a mirror from giving the audit another log than the one that was compared.
class PinnedLogTiles final : public TileSource {
 public:
  PinnedLogTiles(TileSource& source, const SignedLog& log) : source_(source), log_(log) {}

  Result<std::string> get(const std::string& path) override {
    if (path == "checkpoint") return log_.note;
    if (path == kEpochsFile) return log_.epoch_chain;
    return source_.get(path);
  }
  void prefetch(const std::string& path) override { source_.prefetch(path); }
  [[nodiscard]] std::string name() const override { return source_.name(); }

 private:
  TileSource& source_;
  const SignedLog& log_;
};

class CurrentRecordSink final : public AuditSink {
 public:
  explicit CurrentRecordSink(const VerifiedFile& file) : file_(file) {}

  void add_block(tables::TableBlock block) override {
    records_.height = block.height;
    records_.block_time = block.time_ms;
  }
  void set_recoveries(std::vector<Recovery> /*recoveries*/) override {}
  void set_final_state(const DiskMap& state) override {
    const facts::StateView reader([&](std::string_view name) { return state.find(name); });
    std::set<std::string> keys = facts::related_to_certificate(reader, records_.block_time, file_.proven.key,
                                                               [](const auto&, const auto&) { return true; });
    if (file_.evidence)
      keys.merge(facts::related_to_chain(reader, records_.block_time, file_.evidence->assessed_keys()));
    for (const auto& [key, value] : file_.values()) keys.insert(key);
    for (const std::string& key : keys) records_.values.emplace(key, state.find(key));
  }
  CurrentRecords take() { return std::move(records_); }

 private:
  const VerifiedFile& file_;
  CurrentRecords records_;
};

}  // namespace

Result<CurrentRecords> records_from_node(TileSource& node, const VerifiedFile& file, const SignedLog& log,
                                         const CheckContinuation& check) {
  NodeProofs proofs(node, file.genesis, log.checkpoint.size, check);
  TRY_ASSIGN(const VerifiedFile subject, proofs.proof(file.proven.key, "?related=1"));
  CurrentRecords current{subject.values(), subject.proven.height, subject.proven.block_time_ms};
  // Returns false if more requests are useless. A reader who is refused one record may still read others.
  const auto add = [&](const Result<VerifiedFile>& fetched) {
    if (fetched) {
      current.values.merge(fetched->values());
      return true;
    }
    current.failure = fetched.error();
    return fetched.error().reason == Reason::NOT_A_PARTICIPANT || fetched.error().reason == Reason::BAD_REQUEST;
  };
  if (file.evidence && !add(proofs.evidence(file.proven.key))) return current;
  std::vector<std::string> missing;
  for (const auto& [key, value] : file.values())
    if (!current.values.contains(key)) missing.push_back(key);
  if (missing.size() > kSingleProofsMax) {
    missing.resize(kSingleProofsMax);
    current.failure = Error{Reason::FIELD_OUT_OF_RANGE, "records",
                            absl::StrCat("more than ", kSingleProofsMax, " of them need a proof of their own"),
                            "Compare the file with a mirror."};
  }
  for (const std::string& key : missing) proofs.prefetch(key);
  for (const std::string& key : missing)
    if (!add(proofs.proof(key))) break;
  return current;
}

Result<CurrentRecords> records_from_mirror(TileSource& mirror, const VerifiedFile& file, const SignedLog& log,
                                           const AuditProgress& progress) {
  PinnedLogTiles pinned(mirror, log);
  CurrentRecordSink sink(file);
  TRY_ASSIGN(const AuditReport report, audit_log(pinned, file.genesis, progress, &sink));
  if (report.findings.empty()) return sink.take();
  const Finding& finding = report.findings.front();
  return fail(finding.reason, finding.place, finding.cause, "For details, run `kimberlite audit` on it.");
}

}  // namespace kimberlite::cli
