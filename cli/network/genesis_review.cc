#include "cli/network/genesis_review.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include "cli/network/network_template.h"
#include "cli/network/participant_list.h"
#include "cli/network/permanent_choices.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/membership/write_quota.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/base/text_normalization.h"
#include "proto/genesis/parameter_defaults.h"
#include "proto/genesis/parameters.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

/// Returns all fields of the genesis document, with unset fields replaced by the defaults that the rules apply. Only
/// written_quorum stays unset, because its default depends on the number of participants.
boost::json::object effective_fields(v1::Genesis genesis) {
  constexpr std::int64_t kKilobyte = 1000;
  v1::NetworkRecord network;
  network.set_clock(genesis.clock());
  network.set_development(genesis.development());
  v1::Parameters parameters;
  parameters.set_objection_days(kObjectionDaysDefault);
  parameters.set_self_objection(kSelfObjectionDefault);
  parameters.set_key_delay_days(kKeyDelayDaysDefault);
  parameters.set_receipt_withdrawal_hours(kReceiptWithdrawalHoursDefault);
  parameters.set_late_entry_days(kLateEntryDaysDefault);
  parameters.set_rule_notice_days(kRuleNoticeDaysDefault);
  parameters.set_daily_kilobytes(static_cast<std::int32_t>(ledger::daily_quota_bytes(network) / kKilobyte));
  if (has_feature(genesis.rules(), RulesFeature::kMeetingNotice))
    parameters.set_meeting_notice_days(kMeetingNoticeDaysDefault);
  if (has_feature(genesis.rules(), RulesFeature::kMotionsLapse))
    parameters.set_motion_valid_days(kMotionValidDaysDefault);
  if (genesis.rules() >= parameter_since("confidential_values")) parameters.set_confidential_values(false);
  if (genesis.rules() >= parameter_since("document_megabytes"))
    parameters.set_document_megabytes(kDocumentMegabytesDefault);
  parameters.MergeFrom(genesis.parameters());
  *genesis.mutable_parameters() = std::move(parameters);
  genesis.set_rules(starting_rules_version(genesis));
  return all_fields(genesis);
}

/// Returns true if the newest list assigns the territory in the same way.
bool is_shipped_territory(const v1::GenesisTerritory& held) {
  const ShippedParticipant* shipped = newest_participant_list().find(held.participant());
  return shipped != nullptr && held.from_ms() == 0 && held.to_ms() == 0 &&
         std::ranges::count(shipped->territories, held.territory()) > 0;
}

/// Returns true if the newest list gives the participant exactly this form of numbers.
bool is_shipped_prefix(const v1::GenesisPrefix& prefix) {
  const ShippedParticipant* shipped = newest_participant_list().find(prefix.participant());
  return shipped != nullptr && prefix.from_ms() == 0 && prefix.to_ms() == 0 && prefix.prefix() == shipped->prefix &&
         prefix.digits() == shipped->digits;
}

/// Returns the document without what the table of unconnected participants and the lines of territories show in full. A
/// prefix or territory with its own period or number of digits stays in the result.
v1::Genesis without_unconnected(const v1::Genesis& document) {
  v1::Genesis rest = document;
  rest.clear_participants();
  rest.clear_prefixes();
  rest.clear_territories();
  std::map<std::string, std::int64_t> admitted;
  for (const v1::GenesisParticipant& participant : document.participants())
    if (participant.unconnected())
      admitted.emplace(participant.code(), participant.admitted_ms());
    else
      *rest.add_participants() = participant;
  const auto is_in_table = [&](const auto& entry) {
    const auto holder = admitted.find(entry.participant());
    return holder != admitted.end() && entry.from_ms() <= holder->second && entry.to_ms() == 0;
  };
  for (const v1::GenesisPrefix& prefix : document.prefixes())
    if (!is_in_table(prefix) || prefix.digits() != 0) *rest.add_prefixes() = prefix;
  for (const v1::GenesisTerritory& territory : document.territories())
    if (!is_in_table(territory) && !is_shipped_territory(territory)) *rest.add_territories() = territory;
  return rest;
}

/// Returns a copy of `document` in which every optional field has its default value.
v1::Genesis genesis_with_defaults(const v1::Genesis& document) {
  // parse_genesis fills in the timers and some of the parameters.
  v1::Genesis bare = document;
  bare.clear_heartbeat_ms();
  bare.clear_view_timeout_ms();
  bare.clear_parameters();
  for (v1::GenesisParticipant& participant : *bare.mutable_participants()) participant.clear_viewing_key();
  const auto filled = parse_genesis(format_genesis(bare));
  KIMBERLITE_ASSERT(filled.has_value(), "a valid document stays valid with default timers and parameters");
  v1::Genesis defaults;
  defaults.set_heartbeat_ms(filled->genesis->heartbeat_ms());
  defaults.set_view_timeout_ms(filled->genesis->view_timeout_ms());
  *defaults.mutable_parameters() = filled->genesis->parameters();
  defaults.MergeFrom(founding_defaults());

  defaults.set_network_name(document.network_name());
  defaults.set_genesis_time_ms(document.genesis_time_ms());
  defaults.set_log_readers(document.log_readers());
  *defaults.mutable_chair() = document.chair();
  *defaults.mutable_lots() = document.lots();
  for (const v1::GenesisParticipant& participant : document.participants()) {
    if (participant.unconnected()) continue;
    v1::Genesis offer;
    *offer.add_participants() = participant;
    for (const v1::GenesisPrefix& prefix : document.prefixes())
      if (prefix.participant() == participant.code() && is_shipped_prefix(prefix)) *offer.add_prefixes() = prefix;
    add_offer_to(defaults, offer);
    defaults.mutable_participants()->rbegin()->set_viewing_key(participant.viewing_key());
  }
  return defaults;
}

/// Reconstructs the participant's offer from the genesis document. It consists of the participant's entry, and those of
/// its lots that do not come from the template.
v1::Genesis presumed_offer(const v1::GenesisParticipant& participant, const v1::Genesis& document,
                           const v1::Genesis& network_template) {
  v1::Genesis offer;
  *offer.add_participants() = participant;
  for (const v1::GenesisLot& lot : document.lots()) {
    const bool in_template = std::ranges::any_of(network_template.lots(),
                                                 [&](const v1::GenesisLot& other) { return other.lot() == lot.lot(); });
    if (lot.holder() == participant.code() && !in_template) *offer.add_lots() = lot;
  }
  return offer;
}

void print_marked_fields(const v1::Genesis& genesis, const std::vector<FieldDifference>& differences,
                         std::ostream& out) {
  FieldList fields;
  for (const FlatField& field : flatten_fields(effective_fields(genesis))) {
    const bool differs = std::ranges::any_of(differences, [&](const FieldDifference& difference) {
      return field.path == difference.path || field.path.starts_with(difference.path + ".");
    });
    fields.add((differs ? "* " : "  ") + field.path, field.value);
  }
  out << "All fields of the genesis document (* marks a value that differs from the default):\n\n";
  fields.print(out);
}

const char* embargo_authority(const v1::Genesis& genesis) {
  const bool has_key = !genesis.sanctions_key().empty();
  if (has_feature(starting_rules_version(genesis), RulesFeature::kEmbargoByMotion))
    return has_key ? "by motion, or by the holder of the sanctions key" : "by motion";
  return has_key ? "only by the holder of the sanctions key" : "impossible under this rules version";
}

void print_genesis_summary(const v1::Genesis& genesis, std::ostream& out) {
  FieldList fields;
  fields.add("network", genesis.network_name());
  fields.add("begins", format_time(TimeMs{genesis.genesis_time_ms()}));
  fields.add("rules version", std::to_string(starting_rules_version(genesis)));
  fields.add("read access", genesis.log_readers() == v1::LOG_READERS_PUBLIC ? "public" : "members only");
  if (has_confidential_values(genesis))
    fields.add("values", "confidential: only the exporter and the importer can read a certificate's dollars");
  fields.add("embargoes", embargo_authority(genesis));
  fields.add("chair",
             genesis.chair().chair() +
                 (genesis.chair().vice_chair().empty() ? "" : " (Vice-Chair: " + genesis.chair().vice_chair() + ")"));
  fields.print(out);
  out << '\n';
  Table table(
      {"code", "name", "role", ">member states", "node address", "offices", ">traders", ">stock (ct)", "root key"});
  for (const auto& participant : genesis.participants()) {
    std::vector<std::string> offices;
    for (const auto& office : participant.bodies()) offices.push_back(office.holder());
    std::int64_t stock = 0;
    for (const auto& lot : genesis.lots())
      if (lot.holder() == participant.code()) stock += lot.weight_centicarats();
    const auto root = PublicKey::from_bytes(participant.root_key());
    table.add({participant.code(), participant.name(), participant.role(), std::to_string(participant.member_states()),
               participant.node_address(), absl::StrJoin(offices, " "), std::to_string(participant.traders_size()),
               format_hundredths(stock), root ? root->hex() : ""});
  }
  table.print(out);
  if (!has_confidential_values(genesis)) return;
  Table viewing_keys({"code", "viewing key"});
  for (const auto& participant : genesis.participants())
    viewing_keys.add(
        {participant.code(), participant.viewing_key().empty() ? "none" : to_hex(participant.viewing_key())});
  out << '\n';
  viewing_keys.print(out);
}

void print_unconnected(const v1::Genesis& genesis, std::ostream& out) {
  Table table({"code", "name", "role", ">member states", "admitted", "prefix", "measures"});
  std::size_t count = 0;
  for (const auto& participant : genesis.participants()) {
    if (!participant.unconnected()) continue;
    ++count;
    const std::string& code = participant.code();
    std::vector<std::string> prefixes;
    std::vector<std::string> measures;
    for (const auto& prefix : genesis.prefixes())
      if (prefix.participant() == code) prefixes.push_back(prefix.prefix());
    for (const auto& measure : genesis.measures())
      if (measure.target() == code)
        measures.push_back(value_name(*v1::MeasureKind_descriptor()->FindValueByNumber(measure.kind())));
    table.add({code, participant.name(), participant.role(), std::to_string(participant.member_states()),
               participant.admitted_ms() == 0 ? "" : format_date(day_of(TimeMs{participant.admitted_ms()})),
               absl::StrJoin(prefixes, " "), measures.empty() ? "none" : absl::StrJoin(measures, " ")});
  }
  if (count == 0) return;
  out << '\n'
      << count << (count == 1 ? " participant is" : " participants are")
      << " not connected, with no keys, votes or duties. The founders can record trade with them, unless a\nmeasure "
         "forbids it. Compare this table with the Chair's current list of participants and measures:\n\n";
  table.print(out);
  for (const std::string& caution : unconnected_warnings(genesis)) out << "Note: " << caution << '\n';
}

void print_territories(const v1::Genesis& genesis, std::ostream& out) {
  std::map<std::string, std::vector<std::string>> held;
  for (const auto& territory : genesis.territories()) held[territory.participant()].push_back(territory.territory());
  FieldList lines;
  for (const auto& [code, territories] : held) lines.add("territories of " + code, absl::StrJoin(territories, " "));
  if (!held.empty()) out << '\n';
  lines.print(out);
}

/// An offer cannot state a receipt policy, so founders would otherwise first meet the default at their first import.
void print_default_receipt_policy(const v1::Genesis& genesis, std::ostream& out) {
  std::vector<std::string> codes;
  for (const v1::GenesisParticipant& participant : genesis.participants())
    if (!participant.unconnected() && participant.receipt_policies().empty()) codes.push_back(participant.code());
  if (codes.empty()) return;
  out << "\nThese participants have not chosen a receipt policy: " << absl::StrJoin(codes, ", ")
      << "\nThey start with importer_then_authority: the importing trader acknowledges the goods, and then the office "
         "confirms\nreceipt. An office that weighs goods before it releases them must give a reason for every import. "
         "Once the network\nhas begun, each participant can choose with `kimberlite participant receipts`. See "
         "\"Found a network\" in the manual.\n";
}

void print_permanent_choices(const v1::Genesis& genesis, std::ostream& out) {
  FieldList lines;
  for (const PermanentChoice& choice : permanent_choices(genesis)) lines.add(choice.field, choice.statement);
  out << "\nThese choices can never be changed:\n\n";
  lines.print(out);
}

}  // namespace

std::vector<FieldDifference> differences_from_defaults(const v1::Genesis& document) {
  // The document's own rules version decides which parameters exist.
  v1::Genesis defaults = genesis_with_defaults(document);
  defaults.set_rules(document.rules());
  apply_confidential_default(defaults);
  boost::json::object expected = effective_fields(std::move(defaults));
  expected["rules"] = effective_fields(founding_defaults()).at("rules");
  return field_differences(effective_fields(without_unconnected(document)), expected);
}

Result<std::vector<FieldDifference>> differences_from_template(const v1::Genesis& document,
                                                               const NetworkTemplate& network_template,
                                                               const std::vector<OfferFile>& offers) {
  v1::Genesis expected = *network_template.genesis;
  for (const v1::GenesisParticipant& participant : document.participants()) {
    if (participant.unconnected()) continue;
    const auto offer = std::ranges::find_if(
        offers, [&](const OfferFile& one) { return one.part.participants(0).code() == participant.code(); });
    add_offer_to(expected,
                 offer != offers.end() ? offer->part : presumed_offer(participant, document, *network_template.genesis),
                 network_template.list);
  }
  if (network_template.list != nullptr) add_shipped_participants(expected, *network_template.list);
  TRY_ASSIGN(const auto parsed, parse_genesis(format_genesis(expected)));
  return field_differences(effective_fields(document), effective_fields(*parsed.genesis));
}

void print_differences(const std::vector<FieldDifference>& differences, std::string_view reference, std::ostream& out) {
  FieldList lines;
  for (const FieldDifference& one : differences)
    lines.add("* " + one.path, one.actual + "  [" + std::string(reference) + ": " + one.expected + "]");
  lines.print(out);
}

std::string old_rules_warning(const v1::Genesis& genesis) {
  if (starting_rules_version(genesis) >= kRecommendedRulesVersion) return "";
  return absl::StrCat("the network starts under the old rules version ", starting_rules_version(genesis),
                      ". To found it under the newest version, put `rules = ", kRecommendedRulesVersion,
                      "` in the template and run `kimberlite network gather` again. If the network already runs, "
                      "`kimberlite status` shows its current version.");
}

std::string embargo_warning(const v1::Genesis& genesis) {
  if (!genesis.sanctions_key().empty() || has_feature(starting_rules_version(genesis), RulesFeature::kEmbargoByMotion))
    return "";
  return absl::StrCat(
      "the network has no sanctions key, so nobody can impose or lift an embargo of the UN Security Council until it "
      "has rules version ",
      first_version_with(RulesFeature::kEmbargoByMotion),
      ", where a motion can. Found it under that version, or put `sanctions_key` in the template. The key cannot be "
      "added later.");
}

std::vector<std::string> unconnected_warnings(const v1::Genesis& genesis) {
  if (genesis.clock() == v1::CLOCK_REPLAY) return {};
  std::vector<std::string> warnings;
  for (const auto& participant : genesis.participants()) {
    if (!participant.unconnected() ||
        std::ranges::count(genesis.measures(), participant.code(), &v1::GenesisMeasure::target) > 0)
      continue;
    if (std::string caution = listing_caution(participant.code()); !caution.empty())
      warnings.push_back(std::move(caution));
  }
  return warnings;
}

std::vector<std::string> viewing_key_warnings(const v1::Genesis& genesis) {
  std::vector<std::string> warnings;
  if (!has_confidential_values(genesis)) return warnings;
  for (const auto& participant : genesis.participants())
    if (!participant.unconnected() && participant.viewing_key().empty())
      warnings.push_back(absl::StrCat(participant.code(),
                                      " has no viewing key, so it can neither issue certificates nor read their "
                                      "values. Ask it for a new offer from this release. If the network already runs, "
                                      "it can register a key with `kimberlite key rotate-viewing --as ",
                                      participant.code(), "`."));
  return warnings;
}

void print_genesis(const GenesisDocument& document, std::ostream& out) {
  const std::vector<FieldDifference> differences = differences_from_defaults(*document.genesis);
  const v1::Genesis connected = without_unconnected(*document.genesis);
  print_marked_fields(connected, differences, out);
  out << "\nSummary:\n\n";
  print_genesis_summary(connected, out);
  print_unconnected(*document.genesis, out);
  print_territories(*document.genesis, out);
  print_permanent_choices(*document.genesis, out);
  print_default_receipt_policy(*document.genesis, out);
  out << (differences.empty() ? "\nNo field differs from its default.\n"
                              : "\nThese fields differ from the defaults:\n\n");
  print_differences(differences, "default", out);
  out << "\nfingerprint  " << grouped_fingerprint(document.chain_id)
      << "\nCompare this fingerprint with one that you get from another participant, for example by phone. The "
         "fingerprints match only if the documents are identical.\n";
}

std::string grouped_fingerprint(const Digest& chain_id) {
  constexpr std::size_t kDigitsAtOnce = 4;
  return absl::StrJoin(absl::StrSplit(chain_id.hex(), absl::ByLength(kDigitsAtOnce)), " ");
}

std::string ungrouped_fingerprint(const std::string& text) {
  std::string digits = absl::AsciiStrToLower(normalize_characters(text));
  // A reply to an e-mail begins each quoted line with ">".
  std::erase_if(digits, [](char c) { return std::string_view(" \t\r\n:->").contains(c); });
  return digits;
}

}  // namespace kimberlite::cli
