// Runs a peer's frame through the runtime's inbox on one thread. The inbox parses the frame and verifies it against the
// sample network's validators, as it does before a node's core sees the frame.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/runtime/peers/peer_inbox.h"
#include "proto/base/assert.h"
#include "sample_proof.h"

namespace kimberlite::fuzz {

/// Not thread-safe.
class Inbox {
 public:
  /// Returns the inputs that the core would receive from a frame. A rejected frame yields none, except for the
  /// envelopes that precede an invalid one.
  std::vector<runtime::PeerInput> open(std::size_t peer, std::string payload) {
    delivered_.clear();
    refused_ = false;
    inbox_.receive(peer, std::make_shared<const Bytes>(std::move(payload)));
    context_.restart();
    context_.run();
    KIMBERLITE_ASSERT(
        !refused_ || delivered_.empty() || std::holds_alternative<runtime::EnvelopesFrame>(delivered_.front()),
        "a rejected message does not reach the core");
    return std::exchange(delivered_, {});
  }

 private:
  class Bytes final : public net::Frame {
   public:
    explicit Bytes(std::string bytes) : bytes_(std::move(bytes)) {}
    [[nodiscard]] const std::string& bytes() const override { return bytes_; }

   private:
    std::string bytes_;
  };

  std::vector<runtime::PeerInput> delivered_;
  bool refused_{};
  boost::asio::io_context context_;
  runtime::PeerInbox inbox_{{.chain_id = test::sample_network().chain_id,
                             .epoch = Epoch{1},
                             .validators = test::sample_network().validators,
                             .checkpoint = [](std::size_t, const runtime::CheckpointVote&) { return Result<void>(); },
                             .verified = [](std::size_t) {}},
                            context_.get_executor(),
                            context_,
                            [this](std::size_t, runtime::PeerInput input) { delivered_.push_back(std::move(input)); },
                            [this](std::size_t, const Error& why) {
                              KIMBERLITE_ASSERT(!refused_ && !why.message.empty(),
                                                "a message is rejected at most once, with an explanation");
                              refused_ = true;
                            }};
};

}  // namespace kimberlite::fuzz
