#include "cli/event/keys/theft_findings.h"

#include <absl/strings/str_cat.h>
#include <absl/time/clock.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <thread>
#include <tuple>
#include <utility>

#include "cli/documents/document_transfer.h"
#include "cli/home/viewing_keys.h"
#include "cli/network/network_template.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/parallel_calls.h"
#include "cli/nodes/proven_records.h"
#include "cli/witness/signed_log.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

/// The events of each kind that a review lists. Without a time of the theft, most are the offices' honest trade.
constexpr std::size_t kActsPerKindMax = 10'000;
constexpr std::size_t kUndatedActsPerKindMax = 20;
constexpr std::uint64_t kEntriesWithoutNoticeMax = 100'000;
/// By how much the newest block may be older than the interval of empty blocks.
constexpr std::int64_t kHeartbeatToleranceMs = 300'000;
constexpr std::chrono::milliseconds kCheckpointPollInterval{100};

/// Repeats `fetch` until its result is current, because a checkpoint is signed a moment after its block is final.
template <typename Fetch, typename IsCurrent>
auto fetch_when_current(const std::string& address, std::int64_t timeout_ms, const Fetch& fetch,
                        const IsCurrent& is_current) -> decltype(fetch()) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  while (std::chrono::steady_clock::now() < deadline) {
    if (auto result = fetch(); !result || is_current(*result)) return result;
    std::this_thread::sleep_for(kCheckpointPollInterval);
  }
  return fail(Reason::UNAVAILABLE, address, "this node is behind",
              "Try again, or choose another with --node and --http.");
}

/// Returns the records under `prefix` in which the member `party_of` is `party`. They are not verified.
template <typename Record>
Result<std::vector<Record>> fetch_records_of(NodeClient& node, const std::string& prefix, const std::string& party,
                                             const std::string& (Record::*party_of)() const) {
  TRY_ASSIGN(const auto values, node.values(prefix));
  std::vector<Record> records;
  for (const auto& entry : values)
    if (Record record; record.ParseFromString(entry.second) && (record.*party_of)() == party)
      records.push_back(std::move(record));
  return records;
}

bool can_still_sign(const v1::KeyRecord& key, TimeMs time) {
  return key.revoked_ms() == 0 && (key.to_ms() == 0 || key.to_ms() > time.value);
}

bool has_ended_with_root(const v1::KeyRecord& key, const v1::ParticipantRecord& participant) {
  return ledger::ends_with_root_key(key) && key.root_replacements() != participant.root_replacements();
}

/// Sets the stolen keys and their end. REQUIRES: `found` has their verified records.
Result<void> choose_stolen_keys(TheftFindings& found) {
  const TheftScope& scope = found.scope;
  for (const auto& [public_key, key] : found.records) {
    const bool is_root = ledger::is_root_key(key);
    if (is_root && key.revoked_ms() == 0 && key.successor().empty()) found.current_root = public_key;
    const bool is_stolen = scope.stolen_key.empty()
                               ? is_root && !key.successor().empty()
                               : public_key == scope.stolen_key && ledger::is_registered_by_event(key);
    if (!is_stolen) continue;
    found.stolen.insert(public_key);
    found.stolen_until_ms = std::max(found.stolen_until_ms, key.revoked_ms() != 0 ? key.revoked_ms() : key.to_ms());
    if (!is_root || key.revoked_ms() != 0) continue;
    if (can_still_sign(key, found.ledger_time))
      found.gaps.push_back("The old root key can sign until " + format_time(TimeMs{key.to_ms()}) +
                           ". Review again then.");
    if (!has_feature(found.rules_version, RulesFeature::kRecoveryKeyEndsWithItsKey) &&
        !(key.next_digest().empty() && key.later_digest().empty()))
      found.gaps.emplace_back(
          "Under this rules version, the old root key's recovery key can still take over. Ask the Chair to begin a "
          "newer version.");
  }
  if (!found.stolen.empty()) return {};
  const std::string listing = "To list its keys, run `kimberlite query keys party=" + scope.party + "`.";
  if (scope.stolen_key.empty())
    return fail(Reason::NOT_FOUND, "--as", scope.party + " is not a participant whose root key was replaced", listing);
  return fail(Reason::BAD_REQUEST, "--key",
              "this is not the key of an office, trader, administrator or delegate of " + scope.party, listing);
}

/// Lists the signing keys that the trail's events name. Adds those whose records lead to a stolen key at any time and,
/// after the theft of a root key, those whose registrant is unknown.
void list_signing_keys(const KeyTrail& trail, const v1::ParticipantRecord& participant, TimeMs now,
                       TheftFindings& found) {
  std::map<std::string, const SignedAct*> newest_acts;
  for (const SignedAct& act : found.acts)
    for (const std::string& key : act.keys) newest_acts[key] = &act;
  std::set<std::string> registrants = found.stolen;
  for (const v1::KeyKind kind : {v1::KEY_KIND_ADMINISTRATOR, v1::KEY_KIND_BODY})
    for (const auto& [public_key, key] : found.records)
      if (key.kind() == kind && registrants.contains(key.registered_by())) registrants.insert(public_key);
  for (const auto& [public_key, key] : found.records) {
    if (!can_still_sign(key, now) || has_ended_with_root(key, participant)) found.ended.insert(public_key);
    if (!ledger::is_registered_by_event(key) || found.ended.contains(public_key)) continue;
    const auto act = newest_acts.find(public_key);
    const bool is_in_trail = act != newest_acts.end();
    const std::string& registrant =
        is_in_trail && key.registered_by().empty() ? act->second->signer : key.registered_by();
    const bool is_unexplained =
        registrant.empty() && found.scope.stolen_key.empty() && !trail.is_named_by_owner(public_key);
    const bool is_approved = found.stolen.contains(key.approved_by());
    if (!is_in_trail && !is_unexplained && !is_approved && !registrants.contains(registrant) &&
        !found.stolen.contains(public_key))
      continue;
    std::string source = registrant.empty() ? "not recorded" : found.name_of(registrant);
    if (is_approved && !registrants.contains(registrant)) source += ", approved by " + found.name_of(key.approved_by());
    found.keys.push_back({public_key, std::move(source), is_in_trail ? act->second->time.value : key.registered_ms()});
  }
}

void list_node_keys(TheftFindings& found) {
  for (const v1::ValidatorEntry& node : found.nodes) {
    const auto act = std::ranges::find_if(
        found.acts, [&](const SignedAct& one) { return std::ranges::count(one.keys, node.node_key()) != 0; });
    if (act != found.acts.end())
      found.node_keys.push_back({node.node_key(), found.name_of(act->signer), act->time.value});
  }
}

/// Describes what the replacements of the participant's root key have undone.
std::vector<std::string> acts_undone(const TheftFindings& found, const v1::ParticipantRecord& participant,
                                     const v1::NetworkRecord& network) {
  std::vector<std::string> undone;
  if (participant.root_replacements() == 0) return undone;
  // A cancelled withdrawal stays in this list until its time has passed.
  for (const v1::Departure& departure : network.departures())
    if (departure.participant() == participant.code() && !found.is_leaving && !participant.unconnected())
      undone.push_back("The withdrawal that was due at " + format_time(TimeMs{departure.at_ms()}) + " is cancelled.");
  for (const v1::MeasureRecord& measure : found.self_suspensions)
    if (measure.to_ms() == participant.root_replaced_ms())
      undone.push_back("The self-suspension " + measure.id() + " has ended.");
  for (const auto& [public_key, key] : found.records)
    if (ledger::ends_with_root_key(key) && can_still_sign(key, TimeMs{participant.root_replaced_ms()}) &&
        key.root_replacements() + 1 == participant.root_replacements())
      undone.push_back(absl::StrCat(key.awaits_approval()           ? "The unapproved key of the office "
                                    : ledger::is_administrator(key) ? "The key of the administrator "
                                                                    : "The key of the delegate ",
                                    key.holder(), " is revoked."));
  return undone;
}

}  // namespace

const KeyToReview* TheftFindings::listed(const std::string& public_key) const {
  const auto found = std::ranges::find(keys, public_key, &KeyToReview::public_key);
  return found == keys.end() ? nullptr : &*found;
}

std::string TheftFindings::name_of(const std::string& public_key) const {
  const auto found = records.find(public_key);
  if (found == records.end()) return to_hex(public_key);
  const v1::KeyRecord& key = found->second;
  if (ledger::is_root_key(key)) return public_key == current_root ? "root key" : "old root key";
  if (key.holder().empty()) return ledger::describe_signer(key);
  return (ledger::is_administrator(key) ? "administrator " : "") + key.holder();
}

TheftSearch::TheftSearch(const Context& context, const ClientConfig& config, const GenesisDocument& genesis,
                         TheftScope scope)
    : context_(context),
      config_(config),
      genesis_(genesis),
      scope_(std::move(scope)),
      cursor_(genesis, scope_.since ? TimeMs{scope_.since->value - kLookBackMs} : TimeMs{}) {}

Result<ProvenState> TheftSearch::prove(NodeClient& node, const std::string& key, std::uint64_t height) const {
  const auto fetch = [&]() -> Result<ProvenState> {
    TRY_ASSIGN(const auto proof, node.prove(key));
    TRY_ASSIGN(const auto record, verify_fetched_proof(serialize_canonical(proof), genesis_, key, node.address().grpc));
    return verify_state_proof(record.proof, genesis_);
  };
  return fetch_when_current(node.address().grpc, context_.timeout_ms(), fetch,
                            [&](const ProvenState& proven) { return proven.height.value >= height; });
}

/// Returns an empty record if there is none.
template <typename Record>
Result<Record> TheftSearch::proven_record(NodeClient& node, const std::string& key) {
  TRY_ASSIGN(const auto proven, prove(node, key, proven_height_));
  proven_log_size_ = std::max(proven_log_size_, proven.checkpoint.checkpoint.size.value);
  Record record;
  record.ParseFromString(proven.value.value_or(""));
  return record;
}

/// Verifies the records of the root keys and the stolen key. Root keys name each other, so a node cannot omit one.
Result<void> TheftSearch::read_root_keys(NodeClient& node, TheftFindings& found) {
  std::vector<std::string> wanted{scope_.stolen_key};
  for (const auto& [public_key, key] : found.records)
    if (ledger::is_root_key(key)) wanted.push_back(public_key);
  for (std::set<std::string> seen{""}; !wanted.empty();) {
    const std::string public_key = std::move(wanted.back());
    wanted.pop_back();
    if (!seen.insert(public_key).second) continue;
    TRY_ASSIGN(auto key, proven_record<v1::KeyRecord>(node, ledger::signing_key_key(public_key)));
    found.records.erase(public_key);
    if (key.party() != scope_.party) continue;
    wanted.insert(wanted.end(), {key.replaces(), key.successor()});
    found.records[public_key] = std::move(key);
  }
  return choose_stolen_keys(found);
}

Result<void> TheftSearch::read_log(const NodeAddress& node, TheftFindings& found) {
  TRY_ASSIGN(const auto source, open_tiles(node.http, context_.timeout_ms(), node.access_key, node.tls));
  const std::uint64_t size = std::max(proven_log_size_, cursor_.size().value);
  const auto fetch = [&] { return read_signed_log(*source, genesis_); };
  const auto is_current = [&](const SignedLog& signed_log) { return signed_log.checkpoint.size.value >= size; };
  TRY_ASSIGN(const auto log, fetch_when_current(node.http, context_.timeout_ms(), fetch, is_current));
  LogCursor cursor = cursor_;
  KeyTrail trail = trail_.value();
  TRY(cursor.read_to(log.checkpoint, *source, context_.err, [&](const LoggedEnvelope& logged) { trail.add(logged); }));
  cursor_ = std::move(cursor);
  trail_ = std::move(trail);
  // With fewer than four validators, one signature makes a checkpoint valid.
  const Validator& signer = log.validators()[log.signers.front()];
  const std::string key(signer.key.view());
  if (scope_.stolen_key.empty() && log.signers.size() == 1 && signer.participant == scope_.party &&
      !genesis_.validators.index_of(signer.key) && !trail_->is_named_by_owner(key) && !scope_.recognized.contains(key))
    found.gaps.push_back(
        "Only one node has signed this log, and the thief could have registered it. If it is yours, add --keep " +
        signer.key.hex() + ".");
  return {};
}

/// Reads the log, and verifies the records of the keys that the trail names.
Result<void> TheftSearch::read_trail(TheftFindings& found) {
  if (!trail_)
    trail_.emplace(TrailScope{scope_.party, found.stolen, found.current_root, scope_.since.value_or(TimeMs{}),
                              scope_.since ? kActsPerKindMax : kUndatedActsPerKindMax,
                              has_feature(genesis_.genesis->rules(), RulesFeature::kMotionCarriesEvent)});
  if (!scope_.since && proven_log_size_ > cursor_.size().value + kEntriesWithoutNoticeMax)
    context_.err << "The review downloads the whole log. To save time, interrupt it, and run `kimberlite key review` "
                    "with --since.\n";
  const auto read = [&]() -> Result<void> {
    TRY_ASSIGN(const auto nodes, http_nodes(config_));
    const auto read_at = [&](const NodeAddress& node) { return read_log(node, found); };
    return try_nodes<void>(nodes, {{NodePort::kHttp, context_.timeout_ms()}, read_at, rank_until_success<void>});
  }();
  if (!read) {
    found.log_error = read.error();
    found.gaps.push_back("The log could not be read: " + read.error().to_string());
  }
  for (std::string& gap : trail_->gaps()) found.gaps.push_back(std::move(gap));
  found.acts = trail_->acts();
  found.signed_before = trail_->signed_before();
  found.log_size = cursor_.size();
  found.log_time = cursor_.time();
  std::set<std::string> named;
  for (const SignedAct& act : found.acts) named.insert(act.keys.begin(), act.keys.end());
  // An older proof would show a key that was just registered as absent.
  const std::uint64_t height = std::max(proven_height_, cursor_.height().value);
  return call_for_each_key<ProvenState>(
      config_, context_.timeout_ms(), std::vector<std::string>(named.begin(), named.end()),
      [&](NodeClient& node, const std::string& key) { return prove(node, ledger::signing_key_key(key), height); },
      [&](const std::string& public_key, const ProvenState& proven) {
        found.records.erase(public_key);
        if (v1::KeyRecord key; key.ParseFromString(proven.value.value_or("")) && key.party() == scope_.party)
          found.records[public_key] = std::move(key);
        return true;
      });
}

/// Reads the records that only a root key can change.
Result<void> TheftSearch::read_root_powers(NodeClient& node, const v1::ParticipantRecord& participant,
                                           TheftFindings& found) {
  TRY_ASSIGN(auto validators, proven_record<v1::ValidatorsRecord>(node, "validators"));
  TRY_ASSIGN(const auto candidates, proven_record<v1::CandidatesRecord>(node, "candidates"));
  validators.mutable_validators()->MergeFrom(candidates.nodes());
  for (const v1::ValidatorEntry& entry : validators.validators())
    if (entry.participant() == scope_.party) found.nodes.push_back(entry);
  TRY_ASSIGN(const auto measures,
             proven_record<v1::MeasureIndex>(node, ledger::key_of<v1::MeasureIndex>(scope_.party)));
  // A self-suspension that a replacement has ended is no longer in the index.
  TRY_ASSIGN(const auto listed, fetch_records_of(node, "measure/", scope_.party, &v1::MeasureRecord::target));
  std::set<std::string> ids(measures.measures().begin(), measures.measures().end());
  for (const v1::MeasureRecord& measure : listed) ids.insert(measure.id());
  for (const std::string& id : ids) {
    TRY_ASSIGN(auto measure, proven_record<v1::MeasureRecord>(node, ledger::key_of<v1::MeasureRecord>(id)));
    if (measure.kind() == v1::MEASURE_KIND_SELF_SUSPENSION) found.self_suspensions.push_back(std::move(measure));
  }
  TRY_ASSIGN(const auto network, proven_record<v1::NetworkRecord>(node, "network"));
  found.is_leaving = participant.withdrawn_ms() != 0;
  found.undone = acts_undone(found, participant, network);
  return {};
}

/// Lists the viewing keys from before the replacement for which the ledger still accepts values.
void TheftSearch::list_viewing_keys(TimeMs now, TheftFindings& found) const {
  if (found.viewing_keys.empty()) return;
  const GlobalOptions& options = context_.options;
  Keyring held(genesis_.chain_id);
  // An unreadable file counts as a missing key.
  (void)add_home_viewing_keys(
      held,
      options.viewing_keys.empty() ? home_viewing_keys(options.home) : std::filesystem::path(options.viewing_keys),
      scope_.party);
  const v1::EarlierViewingKey& current = found.viewing_keys.back();
  const bool accepts_previous = now.value <= current.from_ms() + ledger::kPreviousViewingKeyDays * kDayMs;
  for (const v1::EarlierViewingKey& key : found.viewing_keys) {
    if (key.serial() + (accepts_previous ? 1 : 0) < current.serial()) found.ended.insert(key.public_key());
    if (found.ended.contains(key.public_key()) || key.from_ms() > found.stolen_until_ms ||
        trail_.value().is_named_by_owner(key.public_key()))
      continue;
    const bool is_from_genesis = std::ranges::any_of(genesis_.genesis->participants(), [&](const auto& founder) {
      return founder.code() == scope_.party && founder.viewing_key() == key.public_key();
    });
    const bool is_foreign =
        !is_from_genesis && !held.has_key(key.public_key()) && key.from_ms() >= scope_.since.value_or(TimeMs{}).value;
    found.keys.push_back({key.public_key(), is_from_genesis ? "not recorded" : "old root key",
                          is_from_genesis ? 0 : key.from_ms(), key.serial(), is_foreign});
  }
}

Result<TheftFindings> TheftSearch::find_at(NodeClient& node, std::uint64_t height) {
  TRY_ASSIGN(const auto status, node.status());
  TheftFindings found{.scope = scope_, .rules_version = status.rules(), .ledger_time = TimeMs{status.ledger_time_ms()}};
  // Only a participant has keys below its top-level key, and only a block can have replaced a key.
  const std::string participant_key = ledger::key_of<v1::ParticipantRecord>(scope_.party);
  TRY_ASSIGN(const auto exists, node.value(participant_key));
  if (!exists || (std::max(height, status.final_height()) == 0 && scope_.stolen_key.empty()))
    return std::unexpected(choose_stolen_keys(found).error());
  TRY_ASSIGN(const auto newest, prove(node, participant_key, height));
  proven_height_ = newest.height.value;
  v1::ParticipantRecord participant;
  participant.ParseFromString(newest.value.value_or(""));
  const bool has_wall_clock = genesis_.genesis->clock() != v1::CLOCK_REPLAY;
  // A node that overstated the time could make a key seem expired.
  const TimeMs now = has_wall_clock ? newest.block_time_ms : found.ledger_time;
  const std::int64_t age_ms = has_wall_clock ? absl::ToUnixMillis(absl::Now()) - now.value : 0;
  if (!status.progressing() || age_ms > genesis_.genesis->heartbeat_ms() + kHeartbeatToleranceMs)
    found.gaps.push_back("The node " + node.address().grpc + " may be behind: its newest block is from " +
                         format_time(now) + ". Choose another with --node and --http.");

  TRY_ASSIGN(const auto keys, fetch_records_of(node, "key/", scope_.party, &v1::KeyRecord::party));
  for (const v1::KeyRecord& key : keys) found.records[key.public_key()] = key;
  TRY(read_root_keys(node, found));
  TRY(read_trail(found));
  list_signing_keys(trail_.value(), participant, now, found);
  if (has_confidential_values(*genesis_.genesis)) {
    TRY_ASSIGN(const auto viewing,
               proven_record<v1::ViewingKeyRecord>(node, ledger::key_of<v1::ViewingKeyRecord>(scope_.party)));
    found.viewing_keys.assign(viewing.earlier().begin(), viewing.earlier().end());
    if (viewing.serial() != 0) {
      v1::EarlierViewingKey& current = found.viewing_keys.emplace_back();
      current.set_serial(viewing.serial());
      current.set_public_key(viewing.public_key());
      current.set_from_ms(viewing.from_ms());
    }
  }
  if (scope_.stolen_key.empty()) {
    TRY(read_root_powers(node, participant, found));
    list_node_keys(found);
    list_viewing_keys(now, found);
  }
  std::ranges::sort(found.keys, {}, [&](const KeyToReview& key) {
    const std::string holder = key.viewing_serial == 0 ? found.records.at(key.public_key).holder() : "";
    return std::tuple(-key.added_ms, holder, key.viewing_serial, key.public_key);
  });
  return found;
}

Result<TheftFindings> TheftSearch::find(std::uint64_t height) {
  return call_any_node(config_, context_.timeout_ms(), [&](NodeClient& node) { return find_at(node, height); });
}

}  // namespace kimberlite::cli
