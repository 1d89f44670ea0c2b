// The text of `kimberlited help TOPIC`: exit statuses, signals and files. The manual page is generated from it.
// Thread-safe.
#pragma once

namespace CLI {
class App;
}

namespace kimberlite {

// Exit statuses of kimberlited. The status for a disk failure, 74, is defined as runtime::kExitDisk.
inline constexpr int kExitNeedsFix = 1;
inline constexpr int kExitUsage = 2;
inline constexpr int kExitRefused = 3;

/// Adds the `help` subcommand, which prints its topic while the command line is being parsed.
void add_help_command(CLI::App& app);

}  // namespace kimberlite
