#include "cli/network/permanent_choices.h"

#include <absl/strings/str_cat.h>

#include <cstdint>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/genesis/parameters.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

PermanentChoice choice_with_default(const std::string& field, const absl::AlphaNum& value, std::string statement) {
  return {field, std::move(statement), absl::StrCat(field.substr(field.find('.') + 1), " = ", value)};
}

PermanentChoice values_choice(const v1::Genesis& genesis) {
  const bool is_on = has_confidential_values(genesis);
  PermanentChoice choice =
      choice_with_default("parameters.confidential_values", is_on ? "true" : "false",
                          is_on ? "Only the exporter and the importer can read a certificate's dollars."
                                : "Everyone who can read the whole ledger can read every certificate's dollars.");
  if (genesis.rules() < parameter_since("confidential_values")) choice.line.clear();
  return choice;
}

PermanentChoice sanctions_choice(const v1::Genesis& genesis) {
  std::string statement = "The holder of the sanctions key can embargo any origin alone.";
  if (genesis.sanctions_key().empty())
    statement = has_feature(genesis.rules(), RulesFeature::kEmbargoByMotion)
                    ? "There is no sanctions key, so only a motion can impose or lift an embargo."
                    : absl::StrCat("There is no sanctions key, so embargoes need rules version ",
                                   first_version_with(RulesFeature::kEmbargoByMotion), " and a motion.");
  return choice_with_default("sanctions_key", "\"" + to_hex(genesis.sanctions_key()) + "\"", std::move(statement));
}

PermanentChoice rules_choice(const v1::Genesis& genesis) {
  const std::uint32_t version = starting_rules_version(genesis);
  return choice_with_default("rules", version,
                             absl::StrCat("The rules version can rise from ", version, ", but never fall.",
                                          has_feature(version, RulesFeature::kTraderRegistry)
                                              ? " Traders must be registered."
                                              : " The ledger will never check that a trader is registered."));
}

}  // namespace

std::vector<PermanentChoice> permanent_choices(const v1::Genesis& genesis) {
  const bool is_replay = genesis.clock() == v1::CLOCK_REPLAY;
  return {
      {"network_name", "The network is called " + genesis.network_name() + "."},
      {"genesis_time", "The network begins at " + format_time(TimeMs{genesis.genesis_time_ms()}) + "."},
      {"log_readers", genesis.log_readers() == v1::LOG_READERS_PUBLIC ? "Anyone can read the ledger."
                                                                      : "Only members can read the ledger."},
      values_choice(genesis),
      sanctions_choice(genesis),
      rules_choice(genesis),
      choice_with_default("clock", is_replay ? "\"replay\"" : "\"wall\"",
                          is_replay ? "The holder of the clock key sets the ledger's time, which suits only tests."
                                    : "The ledger uses real time."),
      choice_with_default("development", genesis.development() ? "true" : "false",
                          genesis.development() ? "One validator can run the network alone, which suits only tests."
                                                : "The network needs at least four validators."),
      choice_with_default("heartbeat_ms", genesis.heartbeat_ms(),
                          absl::StrCat("An idle network makes a block every ", genesis.heartbeat_ms(), " ms.")),
      choice_with_default(
          "view_timeout_ms", genesis.view_timeout_ms(),
          absl::StrCat("The base timeout for proposing a block is ", genesis.view_timeout_ms(), " ms.")),
      {"participants", "Each founder keeps its code, name, role and admission date while it is a member."},
      {"territories", "A founder's territories and number of states change only by a merger or a separation."},
      {"lots", "Each lot of opening stock keeps its id, holder, origins and declared weight."},
  };
}

bool is_left_to_default(const PermanentChoice& choice, const NetworkTemplate& network_template) {
  return !choice.line.empty() && !network_template.stated.contains(choice.field);
}

}  // namespace kimberlite::cli
