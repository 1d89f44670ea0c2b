// Signs the events of an import, records them in the journal and sends them. An error from any method stops the import.
// Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/signing.h"
#include "cli/import/lines/import_context.h"

namespace kimberlite::cli {

class LineSender {
 public:
  /// A line with the verdict on its first pending event.
  struct Answered {
    ActiveLine active;
    Verdict verdict;
  };

  /// `file` is the digest of the import file. REQUIRES: `context` outlives this object.
  LineSender(ImportContext& context, const Digest& file);

  /// Signs and queues the line's first pending event, or reuses an earlier run's envelope. Returns the line if its
  /// verdict is known without sending.
  Result<std::optional<Answered>> queue(ActiveLine active);
  /// Flushes the journal and then sends the queued envelopes, so that no envelope is sent without being recorded.
  Result<void> send_queued();
  /// Waits for at least one result. Pass each to receive(). REQUIRES: an envelope was sent and has no result yet.
  std::vector<SubmitResult> wait();
  /// Records a verdict. Returns nullopt if the event had to be signed and queued again.
  Result<std::optional<Answered>> receive(SubmitResult submitted);
  [[nodiscard]] std::size_t in_flight() const { return in_flight_.size(); }
  [[nodiscard]] bool has_queued() const { return !queued_.empty(); }

  /// Advances the clock of a replay network. REQUIRES: no envelope is in flight.
  Result<void> advance_clock(TimeMs to, const std::string& party);
  /// Submits the events of ConfidentialImport::follow_ups(), and waits for their verdicts.
  Result<void> submit_follow_ups();

 private:
  enum class Attempt : std::uint8_t { kFirst, kSignedBefore, kRefusedBefore };

  /// `replaced` identifies an earlier envelope of the step, from which the new one must differ. It may be empty.
  Result<std::optional<Answered>> sign_and_queue(ActiveLine active, const std::string& replaced = {});
  void enqueue(SignedBytes envelope, ActiveLine active, Attempt attempt);
  [[nodiscard]] SignedBytes sign(const Signer& signer, const v1::Event& event, const std::string& nonce) const;
  [[nodiscard]] std::string nonce_for(std::uint64_t line, const std::string& step) const;

  ImportContext& context_;
  const Digest nonce_seed_;
  std::vector<std::pair<SignedBytes, std::string>> queued_;     ///< each with its party
  std::map<Digest, std::pair<ActiveLine, Attempt>> in_flight_;  ///< by envelope id, including the queued ones
  std::uint64_t paced_lines_ = 0;
};

}  // namespace kimberlite::cli
