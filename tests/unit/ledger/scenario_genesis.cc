#include "tests/unit/ledger/scenario_genesis.h"

#include <fstream>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/civil_time.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

using namespace ledger;

namespace {

using CsvRow = std::map<std::string, std::string>;

std::vector<std::string> split_csv(const std::string& row) {
  std::vector<std::string> fields(1);
  bool quoted = false;
  for (const char character : row)
    if (character == '"')
      quoted = !quoted;
    else if (character == ',' && !quoted)
      fields.emplace_back();
    else
      fields.back() += character;
  return fields;
}

std::vector<CsvRow> read_csv(const std::string& name) {
  std::ifstream file(data_folder() + name);
  std::string row;
  if (!std::getline(file, row)) throw std::runtime_error("no " + name + " in " + data_folder());
  const std::vector<std::string> header = split_csv(row);
  std::vector<CsvRow> rows;
  while (std::getline(file, row)) {
    const std::vector<std::string> fields = split_csv(row);
    CsvRow named;
    for (std::size_t column = 0; column < header.size(); ++column) named[header[column]] = fields.at(column);
    rows.push_back(named);
  }
  return rows;
}

/// Returns the first instant of a day, month or year: "2007-05-04", "2005-09" or "2003".
std::int64_t first_instant_ms(const std::string& date) {
  const std::string_view rest = "-01-01";
  const std::string padded =
      date + std::string(rest.substr(date.size() - 4 < rest.size() ? date.size() - 4 : rest.size()));
  return parse_date(padded).value() * kDayMs;
}

void add_dated_office(v1::GenesisParticipant& participant, const std::string& holder, std::int64_t from_ms,
                      std::int64_t to_ms) {
  v1::GenesisKey& key = *participant.add_bodies();
  fill(key, {{"holder", holder},
             {"public_key", office_key(participant.code(), holder).public_key().hex()},
             {"exporting", true},
             {"importing", true}});
  key.set_from_ms(from_ms);
  key.set_to_ms(to_ms);
}

void add_offices(v1::GenesisParticipant& participant) {
  if (participant.code() != "EC") return add_dated_office(participant, authority_of(participant.code()), 0, 0);
  for (const CsvRow& office : read_csv("eu-authorities.csv")) {
    const std::string& to = office.at("valid_to");
    add_dated_office(participant, office.at("body_code"), first_instant_ms(office.at("valid_from")),
                     to.empty() ? 0 : first_instant_ms(to) + kDayMs);
  }
}

void add_traders(v1::GenesisParticipant& participant) {
  for (const std::string& name : trader_names(participant.code()))
    fill(*participant.add_traders(),
         {{"holder", name}, {"public_key", trader(participant.code(), name).public_key().hex()}});
}

void add_participant(v1::Genesis& genesis, const CsvRow& row) {
  v1::GenesisParticipant& participant = *genesis.add_participants();
  participant.set_code(row.at("code"));
  participant.set_name(row.at("name"));
  participant.set_member_states(static_cast<std::uint32_t>(std::stoul(row.at("member_states"))));
  participant.set_role(row.at("role"));
  participant.set_admitted_ms(first_instant_ms(row.at("admitted")));
  participant.set_root_key(root(participant.code()).public_bytes());
  add_offices(participant);
  add_traders(participant);
  participant.add_receipt_policies()->set_policy(participant.code() == "IN" ? v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY
                                                                            : v1::RECEIPT_POLICY_AUTHORITY_ONLY);
  if (participant.code() == "LR") fill(*genesis.add_prefixes(), {{"prefix", "LR"}, {"participant", "LR"}});
  for (const std::string_view validator : {"BW", "EC", "IN", "AE"})
    if (participant.code() == validator) participant.set_node_key(node(participant.code()).public_bytes());
}

}  // namespace

std::string authority_of(const std::string& participant) {
  static const std::map<std::string, std::string> kNamed = {
      {"EC", "EC-BE-ANTWERP"},  {"IN", "GJEPC"}, {"AE", "DMCC"},   {"CD", "CEEC"}, {"AO", "ENDIAMA-SODIAM"},
      {"GH", "PMMC"},           {"SL", "GGDO"},  {"GY", "GGMC"},   {"LR", "GDO"},  {"CA", "NRCAN"},
      {"US", "USKPA"},          {"ZA", "SADB"},  {"CF", "BECDOR"}, {"GN", "BNE"},  {"IL", "DIAMOND-CONTROLLER"},
      {"RU", "GOKHRAN-CUSTOMS"}};
  const auto named = kNamed.find(participant);
  return named == kNamed.end() ? default_office(participant) : named->second;
}

std::vector<std::string> trader_names(const std::string& participant) {
  std::vector<std::string> names;
  for (int number = 1; number <= kTradersEach; ++number)
    names.push_back(participant + "-TRADER-" + (number < 10 ? "0" : "") + std::to_string(number));
  return names;
}

v1::Genesis scenario_genesis(const Scenario& scenario, std::uint32_t rules) {
  v1::Genesis genesis = scenario.opening;
  genesis.set_format(1);
  genesis.set_network_name("kimberlite.example/2007");
  genesis.set_genesis_time_ms(parse_time("2007-01-01T00:00:00Z")->value);
  genesis.set_clock(v1::CLOCK_REPLAY);
  genesis.set_clock_key(clock_signer().public_bytes());
  genesis.set_sanctions_key(sanctions().public_bytes());
  genesis.set_log_readers(v1::LOG_READERS_PUBLIC);
  if (rules > 1) genesis.set_rules(rules);
  for (const CsvRow& row : read_csv("participants-2007.csv"))
    if (rules == 1 || row.at("code") != "LR") add_participant(genesis, row);
  for (const CsvRow& row : read_csv("observers.csv"))
    fill(*genesis.add_observers(), {{"code", row.at("code")},
                                    {"name", row.at("name")},
                                    {"kind", row.at("kind")},
                                    {"public_key", observer(row.at("code")).public_key().hex()}});
  return genesis;
}

}  // namespace kimberlite::test
