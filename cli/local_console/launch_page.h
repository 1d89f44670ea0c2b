// Opens the local console in a browser. The URL contains a login code, so it cannot be passed as a program argument,
// which other local users can read. The browser instead opens a private HTML file that redirects to the URL. Not
// thread-safe.
#pragma once

#include <filesystem>
#include <string>

#include "proto/base/error.h"

namespace kimberlite::cli {

class LaunchPage {
 public:
  /// Writes a page that redirects to `address`. The page is in a new subfolder of `home`, because sandboxed browsers
  /// can read only some parts of the disk. Fails with STORE_IO.
  static Result<LaunchPage> write(const std::filesystem::path& home, const std::string& address);

  LaunchPage(LaunchPage&& other) noexcept;
  LaunchPage(const LaunchPage&) = delete;
  LaunchPage& operator=(const LaunchPage&) = delete;
  /// Removes the file and its folder.
  ~LaunchPage();

  /// Opens the page with xdg-open. Fails with UNAVAILABLE if that program cannot be started.
  [[nodiscard]] Result<void> open() const;

 private:
  explicit LaunchPage(std::filesystem::path folder) : folder_(std::move(folder)) {}

  std::filesystem::path folder_;  ///< empty in a moved-from object
};

}  // namespace kimberlite::cli
