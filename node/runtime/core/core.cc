#include "node/runtime/core/core.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "node/ledger/voting_set.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {
namespace {

// Returns how long the node waits for envelopes that are probably on their way, before it asks another peer for them.
std::int64_t envelope_wait_ms(std::int64_t delta_ms) {
  return delta_ms / 4;
}

}  // namespace

Core::Core(Parts parts)
    : parts_(std::move(parts)),
      signer_(parts_.genesis.chain_id, parts_.key),
      execution_(parts_.genesis.chain_id, parts_.genesis.validators.digest(), parts_.store.snapshot(),
                 parts_.undecided_blocks_max),
      membership_(
          parts_.key.public_key(), parts_.addresses, parts_.known_keys, ledger::voting_set(execution_.final_state()),
          validators_of(parts_.genesis, execution_.final_state(), Epoch{execution_.final_voters().epoch.value - 1})),
      pool_(parts_.pool_envelopes_max),
      store_writer_(parts_.store, parts_.store_thread, parts_.context),
      checkpoint_saver_(parts_.context, [this](std::string note) { store_writer_.put_checkpoint(std::move(note)); }),
      evidence_(parts_.store, store_writer_),
      conflicts_({.genesis = parts_.genesis,
                  .execution = execution_,
                  .store = parts_.store,
                  .keep = parts_.keep_conflict,
                  .halt = [this] { halt(); }}),
      gossip_({.connections = connections_,
               .membership = membership_,
               .pool = pool_,
               .context = parts_.context,
               .delta_ms = parts_.delta_ms,
               .votes = [this] { return self().has_value(); },
               .released = [this] { on_more_work(); }}),
      offers_({.connections = connections_,
               .context = parts_.context,
               .wait_ms = envelope_wait_ms(parts_.delta_ms),
               .is_known = [this](const Digest& id) { return pool_.find(id) || execution_.final_location(id); }}),
      intake_({.gossip = gossip_,
               .execution = execution_,
               .pool = pool_,
               .metrics = parts_.metrics,
               .context = parts_.context,
               .submissions_max = parts_.submissions_max,
               .too_early = [this](const OpenedEnvelope& envelope) { return refuse_early_envelope(envelope); },
               .why_not_ready = [this] { return status().why; },
               .pool_changed = [this] { update_work(); },
               .more_work = [this] { on_more_work(); }}),
      eligibility_({.genesis = parts_.genesis,
                    .key = parts_.key,
                    .execution = execution_,
                    .membership = membership_,
                    .intake = intake_,
                    .writer = store_writer_,
                    .context = parts_.context,
                    .ineligible_reason = parts_.follower_reason,
                    .catching_up = [this] { return catch_up_->active(); },
                    .storing = [this] { return commits_.queued_height() > execution_.final_state().tip().height; },
                    .granted = [this] { start_voting(); },
                    .revoked = [this] { announce_voting_status(); }}),
      bodies_({.chain_id = parts_.genesis.chain_id,
               .store = parts_.store,
               .writer = store_writer_,
               .execution = execution_,
               .pool = pool_}),
      request_handler_({.connections = connections_,
                        .execution = execution_,
                        .store = parts_.store,
                        .snapshots = parts_.snapshots,
                        .context = parts_.context,
                        .workers = parts_.workers,
                        .bodies = bodies_}),
      body_fetch_({.connections = connections_,
                   .membership = membership_,
                   .execution = execution_,
                   .bodies = bodies_,
                   .pool = pool_,
                   .metrics = parts_.metrics,
                   .executed = [this](const ExecutedPtr& block) { block_executed(block); },
                   .punish = [this](std::size_t peer, const Error& why) { punish(peer, why); },
                   .parent_if_complete = [this](const Digest& block) { return proposals_.parent_if_complete(block); }},
                  parts_.context),
      proposals_({.membership = membership_,
                  .eligibility = eligibility_,
                  .connections = connections_,
                  .execution = execution_,
                  .bodies = bodies_,
                  .pool = pool_,
                  .intake = intake_,
                  .metrics = parts_.metrics,
                  .context = parts_.context,
                  .delta_ms = parts_.delta_ms,
                  .gossip_wait_ms = envelope_wait_ms(parts_.delta_ms),
                  .undecided_bytes_max = parts_.undecided_bytes_max,
                  .executed = [this](const ExecutedPtr& block) { block_executed(block); },
                  .respond = [this](consensus::Input input) { step(std::move(input)); },
                  .build_now =
                      [this](const consensus::BuildRequest& request) {
                        if (!stopping_) build(request);
                      },
                  .retry_all =
                      [this] {
                        if (!stopping_) retry_waiting();
                      }}),
      commits_({.writer = store_writer_,
                .snapshots = parts_.snapshots,
                .membership = membership_,
                .context = parts_.context,
                .workers = parts_.workers,
                .committed = [this](const auto& blocks, const auto& state) { on_committed(blocks, state); }},
               execution_.final_state().tip().height),
      epochs_(
          {.execution = execution_,
           .membership = membership_,
           .connections = connections_,
           .checkpoints = parts_.checkpoints,
           .metrics = parts_.metrics,
           .context = parts_.context,
           .delta_ms = parts_.delta_ms,
           .start_consensus = [this] { start_epoch_consensus(); },
           .final_view = [this] { return replica_->final_view(); },
           .replay_frame = parts_.replay_frame,
           .send_certificate = [this](std::size_t peer,
                                      const auto& certificate) { send_certificate(peer, certificate); },
           .check_for_fork = [this](std::size_t peer, const auto& frame) { examine_past_certificate(peer, frame); }}),
      wake_timer_(parts_.context),
      heartbeat_timer_(parts_.context),
      idle_checkpoint_timer_(parts_.context),
      offline_report_timer_(parts_.context),
      last_progress_(NodeClock::now()),
      started_at_(last_progress_) {
  CatchUp::Parts callbacks;
  callbacks.request_block = [this](const consensus::QuorumCertificate& finalization, std::size_t attempt) {
    body_fetch_.request_finalized_block(finalization, attempt);
  };
  callbacks.request_range = [this](std::size_t peer, LogIndex first, std::uint64_t count, LogSize target) {
    request_range(peer, first, count, target);
  };
  callbacks.punish = [this](std::size_t peer, const Error& why) { punish(peer, why); };
  callbacks.commit =
      [this](std::vector<ExecutedPtr> blocks, const std::optional<consensus::QuorumCertificate>& finalization,
             std::function<void()> done) { commits_.commit(std::move(blocks), finalization, std::move(done)); };
  callbacks.caught_up = [this](const consensus::BlockRef& block, const consensus::QuorumCertificate& finalization) {
    // Notify the replica only if the finalization belongs to the current epoch. The next epoch may have begun during
    // the catch-up, and view numbers restart there. Never pass the replica a disaster recovery certificate: it would
    // mistake the root key signatures for votes.
    if (finalization.epoch == membership_.epoch() && finalization.recovery_proof.empty())
      step(consensus::CaughtUp{block, finalization});
    if (self() && finalization.recovery_proof.empty()) notify_followers(finalization);
    begin_next_epoch();
    eligibility_.reevaluate();
    // Checkpoint signatures are not sent during a catch-up. Send the newest one now, because that checkpoint may still
    // lack a quorum.
    if (const auto vote = parts_.checkpoints.own_newest(); vote && self()) send_checkpoint(*vote, std::nullopt);
  };
  callbacks.diverged = [this](const auto& recovery) { conflicts_.record_divergence(recovery); };
  callbacks.connected_peers = [this] {
    return std::vector<std::size_t>(connections_.peers().begin(), connections_.peers().end());
  };
  catch_up_ = std::make_unique<CatchUp>(parts_.genesis.chain_id, execution_, parts_.context, parts_.workers,
                                        parts_.verify_threads, std::move(callbacks));
  scan_for_recoveries();
  // Restore the disaster recovery conflicts during construction. One of them may halt the node, which must happen
  // before any query is served.
  conflicts_.restore(parts_.recovery_conflicts);
}

Core::~Core() = default;

void Core::start(net::PeerNetwork& network) {
  connections_.open(network);
  epochs_.start();
  bodies_.recover();  // must finish before the replica sends anything
  std::vector<consensus::JournalRecord> journal;
  if (parts_.journal) {
    for (const auto& entry : parts_.journal->recovered()) {
      auto decoded = decode_record(entry.sequence, entry.payload);
      KIMBERLITE_ASSERT(decoded, "a journal record with a valid checksum can be decoded");
      journal.push_back(*std::move(decoded));
    }
    eligibility_.recover(journal);
    journal_.emplace(std::move(parts_.journal), parts_.journal_thread, parts_.context);
  }
  const auto& tip = execution_.final_state().tip();
  log_event(Level::kInfo, "started",
            {{"chain_id", parts_.genesis.chain_id.hex()},
             {"height", tip.height.value},
             {"epoch", membership_.epoch().value},
             {"role", self() ? "validator" : "follower"}});
  announce_voting_status();
  if (!self() && !is_halted())
    log_event(eligibility_.awaits_first_vote() ? Level::kInfo : Level::kError, "follower",
              {{"why", eligibility_.not_voting_reason()}});
  start_replica(std::move(journal));
  // Sign even an empty log, because log readers expect a checkpoint.
  parts_.checkpoints.sign(tip.log_size, tip.log_root, parts_.key);
  arm_heartbeat();
  update_work();
  eligibility_.reevaluate();
}

// Creates and starts the replica from the stored state: the final block, the undecided bodies and the certificates.
void Core::start_replica(std::vector<consensus::JournalRecord> journal) {
  consensus::Recovered recovered;
  recovered.final_block = final_block();
  if (auto finalization = decode_certificate(parts_.store.finalization());
      finalization && finalization->block == recovered.final_block.digest &&
      finalization->epoch == membership_.epoch()) {
    recovered.finalization = *std::move(finalization);
  }
  recovered.bodies = bodies_.blocks();
  recovered.journal = std::move(journal);
  for (const std::string& bytes : parts_.store.kept_certificates()) {
    auto kept = decode_certificate(bytes);
    KIMBERLITE_ASSERT(kept, "a stored quorum certificate can be decoded");
    if (kept->epoch == membership_.epoch()) recovered.certificates.push_back(*std::move(kept));
  }
  replica_.emplace(consensus_config(), std::move(recovered));
  if (is_halted()) return;
  perform_initial_actions(replica_->start(steady_now_ms()));
  if (work_signalled_) step(consensus::WorkChanged{true});
}

void Core::start_voting() {
  announce_voting_status();
  proposals_.clear();
  body_fetch_.clear();
  start_replica({});
  for (const std::size_t peer : connections_.peers()) send_initial_state(peer);
  // The previous replica may have known a finalization whose block had not arrived yet.
  epochs_.request_finalizations();
  report_offline_validators();
}

void Core::drain() {
  intake_.drain();
}

void Core::submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback) {
  if (is_halted()) return callback(refusal_for(halt_error()));
  intake_.submit(std::move(envelope), deadline, std::move(callback));
}

void Core::find(const Digest& id, const SubmitCallback& callback) {
  if (is_halted()) return callback(refusal_for(halt_error()));
  intake_.find(id, callback);
}

void Core::store_checkpoint(const std::string& note, bool is_complete) {
  checkpoint_saver_.update(note, is_complete || stopping_);
}

void Core::stop() {
  drain();
  stopping_ = true;
  wake_timer_.cancel();
  heartbeat_timer_.cancel();
  intake_.stop();
  gossip_.stop();
  offers_.stop();
  body_fetch_.stop();
  epochs_.stop();
  idle_checkpoint_timer_.cancel();
  offline_report_timer_.cancel();
  checkpoint_saver_.flush();
  proposals_.stop();
  eligibility_.stop();
  catch_up_->stop();
}

void Core::step(consensus::Input input) {
  inputs_.emplace_back(membership_.epoch(), std::move(input));
  process_inputs();
}

// Feeds queued inputs to the replica. An input raised during a step waits until that step ends, so the core's
// containers never change while a caller iterates over them.
void Core::process_inputs() {
  if (std::exchange(stepping_, true)) return;
  while (!inputs_.empty() && !stopping_) {
    const auto [epoch, input] = std::move(inputs_.front());
    inputs_.pop_front();
    const bool is_late = epoch != membership_.epoch() && std::holds_alternative<consensus::Received>(input);
    if (!is_late && !is_halted()) perform(replica_->step(input, steady_now_ms()));
  }
  stepping_ = false;
}

void Core::perform_initial_actions(consensus::Actions actions) {
  const bool within_a_step = std::exchange(stepping_, true);
  perform(std::move(actions));
  stepping_ = within_a_step;
  process_inputs();
}

void Core::perform(consensus::Actions actions) {
  parts_.view_decided(replica_->final_view());
  wake_at(actions.wake_at);
  if (!actions.persist.empty() || !actions.send_after_persist.empty())
    persist(std::move(actions.persist), std::move(actions.send_after_persist));
  for (const auto& outgoing : actions.send) send(outgoing);
  evidence_.record(actions.evidence, membership_.validators());
  for (const auto& refusal : actions.refused) parts_.metrics.peer_message_refused(reason_name(refusal.reason));
  if (actions.rolled_back) eligibility_.revoke();
  if (actions.forward_pool_to) offer_pool(*actions.forward_pool_to);
  for (const auto& request : actions.fetch) fetch(request);
  if (actions.catch_up) catch_up_->start(*actions.catch_up);
  if (!actions.finalized.empty()) finalize(actions);
  // Store these certificates after the commit, because a commit deletes all certificates stored before it.
  if (!actions.keep.empty()) keep_certificates(actions.keep);
  for (const auto& request : actions.verify) proposals_.verify(request);
  if (actions.build) build(*actions.build);
}

// Writes votes to the journal, and sends `send_later` once they are durable. A notarize vote also waits for its block's
// body, which is synced in parallel.
void Core::persist(std::vector<consensus::JournalRecord> records, std::vector<consensus::Outgoing> send_later) {
  pending_.push_back({records.empty() ? 0 : records.back().sequence, 0, std::move(send_later)});
  PendingPersist& entry = pending_.back();
  const auto done = [this, &entry] {
    --entry.outstanding;
    release_persisted();
  };
  parts_.metrics.signatures_made(records.size());
  std::vector<storage::JournalEntry> entries;
  for (const auto& record : records) {
    eligibility_.record_vote(record);
    entries.push_back({record.sequence, encode_record(record)});
    if (record.vote.kind != consensus::VoteKind::kNotarize) continue;
    // Writing the body began when the block was executed, so only wait for that write. The block itself may have been
    // evicted from memory since.
    if (bodies_.await_write(record.vote.block, done)) ++entry.outstanding;
  }
  if (!entries.empty()) {
    KIMBERLITE_ASSERT(journal_, "a follower never votes");
    ++entry.outstanding;
    journal_->append(std::move(entries), done);
  }
  release_persisted();
}

// Sends the messages whose writes have completed, in step order, so that no message overtakes an earlier step's writes.
void Core::release_persisted() {
  while (!pending_.empty() && pending_.front().outstanding == 0) {
    const PendingPersist entry = std::move(pending_.front());
    pending_.pop_front();
    for (const auto& outgoing : entry.send) send(outgoing);
    if (entry.last_sequence > 0) step(consensus::Durable{entry.last_sequence});
  }
}

void Core::wake_at(std::optional<TimeMs> time) {
  if (time == wake_time_) return;
  wake_time_ = time;
  wake_timer_.cancel();
  if (!time) return;
  wake_timer_.expires_at(to_steady(*time));
  wake_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    wake_time_.reset();
    step(consensus::Tick{});
  });
}

// Notifies consensus when the node starts or stops having something to propose. Envelopes from peers are dry-run only
// until the first valid one is found, because under load nearly all of them are executed in a block anyway.
void Core::update_work() {
  std::uint64_t work_bytes = 0;
  while (!pool_.has_work()) {
    const auto unvalidated = pool_.next_unvalidated();
    if (!unvalidated) break;
    if (work_bytes > kDryRunWorkBytesMax || work_update_posted_) {
      update_work_later();
      break;
    }
    work_bytes += dry_run_envelope(*unvalidated);
  }
  const bool work = pool_.has_work() || heartbeat_due_;
  if (work && !work_signalled_) last_progress_ = NodeClock::now();
  if (work == work_signalled_) return;
  work_signalled_ = work;
  step(consensus::WorkChanged{work});
}

// Signals work again even if it was already signalled, so that a leader that found nothing to build tries again.
void Core::on_more_work() {
  update_work();
  if (work_signalled_) step(consensus::WorkChanged{true});
}

void Core::arm_heartbeat() {
  heartbeat_due_ = false;
  const std::int64_t due = execution_.final_state().tip().block_time_ms.value + parts_.heartbeat_ms;
  // After a disaster recovery, make a block immediately. Proofs need a signed checkpoint, and too few of the old
  // validators may be left to sign one for the recovery block itself.
  const bool just_recovered = newest_recovery_ && newest_recovery_->block == execution_.final_state().tip().block;
  const std::int64_t wait = just_recovered ? 0 : std::max<std::int64_t>(due - wall_now_ms().value, 0);
  // Before the first block, measure the heartbeat interval from now, because the genesis time can be years in the past.
  const bool begun = execution_.final_state().tip().height.value > 0;
  heartbeat_timer_.expires_after(std::chrono::milliseconds(begun ? wait : parts_.heartbeat_ms));
  heartbeat_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    heartbeat_due_ = true;
    update_work();
  });
}

// Posts update_work(), so that other tasks can run on the core thread before the dry runs continue.
void Core::update_work_later() {
  if (std::exchange(work_update_posted_, true)) return;
  boost::asio::post(parts_.context, [this] {
    work_update_posted_ = false;
    if (!stopping_) update_work();
  });
}

void Core::keep_certificates(const std::vector<consensus::QuorumCertificate>& certificates) {
  std::vector<std::string> encoded;
  for (const auto& certificate : certificates) encoded.push_back(encode_certificate(certificate));
  store_writer_.keep_certificates(std::move(encoded));
}

std::uint64_t Core::journal_syncs() const {
  return journal_ ? journal_->synced_writes() : 0;
}

}  // namespace kimberlite::runtime
