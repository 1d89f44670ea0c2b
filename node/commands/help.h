// The commands `kimberlited help TOPIC` and `kimberlited settings`. The man page and the manual's reference pages are
// generated from their output. Thread-safe.
#pragma once

namespace CLI {
class App;
}

namespace kimberlite {

// Exit statuses of kimberlited. The status for a disk failure, 74, is defined as runtime::kExitDisk.
inline constexpr int kExitNeedsFix = 1;
inline constexpr int kExitUsage = 2;
inline constexpr int kExitRefused = 3;

/// Adds the `settings` and `help` subcommands, which print their text while the command line is being parsed.
void add_help_commands(CLI::App& app);

}  // namespace kimberlite
