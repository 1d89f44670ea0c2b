#include "node/runtime/daemon/node.h"

#include <pthread.h>

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <future>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/net/hello.h"
#include "node/runtime/core/engine.h"
#include "node/runtime/daemon/backup_record.h"
#include "node/runtime/daemon/conflict_files.h"
#include "node/runtime/daemon/disk_space.h"
#include "node/runtime/daemon/evidence_files.h"
#include "node/runtime/daemon/opened_tables.h"
#include "node/runtime/daemon/snapshot_thread.h"
#include "node/runtime/daemon/start_mailer.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/daemon/status_metrics.h"
#include "node/runtime/daemon/table_writer.h"
#include "node/runtime/documents/document_service.h"
#include "node/runtime/documents/peer_channel.h"
#include "node/runtime/mail/waiting_mail.h"
#include "node/runtime/peers/fair_queue.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/platform/thread_priority.h"
#include "node/runtime/platform/timer.h"
#include "node/runtime/private_data/activity_recorder.h"
#include "node/runtime/private_data/keeper.h"
#include "node/runtime/sync/validator_discovery.h"
#include "proto/base/host_port.h"
#include "proto/base/http_url.h"
#include "proto/log/block.h"

namespace kimberlite::runtime {
namespace {

constexpr std::int64_t kDeltaDefaultMs = 1'000;
constexpr std::int64_t kHeartbeatDefaultMs = 600'000;
/// The disk is checked once per this many readiness checks, which is every ten seconds.
constexpr std::uint64_t kHostCheckEveryTicks = 10'000 / kReadinessEveryMs;

// The queues for client calls. Lookups share a queue with submissions, so a lookup never overtakes its submission.
constexpr std::size_t kEnvelopeLane = 0;
constexpr std::size_t kStatusLane = 1;

// Sets the calling thread's name, as shown by top(1) and perf(1). The limit is 15 characters.
void name_thread(const char* name) {
  pthread_setname_np(pthread_self(), name);
}

Error overloaded() {
  return {Reason::OVERLOADED, "calls", "too many requests are waiting on this node"};
}

access::OwnHostNames own_names(const Configuration& configuration) {
  std::vector<std::string> names;
  for (const std::string& listen : {configuration.listen_peer, configuration.listen_grpc, configuration.listen_http})
    if (const auto address = parse_host_port(listen, {})) names.push_back(address->host);
  if (const auto address = parse_http_url(configuration.public_address)) names.push_back(address->server.host);
  return {names, configuration.tls_certificate_file};
}

void add(const net::PeerState& peer, PeerTotals& totals) {
  totals.bytes_sent += peer.bytes_sent;
  totals.bytes_received += peer.bytes_received;
  totals.frames_received += peer.frames_received;
  totals.frames_dropped += peer.frames_dropped;
  totals.faults += peer.punishments;
}

// The implementation of Node. Member order matters: the engine and its writers must be destroyed before the store.
class RunningNode final : public Node {
 public:
  RunningNode(Startup startup, const Configuration& configuration, std::string software,
              std::function<void(const Error&)> ended, std::function<SettingsStatus()> settings_status)
      : startup_(std::move(startup)),
        configuration_(configuration),
        software_(std::move(software)),
        ended_(std::move(ended)),
        settings_status_(std::move(settings_status)),
        read_access_({startup_.genesis.genesis->log_readers() == v1::LOG_READERS_PUBLIC, startup_.genesis.chain_id,
                      configuration.participant, configuration.readers, own_names(configuration)}),
        workers_(0),
        guard_(boost::asio::make_work_guard(context_)) {
    for (std::size_t worker = 0; worker < configuration.verify_threads; ++worker) {
      worker_threads_.emplace_back([this] {
        name_thread("kimberlite-work");
        lower_thread_priority();
        workers_.attach();
      });
    }
  }

  ~RunningNode() override {
    if (thread_.joinable()) {
      boost::asio::post(context_, [this] {
        core().drain();
        stop_when_drained();
      });
      thread_.join();
    }
    // Finish all queued disk writes.
    journal_thread_.join();
    store_thread_.join();
    snapshot_thread_.stop();
    // Workers send to the network, and the network posts to the workers. Stop the workers first, then the network.
    workers_.stop();
    workers_.join();
    for (auto& thread : worker_threads_) thread.join();
    documents_.stop();
    network_.reset();
    engine_->checkpoints().close();
  }

  Result<void> run() {
    const auto& genesis = *startup_.genesis.genesis;
    snapshot_ = startup_.store->snapshot();
    TRY(restore_evidence(*startup_.store, configuration_.data_dir / "evidence"));
    const private_data::Places places{configuration_.data_dir, configuration_.viewing_keys_dir,
                                      startup_.genesis.chain_id};
    tables_ = std::make_unique<TableWriter>(
        configuration_.data_dir / "tables" / "ledger.sqlite", startup_.genesis, [this] { return snapshot(); }, nullptr,
        [places] { return private_data::record_missing_refusals(places); });
    opened_tables_ =
        std::make_unique<OpenedTables>(configuration_.viewing_keys_dir, tables_->file().parent_path() / "opened",
                                       startup_.genesis, [this] { return snapshot(); });
    start_keeper(places);
    activity_ = std::make_unique<private_data::ActivityRecorder>(
        private_data::ActivityRecorder::Parts{participant(), [this] { return snapshot(); },
                                              [this](const auto& work) { return keeper_->use_office(false, work); }});
    mailer_ = start_mailer(configuration_, *this, startup_.key.public_key());
    engine_ = std::make_unique<Engine>(
        NodeParts{.genesis = startup_.genesis,
                  .key = startup_.key,
                  .addresses = configuration_.peers,
                  .known_keys = configuration_.peer_keys,
                  .store = *startup_.store,
                  .journal = std::move(startup_.journal),
                  .follower_reason = startup_.follower_reason,
                  .delta_ms = genesis.view_timeout_ms() > 0 ? genesis.view_timeout_ms() : kDeltaDefaultMs,
                  .heartbeat_ms = genesis.heartbeat_ms() > 0 ? genesis.heartbeat_ms() : kHeartbeatDefaultMs,
                  .pool_envelopes_max = configuration_.pool_envelopes_max,
                  .submissions_max = configuration_.submissions_max,
                  .verify_threads = configuration_.verify_threads,
                  .context = context_,
                  .workers = workers_.get_executor(),
                  .journal_thread = journal_thread_.get_executor(),
                  .store_thread = store_thread_.get_executor(),
                  .committed = [this](auto snapshot) { publish(std::move(snapshot)); },
                  .blocks_final = [this](const auto& blocks) { pass_on_blocks(blocks); },
                  .on_unsupported_rules = ended_,
                  .recovery_conflicts = read_conflicts(configuration_.data_dir),
                  .keep_conflict = [this](const std::string& conflict) { keep_conflict(conflict); },
                  .halted = [this](const Error& why) { refuse_queries(why); }},
        Engine::Snapshots{configuration_.data_dir / "snapshots", configuration_.snapshot_every_blocks,
                          snapshot_thread_.executor(), [this](auto time) { return snapshot_thread_.pause(time); }});
    // Post this before the network starts, so that the core has started before it handles any peer event.
    boost::asio::post(context_, [this] {
      engine_->start(*network_);
      check_readiness();
    });
    TRY_ASSIGN(network_, net::PeerNetwork::start(network_options(), startup_.key, handlers()));
    documents_.start(*network_);
    boost::asio::post(journal_thread_, [] { name_thread("kimberlite-vote"); });
    boost::asio::post(store_thread_, [] { name_thread("kimberlite-disk"); });
    thread_ = std::thread([this] {
      name_thread("kimberlite-core");
      context_.run();
    });
    return {};
  }

  const GenesisDocument& genesis() const override { return startup_.genesis; }
  const std::string& participant() const override { return configuration_.participant; }
  const std::string& software() const override { return software_; }
  const std::string& public_address() const override { return configuration_.public_address; }
  const std::string& operator_contact() const override { return configuration_.operator_contact; }

  void reconfigure(const Configuration& configuration) override {
    read_access_.set_readers(configuration.readers);
    boost::asio::post(context_, [this, addresses = configuration.peers, keys = configuration.peer_keys] {
      core().configure_peers(addresses, keys);
    });
  }

  void submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback) override {
    engine_->add_verified_envelope(envelope);
    const auto callback_with_logging = [this, envelope, callback](const SubmitResult& result) {
      if (result.outcome == Outcome::kRefused) record_refusal(envelope, result.refusal);
      callback(result);
    };
    const bool taken =
        calls_.add(kEnvelopeLane, [this, envelope = std::move(envelope), deadline, callback_with_logging]() mutable {
          core().submit(std::move(envelope), deadline, callback_with_logging);
        });
    if (!taken) callback(refusal_for(overloaded()));
  }

  void find(const Digest& id, SubmitCallback callback) override {
    const bool taken = calls_.add(kEnvelopeLane, [this, id, callback] { core().find(id, callback); });
    if (!taken) callback(refusal_for(overloaded()));
  }

  void status(std::function<void(const Result<NodeStatus>&)> callback) override {
    const bool taken = calls_.add(kStatusLane, [this, callback] { callback(status_now()); });
    if (!taken) callback(std::unexpected(overloaded()));
  }

  void drain() override {
    boost::asio::post(context_, [this] { core().drain(); });
    engine_->checkpoints().close();
  }

  // This call bypasses the queues, so that operators can inspect an overloaded node. The caller blocks, which bounds
  // the number of pending calls.
  NodeStatus status() override {
    std::promise<NodeStatus> promise;
    auto future = promise.get_future();
    boost::asio::post(context_, [this, &promise] { promise.set_value(status_now()); });
    return future.get();
  }

  void watch_readiness(std::function<void(bool)> on_change) override {
    const std::lock_guard lock(readiness_mutex_);
    readiness_callback_ = std::move(on_change);
    reported_ready_.reset();
  }

  Result<access::Reader> reader(const access::Caller& caller, const access::AccessCheck& may) override {
    if (auto why = halt_error()) return std::unexpected(*std::move(why));
    const auto state = snapshot();
    auto reader = read_access_.authenticate(caller, {*state, state->tip().block_time_ms, wall_now_ms()});
    if (reader && reader->key && reader->party == participant())
      activity_->record_request(reader->key->hex(), wall_now_ms());
    if (reader)
      if (const Result<void> allowed = may(*reader); !allowed) reader = std::unexpected(allowed.error());
    if (!reader) engine_->metrics().read_refused();
    return reader;
  }

  std::shared_ptr<const storage::Snapshot> snapshot() const override {
    const std::lock_guard lock(mutex_);
    return snapshot_;
  }

  TablesState tables() const override { return tables_->state(); }
  TablesState opened_tables() const override { return opened_tables_->state(); }
  std::shared_ptr<const Keyring> keyring() const override { return opened_tables_->keyring(); }
  std::filesystem::path refusals() const override { return tables_->refusals_file(); }
  void report_table_error(const Error& why) override {
    log_event(Level::kWarn, "tables_not_read", {{"why", why.without_remedy()}});
    tables_->report_read_error(why);
    opened_tables_->report_read_error(why);
  }
  private_data::Keeper& private_data() override { return *keeper_; }
  private_data::ActivityRecorder& activity() override { return *activity_; }
  mail::Mailer* mailer() override { return mailer_.get(); }
  documents::DocumentService& documents() override { return documents_; }

  std::vector<std::string> evidence() const override { return startup_.store->evidence(); }

  std::vector<std::string> recovery_conflicts() const override {
    std::vector<std::string> conflicts;
    for (StoredConflict& conflict : read_conflicts(configuration_.data_dir))
      conflicts.push_back(std::move(conflict.bytes));
    return conflicts;
  }

  Checkpoints& checkpoints() override { return engine_->checkpoints(); }

  std::string metrics() override {
    MetricsSnapshot out = metrics_of(status(), mailer_ ? mailer_->counts() : mail::MailCounts{});
    out.store_bytes = startup_.store->statistics().bytes_on_disk;
    out.disk_free_bytes = disk_space(configuration_.data_dir).value_or(DiskSpace{}).free_bytes;
    const BackupRecord backups = read_backup_record(configuration_.data_dir);
    out.last_backup_s = static_cast<std::uint64_t>(backups.last.value / 1000);
    out.last_full_backup_s = static_cast<std::uint64_t>(backups.last_full.value / 1000);
    if (network_) out.connections_refused = network_->listener().refused;
    return engine_->metrics().text(out);
  }

  std::uint64_t add_listener(std::function<void()> changed) override {
    const std::lock_guard lock(mutex_);
    listeners_.emplace(++listener_, std::move(changed));
    return listener_;
  }

  void remove_listener(std::uint64_t listener) override {
    const std::lock_guard lock(mutex_);
    listeners_.erase(listener);
  }

 private:
  Core& core() { return engine_->core(); }

  void start_keeper(const private_data::Places& places) {
    const PublicKey key = startup_.key.public_key();
    std::vector<std::filesystem::path> startup_files{configuration_.key_file};
    if (startup_.journal) startup_files.push_back(journal_path(configuration_.data_dir, key));
    keeper_ = std::make_unique<private_data::Keeper>(private_data::Keeper::Parts{
        .places = places,
        .participant = configuration_.participant,
        .node_key = key,
        .startup_files = std::move(startup_files),
        .snapshot = [this] { return snapshot(); },
        .keyring = [this] { return keyring(); },
        .is_key_retired = [this, key] { return startup_.store->key_retired(key); },
        .retention_years = static_cast<std::int64_t>(configuration_.retention_years),
        .has_waiting_mail = std::bind_front(mail::has_waiting_mail, configuration_.data_dir)});
  }

  void pass_on_blocks(const std::vector<ExecutedPtr>& blocks) {
    for (const ExecutedPtr& block : blocks) documents_.state_changed(block->state->changes());
    tables_->add(blocks);
    opened_tables_->add(blocks);
  }

  // Writes a disaster recovery conflict to its file. A write failure is only logged: the node halts regardless, and
  // after a restart its peers reveal the conflict again.
  void keep_conflict(const std::string& conflict) const {
    if (const auto stored = store_conflict(configuration_.data_dir, conflict); !stored)
      log_event(Level::kError, "evidence_not_copied", {{"file", stored.error().field}});
  }

  void refuse_queries(const Error& why) {
    const std::lock_guard lock(mutex_);
    halt_error_ = why;
  }

  std::optional<Error> halt_error() const {
    const std::lock_guard lock(mutex_);
    return halt_error_;
  }

  // Stops the core once every queued client call has had its response. After drain(), each call completes quickly.
  void stop_when_drained() {
    if (!calls_.empty()) {
      boost::asio::post(context_, [this] { stop_when_drained(); });
      return;
    }
    core().stop();
    context_.stop();
  }

  void publish(std::shared_ptr<const storage::Snapshot> snapshot) {
    std::vector<std::function<void()>> calls;
    {
      const std::lock_guard lock(mutex_);
      snapshot_ = std::move(snapshot);
      for (const auto& [number, changed] : listeners_) calls.push_back(changed);
    }
    for (const auto& changed : calls) changed();
  }

  net::NetworkOptions network_options() {
    net::NetworkOptions options;
    options.listen = configuration_.listen_peer;
    options.chain_id = startup_.genesis.chain_id;
    options.software = net::software_with_rules(software_, ledger::newest_supported_rules_version());
    options.final_height = [this] { return snapshot()->tip().height.value; };
    options.peers = core().membership().peers();
    return options;
  }

  net::NetworkHandlers handlers() {
    return {.connected =
                [this](std::size_t peer, const net::PeerHello& hello) {
                  boost::asio::post(context_, [this, peer, hello] { core().peer_connected(peer, hello); });
                  documents_.peer_connected(peer);
                },
            .disconnected =
                [this](std::size_t peer, const Error& why) {
                  boost::asio::post(context_, [this, peer, why] { core().peer_disconnected(peer, why); });
                  documents_.peer_disconnected(peer);
                },
            .received =
                [this](std::size_t peer, std::shared_ptr<const net::Frame> frame) {
                  if (documents::is_document_frame(frame->bytes()))
                    documents_.receive(peer, std::move(frame));
                  else
                    engine_->receive(peer, std::move(frame));
                }};
  }

  // Adds a rejection to the refusals table, unless the signer is unknown or the node was overloaded or unavailable.
  void record_refusal(const EnvelopePtr& envelope, const ledger::Refusal& refusal) {
    constexpr Reason kNotKept[] = {Reason::OVERLOADED, Reason::UNAVAILABLE, Reason::UNKNOWN_KEY};
    if (std::ranges::contains(kNotKept, refusal.reason)) return;
    const auto now = snapshot();
    tables_->add({envelope, refusal.event_index, refusal.reason,
                  ledger::ledger_time(*now, std::max(now->tip().block_time_ms, wall_now_ms()))});
  }

  // Checks the disk, and backs up evidence. Runs on a worker
  // because it does I/O.
  void check_host() {
    copy_evidence(*startup_.store, configuration_.data_dir / "evidence");
    const auto first = snapshot()->record_leaf(Height{1});
    const auto header = first ? decode_block_leaf(*first) : std::unexpected(Error{});
    const TimeMs began = header ? header->time_ms : wall_now_ms();
    const std::uint64_t used_bytes = startup_.store->statistics().bytes_on_disk;
    std::vector<std::string> warnings{
        disk_warning(disk_space(configuration_.data_dir), used_bytes, began, wall_now_ms()),
        backup_space_warning(read_backup_record(configuration_.data_dir)), engine_->snapshots().warning()};
    std::erase(warnings, "");
    boost::asio::post(context_, [this, found = std::move(warnings)] { disk_warnings_ = found; });
  }

  void check_readiness() {
    core().check_peer_liveness();
    log_warnings(status_now().warnings);
    validator_discovery_.poll(core().unreachable_addresses());
    if (readiness_ticks_++ % kHostCheckEveryTicks == 0) boost::asio::post(workers_, [this] { check_host(); });
    readiness_timer_.expires_after(std::chrono::milliseconds(kReadinessEveryMs));
    readiness_timer_.async_wait([this](const boost::system::error_code& error) {
      if (!error) check_readiness();
    });
  }

  // Logs each warning once, and again only if it clears and comes back.
  void log_warnings(std::vector<std::string> warnings) {
    for (const std::string& why : warnings)
      if (!std::ranges::contains(warned_, why)) log_event(Level::kWarn, "to_mend", {{"why", why}});
    warned_ = std::move(warnings);
  }

  void report_readiness(bool ready) {
    const std::lock_guard lock(readiness_mutex_);
    if (readiness_callback_ && std::exchange(reported_ready_, ready) != ready) readiness_callback_(ready);
  }

  // Collects the node's status. Must run on the core thread.
  NodeStatus status_now() {
    NodeStatus out;
    out.core = core().status();
    report_readiness(out.core.progressing);
    const auto now = snapshot();
    out.tip = now->tip();
    // A client's next event will go into a new block. So report the ledger time that a block made now would have, even
    // if the newest block is old.
    out.ledger_time_ms = ledger::ledger_time(*now, std::max(out.tip.block_time_ms, wall_now_ms()));
    out.checkpoint = engine_->checkpoints().newest();
    const auto peers = network_ ? network_->states() : std::vector<net::PeerState>();
    for (std::size_t peer = 0; peer < peers.size(); ++peer) {
      add(peers[peer], out.peer_totals);
      // A node whose key was replaced stays a peer, so that it can learn of the change. List such a peer only while it
      // is connected.
      const bool expected = core().membership().validator_of(peer).has_value();
      if (peers[peer].configured && (expected || peers[peer].connected)) out.peers.push_back(peers[peer]);
    }
    const storage::StoreStatistics store = startup_.store->statistics();
    out.synced_writes = core().journal_syncs() + store.synced_writes;
    out.warnings = out.core.warnings;
    const TablesState ordinary = tables();
    for (const TablesState& state : {ordinary, opened_tables()}) {
      if (out.tables_stale_reason.empty()) out.tables_stale_reason = state.why;
      if (!state.warning.empty()) out.warnings.push_back(state.warning);
    }
    out.warnings.insert(out.warnings.end(), disk_warnings_.begin(), disk_warnings_.end());
    keeper_->set_status(out.core.progressing, out.core.votes, out.core.is_key_refused);
    const auto kept = keeper_->report();
    out.warnings.insert(out.warnings.end(), kept.warnings.begin(), kept.warnings.end());
    out.private_data_lost = kept.losses;
    if (auto why = opened_tables_->warning(); !why.empty()) out.warnings.push_back(std::move(why));
    if (mailer_) {
      mailer_->set_status(out.core.progressing, ordinary.phase == TablesState::Phase::kCurrent, out.tip.height);
      for (std::string& why : mailer_->warnings()) out.warnings.push_back(std::move(why));
    }
    if (auto why = documents_.warning(); !why.empty()) out.warnings.push_back(std::move(why));
    out.documents = documents_.counts();
    if (!store.damage.empty())
      out.warnings.push_back("the ledger is corrupted in " + (configuration_.data_dir / "store").string() + " (" +
                             store.damage +
                             "). Stop the node, move that folder away, and start the node to fetch the ledger from its "
                             "peers. See manual/operations/recover.md.");
    SettingsStatus settings = settings_status_ ? settings_status_() : SettingsStatus();
    out.certificate_expiry = settings.certificate_expiry;
    for (std::string& why : settings.warnings) out.warnings.push_back(std::move(why));
    return out;
  }

  Startup startup_;
  Configuration configuration_;
  std::string software_;
  std::function<void(const Error&)> ended_;
  std::function<SettingsStatus()> settings_status_;
  access::ReadAccess read_access_;
  boost::asio::io_context context_{1};
  boost::asio::thread_pool workers_;  // runs on `worker_threads_`, which have a lowered priority
  std::vector<std::thread> worker_threads_;
  boost::asio::thread_pool journal_thread_{1};
  boost::asio::thread_pool store_thread_{1};
  SnapshotThread snapshot_thread_;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_;
  mutable std::mutex mutex_;
  std::shared_ptr<const storage::Snapshot> snapshot_;
  std::optional<Error> halt_error_;  // guarded by mutex_, like snapshot_
  std::mutex readiness_mutex_;
  std::function<void(bool)> readiness_callback_;
  std::optional<bool> reported_ready_;
  Timer readiness_timer_{context_};
  std::uint64_t readiness_ticks_{};         // the number of readiness checks so far; core thread only
  std::vector<std::string> warned_;         // the warnings at the last readiness check
  std::vector<std::string> disk_warnings_;  // core thread only
  std::map<std::uint64_t, std::function<void()>> listeners_;
  std::uint64_t listener_{};
  std::unique_ptr<TableWriter> tables_;           // its thread reads `snapshot_`, so it must be destroyed first
  std::unique_ptr<OpenedTables> opened_tables_;   // so do its threads
  std::unique_ptr<private_data::Keeper> keeper_;  // and this one's
  std::unique_ptr<private_data::ActivityRecorder> activity_;  // and this one's
  std::unique_ptr<mail::Mailer> mailer_;                      // and this one's
  documents::DocumentService documents_{configuration_.data_dir / "documents", configuration_.documents,
                                        [this] { return snapshot(); }};
  std::unique_ptr<Engine> engine_;
  FairQueue<std::function<void()>> calls_{[this](auto work) { boost::asio::post(context_, std::move(work)); },
                                          [](std::size_t, auto& call) {
                                            call();
                                            return true;
                                          },
                                          kQueuedCallsMax};
  std::unique_ptr<net::PeerNetwork> network_;
  ValidatorDiscovery validator_discovery_{
      startup_.genesis, startup_.key, net::software_with_rules(software_, ledger::newest_supported_rules_version()),
      [this](const EpochSets& epochs) {
        boost::asio::post(context_, [this, epochs] { core().on_validators_discovered(epochs); });
      }};
  std::thread thread_;
};

}  // namespace

Result<std::unique_ptr<Node>> Node::start(const Configuration& configuration, const std::string& software,
                                          std::function<void(const Error&)> ended,
                                          std::function<SettingsStatus()> settings_status) {
  TRY_ASSIGN(auto startup, prepare(configuration, wall_now_ms()));
  auto node = std::make_unique<RunningNode>(std::move(startup), configuration, software, std::move(ended),
                                            std::move(settings_status));
  TRY(node->run());
  return std::unique_ptr<Node>(std::move(node));
}

}  // namespace kimberlite::runtime
