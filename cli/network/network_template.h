// The template of a new network: a genesis document without keys, and the set of validators. It is parsed from TOML or
// generated for a number of nodes. TOML keys are the JSON names of the genesis document's fields (message_json.h).
// Participants also have these shortcuts: bodies = [{code, exporting, importing}], traders = N or [names], validator,
// receipt_policy, prefix and connected. The line `unconnected_participants = "2026b"` adds the other participants of
// that list as not connected. Thread-safe: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite {
namespace v1 {
class Genesis;
}

namespace cli {

/// Maximum value of `--nodes`, which is the length of the built-in list of participants.
inline constexpr std::size_t kSimpleNodesMax = 46;
/// Maximum N in a template's `traders = N`.
inline constexpr std::int64_t kTradersMax = 99;

struct ParticipantList;

struct NetworkTemplate {
  std::shared_ptr<v1::Genesis> genesis;   ///< without generated keys and node addresses
  std::set<std::string> validators;       ///< codes of participants that run a voting node
  bool states_rules = false;              ///< If false, `genesis` has kDefaultRulesVersion.
  const ParticipantList* list = nullptr;  ///< the shipped list that supplies the other participants, or null
  std::set<std::string> stated = {};      ///< the template's keys, such as "clock" and "parameters.validity_days"
  bool local_programs_need_key = false;   ///< If false, they can read a members-only log from a local node.
};

/// Adds each participant of a shipped list (participant_list.h) that `genesis` does not name, as not connected. Skips
/// those that a measure has removed, and those that are another participant's territory. A list with
/// `completes_named` also gives the named participants the digits and territories that `genesis` leaves open.
void add_shipped_participants(v1::Genesis& genesis, const ParticipantList& list);

/// Fails with NOT_YET_IN_FORCE if the network has unconnected participants, but its rules version has none.
Result<void> check_rules_allow_unconnected(const NetworkTemplate& network);

/// Makes the network start under rules version `version`, which is the value of `--rules`. Without a version, it keeps
/// the one that the template states, or else uses the newest. Fails with FIELD_OUT_OF_RANGE if this release does not
/// support the version, and with BAD_REQUEST if the template states another.
Result<void> choose_rules_version(NetworkTemplate& network, std::optional<std::uint32_t> version);

/// Returns true if the network has confidential values. No motion can change that.
bool has_confidential_values(const v1::Genesis& genesis);

/// Turns confidential values on, for `--confidential`. A network whose rules version is still open gets the newest.
/// Fails with BAD_REQUEST if the template turns them off, or if the stated rules version does not have them.
Result<void> require_confidential_values(NetworkTemplate& network);

/// Turns confidential values on if the log is for members only, the rules version has them, and the template does not
/// set the parameter.
void apply_confidential_default(v1::Genesis& genesis);

/// Returns the rules version under which the network starts.
std::uint32_t starting_rules_version(const v1::Genesis& genesis);

/// Returns the warning for a released default that keeps kDefaultRulesVersion. `subject` is the command or file that
/// has this default, and `remedy` is the instruction for getting the newest version, without a full stop.
std::string default_rules_warning(std::string_view subject, std::string_view remedy);

/// Parses a TOML template. Fails with BAD_CONFIGURATION, UNKNOWN_FIELD, BAD_AMOUNT or BAD_DATES, naming the key's path.
Result<NetworkTemplate> parse_network_template(std::string_view toml, const std::string& file);

/// Parses a template without connected participants, which come from signed offers (founding.h). It must set the
/// genesis time, so that the same offers produce the same document. Fails as parse_network_template does, or with
/// MISSING_FIELD, also for a placeholder of the shipped template.
Result<NetworkTemplate> parse_founding_template(std::string_view toml, const std::string& file);

/// Returns the fields that parse_founding_template() sets when a template does not mention them.
v1::Genesis founding_defaults();

/// Returns a template for development and tests. It has two observers and `nodes` participants (BW, EC, IN and AE
/// first), each with a validator, an office <CODE>-AUTHORITY, three traders and an opening lot. With fewer than four
/// nodes it is marked as a development network.
///
/// `clock` is "wall" or "replay". `begin` is the genesis time, at which a replay clock starts, and defaults to now.
/// REQUIRES: 1 <= nodes <= kSimpleNodesMax.
NetworkTemplate simple_network(std::size_t nodes, const std::string& clock, std::optional<TimeMs> begin = std::nullopt);

/// Gives a simple_network() the settings of a network that governments found with the shipped template: a members-only
/// log, confidential values, two months of validity and no stated receipt policy. Its nodes treat a browser on their
/// own machine like any other visitor, and its opening stock has the size of a shipment. Fails as
/// require_confidential_values() does.
Result<void> apply_pilot_settings(NetworkTemplate& network);

}  // namespace cli
}  // namespace kimberlite
