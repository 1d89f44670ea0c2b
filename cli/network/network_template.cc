#include "cli/network/network_template.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <toml++/toml.h>

#include <algorithm>
#include <array>
#include <optional>
#include <sstream>
#include <utility>
#include <vector>

#include "cli/network/participant_list.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/text_file.h"
#include "proto/base/types.h"
#include "proto/base/wall_clock.h"
#include "proto/genesis/parameters.h"
#include "proto/genesis/two_months.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::uint32_t kGenesisFormat = 1;
constexpr std::size_t kSimpleTraders = 3;
constexpr std::int64_t kSimpleLotCenticarats = 100'000'000;
constexpr std::int64_t kPilotLotCenticarats = 150'000;
constexpr std::string_view kMidnight = "T00:00:00Z";
/// The value that deploy/package/scheme.toml has wherever the founders must enter their own.
constexpr std::string_view kTemplatePlaceholder = "EDIT ME";

/// Converts a TOML value to JSON. A date becomes a timestamp at midnight UTC.
json::value to_json(const toml::node& node) {
  if (const auto* table = node.as_table()) {
    json::object object;
    for (const auto& [key, value] : *table) object[std::string(key.str())] = to_json(value);
    return object;
  }
  if (const auto* list = node.as_array()) {
    json::array array;
    for (const auto& value : *list) array.push_back(to_json(value));
    return array;
  }
  if (const auto* text = node.as_string()) return json::value(text->get());
  if (const auto* number = node.as_integer()) return json::value(number->get());
  if (const auto* flag = node.as_boolean()) return json::value(flag->get());
  std::ostringstream text;
  if (const auto* date = node.as_date())
    text << date->get() << kMidnight;
  else if (const auto* instant = node.as_date_time())
    text << instant->get();
  return json::value(text.str());
}

std::string trader_name(const std::string& code, std::size_t number) {
  return absl::StrCat(code, "-TRADER-", absl::Dec(number, absl::kZeroPad2));
}

json::object holder(const std::string& name) {
  return json::object{{"holder", name}};
}

/// Removes `key` from the table and returns its value, or nullopt if it is absent.
std::optional<json::value> extract_key(json::object& table, std::string_view key) {
  const auto found = table.find(key);
  if (found == table.end()) return std::nullopt;
  json::value value = std::move(found->value());
  table.erase(found);
  return value;
}

bool has_prefix(const v1::Genesis& genesis, const std::string& code) {
  return std::ranges::count(genesis.prefixes(), code, &v1::GenesisPrefix::participant) > 0;
}

void add_prefix(v1::Genesis& genesis, const std::string& prefix, const v1::GenesisParticipant& participant) {
  auto& entry = *genesis.add_prefixes();
  entry.set_prefix(prefix);
  entry.set_participant(participant.code());
  entry.set_from_ms(participant.admitted_ms());
}

/// Expands the shortcuts in a template's participant table, and adds the participant to the genesis document.
class ParticipantReader {
 public:
  ParticipantReader(json::object table, std::string path) : table_(std::move(table)), path_(std::move(path)) {}

  Result<void> read(v1::Genesis& genesis, std::set<std::string>& validators, bool own_prefixes) {
    const auto* code = table_.if_contains("code");
    code_ = code == nullptr ? "" : json_text(*code);
    const auto prefix = extract_key(table_, "prefix");
    TRY(expand_connected());
    const auto validator = extract_key(table_, "validator");
    TRY(expand_offices());
    TRY(expand_traders());
    if (auto policy = extract_key(table_, "receipt_policy"))
      table_["receipt_policies"] = json::array{json::object{{"policy", std::move(*policy)}}};
    auto& participant = *genesis.add_participants();
    TRY(message_from_json(table_, participant, path_));
    if (validator && validator->is_bool() && validator->get_bool()) validators.insert(code_);
    if (own_prefixes || prefix || (participant.unconnected() && !has_prefix(genesis, code_)))
      add_prefix(genesis, prefix ? json_text(*prefix) : code_, participant);
    return {};
  }

 private:
  Result<void> expand_connected() {
    constexpr std::array<std::string_view, 10> kNeedConnection{
        "bodies",   "traders",      "validator",        "receipt_policy",   "root_key",
        "node_key", "node_address", "receipt_policies", "next_root_digest", "viewing_key"};
    if (const auto connected = extract_key(table_, "connected")) {
      if (!connected->is_bool())
        return fail(Reason::BAD_CONFIGURATION, path_ + ".connected", "must be true or false",
                    "Write the value without quotes.");
      table_["unconnected"] = !connected->get_bool();
    }
    if (const auto* unconnected = table_.if_contains("unconnected"); unconnected == nullptr || *unconnected != true)
      return {};
    for (const std::string_view key : kNeedConnection)
      if (const auto* value = table_.if_contains(key); value != nullptr && *value != false)
        return fail(
            Reason::BAD_CONFIGURATION, absl::StrCat(path_, ".", std::string(key)),
            absl::StrCat(code_, " is not connected, so it has no keys, node, offices, traders or receipt policy"),
            absl::StrCat("Remove `", std::string(key), "`, or remove `connected = false`."));
    return {};
  }

  Result<void> expand_offices() {
    auto* offices = table_.if_contains("bodies");
    if (offices == nullptr) return {};
    if (!offices->is_array())
      return fail(Reason::BAD_CONFIGURATION, path_ + ".bodies",
                  "must be a list of offices, each a TOML table with the keys code, exporting and importing");
    for (auto& office : offices->get_array()) {
      if (auto* entry = office.if_object()) {
        if (auto name = extract_key(*entry, "code")) (*entry)["holder"] = std::move(*name);
      }
    }
    return {};
  }

  Result<void> expand_traders() {
    const auto traders = extract_key(table_, "traders");
    json::array list;
    if (traders && traders->is_int64()) {
      if (traders->get_int64() < 0 || traders->get_int64() > kTradersMax)
        return fail(Reason::FIELD_OUT_OF_RANGE, path_ + ".traders", "the number of traders must be from 0 to 99",
                    "Correct the number in the template.");
      for (std::size_t number = 1; number <= static_cast<std::size_t>(traders->get_int64()); ++number)
        list.push_back(holder(trader_name(code_, number)));
    } else if (traders && traders->is_array()) {
      for (const auto& name : traders->get_array()) list.push_back(holder(json_text(name)));
    } else if (traders) {
      return fail(Reason::BAD_CONFIGURATION, path_ + ".traders", "must be a number or a list of trader names");
    }
    table_["traders"] = std::move(list);
    return {};
  }

  json::object table_;
  std::string path_;
  std::string code_;
};

/// Sets two parameters if the template omits them, because the genesis document would treat them as 0:
/// - issue_date_slack_days lets an office date a certificate by its local calendar.
/// - node_change_rest_hours stops a participant from changing its node, and thus the epoch, in every block.
void set_default_parameters(const json::value* stated, v1::Parameters& parameters) {
  constexpr std::int32_t kSlackDays = 1;
  constexpr std::int32_t kRestHours = 24;
  const json::object* table = stated == nullptr ? nullptr : stated->if_object();
  const auto is_set = [table](std::string_view name) { return table != nullptr && table->contains(name); };
  if (!is_set("issue_date_slack_days")) parameters.set_issue_date_slack_days(kSlackDays);
  if (!is_set("node_change_rest_hours")) parameters.set_node_change_rest_hours(kRestHours);
}

struct KnownParticipant {
  std::string_view code;
  std::string_view name;
  std::string_view role;
};

constexpr std::array<KnownParticipant, kSimpleNodesMax> kKnown{{
    {"BW", "Botswana", "producer"},
    {"EC", "European Community", "trader"},
    {"IN", "India", "both"},
    {"AE", "United Arab Emirates", "trader"},
    {"ZA", "South Africa", "both"},
    {"RU", "Russian Federation", "producer"},
    {"CA", "Canada", "producer"},
    {"AO", "Angola", "producer"},
    {"AU", "Australia", "producer"},
    {"IL", "Israel", "trader"},
    {"US", "United States of America", "trader"},
    {"CH", "Switzerland", "trader"},
    {"CN", "China", "both"},
    {"NA", "Namibia", "producer"},
    {"SL", "Sierra Leone", "producer"},
    {"LS", "Lesotho", "producer"},
    {"GH", "Ghana", "producer"},
    {"GN", "Guinea", "producer"},
    {"GY", "Guyana", "producer"},
    {"TZ", "Tanzania", "producer"},
    {"ZW", "Zimbabwe", "producer"},
    {"BR", "Brazil", "producer"},
    {"CD", "Democratic Republic of the Congo", "producer"},
    {"CF", "Central African Republic", "producer"},
    {"AM", "Armenia", "trader"},
    {"BD", "Bangladesh", "trader"},
    {"BY", "Belarus", "trader"},
    {"CI", "Cote d'Ivoire", "producer"},
    {"HR", "Croatia", "trader"},
    {"ID", "Indonesia", "producer"},
    {"JP", "Japan", "trader"},
    {"KR", "Republic of Korea", "trader"},
    {"LA", "Lao People's Democratic Republic", "trader"},
    {"LB", "Lebanon", "trader"},
    {"LK", "Sri Lanka", "trader"},
    {"LR", "Liberia", "producer"},
    {"MU", "Mauritius", "trader"},
    {"MY", "Malaysia", "trader"},
    {"NO", "Norway", "trader"},
    {"NZ", "New Zealand", "trader"},
    {"SG", "Singapore", "trader"},
    {"TG", "Togo", "producer"},
    {"TH", "Thailand", "trader"},
    {"UA", "Ukraine", "trader"},
    {"VE", "Venezuela", "producer"},
    {"VN", "Viet Nam", "trader"},
}};

void add_observer(v1::Genesis& genesis, const std::string& code, const std::string& name, const std::string& kind) {
  auto& observer = *genesis.add_observers();
  observer.set_code(code);
  observer.set_name(name);
  observer.set_kind(kind);
}

void add_simple_participant(v1::Genesis& genesis, const KnownParticipant& known) {
  const std::string code(known.code);
  auto& participant = *genesis.add_participants();
  participant.set_code(code);
  participant.set_name(std::string(known.name));
  participant.set_member_states(1);
  participant.set_role(std::string(known.role));
  auto& office = *participant.add_bodies();
  office.set_holder(code + "-AUTHORITY");
  office.set_exporting(true);
  office.set_importing(true);
  for (std::size_t number = 1; number <= kSimpleTraders; ++number)
    participant.add_traders()->set_holder(trader_name(code, number));
  participant.add_receipt_policies()->set_policy(v1::RECEIPT_POLICY_AUTHORITY_ONLY);
  add_prefix(genesis, code, participant);
  auto& lot = *genesis.add_lots();
  lot.set_lot("OPEN-" + code);
  lot.set_holder(code);
  lot.set_weight_centicarats(kSimpleLotCenticarats);
}

Result<json::object> read_tables(std::string_view toml_text, const std::string& file) {
  try {
    return to_json(toml::parse(decode_text_file(toml_text), file)).get_object();
  } catch (const toml::parse_error& problem) {
    return fail(Reason::BAD_CONFIGURATION, file + ":" + std::to_string(problem.source().begin.line),
                std::string(problem.description()));
  }
}

void set_rules_version(v1::Genesis& genesis, std::uint32_t version) {
  // Leave version 1 unset, to match releases that had no rules versions.
  genesis.set_rules(version == kFirstRulesVersion ? 0 : version);
}

std::uint32_t first_confidential_version() {
  return parameter_since("confidential_values");
}

/// Calls `visit` with the path and value of each key in the template and in its plain tables.
void visit_template_keys(const json::object& document, const auto& visit) {
  for (const auto& entry : document) {
    const std::string key(entry.key());
    visit(key, entry.value());
    if (const auto* table = entry.value().if_object())
      for (const auto& inner : *table) visit(absl::StrCat(key, ".", std::string(inner.key())), inner.value());
  }
}

Result<void> check_no_placeholders(const json::object& document, const std::string& file) {
  std::vector<std::string> paths;
  visit_template_keys(document, [&](const std::string& path, const json::value& value) {
    if (value.is_string() && json_text(value).contains(kTemplatePlaceholder)) paths.push_back(path);
  });
  if (paths.empty()) return {};
  return fail(Reason::MISSING_FIELD, file,
              absl::StrCat("the template still has the placeholder \"", std::string(kTemplatePlaceholder), "\" in ",
                           absl::StrJoin(paths, ", ")),
              "Enter the values that the founders agreed on.");
}

/// Parses the network-wide fields of a template, which is everything except the participants.
Result<NetworkTemplate> read_network(json::object document) {
  NetworkTemplate result{.genesis = std::make_shared<v1::Genesis>(), .validators = {}};
  visit_template_keys(document, [&](const std::string& path, const json::value&) { result.stated.insert(path); });
  if (const auto name = extract_key(document, "unconnected_participants")) {
    result.list = find_participant_list(json_text(*name));
    if (result.list == nullptr)
      return fail(Reason::BAD_CONFIGURATION, "unconnected_participants",
                  "must be the name of a list of participants that this release contains",
                  absl::StrCat("Write unconnected_participants = \"", newest_participant_list().name,
                               "\", or upgrade kimberlite for a later list."));
  }
  // A founder may type the date between the placeholder's quotes.
  if (auto* start = document.if_contains("genesis_time");
      start != nullptr && start->is_string() && parse_date(json_text(*start)))
    start->get_string().append(kMidnight);
  TRY(message_from_json(document, *result.genesis));
  result.genesis->set_format(kGenesisFormat);
  result.states_rules = document.contains("rules");
  if (result.genesis->rules() > ledger::newest_supported_rules_version())
    return fail(Reason::FIELD_OUT_OF_RANGE, "rules",
                "the newest rules version that this release supports is " +
                    std::to_string(ledger::newest_supported_rules_version()),
                "Set a lower version in the template, or upgrade kimberlite.");
  set_rules_version(*result.genesis, result.states_rules ? result.genesis->rules() : kDefaultRulesVersion);
  set_default_parameters(document.if_contains("parameters"), *result.genesis->mutable_parameters());
  if (result.genesis->genesis_time_ms() == 0) result.genesis->set_genesis_time_ms(wall_clock_now().value);
  for (auto& measure : *result.genesis->mutable_measures())
    if (measure.from_ms() == 0) measure.set_from_ms(result.genesis->genesis_time_ms());
  return result;
}

/// Adds the entries of a template's `participants` to the network. `own_prefixes` gives each its code as prefix.
Result<void> read_participants(const json::value& participants, bool own_prefixes, NetworkTemplate& network) {
  const auto* tables = participants.if_array();
  if (tables == nullptr)
    return fail(Reason::BAD_CONFIGURATION, "participants", "must be a list of tables",
                "Write each participant as a [[participants]] section of the template.");
  for (std::size_t index = 0; index < tables->size(); ++index) {
    const std::string path = "participants[" + std::to_string(index) + "]";
    const auto* table = (*tables)[index].if_object();
    if (table == nullptr)
      return fail(Reason::BAD_CONFIGURATION, path, "must be a table",
                  "Write each participant as a [[participants]] section of the template.");
    TRY(ParticipantReader(*table, path).read(*network.genesis, network.validators, own_prefixes));
  }
  return {};
}

void add_territory(v1::Genesis& genesis, const std::string& code, const std::string& participant) {
  auto& territory = *genesis.add_territories();
  territory.set_territory(code);
  territory.set_participant(participant);
}

/// Gives a participant the form of numbers that the list states, unless the document decides otherwise for that prefix.
void add_shipped_digits(v1::Genesis& genesis, const v1::GenesisParticipant& participant,
                        const ShippedParticipant& shipped) {
  if (shipped.digits == 0) return;
  if (std::ranges::count(genesis.prefixes(), shipped.prefix, &v1::GenesisPrefix::prefix) == 0)
    add_prefix(genesis, shipped.prefix, participant);
  for (v1::GenesisPrefix& entry : *genesis.mutable_prefixes())
    if (entry.prefix() == shipped.prefix && entry.participant() == participant.code() && entry.digits() == 0)
      entry.set_digits(shipped.digits);
}

void complete_named_participants(v1::Genesis& genesis, const ParticipantList& list,
                                 const std::set<std::string>& taken) {
  for (const v1::GenesisParticipant& participant : genesis.participants()) {
    const ShippedParticipant* shipped = list.find(participant.code());
    if (shipped == nullptr) continue;
    add_shipped_digits(genesis, participant, *shipped);
    for (const std::string& code : shipped->territories)
      if (!taken.contains(code) &&
          std::ranges::count(genesis.territories(), code, &v1::GenesisTerritory::territory) == 0)
        add_territory(genesis, code, participant.code());
  }
}

}  // namespace

void add_shipped_participants(v1::Genesis& genesis, const ParticipantList& list) {
  std::set<std::string> taken;
  for (const auto& participant : genesis.participants()) taken.insert(participant.code());
  for (const auto& observer : genesis.observers()) taken.insert(observer.code());
  for (const auto& territory : genesis.territories())
    if (territory.territory() != territory.participant() &&
        (territory.to_ms() == 0 || territory.to_ms() > genesis.genesis_time_ms()))
      taken.insert(territory.territory());
  for (const auto& measure : genesis.measures())
    if (measure.kind() == v1::MEASURE_KIND_REMOVAL) taken.insert(measure.target());
  if (list.completes_named) complete_named_participants(genesis, list, taken);
  for (const ShippedParticipant& shipped : list.except(taken, TimeMs{genesis.genesis_time_ms()})) {
    auto& participant = *genesis.add_participants();
    participant.set_code(shipped.code);
    participant.set_name(shipped.name);
    participant.set_member_states(shipped.member_states);
    participant.set_role(shipped.role);
    participant.set_admitted_ms(shipped.admitted_day * kDayMs);
    participant.set_unconnected(true);
    if (!has_prefix(genesis, shipped.code)) add_prefix(genesis, shipped.prefix, participant);
    add_shipped_digits(genesis, participant, shipped);
    for (const std::string& code : shipped.territories) add_territory(genesis, code, shipped.code);
  }
}

Result<void> check_rules_allow_unconnected(const NetworkTemplate& network) {
  const v1::Genesis& genesis = *network.genesis;
  if (has_feature(genesis.rules(), RulesFeature::kUnconnectedParticipants) ||
      (network.list == nullptr && std::ranges::none_of(genesis.participants(), &v1::GenesisParticipant::unconnected)))
    return {};
  const std::uint32_t needed = first_version_with(RulesFeature::kUnconnectedParticipants);
  return fail(
      Reason::NOT_YET_IN_FORCE, "rules",
      absl::StrCat("participants that are not connected need rules version ", needed,
                   " or later, but the network would start under version ", starting_rules_version(genesis)),
      absl::StrCat("Put `rules = ", needed, "` in the template or, without a template, pass --rules ", needed, "."));
}

Result<void> choose_rules_version(NetworkTemplate& network, std::optional<std::uint32_t> version) {
  const std::uint32_t newest = ledger::newest_supported_rules_version();
  if (version && (*version < kFirstRulesVersion || *version > newest))
    return fail(Reason::FIELD_OUT_OF_RANGE, "--rules",
                absl::StrCat("this release supports rules versions ", kFirstRulesVersion, " to ", newest),
                "Choose one of them, or omit --rules.");
  if (!network.states_rules) {
    set_rules_version(*network.genesis, version.value_or(kRecommendedRulesVersion));
    network.states_rules = true;
  } else if (const std::uint32_t stated = starting_rules_version(*network.genesis); version && *version != stated) {
    return fail(Reason::BAD_REQUEST, "--rules",
                absl::StrCat("the template states rules version ", stated, ", but --rules is ", *version),
                "Omit --rules, or change `rules` in the template.");
  }
  return {};
}

bool has_confidential_values(const v1::Genesis& genesis) {
  return genesis.parameters().confidential_values();
}

Result<void> require_confidential_values(NetworkTemplate& network) {
  v1::Genesis& genesis = *network.genesis;
  if (!network.states_rules) TRY(choose_rules_version(network, std::nullopt));
  if (genesis.rules() < first_confidential_version())
    return fail(Reason::BAD_REQUEST, "--confidential",
                absl::StrCat("confidential values need rules version ", first_confidential_version(),
                             " or later, but the network would start under version ", starting_rules_version(genesis)),
                "Omit --rules and the template's `rules`, or omit --confidential.");
  if (genesis.parameters().has_confidential_values() && !genesis.parameters().confidential_values())
    return fail(Reason::BAD_REQUEST, "--confidential", "the template sets confidential_values = false",
                "Remove that line, or omit --confidential.");
  genesis.mutable_parameters()->set_confidential_values(true);
  return {};
}

void apply_confidential_default(v1::Genesis& genesis) {
  if (genesis.log_readers() == v1::LOG_READERS_MEMBERS && genesis.rules() >= first_confidential_version() &&
      !genesis.parameters().has_confidential_values())
    genesis.mutable_parameters()->set_confidential_values(true);
}

std::uint32_t starting_rules_version(const v1::Genesis& genesis) {
  return std::max(genesis.rules(), kFirstRulesVersion);
}

std::string default_rules_warning(std::string_view subject, std::string_view remedy) {
  return absl::StrCat(std::string(subject), " creates networks under the old rules version ", kDefaultRulesVersion,
                      ". For the newest version, ", kRecommendedRulesVersion, ", ", std::string(remedy), ".");
}

Result<NetworkTemplate> parse_network_template(std::string_view toml_text, const std::string& file) {
  TRY_ASSIGN(auto document, read_tables(toml_text, file));
  const auto participants = extract_key(document, "participants");
  if (!participants || !participants->is_array())
    return fail(Reason::BAD_CONFIGURATION, "participants", "the template has no participants",
                "Add a [[participants]] table for each one.");
  auto result = read_network(document);
  if (!result) return result;
  TRY(read_participants(*participants, !document.contains("prefixes"), *result));
  return result;
}

Result<NetworkTemplate> parse_founding_template(std::string_view toml_text, const std::string& file) {
  TRY_ASSIGN(auto document, read_tables(toml_text, file));
  const auto participants = extract_key(document, "participants");
  TRY(check_no_placeholders(document, file));
  if (!document.contains("genesis_time"))
    return fail(
        Reason::MISSING_FIELD, "genesis_time",
        "a founding template needs a start date, so that the same offers always produce the same genesis document",
        "Add a line such as genesis_time = 2027-01-01 to the template.");
  auto result = read_network(document);
  if (!result) return result;
  if (!document.contains("clock")) result->genesis->set_clock(v1::CLOCK_WALL);
  if (participants) TRY(read_participants(*participants, false, *result));
  if (!std::ranges::all_of(result->genesis->participants(), &v1::GenesisParticipant::unconnected))
    return fail(
        Reason::BAD_CONFIGURATION, "participants",
        "a founding template must not list participants that are connected, because they come from the signed offers",
        "Remove the founders from the template, and give the others `connected = false`.");
  TRY(check_rules_allow_unconnected(*result));
  apply_confidential_default(*result->genesis);
  return result;
}

v1::Genesis founding_defaults() {
  const auto minimal = parse_founding_template("genesis_time = 2003-01-01", "");
  KIMBERLITE_ASSERT(minimal.has_value(), "a founding template needs only the genesis time");
  minimal->genesis->clear_genesis_time_ms();
  return *minimal->genesis;
}

NetworkTemplate simple_network(std::size_t nodes, const std::string& clock, std::optional<TimeMs> begin) {
  KIMBERLITE_ASSERT(nodes >= 1 && nodes <= kSimpleNodesMax, "the number of nodes is in the supported range");
  constexpr std::size_t kByzantineMin = 4;
  constexpr std::uint32_t kSimpleTerm = 2007;
  NetworkTemplate result{.genesis = std::make_shared<v1::Genesis>(), .validators = {}};
  v1::Genesis& genesis = *result.genesis;
  genesis.set_format(kGenesisFormat);
  genesis.set_rules(kDefaultRulesVersion);
  genesis.set_network_name("kimberlite.example/local");
  genesis.set_genesis_time_ms(begin.value_or(wall_clock_now()).value);
  genesis.set_clock(clock == "replay" ? v1::CLOCK_REPLAY : v1::CLOCK_WALL);
  genesis.set_log_readers(v1::LOG_READERS_PUBLIC);
  genesis.set_development(nodes < kByzantineMin);
  for (std::size_t index = 0; index < nodes; ++index) {
    add_simple_participant(genesis, kKnown.at(index));
    result.validators.insert(std::string(kKnown.at(index).code));
  }
  // A review team needs one industry observer and one civil society observer.
  add_observer(genesis, "WDC", "World Diamond Council", "industry");
  add_observer(genesis, "CSC", "KP Civil Society Coalition", "civil_society");
  set_default_parameters(nullptr, *genesis.mutable_parameters());
  genesis.mutable_chair()->set_chair(std::string(kKnown.at(nodes > 1 ? 1 : 0).code));
  genesis.mutable_chair()->set_term(kSimpleTerm);
  return result;
}

Result<void> apply_pilot_settings(NetworkTemplate& network) {
  v1::Genesis& genesis = *network.genesis;
  genesis.set_log_readers(v1::LOG_READERS_MEMBERS);
  genesis.mutable_parameters()->set_validity_days(kTwoMonthsDaysMax);
  for (v1::GenesisParticipant& participant : *genesis.mutable_participants()) participant.clear_receipt_policies();
  for (v1::GenesisLot& lot : *genesis.mutable_lots()) lot.set_weight_centicarats(kPilotLotCenticarats);
  network.local_programs_need_key = true;
  return require_confidential_values(network);
}

}  // namespace kimberlite::cli
