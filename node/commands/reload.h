// Applies changed configuration and TLS files to a running node, and warns while the files differ from what the node
// uses. Call status() from any thread, and the other functions from one thread only.
#pragma once

#include <memory>
#include <mutex>
#include <string>

#include "node/api/server_certificate.h"
#include "node/runtime/daemon/configuration.h"
#include "node/runtime/daemon/node.h"

namespace kimberlite {

class RunningSettings {
 public:
  /// `started_with` was read from `file`. `certificate` is null if TLS is off.
  RunningSettings(std::string file, const runtime::Configuration& started_with,
                  std::shared_ptr<api::ServerCertificate> certificate);

  /// Applies the file's reloadable settings and the contents of the TLS files. Logs the result, and any changed setting
  /// that needs a restart. Applies no setting if the file or the certificate is invalid.
  void reload(runtime::Node& node);
  /// Reads the files to bring status() up to date, and renews the certificate. Applies no setting.
  void check_files();

  [[nodiscard]] const std::shared_ptr<api::ServerCertificate>& certificate() const { return certificate_; }
  /// Never waits for the disk.
  [[nodiscard]] runtime::SettingsStatus status() const;

 private:
  Result<void> renew_certificate();
  void compare_with(const Result<runtime::Configuration>& wanted);

  const std::string file_;
  const bool is_regular_file_;  ///< false for a pipe, which can be read only once
  const runtime::Configuration started_with_;
  const std::shared_ptr<api::ServerCertificate> certificate_;
  runtime::Configuration loaded_;  ///< the file's content at the start, or at the last successful reload
  mutable std::mutex mutex_;
  std::string file_warning_;  ///< guarded by `mutex_`
};

}  // namespace kimberlite
