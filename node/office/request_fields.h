// Reads and validates the fields of a request's JSON object. Every error names the field. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/office/records.h"
#include "node/office/texts.h"

namespace kimberlite::office {

/// The maximum size of an application's event as JSON.
inline constexpr std::size_t kEventBytesMax = 16'384;

/// A view of a JSON object. A null value counts as a missing field, and unknown fields are ignored.
class RequestFields {
 public:
  /// `prefix` precedes the fields' names in errors. REQUIRES: `object` outlives this view.
  explicit RequestFields(const boost::json::object& object, std::string prefix = {})
      : object_(object), prefix_(std::move(prefix)) {}

  [[nodiscard]] bool has(std::string_view name) const { return find(name) != nullptr; }
  /// Returns a string as it was sent, or an empty one if the field is missing.
  [[nodiscard]] Result<std::string> string(std::string_view name) const;
  /// Like string(), but passes the text through clean_text().
  [[nodiscard]] Result<std::string> text(std::string_view name, const TextRule& rule) const;
  [[nodiscard]] Result<std::string> required_text(std::string_view name, const TextRule& rule) const;
  /// Returns a required string that passes `is_valid`. `expected` describes the format for the error.
  [[nodiscard]] Result<std::string> code(std::string_view name, bool (*is_valid)(std::string_view),
                                         std::string_view expected) const;
  /// Returns a required value of exactly `bytes` bytes, in lower-case hex.
  [[nodiscard]] Result<std::string> hex(std::string_view name, std::size_t bytes) const;
  /// Returns a required whole number that is at least 1.
  [[nodiscard]] Result<std::int64_t> id(std::string_view name) const;
  /// Returns false if the field is missing.
  [[nodiscard]] Result<bool> flag(std::string_view name) const;
  /// Returns a view of a required object.
  [[nodiscard]] Result<RequestFields> nested(std::string_view name) const;
  /// Returns views of the objects in a required list.
  [[nodiscard]] Result<std::vector<RequestFields>> objects(std::string_view name, std::size_t entries_max) const;

  /// Returns the address in the field `email`, which may be missing or empty.
  [[nodiscard]] Result<std::string> email() const;
  [[nodiscard]] Result<std::string> trader() const;
  [[nodiscard]] Result<std::string> certificate_id() const;
  [[nodiscard]] Result<Company> company() const;
  [[nodiscard]] Result<ForeignParty> foreign_party() const;
  /// Returns the foreign party in the field `consignee`, which may be missing.
  [[nodiscard]] Result<ForeignParty> consignee() const;
  /// Returns the application of the trader `applicant`. Its event has only the fields of `cert.issue` that a trader may
  /// propose, in their standard JSON form. The ledger's rules are checked later, by the officer's dry run.
  [[nodiscard]] Result<ApplicationContent> application(const std::string& applicant) const;

 private:
  [[nodiscard]] const boost::json::value* find(std::string_view name) const;
  [[nodiscard]] std::unexpected<Error> wrong_format(std::string_view name, std::string_view expected) const;

  const boost::json::object& object_;
  std::string prefix_;
};

}  // namespace kimberlite::office
