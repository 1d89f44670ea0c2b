// Parses a scenario file: one command per line, with '#' starting a comment. Thread-safe: plain values.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace kimberlite::scenario {

struct Line {
  std::size_t number{};  ///< line number, starting at 1
  std::string text;      ///< without the comment and surrounding spaces
  std::vector<std::string> words;
};

/// Returns the commands of a file in order. Throws std::runtime_error if the file cannot be read.
std::vector<Line> read_script(const std::filesystem::path& file);

}  // namespace kimberlite::scenario
