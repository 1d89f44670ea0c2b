// The command `stats publish`, which reports a quarter's trade and proves its totals on a network with confidential
// values. It computes the draft itself, so it also works for a participant that has viewing keys but no node.
#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <string>

#include "cli/commands/commands.h"
#include "cli/event/confirmation.h"
#include "cli/event/event_submission.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/record_pages.h"
#include "cli/nodes/table_queries.h"
#include "cli/nodes/value_reader.h"
#include "cli/signing/signers.h"
#include "cli/terminal/table.h"
#include "node/guidance/totals/trade_draft.h"
#include "node/ledger/state_key.h"
#include "node/tables/dollars/quarter_trade.h"
#include "node/tables/dollars/readable_totals.h"
#include "proto/base/decimal.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {
namespace {

struct PublishArguments {
  std::string period;
  std::string party;
  bool discloses{};
  bool dry_run{};
  bool yes{};
};

Result<guidance::TradeDraft> draft_quarter(const Context& context, const ClientConfig& config,
                                           const GenesisDocument& genesis, const PublishArguments& arguments) {
  TRY(check_party(context, arguments.party));
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  tables::Query trade_query = tables::quarter_trade_query(arguments.party, arguments.period);
  // Tables that lag behind would understate the carats in the report.
  trade_query.wait_for = status.final_height();
  TRY_ASSIGN(const auto trade, query_tables(context, trade_query));
  tables::Query filed_query = tables::filed_report_query(arguments.party, arguments.period);
  filed_query.wait_for = status.final_height();
  TRY_ASSIGN(const auto filed, query_tables(context, filed_query));
  TRY_ASSIGN(ValueReader values, ValueReader::create(context.options, config, &genesis));
  values.read_as_signer(arguments.party);
  const auto for_each_certificate = [&](const auto& visit) {
    return for_each_parsed_record<v1::CertificateRecord>(config, context.timeout_ms(),
                                                         ledger::key_of<v1::CertificateRecord>(), visit);
  };
  const auto open = [&](const v1::CertificateRecord& certificate, const v1::ConfidentialValue& value) {
    values.fetch_seeds(certificate);
    return values.opener()(value);
  };
  RemoteState remote = state_of_any_node(config, context.timeout_ms());
  TRY_ASSIGN(auto draft, remote.read([&](const StateReader& state) {
    return guidance::draft_trade_report(
        {state, TimeMs{status.ledger_time_ms()}, arguments.party, arguments.period,
         tables::quarter_figures(trade, "export"), tables::quarter_figures(trade, "import"), arguments.discloses, open,
         for_each_certificate, tables::outdated_flows(filed),
         [&](const v1::CorrectionRecord& correction) { values.fetch_seeds(correction); }});
  }));
  return draft;
}

void print_draft(std::ostream& out, const guidance::TradeDraft& draft) {
  const auto name = [](const guidance::FlowDraft& flow) {
    return flow.flow == v1::TRADE_FLOW_EXPORT ? "exports" : "imports";
  };
  const auto proven = [](const guidance::FlowDraft& flow) {
    return flow.omitted_entries != 0 ? "partial" : tables::proven_status(flow.unchecked_entries);
  };
  Table table({"total", "from", "to", ">US$", "status"});
  for (const guidance::FlowDraft& flow : draft.flows)
    table.add({name(flow), flow.from_period, flow.period,
               flow.cents ? format_hundredths_grouped(*flow.cents) : "unknown",
               flow.status == guidance::FigureStatus::kProven     ? proven(flow)
               : flow.status == guidance::FigureStatus::kReported ? "reported"
               : flow.cents                                       ? "held back"
                                                                  : "cannot be decrypted"});
  table.print(out);
  for (const guidance::FlowDraft& flow : draft.flows)
    if (!flow.reason.empty()) out << "\nNote on the " << name(flow) << ": " << flow.reason << '\n';
}

Result<void> send_draft_event(const Context& context, const ClientConfig& config, const GenesisDocument& genesis,
                              const std::string& party, const v1::Event& event) {
  EventArguments arguments;
  arguments.party = party;
  arguments.yes = true;
  EventSession session(context, config, genesis, arguments);
  TRY_ASSIGN(const auto draft, draft_of_json(session, event_to_json(event)));
  TRY_ASSIGN(const SubmittedEvent submission, submit_draft(session, draft));
  const Verdict& verdict = submission.verdict;
  if (verdict.refusal) return std::unexpected(verdict.refusal->error());
  if (!context.options.json)
    context.out << "accepted " << event_name(event) << ": final in block " << verdict.height << '\n';
  return {};
}

CommandResult publish_quarter(const Context& context, const PublishArguments& typed) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(const auto genesis, load_home_genesis(context.options));
  PublishArguments arguments = typed;
  Wallet wallet(std::filesystem::path(context.options.home) / "keys");
  TRY_ASSIGN(arguments.party, Signers(wallet, genesis, nullptr).named_or_only_party(typed.party));
  TRY_ASSIGN(const auto draft, draft_quarter(context, config, genesis, arguments));
  if (!context.options.json) {
    print_draft(context.out, draft);
    context.out << '\n';
  }
  const bool sends =
      !arguments.dry_run && !draft.events.empty() && (arguments.yes || !can_ask(context) || confirm_sending(context));
  if (sends)
    for (const v1::Event& event : draft.events) TRY(send_draft_event(context, config, genesis, arguments.party, event));
  if (context.options.json) {
    boost::json::object result = guidance::trade_draft_to_json(draft);
    result["sent"] = sends;
    context.out << result << '\n';
  } else if (!sends) {
    context.out << (draft.events.empty() ? "Nothing is left to publish for this quarter.\n" : "Nothing was sent.\n");
  }
  return ExitCode::kOk;
}

}  // namespace

void add_publish_totals_command(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("stats")->add_subcommand(
      "publish", "Report a quarter's trade and prove its totals, on a network with confidential values");
  auto* arguments = context.run_with_arguments(*command, publish_quarter);
  command
      ->add_option("PERIOD,--period", arguments->period,
                   "A quarter that no longer accepts late entries, such as 2007Q1")
      ->required();
  command
      ->add_option("--as", arguments->party,
                   "Your participant; its root key or a delegate's key must be in the home folder (default: the home "
                   "folder's only party)")
      ->type_name("CODE");
  command->add_flag("--disclose", arguments->discloses, "Publish a total even if it could reveal a single price");
  command->add_flag("--dry-run", arguments->dry_run, "Show the totals, but send nothing");
  command->add_flag("--yes,-y", arguments->yes, "Do not prompt for confirmation");
  command->footer(
      "A total that could reveal a single price is held back, and is published later together with the following "
      "quarters. After a late correction, run the command again to restate the certificates and carats. "
      "If the command is interrupted, run it again.");
}

}  // namespace kimberlite::cli
