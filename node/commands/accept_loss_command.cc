#include "node/commands/accept_loss_command.h"

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <vector>

#include "node/commands/folder_owner.h"
#include "node/commands/service_user.h"
#include "node/runtime/daemon/backup_record.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/private_data/accept_loss.h"
#include "proto/base/printable.h"

namespace kimberlite {
namespace {

/// Names the account that runs the command, and the person behind it if sudo tells.
std::string accepting_user() {
  const char* person = std::getenv("SUDO_USER");  // NOLINT(concurrency-mt-unsafe): no other thread exists yet
  return person == nullptr ? current_user_name() : std::string(person) + " (as " + current_user_name() + ")";
}

Result<void> run_accept_loss(const std::string& file, const std::string& part) {
  namespace private_data = runtime::private_data;
  TRY_ASSIGN(const auto configuration, runtime::read_configuration(file));
  TRY_ASSIGN(const auto genesis, runtime::read_genesis(configuration));
  const std::string user = accepting_user();
  return as_folder_owner(configuration.data_dir, [&]() -> Result<void> {
    TRY_ASSIGN(const auto stored, runtime::genesis_for_store(configuration, genesis));
    const private_data::Places places{configuration.data_dir, configuration.viewing_keys_dir, stored.genesis.chain_id};
    const runtime::BackupLock lock(places.data_dir);
    const auto end_series = [&places] { return runtime::end_backup_series(places.data_dir); };
    TRY_ASSIGN(const auto loss, private_data::accept_loss(places, part, user, runtime::wall_now_ms(), end_series));
    std::cout << "Accepted the loss of " << printable(loss.what) << '\n';
    if (!loss.kept.empty()) std::cout << "The unusable file is now " << printable(loss.kept.string()) << ".\n";
    std::cout << "This is logged in " << printable(private_data::accepted_losses_file(places.data_dir).string())
              << ".\n"
              << runtime::kSeriesEndedNotice << '\n';
    if (part == private_data::kViewingKeysPart)
      std::cout << "If you erased a key on purpose, make a new backup, and then destroy those that have the key.\n";
    return {};
  });
}

}  // namespace

void add_accept_loss_command(CLI::App& app, std::string& configuration_file, std::function<Result<void>()>& chosen) {
  const auto part = std::make_shared<std::string>();
  auto* command = app.add_subcommand(
      "accept-loss", "Let a stopped node carry on without private data that is lost and cannot be restored");
  const auto& parts = runtime::private_data::kParts;
  command->add_option("PART", *part, "The lost part, as `kimberlited doctor` names it")
      ->required()
      ->check(CLI::IsMember(std::vector<std::string>(parts.begin(), parts.end())));
  command->add_option("--config", configuration_file, "Path of the configuration file")
      ->type_name("FILE")
      ->capture_default_str();
  command->callback([&configuration_file, &chosen, part] {
    chosen = [&configuration_file, part] { return run_accept_loss(configuration_file, *part); };
  });
}

}  // namespace kimberlite
