// Invents honest trade, one fact at a time. Like the model, it knows nothing of the rules. Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "tests/unit/hostile_actor/random_source.h"
#include "tests/unit/repairability/parcels.h"

namespace kimberlite::repairability {

/// The days that a motion takes, such as that to connect a participant.
inline constexpr int kMotionDays = 10;

/// How often producers mix their production with imported goods.
enum class Mixing : std::uint8_t { kNever, kSometimes, kOften };

class Trade {
 public:
  /// The act `focus` happens more often than others. If `is_simple`, all partners are connected and no origins are
  /// mixed, because old rules versions can state neither. Unless `keeps_stock`, offices measure nothing, and
  /// goods are polished or lost only if that is the focus.
  Trade(std::uint64_t seed, Act focus, bool is_simple, bool keeps_stock, Mixing mixing);

  /// Lets the next thing happen, today or tomorrow, and returns it.
  Fact next();
  /// Lets kJoiner connect, which takes kMotionDays.
  Fact connect();
  /// Makes goods that their importer has, but not in its stock, a lot. Declaring it takes kMotionDays.
  Fact declare(const Fact& goods);
  void wait(int days) { today_ += days; }
  /// Makes later trade prefer this item and the goods that come from it.
  void follow(const std::string& id) { followed_ = id; }

  [[nodiscard]] int today() const { return today_; }
  [[nodiscard]] const Parcels& parcels() const { return parcels_; }

 private:
  Fact choose();
  Fact licence(const std::string& kind);
  Fact mine_record();
  Fact lot_of(const Fact& goods);
  Fact write_off();
  Fact certificate();
  Fact step_of(const std::string& id);
  void choose_parties(Fact& fact);
  void choose_route(const Fact& fact);
  void take_goods(Fact& fact, const std::string& holder);
  void mix_in_imports(Fact& fact);
  std::string new_id(const std::string& prefix);

  test::RandomSource random_;
  Act focus_;
  bool is_simple_;
  bool keeps_stock_;
  Mixing mixing_;
  Parcels parcels_;
  int today_ = kFirstDay;
  std::deque<Fact> at_once_;
  std::map<std::string, std::deque<Act>> routes_;             ///< What will still happen to each shipment.
  std::map<std::string, std::vector<std::string>> licences_;  ///< The licences in use, by kind.
  Fact previous_;                                             ///< The latest certificate.
  std::string followed_;
  int serial_ = 1'000'000;
};

}  // namespace kimberlite::repairability
