// Tests the defaults and warnings that users get before signing, through every interface: event commands, `send`,
// `import` and the HTTP API. Events and parameters are taken from the schema, so new ones are covered automatically.
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <string>
#include <vector>

#include "cli/event/event_verbs.h"
#include "cli/import/import_file.h"
#include "cli/import/journal.h"
#include "cli/nodes/http_get.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameters.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/rules_upgrade.h"
#include "tests/unit/api/http_client.h"
#include "tests/world/events.h"

namespace kimberlite::cluster {
namespace {

namespace json = boost::json;
using google::protobuf::FieldDescriptor;

/// Posts events to /v1/complete on BW's node, and returns the completed events.
json::array completed(const DaemonNetwork& network, const std::string& key, json::array events) {
  const std::string& http = network.address("BW").http;
  api::HttpClient client(static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1))));
  const std::string today = format_date(day_of(TimeMs{time(nullptr) * 1'000}));
  const std::string body = json::serialize(json::object{{"key", key}, {"day", today}, {"events", std::move(events)}});
  client.send("POST /v1/complete HTTP/1.1\r\nHost: " + http + "\r\nContent-Length: " + std::to_string(body.size()) +
              "\r\n\r\n" + body);
  const auto reply = client.read();
  if (!reply || reply->status != 200) throw std::runtime_error(reply ? reply->body : "no response");
  return json::parse(reply->body).at("events").as_array();
}

class Guidance : public SharedNetworkTest {
 protected:
  static std::string number_of_next() { return test::certificate_number("BW", next_number()); }

  /// Issues and ships a 100-carat certificate from BW to IN, and returns its number.
  std::string shipped() {
    const std::string number = number_of_next();
    send("BW",
         R"({"action":"cert.issue","importer":"IN","basis":"production","origin":"BW","carats":"100.00",)"
         R"("usd":"10000.00","parcels":3,"hs":[{"hs":"710231","carats":"100.00","usd":"10000.00"}],)"
         R"("exporter_trader":"BW-TRADER-01","importer_trader":"IN-TRADER-01"})",
         number);
    send("BW", R"({"action":"cert.ship","seals":["S1"]})", number);
    return number;
  }
  void send(const std::string& party, const char* event, const std::string& number) {
    json::object fields = json::parse(event).as_object();
    fields["number"] = number;
    run_cli_checked(network_, {"send", json::serialize(fields), "--as", party});
  }

  /// Runs the command with --dry-run, and returns its JSON output.
  json::object dry_run(std::vector<std::string> command, const std::string& party) {
    command.insert(command.begin(), "--json");
    command.insert(command.end(), {"--as", party, "--dry-run"});
    const auto printed = network_.run_cli(command);
    const std::string response = printed.output.substr(0, printed.output.find('\n'));
    if (response.empty() || response[0] != '{') throw std::runtime_error(command[1] + ": " + printed.output);
    return json::parse(response).as_object();
  }

  /// Writes an import file that contains only this event, and returns its path.
  std::filesystem::path file_of(json::object event, const std::string& party) {
    event["actor"] = party;
    const auto file = network_.folder() / ("one-" + std::to_string(next_number()) + ".ndjson");
    write(file, json::serialize(event) + "\n");
    return file;
  }
};

/// Returns a sample value for a field that has no default. Add an entry here for each new required field.
json::value typed(const FieldDescriptor& field, const std::string& about, const std::string& next, bool is_new) {
  static const std::map<std::string, json::value, std::less<>> kTyped{
      {"importer", "IN"},
      {"basis", "production"},
      {"origin", "BW"},
      {"carats", "50.00"},
      {"usd", "5000.00"},
      {"parcels", 1},
      {"hs", json::array{json::object{{"hs", "710231"}, {"carats", "50.00"}, {"usd", "5000.00"}}}},
      {"exporter_trader", "BW-TRADER-01"},
      {"importer_trader", "IN-TRADER-01"},
      {"cause", "written wrongly"},
  };
  const std::string name = json_name(field);
  if (field_option(field).form() == v1::FieldOption::CERTIFICATE_NUMBER)
    return json::value(name == "number" && is_new ? next : about);
  if (name == "number") return json::value(99);  // A rules version.
  const auto found = kTyped.find(name);
  EXPECT_NE(found, kTyped.end()) << "add a sample value for " << field.full_name() << " to kTyped";
  return found == kTyped.end() ? json::value() : found->second;
}

/// The test network's rules version.
constexpr std::uint32_t kRules = 2;

bool has_default(const FieldDescriptor& field) {
  return field_option(field).default_() != v1::FieldOption::NOTHING;
}

std::vector<const FieldDescriptor*> defaults_of(const EventKind& kind) {
  std::vector<const FieldDescriptor*> fields;
  for (int index = 0; index < kind.type->field_count(); ++index)
    if (has_default(*kind.type->field(index)) && field_option(*kind.type->field(index)).since() <= kRules)
      fields.push_back(kind.type->field(index));
  return fields;
}

json::object as_typed(const EventKind& kind, const std::string& about, const std::string& next) {
  json::object event{{"action", kind.name}};
  const bool is_new = kind.option->on() != "certificate/{number}";
  for (int index = 0; index < kind.type->field_count(); ++index) {
    const FieldDescriptor& field = *kind.type->field(index);
    const v1::FieldOption& option = field_option(field);
    const bool needed = option.form() != v1::FieldOption::ANY && !option.optional();
    const bool is_flag = field.cpp_type() == FieldDescriptor::CPPTYPE_BOOL;
    if (!has_default(field) && !is_flag && (needed || option.asked()))
      event[json_name(field)] = typed(field, about, next, is_new);
  }
  return event;
}

/// Returns the command-line arguments that submit the event.
std::vector<std::string> command_of(const EventKind& kind, const json::object& event) {
  const auto& verbs = cli::event_verbs();
  const auto verb = std::ranges::find(verbs, kind.name, [](const cli::EventVerb& one) { return one.event->name; });
  std::vector<std::string> command;
  if (!verb->group.empty()) command.push_back(verb->group);
  command.insert(command.end(), {verb->name, json_text(event.at(json_name(*verb->first)))});
  for (const cli::EventOption& option : verb->options) {
    const auto* value = event.if_contains(json_name(*option.field));
    if (value == nullptr) continue;
    if (value->is_bool()) {
      command.push_back(option.flag);
      continue;
    }
    std::string text;
    if (const auto* entries = value->if_array())
      for (const auto& [name, part] : entries->front().as_object()) text += (text.empty() ? "" : ":") + json_text(part);
    command.insert(command.end(), {option.flag, text.empty() ? json_text(*value) : text});
  }
  return command;
}

TEST_F(Guidance, EveryInterfaceFillsInTheSameDefaults) {
  const std::string about = shipped();
  send("IN", R"({"action":"receipt.refuse","cause":"SEALS_BROKEN"})", about);
  send("IN", R"({"action":"tech.issue","tech":"IN-T000001","cause":"SEALS_BROKEN"})", about);
  std::size_t fields = 0;
  for (const EventKind& kind : event_kinds()) {
    const auto defaults = defaults_of(kind);
    if (defaults.empty() || kind.since > kRules) continue;  // recording_test.cc covers the newer events.
    const json::object event = as_typed(kind, about, number_of_next());
    using Option = v1::EventOption;
    const auto signed_by = kind.option->signed_by();
    const std::string party = signed_by == Option::EXPORTING_BODY ? "BW" : signed_by == Option::CHAIR ? "EC" : "IN";
    const auto signer = signed_by == Option::CHAIR    ? network_.wallet().root(party)
                        : signed_by == Option::TRADER ? network_.wallet().trader(party, "IN-TRADER-01")
                                                      : network_.wallet().office(party, party + "-AUTHORITY");
    std::map<std::string, json::object> ways;
    ways["command"] = dry_run(command_of(kind, event), party).at("event").as_object();
    ways["send"] = dry_run({"send", json::serialize(event)}, party).at("event").as_object();
    const json::array response = completed(network_, test::must(signer)->key->public_key().hex(), {event});
    ways["program"] = response.at(0).at("event").as_object();
    const auto file = file_of(event, party);
    // The goods were refused, which would keep a receipt from being signed.
    std::ignore = network_.run_cli({"import", "--despite", "refused", file.string()});
    const Digest digest = registers::read_import(read(file), {.format = registers::ImportFormat::kNdjson})->digest;
    const auto journal = test::must(cli::ImportJournal::open_read_only(
        cli::ImportJournal::path_of(network_.folder() / "imports", file.filename().string(), digest,
                                    network_.genesis().chain_id),
        digest, network_.genesis().chain_id));
    const auto* entry = journal->find(1, cli::ImportStep::kEvent);
    ASSERT_NE(entry, nullptr) << kind.name;
    v1::SignedEnvelope outside;
    v1::Envelope envelope;
    ASSERT_TRUE(outside.ParseFromString(entry->envelope) && envelope.ParseFromString(outside.payload()));
    ways["import"] = event_to_json(envelope.events(0));
    for (const FieldDescriptor* field : defaults) {
      ++fields;
      const auto* first = ways["command"].if_contains(json_name(*field));
      ASSERT_NE(first, nullptr) << field->full_name() << " stays empty: " << ways["command"];
      for (const auto& [way, filled] : ways) {
        const auto* value = filled.if_contains(json_name(*field));
        EXPECT_TRUE(value != nullptr && *value == *first) << field->full_name() << " by " << way << ": " << filled;
      }
    }
  }
  EXPECT_GT(fields, 15U);
}

TEST_F(Guidance, OmittedReceiptFiguresDefaultToTheFullShipment) {
  const auto state = [&](const std::string& number) {
    const auto shown = run_cli_checked(network_, {"--json", "show", number});
    return std::string(json::parse(shown.output).at("record").at("state").as_string());
  };
  const std::string sent = shipped();
  send("IN", R"({"action":"receipt.confirm","carats":"100.00"})", sent);
  EXPECT_EQ(state(sent), "confirmed");
  const std::string imported = shipped();
  const auto file = network_.folder() / "receipts.csv";
  write(file, "event,actor,number,carats\nreceipt.confirm,IN," + imported + ",100\n");
  run_cli_checked(network_, {"import", "--check", file.string()});
  run_cli_checked(network_, {"import", file.string()});
  EXPECT_EQ(state(imported), "confirmed");
  // When the file is extended and imported again, the first receipt is recognized as already submitted.
  write(file, "event,actor,number,carats\nreceipt.confirm,IN," + imported + ",100\nreceipt.confirm,IN," + shipped() +
                  ",100\n");
  // The new row has the weight and date of the receipt that was sent by hand.
  const auto again = run_cli_checked(network_, {"--json", "import", file.string(), "--despite", "possible_edit"});
  EXPECT_EQ(json::parse(again.output).at("resumed").to_number<int>(), 1) << again.output;
}

TEST_F(Guidance, EveryInterfaceGivesTheSameWarnings) {
  const std::string parcel = shipped();
  const auto usual = [&] { return network_.run_cli({"--json", "query", "usual", "exporter=BW"}).output; };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return usual().find("\"carat_cents\":10000") != std::string::npos; }))
      << usual();
  const auto issue = [&](const std::string& carats, const std::string& usd) {
    json::object event =
        json::parse(R"({"action":"cert.issue","importer":"IN","basis":"production","origin":"BW",)"
                    R"("parcels":1,"exporter_trader":"BW-TRADER-01","importer_trader":"IN-TRADER-01"})")
            .as_object();
    event["number"] = number_of_next();
    event["carats"] = carats;
    event["usd"] = usd;
    event["hs"] = json::array{json::object{{"hs", "710231"}, {"carats", carats}, {"usd", usd}}};
    return event;
  };
  const auto receipt = [&](const char* action, const char* carats) {
    return json::object{{"action", action}, {"number", parcel}, {"carats", carats}};
  };
  const auto changed = [](json::object event, const json::object& fields) {
    for (const auto& [name, value] : fields)
      if (value.is_null())
        event.erase(name);
      else
        event[name] = value;
    return event;
  };
  const json::object confirmation = receipt("receipt.confirm", "100.00");
  const json::object acknowledgement = receipt("receipt.acknowledge", "100.00");
  struct Case {
    json::object event;
    std::string party;
    std::string warnings;
  };
  const std::vector<Case> cases{
      {issue("100.00", "10000.00"), "BW", ""},
      {issue("10000.00", "10000.00"), "BW", "price weight "},
      {issue("10.00", "10000.00"), "BW", "price "},
      {receipt("receipt.confirm", "99.00"), "IN", "less value "},
      {receipt("receipt.acknowledge", "9.90"), "IN", "less value seals_unconfirmed "},
      {changed(acknowledgement, {{"seals_intact", true}}), "IN", ""},
      {changed(acknowledgement, {{"seals_intact", true}, {"usd", "100.00"}}), "IN", "value_differs "},
      {changed(confirmation, {{"carats", nullptr}}), "IN", "weight_copied "},
      {receipt("receipt.confirm", "99.99"), "IN", ""},
      {changed(confirmation, {{"usd", "1000000.00"}, {"parcels", 2}}), "IN", "value_differs parcels "},
      {changed(issue("100.00", "10000.00"), {{"exporter_trader", nullptr}, {"importer_trader", nullptr}}), "BW",
       "no_exporter no_importer importer_not_enrolled "},
  };
  const auto names = [](const json::value& warnings) {
    std::string all;
    for (const auto& warning : warnings.as_array()) all.append(warning.at("doubt").as_string()).append(" ");
    return all;
  };
  for (const auto& [event, party, warnings] : cases) {
    const EventKind& kind = *event_kind_named(event.at("action").as_string());
    EXPECT_EQ(names(dry_run(command_of(kind, event), party).at("doubts")), warnings) << event;
    EXPECT_EQ(names(dry_run({"send", json::serialize(event)}, party).at("doubts")), warnings) << event;
    EXPECT_EQ(names(completed(network_, party, {event}).at(0).at("doubts")), warnings) << event;
    const auto checked = run_cli_checked(network_, {"--json", "import", "--check", file_of(event, party).string()});
    EXPECT_EQ(names(json::parse(checked.output).at("doubts")), warnings) << checked.output;
  }
  const json::object broken_seals = changed(acknowledgement, {{"seals_intact", false}});
  EXPECT_FALSE(completed(network_, "IN", {broken_seals}).at(0).at("event").at("seals_intact").as_bool())
      << "without the key, `send` would leave the seals unreported";
  const auto imported = run_cli_checked(network_, {"--json", "import", file_of(cases[1].event, "BW").string()});
  EXPECT_EQ(names(json::parse(imported.output).at("doubts")), cases[1].warnings) << imported.output;
  const auto report = run_cli_checked(network_, {"import", "--check", file_of(cases[2].event, "BW").string()});
  EXPECT_NE(report.output.find("The price per carat is US$ 1000.00, but"), std::string::npos) << report.output;
}

TEST_F(Guidance, EveryInterfaceWarnsOfARepeatedCertificate) {
  const auto issue = [&](const char* carats, char digest) {
    const json::array lines{json::object{{"hs", "710231"}, {"carats", carats}, {"usd", "7700.00"}}};
    json::object event = as_typed(*event_kind_named("cert.issue"), "", number_of_next());
    for (const auto& [name, value] : json::object{{"carats", carats}, {"usd", "7700.00"}, {"hs", lines}})
      event[name] = value;
    event["origin"] = "BW";
    event["private_digest"] = test::digest_of(digest);
    return event;
  };
  const auto repeats = [](const json::value& result) {
    std::string all;
    for (const json::value& warning : result.at("doubts").as_array())
      if (const std::string_view name = warning.at("doubt").as_string(); name.starts_with("repeat"))
        all.append(name).append(" ").append(warning.at("values").at("number").as_string());
    return all;
  };
  const json::object first = issue("77.00", 'a');
  const std::string number(first.at("number").as_string());
  run_cli_checked(network_, {"send", json::serialize(first), "--as", "BW"});
  for (const auto& [event, warning] :
       {std::pair(issue("77.00", 'b'), "repeat " + number), std::pair(issue("78.00", 'a'), "repeat_digest " + number),
        std::pair(issue("78.00", 'b'), std::string())}) {
    EXPECT_EQ(repeats(dry_run({"send", json::serialize(event)}, "BW")), warning);
    EXPECT_EQ(repeats(completed(network_, "BW", {event}).at(0)), warning);
    EXPECT_EQ(repeats(completed(network_, "BW", json::array(prepare::kSearchedEventsMax + 1, event)).at(0)), warning);
    const auto checked = run_cli_checked(network_, {"--json", "import", "--check", file_of(event, "BW").string()});
    EXPECT_EQ(repeats(json::parse(checked.output)), warning);
  }

  const json::object row = issue("79.00", 'c');
  const auto file = network_.folder() / "twice.ndjson";
  write(file, json::serialize(row) + "\n" + json::serialize(issue("79.00", 'd')) + "\n");
  const auto imported = run_cli_checked(network_, {"--json", "import", "--as", "BW", file.string()});
  EXPECT_EQ(repeats(json::parse(imported.output)), "repeat_row " + std::string(row.at("number").as_string()));
  // A script still succeeds.
  const auto second = run_cli_checked(network_, {"send", json::serialize(issue("77.00", 'e')), "--as", "BW", "--yes"});
  EXPECT_NE(second.output.find("warning: Certificate " + number + " has the same goods"), std::string::npos)
      << second.output;

  // The node's gRPC port serves no tables.
  const std::string no_tables = network_.address("BW").grpc;
  const std::string unchecked = prepare::repeat_unchecked_warning().text;
  write(file, json::serialize(issue("80.00", '1')) + "\n" + json::serialize(issue("81.00", '2')) + "\n");
  for (const auto& run : {run_cli_checked(network_, {"--http", no_tables, "import", "--as", "BW", file.string()}),
                          run_cli_checked(network_, {"--http", no_tables, "send", json::serialize(issue("82.00", '3')),
                                                     "--as", "BW", "--yes"})}) {
    EXPECT_NE(run.output.find(unchecked), std::string::npos) << run.output;
    EXPECT_EQ(run.output.find(unchecked), run.output.rfind(unchecked)) << run.output;
  }
}

TEST(Guidance2007, ChangedParametersApplyInEveryInterface) {
  const TimeMs begin = *parse_time("2007-01-01T12:00:00Z");
  ReadyNetwork network({.voters = 1, .clock = "replay", .begin = begin});
  const auto day = [&](int days) { return format_time(TimeMs{begin.value + days * kDayMs}); };
  std::map<std::string, std::int64_t> changed;
  std::string lines;
  const auto add = [&](int days, const char* actor, json::object event) {
    event["t"] = day(days);
    event["actor"] = actor;
    lines += json::serialize(event) + "\n";
  };
  for (const ParameterRange& range : parameter_ranges()) {
    if (parameter_since(range.name) > kRules) continue;
    const std::string name(range.name);
    const std::int64_t now = parameter(network.genesis().genesis->parameters(), range.name);
    changed[name] = now == range.minimum ? range.minimum + 1 : range.minimum;
  }
  changed["validity_days"] = 30;
  const auto motion = [&](const std::string& name) {
    return "M-" + std::to_string(std::distance(changed.begin(), changed.find(name)));
  };
  for (const auto& [name, value] : changed)
    add(1, "BW",
        {{"action", "motion.open"},
         {"id", motion(name)},
         {"subject", "rule:" + name + "=" + std::to_string(value)},
         {"closes", day(20)}});
  for (const auto& [name, value] : changed)
    for (const char* supporter : {"BW", "EC", "IN"})
      add(2, supporter, {{"action", "motion.support"}, {"id", motion(name)}});
  for (const auto& [name, value] : changed)
    add(21, "EC", {{"action", "motion.close"}, {"id", motion(name)}, {"result", "adopted"}});
  for (const auto& [name, value] : changed)
    add(22, "EC",
        {{"action", "rule.change"},
         {"parameter", name},
         {"value", value},
         {"from", day(120)},
         {"motion", motion(name)}});
  write(network.folder() / "motions.ndjson", lines);
  run_cli_checked(network, {"import", (network.folder() / "motions.ndjson").string()});

  const auto row = [&] {
    const auto queried = run_cli_checked(network, {"--json", "query", "parameters_now"});
    return json::parse(queried.output.substr(0, queried.output.find('\n'))).as_object();
  };
  const auto issue = [&] {
    std::vector<std::string> command = issue_command();
    command.insert(command.end(), {"--dry-run"});
    return network.run_cli(command);
  };
  const auto validity = [&] {
    const json::array events = completed(network, "BW", {json::object{{"action", "cert.issue"}}});
    const json::value& event = events.at(0).at("event");
    return *parse_date(event.at("expiry_date").as_string()) - *parse_date(event.at("issue_date").as_string());
  };
  EXPECT_EQ(validity(), 60);
  EXPECT_EQ(issue().exit_code, 0);
  run_cli_checked(network, {"clock", "advance", day(121)});
  // The rules now reject a validity above 30 days, and omitted dates default to 30 days.
  const auto accepted = issue();
  EXPECT_EQ(accepted.exit_code, 0) << accepted.output;
  std::vector<std::string> longer = issue_command();
  longer.insert(longer.end(), {"--expiry-date", day(121 + 31).substr(0, 10), "--dry-run"});
  EXPECT_NE(network.run_cli(longer).output.find("VALIDITY_TOO_LONG"), std::string::npos);
  EXPECT_EQ(validity(), 30);
  json::object now;
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    now = row();
    return std::ranges::all_of(changed, [&](const auto& one) {
      const auto* value = now.if_contains(one.first);
      return value != nullptr && json_text(*value) == std::to_string(one.second);
    });
  })) << now;
}

// A replay network's clock is in the past, but rules versions are activated by block time, which is current.
TEST(GuidanceOfRules, UsesTheActiveRulesVersionOnAReplayNetwork) {
  ReadyNetwork network(
      {.voters = 1, .clock = "replay", .begin = parse_time("2007-01-01T00:00:00Z").value(), .rules = 1});
  ASSERT_TRUE(wait_rules_known(network, "BW", 2, kWaitTimeoutMs));
  run_cli_checked(network, issue_command());
  const auto office = network.wallet().office("BW", "BW-AUTHORITY").value();
  const auto may_note = [&] {
    const auto response = cli::HttpGet(network.address("BW").http, kHttpMs)
                              .get("/v1/actions?record=certificate/BW-0000001&key=" + office.key->public_key().hex());
    if (!response) throw std::runtime_error(response.error().to_string());
    return response->find("cert.note") != std::string::npos;
  };
  EXPECT_FALSE(may_note());
  run_cli_checked(network, {"rules", "begin", "2"});
  EXPECT_TRUE(may_note());
}

TEST_F(Guidance, ThePublicCheckKnowsEveryEarlierWeightAndNoOther) {
  const std::string number = shipped();
  run_cli_checked(network_, {"arrive", number});
  run_cli_checked(network_, {"hold", number, "--cause", "weight"});
  for (const std::string carats : {"101.00", "102.00"})
    run_cli_checked(
        network_, {"correct", number, "--carats", carats, "--hs", "710231:" + carats + ":10000.00", "--cause", "typo"});
  cli::HttpGet http(network_.address("BW").http, kHttpMs);
  const auto verdict = [&](const std::string& carats) {
    const json::value response = json::parse(http.get("/v1/check?number=" + number + "&carats=" + carats).value());
    return json::value_to<std::string>(response.at("rows").at(0).at("weight"));
  };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return http.get("/v1/check?number=" + number + "&carats=102.00").value_or("").contains(R"("weight":"valid")");
  }));
  for (const char* earlier : {"100.00", "101.00"}) EXPECT_EQ(verdict(earlier), "corrected") << earlier;
  for (const char* forged : {"101.50", "800.00"}) EXPECT_EQ(verdict(forged), "altered") << forged;
}

TEST_F(Guidance, ThePublicCheckAcceptsANumberAsPeopleTypeIt) {
  const std::uint64_t serial = next_number();
  commit(network_, "BW", serial);
  const std::string digits = test::certificate_number("BW", serial).substr(3);
  cli::HttpGet http(network_.address("BW").http, kHttpMs);
  for (const char* prefix : {"BW-", "BW", "bw+", "BW%2F", "%20BW%E2%80%93"}) {
    const std::string response = http.get("/v1/check?number=" + (prefix + digits)).value();
    EXPECT_TRUE(response.contains(R"("number":"BW-)" + digits + R"(","genuine":"yes")")) << prefix << response;
  }
  const Error too_short = test::error_of(http.get("/v1/check?number=BW-" + std::to_string(serial)));
  EXPECT_EQ(too_short.reason, Reason::MALFORMED_NUMBER);
  EXPECT_TRUE(too_short.message.text().contains("Did you mean BW-" + digits)) << too_short.message.text();
}

}  // namespace
}  // namespace kimberlite::cluster
