#include "node/runtime/peers/checkpoints.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <tuple>
#include <utility>

#include "proto/log/cosignatures.h"

namespace kimberlite::runtime {

Checkpoints::Checkpoints(std::string origin, CheckpointSigners signers, std::string stored, Published published,
                         Contradicted contradicted)
    : origin_(std::move(origin)),
      published_(std::move(published)),
      contradicted_(std::move(contradicted)),
      signers_(std::move(signers)) {
  for (const ValidatorSet* set : {&signers_.now, &signers_.before}) {
    const auto verified = verify_checkpoint(stored, origin_, *set, set->weak_quorum_size());
    if (!verified || &signers_.of(verified->checkpoint.size) != set) continue;
    // A note that was restored from a mirror may have outside signatures, which would make every proof invalid.
    const ValidatorLines lines = validator_lines(*parse_note(stored), *set);
    const std::string plain = format_note({verified->checkpoint.text(), lines.as_log});
    stored = plain + format_signatures(lines.as_witness);
    note_ = {plain, verified->checkpoint.size, lines.as_log.size(), std::move(stored), lines.as_witness.size()};
    if (note_.signatures == set->size()) complete_ = note_;
    return;
  }
}

void Checkpoints::begin_epoch(CheckpointSigners signers) {
  std::vector<std::function<void()>> calls;
  {
    const std::lock_guard lock(mutex_);
    signers_ = std::move(signers);
    // Drop the votes of validators that are in neither the new set nor the previous one.
    std::erase_if(votes_by_signer_, [this](const auto& votes) {
      if (is_known_signer(votes.first)) return false;
      for (const CheckpointVote& vote : votes.second) forget(vote);
      return true;
    });
    std::erase_if(unknown_key_votes_, [this](const auto& early) {
      if (!is_known_signer(early.second.key)) return false;
      record_vote(early.second);
      return true;
    });
    // Go from the longest prefix to the shortest, so that only the longest one with a quorum is published.
    for (auto own = local_roots_.rbegin(); own != local_roots_.rend() && own->first >= note_.size; ++own) {
      auto callbacks = publish_if_ready(own->first);
      std::ranges::move(callbacks, std::back_inserter(calls));
    }
  }
  for (const auto& call : calls) call();
}

void Checkpoints::add_local_root(LogSize size, const Digest& root) {
  std::vector<std::function<void()>> calls;
  {
    const std::lock_guard lock(mutex_);
    remember(size, root);
    calls = publish_if_ready(size);
  }
  for (const auto& call : calls) call();
}

void Checkpoints::remember(LogSize size, const Digest& root) {
  local_roots_[size] = root;
  if (local_roots_.size() > kCheckpointVotesPerSignerMax) local_roots_.erase(local_roots_.begin());
}

CheckpointVote Checkpoints::sign(LogSize size, const Digest& root, const SecretKey& key) {
  constexpr std::int64_t kSecondMs = 1'000;
  const Checkpoint checkpoint{origin_, size, root};
  const auto time_s = static_cast<std::uint64_t>(std::max<std::int64_t>(wall_now_ms().value, 0) / kSecondMs);
  const CheckpointVote vote{size, root, key.public_key(), sign_checkpoint(checkpoint, key),
                            cosign_note(checkpoint.text(), time_s, key)};
  std::vector<std::function<void()>> calls;
  {
    const std::lock_guard lock(mutex_);
    remember(size, root);
    if (!own_newest_ || own_newest_->size < size) own_newest_ = vote;
    record_vote(vote);
    calls = publish_if_ready(size);
  }
  for (const auto& call : calls) call();
  return vote;
}

Result<void> Checkpoints::add(std::size_t peer, const CheckpointVote& vote) {
  const Checkpoint checkpoint{origin_, vote.size, vote.root};
  if (!verify_checkpoint_signature(checkpoint, vote.key, vote.signature))
    return fail(Reason::BAD_SIGNATURE, "signature", "the checkpoint's signature is invalid",
                "The peer is faulty or runs an incompatible release.");
  if (!verify_cosignature(checkpoint.text(), vote.key, vote.cosignature))
    return fail(Reason::BAD_SIGNATURE, "cosignature", "the checkpoint's cosignature is invalid",
                "The peer is faulty or runs an incompatible release.");
  std::vector<std::function<void()>> calls;
  {
    const std::lock_guard lock(mutex_);
    if (!is_known_signer(vote.key)) {
      unknown_key_votes_.insert_or_assign(peer, vote);
      return {};
    }
    // Record even a vote for a wrong root: together with a later correct vote, it is evidence of equivocation.
    record_vote(vote);
    if (const auto own = local_roots_.find(vote.size); own != local_roots_.end() && own->second != vote.root) {
      return fail(Reason::LOG_INCONSISTENT, "root",
                  "at log size " + std::to_string(vote.size.value) + ", this node's log root is " + own->second.hex() +
                      ", but the peer's checkpoint has " + vote.root.hex());
    }
    calls = publish_if_ready(vote.size);
  }
  for (const auto& call : calls) call();
  return {};
}

void Checkpoints::record_vote(const CheckpointVote& vote) {
  auto& votes = votes_by_signer_[vote.key];
  if (std::ranges::none_of(votes, [&](const auto& one) { return one.size == vote.size && one.root == vote.root; })) {
    detect_contradiction(vote, votes);
    votes.push_back(vote);
  }
  if (vote.size >= complete_.size)
    collected_[vote.size][vote.root].try_emplace(vote.key, Signatures{vote.signature, vote.cosignature});
  if (votes.size() <= kCheckpointVotesPerSignerMax) return;
  forget(votes.front());
  votes.pop_front();
}

// Reports a contradiction if the signer already voted for this size. The caller skips duplicate votes, so each
// conflicting root is reported once.
void Checkpoints::detect_contradiction(const CheckpointVote& vote, const std::deque<CheckpointVote>& votes) const {
  const auto other = std::ranges::find(votes, vote.size, &CheckpointVote::size);
  if (other == votes.end()) return;
  const auto [first, second] = std::minmax(*other, vote, [](const auto& a, const auto& b) { return a.root < b.root; });
  for (const ValidatorSet* set : {&signers_.now, &signers_.before})
    if (const auto place = set->index_of(vote.key)) return contradicted_({(*set)[*place], first, second});
}

void Checkpoints::forget(const CheckpointVote& vote) {
  const auto of_size = collected_.find(vote.size);
  if (of_size == collected_.end()) return;  // the size has been published and pruned
  const auto of_root = of_size->second.find(vote.root);
  if (of_root == of_size->second.end()) return;
  of_root->second.erase(vote.key);
  if (of_root->second.empty()) of_size->second.erase(of_root);
  if (of_size->second.empty()) collected_.erase(of_size);
}

// Formats a checkpoint note. It includes only signatures from the validator set that signs logs of this size, in that
// set's order.
Checkpoints::Note Checkpoints::write_note(LogSize size, const Digest& root, const Signers& signers) const {
  std::vector<KeyAndSignature> signatures;
  std::vector<NoteSignature> cosignatures;
  for (const Validator& validator : signers_.of(size).all()) {
    const auto found = signers.find(validator.key);
    if (found == signers.end()) continue;
    const auto& [signature, cosignature] = found->second;
    signatures.push_back({validator.key, signature});
    cosignatures.push_back(cosignature_line(cosigner_key(validator, origin_), cosignature));
  }
  const std::size_t lines_left = kClientNoteLinesMax - std::min(kClientNoteLinesMax, signatures.size());
  if (cosignatures.size() > lines_left) cosignatures.resize(lines_left);
  std::string bytes = format_checkpoint({origin_, size, root}, signatures);
  std::string cosigned = bytes + format_signatures(cosignatures);
  return {std::move(bytes), size, signatures.size(), std::move(cosigned), cosignatures.size()};
}

// Publishes the log prefix of this size if all of the following hold:
// - it is in the local log;
// - a quorum signed it;
// - it is longer than the published prefix, or is the same prefix with more signatures.
//
// Only this size is examined, so signatures on bogus sizes cause no extra work. Returns the waiters' callbacks, which
// the caller must run after releasing the lock.
std::vector<std::function<void()>> Checkpoints::publish_if_ready(LogSize size) {
  const auto own = local_roots_.find(size);
  const auto of_size = collected_.find(size);
  if (own == local_roots_.end() || of_size == collected_.end()) return {};
  const auto of_root = of_size->second.find(own->second);
  if (of_root == of_size->second.end()) return {};
  const ValidatorSet& voters = signers_.of(size);
  const auto signers = static_cast<std::size_t>(std::ranges::count_if(
      voters.all(), [&](const Validator& validator) { return of_root->second.contains(validator.key); }));
  const bool complete = signers == voters.size();
  if (signers < checkpoint_quorum(voters.size()) || (size < note_.size && !complete)) return {};

  Note note = write_note(size, own->second, of_root->second);
  const auto rank = [](const Note& one) { return std::tuple(one.size, one.signatures, one.cosignatures); };
  const bool newest = note_.bytes.empty() || rank(note) > rank(note_);
  if (complete_.size == note_.size || complete) complete_until_ = NodeClock::now();
  if (complete && (complete_.bytes.empty() || rank(note) > rank(complete_))) {
    complete_ = note;
    collected_.erase(collected_.begin(), of_size);
  }
  if (!newest) return {};
  note_ = std::move(note);
  published_(note_.cosigned, complete);
  std::vector<std::function<void()>> calls;
  for (auto waiter = waiters_.begin(); waiter != waiters_.end() && waiter->first <= note_.size;) {
    calls.emplace_back([ready = std::move(waiter->second), note = note_] { ready(note); });
    waiter = waiters_.erase(waiter);
  }
  return calls;
}

Checkpoints::Note Checkpoints::newest() const {
  const std::lock_guard lock(mutex_);
  return note_;
}

Checkpoints::Served Checkpoints::served(NodeClock::time_point now) {
  const std::lock_guard lock(mutex_);
  const bool recent = now - complete_until_ < std::chrono::milliseconds(kCompletePreferredMs);
  const bool older =
      !complete_.bytes.empty() && complete_.size < note_.size && complete_.size >= served_size_ && recent;
  const Note& note = older ? complete_ : note_;
  served_size_ = note.size;
  return {note, signers_.of(note.size)};
}

std::optional<CheckpointVote> Checkpoints::own_newest() const {
  const std::lock_guard lock(mutex_);
  return own_newest_;
}

bool Checkpoints::when_covered(LogSize size, std::function<void(const Note&)> ready) {
  Note note;
  {
    const std::lock_guard lock(mutex_);
    if (note_.bytes.empty() || note_.size < size) {
      if (closed_ || waiters_.size() >= kCheckpointWaitersMax) return false;
      waiters_.emplace(size, std::move(ready));
      return true;
    }
    note = note_;
  }
  ready(note);
  return true;
}

void Checkpoints::close() {
  std::multimap<LogSize, std::function<void(const Note&)>> waiters;
  {
    const std::lock_guard lock(mutex_);
    closed_ = true;
    waiters.swap(waiters_);
  }
  for (const auto& [size, ready] : waiters) ready(Note{});
}

}  // namespace kimberlite::runtime
