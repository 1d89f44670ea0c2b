// The command `membership show`, which lists each participant's membership status and powers on a given day.
#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <map>
#include <string>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/record_pages.h"
#include "cli/nodes/remote_state.h"
#include "cli/signing/signers.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/membership/status.h"
#include "proto/base/civil_time.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

/// Returns the last millisecond of `day`, or the current ledger time if `day` is empty.
Result<TimeMs> requested_time(const Context& context, const ClientConfig& config, const std::string& day) {
  if (!day.empty()) {
    const auto parsed = parse_typed_date(day);
    if (!parsed) return fail(parsed.error().reason, "--on", parsed.error().message);
    return TimeMs{(*parsed + 1) * kDayMs - 1};
  }
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  return TimeMs{status.ledger_time_ms()};
}

std::string powers_of(ledger::MembershipStatus membership_status, bool is_connected, bool is_chair) {
  std::string powers = ledger::may_trade(membership_status) ? "trades" : "";
  if (is_connected && membership_status < ledger::MembershipStatus::kWithdrawn &&
      membership_status != ledger::MembershipStatus::kNotAdmitted)
    powers += powers.empty() ? "decides" : ", decides";
  return is_chair ? powers + ", presides" : powers;
}

CommandResult show_membership(const Context& context, const std::string& day) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(const auto time, requested_time(context, config, day));
  std::map<std::string, std::vector<v1::MeasureRecord>> measures;
  TRY(for_each_parsed_record<v1::MeasureRecord>(
      config, context.timeout_ms(), "measure/",
      [&](v1::MeasureRecord measure) { measures[measure.target()].push_back(std::move(measure)); }));
  const auto find_chair = [&](const StateReader& state) { return acting_chair_at(state, time); };
  TRY_ASSIGN(const auto chair, state_of_any_node(config, context.timeout_ms()).read(find_chair));

  Table table({"code", "name", "status", "powers"});
  std::uint64_t member_count = 0;
  std::uint64_t unconnected_count = 0;
  TRY(for_each_parsed_record<v1::ParticipantRecord>(
      config, context.timeout_ms(), "participant/", [&](const v1::ParticipantRecord& one) {
        const ledger::MembershipStatus membership_status =
            ledger::membership_status_at(one, measures[one.code()], time);
        if (membership_status == ledger::MembershipStatus::kNotAdmitted) return;
        const bool is_member = membership_status < ledger::MembershipStatus::kWithdrawn;
        const bool is_connected = ledger::is_connected_at(one, time);
        member_count += is_member ? 1 : 0;
        unconnected_count += is_member && !is_connected ? 1 : 0;
        const std::string powers = powers_of(membership_status, is_connected, chair == one.code());
        const std::string name(ledger::membership_status_name(membership_status));
        // A participant whose withdrawal is pending is still a member. The record does not state since when the
        // withdrawal has been pending, so the list for another day omits it.
        const bool withdraws =
            day.empty() && one.left_by() == v1::ROLL_EXIT_WITHDRAWAL && one.withdrawn_ms() > time.value;
        const std::string end = withdraws ? format_time(TimeMs{one.withdrawn_ms()}) : "";
        if (context.options.json) {
          json::object row{{"code", one.code()}, {"name", one.name()}, {"standing", name}, {"powers", powers}};
          if (withdraws) row["withdraws"] = end;
          if (!is_connected) row["unconnected"] = true;
          context.out << row << '\n';
        } else {
          const std::string status = is_connected ? name : name + ", not connected";
          table.add({one.code(), one.name(), withdraws ? status + ", withdraws at " + end : status, powers});
        }
      }));
  if (context.options.json) return ExitCode::kOk;
  table.print(context.out);
  context.out << '\n' << format_count(member_count) << " participants at " << format_time(time);
  if (unconnected_count > 0) context.out << ", " << format_count(unconnected_count) << " not connected";
  context.out << '\n';
  return ExitCode::kOk;
}

}  // namespace

void add_membership_command(CLI::App& app, Context& context) {
  auto* show = app.get_subcommand("membership")
                   ->add_subcommand("show", "List the participants with their membership status and rights");
  auto* day = context.run_with_arguments(*show, show_membership);
  show->add_option("--on", *day, "Show the membership at the end of this day (default: now)")->type_name("DATE");
}

}  // namespace kimberlite::cli
