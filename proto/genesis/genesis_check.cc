#include "proto/genesis/genesis_check.h"

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/utf8.h"
#include "proto/confidential/viewing_key.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/genesis/parameters.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite::internal {
namespace {

constexpr std::uint32_t kFormat = 1;
constexpr std::size_t kNetworkNameBytesMax = 128;
constexpr std::size_t kValidatorsMin = 4;
constexpr std::string_view kProtocolTags = "kimberlite/v1/";
constexpr std::int64_t kHeartbeatMinMs = 100;
constexpr std::int64_t kHeartbeatMaxMs = 24LL * 3600 * 1000;
constexpr std::int64_t kViewTimeoutMinMs = 10;
constexpr std::int64_t kViewTimeoutMaxMs = 600'000;

std::string at(std::string_view list, int index) {
  return std::string(list) + "[" + std::to_string(index) + "]";
}

// Returns true if two half-open periods overlap. An end of 0 means that the period never ends.
bool overlap(std::int64_t from_a, std::int64_t to_a, std::int64_t from_b, std::int64_t to_b) {
  return (to_b == 0 || from_a < to_b) && (to_a == 0 || from_b < to_a);
}

class Checker {
 public:
  explicit Checker(const v1::Genesis& genesis) : genesis_(genesis) {}

  std::vector<GenesisFault> run() && {
    collect_parties();
    check_network();
    check_parameters();
    check_participants();
    for (int i = 0; i < genesis_.observers_size(); ++i) check_observer(at("observers", i), genesis_.observers(i));
    check_prefixes();
    check_dated("territories", genesis_.territories(),
                [](const v1::GenesisTerritory& entry) { return entry.territory(); });
    for (int i = 0; i < genesis_.measures_size(); ++i) check_measure(at("measures", i), genesis_.measures(i));
    check_lots();
    check_chair();
    check_validators();
    return std::move(faults_);
  }

  std::vector<GenesisFault> run_on_part() && {
    collect_parties();
    check_participants();
    check_prefixes();
    check_lots();
    return std::move(faults_);
  }

 private:
  void check_participants() {
    for (int i = 0; i < genesis_.participants_size(); ++i)
      check_participant(at("participants", i), genesis_.participants(i));
  }

  void check_prefixes() {
    check_dated("prefixes", genesis_.prefixes(), [](const v1::GenesisPrefix& entry) { return entry.prefix(); });
    for (int i = 0; i < genesis_.prefixes_size(); ++i) check_digits(at("prefixes", i), genesis_.prefixes(i).digits());
  }

  void check_lots() {
    for (int i = 0; i < genesis_.lots_size(); ++i) check_lot(at("lots", i), genesis_.lots(i));
  }

  void fault(std::string path, std::string what) { faults_.push_back({std::move(path), std::move(what)}); }

  void require(bool holds, const std::string& path, std::string_view what) {
    if (!holds) fault(path, std::string(what));
  }

  void collect_parties() {
    for (const auto& participant : genesis_.participants()) participants_.insert(participant.code());
    for (const auto& participant : genesis_.participants())
      if (participant.unconnected()) unconnected_.insert(participant.code());
    for (const auto& observer : genesis_.observers()) observers_.insert(observer.code());
    for (const auto& territory : genesis_.territories()) territories_.insert(territory.territory());
  }

  [[nodiscard]] bool is_participant(const std::string& code) const { return participants_.contains(code); }

  void require_participant(const std::string& code, const std::string& path) {
    require(is_participant(code), path, "'" + code + "' is not in the list of participants");
  }

  void require_connected(const std::string& code, const std::string& path) {
    require_participant(code, path);
    require(!unconnected_.contains(code), path, "'" + code + "' must be a connected participant");
  }

  void require_unique(std::set<std::string>& seen, const std::string& value, const std::string& path) {
    require(seen.insert(value).second, path, "'" + value + "' appears twice");
  }

  void check_text(const std::string& text, const std::string& path) {
    require(text.size() <= kTextBytesMax, path, "must be at most 512 bytes long");
  }

  void check_key(const std::string& key, const std::string& path) {
    if (key.size() != PublicKey::kSize) return fault(path, "must have 32 bytes, but has " + std::to_string(key.size()));
    const auto [first, is_new] = key_paths_.emplace(key, path);
    require(is_new, path, "the key " + to_hex(key) + " is also used in " + first->second);
  }

  void check_period(std::int64_t from_ms, std::int64_t to_ms, const std::string& path) {
    require(from_ms >= 0, path + ".from_ms", "must not be negative");
    require(to_ms == 0 || to_ms > from_ms, path + ".to_ms", "must be later than from_ms, or 0 for no end");
  }

  void check_network() {
    require(genesis_.format() == kFormat, "format", "must be 1, the only format that this release supports");
    require(
        is_network_name(genesis_.network_name()), "network_name",
        "must be 1 to 128 bytes without white space, control characters or +, and must not begin with kimberlite/v1/");
    require(genesis_.genesis_time_ms() > 0, "genesis_time_ms", "must be set");
    require(genesis_.clock() == v1::CLOCK_WALL || genesis_.clock() == v1::CLOCK_REPLAY, "clock",
            "must be CLOCK_WALL or CLOCK_REPLAY");
    require(genesis_.log_readers() == v1::LOG_READERS_MEMBERS || genesis_.log_readers() == v1::LOG_READERS_PUBLIC,
            "log_readers", "must be LOG_READERS_MEMBERS or LOG_READERS_PUBLIC");
    require(genesis_.heartbeat_ms() >= kHeartbeatMinMs && genesis_.heartbeat_ms() <= kHeartbeatMaxMs, "heartbeat_ms",
            "must be from 100 to 86400000");
    require(genesis_.view_timeout_ms() >= kViewTimeoutMinMs && genesis_.view_timeout_ms() <= kViewTimeoutMaxMs,
            "view_timeout_ms", "must be from 10 to 600000");
    if (genesis_.clock() == v1::CLOCK_REPLAY) check_key(genesis_.clock_key(), "clock_key");
    if (genesis_.clock() == v1::CLOCK_WALL)
      require(genesis_.clock_key().empty(), "clock_key", "must be omitted when the clock is CLOCK_WALL");
    if (!genesis_.sanctions_key().empty()) check_key(genesis_.sanctions_key(), "sanctions_key");
  }

  // Checkpoints use the network name as their first line (the origin) and as the key name in their signatures, so it
  // must be valid as both. It must not begin with "kimberlite/v1/", the prefix of all signature tags. Otherwise a
  // signed checkpoint could be mistaken for another kind of signed message.
  static bool is_network_name(std::string_view name) {
    if (name.empty() || name.size() > kNetworkNameBytesMax || name.starts_with(kProtocolTags)) return false;
    while (!name.empty()) {
      const CodePoint next = first_code_point(name);
      if (next.bytes == 0 || next.value < 0x20 || next.value == '+' || is_unicode_space(next.value)) return false;
      name.remove_prefix(next.bytes);
    }
    return true;
  }

  void check_parameters() {
    for (const ParameterRange& range : parameter_ranges()) {
      const auto* field = v1::Parameters::descriptor()->FindFieldByName(std::string(range.name));
      if (field->has_presence() && !v1::Parameters::GetReflection()->HasField(genesis_.parameters(), field)) continue;
      const std::int64_t value = parameter(genesis_.parameters(), range.name);
      require(value >= range.minimum && value <= range.maximum, "parameters." + std::string(range.name),
              "must be from " + std::to_string(range.minimum) + " to " + std::to_string(range.maximum));
    }
    require(
        !genesis_.parameters().has_confidential_values() || genesis_.rules() >= parameter_since("confidential_values"),
        "parameters.confidential_values", "requires rules version 4 or later");
    for (int i = 0; i < genesis_.participants_size(); ++i)
      require(genesis_.participants(i).viewing_key().empty() || genesis_.parameters().confidential_values(),
              at("participants", i) + ".viewing_key", "must be omitted unless parameters.confidential_values is true");
  }

  void check_participant(const std::string& path, const v1::GenesisParticipant& participant) {
    require(is_participant_code(participant.code()), path + ".code", "must be two capital letters");
    require_unique(parties_seen_, participant.code(), path + ".code");
    require(!participant.name().empty(), path + ".name", "must be set");
    check_text(participant.name(), path + ".name");
    check_text(participant.role(), path + ".role");
    require(participant.admitted_ms() >= 0, path + ".admitted_ms", "must not be negative");
    if (participant.unconnected()) return check_unconnected(path, participant);
    check_key(participant.root_key(), path + ".root_key");
    for (int i = 0; i < participant.bodies_size(); ++i) {
      const std::string body = path + "." + at("bodies", i);
      check_holder(body, participant.bodies(i));
      require(participant.bodies(i).exporting() || participant.bodies(i).importing(), body,
              "the office must be exporting, importing or both");
    }
    for (int i = 0; i < participant.traders_size(); ++i)
      check_holder(path + "." + at("traders", i), participant.traders(i));
    if (!participant.node_key().empty()) check_key(participant.node_key(), path + ".node_key");
    if (!participant.next_root_digest().empty()) check_key(participant.next_root_digest(), path + ".next_root_digest");
    if (const std::string& key = participant.viewing_key(); !key.empty()) {
      check_key(key, path + ".viewing_key");
      require(key.size() != kViewingKeyBytes || is_viewing_public_key(key), path + ".viewing_key",
              "must be an X25519 public key to which values can be encrypted");
    }
    if (!participant.node_address().empty()) {
      require(!participant.node_key().empty(), path + ".node_address", "must be omitted when there is no node_key");
      require(is_host_port(participant.node_address()), path + ".node_address", "must have the form HOST:PORT");
    }
    check_policies(path, participant);
  }

  void check_unconnected(const std::string& path, const v1::GenesisParticipant& participant) {
    require(has_feature(genesis_.rules(), RulesFeature::kUnconnectedParticipants), path + ".unconnected",
            "requires rules version 4 or later");
    const bool has_no_keys = participant.root_key().empty() && participant.node_key().empty() &&
                             participant.next_root_digest().empty() && participant.bodies().empty() &&
                             participant.traders().empty() && participant.viewing_key().empty();
    require(has_no_keys && participant.node_address().empty() && participant.receipt_policies().empty(), path,
            "a participant that is not connected must have no keys, node, offices, traders or receipt policy");
  }

  void check_holder(const std::string& path, const v1::GenesisKey& key) {
    require(is_holder_code(key.holder()), path + ".holder", "must be 1 to 32 capital letters, digits and hyphens");
    check_key(key.public_key(), path + ".public_key");
    check_period(key.from_ms(), key.to_ms(), path);
    require(key.private_digest().empty() || key.private_digest().size() == Digest::kSize, path + ".private_digest",
            "must be empty or have 32 bytes");
  }

  void check_policies(const std::string& path, const v1::GenesisParticipant& participant) {
    for (int i = 0; i < participant.receipt_policies_size(); ++i) {
      const std::string policy_path = path + "." + at("receipt_policies", i);
      const v1::DatedReceiptPolicy& policy = participant.receipt_policies(i);
      require(policy.policy() != v1::RECEIPT_POLICY_UNSPECIFIED && v1::ReceiptPolicy_IsValid(policy.policy()),
              policy_path + ".policy", "must be set");
      require(policy.from_ms() >= 0, policy_path + ".from_ms", "must not be negative");
      require(i == 0 || participant.receipt_policies(i - 1).from_ms() < policy.from_ms(), policy_path + ".from_ms",
              "must be later than from_ms of the previous policy");
    }
  }

  void check_observer(const std::string& path, const v1::GenesisObserver& observer) {
    require(is_party_code(observer.code()), path + ".code", "must be two to eight capital letters");
    require_unique(parties_seen_, observer.code(), path + ".code");
    require(!observer.name().empty(), path + ".name", "must be set");
    check_text(observer.name(), path + ".name");
    check_text(observer.kind(), path + ".kind");
    check_key(observer.public_key(), path + ".public_key");
  }

  template <typename Entries, typename CodeOf>
  void check_dated(std::string_view list, const Entries& entries, CodeOf code_of) {
    std::map<std::string, std::vector<std::pair<std::string, const typename Entries::value_type*>>> by_code;
    for (int i = 0; i < entries.size(); ++i) {
      const std::string path = at(list, i);
      const std::string code = code_of(entries[i]);
      require(is_participant_code(code), path, "'" + code + "' is not two capital letters");
      require_participant(entries[i].participant(), path + ".participant");
      check_period(entries[i].from_ms(), entries[i].to_ms(), path);
      auto& earlier = by_code[code];
      for (const auto& [other_path, other] : earlier) {
        require(!overlap(other->from_ms(), other->to_ms(), entries[i].from_ms(), entries[i].to_ms()), path,
                ("'" + code).append("' is also assigned in ").append(other_path).append(" for an overlapping period"));
      }
      earlier.emplace_back(path, &entries[i]);
    }
  }

  void check_measure(const std::string& path, const v1::GenesisMeasure& measure) {
    require(is_record_id(measure.id()), path + ".id", "must be 1 to 32 letters, digits and hyphens");
    require_unique(measures_seen_, measure.id(), path + ".id");
    require(measure.kind() != v1::MEASURE_KIND_UNSPECIFIED && v1::MeasureKind_IsValid(measure.kind()), path + ".kind",
            "must be set");
    // Embargoes and removals may target any code: an embargo can cover a territory outside the scheme, and a removed
    // participant is no longer a member.
    const bool anywhere =
        measure.kind() == v1::MEASURE_KIND_EMBARGO_ORIGIN || measure.kind() == v1::MEASURE_KIND_REMOVAL;
    require(anywhere ? is_participant_code(measure.target())
                     : is_participant(measure.target()) || territories_.contains(measure.target()),
            path + ".target", "'" + measure.target() + "' is neither a participant nor a territory");
    const std::string& by = measure.imposed_by();
    require(by == "UNSC" || by == "PLENARY" || by == "CHAIR" || is_participant(by), path + ".imposed_by",
            "must be UNSC, PLENARY, CHAIR or a participant's code");
    for (int i = 0; i < measure.approvers_size(); ++i) {
      const std::string& approver = measure.approvers(i);
      require(is_participant(approver) || observers_.contains(approver), path + "." + at("approvers", i),
              "'" + approver + "' is neither a participant nor an observer");
    }
    require(measure.from_ms() >= 0, path + ".from_ms", "must not be negative");
  }

  void check_digits(const std::string& path, std::uint32_t digits) {
    const bool is_known = has_feature(genesis_.rules(), RulesFeature::kPrefixDigits) && digits >= kNumberDigits &&
                          digits <= kNumberDigitsMax;
    require(digits == 0 || is_known, path + ".digits", "must be 7 or 8, and requires rules version 3 or later");
  }

  void check_lot(const std::string& path, const v1::GenesisLot& lot) {
    const bool is_number =
        is_certificate_number(lot.lot()) &&
        (has_feature(genesis_.rules(), RulesFeature::kPrefixDigits) || lot.lot().size() == kUsualNumberBytes);
    const bool is_id =
        has_feature(genesis_.rules(), RulesFeature::kUnconnectedParticipants) && is_recorded_id(lot.lot());
    require(is_holder_code(lot.lot()) && !is_number && !is_id, path + ".lot",
            "must be 1 to 32 capital letters, digits and hyphens, and must not look like a certificate number");
    require_unique(lots_seen_, lot.lot(), path + ".lot");
    require_connected(lot.holder(), path + ".holder");
    require(lot.origin().empty() || is_participant_code(lot.origin()), path + ".origin",
            "must be two capital letters, or empty for mixed origin");
    require(lot.weight_centicarats() > 0, path + ".weight_centicarats", "must be greater than 0");
    if (lot.origins().empty() && !lot.unknown_origin()) return;
    require(has_feature(genesis_.rules(), RulesFeature::kOriginSets), path + ".origins",
            "requires rules version 4 or later");
    require(lot.origin().empty(), path + ".origin", "must be omitted for a lot of mixed origin");
    for (int i = 0; i < lot.origins_size(); ++i)
      require(is_participant_code(lot.origins(i)), path + "." + at("origins", i), "must be two capital letters");
  }

  void check_chair() {
    require_connected(genesis_.chair().chair(), "chair.chair");
    const std::string& vice_chair = genesis_.chair().vice_chair();
    if (!vice_chair.empty()) require_connected(vice_chair, "chair.vice_chair");
  }

  void check_validators() {
    std::size_t nodes = 0;
    for (const auto& participant : genesis_.participants()) nodes += participant.node_key().empty() ? 0 : 1;
    const std::size_t least = genesis_.development() ? 1 : kValidatorsMin;
    require(nodes >= least, "participants",
            std::to_string(nodes) + (nodes == 1 ? " participant has" : " participants have") +
                " a node key, but at least " + std::to_string(least) + " must have one" +
                (genesis_.development() ? "" : " unless development is true"));
  }

  const v1::Genesis& genesis_;
  std::vector<GenesisFault> faults_;
  std::set<std::string> participants_;
  std::set<std::string> unconnected_;
  std::set<std::string> observers_;
  std::set<std::string> territories_;
  std::map<std::string, std::string> key_paths_;
  std::set<std::string> parties_seen_;
  std::set<std::string> measures_seen_;
  std::set<std::string> lots_seen_;
};

}  // namespace

std::vector<GenesisFault> check_genesis(const v1::Genesis& genesis) {
  return Checker(genesis).run();
}

std::vector<GenesisFault> check_genesis_part(const v1::Genesis& part) {
  return Checker(part).run_on_part();
}

}  // namespace kimberlite::internal
