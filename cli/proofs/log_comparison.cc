#include "cli/proofs/log_comparison.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <thread>
#include <utility>

#include "cli/proofs/current_records.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/table.h"
#include "cli/witness/fork.h"
#include "cli/witness/fork_file.h"
#include "cli/witness/log_location.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/json_object.h"
#include "proto/base/wall_clock.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/log/cosignatures.h"

namespace kimberlite::cli {
namespace {

/// A node serves an older checkpoint than its proofs have for up to five seconds, while it waits for all signatures.
constexpr std::chrono::milliseconds kCheckpointLagMax{6'000};
constexpr std::chrono::milliseconds kCheckpointLagPoll{250};
/// Even an idle network adds a block every day. The further hour allows for a wrong clock.
constexpr std::chrono::milliseconds kComparedLogAgeMax = std::chrono::hours(25);

enum class ComparedSource : std::uint8_t { kMirror, kNode, kStaleNode };

/// A web server with a mirror may respond to an unknown path with any page or error.
ComparedSource kind_of_compared_source(TileSource& source) {
  auto status = parse_object(source.get("v1/status").value_or(""), "status");
  if (!status || !status->contains("chain_id")) return ComparedSource::kMirror;
  return (*status)["progressing"] == boost::json::value(true) ? ComparedSource::kNode : ComparedSource::kStaleNode;
}

class FileComparer {
 public:
  FileComparer(const Context& context, const VerifiedFile& file, std::string tiles, std::filesystem::path beside)
      : context_(context), file_(file), beside_(std::move(beside)), result_{.source = std::move(tiles)} {}

  LogComparison run() && {
    if (auto compared = compare(); !compared && !result_.error) {
      result_.status = Status::kFailed;
      result_.error = compared.error();
      result_.error->field = result_.source;
      result_.error->message = compared.error().message.prefixed("the file could not be compared with this log: ");
      if (!result_.error->message.has_own_remedy()) result_.error->message.add_remedy("Try another node or mirror.");
    }
    return std::move(result_);
  }

 private:
  using Status = LogComparison::Status;

  std::unexpected<Error> conclude(Status status, Reason reason, std::string_view field, std::string_view cause,
                                  Remedy remedy) {
    result_.status = status;
    result_.error = Error{reason, field, cause, std::move(remedy)};
    return std::unexpected(*result_.error);
  }

  /// Returns a sentence about the recovery that ended the file's epoch in the log, if there was one.
  [[nodiscard]] std::string recovery_notice(const SignedLog& log) const {
    const Epoch epoch = file_.proven.epoch;
    if (!std::ranges::contains(log.epochs.recoveries, epoch, &Recovery::epoch)) return "";
    return absl::StrCat("A disaster recovery ended epoch ", epoch.value,
                        " of that log, and may have discarded what this file proves. ");
  }

  std::unexpected<Error> conclude_fork(const Fork& fork, const std::string& subject) {
    const auto saved = save_fork(file_.genesis, fork, beside_);
    if (saved) result_.fork_file = saved->string();
    return conclude(
        Status::kFork, Reason::LOG_INCONSISTENT, "checkpoint",
        absl::StrCat(subject, " contradicts the log at ", result_.source, ", and validators' keys signed both"),
        absl::StrCat(recovery_notice(fork.longer), "Do not trust this file. ",
                     saved ? "Send the evidence " + result_.fork_file + " to the Chair."
                           : "The evidence could not be saved (" + saved.error().without_remedy() +
                                 "). Copy the file to another folder, and verify it there."));
  }

  /// A checkpoint has only the network's name, so the log of a namesake with the same keys would look like a fork.
  Result<void> check_network(TileSource& source) {
    const auto bytes = source.get("genesis.json");
    if (!bytes && bytes.error().reason != Reason::NOT_FOUND) return std::unexpected(bytes.error());
    const auto genesis = parse_genesis(bytes.value_or(""));
    if (!genesis || genesis_in_layout_of(*genesis, file_.genesis.chain_id.hex())) return {};
    return conclude(Status::kOtherNetwork, Reason::WRONG_NETWORK, "genesis",
                    absl::StrCat("the file is for the network with the fingerprint ", file_.genesis.chain_id.hex(),
                                 ", but the log at ", result_.source, " has ", genesis->chain_id.hex()),
                    "Check --tiles. If it is right, do not trust this file.");
  }

  /// Reads the source's log, and fails if it disproves the file. The log may be too short to contain the file.
  Result<SignedLog> read_compatible_log(TileSource& source) {
    TRY_ASSIGN(SignedLog log, read_signed_log(source, file_.genesis));
    result_.log_size = log.checkpoint.size;
    result_.log_epoch = log.epoch();
    result_.signed_at = cosigned_time(log.note, log.validators());
    // A fork file needs the hashes of the longer log, which a proof does not have.
    if (const auto epoch = disputed_epoch(file_.log, log); epoch && is_behind(log))
      return conclude(Status::kFork, Reason::LOG_INCONSISTENT, "epochs",
                      absl::StrCat("this file contradicts the log at ", result_.source, ", because they end epoch ",
                                   epoch->value, " with different blocks"),
                      "Do not trust this file. Send it to the Chair.");
    const Result<std::optional<Fork>> fork = is_behind(log) ? std::optional<Fork>() : find_fork(file_.log, log);
    if (fork && *fork) return conclude_fork(**fork, "this file");
    if (!check_signers_not_retired(file_.log, log))
      return conclude(Status::kRetiredKeys, Reason::PROOF_INVALID, "checkpoint",
                      absl::StrCat("this file was signed by the validators of epoch ", file_.proven.epoch.value,
                                   " after they had been replaced"),
                      "Do not trust this file. Send it to the Chair.");
    TRY(fork);
    TRY(check_signers_not_retired(log, file_.log));
    return log;
  }

  [[nodiscard]] bool is_behind(const SignedLog& log) const { return log.checkpoint.size < file_.log.checkpoint.size; }

  Result<CurrentRecords> read_current_records(TileSource& reader, const SignedLog& log, bool is_node) {
    if (is_node)
      return records_from_node(reader, file_, log, [&](SignedLog newer) -> Result<void> {
        newer.tiles = log.tiles;
        TRY_ASSIGN(const auto fork, find_fork(log, newer));
        if (fork) return conclude_fork(*fork, "a new proof from the same node");
        return check_signers_not_retired(newer, log);
      });
    Progress progress(context_.err, "log entries", log.checkpoint.size.value, Progress::stderr_is_terminal());
    return records_from_mirror(reader, file_, log, progress.callback());
  }

  /// Returns why the source may lack the newest blocks, or an empty explanation.
  [[nodiscard]] Explanation sign_of_lag(ComparedSource kind) const {
    if (kind == ComparedSource::kStaleNode) return {"the node reports that it may be behind", "Try another node."};
    return describe_old_log(file_.genesis, result_.changes.block_time);
  }

  Result<void> compare() {
    TRY_ASSIGN(const auto source, open_log(context_, result_.source, nullptr));
    TRY(check_network(*source));
    TRY_ASSIGN(SignedLog log, read_compatible_log(*source));
    TRY(check_no_known_fork(result_.source));
    const ComparedSource kind = kind_of_compared_source(*source);
    const bool is_node = kind != ComparedSource::kMirror;
    const auto deadline = std::chrono::steady_clock::now() +
                          std::min(kCheckpointLagMax, std::chrono::milliseconds(context_.timeout_ms()));
    while (is_node && is_behind(log) && std::chrono::steady_clock::now() < deadline) {
      std::this_thread::sleep_for(kCheckpointLagPoll);
      TRY_ASSIGN(log, read_compatible_log(*source));
    }
    if (is_behind(log))
      return conclude(Status::kLogBehind, Reason::UNAVAILABLE, "--tiles",
                      absl::StrCat("the log at ", result_.source, " has only ", format_count(log.checkpoint.size.value),
                                   " entries, but the file claims ", format_count(file_.log.checkpoint.size.value)),
                      "Either that log is behind, or the file is forged. Try another node, or update the mirror.");
    const auto reader = open_log(context_, result_.source, &file_.genesis);
    const Result<CurrentRecords> current =
        reader ? read_current_records(**reader, log, is_node) : std::unexpected(reader.error());
    if (result_.error) return std::unexpected(*result_.error);
    result_.status = Status::kInLog;
    result_.changes = find_record_changes(file_, current);
    if (is_node && reader) result_.check = request_node_check(**reader, file_.proven);
    // A reader whose key is locked or revoked still gets the public check.
    if (is_node && (!result_.check || result_.check->headline == v1::PAPER_VERDICT_CANNOT_TELL))
      result_.check = request_node_check(*source, file_.proven);
    if (result_.check && result_.check->has_other_state) result_.changes.freshness = Freshness::kOutdated;
    if (Explanation lag = sign_of_lag(kind); !lag.empty() && result_.changes.obstacle.empty()) {
      if (result_.is_current()) result_.changes.freshness = Freshness::kUnknown;
      result_.changes.obstacle = std::move(lag);
    }
    return {};
  }

  const Context& context_;
  const VerifiedFile& file_;
  std::filesystem::path beside_;
  LogComparison result_;
};

}  // namespace

LogComparison compare_file_with_log(const Context& context, const VerifiedFile& file, const std::string& tiles,
                                    const std::filesystem::path& evidence_beside) {
  return FileComparer(context, file, tiles, evidence_beside).run();
}

Explanation describe_old_log(const GenesisDocument& genesis, TimeMs last_block_time) {
  const std::chrono::milliseconds age{wall_clock_now().value - last_block_time.value};
  if (age <= kComparedLogAgeMax || genesis.genesis->clock() == v1::CLOCK_REPLAY) return {};
  return {"that log is more than a day old by this computer's clock", "Update the mirror, or try another node."};
}

}  // namespace kimberlite::cli
