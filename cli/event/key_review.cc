#include "cli/event/key_review.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <absl/time/clock.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <iterator>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "cli/event/confirmation.h"
#include "cli/event/keys/inverse_events.h"
#include "cli/event/keys/key_rotation.h"
#include "cli/event/keys/theft_findings.h"
#include "cli/event/keys/theft_report.h"
#include "cli/home/file_values.h"
#include "cli/home/signing.h"
#include "cli/home/viewing_keys.h"
#include "cli/home/wallet.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/proven_records.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

/// Until its revocation, an administrator can add offices, and those can add traders.
constexpr int kRevocationRoundsMax = 3;
/// The ledger accepts values for the last two viewing keys. One more run may only finish an interrupted rotation.
constexpr int kViewingRotationsMax = 3;
/// A trader's key comes from an office, and the office's from an administrator.
constexpr int kRegistrantsMax = 2;
/// By how much the user's watch may be ahead.
constexpr std::int64_t kTheftTimeToleranceMs = 60'000;
/// Later, the same command more likely means a new replacement for which the user has mixed up the files.
constexpr std::int64_t kReplacementRepeatMsMax = kDayMs;

/// What the user wants to end.
struct ReviewChoice {
  TheftScope scope = {};
  std::optional<TimeMs> revoke_since = {};
  std::set<std::string> keys = {};
  std::set<std::uint64_t> entries = {};
};

Result<std::optional<TimeMs>> parse_review_time(const std::string& option, const std::string& text) {
  if (text.empty()) return std::optional<TimeMs>();
  if (const auto time = parse_time(text.contains('T') ? text : text + "T00:00:00Z")) return std::optional(*time);
  return fail(Reason::BAD_REQUEST, option, "this is neither a date nor a time",
              "Write it as 2007-01-31 or 2007-01-31T12:00:00Z.");
}

Result<void> check_theft_time(const Context& context, const std::string& option, const std::string& text) {
  TRY_ASSIGN(const auto time, parse_review_time(option, text));
  if (!time) return {};
  TRY_ASSIGN(const auto genesis, load_home_genesis(context.options));
  const TimeMs earliest{time->value - kTheftTimeToleranceMs};
  const TimeMs wall{genesis.genesis->clock() == v1::CLOCK_REPLAY ? 0 : absl::ToUnixMillis(absl::Now())};
  if (earliest <= wall) return {};
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  const TimeMs ledger_time{status.ledger_time_ms()};
  if (earliest <= ledger_time) return {};
  return fail(Reason::BAD_REQUEST, option, "this time is in the future, so nothing was changed",
              "It is now " + format_time(std::max(wall, ledger_time)) +
                  ". Give the earliest possible time of the theft in UTC, not in local time.");
}

/// The thief or the review may revoke the office key that normally gives read access.
GlobalOptions reading_with_root_key(GlobalOptions options, const GenesisDocument& genesis, const std::string& party) {
  const auto root_file = std::filesystem::path(options.home) / "keys" / party / "root.key";
  if (std::error_code status; options.read_as.empty() && genesis.genesis->log_readers() == v1::LOG_READERS_MEMBERS &&
                              std::filesystem::exists(root_file, status))
    options.read_as = party;
  return options;
}

Result<std::set<std::string>> parse_review_keys(const std::string& option, const std::vector<std::string>& texts) {
  std::set<std::string> keys;
  for (const std::string& text : texts) {
    const auto bytes = from_hex(text);
    if (!bytes || bytes->size() != PublicKey::kSize)
      return fail(Reason::BAD_REQUEST, option, "a public key has 64 hexadecimal digits",
                  "Copy it from the list of keys.");
    keys.insert(*bytes);
  }
  return keys;
}

Result<ReviewChoice> parse_review_choice(const KeyReviewArguments& arguments) {
  ReviewChoice choice{.scope = {.party = arguments.party}};
  choice.entries.insert(arguments.undo.begin(), arguments.undo.end());
  TRY_ASSIGN(choice.revoke_since, parse_review_time("--revoke-since", arguments.revoke_since));
  TRY_ASSIGN(choice.scope.since, parse_review_time("--since", arguments.since));
  if (choice.revoke_since)
    choice.scope.since = std::min(*choice.revoke_since, choice.scope.since.value_or(*choice.revoke_since));
  TRY_ASSIGN(choice.keys, parse_review_keys("--revoke", arguments.revoke));
  TRY_ASSIGN(choice.scope.recognized, parse_review_keys("--keep", arguments.keep));
  if (std::ranges::find_first_of(choice.keys, choice.scope.recognized) != choice.keys.end())
    return fail(Reason::BAD_REQUEST, "--keep", "--revoke names the same key", "Remove one of the two options.");
  if (!arguments.stolen_key.empty()) {
    TRY_ASSIGN(const auto stolen, parse_review_keys("--key", {arguments.stolen_key}));
    choice.scope.stolen_key = *stolen.begin();
    if (choice.revoke_since) choice.keys.insert(choice.scope.stolen_key);
  }
  return choice;
}

/// Fails if an option names something that the review cannot end. What an earlier run has ended is accepted.
Result<void> check_review_choice(const ReviewChoice& choice, const TheftFindings& found) {
  // Under older rules, only the log shows when a key was registered.
  const bool needs_log =
      !choice.entries.empty() ||
      (choice.revoke_since && !has_feature(found.rules_version, RulesFeature::kOfficesManageTraders));
  if (needs_log && found.log_error) return std::unexpected(*found.log_error);
  const auto is_viewing_key = [&](const std::string& key) {
    return std::ranges::count(found.viewing_keys, key, &v1::EarlierViewingKey::public_key) != 0;
  };
  for (const std::string& key : choice.scope.recognized)
    if (!found.records.contains(key) && !is_viewing_key(key))
      return fail(Reason::BAD_REQUEST, "--keep", to_hex(key) + " is not one of your keys",
                  "Copy the key from the list.");
  for (const v1::ValidatorEntry& node : found.nodes)
    if (choice.keys.contains(node.node_key()))
      return fail(Reason::BAD_REQUEST, "--revoke", "only a new node key ends a node key",
                  node_key_remedy(choice.scope.party));
  for (const std::string& key : choice.keys)
    if (found.listed(key) == nullptr && !found.ended.contains(key))
      return fail(Reason::BAD_REQUEST, "--revoke", to_hex(key) + " is not among the listed keys",
                  "Copy the key from the list.");
  for (const std::uint64_t entry : choice.entries)
    if (std::ranges::none_of(found.acts, [&](const SignedAct& act) {
          return act.log_index == entry && (remedy_for(act, found).undo || remedy_for(act, found).has_ended);
        }))
      return fail(Reason::BAD_REQUEST, "--undo",
                  absl::StrCat("entry ", entry, " is not a listed event that the root key can take back"),
                  "Follow the advice in the list.");
  return {};
}

/// Returns true if --keep names the key, or a key that has led to it without being stolen or chosen.
bool is_covered_by_keep(std::string key, const ReviewChoice& choice, const TheftFindings& found) {
  for (int step = 0; step <= kRegistrantsMax; ++step) {
    if (choice.scope.recognized.contains(key)) return step == 0 || !found.stolen.contains(key);
    const auto record = found.records.find(key);
    if (choice.keys.contains(key) || record == found.records.end()) break;
    key = record->second.registered_by();
  }
  return false;
}

/// Returns the listed keys that the user has chosen, and those that the chosen keys have added.
std::vector<KeyToReview> chosen_keys(const ReviewChoice& choice, const TheftFindings& found) {
  std::set<std::string> chosen = choice.keys;
  for (const SignedAct& act : found.acts)
    if (chosen.contains(act.signer) && !choice.scope.recognized.contains(act.signer) &&
        act.time.value >= choice.revoke_since.value_or(TimeMs{}).value)
      chosen.insert(act.keys.begin(), act.keys.end());
  std::vector<KeyToReview> keys;
  std::ranges::copy_if(found.keys, std::back_inserter(keys), [&](const KeyToReview& key) {
    const bool is_recent = choice.revoke_since && key.added_ms != 0 && key.added_ms >= choice.revoke_since->value;
    // Viewing keys are stored with the root key, so its thief may have those of any age.
    const bool is_copied = choice.revoke_since && key.viewing_serial != 0;
    return (is_recent || is_copied || chosen.contains(key.public_key)) &&
           !is_covered_by_keep(key.public_key, choice, found);
  });
  return keys;
}

std::vector<v1::Event> chosen_undo_events(const ReviewChoice& choice, const TheftFindings& found) {
  std::vector<v1::Event> events;
  for (const SignedAct& act : found.acts)
    if (choice.entries.contains(act.log_index))
      if (auto undo = remedy_for(act, found).undo) events.push_back(*std::move(undo));
  return events;
}

/// Parses numbers and ranges, such as "1-3 5". Returns nullopt unless all typed numbers are among `allowed`.
std::optional<std::set<std::uint64_t>> parse_chosen_numbers(const std::string& reply,
                                                            const std::set<std::uint64_t>& allowed) {
  std::set<std::uint64_t> numbers;
  for (const auto word : absl::StrSplit(reply, absl::ByAnyChar(", "), absl::SkipEmpty())) {
    const std::vector<std::string> ends = absl::StrSplit(word, absl::MaxSplits('-', 1));
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    if (!absl::SimpleAtoi(ends.front(), &first) || !absl::SimpleAtoi(ends.back(), &last) || first > last ||
        !allowed.contains(first) || !allowed.contains(last))
      return std::nullopt;
    numbers.insert(allowed.find(first), allowed.upper_bound(last));
  }
  return numbers;
}

/// Repeats the question until the reply is valid or the input ends.
std::set<std::uint64_t> ask_for_numbers(const Context& context, const std::string& question,
                                        const std::set<std::uint64_t>& allowed) {
  for (std::string reply; !allowed.empty();) {
    context.err << question << " For none, press Enter: " << std::flush;
    if (!std::getline(std::cin, reply)) break;
    if (auto numbers = parse_chosen_numbers(reply, allowed)) return *std::move(numbers);
  }
  return {};
}

/// Lets the user add to the choice.
void ask_what_to_end(const Context& context, const TheftFindings& found, ReviewChoice& choice) {
  context.out.flush();
  std::set<std::uint64_t> rows;
  for (std::size_t row = 1; row <= found.keys.size(); ++row) rows.insert(row);
  for (const std::uint64_t row :
       ask_for_numbers(context, "Which keys may the thief hold? Give their numbers, such as 1-3 5.", rows))
    choice.keys.insert(found.keys[row - 1].public_key);
  std::set<std::uint64_t> entries;
  for (const SignedAct& act : found.acts)
    if (remedy_for(act, found).undo) entries.insert(act.log_index);
  choice.entries = ask_for_numbers(
      context, "This command can take back the entries " + absl::StrJoin(entries, " ") + ". Which are not yours?",
      entries);
  if (choice.keys.empty() && choice.entries.empty() && !choice.scope.since) return;
  for (const KeyToReview& key : found.keys) {
    if (key.viewing_serial == 0 || choice.scope.recognized.contains(key.public_key)) continue;
    if (choice.keys.contains(key.public_key) ||
        prompt_yes_no(context, "The thief of a root key may also have the " + describe_listed_key(key, found) +
                                   ", which reads new prices. End it too?")) {
      // The older viewing key ends with this one.
      choice.keys.insert(key.public_key);
      return;
    }
  }
}

/// Returns one line for each key and event that the choice ends.
std::string describe_review_choice(const ReviewChoice& choice, const TheftFindings& found) {
  std::string plan;
  for (const KeyToReview& key : chosen_keys(choice, found))
    plan += "  end the " + describe_listed_key(key, found) + " (" + to_hex(key.public_key) + ")" +
            (key.viewing_serial == 0 ? "\n" : " by creating new ones, which your node will need\n");
  for (const v1::Event& event : chosen_undo_events(choice, found))
    plan += "  run " + printable(command_that_sends(event, choice.scope.party)) + "\n";
  return plan;
}

v1::Event revocation_of(const KeyToReview& key) {
  v1::Event event;
  event.mutable_key_revoke()->set_public_key(key.public_key);
  return event;
}

/// One run of the review. It keeps no file of its own, because the ledger shows what is left to do.
class GuidedReview {
 public:
  GuidedReview(const Context& context, ClientConfig config, GenesisDocument genesis, ReviewChoice choice,
               std::uint64_t height)
      : context_(context),
        notes_(context.options.json ? context.err : context.out),
        config_(std::move(config)),
        genesis_(std::move(genesis)),
        choice_(std::move(choice)),
        search_(context, config_, genesis_, choice_.scope),
        wallet_(std::filesystem::path(context.options.home) / "keys", context.err),
        height_(height) {}

  Result<boost::json::object> run(bool may_ask) {
    TRY(refresh());
    const bool prints = !context_.options.json;
    if (prints) print_theft_findings(found_, context_.out);
    const std::uint64_t shown = found_.acts.empty() ? 0 : found_.acts.back().sequence;
    TRY(check_review_choice(choice_, found_));
    const bool prompts = may_ask && prints && can_ask(context_);
    const bool asks = prompts && !choice_.revoke_since && choice_.keys.empty() && choice_.entries.empty();
    if (asks) ask_what_to_end(context_, found_, choice_);
    Result<void> ended;
    if (announce_choice(prompts))
      ended = end_chosen();
    else if (!asks)
      ended = fail(Reason::BAD_REQUEST, "key review", "you did not confirm, so nothing was ended",
                   "Add --keep KEY for each key of your own.");
    print_new_viewing_keys();
    if (prints) {
      print_signed_acts(found_, shown, "These events were signed in the meantime:", context_.out);
      print_theft_summary(found_, context_.out);
    }
    TRY(ended);
    boost::json::object result = theft_findings_to_json(found_, revoked_);
    boost::json::array& files = result["new_viewing_keys"].emplace_array();
    for (const RotatedViewingKey& key : rotated_) files.emplace_back(key.file.string());
    return result;
  }

 private:
  [[nodiscard]] const std::string& party() const { return choice_.scope.party; }

  Result<void> refresh() {
    TRY_ASSIGN(found_, search_.find(height_));
    return {};
  }

  /// Names all that is about to end. Returns false if the user declines.
  bool announce_choice(bool prompts) {
    const std::string plan = describe_review_choice(choice_, found_);
    if (plan.empty() || context_.options.json) return true;
    context_.out.flush();
    (prompts ? context_.err : context_.out) << "This command will:\n" << plan << std::flush;
    return !prompts || prompt_yes_no(context_, "A key ends permanently. Go ahead?");
  }

  Result<void> end_chosen() {
    const std::vector<KeyToReview> keys = chosen_keys(choice_, found_);
    if (keys.empty() && chosen_undo_events(choice_, found_).empty()) return {};
    std::uint32_t viewing_serial = 0;
    for (const KeyToReview& key : keys) viewing_serial = std::max(viewing_serial, key.viewing_serial);
    if (const auto usable = check_root_key(); !usable) {
      print_offline_commands(keys, viewing_serial);
      return usable;
    }
    TRY(revoke_signing_keys());
    if (viewing_serial != 0) TRY(rotate_past(viewing_serial));
    // One refusal, such as for a motion that has closed, must not hold up the other events.
    Result<void> outcome;
    const std::vector<v1::Event> events = chosen_undo_events(choice_, found_);
    for (const v1::Event& event : events)
      if (const auto sent = submit({&event, 1}, "accepted " + std::string(event_name(event))); !sent) {
        context_.err << "warning: this failed: " << printable(command_that_sends(event, party())) << '\n';
        outcome = sent;
      } else if (const std::string advice = advice_after_undo(event, party()); !advice.empty()) {
        notes_ << printable(advice) << '\n';
      }
    if (!events.empty()) TRY(refresh());
    return outcome;
  }

  [[nodiscard]] Result<void> check_root_key() const {
    const auto file = std::filesystem::path(context_.options.home) / "keys" / party() / "root.key";
    const auto key = public_key_for_display(file, context_.err);
    const auto record = found_.records.find(key ? std::string(key->view()) : "");
    if (record != found_.records.end() && !found_.ended.contains(record->first)) return {};
    return fail(Reason::BAD_REQUEST, file.string(),
                "this file does not hold the current root key, so nothing was ended",
                "Put that key there, or use the commands above.");
  }

  void print_offline_commands(const std::vector<KeyToReview>& keys, std::uint32_t viewing_serial) {
    notes_ << "With an offline root key, run these commands on its machine:\n";
    int number = 0;
    const auto print_signing = [&](const std::string& command) {
      notes_ << "  " << printable(command) << " --save review-" << ++number << ".envelope\n";
    };
    for (const KeyToReview& key : keys)
      if (key.viewing_serial == 0) print_signing(command_that_sends(revocation_of(key), party()));
    for (const v1::Event& event : chosen_undo_events(choice_, found_))
      print_signing(command_that_sends(event, party()));
    if (viewing_serial != 0) {
      for (std::uint32_t serial = found_.viewing_keys.back().serial() + 1; serial <= viewing_serial + 2; ++serial) {
        const std::string file = home_viewing_key_file("", party(), serial).string();
        notes_ << "  kimberlite keys new " << file << " --viewing\n";
        print_signing("kimberlite key viewing " + file + " --as " + party());
      }
      notes_ << "Back up the new viewing keys. " << node_installation();
    }
    notes_ << "Then submit the files in order with `kimberlite send FILE`, and review again.\n";
  }

  Result<void> submit(std::span<const v1::Event> events, const std::string& success) {
    TRY_ASSIGN(const auto root, wallet_.root(party()));
    Submitter submitter(config_, context_.timeout_ms(), context_.timeout_ms() * kSubmitTimeoutFactor, context_.err);
    const TimeMs not_after{found_.ledger_time.value + kNotAfterMs};
    TRY_ASSIGN(const auto verdict,
               submitter.submit(sign_events(genesis_.chain_id, root, events, not_after, random_nonce()), party()));
    if (verdict.refusal) return std::unexpected(verdict.refusal->error());
    height_ = verdict.height;
    if (!context_.options.json) context_.out << success << ": final in block " << verdict.height << ".\n";
    return {};
  }

  Result<void> revoke_signing_keys() {
    for (int round = 0; round <= kRevocationRoundsMax; ++round) {
      std::vector<v1::Event> events;
      for (const KeyToReview& key : chosen_keys(choice_, found_))
        if (key.viewing_serial == 0) {
          events.push_back(revocation_of(key));
          revoked_.push_back(found_.records.at(key.public_key));
        }
      if (events.empty()) return {};
      for (std::span<const v1::Event> left = events; !left.empty();) {
        const std::size_t count = std::min(left.size(), kEnvelopeEventsMax);
        TRY(submit(left.first(count), absl::StrCat("Revoked ", count, count == 1 ? " key" : " keys")));
        left = left.subspan(count);
      }
      TRY(refresh());
    }
    return fail(Reason::WRONG_STATE, "key review", "further keys are still being added",
                "Review again, and revoke the key that adds them.");
  }

  /// Rotates the viewing key until a proof shows that the ledger refuses values for the key with this serial number.
  Result<void> rotate_past(std::uint32_t serial) {
    for (int rotation = 0; rotation < kViewingRotationsMax; ++rotation) {
      TRY_ASSIGN(auto key, rotate_viewing_key(context_, {.party = party(), .force = true}));
      height_ = std::max(height_, key.height);
      rotated_.push_back(std::move(key));
      TRY(refresh());
      if (found_.viewing_keys.back().serial() < serial + 2) continue;
      notes_ << "The ledger now refuses new prices for viewing key " << serial << " and all earlier ones.\n";
      return {};
    }
    return fail(Reason::UNAVAILABLE, "key review", "the ledger does not show the new viewing keys",
                "Review again with another --node.");
  }

  [[nodiscard]] std::string node_installation() const {
    return "Your node cannot open new prices until you copy the keys to viewing-keys/" + party() +
           "/ in its home folder, and run `kimberlited setup " + party() + "` there.\n";
  }

  void print_new_viewing_keys() {
    for (const RotatedViewingKey& key : rotated_)
      notes_ << "Back up the new viewing key " << key.file.string() << " now."
             << (key.node_file.empty() ? "\n" : " Your node has a copy.\n");
    if (std::ranges::any_of(rotated_, [](const RotatedViewingKey& key) { return key.node_file.empty(); }))
      notes_ << node_installation();
  }

  const Context& context_;
  std::ostream& notes_;  ///< for instructions that must not get lost with --json
  ClientConfig config_;
  GenesisDocument genesis_;
  ReviewChoice choice_;
  TheftSearch search_;
  Wallet wallet_;
  std::uint64_t height_;  ///< the block of the last event that this command has sent
  TheftFindings found_;
  std::vector<v1::KeyRecord> revoked_;
  std::vector<RotatedViewingKey> rotated_;
};

}  // namespace

Result<void> check_review_arguments(const Context& context, const KeyReviewArguments& arguments) {
  TRY(parse_review_choice(arguments));
  TRY(check_theft_time(context, "--revoke-since", arguments.revoke_since));
  return check_theft_time(context, "--since", arguments.since);
}

Result<std::optional<TimeMs>> find_recent_replacement(const Context& context, const std::string& party,
                                                      const std::string& recovery_key) {
  const auto keys = std::filesystem::path(context.options.home) / "keys";
  const auto root_file = keys / party / Wallet(keys, context.err).top_level_key_file(party);
  if (std::error_code status;
      std::filesystem::exists(keys / party / "next.key", status) || !std::filesystem::exists(root_file, status))
    return std::nullopt;
  TRY_ASSIGN(const auto root, public_key_for_display(root_file, context.err));
  TRY_ASSIGN(const auto genesis, load_home_genesis(context.options));
  TRY_ASSIGN(const auto config, load_client_config(reading_with_root_key(context.options, genesis, party)));
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  TRY_ASSIGN(const auto proven,
             fetch_proven_record(config, genesis, context.timeout_ms(), ledger::signing_key_key(root.view())));
  v1::KeyRecord key;
  if (!key.ParseFromString(proven.value.value_or("")) || key.party() != party || key.replaces().empty() ||
      key.revoked_ms() != 0 || status.ledger_time_ms() > key.from_ms() + kReplacementRepeatMsMax)
    return std::nullopt;
  TRY_ASSIGN(const auto digest,
             resolve_file_value(*event_kind_named("key.replace")->type->FindFieldByName("next_digest"), recovery_key));
  if (from_hex(digest) != key.next_digest()) return std::nullopt;
  return TimeMs{key.from_ms()};
}

Result<boost::json::object> review_keys(const Context& context, const KeyReviewArguments& arguments,
                                        const Verdict* replacement) {
  TRY(check_review_arguments(context, arguments));
  TRY_ASSIGN(auto choice, parse_review_choice(arguments));
  TRY_ASSIGN(auto genesis, load_home_genesis(context.options));
  Context reader{context.options, context.out, context.err, {}};
  const bool signs = replacement != nullptr || choice.revoke_since || !choice.keys.empty() || on_terminal();
  if (signs) reader.options = reading_with_root_key(context.options, genesis, arguments.party);
  TRY_ASSIGN(auto config, load_client_config(reader.options));
  if (replacement != nullptr && config.find(replacement->node) != nullptr) config.default_node = replacement->node;
  return GuidedReview(reader, std::move(config), std::move(genesis), std::move(choice),
                      replacement != nullptr ? replacement->height : 0)
      .run(!arguments.yes);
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
