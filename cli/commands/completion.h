// Generates shell completion scripts from the command-line parser, so that they are always current. Thread-safe: pure.
#pragma once

#include <string>

namespace CLI {
class App;
}

namespace kimberlite::cli {

/// Returns the completion script. REQUIRES: `shell` is "bash", "zsh" or "fish".
std::string completion_script(const CLI::App& app, const std::string& shell);

}  // namespace kimberlite::cli
