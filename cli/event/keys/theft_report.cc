#include "cli/event/keys/theft_report.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <cstddef>
#include <string_view>
#include <utility>

#include "cli/event/keys/inverse_events.h"
#include "cli/terminal/message_fields.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/options.pb.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

/// A remedy that needs facts from the owner, which are in capitals. {as} stands for the party, and any other name in
/// braces for that field of the event.
struct RemedyText {
  std::string_view event;
  std::string_view text;
};

constexpr std::string_view kNewNodeRemedy =
    "Run `kimberlite keys new new-node.key`, `kimberlite node register new-node.key --node-address HOST:PORT --as "
    "{as}` "
    "and `kimberlite node ready new-node.key --as {as}`. Only the last command ends the key that votes now. Then "
    "install "
    "the new key on your node (manual/operations/keys.md). If the node has changed too often, the refusal says when to "
    "try again.";

constexpr std::array kRemedyTexts{
    RemedyText{"ban.amend",
               "Restore its scope with `kimberlite ban amend {origin} --as {as}` and that command's options."},
    RemedyText{"ban.lift", "Run `kimberlite ban impose {origin} --instrument LAW --as {as}`, with the ban's scope."},
    RemedyText{
        "contact.withdraw",
        "Publish your own details again with `kimberlite contact publish {participant} --name NAME --phone NUMBER --as "
        "{as}`, and --holder for an office."},
    RemedyText{"correct.sign",
               "If it is still pending, run `kimberlite correct reject {id} --cause theft --as {as}`. Otherwise "
               "correct the record again."},
    RemedyText{"measure.impose",
               "Only a motion can lift it. Run `kimberlite measure lift {id} --propose MOTION_ID --as {as}`."},
    RemedyText{"motion.open", "While it is open, run `kimberlite motion object {id} --cause theft --as {as}`."},
    RemedyText{"motion.support", "While it is open, run `kimberlite motion object {id} --cause theft --as {as}`."},
    RemedyText{"node.ready", kNewNodeRemedy},
    RemedyText{"node.register", kNewNodeRemedy},
    RemedyText{"node.retire", kNewNodeRemedy},
    RemedyText{"node.set_address", "Run `kimberlite node set-address HOST:PORT --as {as}`."},
    RemedyText{"participant.receipts", "Run `kimberlite participant receipts POLICY --as {as}`."},
    RemedyText{"participant.withdraw", "Ask the Chair to admit you again (manual/operations/join.md)."},
};

std::string key_kind_name(const v1::KeyRecord& key) {
  const auto* kind = v1::KeyKind_descriptor()->FindValueByNumber(key.kind());
  return kind == nullptr ? "unknown" : value_name(*kind);
}

std::pair<std::string, std::string> kind_and_holder(const KeyToReview& key, const TheftFindings& found) {
  if (key.viewing_serial != 0) return {"viewing", absl::StrCat(found.scope.party, "-", key.viewing_serial)};
  const v1::KeyRecord& record = found.records.at(key.public_key);
  return {record.kind() == v1::KEY_KIND_BODY ? "office" : key_kind_name(record), record.holder()};
}

bool has_no_effect_now(const SignedAct& act, const TheftFindings& found) {
  const std::string_view name = event_name(act.event);
  if (name == "participant.withdraw") return !found.is_leaving;
  if (name == "measure.impose")
    return std::ranges::any_of(found.self_suspensions, [&](const v1::MeasureRecord& measure) {
      return measure.id() == act.event.measure_impose().id() && measure.to_ms() != 0;
    });
  if (name == "node.set_address")
    return std::ranges::count(found.nodes, text_at(event_to_json(act.event), "node_address"),
                              &v1::ValidatorEntry::node_address) == 0;
  if (const auto root = found.records.find(act.signer);
      root != found.records.end() && (name == "key.seal" || name == "key.replace"))
    return root->second.revoked_ms() != 0 ||
           (found.ended.contains(act.signer) &&
            has_feature(found.rules_version, RulesFeature::kRecoveryKeyEndsWithItsKey));
  return !act.keys.empty() && name != "key.revoke" &&
         std::ranges::all_of(act.keys, [&](const std::string& key) { return found.ended.contains(key); });
}

std::optional<std::string> written_remedy(const v1::Event& event, const std::string& party) {
  const auto known = std::ranges::find(kRemedyTexts, event_name(event), &RemedyText::event);
  if (known == kRemedyTexts.end()) return std::nullopt;
  std::vector<std::pair<std::string, std::string>> values{{"{as}", party}};
  for (const FlatField& field : flatten_fields(event_to_json(event)))
    values.emplace_back("{" + field.path + "}", field.value);
  return absl::StrReplaceAll(std::string(known->text), values);
}

std::string replacement_remedy(const SignedAct& act) {
  const std::string& number = act.event.certificate_replace().number();
  return absl::StrCat("A replacement cannot be undone, and the thief can print ", number,
                      ". Ask the importer to hold any goods with either number. Run `kimberlite lost ", number,
                      " --cause theft --as ", act.party, "` and `kimberlite replace NEW_NUMBER --replaces ", number,
                      " --as ", act.party, "`, and send the importer the new certificate.");
}

/// Returns a remedy that only the schema is needed for.
std::string general_remedy(const SignedAct& act, const TheftFindings& found) {
  const auto content = open_event(act.event);
  if (!content) return "Upgrade this program, and review again.";
  const std::string record = required_record_key(*content);
  if (act.event.has_certificate_replace()) return replacement_remedy(act);
  if (record.starts_with("certificate/") && has_feature(found.rules_version, RulesFeature::kCorrections))
    return "`kimberlite correct " + record.substr(record.find('/') + 1) + "` lists what you can do.";
  if (has_feature(found.rules_version, RulesFeature::kCorrections)) {
    const std::string_view name = content->kind->name;
    const std::string rest = absl::StrCat(text_at(event_to_json(act.event), "id"), " --cause theft --as ", act.party);
    if (name == "licence.revoke") return "Run `kimberlite correct licence " + rest + " --revive`.";
    if (name == "stock.write_off") return "Run `kimberlite correct write-off " + rest + "`.";
    if (name == "production.note" || name == "purchase.note")
      return "Run `kimberlite correct note " + rest + " --cancel`.";
  }
  return "Tell the Chair, and see `kimberlite " +
         (record.empty() ? "help " + std::string(content->kind->name) : "show " + record) + "`.";
}

std::string fields_in_one_line(const v1::Event& event) {
  boost::json::object fields = event_to_json(event);
  for (const char* unreadable : {"action", "proof", "proofs", "encrypted_value", "first_value"})
    fields.stable_erase(unreadable);
  std::string line;
  for (const FlatField& field : flatten_fields(fields))
    absl::StrAppend(&line, line.empty() ? "" : "; ", field.label, " ", field.value);
  return line;
}

std::vector<std::string> exposed_prices(const TheftFindings& found) {
  const auto& keys = found.viewing_keys;
  if (keys.empty()) return {};
  std::vector<std::string> sentences{"With a root or office key, a thief can read all prices of " + found.scope.party +
                                     " from your node until you end that key. Those prices stay exposed."};
  for (std::size_t at = 0; at < keys.size(); ++at) {
    const KeyToReview* listed = found.listed(keys[at].public_key());
    const auto names_it = [&](const SignedAct& act) {
      return std::ranges::count(act.keys, keys[at].public_key()) != 0;
    };
    if (listed == nullptr && std::ranges::none_of(found.acts, names_it)) continue;
    std::string sentence = absl::StrCat("Anyone who has viewing key ", keys[at].serial(),
                                        " can read the prices entered from ", format_time(TimeMs{keys[at].from_ms()}));
    if (listed != nullptr || at + 1 == keys.size()) {
      absl::StrAppend(&sentence, " on, including new ones. ",
                      listed != nullptr && listed->is_foreign
                          ? "This home folder LACKS it. If it is not yours, or was stored with a stolen key, run `"
                          : "If it was stored with a stolen key, run `",
                      review_command(found.scope), " --revoke ", to_hex(keys[at].public_key()), "`.");
    } else {
      std::int64_t until_ms = keys[at + 1].from_ms() + ledger::kPreviousViewingKeyDays * kDayMs;
      if (at + 2 < keys.size()) until_ms = std::min(until_ms, keys[at + 2].from_ms());
      absl::StrAppend(&sentence, " to ", format_time(TimeMs{until_ms}),
                      ". If you lack it, ask each partner for `kimberlite values export --partner ", found.scope.party,
                      " --out FILE`.");
    }
    sentences.push_back(std::move(sentence));
  }
  return sentences;
}

}  // namespace

std::string review_command(const TheftScope& scope) {
  return "kimberlite key review --as " + scope.party +
         (scope.stolen_key.empty() ? "" : " --key " + to_hex(scope.stolen_key)) +
         (scope.since ? " --since " + format_time(*scope.since) : "");
}

std::string describe_listed_key(const KeyToReview& key, const TheftFindings& found) {
  const auto [kind, holder] = kind_and_holder(key, found);
  return kind + " key " + printable(holder);
}

ActRemedy remedy_for(const SignedAct& act, const TheftFindings& found) {
  const std::string& party = found.scope.party;
  if (act.party != party) return {"It was signed for " + act.party + ". Tell that party and the Chair."};
  if (const auto content = open_event(act.event); content && !authorizing_motion(*content).empty())
    return {"It carries out a motion. Tell the Chair if it differs from `kimberlite show motion/" +
            authorizing_motion(*content) + "`."};
  if (act.superseded_at != 0) return {absl::StrCat("Entry ", act.superseded_at, " has changed this again."), true};
  if (has_no_effect_now(act, found)) return {"This is no longer in force.", true};
  for (const std::string& key : act.keys)
    if (found.listed(key) != nullptr)
      return {"Run `" + review_command(found.scope) + " --revoke " + to_hex(key) + "`."};
  if (const auto revoked = found.records.find(act.event.key_revoke().public_key());
      revoked != found.records.end() && ledger::is_registered_by_event(revoked->second)) {
    const v1::KeyRecord& key = revoked->second;
    return {absl::StrCat(key.holder(), " needs a new key. Run `kimberlite key register KEY_FILE --kind ",
                         key_kind_name(key), " --holder ", key.holder(), key.exporting() ? " --exporting" : "",
                         key.importing() ? " --importing" : "",
                         key.to_ms() == 0 ? "" : " --to " + format_time(TimeMs{key.to_ms()}), " --as ", party, "`.")};
  }
  if (act.event.has_certificate_lost())
    for (const SignedAct& later : found.acts)
      if (later.event.has_certificate_replace() &&
          later.event.certificate_replace().replaces() == act.event.certificate_lost().number())
        return {absl::StrCat("The certificate was then replaced. Follow the advice for entry ", later.log_index, ".")};
  if (auto inverse = inverse_of(act.event)) {
    std::string text = "Run `" + command_that_sends(*inverse, party) + "`.";
    if (inverse->has_certificate_void()) text += " If the goods were shipped, ask the importer to hold them.";
    if (inverse->has_certificate_void() && has_feature(found.rules_version, RulesFeature::kCorrections))
      absl::StrAppend(&text, " If a shipment was entered but nothing left, run `kimberlite correct cancel ",
                      inverse->certificate_void().number(), " --cause theft --as ", party, "` instead.");
    if (const std::string advice = advice_after_undo(*inverse, party); !advice.empty()) text += " " + advice;
    const std::vector<int> signers = signers_of(*event_kind_named(event_name(*inverse)), found.rules_version);
    if (std::ranges::count(signers, int{v1::EventOption::OWN_KEY}) == 0) inverse.reset();
    return {std::move(text), false, std::move(inverse)};
  }
  return {written_remedy(act.event, party).value_or(general_remedy(act, found))};
}

std::string advice_after_undo(const v1::Event& undo, const std::string& party) {
  if (event_name(undo) != "contact.withdraw") return "";
  return "This does not restore earlier contact details. " + written_remedy(undo, party).value_or("");
}

std::string node_key_remedy(const std::string& party) {
  return absl::StrReplaceAll(std::string(kNewNodeRemedy), {{"{as}", party}});
}

void print_signed_acts(const TheftFindings& found, std::uint64_t after, const std::string& heading, std::ostream& out) {
  if (found.acts.empty() || found.acts.back().sequence <= after) return;
  out << '\n' << heading << "\n\n";
  for (const SignedAct& act : found.acts) {
    if (act.sequence <= after) continue;
    const ActRemedy remedy = remedy_for(act, found);
    out << "entry " << act.log_index << "  " << format_time(act.time) << "  " << event_name(act.event) << "  by "
        << printable(found.name_of(act.signer)) << "\n    " << printable(fields_in_one_line(act.event)) << "\n    "
        << (remedy.has_ended ? "" : "Not yours? ") << printable(remedy.text) << '\n';
  }
}

void print_theft_findings(const TheftFindings& found, std::ostream& out) {
  const std::string signers = std::string(found.scope.stolen_key.empty() ? "The old root key" : "This key") +
                              " and the keys that it added have signed ";
  const std::string since = found.scope.since ? " since " + format_time(*found.scope.since) : "";
  print_signed_acts(found, 0, signers + "these events" + since + ":", out);
  out << '\n';
  if (found.acts.empty() && !found.log_error) out << signers << "no event" << since << ".\n";
  for (const std::string& sentence : found.undone) out << printable(sentence) << '\n';
  for (const v1::ValidatorEntry& node : found.nodes)
    out << "Check that this is your node: " << printable(node.node_address()) << ", with the key "
        << to_hex(node.node_key()) << ".\n";
  Table table({">no.", "added", "registered by", "kind", "holder", "public key"});
  std::size_t number = 0;
  for (const KeyToReview& key : found.keys) {
    auto [kind, holder] = kind_and_holder(key, found);
    table.add({std::to_string(++number), key.added_ms == 0 ? "" : format_time(TimeMs{key.added_ms}), key.source,
               std::move(kind), holder + (key.is_foreign ? " (NOT in this home folder)" : ""), to_hex(key.public_key)});
  }
  for (const KeyToReview& key : found.node_keys)
    table.add({"", format_time(TimeMs{key.added_ms}), key.source, "node", found.scope.party, to_hex(key.public_key)});
  if (table.empty()) return;
  out << "\nThese keys are still valid, and a thief may hold some of them:\n\n";
  table.print(out);
  out << '\n';
}

void print_theft_summary(const TheftFindings& found, std::ostream& out) {
  for (const std::string& sentence : exposed_prices(found)) out << sentence << '\n';
  for (const KeyToReview& key : found.node_keys)
    if (!found.scope.recognized.contains(key.public_key))
      out << "The node key " << to_hex(key.public_key)
          << " is STILL VALID, and this command cannot end it. Compare it with "
             "`kimberlite keys show` of your node's key file. Not yours? "
          << node_key_remedy(found.scope.party) << '\n';
  if (const auto& since = found.scope.since; since && !found.signed_before.empty())
    out << "In the day before " << format_time(*since)
        << " (UTC), the stolen key also signed events that are NOT LISTED ("
        << absl::StrJoin(found.signed_before, ", ", absl::PairFormatter(": ")) << "). To check them, run `"
        << review_command({found.scope.party, found.scope.stolen_key, TimeMs{since->value - kLookBackMs}}) << "`.\n";
  if (found.gaps.empty())
    out << "The list is complete up to log entry " << found.log_size.value - 1 << " (" << format_time(found.log_time)
        << ").\n";
  for (const std::string& gap : found.gaps) out << "The list is NOT COMPLETE. " << printable(gap) << '\n';
  out << "If other keys were stored with the stolen one, review each with `kimberlite key review --as "
      << found.scope.party << " --key KEY`.\n";
  out << "Office records are not on the ledger. Check the companies, invitations and applications in the web "
         "console.\n";
  if (!found.keys.empty() && !found.scope.since)
    out << "Next: to end the keys that were added since a theft, run `" << review_command(found.scope)
        << " --revoke-since TIME`, with --keep KEY for each newer key of your own.\n";
}

boost::json::object theft_findings_to_json(const TheftFindings& found, const std::vector<v1::KeyRecord>& revoked) {
  namespace json = boost::json;
  json::array kept;
  json::array viewing;
  for (const KeyToReview& key : found.keys)
    if (key.viewing_serial == 0)
      kept.push_back(message_to_json(found.records.at(key.public_key)));
    else
      viewing.push_back(json::object{
          {"serial", key.viewing_serial}, {"public_key", to_hex(key.public_key)}, {"foreign", key.is_foreign}});
  json::array node_keys;
  for (const KeyToReview& key : found.node_keys) node_keys.emplace_back(to_hex(key.public_key));
  json::object before;
  for (const auto& [name, count] : found.signed_before) before[name] = count;
  json::array events;
  for (const SignedAct& act : found.acts) {
    const ActRemedy remedy = remedy_for(act, found);
    events.push_back(json::object{{"log_index", act.log_index},
                                  {"time", format_time(act.time)},
                                  {"signer", to_hex(act.signer)},
                                  {"event", event_to_json(act.event)},
                                  {"ended", remedy.has_ended},
                                  {"can_undo", remedy.undo.has_value()},
                                  {"remedy", remedy.text}});
  }
  const auto messages = [](const auto& list) {
    json::array array;
    for (const auto& message : list) array.push_back(message_to_json(message));
    return array;
  };
  const auto texts = [](const std::vector<std::string>& list) { return json::array(list.begin(), list.end()); };
  return {{"undone", texts(found.undone)},
          {"revoked", messages(revoked)},
          {"kept", std::move(kept)},
          {"nodes", messages(found.nodes)},
          {"kept_viewing_keys", std::move(viewing)},
          {"kept_node_keys", std::move(node_keys)},
          {"signed_before", std::move(before)},
          {"events", std::move(events)},
          {"exposed", texts(exposed_prices(found))},
          {"log_size", found.log_size.value},
          {"complete", found.gaps.empty()},
          {"gaps", texts(found.gaps)}};
}

}  // namespace kimberlite::cli
