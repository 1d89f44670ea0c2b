#include "node/help.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "node/runtime/machine/disk_writer.h"

namespace kimberlite {
namespace {

struct Line {
  std::string name;
  std::string meaning;
};

struct Topic {
  std::string name;
  std::vector<Line> lines;
};

const std::vector<Topic>& topics() {
  static const std::vector<Topic> all{
      {"exit-statuses",
       {{"0", "it stopped as asked, or did what it was asked"},
        {std::to_string(kExitNeedsFix), "doctor found something to mend"},
        {std::to_string(kExitUsage), "the configuration or the command line is wrong"},
        {std::to_string(kExitRefused),
         "the node refused to start, and says why: another participant's key, another network, a clock that is far "
         "off, a store in use or of a newer format, a port in use, a file that is named and not there; or the "
         "network's rules are too new for it, which can also end a running node"},
        {std::to_string(runtime::kExitDisk), "a disk failed while it ran"}}},
      {"signals",
       {{"SIGTERM, SIGINT", "clients are answered, then consensus stops, then all is written to the disk"},
        {"SIGHUP", "the node logs it and keeps running"},
        {"SIGKILL", "nothing that was reported final is lost"}}},
      {"files",
       {{"/etc/kimberlite/kimberlited.toml", "the configuration"},
        {"/etc/kimberlite/genesis.json", "the network's founding document"},
        {"/etc/kimberlite/node.key", "the key by which this node votes, and no other machine"},
        {"/var/lib/kimberlite/", "the ledger, tables for questions, and the record of all votes: never copy that"},
        {"/usr/share/doc/kimberlite/OPERATE.md", "what to do with each of them"}}},
  };
  return all;
}

}  // namespace

void add_help_command(CLI::App& app) {
  std::vector<std::string> names;
  for (const Topic& topic : topics()) names.push_back(topic.name);
  auto* help = app.add_subcommand("help", "explain what the node's manual page explains");
  const auto wanted = std::make_shared<std::string>();
  help->add_option("TOPIC", *wanted, "exit-statuses, signals or files")->required()->check(CLI::IsMember(names));
  help->callback([wanted] {
    const auto topic = std::ranges::find(topics(), *wanted, &Topic::name);
    for (const auto& [name, meaning] : topic->lines) std::printf("%-39s%s\n", name.c_str(), meaning.c_str());
  });
}

}  // namespace kimberlite
