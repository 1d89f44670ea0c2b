#include "tests/cluster/harness/load.h"

#include <algorithm>
#include <chrono>
#include <memory>

#include "cli/home/signing.h"

namespace kimberlite::cluster {
namespace {

constexpr std::int64_t kSubmitMs = 3'000;
constexpr std::chrono::milliseconds kBetweenTries{20};
constexpr std::chrono::milliseconds kSlowPause{200};
constexpr std::size_t kFastAfterWait = 12;  // envelopes

}  // namespace

Load::Load(DaemonNetwork& network, std::uint64_t first_number, std::size_t envelopes, std::size_t clients) {
  const auto& codes = network.codes();
  for (const auto& code : codes) nodes_.push_back(network.address(code));
  for (std::size_t i = 0; i < envelopes; ++i) {
    signed_.push_back(network.issue(codes[i % codes.size()], codes[(i + 1) % codes.size()], first_number + i));
    ids_.push_back(cli::id_of_signed_bytes(signed_.back()));
  }
  for (std::size_t client = 0; client < clients; ++client) threads_.emplace_back([this, client] { run(client); });
}

Load::~Load() {
  stop();
}

bool Load::wait_more(std::size_t count, std::int64_t timeout_ms) {
  const std::size_t wanted = std::min(completed_ + count, signed_.size());
  fast_until_ = signed_.size();
  const bool reached = wait_until(timeout_ms, [&] { return completed_ >= wanted; });
  fast_until_ = completed_ + kFastAfterWait;
  return reached;
}

void Load::stop() {
  stopping_ = true;
  for (auto& thread : threads_) thread.join();
  threads_.clear();
  ids_.resize(std::min(ids_.size(), next_.load()));
}

void Load::run(std::size_t client) {
  std::vector<std::unique_ptr<cli::NodeClient>> nodes;
  for (const auto& address : nodes_) nodes.push_back(std::make_unique<cli::NodeClient>(address, kSubmitMs));
  std::size_t node = client;
  while (!stopping_) {
    const std::size_t index = next_++;
    if (index >= signed_.size()) return;
    while (!stopping_ && !submit(*nodes[++node % nodes.size()], index)) std::this_thread::sleep_for(kBetweenTries);
    if (completed_ >= fast_until_) std::this_thread::sleep_for(kSlowPause);
  }
}

bool Load::submit(cli::NodeClient& node, std::size_t index) {
  const auto response = node.submit(signed_[index], kSubmitMs);
  if (!response) return false;
  const std::lock_guard lock(mutex_);
  if (response->outcome() == v1::OUTCOME_REFUSED) refusals_.push_back(response->refusal().reason());
  if (response->outcome() == v1::OUTCOME_FINAL)
    final_.push_back({ids_[index], response->height(), response->log_index()});
  const bool done = response->outcome() == v1::OUTCOME_FINAL || response->outcome() == v1::OUTCOME_REFUSED;
  if (done) ++completed_;
  return done;
}

}  // namespace kimberlite::cluster
