// Collects the events that stolen keys have signed. Any key that such an event names is then followed too. The schema
// declares which fields hold keys, so a new kind of key or event needs no code here. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/event/keys/log_events.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// The most keys that a trail follows, and the most events of one kind that it keeps if they name keys.
inline constexpr std::size_t kFollowedKeysMax = 100'000;

/// How far a trail looks back from the time of the theft. This covers a mistake about any time zone.
inline constexpr std::int64_t kLookBackMs = kDayMs;

/// An event that a followed key has signed.
struct SignedAct {
  std::uint64_t sequence{};  ///< counts the trail's events from 1
  std::uint64_t log_index{};
  TimeMs time{};
  std::string party = {};
  std::string signer = {};
  v1::Event event = {};
  std::vector<std::string> keys = {};  ///< the public keys, and the digests of keys, that the event names
  std::uint64_t superseded_at{};       ///< the log index of the party's next event on the same subject, or 0
};

struct TrailScope {
  std::string party = {};
  std::set<std::string> stolen = {};  ///< public keys
  std::string owner = {};             ///< the party's current root key, which is never followed
  TimeMs since{};                     ///< earlier events are the owner's
  /// The trail keeps the newest events of each kind, so that a flood of one kind cannot hide another.
  std::size_t acts_per_kind_max{};
  /// True if every motion of the network has contained its event. The participants have then chosen the keys in such an
  /// event, so those are not followed.
  bool motions_fix_keys{};
};

class KeyTrail {
 public:
  explicit KeyTrail(TrailScope scope) : scope_(std::move(scope)), followed_(scope_.stolen) {}

  /// REQUIRES: the envelopes arrive in the order of the log.
  void add(const LoggedEnvelope& logged);

  /// Returns the events, oldest first.
  [[nodiscard]] std::vector<SignedAct> acts() const;
  /// Counts, by name, the events that the stolen keys signed within kLookBackMs before the time of the theft.
  [[nodiscard]] const std::map<std::string, std::uint64_t>& signed_before() const { return signed_before_; }
  /// Returns true if an event of the current root key has named the key.
  [[nodiscard]] bool is_named_by_owner(const std::string& key) const { return named_by_owner_.contains(key); }
  /// Returns one sentence for each reason why acts() is not complete.
  [[nodiscard]] std::vector<std::string> gaps() const;

 private:
  void keep(SignedAct act, const std::string& subject);

  TrailScope scope_;
  std::set<std::string> followed_;
  std::set<std::string> named_by_owner_;
  std::map<std::string_view, std::deque<SignedAct>> acts_;  ///< by the event's name, which is empty if it is unknown
  /// By subject, the name and sequence number of the kept event that nothing has superseded.
  std::map<std::string, std::pair<std::string_view, std::uint64_t>> standing_;
  std::map<std::string_view, std::uint64_t> omitted_;
  std::map<std::string, std::uint64_t> signed_before_;
  std::uint64_t count_{};
};

}  // namespace kimberlite::cli
