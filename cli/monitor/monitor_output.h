// Prints the monitor's events, each as one line of text or JSON that is flushed at once. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

#include "cli/monitor/alerts.h"
#include "cli/terminal/context.h"
#include "proto/base/types.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::cli {

class MonitorOutput {
 public:
  /// REQUIRES: `context` outlives this object.
  MonitorOutput(const Context& context, std::filesystem::path state_folder)
      : context_(context), state_folder_(std::move(state_folder)) {}

  void alert(const AlertId& id, const std::string& message) const;
  /// `state` is the first one without the alert.
  void resolved(const AlertId& id, const MonitorState& state) const;
  void warning(const std::string& source, const std::string& problem) const;
  void validators_changed(Epoch epoch, const ValidatorSet& before, const ValidatorSet& after) const;
  void status(const MonitorState& state, const AuditObservation& audit) const;

 private:
  [[nodiscard]] boost::json::object fields_of_alert(const AlertId& id) const;
  void print(std::string_view event, const boost::json::object& fields, std::string_view message) const;

  const Context& context_;
  std::filesystem::path state_folder_;
};

}  // namespace kimberlite::cli
