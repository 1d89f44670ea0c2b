// The command `roll show`, which lists each participant's membership status and powers on a given day.
#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/record_pages.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/roll/standing.h"
#include "proto/base/civil_time.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

template <typename Record, typename Take>
Result<void> read_all(const Context& context, const ClientConfig& config, const std::string& prefix, Take take) {
  return each_record(config, context.timeout_ms(), prefix, [&](const std::string&, const std::string& value) {
    Record record;
    if (record.ParseFromString(value)) take(std::move(record));
    return true;
  });
}

/// Returns the last millisecond of `day`, or the current ledger time if `day` is empty.
Result<TimeMs> wanted_time(const Context& context, const ClientConfig& config, const std::string& day) {
  if (!day.empty()) {
    const auto parsed = typed_day(day);
    if (!parsed) return fail(parsed.error().reason, "--on", parsed.error().message);
    return TimeMs{(*parsed + 1) * kDayMs - 1};
  }
  TRY_ASSIGN(const auto status,
             ask_any_node(config, context.timeout_ms(), [](NodeClient& node) { return node.status(); }));
  return TimeMs{status.ledger_time_ms()};
}

std::string powers_of(ledger::Standing standing, bool presides) {
  std::string powers = ledger::may_trade(standing) ? "trades" : "";
  if (standing < ledger::Standing::kWithdrawn && standing != ledger::Standing::kNotAdmitted)
    powers += powers.empty() ? "decides" : ", decides";
  return presides ? powers + ", presides" : powers;
}

ExitCode show_roll(const Context& context, const std::string& day) {
  const auto config = load_client_config(context.options);
  if (!config) return context.report(config.error());
  const auto time = wanted_time(context, *config, day);
  if (!time) return context.report(time.error());
  std::map<std::string, std::vector<v1::MeasureRecord>> measures;
  auto read = read_all<v1::MeasureRecord>(context, *config, "measure/", [&](v1::MeasureRecord measure) {
    measures[measure.target()].push_back(std::move(measure));
  });
  if (!read) return context.report(read.error());
  v1::ChairRecord chair;
  const auto seat = ask_any_node(*config, context.timeout_ms(), [](NodeClient& node) { return node.state("chair"); });
  if (!seat) return context.report(seat.error());
  chair.ParseFromString(seat->value());

  Table table({"code", "name", "standing", "powers"});
  std::uint64_t on_roll = 0;
  read = read_all<v1::ParticipantRecord>(context, *config, "participant/", [&](const v1::ParticipantRecord& one) {
    const ledger::Standing standing = ledger::standing_at(one, measures[one.code()], *time);
    if (standing == ledger::Standing::kNotAdmitted) return;
    on_roll += standing < ledger::Standing::kWithdrawn ? 1 : 0;
    const std::string powers = powers_of(standing, ledger::chair_at(chair, *time) == one.code());
    const std::string name(ledger::standing_name(standing));
    if (context.options.json) {
      context.out << json::object{{"code", one.code()}, {"name", one.name()}, {"standing", name}, {"powers", powers}}
                  << '\n';
    } else {
      table.add({one.code(), one.name(), name, powers});
    }
  });
  if (!read) return context.report(read.error());
  if (context.options.json) return ExitCode::kOk;
  table.print(context.out);
  context.out << '\n' << grouped(on_roll) << " on the roll at " << format_time(*time) << '\n';
  return ExitCode::kOk;
}

}  // namespace

void add_roll_command(CLI::App& app, Context& context) {
  auto* show = app.get_subcommand("roll")->add_subcommand("show", "Show who stood where on a day, with which powers");
  const auto day = std::make_shared<std::string>();
  show->add_option("--on", *day, "the day (default: now)")->type_name("DATE");
  show->callback([&context, day] { context.action = [&context, day] { return show_roll(context, *day); }; });
}

}  // namespace kimberlite::cli
