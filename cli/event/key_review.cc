#include "cli/event/key_review.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <iostream>
#include <map>
#include <span>
#include <tuple>
#include <vector>

#include "cli/event/confirmation.h"
#include "cli/home/home.h"
#include "cli/home/signing.h"
#include "cli/home/wallet.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/submitter.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/key_roles.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// A key of an office or a trader that the holder of the old root key may control.
struct KeyToReview {
  v1::KeyRecord record;
  std::string source;  ///< how the key came onto the ledger, in words
};

struct KeyReview {
  TimeMs ledger_time;
  std::uint32_t rules_version{};
  std::vector<std::string> undone;  ///< one sentence each
  std::vector<KeyToReview> keys;    ///< newest first; keys without a registration time come last
  std::vector<v1::ValidatorEntry> nodes;
};

/// Returns the record under `key`, or an empty record if there is none.
template <typename Record>
Result<Record> fetch_record(NodeClient& node, const std::string& key) {
  TRY_ASSIGN(const auto value, node.value(key));
  Record record;
  record.ParseFromString(value.value_or(""));
  return record;
}

/// Returns the records under `prefix` in which `party_of` is `party`.
template <typename Record, typename PartyOf>
Result<std::vector<Record>> fetch_records_of(NodeClient& node, const std::string& prefix, const std::string& party,
                                             const PartyOf& party_of) {
  TRY_ASSIGN(const auto values, node.values(prefix));
  std::vector<Record> records;
  for (const auto& entry : values)
    if (Record record; record.ParseFromString(entry.second) && party_of(record) == party)
      records.push_back(std::move(record));
  return records;
}

bool can_still_sign(const v1::KeyRecord& key, TimeMs time) {
  return key.revoked_ms() == 0 && (key.to_ms() == 0 || key.to_ms() > time.value);
}

/// Describes what the latest replacement of the participant's root key has undone.
Result<std::vector<std::string>> acts_undone(NodeClient& node, const v1::ParticipantRecord& participant,
                                             const std::vector<v1::KeyRecord>& keys) {
  const TimeMs replaced{participant.root_replaced_ms()};
  std::vector<std::string> undone;
  // A cancelled withdrawal stays in this list until its time has passed.
  TRY_ASSIGN(const auto network, fetch_record<v1::NetworkRecord>(node, "network"));
  for (const v1::Departure& departure : network.departures())
    if (departure.participant() == participant.code() && participant.withdrawn_ms() == 0)
      undone.push_back(
          absl::StrCat("The withdrawal that was due at ", format_time(TimeMs{departure.at_ms()}), " is cancelled."));
  const auto target_of = [](const v1::MeasureRecord& measure) { return measure.target(); };
  TRY_ASSIGN(const auto measures, fetch_records_of<v1::MeasureRecord>(node, "measure/", participant.code(), target_of));
  for (const v1::MeasureRecord& measure : measures)
    if (measure.kind() == v1::MEASURE_KIND_SELF_SUSPENSION && measure.to_ms() == replaced.value)
      undone.push_back(absl::StrCat("The self-suspension ", measure.id(), " has ended."));
  for (const v1::KeyRecord& key : keys)
    if (ledger::ends_with_root_key(key) && can_still_sign(key, replaced) &&
        key.root_replacements() + 1 == participant.root_replacements())
      undone.push_back(absl::StrCat(key.awaits_approval()           ? "The unapproved key of the office "
                                    : ledger::is_administrator(key) ? "The key of the administrator "
                                                                    : "The key of the delegate ",
                                    key.holder(), " is revoked."));
  return undone;
}

/// Selects the keys that the previous root key registered or approved, those that its administrators and the offices
/// of both registered, and those whose registrant is unknown.
std::vector<KeyToReview> keys_to_review(const std::vector<v1::KeyRecord>& keys, TimeMs now) {
  const auto root = std::ranges::find_if(keys, [](const v1::KeyRecord& key) {
    return key.kind() == v1::KEY_KIND_ROOT && key.revoked_ms() == 0 && key.successor().empty() &&
           !key.replaces().empty();
  });
  if (root == keys.end()) return {};
  std::map<std::string, std::string> registrants{{"", "not recorded"}, {root->replaces(), "old root key"}};
  for (const v1::KeyKind kind : {v1::KEY_KIND_ADMINISTRATOR, v1::KEY_KIND_BODY})
    for (const v1::KeyRecord& key : keys)
      if (key.kind() == kind && !key.registered_by().empty() && registrants.contains(key.registered_by()))
        registrants.emplace(key.public_key(), (ledger::is_administrator(key) ? "administrator " : "") + key.holder());
  std::vector<KeyToReview> found;
  for (const v1::KeyRecord& key : keys) {
    if ((key.kind() != v1::KEY_KIND_BODY && key.kind() != v1::KEY_KIND_TRADER) || !can_still_sign(key, now)) continue;
    if (ledger::ends_with_root_key(key)) continue;
    if (const auto registrant = registrants.find(key.registered_by()); registrant != registrants.end())
      found.push_back({key, registrant->second});
    else if (key.approved_by() == root->replaces())
      found.push_back({key, "an office, with the old root key's approval"});
  }
  std::ranges::sort(found, {}, [](const KeyToReview& key) {
    return std::tuple(-key.record.registered_ms(), key.record.holder(), key.record.public_key());
  });
  return found;
}

Result<KeyReview> fetch_key_review(NodeClient& node, const std::string& party) {
  TRY_ASSIGN(const auto status, node.status());
  TRY_ASSIGN(const auto participant, fetch_record<v1::ParticipantRecord>(node, "participant/" + party));
  if (participant.root_replacements() == 0)
    return fail(Reason::NOT_FOUND, "--as",
                absl::StrCat(party, " is not a participant whose root key was replaced under rules version ",
                             first_version_with(RulesFeature::kRecoveryUndoesRecentActs),
                             " or later. To list its keys, run `kimberlite query keys party=", party, "`."));
  const auto party_of = [](const v1::KeyRecord& key) { return key.party(); };
  TRY_ASSIGN(const auto keys, fetch_records_of<v1::KeyRecord>(node, "key/", party, party_of));
  TRY_ASSIGN(auto undone, acts_undone(node, participant, keys));
  const TimeMs now{status.ledger_time_ms()};
  KeyReview review{now, status.rules(), std::move(undone), keys_to_review(keys, now), {}};
  TRY_ASSIGN(auto validators, fetch_record<v1::ValidatorsRecord>(node, "validators"));
  TRY_ASSIGN(const auto candidates, fetch_record<v1::CandidatesRecord>(node, "candidates"));
  validators.mutable_validators()->MergeFrom(candidates.nodes());
  for (const v1::ValidatorEntry& entry : validators.validators())
    if (entry.participant() == party) review.nodes.push_back(entry);
  return review;
}

void print_key_review(const KeyReview& review, std::ostream& out) {
  out << '\n';
  if (review.undone.empty()) out << "There was no withdrawal, recent self-suspension or delegate to undo.\n";
  for (const std::string& sentence : review.undone) out << printable(sentence) << '\n';
  for (const v1::ValidatorEntry& node : review.nodes)
    out << "The node at " << printable(node.node_address()) << " has the key " << to_hex(node.node_key())
        << ".\nIf that is not your node's key, register your own (kimberlite node register). If only the address is "
           "wrong, correct it (kimberlite node set-address).\n";
  Table table({">no.", "registered", "registered by", "kind", "holder", "public key"});
  std::size_t number = 0;
  for (const auto& [key, source] : review.keys)
    table.add({std::to_string(++number), key.registered_ms() == 0 ? "" : format_time(TimeMs{key.registered_ms()}),
               source, key.kind() == v1::KEY_KIND_BODY ? "office" : "trader", key.holder(), to_hex(key.public_key())});
  if (table.empty()) return;
  out << "\nThese keys are still valid. If the old root key was stolen, the thief may hold some of them:\n\n";
  table.print(out);
  out << '\n';
}

/// Asks how many of the newest keys to revoke, and returns 0 unless the user confirms a number up to `listed`.
std::size_t ask_how_many_to_revoke(const Context& context, std::size_t listed) {
  context.out.flush();
  context.err << "To revoke the keys from no. 1 to no. N, enter N. To keep all keys, press Enter: " << std::flush;
  std::string reply;
  std::getline(std::cin, reply);
  std::size_t count = 0;
  if (!absl::SimpleAtoi(reply, &count) || count == 0 || count > listed) return 0;
  return prompt_yes_no(context, absl::StrCat("A revocation is permanent. Revoke no. 1 to ", count, "?")) ? count : 0;
}

Result<void> revoke_reviewed_keys(const Context& context, const ClientConfig& config, const std::string& party,
                                  std::span<const KeyToReview> keys, TimeMs ledger_time) {
  TRY_ASSIGN(const auto genesis, load_home_genesis(context.options));
  Wallet wallet(std::filesystem::path(context.options.home) / "keys", context.err);
  TRY_ASSIGN(const auto root, wallet.root(party));
  Submitter submitter(config, context.timeout_ms(), context.timeout_ms() * kSubmitTimeoutFactor, context.err);
  while (!keys.empty()) {
    std::vector<v1::Event> events;
    for (const KeyToReview& key : keys.first(std::min(keys.size(), kEnvelopeEventsMax)))
      events.emplace_back().mutable_key_revoke()->set_public_key(key.record.public_key());
    keys = keys.subspan(events.size());
    const TimeMs not_after{ledger_time.value + kNotAfterMs};
    TRY_ASSIGN(const auto verdict,
               submitter.submit(sign_events(genesis.chain_id, root, events, not_after, random_nonce()), party));
    if (const auto& refusal = verdict.refusal)
      return fail(reason_from_name(refusal->reason).value_or(Reason::BAD_REQUEST), refusal->field, refusal->message);
    if (!context.options.json)
      context.out << "Revoked " << events.size() << (events.size() == 1 ? " key" : " keys") << ": final in block "
                  << verdict.height << ".\n";
  }
  return {};
}

boost::json::object key_review_to_json(const KeyReview& review, std::size_t revoked) {
  boost::json::array kept;
  boost::json::array gone;
  for (const KeyToReview& key : review.keys)
    (gone.size() < revoked ? gone : kept).push_back(message_to_json(key.record));
  boost::json::array nodes;
  for (const v1::ValidatorEntry& node : review.nodes) nodes.push_back(message_to_json(node));
  return {{"undone", boost::json::array(review.undone.begin(), review.undone.end())},
          {"revoked", std::move(gone)},
          {"kept", std::move(kept)},
          {"nodes", std::move(nodes)}};
}

}  // namespace

Result<TimeMs> parse_revoke_since(const std::string& text, std::uint32_t rules_version) {
  if (!has_feature(rules_version, RulesFeature::kOfficesManageTraders))
    return fail(Reason::NOT_YET_IN_FORCE, "--revoke-since",
                "under rules version " + std::to_string(rules_version) +
                    ", the ledger does not record when a key was registered. Omit this option, and revoke each key "
                    "with `kimberlite key revoke`.");
  const auto time = parse_time(text.contains('T') ? text : text + "T00:00:00Z");
  if (time) return *time;
  return fail(Reason::BAD_REQUEST, "--revoke-since",
              "this is neither a date nor a time. Write it as 2007-01-31 or 2007-01-31T12:00:00Z.");
}

Result<boost::json::object> review_keys(const Context& context, const KeyReviewArguments& arguments) {
  // The configuration is loaded again, because the replacement may have revoked the key that gave read access.
  TRY_ASSIGN(auto config, load_client_config(context.options));
  if (config.find(arguments.node) != nullptr) config.default_node = arguments.node;
  const auto fetch = [&](NodeClient& node) { return fetch_key_review(node, arguments.party); };
  TRY_ASSIGN(const auto review, call_any_node(config, context.timeout_ms(), fetch));
  const bool prints = !context.options.json;
  if (prints) print_key_review(review, context.out);
  std::size_t count = 0;
  if (!arguments.revoke_since.empty()) {
    TRY_ASSIGN(const TimeMs since, parse_revoke_since(arguments.revoke_since, review.rules_version));
    count = static_cast<std::size_t>(std::ranges::count_if(review.keys, [&](const KeyToReview& key) {
      return key.record.registered_ms() != 0 && key.record.registered_ms() >= since.value;
    }));
    if (prints && count == 0) context.out << "None of the keys has a registration time since then.\n";
  } else if (prints && !arguments.yes && !review.keys.empty() && on_terminal()) {
    count = ask_how_many_to_revoke(context, review.keys.size());
  }
  if (count > 0)
    TRY(revoke_reviewed_keys(context, config, arguments.party, std::span(review.keys).first(count),
                             review.ledger_time));
  else if (prints && !review.keys.empty())
    context.out << "Next: to revoke the keys that were registered since a time, run `kimberlite key review --as "
                << arguments.party << " --revoke-since TIME`.\nTo revoke one key, run `kimberlite key revoke KEY --as "
                << arguments.party << "`.\n";
  return key_review_to_json(review, count);
}

Result<bool> apply_end_with_root_key(NodeClient& node, v1::KeyRecord& key) {
  if (key.revoked_ms() != 0 || !ledger::ends_with_root_key(key)) return false;
  TRY_ASSIGN(const auto value, node.value("participant/" + key.party()));
  v1::ParticipantRecord participant;
  if (!value || !participant.ParseFromString(*value) || participant.root_replacements() == key.root_replacements())
    return false;
  key.set_revoked_ms(participant.root_replaced_ms());
  return true;
}

bool apply_end_with_root_key(const Context& context, const ClientConfig& config, v1::KeyRecord& key) {
  if (!ledger::ends_with_root_key(key)) return false;
  const auto has_ended =
      call_any_node(config, context.timeout_ms(), [&](NodeClient& node) { return apply_end_with_root_key(node, key); });
  if (!has_ended)
    context.err << "warning: could not check whether the key of " << printable(key.holder())
                << " has ended with the root key.\n";
  return has_ended.value_or(false);
}

std::vector<std::string> fetch_key_notes(const Context& context, const ClientConfig& config, v1::KeyRecord key) {
  if (!apply_end_with_root_key(context, config, key)) return {};
  return {"This key was revoked when the root key of " + key.party() + " was replaced. It can no longer sign."};
}

}  // namespace kimberlite::cli
