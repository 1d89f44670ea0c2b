// The section [mail] of the node's configuration. Thread-safe: a plain value.
#pragma once

#include <filesystem>
#include <string>

namespace kimberlite::runtime::mail {

/// The addresses pass office::is_email_address().
struct Settings {
  std::filesystem::path sendmail;  ///< empty if the node sends no mail
  std::string from;
  std::string office;  ///< the recipient of the office's notifications; empty if it gets none
};

}  // namespace kimberlite::runtime::mail
