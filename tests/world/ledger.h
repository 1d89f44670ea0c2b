// An in-memory ledger for tests: a state, a clock, and envelopes that go directly to the rules without signature
// checks. The default genesis document, small_genesis(), has producers, traders, a monitored exporter (GH), an
// embargoed one (CI) and a future member (LR).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules.h"
#include "proto/base/civil_time.h"
#include "proto/base/types.h"
#include "proto/messages/envelope.h"
#include "proto/state/state_reader.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"

namespace kimberlite::test {

/// The state map, held in memory.
class MemoryState : public StateReader, public StateLister {
 public:
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
  [[nodiscard]] const StateLister* lister() const override { return this; }
  [[nodiscard]] std::optional<StateChanges> with_prefix(std::string_view prefix) const override;
  void apply(const StateChanges& changes);
  [[nodiscard]] const StateChanges& records() const { return records_; }

  /// Returns the record under `key`. Throws if it is missing or does not parse.
  template <typename Record>
  [[nodiscard]] Record record(const std::string& key) const {
    Record parsed;
    if (!parsed.ParseFromString(records_.at(key))) throw std::runtime_error("no such record: " + key);
    return parsed;
  }
  /// Returns the keys whose records differ from `before`, an earlier copy of records().
  [[nodiscard]] std::vector<std::string> changed_since(const StateChanges& before) const;
  [[nodiscard]] bool contains(std::string_view key) const { return records_.contains(key); }
  [[nodiscard]] v1::CertificateRecord certificate(const std::string& number) const;
  [[nodiscard]] v1::LotRecord lot(const std::string& id) const;
  /// Returns all certificates, ordered by number.
  [[nodiscard]] std::vector<v1::CertificateRecord> certificates() const;
  [[nodiscard]] std::vector<v1::LotRecord> lots() const;

  /// Writes a record directly, bypassing the rules. Tests use this to set up or to corrupt a state.
  void put(const std::string& key, const google::protobuf::Message& record);
  void put(const v1::CertificateRecord& certificate);
  void put(const v1::LotRecord& lot);

 private:
  StateChanges records_;
};

/// The result of submitting an envelope.
struct Outcome {
  std::optional<ledger::Refusal> refusal;
  std::uint64_t work_bytes{};  ///< The work that an accepted envelope cost, in bytes.
  [[nodiscard]] bool accepted() const { return !refusal; }
  /// Returns "accepted" or the reason code.
  [[nodiscard]] std::string verdict() const;
};

/// Returns the default genesis document. A test can change it before it constructs a World.
v1::Genesis small_genesis(std::uint32_t rules = 1);
/// Returns the chain id that all envelopes of a World carry.
Digest world_chain_id();

class World {
 public:
  /// Uses small_genesis() with rules version 1, and sets the time to noon on 2007-03-01.
  World();
  /// Uses the given genesis document, and starts at its genesis time.
  explicit World(const v1::Genesis& genesis);

  /// Applies the events as one envelope. The state changes only if the envelope is accepted.
  Outcome submit(const Signer& signer, const std::vector<v1::Event>& events);
  Outcome submit(const Signer& signer, const AnyEvent& source_event);
  /// Like submit(), but with an explicit `not_after_ms` for the envelope.
  Outcome submit_until(const Signer& signer, const std::vector<v1::Event>& events, std::int64_t not_after_ms);

  [[nodiscard]] MemoryState& state() { return state_; }
  [[nodiscard]] const MemoryState& state() const { return state_; }
  [[nodiscard]] TimeMs now() const { return ledger::ledger_time(state_, block_time_); }
  [[nodiscard]] std::int32_t today() const;
  /// Advances the block time.
  void advance_days(int days) { block_time_ = TimeMs{block_time_.value + days * kDayMs}; }
  void set_time(TimeMs time) { block_time_ = time; }
  /// Starts the next epoch, as if the block that changed the validator set had become final.
  void begin_next_epoch() { ++epoch_.value; }
  [[nodiscard]] Epoch epoch() const { return epoch_; }

  /// If true, submit() applies with_key_proofs() to each event, under the rules versions that require proofs.
  bool adds_key_proofs = true;
  /// If true, submit() encrypts the prices in each event as a client does, on a network with confidential values. It
  /// uses the signer's viewing keys from confidential.h, and reports a client's error as a refusal.
  bool encrypts_prices = true;
  /// Called with each accepted envelope and its state changes.
  std::function<void(const EnvelopePtr&, const StateChanges&)> applied;

  /// Stores an adopted motion directly, bypassing the rules, and returns its id. The motion names only a subject, so
  /// it authorizes nothing from rules version 4 on.
  std::string adopt(const std::string& subject);
  /// Stores an active measure directly, bypassing the rules.
  void impose(const std::string& id, const std::string& target, v1::MeasureKind kind,
              const std::string& imposed_by = "PLENARY", const std::vector<std::string>& approvers = {});

 private:
  MemoryState state_;
  TimeMs block_time_;
  Epoch epoch_{1};
  int motions_{};
};

/// Returns a World with small_genesis() at noon on 2007-03-01, under the newest or the given rules version.
World new_world();
World new_world(std::uint32_t rules);

/// Submits the event and asserts that it is accepted. Tests use this for their setup steps.
void accept(World& world, const Signer& signer, const AnyEvent& source_event);
/// Submits several events from one signer, each in its own envelope, and asserts that all are accepted.
template <typename... Others>
void accept(World& world, const Signer& signer, const AnyEvent& first, const AnyEvent& second,
            const Others&... others) {
  accept(world, signer, first);
  accept(world, signer, second, others...);
}
/// Submits the event and expects a refusal with `reason` that leaves the state unchanged. Also checks the error's path
/// unless `field` is empty.
void expect_refused(World& world, const Signer& signer, const AnyEvent& source_event, Reason reason,
                    const std::string& field = "");

// Overloads of the builders in events.h that use the world's current date.
v1::CertificateIssue production(const World& world, const std::string& number, const std::string& importer,
                                std::int64_t weight = kWeight);
v1::CertificateIssue reexport(const World& world, const std::string& number, const std::string& importer,
                              const std::vector<Draw>& draws, const std::string& origin = "");
v1::Event replace(const World& world, const std::string& number, const std::string& replaces,
                  const std::string& importer, std::int64_t weight = kWeight, std::int64_t value = kValue);

/// Returns two notarize votes by AE's node in the same view. The block digests are 32 copies of `first` and of
/// `second`.
v1::EvidencePair votes_of_ae(char first, char second);

/// Creates a certificate from BW to EC, moves it to `state`, and returns its number. For PENDING_COAPPROVAL the
/// exporter is GH. RETURNING and RETURNED use the technical certificate EC-T000001. This may advance the world's date.
std::string certificate_in(World& world, v1::CertificateState state);

/// Returns all certificate states that exist under the given rules version.
std::vector<v1::CertificateState> all_states(std::uint32_t rules = 1);

}  // namespace kimberlite::test
