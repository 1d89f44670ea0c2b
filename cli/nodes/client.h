// One node over gRPC: calls with a deadline, errors as values. Most wait for the answer. An error carries the reason
// that the node gave. Its `field` is the one that the node named, or else the node's address. What no node would take
// is not sent. Thread-safe, as gRPC stubs are.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>

#include "cli/home/home.h"
#include "kimberlite/v1/service.pb.h"
#include "proto/base/error.h"
#include "proto/digest.h"
#include "proto/state_reader.h"

namespace kimberlite::cli {

inline constexpr int kResponseBytesMax = 64 * 1024 * 1024;

class NodeClient {
 public:
  /// Connects lazily. `timeout_ms`: for each answer.
  NodeClient(const NodeAddress& address, std::int64_t timeout_ms);
  ~NodeClient();
  NodeClient(const NodeClient&) = delete;
  NodeClient& operator=(const NodeClient&) = delete;

  [[nodiscard]] const NodeAddress& address() const { return address_; }

  /// Submits a serialised SignedEnvelope and waits for finality, at most `timeout_ms`. ENVELOPE_TOO_LARGE: not sent.
  Result<v1::SubmitResponse> submit(const std::string& signed_bytes, std::int64_t timeout_ms);
  /// The same without waiting. Calls `answered` once, here or on a thread of gRPC's, also if this object is gone.
  void submit(const std::string& signed_bytes, std::int64_t timeout_ms,
              std::function<void(Result<v1::SubmitResponse>)> answered);
  Result<v1::GetEnvelopeResponse> envelope(const Digest& id);
  Result<v1::GetStateResponse> state(const std::string& key);
  /// The same as its bytes; nullopt if the ledger has none.
  Result<std::optional<std::string>> value(const std::string& key);
  /// All records whose keys begin so, as their bytes.
  Result<StateChanges> values(const std::string& prefix);
  Result<v1::ListStateResponse> list(const std::string& prefix, const std::string& page_token, std::uint32_t page_size);
  Result<v1::StateProof> prove(const std::string& key);
  Result<v1::GetStatusResponse> status();
  /// The same without waiting: as submit() with `answered`.
  void status(std::function<void(Result<v1::GetStatusResponse>)> answered);
  /// Checks that the node serves the network with this chain id. Without a `chain_id` it asks nothing. Errors:
  /// WRONG_NETWORK, and those of status().
  Result<void> serves(const std::optional<Digest>& chain_id);
  /// Returns the status after the same check. Unlike serves(), it calls the node even without a `chain_id`.
  Result<v1::GetStatusResponse> checked_status(const std::optional<Digest>& chain_id);
  /// All evidence of equivocation that the node keeps.
  Result<std::vector<v1::EvidencePair>> evidence();
  /// All recovery conflicts that the node keeps. They are not verified.
  Result<std::vector<v1::RecoveryConflict>> recovery_conflicts();
  /// How the epochs ended, as the node says. walk_epochs verifies it.
  Result<v1::EpochChain> epochs();
  /// The genesis document's bytes.
  Result<std::string> genesis();
  /// Calls `each` for every leaf from `from_index` on until it answers false or the stream ends. Another thread can
  /// cancel the stream through `cancel`; the call then returns an error.
  Result<void> watch(std::uint64_t from_index, const std::function<bool(const v1::WatchResponse&)>& each,
                     const std::stop_token& cancel = {});

 private:
  struct Stubs;
  NodeAddress address_;
  std::int64_t timeout_ms_;
  std::unique_ptr<Stubs> stubs_;
};

}  // namespace kimberlite::cli
