#include "cli/audit/replay.h"

#include <algorithm>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/rules.h"
#include "node/ledger/values/booked_values.h"
#include "proto/base/assert.h"
#include "proto/messages/schema.h"

namespace kimberlite::cli {

namespace {

constexpr std::string_view kCertificatePrefix = "certificate/";
constexpr std::string_view kProvenTotalPrefix = "proven-total/";
constexpr std::string_view kAuditedCorrectionPrefix = "correction/";
/// Number of records per commit when loading a resume file.
constexpr std::size_t kLoadBatchRecords = 4'096;

std::string leaf_name(std::uint64_t index) {
  return "leaf " + std::to_string(index);
}

/// Builds a finding about a block record. `index` is the record's actual log index, which its header may misstate.
Finding block_finding(std::uint64_t index, const BlockHeader& header, std::string_view field,
                      const std::string& expected, const std::string& found, const std::string& cause) {
  return {.reason = Reason::LOG_INCONSISTENT,
          .link = "block record",
          .place = leaf_name(index) + ", block " + std::to_string(header.height.value) + " " + std::string(field),
          .expected = expected,
          .found = found,
          .cause = cause};
}

}  // namespace

Replay::Replay(const GenesisDocument& genesis, AuditSink* sink)
    : genesis_(genesis), sink_(sink), last_digest_(genesis.chain_id) {
  state_.apply(ledger::genesis_state(genesis));
  voters_ = ledger::voting_set(state_);
}

Result<std::optional<Finding>> Replay::feed(const OpenedLeaf& leaf, const CompactRange& before) {
  if (stopped_) return std::nullopt;
  auto finding = validate_leaf(leaf, before);
  if (finding) {
    // A wrong state root in an earlier block takes precedence over this leaf's finding.
    auto earlier = check_state_roots(*finding ? 0 : kUnverifiedBlocksMax);
    if (!earlier || *earlier) finding = std::move(earlier);
  }
  stopped_ = !finding || finding->has_value();
  return finding;
}

Result<std::optional<Finding>> Replay::validate_leaf(const OpenedLeaf& leaf, const CompactRange& before) {
  if (leaf.envelope) return process_envelope(*leaf.envelope, before.size().value);
  if (leaf.well_formed) return process_block(leaf, before);
  return Finding{.reason = leaf.well_formed.error().reason,
                 .link = "entry bundle",
                 .place = leaf_name(before.size().value),
                 .expected = "an accepted envelope or a block record",
                 .found = leaf.well_formed.error().without_remedy(),
                 .cause = "the leaf was altered, or the validators that signed the checkpoint are dishonest"};
}

Result<std::optional<Finding>> Replay::check_state_roots(std::size_t unverified_max) {
  while (unverified_.size() > unverified_max) {
    UnverifiedBlock first = std::move(unverified_.front());
    unverified_.pop_front();
    TRY_ASSIGN(const auto root, state_.end_commit());
    const BlockHeader& header = first.header;
    if (root == header.state_root) {
      if (sink_ != nullptr) sink_->add_block(std::move(first.block));
      continue;
    }
    auto finding = block_finding(header.record_index().value, header, "state_root", root.hex(), header.state_root.hex(),
                                 "the validators that signed the checkpoint computed a different state, or this "
                                 "release implements different rules");
    finding.reason = Reason::STATE_ROOT_DIFFERS;
    last_ = std::move(first.last);
    voters_.epoch = first.epoch;
    envelopes_ = first.envelopes;
    blocks_ = header.height.value - 1;
    unverified_.clear();
    return finding;
  }
  return std::nullopt;
}

Result<std::optional<Finding>> Replay::finish() {
  auto finding = check_state_roots(0);
  if (stopped_ || !finding || *finding || pending_.empty()) return finding;
  return Finding{.reason = Reason::LOG_INCONSISTENT,
                 .link = "block record",
                 .place = "end of the log",
                 .expected = "a block record after the last envelope",
                 .found = std::to_string(pending_.size()) + " envelopes after the last block record",
                 .cause = "the validators signed a checkpoint that ends in the middle of a block"};
}

Result<std::optional<Finding>> Replay::process_envelope(const Result<EnvelopePtr>& opened, std::uint64_t index) {
  const auto finding = [&](Reason reason, std::string expected, std::string found, std::string cause) {
    return Finding{.reason = reason,
                   .link = "envelope",
                   .place = leaf_name(index),
                   .expected = std::move(expected),
                   .found = std::move(found),
                   .cause = std::move(cause)};
  };
  if (!opened) {
    const bool network = opened.error().reason == Reason::WRONG_NETWORK;
    return finding(
        opened.error().reason,
        network ? "chain id " + genesis_.chain_id.hex() : "a well-formed envelope with a valid signature",
        opened.error().without_remedy(),
        network ? "this log belongs to another network, or the genesis document was altered, if only in its line ends"
                : "the validators that signed the checkpoint accepted an invalid envelope");
  }
  TRY_ASSIGN(const auto is_new, ids_.add((*opened)->id()));
  if (!is_new) {
    return finding(Reason::ENVELOPE_REPLAYED, "an envelope id that is not already in the log", (*opened)->id().hex(),
                   "the validators that signed the checkpoint accepted an envelope twice");
  }
  pending_.push_back({index, *opened});
  ++envelopes_;
  return std::nullopt;
}

Result<std::optional<Finding>> Replay::process_block(const OpenedLeaf& leaf, const CompactRange& before) {
  const auto header = decode_block_leaf(leaf.bytes);
  if (!header) {
    return Finding{.reason = header.error().reason,
                   .link = "block record",
                   .place = leaf_name(before.size().value),
                   .expected = "a well-formed block record",
                   .found = header.error().without_remedy(),
                   .cause = "a dishonest or faulty validator proposed a malformed block record"};
  }
  if (auto finding = check_header(*header, before)) return finding;
  if (auto finding = execute(*header)) return finding;
  last_leaf_ = leaf.bytes;
  last_ = *header;
  last_digest_ = leaf.hash;
  ++blocks_;
  return std::nullopt;
}

std::optional<Finding> Replay::check_header(const BlockHeader& header, const CompactRange& before) const {
  const std::string dishonest =
      "more than a third of the validators are dishonest, or the log was written by other software";
  const auto differ = [&](std::string_view field, const std::string& expected, const std::string& found,
                          const std::string& cause) -> std::optional<Finding> {
    return expected == found ? std::nullopt
                             : std::optional(block_finding(before.size().value, header, field, expected, found, cause));
  };
  const auto number = [](std::uint64_t value) { return std::to_string(value); };
  const std::uint64_t count = pending_.size();
  const auto checks = {
      differ("chain_id", genesis_.chain_id.hex(), header.chain_id.hex(),
             "this log belongs to another network, or the genesis document was altered"),
      differ("height", number(blocks_ + 1), number(header.height.value), dishonest),
      differ("parent", last_digest_.hex(), header.parent.hex(), dishonest),
      differ("first_index", number(before.size().value - count), number(header.first_index.value), dishonest),
      differ("count", number(count), number(header.count), dishonest),
      differ("events_root", before.root().hex(), header.events_root.hex(), dishonest),
      differ("epoch", number(voters_.epoch.value), number(header.epoch.value), dishonest),
      differ("validators", voters_.validators.digest().hex(), header.validators.hex(),
             "the block record names a validator set that does not follow from the preceding log"),
  };
  for (const auto& check : checks)
    if (check) return check;
  const TimeMs earliest{last_ ? last_->time_ms.value + 1 : 0};
  if (header.time_ms < earliest) {
    return block_finding(before.size().value, header, "time_ms", "at least " + std::to_string(earliest.value),
                         std::to_string(header.time_ms.value), "the block time did not increase, so " + dishonest);
  }
  if (last_ && header.epoch == last_->epoch && header.view <= last_->view) {
    return block_finding(before.size().value, header, "view", "above " + number(last_->view.value),
                         number(header.view.value), dishonest);
  }
  const auto& validators = voters_.validators.all();
  if (std::none_of(validators.begin(), validators.end(),
                   [&](const Validator& v) { return v.participant == header.proposer; })) {
    return block_finding(before.size().value, header, "proposer", "a participant that runs a validator",
                         header.proposer, dishonest);
  }
  return std::nullopt;
}

std::optional<Finding> Replay::execute(const BlockHeader& header) {
  tables::TableBlock block{header.height, header.time_ms, header.first_index, {}, {}};
  for (const auto& [index, envelope] : pending_) {
    const auto applied = ledger::apply_envelope(state_, {header.time_ms, header.epoch, header.is_recovery}, *envelope);
    if (!applied) {
      const auto& refusal = applied.error();
      return Finding{.reason = refusal.reason,
                     .link = "rule",
                     .place = leaf_name(index) + ", envelope " + envelope->id().hex() + " " + refusal.field,
                     .expected = "an envelope that the ledger rules accept",
                     .found = std::string(reason_name(refusal.reason)) + ": " + refusal.message.text(),
                     .cause =
                         "the validators that signed the checkpoint broke the ledger rules, or this release implements "
                         "different rules"};
    }
    state_.apply(applied->changes);
    if (sink_ != nullptr) block.envelopes.push_back(envelope);
  }
  pending_.clear();
  state_.begin_commit(header.state_root);
  unverified_.push_back({header, last_, voters_.epoch, envelopes_, std::move(block)});
  const auto set = ledger::voting_set(state_);
  const Digest next = set.epoch == voters_.epoch ? Digest{} : set.validators.digest();
  if (next != header.next_validators) {
    return block_finding(header.record_index().value, header, "next_validators", next.hex(),
                         header.next_validators.hex(),
                         "the validators that signed the checkpoint chose a next validator set that does not follow "
                         "from the preceding events");
  }
  voters_ = set;
  return std::nullopt;
}

void Replay::save(ResumeFileWriter& resume_file) const {
  resume_file.put(last_leaf_);
  resume_file.put(ids_.count());
  ids_.for_each([&resume_file](const Digest& id) { resume_file.put(id.view()); });
  state_.committed().for_each([&resume_file](std::string_view key, std::string_view value) {
    resume_file.put(key);
    resume_file.put(value);
  });
  resume_file.put("");
}

Result<void> Replay::load(std::string last_leaf, ResumeFileReader& resume_file) {
  for (std::uint64_t more = resume_file.read_number(); more > 0; --more) {
    const auto id = Digest::from_bytes(resume_file.read_string());
    if (!id) return resume_file.finish();
    TRY(ids_.add(*id));
  }
  StateChanges records;
  for (std::string key = resume_file.read_string(); !key.empty(); key = resume_file.read_string()) {
    records.emplace(std::move(key), resume_file.read_string());
    if (records.size() < kLoadBatchRecords) continue;
    state_.apply(records);
    TRY(state_.commit());
    records.clear();
  }
  state_.apply(records);
  TRY(state_.commit());
  TRY(resume_file.finish());
  const auto header = decode_block_leaf(last_leaf);
  if (!header || header->state_root != state_.root())
    return fail(Reason::STATE_ROOT_DIFFERS, "state_root",
                "the records that an earlier audit saved in the --keep file do not match the state root (the hash of "
                "all records) of the last audited block",
                "Audit the whole log again with a new --keep file.");
  last_leaf_ = std::move(last_leaf);
  last_digest_ = leaf_hash(last_leaf_);
  last_ = *header;
  blocks_ = header->height.value;
  envelopes_ = ids_.count();
  voters_ = ledger::voting_set(state_);
  return {};
}

CertificateCounts Replay::certificates() const {
  CertificateCounts counts;
  std::map<v1::CertificateState, std::uint64_t> by_state;
  UncheckedEntryCounter unchecked;
  state_.committed().for_each([&](std::string_view key, std::string_view value) {
    if (key.starts_with(kProvenTotalPrefix)) ++counts.proven.totals;
    if (v1::ProvenTotalRecord total;
        key.starts_with(kProvenTotalPrefix) && total.ParseFromArray(value.data(), static_cast<int>(value.size())))
      unchecked.add(total);
    if (v1::CorrectionRecord correction; key.starts_with(kAuditedCorrectionPrefix) &&
                                         correction.ParseFromArray(value.data(), static_cast<int>(value.size())))
      unchecked.add(ledger::booked_values(correction));
    if (!key.starts_with(kCertificatePrefix)) return;
    v1::CertificateRecord record;
    KIMBERLITE_ASSERT(record.ParseFromArray(value.data(), static_cast<int>(value.size())),
                      "every record that the ledger rules write can be parsed");
    ++by_state[record.state()];
    counts.recorded.add(record);
    unchecked.add(ledger::booked_values(record));
  });
  counts.proven.unchecked_entries = unchecked.count();
  for (const auto& [state, count] : by_state)
    counts.by_state[value_name(*v1::CertificateState_descriptor()->FindValueByNumber(state))] = count;
  return counts;
}

}  // namespace kimberlite::cli
