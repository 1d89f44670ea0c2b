#include "node/commands/help.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "node/runtime/daemon/configuration.h"
#include "node/runtime/platform/disk_writer.h"
#include "node/runtime/platform/metrics.h"

namespace kimberlite {
namespace {

struct HelpLine {
  std::string name;
  std::string meaning;
  boost::json::object details{};  ///< further fields for --json
};

struct Topic {
  std::string name;
  std::vector<HelpLine> lines;
};

std::vector<HelpLine> metric_lines() {
  std::vector<HelpLine> lines;
  for (const runtime::MetricDefinition& metric : runtime::metric_definitions())
    lines.push_back(
        {metric.name,
         metric.help,
         {{"type", runtime::metric_type_name(metric.type)}, {"label", metric.label}, {"advice", metric.advice}}});
  return lines;
}

const std::vector<Topic>& topics() {
  static const std::vector<Topic> all{
      {"exit-statuses",
       {{"0", "The command succeeded, or the node stopped on request."},
        {std::to_string(kExitNeedsFix), "`kimberlited doctor` found a problem."},
        {std::to_string(kExitUsage), "The configuration or the command line is invalid."},
        {std::to_string(kExitRefused),
         "The node could not start, or a setup, backup, restore or recovery command failed. The error message gives "
         "the "
         "cause, such as a wrong "
         "key, a wrong clock, a missing file or a port in use. A running node also exits with this status if the "
         "network moves to a rules version that it does not support."},
        {std::to_string(runtime::kExitDisk), "A disk failed while the node was running."}}},
      {"signals",
       {{"SIGTERM, SIGINT", "The node responds to waiting clients, stops consensus, flushes its data and exits."},
        {"SIGHUP",
         "The node reads its configuration again, and applies the log level, the TLS certificate, the peers and the "
         "readers. If the file is invalid, it logs the error and keeps its settings."},
        {"SIGKILL", "The node stops immediately. It loses no event that it has reported as final."}}},
      {"files",
       {{"/etc/kimberlite/kimberlited.toml", "The node's configuration."},
        {"/etc/kimberlite/genesis.json", "The genesis document, which defines the network."},
        {"/etc/kimberlite/node.key", "The secret key that signs this node's votes. Never use it on a second machine."},
        {"/var/lib/kimberlite/",
         "The ledger, the query tables and the vote journal. Never copy this folder: use `kimberlited backup`."},
        {"/usr/share/doc/kimberlite/manual/", "The manual. Start with README.md."}}},
      {"metrics", metric_lines()},
  };
  return all;
}

void print_json(const std::vector<HelpLine>& lines) {
  boost::json::array list;
  for (const HelpLine& line : lines) {
    boost::json::object row = line.details;
    row["name"] = line.name;
    row["meaning"] = line.meaning;
    list.push_back(row);
  }
  std::puts(boost::json::serialize(list).c_str());
}

void print_columns(const std::vector<HelpLine>& lines) {
  int width = 0;
  for (const HelpLine& line : lines) width = std::max(width, static_cast<int>(line.name.size()));
  for (const HelpLine& line : lines) std::printf("%-*s  %s\n", width, line.name.c_str(), line.meaning.c_str());
}

void print_settings(bool as_json) {
  if (!as_json) {
    std::fputs(runtime::format_settings().c_str(), stdout);
    return;
  }
  std::vector<HelpLine> lines;
  for (const runtime::Setting& setting : runtime::settings())
    lines.push_back({std::string(setting.key),
                     std::string(setting.meaning),
                     {{"default", setting.fallback}, {"reloadable", setting.reloadable}}});
  print_json(lines);
}

}  // namespace

void add_help_commands(CLI::App& app) {
  const auto as_json = std::make_shared<bool>();
  auto* settings = app.add_subcommand("settings", "List every setting with its default and meaning");
  settings->callback([as_json] { print_settings(*as_json); });

  std::vector<std::string> names;
  for (const Topic& topic : topics()) names.push_back(topic.name);
  auto* help = app.add_subcommand("help", "List the node's exit statuses, signals, files or metrics");
  const auto wanted = std::make_shared<std::string>();
  help->add_option("TOPIC", *wanted, "One of exit-statuses, signals, files or metrics")
      ->required()
      ->check(CLI::IsMember(names));
  help->callback([wanted, as_json] {
    const std::vector<HelpLine>& lines = std::ranges::find(topics(), *wanted, &Topic::name)->lines;
    if (*as_json)
      print_json(lines);
    else
      print_columns(lines);
  });
  for (CLI::App* command : {settings, help}) command->add_flag("--json", *as_json, "Print the list as JSON");
}

}  // namespace kimberlite
