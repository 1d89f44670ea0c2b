// The exception that a simulation or a search throws when a property is violated. Thread-safe: a plain value.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>

namespace kimberlite::simulation {

/// A property violation, with the property's name ("S1") and a description. Ends the run.
struct Violation : std::runtime_error {
  Violation(std::string property_name, const std::string& what)
      : std::runtime_error(property_name + ": " + what), property(std::move(property_name)) {}
  std::string property;
};

}  // namespace kimberlite::simulation
