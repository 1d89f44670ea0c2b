#include "tests/simulation/whole_node/process.h"

#include <utility>

namespace kimberlite::whole_node {
namespace {

constexpr std::size_t kPoolEnvelopesMax = 10'000;
constexpr std::size_t kSubmissionsMax = 10'000;
constexpr std::size_t kVerifyThreads = 2;

class WholeFrame final : public net::Frame {
 public:
  explicit WholeFrame(std::shared_ptr<const std::string> bytes) : bytes_(std::move(bytes)) {}
  [[nodiscard]] const std::string& bytes() const override { return *bytes_; }

 private:
  std::shared_ptr<const std::string> bytes_;
};

}  // namespace

std::vector<std::optional<std::size_t>> ProcessNetwork::set_peers(const std::vector<net::PeerAddress>& peers) {
  std::vector<std::optional<std::size_t>> indices;
  current_peers_.clear();
  for (const net::PeerAddress& peer : peers) {
    const auto [entry, fresh] = indices_.emplace(peer.key, keys_.size());
    if (fresh) keys_.push_back(peer.key);
    current_peers_.insert(peer.key);
    indices.emplace_back(entry->second);
  }
  on_peers_changed_();
  return indices;
}

void ProcessNetwork::send(std::size_t peer, net::Priority priority, std::shared_ptr<const std::string> message) {
  if (current_peers_.contains(keys_.at(peer))) send_(keys_.at(peer), priority, std::move(message));
}

void ProcessNetwork::punish(std::size_t peer, const Error& why) {
  punish_(keys_.at(peer), why);
}

std::optional<std::size_t> ProcessNetwork::index_of(const PublicKey& peer) const {
  const auto found = indices_.find(peer);
  return found == indices_.end() ? std::nullopt : std::optional(found->second);
}

Process::Process(const ProcessOptions& options, DiskContents contents, Hooks hooks)
    : guard_(boost::asio::make_work_guard(context_)),
      workers_(std::move(hooks.worker)),
      journal_thread_(std::move(hooks.journal)),
      store_thread_(std::move(hooks.store)),
      network_(std::move(hooks.send), std::move(hooks.punish), std::move(hooks.on_peers_changed),
               std::move(hooks.backlog)),
      engine_({.genesis = options.genesis,
               .key = options.key,
               .addresses = {},
               .known_keys = options.known_keys,
               .store = *contents.store,
               .journal = std::move(contents.journal),
               .follower_reason = contents.follower_reason,
               .delta_ms = options.delta_ms,
               .heartbeat_ms = options.heartbeat_ms,
               .pool_envelopes_max = kPoolEnvelopesMax,
               .submissions_max = kSubmissionsMax,
               .verify_threads = kVerifyThreads,
               .undecided_blocks_max = options.undecided_blocks_max,
               .undecided_bytes_max = options.undecided_bytes_max,
               .context = context_,
               .workers = workers_.executor(),
               .journal_thread = journal_thread_.executor(),
               .store_thread = store_thread_.executor(),
               .committed = std::move(hooks.committed),
               .keep_conflict = std::move(hooks.keep_conflict)},
              {options.snapshots_folder, options.snapshot_every_blocks}) {
  network_.set_peers(core().membership().peers());
}

void Process::receive(const PublicKey& peer, const std::shared_ptr<const std::string>& bytes) {
  if (const auto index = network_.index_of(peer)) engine_.receive(*index, std::make_shared<WholeFrame>(bytes));
}

}  // namespace kimberlite::whole_node
